//! Issues and retries due refunds, and tracks disputes and external refunds.

use super::card_payments::payment_id;
use super::poll_schedule;
use super::providers::provider_payment;
use super::service::PaymentService;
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

/// The payment method of a refund that moves no money, because a dispute or a refund in the provider's dashboard
/// already returned it.
pub(crate) const OFFSET_METHOD: &str = "offset";

/// How long a refund may go unaccepted by the provider before it is flagged to staff.
const UNANSWERED_AFTER: Millis = Millis(10 * 60 * 1_000);

/// How an order's next refund is paid.
pub(super) enum RefundRoute {
    /// Through a provider, against the payment `of`. With `None`, the provider chooses the payment.
    Provider { account: Account, of: Option<PaymentId>, amount: Money },
    /// The organisation must pay this amount manually.
    Manual(Money),
    /// The buyer already has this amount, so the refund only needs recording under this id.
    Offset(PaymentId, Money),
    /// The buyer's bank has withdrawn the money, and the dispute is unresolved.
    Disputed,
}

/// The status of an order's next refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NextRefundStatus {
    /// The refund is being requested from the provider.
    Requested,
    /// The provider has not responded, or has rejected the gateway's calls, for `UNANSWERED_AFTER`.
    Unanswered,
    /// The provider has accepted the refund but not completed it.
    Pending,
    /// The last attempt failed, and the refund will be retried.
    Failed,
    /// The refund is waiting for a dispute to be resolved.
    Disputed,
    /// The organisation must pay this amount manually.
    Manual(Money),
}

