//! Reconciles payments for which no request waits: charges whose outcome was not recorded, since their gateway died or
//! their buyer left, and refunds that orders owe. Every gateway does so all the time, without coordination: the engine
//! has fixed the id of each payment and refund, and the provider does nothing twice under one id.
//!
//! ```text
//!   group ──PaymentsUnderWay──▶ charge begun? ──status──▶ RecordPayment, or GiveUpPayment
//!                           └─▶ refund due?   ──refund──▶ RecordRefund
//! ```

use super::payments::PROVIDER_PATIENCE;
use super::state::Desk;
use crate::ground::fault::Fault;
use crate::ground::metrics::Reconciled;
use crate::payment::{Refund, RefundError};
use futures::stream::{self, StreamExt};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    DirectoryAnswer, DirectoryQuery, DueRefund, GroupId, MoneyUnderWay, OrderId, OrderView, PaymentId, PaymentOutcome,
    RecordRefund, RequestId, ShardCommand,
};

/// The time between two rounds over all groups, and by how much it is shortened at random: gateways that were started
/// together should not ask together.
const ROUND_EVERY: Duration = Duration::from_secs(5);
const ROUND_SPREAD_MS: u128 = 1_000;
/// The least pause after a round, even if there is more to do.
const PAUSE_MIN: Duration = Duration::from_millis(100);
/// The most orders of a group in one round.
const PAGE: u32 = 50;
/// How many orders are reconciled at once.
const AT_ONCE: usize = 8;
/// How long the gateway that began a charge has to record it.
const POLL_AFTER: Duration = Duration::from_secs(10);

/// The progress of a gateway through the orders of a group.
#[derive(Default)]
struct Sweep {
    after: Option<OrderId>,
    /// Orders with a due refund, since the sweep began.
    owing: u64,
}

impl Desk {
    /// Reconciles payments for ever.
    pub(crate) async fn reconcile(&self) {
        let (mut sweeps, mut owing) = (BTreeMap::<GroupId, Sweep>::new(), BTreeMap::new());
        let mut next_round = Instant::now();
        loop {
            tokio::time::sleep(PAUSE_MIN).await;
            // Whether it was woken or the round is due is checked below.
            let _ = tokio::time::timeout_at(next_round, self.due_groups.added.notified()).await;
            let soon = self.due_groups.take();
            let mut groups = soon.clone();
            if Instant::now() >= next_round {
                groups.extend(self.shard_groups().await);
                let earlier = Duration::from_millis((self.ids.draw() % ROUND_SPREAD_MS) as u64);
                next_round = Instant::now() + ROUND_EVERY - earlier;
            }
            for group in groups {
                let sweep = sweeps.entry(group).or_default();
                match self.reconcile_group(group, sweep, soon.contains(&group)).await {
                    // There is more.
                    Ok(true) => self.due_groups.add(group),
                    Ok(false) => {
                        owing.insert(group, std::mem::take(sweep).owing);
                        self.metrics.refunds_due(owing.values().sum());
                    }
                    Err(Fault::Cluster(CallError::Upgrading)) => {}
                    Err(fault) => tracing::debug!(%group, code = %fault.code(), "payments could not be reconciled"),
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

    /// Reconciles a page of orders. Returns whether there are more.
    async fn reconcile_group(&self, group: GroupId, sweep: &mut Sweep, is_soon: bool) -> Result<bool, Fault> {
        let ask = |consistency| self.cluster.money_under_way(group, sweep.after, PAGE, consistency);
        // Usually there is nothing to do, and any replica can say so. Decisions need the current state.
        if !is_soon && ask(Consistency::AppliedMin(0)).await?.is_empty() {
            *sweep = Sweep::default();
            return Ok(false);
        }
        let page = ask(Consistency::Linearizable).await?;
        sweep.owing += page.iter().filter(|found| found.refund.is_some()).count() as u64;
        sweep.after = page.last().map(|found| found.order.order);
        let has_more = page.len() == PAGE as usize;
        stream::iter(page).for_each_concurrent(AT_ONCE, |found| self.reconcile_order(found)).await;
        Ok(has_more)
    }

    async fn reconcile_order(&self, found: MoneyUnderWay) {
        let MoneyUnderWay { order, payment, refund } = found;
        let now = self.clock.now();
        if let Some((payment, begun_at)) = payment
            && u128::from(now.0.saturating_sub(begun_at.0)) >= POLL_AFTER.as_millis()
        {
            self.note_reconciled(&order, payment, self.poll_payment(&order, payment, begun_at).await);
        }
        if let Some(due) = refund.filter(|due| due.from <= now && self.payments.can_refund()) {
            self.note_reconciled(&order, due.refund, self.pay_refund(&order, due).await);
        }
    }

    /// Asks the provider to pay the next due refund of an order, and records the outcome.
    async fn pay_refund(&self, order: &OrderView, due: DueRefund) -> Result<Option<Reconciled>, Fault> {
        let DueRefund { refund, amount, .. } = due;
        let is_of = |payment: &&vestibule_engine::PaymentView| {
            !payment.refund
                && payment.outcome == PaymentOutcome::Succeeded
                && payment.amount.currency == amount.currency
        };
        let payments: Vec<PaymentId> =
            order.payments.iter().rev().filter(is_of).map(|payment| payment.payment).collect();
        let asked = self.payments.refund(Refund { refund, order: order.order, amount, payments: &payments });
        let outcome = match tokio::time::timeout(PROVIDER_PATIENCE, asked).await {
            Ok(Ok(outcome)) => outcome,
            Ok(Err(RefundError::ByHand)) => return Ok(None),
            Ok(Err(RefundError::NoAnswer)) | Err(_) => return Ok(Some(Reconciled::Unanswered)),
        };
        let record = ShardCommand::RecordRefund(RecordRefund { order: order.order, refund, outcome, amount });
        self.cluster.shard(order.order.group(), RequestId(self.ids.draw()), record).await?.outcome()?;
        Ok(Some(match outcome {
            PaymentOutcome::Succeeded => Reconciled::Refunded,
            PaymentOutcome::Failed => Reconciled::RefundFailed,
        }))
    }

    fn note_reconciled(&self, order: &OrderView, payment: PaymentId, reconciled: Result<Option<Reconciled>, Fault>) {
        let order = order.order;
        let reconciled = match reconciled {
            Ok(None) => return,
            Ok(Some(reconciled)) => {
                tracing::debug!(%order, %payment, reconciled = reconciled.as_str(), "a payment under way was reconciled");
                reconciled
            }
            Err(fault) if fault.is_accident() => Reconciled::Unanswered,
            Err(fault) => {
                // The provider has moved money, but the engine refuses to record it.
                tracing::error!(%order, %payment, code = %fault.code(), "money cannot be booked: {fault}");
                Reconciled::Unanswered
            }
        };
        self.metrics.reconciled(reconciled);
    }
}
