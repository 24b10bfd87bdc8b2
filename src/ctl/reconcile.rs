//! `vestibule ctl reconcile` and `ctl resume`: the work that follows a restore.

use crate::cli::{ReconcileArgs, Resumable, ResumeArgs};
use anyhow::{Context, ensure};
use serde_json::{Value, json};
use std::process::ExitCode;
use vestibule_engine::{PausedActivity, Timestamp};
use vestibule_gateway::{Gateway, GatewayError, ReconcileAction, ReconciledItem, Reconciliation, SuspendedKeys};
use vestibule_payments::{Accounts, decimal};

/// A backup may lack the reference of a payment that had just begun, and the provider's clock may differ.
const MARGIN_MS: u64 = 10 * 60 * 1_000;

impl ReconcileArgs {
    pub(crate) fn load_accounts(&self) -> anyhow::Result<Accounts> {
        let accounts = crate::gateway::payments::load_accounts(&self.accounts)?;
        ensure!(accounts.names().next().is_some(), "no payment account is configured: pass the gateways' --payments");
        Ok(accounts)
    }

    /// Compares the accounts, and also returns the start of the period. `None` if there is no start.
    pub(crate) async fn compare(&self, gateway: &Gateway) -> Result<Option<(Timestamp, Reconciliation)>, GatewayError> {
        let since = match (self.since, gateway.restore_status().await?) {
            (Some(since), _) => Timestamp(since.as_millisecond().try_into().unwrap_or_default()),
            (None, Some(restore)) => Timestamp(restore.complete_until.0.saturating_sub(MARGIN_MS)),
            (None, None) => return Ok(None),
        };
        Ok(Some((since, gateway.compare_with_providers(since).await)))
    }

    /// Prints the result. The command fails if the list is incomplete.
    pub(crate) fn report(&self, compared: Option<(Timestamp, Reconciliation)>) -> anyhow::Result<ExitCode> {
        let (since, Reconciliation { items, failures, .. }) =
            compared.context("this cluster was not restored from a backup: pass --since")?;
        if self.json {
            let items: Vec<Value> = items.iter().map(item_json).collect();
            println!("{}", json!({"since": time(since), "isComplete": failures.is_empty(), "items": items}));
        } else {
            items.iter().for_each(|item| println!("{}", item_line(item)));
            let open = items.iter().filter(|item| item.action != ReconcileAction::None).count();
            println!("Since {}: {} listed, {open} to act on.", time(since), items.len());
        }
        let failures: Vec<String> = failures.iter().map(|(account, why)| format!("account {account}: {why}")).collect();
        ensure!(failures.is_empty(), "the list is incomplete, so run the command again: {}", failures.join("; "));
        Ok(ExitCode::SUCCESS)
    }
}

/// An action's name in JSON, and its instruction.
fn describe(action: ReconcileAction) -> (&'static str, &'static str) {
    match action {
        ReconcileAction::None => ("none", "nothing to do"),
        ReconcileAction::RefundAtProvider => {
            ("refundAtProvider", "the buyer has no tickets: refund the payment in the provider's dashboard")
        }
        ReconcileAction::RepeatRefund => {
            ("repeatRefund", "the order lacks this refund: repeat it on the order's page, which pays nothing twice")
        }
        _ => ("checkAtProvider", "no order has its payment: look it up in the provider's dashboard"),
    }
}

fn time(at: Timestamp) -> String {
    let at = i64::try_from(at.0 / 1_000).ok().and_then(|seconds| jiff::Timestamp::from_second(seconds).ok());
    at.unwrap_or(jiff::Timestamp::MAX).to_string()
}

fn item_line(item: &ReconciledItem) -> String {
    let ReconciledItem { account, kind, reference, amount, .. } = item;
    let order = item.order_number.as_deref().unwrap_or("unknown");
    let seller = item.organisation.map(|organisation| format!(" of {organisation}")).unwrap_or_default();
    let at = time(item.at);
    let sum = decimal(*amount);
    let currency = amount.currency;
    let action = describe(item.action).1;
    format!("{at}  {account}  {kind} {reference}  {sum} {currency}  order {order}{seller}: {action}")
}

fn item_json(item: &ReconciledItem) -> Value {
    json!({
        "at": time(item.at),
        "account": item.account,
        "kind": item.kind,
        "reference": item.reference,
        "amount": {"amount": item.amount.amount, "currency": item.amount.currency.to_string()},
        "orderNumber": item.order_number,
        "organisationId": item.organisation.map(|organisation| organisation.to_string()),
        "action": describe(item.action).0,
    })
}

impl ResumeArgs {
    /// Resumes sales if they are named, and returns how many are still paused.
    pub(crate) async fn resume_sales(&self) -> anyhow::Result<usize> {
        let admin = crate::admin::cluster_admin::admin(&self.nodes)?;
        if self.what.iter().any(|it| matches!(it, Resumable::Sales)) {
            admin.resume_sales().await?;
        }
        Ok(admin.paused_sales(std::time::Duration::from_secs(10)).await.context("cannot count the paused sales")?.len())
    }

    /// Resumes the other named activities, and returns a description of what is still paused.
    pub(crate) async fn run(&self, gateway: &Gateway) -> Result<String, GatewayError> {
        let Some(mut restore) = gateway.restore_status().await? else {
            return Ok("This cluster was not restored from a backup, so nothing is paused.".to_owned());
        };
        for what in &self.what {
            match what {
                Resumable::Sales => {}
                Resumable::Refunds => gateway.resume(PausedActivity::Refunds).await?,
                Resumable::Email => gateway.resume(PausedActivity::Email).await?,
                Resumable::Scanners => gateway.confirm_keys(SuspendedKeys::Scanners).await?,
                Resumable::ApiKeys => gateway.confirm_keys(SuspendedKeys::All).await?,
            }
            restore = gateway.restore_status().await?.unwrap_or(restore);
        }
        let [refunds, email] = [restore.are_refunds_paused, restore.is_email_paused]
            .map(|is_paused| if is_paused { "paused" } else { "running" });
        let at = time(restore.complete_until);
        let keys = gateway.count_suspended_keys().await?;
        Ok(format!(
            "Restored from a backup that is complete up to {at}.\nrefunds: {refunds}\nemail: {email}\nsuspended API keys: {keys}"
        ))
    }
}
