//! Pays the refunds that orders owe, and follows what else leaves a payment: disputes, and refunds made elsewhere.

use super::payments::payment_id;
use super::providers::provider_payment;
use super::poll_schedule;
use super::state::AppState;
use crate::common::config::PROVIDER_CALL_MAX;
use crate::common::error::ServiceError;
use crate::common::metrics::ReconcileOutcome;
use std::time::Duration;
use vestibule_cluster::CallError;
use vestibule_engine::TransactionState::{Done, Ended, Failed, Open, Pending};
use vestibule_engine::{
    BY_TRANSFER, DueRefund, Millis, Money, MoneyView, NoteTransaction, NoteWithdrawal, OpenRefund, OrganisationId,
    PaymentId, PaymentOutcome, PaymentView, RecordOwnRefund, RecordRefund, RequestId, ShardCommand, Transaction,
    TransactionKind,
};
use vestibule_payments::{Account, Cause, ProviderError, ProviderRefundRequest, Return, ReturnState};

/// The way of a refund that moves no money, since a dispute or a refund in the provider's own pages has moved it before.
pub(crate) const OFFSET_METHOD: &str = "offset";

/// After how long staff are told that a provider does not take a refund.
const UNANSWERED_AFTER: Millis = Millis(10 * 60 * 1_000);

/// How the next refund of an order goes.
pub(super) enum RefundRoute {
    /// Through a provider, from this payment unless it chooses one itself.
    Provider { account: Account, of: Option<PaymentId>, amount: Money },
    /// The house has to pay this much itself.
    Manual(Money),
    /// The buyer has this much already. It only has to be booked, under this id.
    Offset(PaymentId, Money),
    /// The buyer's bank has taken the money, and it is open who keeps it.
    Disputed,
}

/// How the next refund of an order stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NextRefundStatus {
    /// A provider is being asked.
    Requested,
    /// It has been asked for a while, and does not answer or turns the gateway away.
    Unanswered,
    /// The provider has accepted it, and the money is on its way.
    Pending,
    /// The last try has failed. There will be another.
    Failed,
    /// It waits for the end of a dispute.
    Disputed,
    /// The house has to pay this much itself.
    Manual(Money),
}

impl NextRefundStatus {
    /// As the texts call it.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Requested => "asked",
            Self::Unanswered => "unanswered",
            Self::Pending => "pending",
            Self::Failed => "failed",
            Self::Disputed => "disputed",
            Self::Manual(_) => "by_hand",
        }
    }
}

/// The payments of an order in the currency of a refund that succeeded, the last one first.
fn successful_payments<'a>(view: &'a MoneyView, due: &'a DueRefund) -> impl Iterator<Item = &'a PaymentView> + Clone {
    let is_paid =
        |it: &&PaymentView| it.outcome == PaymentOutcome::Succeeded && it.amount.currency == due.amount.currency;
    view.order.payments.iter().rev().filter(is_paid)
}

/// The payments of which something is left, and how much, the last one first. A surplus is the last money that came.
fn refundable_payments(view: &MoneyView, due: &DueRefund) -> Vec<(PaymentId, i64)> {
    let (all, known) = (successful_payments(view, due), |id| view.dealings.get(id));
    let gone = |id| {
        let from_it =
            view.dealings.transactions.iter().filter(|it| it.of == Some(id) && !matches!(it.state, Failed | Ended));
        from_it.map(|it| it.amount.amount).sum::<i64>()
    };
    let mut left: Vec<(PaymentId, i64)> =
        all.clone().filter(|it| !it.refund).map(|it| (it.payment, it.amount.amount - gone(it.payment))).collect();
    // What the house has paid itself names no payment. It counts against transfers first.
    let unallocated = all.filter(|it| it.refund && known(it.payment).is_none_or(|it| it.of.is_none() && it.way != OFFSET_METHOD));
    let mut unallocated: i64 = unallocated.map(|it| it.amount.amount).sum();
    for only_transfers in [true, false] {
        for (_, left) in
            left.iter_mut().filter(|(id, _)| !only_transfers || known(*id).is_some_and(|it| it.way == BY_TRANSFER))
        {
            let taken = unallocated.min(*left).max(0);
            (*left, unallocated) = (*left - taken, unallocated - taken);
        }
    }
    left.retain(|(_, left)| *left > 0);
    left
}

/// How a refund goes when nothing is left of the payments. Paying what was taken back already would pay it twice.
fn route_without_balance(view: &MoneyView, due: &DueRefund) -> RefundRoute {
    let all = view.dealings.transactions.iter().filter(|it| it.amount.currency == due.amount.currency);
    let taken = all.clone().filter(|it| matches!(it.kind, TransactionKind::Dispute | TransactionKind::OutsideRefund));
    let offset: i64 = all.filter(|it| it.way == OFFSET_METHOD).map(|it| it.amount.amount).sum();
    let rest = taken.clone().filter(|it| it.state == Done).map(|it| it.amount.amount).sum::<i64>() - offset;
    if rest > 0 {
        let id = payment_id(view.order.order, &format!("{OFFSET_METHOD}\0{offset}{}", due.amount.currency));
        return RefundRoute::Offset(id, Money { amount: rest.min(due.amount.amount), ..due.amount });
    }
    if taken.clone().any(Transaction::is_under_way) { RefundRoute::Disputed } else { RefundRoute::Manual(due.amount) }
}

