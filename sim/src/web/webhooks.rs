//! Counts rare payment cases: duplicate provider webhooks, webhooks for expired or cancelled orders, refused second
//! clicks, charges that outlast their order, and refunds, including failed ones.

use crate::checkers::Observation;
use crate::history::{Answer, Ask, Happening};
use crate::names::PROVIDER;
use crate::visits::{self, Charged, Refunded, Said};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{Event, GroupId, OrderId, PaymentId, PaymentOutcome, RequestId, ShardCommand};

/// Counters of rare payment cases.
#[derive(Default)]
pub struct Webhooks {
    /// Requests caused by provider webhooks.
    requests: BTreeSet<(GroupId, RequestId)>,
    /// The last answered webhook call for each payment.
    last_calls: BTreeMap<PaymentId, usize>,
    /// Orders that have expired or been cancelled.
    ended: BTreeSet<OrderId>,
    counts: BTreeMap<&'static str, u64>,
}

impl Webhooks {
    /// Updates the counters after a step's entries have been replayed.
    pub fn observe(&mut self, observation: &Observation) {
        for happening in &observation.happenings {
            let (Happening::Called(call) | Happening::Answered { call, .. }) = happening;
            let Ask::Shard(command) = &call.ask else { continue };
            let ShardCommand::RecordPayment(ask) = &**command else { continue };
            if call.by != PROVIDER {
                continue;
            }
            self.requests.insert((call.group, call.request));
            if let Happening::Answered { answer: Answer::Reply(..), .. } = happening
                && self.last_calls.insert(ask.payment, call.number).is_some_and(|before| before != call.number)
            {
                self.count("repeated");
            }
        }
        for event in &observation.visits {
            match event {
                visits::Event::Ended { said: Said::Refused(_, code), .. } if code == "payment_in_progress" => {
                    self.count("second-click");
                }
                visits::Event::Charged(Charged { order, outcome: PaymentOutcome::Succeeded, .. })
                    if self.ended.contains(order) =>
                {
                    self.count("too-slow");
                }
                visits::Event::Refunded(Refunded { outcome: PaymentOutcome::Succeeded, .. }) => self.count("refund"),
                visits::Event::Refunded(_) => self.count("refund-failed"),
                _ => {}
            }
        }
        for played in &observation.played {
            played.due.iter().for_each(|record| self.count_event(&record.event, false));
            for reported in &played.commands {
                let is_notice =
                    reported.request.is_some_and(|request| self.requests.contains(&(played.group, request)));
                reported.events.iter().for_each(|record| self.count_event(&record.event, is_notice));
            }
        }
    }

    fn count_event(&mut self, event: &Event, is_notice: bool) {
        match event {
            Event::OrderExpired { order, .. } | Event::OrderCanceled { order, .. } => drop(self.ended.insert(*order)),
            // The order's seats were still free, so the order was reinstated.
            Event::OrderCompleted { order, .. } => drop(self.ended.remove(order)),
            Event::PaymentSucceeded { order, .. } if is_notice && self.ended.contains(order) => self.count("late"),
            _ => {}
        }
    }

    fn count(&mut self, what: &'static str) {
        *self.counts.entry(what).or_default() += 1;
    }

    /// The count of each case.
    pub fn counts(&self) -> BTreeMap<&'static str, u64> {
        self.counts.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::Call;
    use crate::player::{CommandResult, Played};
    use std::sync::Arc;
    use std::time::Duration;
    use vestibule_cluster::Position;
    use vestibule_engine::{Currency, EventRecord, Money, Outcome, Places, RecordPayment, Reply, Timestamp, UserId};
    use vestibule_raft::wal::LogPosition;

    const GROUP: GroupId = GroupId(1);
    const ORDER: OrderId = OrderId::new(GROUP, 1);
    const TOTAL: Money = Money { amount: 2_500, currency: Currency(*b"EUR") };

    /// Builds a step in which a payment for the order is first recorded and emits these events.
    fn told(by: &str, number: usize, payment: u64, events: Vec<Event>) -> Observation {
        let payment = PaymentId(payment);
        let ask = RecordPayment { order: ORDER, payment, outcome: PaymentOutcome::Succeeded, amount: TOTAL };
        let ask = Ask::Shard(Box::new(ShardCommand::RecordPayment(ask)));
        let request = RequestId(number as u128);
        let at = Duration::ZERO;
        let index = number as u64;
        let call = Arc::new(Call { number, by: by.to_owned(), group: GROUP, request, ask: ask.clone(), at });
        let reply = Reply { result: Ok(Outcome::Done), replayed: false };
        let answer = Answer::Reply(reply.clone(), Position { term: 1, index });
        let record = |event| EventRecord { sequence: 1, at: Timestamp(1), showtime: None, event, chain: [0; 32] };
        let events = events.into_iter().map(record).collect();
        let reported = CommandResult { request: Some(request), ask, reply, is_anew: false, events };
        let played = Played {
            group: GROUP,
            position: LogPosition { term: 1, node: 1, index },
            at: None,
            due: Vec::new(),
            commands: vec![reported],
            digest: [0; 32],
            audit: Ok(()),
        };
        let happenings = vec![Happening::Called(call.clone()), Happening::Answered { call, answer, at }];
        Observation { happenings, played: vec![played], ..Observation::default() }
    }

    fn paid(payment: u64) -> Event {
        Event::PaymentSucceeded { order: ORDER, payment: PaymentId(payment), amount: TOTAL }
    }

    #[test]
    fn duplicate_webhook_is_counted() {
        let mut webhooks = Webhooks::default();
        let first = told(PROVIDER, 1, 41, vec![paid(41)]);
        webhooks.observe(&first);
        webhooks.observe(&first);
        webhooks.observe(&told("buyer", 2, 41, Vec::new()));
        assert_eq!(webhooks.counts(), BTreeMap::new(), "retries and other senders must not be counted");
        webhooks.observe(&told(PROVIDER, 3, 41, Vec::new()));
        assert_eq!(webhooks.counts(), BTreeMap::from([("repeated", 1)]));
    }

    #[test]
    fn webhook_for_ended_order_is_counted() {
        let expired = Event::OrderExpired { order: ORDER, user: UserId(7), places: Places::default(), total: TOTAL };
        let mut webhooks = Webhooks::default();
        webhooks.observe(&told(PROVIDER, 1, 41, vec![paid(41), expired]));
        webhooks.observe(&told("gateway-1", 2, 42, vec![paid(42)]));
        assert_eq!(webhooks.counts(), BTreeMap::new(), "timely webhooks and gateway reports must not be counted");
        webhooks.observe(&told(PROVIDER, 3, 43, vec![paid(43)]));
        assert_eq!(webhooks.counts(), BTreeMap::from([("late", 1)]));
    }
}
