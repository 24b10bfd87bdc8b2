//! Everything that falls due, in one ordered set.

use crate::{HoldId, OrderId, ShowtimeId, TicketNumber, Timestamp};
use std::collections::BTreeSet;

/// What falls due. Of several in the same millisecond, the first listed comes first, then the lower id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Due {
    /// Joining begins.
    Prequeue(ShowtimeId),
    /// The places of those who joined first are drawn.
    Lots(ShowtimeId),
    /// The line opens.
    Opening(ShowtimeId),
    /// The sale closes.
    Closing(ShowtimeId),
    /// An order was not paid in time; its hold expires with it.
    Order(OrderId),
    /// A hold without an order ends.
    Hold(HoldId),
    /// The time to shop is over.
    Session(ShowtimeId, TicketNumber),
    /// The time to claim is over, for all places called in one step.
    Claims(ShowtimeId, u64),
    /// The same for a buyer who was called again after a missed call.
    ClaimAgain(ShowtimeId, TicketNumber),
    /// The next places can be called; of a line that is closed, the next entries of its waitlist end.
    Admission(ShowtimeId),
    /// More of the free seats can be offered to the waitlist.
    Offers(ShowtimeId),
    /// What stood still in a closed line ends.
    Resumption(ShowtimeId),
    /// More orders of a showtime that was called off are paid back.
    Repayment(ShowtimeId),
    /// More ticket holders are told news, or more contacts are removed.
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

    /// All of them, in order.
    pub(crate) fn into_all(self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.set.into_iter()
    }

    /// From all of them, in any order.
    pub(crate) fn from_all(all: Vec<(Timestamp, Due)>) -> Self {
        let set: BTreeSet<_> = all.into_iter().collect();
        Self { first: set.first().map(|&(at, _)| at), set }
    }

    /// The earliest deadline.
    pub(crate) fn first(&self) -> Option<Timestamp> {
        self.first
    }

    /// Removes the earliest deadline, if its time has come.
    pub(crate) fn pop_due(&mut self, now: Timestamp) -> Option<Due> {
        if self.first? > now {
            return None;
        }
        let (_, due) = self.set.pop_first()?;
        self.first = self.set.first().map(|&(at, _)| at);
        Some(due)
    }
}
