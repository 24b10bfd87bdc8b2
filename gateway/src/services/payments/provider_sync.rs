//! Reads an order's refunds and disputes from its providers, which are the source of truth, and records them.

use super::card_payments::payment_id;
use super::payment_polling::PollAction;
use super::providers::provider_payment;
use super::refund_routing::{RefundRoute, Withdrawn};
use super::service::PaymentService;
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use std::time::Duration;
use vestibule_engine::TransactionState::{Done, Ended, Pending};
use vestibule_engine::{
    BY_OFFSET, Millis, Money, MoneyView, NoteWithdrawal, OrderId, PaymentId, Refusal, RequestId, ReverseEntry,
    ShardCommand, Timestamp, TransactionKind,
};
use vestibule_payments::{Account, Cause, ReturnState};

/// How long an unreachable provider prevents staff from recording a manual refund.
const PROVIDER_WAIT_MAX: Millis = Millis(24 * 60 * 60 * 1_000);
/// How many of an order's newest unpaid attempts a re-sync checks.
const ATTEMPTS_CHECKED_MAX: usize = 3;

impl PaymentService {
    /// An order's successful payments that a provider can list refunds for, oldest first.
    pub(super) fn provider_payments(&self, view: &MoneyView) -> Vec<(Account, PaymentId)> {
        let all = view.payment_history.transactions.iter();
        all.filter(|it| (it.kind, it.state) == (TransactionKind::Payment, Done) && !it.is_manual())
            .filter(|it| !it.reference.is_empty())
            .filter_map(|it| Some((self.payment_account_by_name(&it.payment_method)?, it.id)))
            .collect()
    }

    /// Records the refunds and disputes of all payments of an order, and returns the updated order.
    pub(super) async fn sync_returns(&self, view: &MoneyView, timeout: Duration) -> Result<MoneyView, ServiceError> {
        let mut view = view.clone();
        for (account, payment) in self.provider_payments(&view) {
            view = Box::pin(self.poll_refunds_and_disputes(&view, (&account, payment), timeout)).await?;
        }
        Ok(view)
    }

    /// Checks an order's payments, refunds and disputes at its providers, at the request of staff.
    pub(crate) async fn sync_order(&self, caller: Caller, id: OrderId) -> Result<(), ServiceError> {
        self.ctx.get_organisation_order(caller, id).await?;
        let view = self.get_order_transactions(id).await?;
        let timeout = self.ctx.config.provider_timeout();
        let attempts = view.payment_history.transactions.iter().rev().filter(|it| {
            it.kind == TransactionKind::Payment && it.state != Done && !it.is_manual() && !it.reference.is_empty()
        });
        let attempts: Vec<PaymentId> = attempts.take(ATTEMPTS_CHECKED_MAX).map(|it| it.id).collect();
        for attempt in attempts {
            Box::pin(self.poll_payment(&view, attempt, PollAction::Check, timeout)).await?;
        }
        let view = self.sync_returns(&self.get_order_transactions(id).await?, timeout).await?;
        self.record_offset(view).await.map(drop)
    }

    /// Brings an order up to date before staff record the manual refund `refund`. Refuses if a provider is about to
    /// return the same money.
    pub(in crate::services) async fn check_manual_refund(
        &self,
        id: OrderId,
        refund: PaymentId,
        amount: Money,
    ) -> Result<(), ServiceError> {
        let view = self.get_order_transactions(id).await?;
        let Some(due) = view.refund.filter(|_| view.payment_history.get(refund).is_none()) else { return Ok(()) };
        let view = match self.sync_returns(&view, self.ctx.config.provider_timeout()).await {
            // The account may be closed for good. The page tells staff to check its dashboard first.
            Err(ServiceError::ProviderUnavailable) if self.ctx.clock.now() >= due.from + PROVIDER_WAIT_MAX => view,
            synced => synced?,
        };
        let view = self.record_offset(view).await?;
        let owed = super::refund_routing::owed_in(&view, amount);
        let withdrawn = Withdrawn::of(&view, amount.currency);
        let pending = view.payment_history.transactions.iter().find(|it| Withdrawn::counts(it) && it.is_under_way());
        match pending.filter(|_| (owed - withdrawn.pending + 1..=owed).contains(&amount.amount)) {
            Some(it) => {
                let refusal = Refusal::PaymentInProgress { payment: it.id, begun_at: it.begun_at };
                Err(ServiceError::refused(refusal, None, false))
            }
            None => Ok(()),
        }
    }

