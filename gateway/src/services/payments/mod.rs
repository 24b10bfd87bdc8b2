//! Payments and refunds through providers, and their reconciliation.

mod account_limits;
pub(super) mod card_payments;
pub(super) mod daily_reconciliation;
pub(super) mod hosted_payments;
pub(super) mod outflows;
mod payment_polling;
mod poll_schedule;
pub(super) mod provider_comparison;
mod provider_state;
mod provider_sync;
mod provider_webhooks;
mod providers;
mod reconciler;
mod reconciliation_jobs;
mod refund_processing;
pub(super) mod refund_routing;
pub(super) mod refunds;
mod restore_state;
mod reversals;
mod sandbox;
mod service;
pub(super) mod transfer_terms;
mod unmatched_payments;

pub(crate) use service::PaymentService;
