//! Payments and refunds through providers, and their reconciliation.

pub(super) mod card_payments;
pub(super) mod hosted_payments;
mod payment_polling;
mod poll_schedule;
mod provider_state;
mod provider_webhooks;
mod providers;
mod reconciler;
pub(super) mod refund_processing;
pub(super) mod refunds;
mod sandbox;
mod service;
pub(super) mod transfer_terms;

pub(crate) use service::PaymentService;
