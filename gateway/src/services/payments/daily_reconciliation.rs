//! Periodic checks of the payment providers: a daily reconciliation for lost webhooks, and accounts that orders need but
//! the configuration lacks.

use super::provider_comparison::{compare_with_providers, read_provider_use};
use super::refund_routing::is_staff_method;
use super::service::PaymentService;
use crate::common::error::ServiceError;
use std::collections::BTreeSet;
use std::time::Duration;
use vestibule_engine::{DirectoryCommand, FinishJob, OrganisationId, RequestId, Timestamp, fingerprint};

const INTERVAL: Duration = Duration::from_secs(60);
const DAY_MS: u64 = 86_400_000;
/// The reconciliation runs at 03:00 UTC.
const TIME_OF_DAY_MS: u64 = 3 * 3_600_000;
/// Runs overlap, so that the next one makes up for a run that failed.
const LOOK_BACK_MS: u64 = 3 * DAY_MS;

/// Never returns.
pub(crate) async fn run_daily_checks(payments: &PaymentService) {
    let today = || payments.ctx.clock.now().0.saturating_sub(TIME_OF_DAY_MS) / DAY_MS;
    let mut reconciled_on = today();
    let mut read_on = None;
    let mut needed = BTreeSet::new();
    let mut missing = Vec::new();
    loop {
        tokio::time::sleep(INTERVAL).await;
        let day = today();
        if reconciled_on != day && reconcile_once(payments, day).await.is_ok() {
            reconciled_on = day;
        }
        if read_on != Some(day) {
            let (found, error) = read_provider_use(payments).await;
            needed = found.methods;
            read_on = error.is_none().then_some(day);
        }
        let is_missing = |name: &&String| !is_staff_method(name) && payments.payment_account_by_name(name).is_none();
        let before = std::mem::replace(&mut missing, needed.iter().filter(is_missing).cloned().collect());
        for account in missing.iter().filter(|it| !before.contains(it)) {
            tracing::warn!(
                event = "payment_account_needed",
                account,
                "unrefunded orders were paid through an account that is not configured"
            );
        }
        payments.ctx.metrics.set_missing_accounts(missing.len());
    }
}

/// Runs the day's reconciliation, unless another gateway does.
async fn reconcile_once(payments: &PaymentService, day: u64) -> Result<(), ServiceError> {
    let accounts = payments.providers.accounts.read().clone();
    if accounts.names().filter_map(|name| accounts.named(name)).all(|it| it.provider.abilities().takes_tokens) {
        return Ok(());
    }
    // All gateways send the same request, which changes nothing. Only the first gets a reply that is not a replay.
    let request = RequestId(fingerprint(&[b"reconciliation", &day.to_be_bytes()]));
    if !payments
        .ctx
        .cluster
        .directory(request, DirectoryCommand::FinishJob(FinishJob { organisation: OrganisationId(0), job: 0 }))
        .await?
        .replayed
    {
        let since = Timestamp(payments.ctx.clock.now().0.saturating_sub(LOOK_BACK_MS));
        for (account, error) in Box::pin(compare_with_providers(payments, since)).await.failures {
            tracing::warn!(
                event = "reconciliation_failed",
                account,
                error,
                "the daily reconciliation with a payment provider failed"
            );
        }
    }
    Ok(())
}
