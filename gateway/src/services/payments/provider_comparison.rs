//! Compares the money that providers have moved since a backup with the cluster's orders.
//!
//! The comparison only reads from providers. It records what it finds in the orders, so it can be repeated, and then
//! reports only the work that is left.

use super::payment_polling::PollAction;
use super::providers::find_payment;
use super::refund_routing::{Withdrawn, owed_in};
use super::service::PaymentService;
use super::unmatched_payments::UnmatchedPayments;
use crate::common::config::PROVIDER_CALL_MAX;
use crate::common::error::ServiceError;
use crate::common::validation::order_number;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::{
    GetProviderUse, GetReferenced, InGroup, Money, MoneyView, OrderId, OrganisationId, ProviderUse, REFERENCES_MAX,
    Timestamp, TransactionState,
};
use vestibule_payments::{Account, Cause, ListedReturn, Movements, ReturnState, TakenPayment};

/// How long listing one account may take. It needs up to a few thousand calls.
const LIST_TIMEOUT: Duration = Duration::from_secs(60 * 60);

/// The result of comparing payment accounts with the cluster.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Reconciliation {
    /// The payments, refunds and disputes, oldest first.
    pub items: Vec<ReconciledItem>,
    /// The accounts whose comparison is incomplete, each with the reason.
    pub failures: Vec<(String, String)>,
}

/// A payment, refund or dispute at a provider.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReconciledItem {
    /// When it began.
    pub at: Timestamp,
    /// The name of the provider account.
    pub account: String,
    /// `payment`, `refund` or `dispute`.
    pub kind: &'static str,
    /// The provider's id.
    pub reference: String,
    /// The amount.
    pub amount: Money,
    /// The number on the order's tickets, if the order is known.
    pub order_number: Option<String>,
    /// The seller, if known.
    pub organisation: Option<OrganisationId>,
    /// What is left to do.
    pub action: ReconcileAction,
}

/// What an operator or organiser must do about a [`ReconciledItem`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReconcileAction {
    /// The item is recorded, or was settled at the provider.
    None,
    /// The buyer has paid and has no tickets. The payment must be refunded in the provider's dashboard.
    RefundAtProvider,
    /// The buyer has the money and still has valid tickets. Repeating the refund pays nothing, and voids the tickets.
    RepeatRefund,
    /// Vestibule made this refund, but no order has its payment.
    CheckAtProvider,
}

/// Compares every payment account. An account that fails does not prevent the others.
pub(crate) async fn compare_with_providers(payments: &PaymentService, since: Timestamp) -> Reconciliation {
    let accounts = payments.providers.accounts.read().clone();
    let mut result = Reconciliation::default();
    for account in accounts.names().filter_map(|name| accounts.named(name)) {
        let mut comparison = AccountComparison { payments, account, items: &mut result.items };
        if let Err(error) = Box::pin(comparison.run(since)).await {
            result.failures.push((account.name.clone(), error.to_string()));
        }
    }
    // Providers list disputes by the time they were opened, which may be long before their outcome.
    let (found, error) = read_provider_use(payments).await;
    result.failures.extend(error.map(|error| ("disputes".to_owned(), error.to_string())));
    for order in found.disputed {
        let reread =
            async { payments.sync_returns(&payments.get_order_transactions(order).await?, PROVIDER_CALL_MAX).await };
        if let Err(error) = Box::pin(reread).await {
            result.failures.push((format!("the dispute of {}", order_number(order)), error.to_string()));
        }
    }
    result.items.sort_by_key(|item| item.at);
    result
}

struct AccountComparison<'a> {
    payments: &'a PaymentService,
    account: &'a Account,
    items: &'a mut Vec<ReconciledItem>,
}

