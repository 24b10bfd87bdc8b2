//! Issues and retries due refunds, and records their outcomes.

use super::poll_schedule;
use super::providers::provider_payment;
use super::refund_routing::{RefundRoute, Withdrawn, is_counter_payment, successful_payments};
use super::service::PaymentService;
use crate::common::config::PROVIDER_CALL_MAX;
use crate::common::error::ServiceError;
use crate::common::metrics::ReconcileOutcome;
use vestibule_engine::TransactionState::{Done, Ended, Open, Pending};
use vestibule_engine::{
    BY_OFFSET, CompareAndSwapMemo, DueRefund, MEMO_LEN_MAX, Money, MoneyView, NoteTransaction, OpenRefund, PaymentId,
    PaymentOutcome, RecordOwnRefund, RecordRefund, RequestId, ShardCommand, Transaction,
};
use vestibule_payments::{Cause, ProviderError, ProviderRefundRequest, Return, ReturnState};
use vestibule_trace::{Span, SpanKind};

/// The failure reason of a refund that was not sent. The next attempt sets the buyer's money off against it.
const SUPERSEDED: &str = "Not sent: the buyer has received money since the backup";

impl PaymentService {
    /// Takes the next step of a due refund. Before a new request, it reads what the provider has already returned.
    pub(super) async fn advance_refund(
        &self,
        view: &MoneyView,
        due: DueRefund,
    ) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let span = Span::for_order(view.order.order, "refund", SpanKind::Internal);
        if view.payment_history.get(due.refund).is_some() {
            return span.scope(Box::pin(self.issue_refund(view, due))).await;
        }
        let view = span.scope(self.sync_returns(view, PROVIDER_CALL_MAX)).await?;
        match view.refund.filter(|now| now.refund == due.refund) {
            Some(due) => span.scope(Box::pin(self.issue_refund(&view, due))).await,
            None => Ok(None),
        }
    }

    /// Records a refund that moves no money. Returns `false` if the order has since been refunded by other means.
    pub(super) async fn offset_refund(
        &self,
        view: &MoneyView,
        refund: PaymentId,
        amount: Money,
    ) -> Result<bool, ServiceError> {
        let order = view.order.order;
        let payment_method = BY_OFFSET.to_owned();
        let at = self.ctx.clock.now();
        let record = ShardCommand::RecordOwnRefund(RecordOwnRefund {
            order,
            refund,
            amount,
            payment_method,
            at,
            memo: String::new(),
        });
        let applied = self.ctx.cluster.shard(order.group(), RequestId(self.ctx.ids.draw()), record).await?;
        if applied.result.is_ok() {
            self.ctx.due_groups.add(order.group());
        }
        Ok(applied.result.is_ok())
    }

    /// Requests an order's next refund from the provider, or polls its status on a retry, and records the result.
    async fn issue_refund(&self, view: &MoneyView, due: DueRefund) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let order = view.order.order;
        let id = due.refund;
        let (account, of, amount) = match self.refund_route(self.ctx.order_organisation(view).await?, view, &due) {
            RefundRoute::Provider { account, of, amount } => (account, of, amount),
            RefundRoute::Offset(refund, amount) => {
                return Ok(self.offset_refund(view, refund, amount).await?.then_some(ReconcileOutcome::Refunded));
            }
            RefundRoute::Manual(_) | RefundRoute::NoAccount(_) | RefundRoute::Disputed => return Ok(None),
        };
        let open = OpenRefund { order, refund: id, of, payment_method: account.name.clone(), amount };
        let open = match view.payment_history.get(id) {
            Some(known) => known.clone(),
            None => match self.send_transaction_command(order, ShardCommand::OpenRefund(open)).await {
                // The order has since been refunded by other means.
                Err(error) if !error.is_server_error() && error.code() != vestibule_api::Code::LimitReached => {
                    return Ok(None);
                }
                open => open?,
            },
        };
        if open.payment_method != account.name || !open.is_under_way() {
            return Ok(None);
        }
        let payments: Vec<PaymentId> = successful_payments(view, &due)
            .filter(|it| !it.refund && !is_counter_payment(view, it.payment))
            .map(|it| it.payment)
            .collect();
        let of = provider_payment(view, open.of.or(payments.first().copied()).unwrap_or_default());
        let repay = ProviderRefundRequest { id, amount: open.amount, of, payments };

        // Providers expire their idempotency keys, so check whether the refund exists before retrying it.
        if view.payment_history.get(id).is_some() {
            let Ok(all) = self.await_provider(&account, PROVIDER_CALL_MAX, account.provider.returns(&repay.of)).await
            else {
                return Ok(Some(ReconcileOutcome::Unanswered));
            };
            if let Some(found) = all.into_iter().find(|found| found.cause == Cause::Refund(id)) {
                return self.record_refund_status(view, &open, found, None).await;
            }
            if !open.reference.is_empty() {
                return Ok(Some(ReconcileOutcome::Unanswered));
            }
            if Box::pin(self.is_superseded(view, &open)).await? {
                let cause = Cause::Refund(id);
                let failed =
                    Return { reference: String::new(), cause, amount: open.amount, state: ReturnState::Failed };
                return self.record_refund_status(view, &open, failed, Some(SUPERSEDED.to_owned())).await;
            }
        }
        match self.await_provider(&account, PROVIDER_CALL_MAX, account.provider.refund(&repay)).await {
            Ok(made) => self.record_refund_status(view, &open, made, None).await,
            Err(ProviderError::Refused(reason) | ProviderError::BadAmount(reason)) => {
                let cause = Cause::Refund(id);
                let failed =
                    Return { reference: String::new(), cause, amount: open.amount, state: ReturnState::Failed };
                let recorded = self.record_refund_status(view, &open, failed, Some(reason)).await?;
                // The buyer may have the money already. If this read fails, the next attempt repeats it.
                let _ = self.sync_returns(view, PROVIDER_CALL_MAX).await;
                Ok(recorded)
            }
            Err(ProviderError::ByHand) => {
                self.update_transaction(NoteTransaction {
                    order,
                    id,
                    state: Some(Ended),
                    ..NoteTransaction::default()
                })
                .await?;
                Ok(None)
            }
            Err(ProviderError::TooSoon) => {
                let poll_at = Some(poll_schedule::next_refund_poll(open.begun_at, true, self.ctx.clock.now()));
                self.update_transaction(NoteTransaction { order, id, poll_at, ..NoteTransaction::default() })
                    .await
                    .map(|_| None)
            }
            Err(_) => Ok(Some(ReconcileOutcome::Unanswered)),
        }
    }

    /// Whether the buyer has received money since a backup in which `refund` was open. The lost cluster may have paid it
    /// under another id, or staff in the provider's dashboard.
    async fn is_superseded(&self, view: &MoneyView, refund: &Transaction) -> Result<bool, ServiceError> {
        if self.restore.cached().await?.is_none_or(|restore| restore.last_command_at < refund.begun_at) {
            return Ok(false);
        }
        let withdrawn = Withdrawn::of(&self.sync_returns(view, PROVIDER_CALL_MAX).await?, refund.amount.currency);
        Ok(withdrawn.not_offset > 0 || withdrawn.pending > 0)
    }

    /// Records the provider's status of a refund that we issued, if the status changed. `refusal` is the
    /// provider's error message, if it refused the request.
    pub(super) async fn record_refund_status(
        &self,
        view: &MoneyView,
        known: &Transaction,
        reported: Return,
        refusal: Option<String>,
    ) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let order = view.order.order;
        let id = known.id;
        let is_pending = reported.state == ReturnState::Pending;
        if known.is_under_way() && (reported.reference != known.reference || is_pending && known.state == Open) {
            let poll_at =
                is_pending.then(|| poll_schedule::next_refund_poll(known.begun_at, true, self.ctx.clock.now()));
            let state = is_pending.then_some(Pending);
            self.update_transaction(NoteTransaction {
                order,
                id,
                reference: reported.reference,
                state,
                poll_at,
                ..NoteTransaction::default()
            })
            .await?;
        }
        let (outcome, reconciled) = match (reported.state, known.state) {
            (ReturnState::Done, Open | Pending) => (PaymentOutcome::Succeeded, ReconcileOutcome::Refunded),
            (ReturnState::Failed, Open | Pending | Done) => (PaymentOutcome::Failed, ReconcileOutcome::RefundFailed),
            _ => return Ok(None),
        };
        if outcome == PaymentOutcome::Failed {
            Box::pin(self.store_failure_reason(view, known, refusal)).await?;
        }
        let record = ShardCommand::RecordRefund(RecordRefund { order, refund: id, outcome, amount: known.amount });
        self.ctx.cluster.shard(order.group(), RequestId(self.ctx.ids.draw()), record).await?.outcome()?;
        Ok(Some(reconciled))
    }

    /// Stores why a refund failed. The engine's event refers to it, so this precedes the outcome.
    async fn store_failure_reason(
        &self,
        view: &MoneyView,
        known: &Transaction,
        refusal: Option<String>,
    ) -> Result<(), ServiceError> {
        let order = view.order.order;
        let id = known.id;
        let reason = match (refusal, known.of.zip(self.payment_account_by_name(&known.payment_method))) {
            (Some(refusal), _) => refusal,
            (None, Some((of, account))) => {
                let payment = provider_payment(view, of);
                let asked = account.provider.refund_failure_reason(&payment, id);
                // The failure matters more than its reason.
                self.await_provider(&account, self.ctx.config.provider_timeout() / 3, asked).await.unwrap_or_default()
            }
            (None, None) => return Ok(()),
        };
        let to: String = reason.chars().filter(|letter| !letter.is_control()).take(MEMO_LEN_MAX).collect();
        let swap =
            |from: String| ShardCommand::CompareAndSwapMemo(CompareAndSwapMemo { order, id, from, to: to.clone() });
        if !to.is_empty() {
            let stored = self.send_transaction_command(order, swap(known.memo.clone())).await?;
            // The sandbox has written its state into the memo since the refund was read.
            if stored.memo != to {
                self.send_transaction_command(order, swap(stored.memo)).await?;
            }
        }
        Ok(())
    }
}