impl NextRefundStatus {
    /// The name used in translations.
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

/// An order's successful payments and refunds in the currency of `due`, newest first.
fn successful_payments<'a>(view: &'a MoneyView, due: &'a DueRefund) -> impl Iterator<Item = &'a PaymentView> + Clone {
    let is_paid =
        |it: &&PaymentView| it.outcome == PaymentOutcome::Succeeded && it.amount.currency == due.amount.currency;
    view.order.payments.iter().rev().filter(is_paid)
}

/// The payments with a refundable balance, and those balances. Newest first, because an overpayment is the money that
/// arrived last.
fn refundable_payments(view: &MoneyView, due: &DueRefund) -> Vec<(PaymentId, i64)> {
    let (all, known) = (successful_payments(view, due), |id| view.dealings.get(id));
    let gone = |id| {
        let from_it =
            view.dealings.transactions.iter().filter(|it| it.of == Some(id) && !matches!(it.state, Failed | Ended));
        from_it.map(|it| it.amount.amount).sum::<i64>()
    };
    let mut left: Vec<(PaymentId, i64)> =
        all.clone().filter(|it| !it.refund).map(|it| (it.payment, it.amount.amount - gone(it.payment))).collect();
    // Manual refunds reference no payment. They are deducted from bank transfers first.
    let unallocated =
        all.filter(|it| it.refund && known(it.payment).is_none_or(|it| it.of.is_none() && it.way != OFFSET_METHOD));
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

/// Routes a refund when no payment has a refundable balance. Money that was already withdrawn must not be returned
/// twice.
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

impl PaymentService {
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
            // A provider that charges card tokens chooses which payment to refund.
            return through(paid.next().flatten(), None, due.amount);
        }
        let sources = refundable_payments(view, due);
        let is_transfer = |(id, _): &&(PaymentId, i64)| view.dealings.get(*id).is_some_and(|it| it.way == BY_TRANSFER);
        let transferred: i64 = sources.iter().take_while(is_transfer).map(|(_, left)| left).sum();
        // A manual refund covers everything owed, including amounts that became due after this refund was planned.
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

    /// The status of an order's next refund, if one is due.
    pub(crate) fn next_refund_status(
        &self,
        organisation: OrganisationId,
        view: &MoneyView,
    ) -> Option<NextRefundStatus> {
        let due = view.refund.as_ref()?;
        let known = view.dealings.get(due.refund);
        let is_old = known.is_some_and(|it| self.ctx.clock.now() >= it.begun_at + UNANSWERED_AFTER);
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

    /// Requests an order's next refund from the provider, or polls its status on a retry, and records the result.
    pub(super) async fn issue_refund(
        &self,
        view: &MoneyView,
        due: DueRefund,
    ) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let (order, id) = (view.order.order, due.refund);
        let (account, of, amount) = match self.refund_route(self.ctx.order_organisation(view).await?, view, &due) {
            RefundRoute::Provider { account, of, amount } => (account, of, amount),
            RefundRoute::Offset(refund, amount) => {
                let (way, at, memo) = (OFFSET_METHOD.to_owned(), self.ctx.clock.now(), String::new());
                let record = ShardCommand::RecordOwnRefund(RecordOwnRefund { order, refund, amount, way, at, memo });
                // The engine refuses this if the order has since been refunded by other means.
                let applied = self.ctx.cluster.shard(order.group(), RequestId(self.ctx.ids.draw()), record).await?;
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
                // The order has since been refunded by other means.
                Err(error) if !error.is_server_error() => return Ok(None),
                open => (open?, true),
            },
        };
        if open.way != account.name || !open.is_under_way() {
            return Ok(None);
        }
        let payments: Vec<PaymentId> =
            successful_payments(view, &due).filter(|it| !it.refund).map(|it| it.payment).collect();
        let of = provider_payment(view, open.of.or(payments.first().copied()).unwrap_or_default());
        let repay = ProviderRefundRequest { id, amount: open.amount, of, payments };

        // Providers expire their idempotency keys, so check whether the refund exists before retrying it.
        if view.dealings.get(id).is_some() {
            let Ok(all) = self.await_provider(&account, PROVIDER_CALL_MAX, account.provider.returns(&repay.of)).await
            else {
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
                self.record_refund_status(view, &open, Return { reference, cause, amount, state: ReturnState::Failed })
                    .await
            }
            Err(ProviderError::ByHand) => {
                if is_stored {
                    self.update_transaction(NoteTransaction {
                        order,
                        id,
                        state: Some(Ended),
                        ..NoteTransaction::default()
                    })
                    .await?;
                }
                Ok(None)
            }
            Err(ProviderError::TooSoon) if is_stored => {
                let look_at = Some(poll_schedule::next_refund_poll(open.begun_at, true, self.ctx.clock.now()));
                self.update_transaction(NoteTransaction { order, id, look_at, ..NoteTransaction::default() })
                    .await
                    .map(|_| None)
            }
            Err(_) => Ok(Some(ReconcileOutcome::Unanswered)),
        }
    }

    /// Records the provider's status of a refund that we issued, if the status changed.
    async fn record_refund_status(
        &self,
        view: &MoneyView,
        known: &Transaction,
        reported: Return,
    ) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let (order, id, is_pending) = (view.order.order, known.id, reported.state == ReturnState::Pending);
        if known.is_under_way() && (reported.reference != known.reference || is_pending && known.state == Open) {
            let look_at =
                is_pending.then(|| poll_schedule::next_refund_poll(known.begun_at, true, self.ctx.clock.now()));
            let (reference, state) = (reported.reference, is_pending.then_some(Pending));
            self.update_transaction(NoteTransaction {
                order,
                id,
                reference,
                state,
                look_at,
                ..NoteTransaction::default()
            })
            .await?;
        }
        let (outcome, reconciled) = match (reported.state, known.state) {
            (ReturnState::Done, Open | Pending) => (PaymentOutcome::Succeeded, ReconcileOutcome::Refunded),
            (ReturnState::Failed, Open | Pending | Done) => (PaymentOutcome::Failed, ReconcileOutcome::RefundFailed),
            _ => return Ok(None),
        };
        let record = ShardCommand::RecordRefund(RecordRefund { order, refund: id, outcome, amount: known.amount });
        self.ctx.cluster.shard(order.group(), RequestId(self.ctx.ids.draw()), record).await?.outcome()?;
        Ok(Some(reconciled))
    }

    /// Queries the provider for a payment's refunds and disputes, and records any changes.
    pub(super) async fn poll_refunds_and_disputes(
        &self,
        view: &MoneyView,
        (account, of): (&Account, PaymentId),
        timeout: Duration,
    ) -> Result<(), ServiceError> {
        let (order, payment) = (view.order.order, provider_payment(view, of));
        let all = self.await_provider(account, timeout, account.provider.returns(&payment)).await;
        let all = all.map_err(|_| ServiceError::ProviderUnavailable)?;
        // Reload the order: a refund opened during the provider call must not be mistaken for an external one.
        let view = &self.get_order_transactions(order).await?;
        for reported in all {
            let ours = if let Cause::Refund(id) = reported.cause { view.dealings.get(id) } else { None };
            if let Some(known) = ours.filter(|known| known.state != Ended) {
                self.record_refund_status(view, known, reported)
                    .await?
                    .into_iter()
                    .for_each(|it| self.ctx.metrics.reconciled(it));
                continue;
            }
            let kind = if reported.cause == Cause::Dispute {
                TransactionKind::Dispute
            } else {
                TransactionKind::OutsideRefund
            };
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
                let note = NoteWithdrawal {
                    order,
                    id,
                    of,
                    kind,
                    state,
                    amount: reported.amount,
                    reference: reported.reference,
                };
                self.send_transaction_command(order, ShardCommand::NoteWithdrawal(note)).await?;
            }
        }
        Ok(())
    }
}
