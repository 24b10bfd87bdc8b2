//! Liveness of reconciliation: in a healthy cluster, gateways pay due refunds and resolve every pending payment in the
//! background.

use super::{Health, time_of};
use crate::checkers::Observation;
use crate::checkers::checker::is_left_to_staff;
use crate::order_query::GetOrder;
use crate::visits::{Charged, Event};
use std::collections::BTreeSet;
use std::time::Duration;
use vestibule_engine::{GetPaymentsUnderWay, GroupId, MoneyUnderWay, OrderId, PaymentOutcome, order_part};

/// The allowed delay. A gateway may still wait 30 seconds for an earlier provider call, and reconciles every four
/// seconds.
const LATE_MAX: Duration = Duration::from_secs(40);
/// How long gateways wait before abandoning a payment that is unknown to the provider.
const UNKNOWN_PAYMENT_TIMEOUT: Duration = Duration::from_secs(60);
/// The interval for polling the groups.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

#[derive(Default)]
pub(crate) struct Refunds {
    /// Orders that the provider charged. For other orders, the buyers record refunds themselves.
    charged: BTreeSet<OrderId>,
    next: Duration,
    well_since: Option<Duration>,
    is_done: bool,
}

impl Refunds {
    /// Whether no payment or refund was pending at the last poll.
    pub(crate) fn is_done(&self) -> bool {
        self.is_done
    }

    pub(super) fn observe(&mut self, observation: &Observation, health: &Health) -> Result<(), String> {
        for event in &observation.visits {
            if let Event::Charged(Charged { order, outcome: PaymentOutcome::Succeeded, .. }) = event {
                self.charged.insert(*order);
            }
        }
        let is_well = health.is_provider_well && health.calm_since.is_some();
        self.well_since = is_well.then(|| self.well_since.unwrap_or(observation.at));
        self.is_done &= is_well;
        let Some(since) = self.well_since.filter(|_| observation.at >= self.next) else { return Ok(()) };
        self.next = observation.at + POLL_INTERVAL;
        self.is_done = true;
        for MoneyUnderWay { order, payment, refund } in under_way(observation)? {
            let payment = payment.map(|(id, begun)| (id, time_of(begun) + UNKNOWN_PAYMENT_TIMEOUT, "is still pending"));
            let refund = refund.filter(|_| self.charged.contains(&order.order));
            let refund = refund.map(|due| (due.refund, time_of(due.from), "has not been refunded"));
            for (id, due, what) in payment.into_iter().chain(refund) {
                self.is_done = false;
                if observation.at > due.max(since) + LATE_MAX {
                    return Err(format!(
                        "{id} of {} {what}, although the cluster has been healthy for {LATE_MAX:?}",
                        order.order
                    ));
                }
            }
        }
        Ok(())
    }
}

/// The first page of pending payments and refunds from each shard's leader, without the refunds left to staff.
fn under_way(observation: &Observation) -> Result<Vec<MoneyUnderWay>, String> {
    let leads = |node, group| {
        observation.nodes.get(node).and_then(|seen| seen.groups.get(group)).is_some_and(|it| it.is_leader)
    };
    let leaders = observation
        .replicas
        .iter()
        .filter(move |((node, group), _)| *group != GroupId::DIRECTORY && leads(node, group));
    let mut all = Vec::new();
    for ((node, _), replica) in leaders {
        let mut page = replica.ask(GetPaymentsUnderWay { after: None, limit: 100 })?;
        for found in page.iter_mut().filter(|found| found.refund.is_some()) {
            let id = found.order.order;
            let Some(payments) = replica.ask(GetOrder(id, order_part::Payments))? else {
                return Err(format!("node {node} lists a refund of {id}, but is missing the order"));
            };
            if is_left_to_staff(&payments) {
                found.refund = None;
            }
        }
        all.extend(page);
    }
    Ok(all)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checkers::NodeObservation;
    use crate::checkers::stage::{PRICE, Stage};
    use vestibule_engine::{PaymentId, SeatId, UserId};
    use vestibule_raft::node::inspect::GroupView;

    #[test]
    fn a_refund_that_stalls_is_noticed() {
        let mut stage = Stage::without_queue();
        stage.open();
        stage.hold(UserId(7), &[SeatId(0)]);
        stage.place(UserId(7), 1);
        stage.pay(1, 1, PRICE.amount);
        stage.pay(1, 2, PRICE.amount);
        let view = GroupView {
            term: 1,
            is_leader: true,
            committed: Default::default(),
            applied: Default::default(),
            voters: Default::default(),
            quorums: Default::default(),
            promised: Default::default(),
            matched: Default::default(),
        };
        let nodes = [(1, NodeObservation { groups: [(stage.group(), view)].into(), ..NodeObservation::default() })];
        let order = OrderId::new(stage.group(), 1);
        let outcome = PaymentOutcome::Succeeded;
        let after = |seconds, is_provider_well| {
            let health = Health { calm_since: Some(Duration::ZERO), is_provider_well, ..Health::default() };
            let visits = vec![Event::Charged(Charged { payment: PaymentId(2), order, amount: PRICE, outcome })];
            let observation = Observation {
                visits,
                nodes: nodes.clone().into(),
                replicas: stage.replicas(&[1]),
                ..Observation::default()
            };
            let mut checker = Refunds::default();
            checker.observe(&observation, &health)?;
            checker
                .observe(&Observation { at: Duration::from_secs(seconds), ..observation }, &health)
                .map(|()| checker.is_done())
        };
        assert_eq!(after(40, true), Ok(false));
        after(41, true).expect_err("a stalled refund must fail");
        after(41, false).expect("a refund may wait for an unavailable provider");
    }
}
