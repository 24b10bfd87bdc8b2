//! Tests of `services/payments`, through the API and the pages.

mod keyless_refunds;
pub(crate) mod payment_pages;
mod providers;
pub(crate) mod random_money;
mod reconciler_isolation;
mod reconciliation;
mod refund_sync;
mod refunds;
mod sandbox;
