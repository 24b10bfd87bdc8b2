//! Reconciles money for which no request waits: payments whose outcome was not recorded, since their gateway died, their
//! buyer left or their notice got lost, and refunds that orders owe. Every gateway does so all the time. The engine has fixed
//! the id of each payment and refund, and providers do nothing twice under one id. It also gives each look to one gateway, so
//! more gateways make no more calls.
//!
//! ```text
//!   group ──MoneyDue──▶ TakeLook ──▶ payment? ──cancel, status──▶ RecordPayment, or it has ended
//!                                └─▶ refund?  ──returns, refund─▶ RecordRefund, or it is pending
//! ```

use super::refund_processing::RefundRoute;
use super::payment_polling::PollAction;
use super::poll_schedule;
use super::state::AppState;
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

/// The time between two rounds over all groups, and by how much it is shortened at random: gateways that were started
/// together should not ask together.
const ROUND_INTERVAL: Duration = Duration::from_secs(5);
const ROUND_JITTER_MS: u128 = 1_000;
/// The least pause between two looks at a group, even if there is more to do.
const PAUSE_MIN: Duration = Duration::from_millis(100);
/// How many groups are reconciled at once, and how many orders of each.
const GROUP_CONCURRENCY: usize = 4;
const ORDER_CONCURRENCY: usize = 8;
/// How long the gateway that began a payment has to record it, or its reference.
const POLL_AFTER: Millis = Millis(10_000);

/// What a look at one page of a group has found.
struct SweepResult {
    /// After which order there is more.
    next: Option<OrderId>,
    /// How many orders of the group owe money.
    owing: u64,
}

impl AppState {
    /// Reconciles payments for ever. A group that is slow holds up no other.
    pub(crate) async fn run_reconciler(&self) {
        // The groups that wait for a look, where it begins, and whether something is known to be due there.
        let mut waiting = BTreeMap::<GroupId, (Option<OrderId>, bool)>::new();
        let (mut sweeping, mut busy, mut owing) = (FuturesUnordered::new(), BTreeSet::new(), BTreeMap::new());
        let (mut next_round, mut last) = (Instant::now(), GroupId::DIRECTORY);
        loop {
            while busy.len() < GROUP_CONCURRENCY {
                // In turn, so that groups with much to do starve no other.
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
                            self.metrics.refunds_due(owing.values().sum());
                        }
                        Err(ServiceError::Cluster(CallError::Upgrading)) => {}
                        Err(error) => tracing::debug!(%group, code = %error.code(), "payments could not be reconciled"),
                    }
                }
                () = tokio::time::sleep_until(next_round) => {
                    for group in self.shard_groups().await {
                        waiting.entry(group).or_default();
                    }
                    let earlier = Duration::from_millis((self.ids.draw() % ROUND_JITTER_MS) as u64);
                    next_round = Instant::now() + ROUND_INTERVAL - earlier;
                }
                () = self.due_groups.added.notified() => {
                    self.due_groups.take().into_iter().for_each(|group| waiting.entry(group).or_default().1 = true);
                }
            }
        }
    }

    async fn shard_groups(&self) -> BTreeSet<GroupId> {
        match self.cluster.ask_directory(&DirectoryQuery::Groups, Consistency::AppliedMin(0)).await {
            Ok(DirectoryAnswer::Groups(groups)) => groups.iter().map(|record| record.group).collect(),
            _ => BTreeSet::new(),
        }
    }

    /// Reconciles a page of orders.
    async fn reconcile_group(&self, group: GroupId, after: Option<OrderId>, has_due_work: bool) -> Result<SweepResult, ServiceError> {
        if has_due_work {
            tokio::time::sleep(PAUSE_MIN).await;
        }
        let filter = MoneyFilter { due_at: Some(self.clock.now()), owed_by: None, after };
        // Usually there is nothing to do, and any replica can say so. Decisions need the current state.
        if !has_due_work {
            let page = self.cluster.money_due(group, filter, Consistency::AppliedMin(0)).await?;
            if page.orders.is_empty() {
                return Ok(SweepResult { next: page.next, owing: page.owing });
            }
        }
        let page = self.cluster.money_due(group, filter, Consistency::Linearizable).await?;
        let reconcile = async |view: MoneyView| {
            if let Some((payment, begun_at)) = view.payment {
                self.record_reconciliation(&view, payment, self.reconcile_payment(&view, payment, begun_at).await);
            }
            if let Some(due) = view.refund.filter(|due| due.from <= self.clock.now()) {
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
        let (now, known) = (self.clock.now(), view.dealings.get(id));
        let page = known.filter(|known| !known.reference.is_empty());
        if page.is_none() && now < begun_at + POLL_AFTER {
            return Ok(None);
        }
        // While the settings are being changed, another gateway may have the account.
        let is_ours = known.is_none_or(|known| self.payment_account_by_name(&known.way).is_some());
        let until = poll_schedule::next_payment_poll(&view.order, page, page.map_or(begun_at, |page| page.begun_at), now);
        if is_ours && !self.acquire_poll_lease(view, id, until).await? {
            return Ok(None);
        }
        let is_over = page.is_some_and(|page| poll_schedule::should_cancel(&view.order, page, now));
        self.poll_payment(view, id, if is_over { PollAction::Cancel } else { PollAction::Check }, PROVIDER_CALL_MAX).await
    }

    async fn reconcile_refund(&self, view: &MoneyView, due: DueRefund) -> Result<Option<ReconcileOutcome>, ServiceError> {
        if let RefundRoute::Manual(_) | RefundRoute::Disputed = self.refund_route(self.order_organisation(view).await?, view, &due) {
            return Ok(None);
        }
        let is_pending = view.dealings.get(due.refund).is_some_and(|it| it.state == TransactionState::Pending);
        if !self.acquire_poll_lease(view, due.refund, poll_schedule::next_refund_poll(due.from, is_pending, self.clock.now())).await? {
            return Ok(None);
        }
        self.issue_refund(view, due).await
    }

    /// Whether this gateway is the one that asks now.
    async fn acquire_poll_lease(&self, view: &MoneyView, id: PaymentId, until: Timestamp) -> Result<bool, ServiceError> {
        let order = view.order.order;
        let take = ShardCommand::TakeLook(TakeLook { order, id, until });
        match self.cluster.shard(order.group(), RequestId(self.ids.draw()), take).await {
            Err(CallError::Upgrading) => Ok(true),
            applied => Ok(applied?.result.is_ok()),
        }
    }

    fn record_reconciliation(&self, view: &MoneyView, payment: PaymentId, reconciled: Result<Option<ReconcileOutcome>, ServiceError>) {
        let order = view.order.order;
        let reconciled = match reconciled {
            Ok(None) => return,
            Ok(Some(reconciled)) => {
                tracing::debug!(%order, %payment, reconciled = reconciled.as_str(), "a payment under way was reconciled");
                reconciled
            }
            Err(error) if error.is_server_error() => ReconcileOutcome::Unanswered,
            Err(error) => {
                // The provider has moved money, but the engine refuses to record it.
                tracing::error!(%order, %payment, code = %error.code(), "money cannot be booked: {error}");
                ReconcileOutcome::Unanswered
            }
        };
        self.metrics.reconciled(reconciled);
    }
}