impl AppState {
    pub(super) fn refund_route(&self, organisation: OrganisationId, view: &MoneyView, due: &DueRefund) -> RefundRoute {
        let through = |known, of, amount| match self.payment_account_for_transaction(organisation, known) {
            Some(account) if account.provider.abilities().refunds => RefundRoute::Provider { account, of, amount },
            _ => RefundRoute::Manual(amount),
        };
        match view.dealings.get(due.refund) {
            Some(open) if open.is_under_way() => return through(Some(open), open.of, open.amount),
            Some(_) => return RefundRoute::Manual(due.amount),
            None => {}
        }
        let mut paid = successful_payments(view, due).filter(|it| !it.refund).map(|it| view.dealings.get(it.payment));
        if paid.clone().flatten().all(|it| it.reference.is_empty() && it.way != BY_TRANSFER) {
            // A provider that charges tokens chooses among its payments itself.
            return through(paid.next().flatten(), None, due.amount);
        }
        let sources = refundable_payments(view, due);
        let is_transfer = |(id, _): &&(PaymentId, i64)| view.dealings.get(*id).is_some_and(|it| it.way == BY_TRANSFER);
        let transferred: i64 = sources.iter().take_while(is_transfer).map(|(_, left)| left).sum();
        // The house pays all at once, also what has become due since this refund was planned.
        let owed =
            Some(view.order.refund_due).filter(|owed| owed.currency == due.amount.currency).unwrap_or(due.amount);
        match sources.first() {
            Some(_) if transferred > 0 => RefundRoute::Manual(Money { amount: transferred.min(owed.amount), ..owed }),
            Some(&(id, left)) => {
                through(view.dealings.get(id), Some(id), Money { amount: due.amount.amount.min(left), ..due.amount })
            }
            None => route_without_balance(view, due),
        }
    }

    /// How the next refund of an order stands, if it owes money.
    pub(crate) fn next_refund_status(&self, organisation: OrganisationId, view: &MoneyView) -> Option<NextRefundStatus> {
        let due = view.refund.as_ref()?;
        let known = view.dealings.get(due.refund);
        let is_old = known.is_some_and(|it| self.clock.now() >= it.begun_at + UNANSWERED_AFTER);
        Some(match (known.map(|it| it.state), self.refund_route(organisation, view, due)) {
            (Some(Pending), _) => NextRefundStatus::Pending,
            (Some(Open), _) if is_old => NextRefundStatus::Unanswered,
            (Some(Open), _) if due.failures == 0 => NextRefundStatus::Requested,
            (_, RefundRoute::Manual(amount)) => NextRefundStatus::Manual(amount),
            (_, RefundRoute::Disputed) => NextRefundStatus::Disputed,
            _ if due.failures > 0 => NextRefundStatus::Failed,
            _ => NextRefundStatus::Requested,
        })
    }

    /// Asks the provider for the next refund of an order, or how it stands, and records the answer.
    pub(super) async fn issue_refund(&self, view: &MoneyView, due: DueRefund) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let (order, id) = (view.order.order, due.refund);
        let (account, of, amount) = match self.refund_route(self.order_organisation(view).await?, view, &due) {
            RefundRoute::Provider { account, of, amount } => (account, of, amount),
            RefundRoute::Offset(refund, amount) => {
                let (way, at, memo) = (OFFSET_METHOD.to_owned(), self.clock.now(), String::new());
                let record = ShardCommand::RecordOwnRefund(RecordOwnRefund { order, refund, amount, way, at, memo });
                // It is refused if the order was paid back in another way meanwhile.
                let applied = self.cluster.shard(order.group(), RequestId(self.ids.draw()), record).await?;
                return Ok(applied.result.is_ok().then_some(ReconcileOutcome::Refunded));
            }
            RefundRoute::Manual(_) | RefundRoute::Disputed => return Ok(None),
        };
        let open = OpenRefund { order, refund: id, of, way: account.name.clone(), amount };
        let (open, is_stored) = match view.dealings.get(id) {
            Some(known) => (known.clone(), true),
            None => match self.send_transaction_command(order, ShardCommand::OpenRefund(open)).await {
                Err(ServiceError::Cluster(CallError::Upgrading)) => {
                    (Transaction::new(id, TransactionKind::Refund, &account.name, amount, due.from), false)
                }
                // It was paid in another way meanwhile.
                Err(error) if !error.is_server_error() => return Ok(None),
                open => (open?, true),
            },
        };
        if open.way != account.name || !open.is_under_way() {
            return Ok(None);
        }
        let payments: Vec<PaymentId> = successful_payments(view, &due).filter(|it| !it.refund).map(|it| it.payment).collect();
        let of = provider_payment(view, open.of.or(payments.first().copied()).unwrap_or_default());
        let repay = ProviderRefundRequest { id, amount: open.amount, of, payments };