impl AccountComparison<'_> {
    async fn run(&mut self, since: Timestamp) -> Result<(), ServiceError> {
        let listed = self.payments.await_provider(self.account, LIST_TIMEOUT, self.account.provider.movements(since));
        let listed = listed.await.map_err(|error| ServiceError::Unavailable(error.to_string()))?;
        let Movements { payments, returns: listed_returns, .. } =
            listed.ok_or_else(|| ServiceError::Unavailable("the provider cannot list its payments".to_owned()))?;
        let mut returns = BTreeMap::<String, Vec<ListedReturn>>::new();
        for listed in listed_returns.into_iter().filter(|it| it.details.state != ReturnState::Failed) {
            returns.entry(listed.of.clone()).or_default().push(listed);
        }
        for taken in payments {
            self.compare_payment(taken, &mut returns).await?;
        }
        let orders = self.find_orders(returns.keys().cloned().collect()).await?;
        for (of, listed) in returns {
            match orders.get(&of) {
                Some(&order) => self.compare_returns(order, &of, &listed).await?,
                // The account may also receive payments unrelated to Vestibule.
                None => listed
                    .iter()
                    .filter(|it| matches!(it.details.cause, Cause::Refund(_)))
                    .for_each(|it| self.push_return(it, None, None, ReconcileAction::CheckAtProvider)),
            }
        }
        Ok(())
    }

    /// Lists a payment. If no order has it, also lists its refunds and disputes, and removes them from `returns`.
    async fn compare_payment(
        &mut self,
        taken: TakenPayment,
        returns: &mut BTreeMap<String, Vec<ListedReturn>>,
    ) -> Result<(), ServiceError> {
        let unmatched = UnmatchedPayments(self.payments);
        let view = unmatched.find_order(taken.order).await?;
        let mut organisation = taken.organisation;
        let mut action = ReconcileAction::None;
        match &view {
            Some(view) if find_payment(view, self.account, &taken.reference).is_some() => {
                self.record_payment(view, &taken.reference).await?;
                organisation = Some(self.payments.ctx.order_organisation(view).await?);
            }
            Some(view) if unmatched.pay_waiting_order(self.account, &taken, view, PROVIDER_CALL_MAX).await? => {
                organisation = Some(self.payments.ctx.order_organisation(view).await?);
            }
            _ => {
                let of = if taken.charge.is_empty() { &taken.reference } else { &taken.charge };
                let returned = returns.remove(of).unwrap_or_default();
                // The bank may still decide an open dispute for the seller.
                let is_final =
                    |it: &&ListedReturn| it.details.cause != Cause::Dispute || it.details.state == ReturnState::Done;
                let sum: i64 = returned.iter().filter(is_final).map(|it| it.details.amount.amount).sum();
                if sum < taken.amount.amount {
                    let recorded = unmatched.record(self.account, &taken, view.as_ref()).await?;
                    organisation = recorded.seller;
                    if !recorded.is_resolved {
                        action = ReconcileAction::RefundAtProvider;
                    }
                }
                for listed in &returned {
                    self.push_return(listed, Some(taken.order), organisation, ReconcileAction::None);
                }
            }
        }
        self.items.push(ReconciledItem {
            at: taken.begun_at,
            account: self.account.name.clone(),
            kind: "payment",
            reference: taken.reference,
            amount: taken.amount,
            order_number: Some(order_number(taken.order)),
            organisation,
            action,
        });
        Ok(())
    }

    /// Records the success of a payment that was still open in the backup.
    async fn record_payment(&self, view: &MoneyView, reference: &str) -> Result<(), ServiceError> {
        match find_payment(view, self.account, reference).filter(|it| it.state != TransactionState::Done) {
            Some(open) => {
                self.payments.poll_payment(view, open.id, PollAction::Check, PROVIDER_CALL_MAX).await.map(drop)
            }
            None => Ok(()),
        }
    }

    async fn find_orders(&self, references: Vec<String>) -> Result<BTreeMap<String, OrderId>, ServiceError> {
        let ctx = &self.payments.ctx;
        let mut orders = BTreeMap::new();
        for group in ctx.all_groups().await? {
            for chunk in references.chunks(REFERENCES_MAX) {
                let found = ctx.cluster.read(InGroup(group, GetReferenced(chunk.to_vec()))).await?;
                orders.extend(chunk.iter().zip(found).filter_map(|(it, found)| Some((it.clone(), found?.0))));
            }
        }
        Ok(orders)
    }

    /// Records and lists the refunds and disputes of the payment `of`.
    async fn compare_returns(&mut self, order: OrderId, of: &str, listed: &[ListedReturn]) -> Result<(), ServiceError> {
        let view = self.payments.get_order_transactions(order).await?;
        self.record_payment(&view, of).await?;
        // The payment belongs to another name for the same account.
        let Some(payment) = find_payment(&view, self.account, of) else { return Ok(()) };
        let view =
            self.payments.poll_refunds_and_disputes(&view, (self.account, payment.id), PROVIDER_CALL_MAX).await?;
        let organisation = self.payments.ctx.order_organisation(&view).await?;
        for it in listed {
            let is_lost = matches!(it.details.cause, Cause::Refund(id) if view.payment_history.get(id).is_none());
            let withdrawn = Withdrawn::of(&view, it.details.amount.currency);
            // As much as the order owes is set off without anyone's help.
            let is_set_off = withdrawn.not_offset + withdrawn.pending <= owed_in(&view, it.details.amount);
            let action = if is_lost && !is_set_off { ReconcileAction::RepeatRefund } else { ReconcileAction::None };
            self.push_return(it, Some(order), Some(organisation), action);
        }
        Ok(())
    }

    fn push_return(
        &mut self,
        listed: &ListedReturn,
        order: Option<OrderId>,
        organisation: Option<OrganisationId>,
        action: ReconcileAction,
    ) {
        self.items.push(ReconciledItem {
            at: listed.begun_at,
            account: self.account.name.clone(),
            kind: if listed.details.cause == Cause::Dispute { "dispute" } else { "refund" },
            reference: listed.details.reference.clone(),
            amount: listed.details.amount,
            order_number: order.map(order_number),
            organisation,
            action,
        });
    }
}

/// What the recent orders need from providers, and the error of a group that could not be read.
pub(super) async fn read_provider_use(payments: &PaymentService) -> (ProviderUse, Option<ServiceError>) {
    /// Card networks accept no dispute of an older payment.
    const AGE_MAX_MS: u64 = 540 * 86_400_000;
    let ctx = &payments.ctx;
    let mut all = ProviderUse::default();
    let mut failure = None;
    let since = Timestamp(ctx.clock.now().0.saturating_sub(AGE_MAX_MS));
    let groups = match ctx.all_groups().await {
        Ok(groups) => groups,
        Err(error) => return (all, Some(error)),
    };
    for group in groups {
        let mut next = Some(u64::MAX);
        while let Some(before) = next {
            let page = ctx
                .cluster
                .read(InGroup(group, GetProviderUse(since, before)))
                .await
                .map_err(|error| failure = Some(error.into()))
                .unwrap_or_default();
            all.methods.extend(page.methods);
            all.disputed.extend(page.disputed);
            next = page.next;
        }
    }
    (all, failure)
}
