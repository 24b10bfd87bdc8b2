//! The per-buyer index of a showtime's holds and orders.

use crate::{HoldId, OrderId};
use smallvec::SmallVec;
use std::collections::BTreeSet;

/// One buyer's holds and orders in the showtime.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Buyer {
    /// Seats and places held and bought.
    pub(crate) taken: u32,
    /// Live holds, in order.
    pub(crate) holds: BuyerHolds,
    /// Orders, oldest first.
    pub(crate) orders: SmallVec<OrderId, 2>,
}

/// A buyer's active holds, in order. The common case of one hold needs no allocation, and removal needs no linear
/// search even with thousands of holds.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct BuyerHolds {
    first: Option<HoldId>,
    rest: BTreeSet<HoldId>,
}

impl BuyerHolds {
    pub(crate) fn push(&mut self, hold: HoldId) {
        if let Some(first) = self.first {
            self.rest.insert(first.max(hold));
        }
        self.first = Some(self.first.map_or(hold, |first| first.min(hold)));
    }

    pub(crate) fn remove(&mut self, hold: HoldId) {
        if self.first == Some(hold) {
            self.first = self.rest.pop_first();
        } else {
            self.rest.remove(&hold);
        }
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = HoldId> {
        self.first.into_iter().chain(self.rest.iter().copied())
    }
}