        // Providers forget their keys, so a refund that may have been made is looked for first.
        if view.dealings.get(id).is_some() {
            let Ok(all) = self.await_provider(&account, PROVIDER_CALL_MAX, account.provider.returns(&repay.of)).await else {
                return Ok(Some(ReconcileOutcome::Unanswered));
            };
            if let Some(found) = all.into_iter().find(|found| found.cause == Cause::Refund(id)) {
                return self.record_refund_status(view, &open, found).await;
            }
            if !open.reference.is_empty() {
                return Ok(Some(ReconcileOutcome::Unanswered));
            }
        }
        match self.await_provider(&account, PROVIDER_CALL_MAX, account.provider.refund(&repay)).await {
            Ok(made) => self.record_refund_status(view, &open, made).await,
            Err(ProviderError::Refused(_) | ProviderError::BadAmount(_)) => {
                let (reference, cause, amount) = (String::new(), Cause::Refund(id), open.amount);
                self.record_refund_status(view, &open, Return { reference, cause, amount, state: ReturnState::Failed }).await
            }
            Err(ProviderError::ByHand) => {
                if is_stored {
                    self.update_transaction(NoteTransaction { order, id, state: Some(Ended), ..NoteTransaction::default() }).await?;
                }
                Ok(None)
            }
            Err(ProviderError::TooSoon) if is_stored => {
                let look_at = Some(poll_schedule::next_refund_poll(open.begun_at, true, self.clock.now()));
                self.update_transaction(NoteTransaction { order, id, look_at, ..NoteTransaction::default() }).await.map(|_| None)
            }
            Err(_) => Ok(Some(ReconcileOutcome::Unanswered)),
        }
    }

    /// Records what a provider says of one of our refunds, if that is news.
    async fn record_refund_status(
        &self,
        view: &MoneyView,
        known: &Transaction,
        reported: Return,
    ) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let (order, id, is_pending) = (view.order.order, known.id, reported.state == ReturnState::Pending);
        if known.is_under_way() && (reported.reference != known.reference || is_pending && known.state == Open) {
            let look_at = is_pending.then(|| poll_schedule::next_refund_poll(known.begun_at, true, self.clock.now()));
            let (reference, state) = (reported.reference, is_pending.then_some(Pending));
            self.update_transaction(NoteTransaction { order, id, reference, state, look_at, ..NoteTransaction::default() }).await?;
        }
        let (outcome, reconciled) = match (reported.state, known.state) {
            (ReturnState::Done, Open | Pending) => (PaymentOutcome::Succeeded, ReconcileOutcome::Refunded),
            (ReturnState::Failed, Open | Pending | Done) => (PaymentOutcome::Failed, ReconcileOutcome::RefundFailed),
            _ => return Ok(None),
        };
        let record = ShardCommand::RecordRefund(RecordRefund { order, refund: id, outcome, amount: known.amount });
        self.cluster.shard(order.group(), RequestId(self.ids.draw()), record).await?.outcome()?;
        Ok(Some(reconciled))
    }

    /// Asks the provider for all that has left a payment, and records what is news.
    pub(super) async fn poll_refunds_and_disputes(
        &self,
        view: &MoneyView,
        (account, of): (&Account, PaymentId),
        timeout: Duration,
    ) -> Result<(), ServiceError> {
        let (order, payment) = (view.order.order, provider_payment(view, of));
        let all = self.await_provider(account, timeout, account.provider.returns(&payment)).await;
        let all = all.map_err(|_| ServiceError::ProviderUnavailable)?;
        // Read again: a refund may have been opened while the provider answered, and must not pass for somebody else's.
        let view = &self.get_order_transactions(order).await?;
        for reported in all {
            let ours = if let Cause::Refund(id) = reported.cause { view.dealings.get(id) } else { None };
            if let Some(known) = ours.filter(|known| known.state != Ended) {
                self.record_refund_status(view, known, reported).await?.into_iter().for_each(|it| self.metrics.reconciled(it));
                continue;
            }
            let kind =
                if reported.cause == Cause::Dispute { TransactionKind::Dispute } else { TransactionKind::OutsideRefund };
            let id = payment_id(order, &format!("{}\0{}", account.name, reported.reference));
            let state = match reported.state {
                ReturnState::Pending => Pending,
                ReturnState::Done => Done,
                ReturnState::Failed => Ended,
            };
            let has_changed = view
                .dealings
                .get(id)
                .map_or(state != Ended || kind == TransactionKind::Dispute, |it| it.state != state);
            if has_changed {
                let note =
                    NoteWithdrawal { order, id, of, kind, state, amount: reported.amount, reference: reported.reference };
                self.send_transaction_command(order, ShardCommand::NoteWithdrawal(note)).await?;
            }
        }
        Ok(())
    }
}
