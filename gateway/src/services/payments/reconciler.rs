//! Background payment reconciliation and refund retries.
//!
//! Every gateway continuously issues due refunds and resolves payments whose outcome was not recorded because a gateway
//! crashed, the buyer left or a webhook was lost. Retries are safe: the engine fixes the id of each payment and refund,
//! and providers deduplicate by that id. The engine also leases each poll to one gateway, so adding gateways adds no
//! provider calls.
//!
//! ```text
//!   group ──MoneyDue──▶ TakeLook ──▶ payment? ──cancel, status──▶ RecordPayment, or it has ended
//!                                └─▶ refund?  ──returns, refund─▶ RecordRefund, or it is pending
//! ```

use super::payment_polling::PollAction;
use super::poll_schedule;
use super::refund_processing::RefundRoute;
use super::service::PaymentService;
use crate::common::config::PROVIDER_CALL_MAX;
use crate::common::error::ServiceError;
use crate::common::metrics::ReconcileOutcome;
use futures::stream::{self, FuturesUnordered, StreamExt};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    DirectoryAnswer, DirectoryQuery, DueRefund, GroupId, Millis, MoneyFilter, MoneyView, OrderId, PaymentId, RequestId,
    ShardCommand, TakeLook, Timestamp, TransactionState,
};

/// The interval between rounds over all groups. Random jitter is subtracted so that gateways that started together do
/// not poll together.
const ROUND_INTERVAL: Duration = Duration::from_secs(5);
const ROUND_JITTER_MS: u128 = 1_000;
/// The minimum delay between two sweeps of a group, even if work remains.
const PAUSE_MIN: Duration = Duration::from_millis(100);
/// How many groups are reconciled concurrently, and how many orders within each.
const GROUP_CONCURRENCY: usize = 4;
const ORDER_CONCURRENCY: usize = 8;
/// The grace period in which the gateway that began a payment can record its outcome or reference.
const POLL_AFTER: Millis = Millis(10_000);

/// The result of reconciling one page of a group's orders.
struct SweepResult {
    /// The cursor of the next page, if any.
    next: Option<OrderId>,
    /// The number of orders in the group with a refund due.
    owing: u64,
}

impl PaymentService {
    /// Reconciles payments and refunds forever. A slow group does not block the others.
    pub(crate) async fn run_reconciler(&self) {
        // The groups awaiting a sweep, each with its cursor and whether work is known to be due.
        let mut waiting = BTreeMap::<GroupId, (Option<OrderId>, bool)>::new();
        let (mut sweeping, mut busy, mut owing) = (FuturesUnordered::new(), BTreeSet::new(), BTreeMap::new());
        let (mut next_round, mut last) = (Instant::now(), GroupId::DIRECTORY);
        loop {
            while busy.len() < GROUP_CONCURRENCY {
                // Round robin, so that busy groups cannot starve the others.
                let mut in_turn = waiting.range(last..).chain(&waiting).filter(|(group, _)| !busy.contains(*group));
                let Some((&group, &(after, has_due_work))) = in_turn.next() else { break };
                last = GroupId(group.0 + 1);
                waiting.remove(&group);
                busy.insert(group);
                sweeping.push(async move { (group, self.reconcile_group(group, after, has_due_work).await) });
            }
            tokio::select! {
                biased;
                Some((group, swept)) = sweeping.next() => {
                    busy.remove(&group);
                    match swept {
                        Ok(SweepResult { next, owing: count }) => {
                            waiting.extend(next.map(|next| (group, (Some(next), true))));
                            owing.insert(group, count);
                            self.ctx.metrics.refunds_due(owing.values().sum());
                        }
                        Err(ServiceError::Cluster(CallError::Upgrading)) => {}
                        Err(error) => tracing::debug!(%group, code = %error.code(), "payments could not be reconciled"),
                    }
                }
                () = tokio::time::sleep_until(next_round) => {
                    for group in self.shard_groups().await {
                        waiting.entry(group).or_default();
                    }
                    let earlier = Duration::from_millis((self.ctx.ids.draw() % ROUND_JITTER_MS) as u64);
                    next_round = Instant::now() + ROUND_INTERVAL - earlier;
                }
                () = self.ctx.due_groups.added.notified() => {
                    self.ctx.due_groups.take().into_iter().for_each(|group| waiting.entry(group).or_default().1 = true);
                }
            }
        }
    }

    async fn shard_groups(&self) -> BTreeSet<GroupId> {
        match self.ctx.cluster.ask_directory(&DirectoryQuery::Groups, Consistency::AppliedMin(0)).await {
            Ok(DirectoryAnswer::Groups(groups)) => groups.iter().map(|record| record.group).collect(),
            _ => BTreeSet::new(),
        }
    }

