//! The shard's deadlines (timers), in one ordered set.

use crate::{HoldId, OrderId, ShowtimeId, TicketNumber, Timestamp};
use std::collections::BTreeSet;

/// The action due at a deadline. Ties within a millisecond are ordered by variant, then by id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Due {
    /// Joining begins.
    Prequeue(ShowtimeId),
    /// The earliest buyers in a FIFO queue get their random positions.
    Lottery(ShowtimeId),
    /// The queue opens.
    Opening(ShowtimeId),
    /// The sale closes.
    Closing(ShowtimeId),
    /// An order was not paid in time; its hold expires with it.
    Order(OrderId),
    /// A hold without an order ends.
    Hold(HoldId),
    /// A shopping session expires.
    Session(ShowtimeId, TicketNumber),
    /// The claim window expires for all buyers called in one step.
    Claims(ShowtimeId, u64),
    /// The claim window expires for a buyer who was called again after a missed call.
    RecallClaim(ShowtimeId, TicketNumber),
    /// The next buyers are called or, in a closed queue, the next waitlist entries end.
    Admission(ShowtimeId),
    /// More of the free seats can be offered to the waitlist.
    Offers(ShowtimeId),
    /// The deadline freeze of a closed queue ends.
    Unfreeze(ShowtimeId),
    /// The next batch of a cancelled showtime's orders is refunded.
    RefundBatch(ShowtimeId),
    /// The next batch of ticket holders is notified, or of contacts removed.
    Notifications(ShowtimeId),
}

/// The ordered set of deadlines. Derived from the rest of the state, and rebuilt at load.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Deadlines {
    set: BTreeSet<(Timestamp, Due)>,
    /// The earliest time, cached because every command needs it.
    first: Option<Timestamp>,
}

impl Deadlines {
    pub(crate) fn insert(&mut self, at: Timestamp, due: Due) {
        let is_new = self.set.insert((at, due));
        assert!(is_new, "{due:?} was due at {at} already");
        self.first = Some(self.first.map_or(at, |first| first.min(at)));
    }

    pub(crate) fn remove(&mut self, at: Timestamp, due: Due) {
        let was_there = self.set.remove(&(at, due));
        assert!(was_there, "{due:?} was not due at {at}");
        if self.first == Some(at) {
            self.first = self.set.first().map(|&(at, _)| at);
        }
    }

    /// Moves one deadline.
    pub(crate) fn replace(&mut self, from: Option<Timestamp>, to: Option<Timestamp>, due: Due) {
        if from != to {
            if let Some(at) = from {
                self.remove(at, due);
            }
            if let Some(at) = to {
                self.insert(at, due);
            }
        }
    }

    /// All deadlines, in order.
    pub(crate) fn into_all(self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.set.into_iter()
    }

    /// Builds the set from deadlines in any order.
    pub(crate) fn from_all(all: Vec<(Timestamp, Due)>) -> Self {
        let set: BTreeSet<_> = all.into_iter().collect();
        Self { first: set.first().map(|&(at, _)| at), set }
    }

    /// The earliest deadline.
    pub(crate) fn first(&self) -> Option<Timestamp> {
        self.first
    }

    /// Removes and returns the earliest deadline if it is due.
    pub(crate) fn pop_due(&mut self, now: Timestamp) -> Option<Due> {
        if self.first? > now {
            return None;
        }
        let (_, due) = self.set.pop_first()?;
        self.first = self.set.first().map(|&(at, _)| at);
        Some(due)
    }
}