    /// Records as refunded what the buyer has already received through a dispute or the provider's dashboard.
    async fn record_offset(&self, view: MoneyView) -> Result<MoneyView, ServiceError> {
        let organisation = self.ctx.order_organisation(&view).await?;
        match view.refund.map(|due| self.refund_route(organisation, &view, &due)) {
            Some(RefundRoute::Offset(refund, amount)) => {
                self.offset_refund(&view, refund, amount).await?;
                self.get_order_transactions(view.order.order).await
            }
            _ => Ok(view),
        }
    }

    /// Records the refunds and disputes of one payment, and returns the updated order.
    pub(super) async fn poll_refunds_and_disputes(
        &self,
        view: &MoneyView,
        (account, of): (&Account, PaymentId),
        timeout: Duration,
    ) -> Result<MoneyView, ServiceError> {
        let order = view.order.order;
        let payment = provider_payment(view, of);
        self.providers.remember_references(order, [&payment.reference, &payment.charge]);
        let all = self.await_provider(account, timeout, account.provider.returns(&payment)).await;
        let all = all.map_err(|_| ServiceError::ProviderUnavailable)?;
        // Reload the order: a refund opened during the provider call must not be mistaken for an external one.
        let mut view = self.get_order_transactions(order).await?;
        let mut has_changed = false;
        for reported in all {
            let ours = if let Cause::Refund(id) = reported.cause { view.payment_history.get(id) } else { None };
            if let Some(known) = ours.filter(|known| known.state != Ended) {
                has_changed |= known.is_under_way() || reported.state == ReturnState::Failed;
                let recorded = self.record_refund_status(&view, known, reported, None).await?;
                recorded.into_iter().for_each(|it| self.ctx.metrics.reconciled(it));
                continue;
            }
            let is_dispute = reported.cause == Cause::Dispute;
            let kind = if is_dispute { TransactionKind::Dispute } else { TransactionKind::OutsideRefund };
            let id = payment_id(order, &format!("{}\0{}", account.name, reported.reference));
            let state = match reported.state {
                ReturnState::Pending => Pending,
                ReturnState::Done => Done,
                ReturnState::Failed => Ended,
            };
            if view.payment_history.get(id).map_or(state != Ended || is_dispute, |it| it.state != state) {
                let amount = reported.amount;
                let reference = reported.reference;
                let note = NoteWithdrawal { order, id, of, kind, state, amount, reference };
                self.send_transaction_command(order, ShardCommand::NoteWithdrawal(note)).await?;
                has_changed = true;
            }
        }
        if has_changed {
            view = self.get_order_transactions(order).await?;
        }
        let view = self.reverse_stale_offsets(view).await?;
        if has_changed {
            self.expedite_refund(&view.order);
        }
        Ok(view)
    }

    /// Reverses offsets whose money has come back, because a dispute was won late or an external refund bounced.
    async fn reverse_stale_offsets(&self, mut view: MoneyView) -> Result<MoneyView, ServiceError> {
        let order = view.order.order;
        loop {
            let mut offsets = view
                .payment_history
                .transactions
                .iter()
                .filter(|it| it.payment_method == BY_OFFSET && it.state == Done);
            let Some(stale) = offsets.rfind(|it| Withdrawn::of(&view, it.amount.currency).not_offset < 0) else {
                return Ok(view);
            };
            let reverse = ReverseEntry { order, id: stale.id, memo: String::new(), pay_by: Timestamp(0) };
            let request = RequestId(self.ctx.ids.draw());
            self.ctx.cluster.shard(order.group(), request, ShardCommand::ReverseEntry(reverse)).await?.outcome()?;
            view = self.get_order_transactions(order).await?;
        }
    }
}
