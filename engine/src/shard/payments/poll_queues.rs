//! The queues of payments and refunds that gateways poll: one of each kind per showtime, ordered by due time.
//!
//! A gateway reads only what is due, and works on each queue separately. A showtime with many refunds therefore delays
//! neither its own payments nor another showtime. A parked refund is in no queue.

use crate::shard::Shard;
use crate::{OrderId, PollCursor, PollPage, PollQueue, PollQueues, Timestamp, TransactionKind};
use std::collections::{BTreeMap, BTreeSet};

/// The poll time of a refund that waits for staff or for a dispute.
pub(in crate::shard) const PARKED: Timestamp = Timestamp(u64::MAX);
/// The maximum number of orders per page.
const PAGE_LEN: usize = 50;

/// The index of all queues. Derived.
#[derive(Debug, Default, PartialEq, Eq)]
pub(in crate::shard) struct PollIndex {
    queues: BTreeMap<PollQueue, BTreeSet<PollCursor>>,
    /// The due time under which each order is listed, by order and `is_refund`.
    listed: BTreeMap<(OrderId, bool), Timestamp>,
}

impl PollIndex {
    fn set(&mut self, queue: PollQueue, order: OrderId, due_at: Option<Timestamp>) {
        if let Some(due_at) = self.listed.remove(&(order, queue.is_refund))
            && let Some(entries) = self.queues.get_mut(&queue)
        {
            entries.remove(&PollCursor { due_at, order });
            if entries.is_empty() {
                self.queues.remove(&queue);
            }
        }
        if let Some(due_at) = due_at {
            self.listed.insert((order, queue.is_refund), due_at);
            self.queues.entry(queue).or_default().insert(PollCursor { due_at, order });
        }
    }
}

impl Shard {
    /// Sets when a gateway next polls an order's pending payment or planned refund. Call it with `None` after adding or
    /// removing either.
    pub(in crate::shard) fn schedule_poll(&mut self, order: OrderId, kind: TransactionKind, at: Option<Timestamp>) {
        self.transactions.set_next_poll(order, kind, at);
        self.index_poll(order, kind == TransactionKind::Refund);
    }

    /// Makes a waiting refund due at once, because the order's money has changed. A refund that is already at a
    /// provider keeps its schedule, unless it is parked.
    pub(in crate::shard) fn unpark_refund(&mut self, order: OrderId) {
        let next_poll = self.transactions.next_poll(order.counter(), TransactionKind::Refund);
        let is_waiting = next_poll.is_some_and(|at| at == PARKED || self.open_refund_of(order).is_none());
        if is_waiting && self.state.rules().parks_refunds {
            self.schedule_poll(order, TransactionKind::Refund, None);
        }
    }

    pub(in crate::shard) fn index_poll(&mut self, order: OrderId, is_refund: bool) {
        if let Some((queue, order, due_at)) = self.poll_entry(order.counter(), is_refund) {
            self.poll_index.set(queue, order, due_at);
        }
    }

    /// An order's queue, and its due time if it is in that queue.
    fn poll_entry(&self, counter: u64, is_refund: bool) -> Option<(PollQueue, OrderId, Option<Timestamp>)> {
        let order = self.orders.get(counter)?;
        let (kind, earliest) = match is_refund {
            true => (TransactionKind::Refund, self.due_refunds.get(counter).map(|planned| planned.from)),
            false => (TransactionKind::Payment, self.pending_payments.get(counter).map(|_| Timestamp(0))),
        };
        let due_at =
            earliest.map(|earliest| earliest.max(self.transactions.next_poll(counter, kind).unwrap_or(earliest)));
        Some((PollQueue { showtime: order.showtime, is_refund }, order.order, due_at.filter(|at| *at != PARKED)))
    }

    pub(in crate::shard) fn compute_poll_index(&self) -> PollIndex {
        let payments = self.pending_payments.iter().map(|(counter, _)| (counter, false));
        let refunds = self.due_refunds.iter().map(|(counter, _)| (counter, true));
        let mut index = PollIndex::default();
        for (queue, order, due_at) in payments.chain(refunds).filter_map(|it| self.poll_entry(it.0, it.1)) {
            index.set(queue, order, due_at);
        }
        index
    }

    pub(in crate::shard) fn due_poll_queues(&self, now: Timestamp) -> PollQueues {
        let is_due = |entries: &BTreeSet<PollCursor>| entries.first().is_some_and(|first| first.due_at <= now);
        let due = self.poll_index.queues.iter().filter(|(_, entries)| is_due(entries)).map(|(queue, _)| *queue);
        PollQueues { due: due.collect(), owing: self.due_refunds.len() }
    }

    pub(in crate::shard) fn due_polls(&self, queue: PollQueue, now: Timestamp, after: Option<PollCursor>) -> PollPage {
        use std::ops::Bound::{Excluded, Unbounded};
        let entries = self.poll_index.queues.get(&queue).into_iter();
        let entries = entries.flat_map(|entries| entries.range((after.map_or(Unbounded, Excluded), Unbounded)));
        let due: Vec<PollCursor> = entries.take_while(|it| it.due_at <= now).take(PAGE_LEN).copied().collect();
        let orders = due.iter().filter_map(|it| self.orders.get(it.order.counter()));
        PollPage {
            orders: orders.map(|order| self.money_view(order)).collect(),
            next: if due.len() == PAGE_LEN { due.last().copied() } else { None },
        }
    }
}
