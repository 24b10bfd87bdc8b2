//! Payments and refunds through providers, and their reconciliation.

mod account_limits;
pub(super) mod card_payments;
pub(super) mod hosted_payments;
mod payment_polling;
mod poll_schedule;
mod provider_state;
mod provider_sync;
mod provider_webhooks;
mod providers;
mod reconciler;
mod reconciliation_jobs;
mod refund_processing;
pub(super) mod refund_routing;
pub(super) mod refunds;
pub(super) mod reversals;
mod sandbox;
mod service;
pub(super) mod transfer_terms;

pub(crate) use service::PaymentService;
