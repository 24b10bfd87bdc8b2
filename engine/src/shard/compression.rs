//! Packs what is old, a little at a time: see [`StateMachine::tidy`](crate::StateMachine::tidy).
//!
//! Orders of all showtimes lie side by side in the order in which they were placed. So their pages are packed by age, and
//! the [showtimes](super::resting) by themselves.

use super::Shard;
use crate::Timestamp;
use crate::table::PAGE_LEN;

/// The counters below which orders and holds are old.
#[derive(Debug, Default)]
pub(super) struct Old {
    orders: u64,
    holds: u64,
}

impl Shard {
    pub(super) fn tidy_once(&mut self, before: Timestamp) -> bool {
        if self.pack_a_page() || self.age_a_page(before) || self.showtimes.tidy(before, self.state.rules()) {
            return true;
        }
        self.layouts.forget_unused();
        self.state.ledger.shrink();
        false
    }

    fn pack_a_page(&mut self) -> bool {
        let Old { orders, holds } = self.old;
        self.orders.pack_below(orders)
            || self.transactions.pack_below(orders)
            || self.names.pack_below(orders)
            || self.refunded.pack_below(orders)
            || self.paid_back.pack_below(orders)
            || self.notes.pack_below(orders)
            || self.past_holders.pack_below(holds)
    }

    /// Counts one more page of orders as old, if it is full and all of them were placed until `before`.
    fn age_a_page(&mut self, before: Timestamp) -> bool {
        let Some((first, _)) = self.orders.iter_from(self.old.orders).next() else { return false };
        let end = (first / PAGE_LEN + 1) * PAGE_LEN;
        let last = self.orders.iter_before(end).next().map(|(_, order)| order);
        let Some(last) = last.filter(|last| end <= self.counters.order + 1 && last.placed_at <= before) else {
            return false;
        };
        self.old = Old { orders: end, holds: last.hold.counter() };
        true
    }
}