    /// Reconciles a page of orders.
    async fn reconcile_group(
        &self,
        group: GroupId,
        after: Option<OrderId>,
        has_due_work: bool,
    ) -> Result<SweepResult, ServiceError> {
        if has_due_work {
            tokio::time::sleep(PAUSE_MIN).await;
        }
        let filter = MoneyFilter { due_at: Some(self.ctx.clock.now()), owed_by: None, after };
        // Usually nothing is due, which a stale read can confirm. Acting on an order needs a linearizable read.
        if !has_due_work {
            let page = self.ctx.cluster.money_due(group, filter, Consistency::AppliedMin(0)).await?;
            if page.orders.is_empty() {
                return Ok(SweepResult { next: page.next, owing: page.owing });
            }
        }
        let page = self.ctx.cluster.money_due(group, filter, Consistency::Linearizable).await?;
        let reconcile = async |view: MoneyView| {
            if let Some((payment, begun_at)) = view.payment {
                self.record_reconciliation(&view, payment, self.reconcile_payment(&view, payment, begun_at).await);
            }
            if let Some(due) = view.refund.filter(|due| due.from <= self.ctx.clock.now()) {
                self.record_reconciliation(&view, due.refund, self.reconcile_refund(&view, due).await);
            }
        };
        stream::iter(page.orders).for_each_concurrent(ORDER_CONCURRENCY, reconcile).await;
        Ok(SweepResult { next: page.next, owing: page.owing })
    }

    async fn reconcile_payment(
        &self,
        view: &MoneyView,
        id: PaymentId,
        begun_at: Timestamp,
    ) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let (now, known) = (self.ctx.clock.now(), view.dealings.get(id));
        let page = known.filter(|known| !known.reference.is_empty());
        if page.is_none() && now < begun_at + POLL_AFTER {
            return Ok(None);
        }
        // During a configuration rollout, only other gateways may have the payment account.
        let is_ours = known.is_none_or(|known| self.payment_account_by_name(&known.way).is_some());
        let until =
            poll_schedule::next_payment_poll(&view.order, page, page.map_or(begun_at, |page| page.begun_at), now);
        if is_ours && !self.acquire_poll_lease(view, id, until).await? {
            return Ok(None);
        }
        let is_over = page.is_some_and(|page| poll_schedule::should_cancel(&view.order, page, now));
        self.poll_payment(view, id, if is_over { PollAction::Cancel } else { PollAction::Check }, PROVIDER_CALL_MAX)
            .await
    }

    async fn reconcile_refund(
        &self,
        view: &MoneyView,
        due: DueRefund,
    ) -> Result<Option<ReconcileOutcome>, ServiceError> {
        if let RefundRoute::Manual(_) | RefundRoute::Disputed =
            self.refund_route(self.ctx.order_organisation(view).await?, view, &due)
        {
            return Ok(None);
        }
        let is_pending = view.dealings.get(due.refund).is_some_and(|it| it.state == TransactionState::Pending);
        if !self
            .acquire_poll_lease(
                view,
                due.refund,
                poll_schedule::next_refund_poll(due.from, is_pending, self.ctx.clock.now()),
            )
            .await?
        {
            return Ok(None);
        }
        self.issue_refund(view, due).await
    }

    /// Tries to lease the next provider poll. Returns whether this gateway should make the call.
    async fn acquire_poll_lease(
        &self,
        view: &MoneyView,
        id: PaymentId,
        until: Timestamp,
    ) -> Result<bool, ServiceError> {
        let order = view.order.order;
        let take = ShardCommand::TakeLook(TakeLook { order, id, until });
        match self.ctx.cluster.shard(order.group(), RequestId(self.ctx.ids.draw()), take).await {
            Err(CallError::Upgrading) => Ok(true),
            applied => Ok(applied?.result.is_ok()),
        }
    }

    fn record_reconciliation(
        &self,
        view: &MoneyView,
        payment: PaymentId,
        reconciled: Result<Option<ReconcileOutcome>, ServiceError>,
    ) {
        let order = view.order.order;
        let reconciled = match reconciled {
            Ok(None) => return,
            Ok(Some(reconciled)) => {
                tracing::debug!(%order, %payment, reconciled = reconciled.as_str(), "in-flight payment reconciled");
                reconciled
            }
            Err(error) if error.is_server_error() => ReconcileOutcome::Unanswered,
            Err(error) => {
                // The provider has moved money, but the engine refuses to record it.
                tracing::error!(%order, %payment, code = %error.code(), "failed to record a provider transaction: {error}");
                ReconcileOutcome::Unanswered
            }
        };
        self.ctx.metrics.reconciled(reconciled);
    }
}
