//! The shard's deadlines (timers), in one ordered set.

use crate::{HoldId, OrderId, ShowtimeId, TicketNumber, Timestamp};
use std::collections::BTreeSet;

/// The action due at a deadline. Ties within a millisecond are ordered by variant, then by id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Due {
    /// The next phase of a sale begins. It comes first, so that its rules apply to an opening at the same time.
    Phase(ShowtimeId),
    /// A category's last entry day ends.
    EntryEnd(ShowtimeId),
    /// Reserved wheelchair spaces and companion seats go on general sale.
    AccessibleRelease(ShowtimeId),
    /// Buyers can start joining the queue.
    Prequeue(ShowtimeId),
    /// A FIFO queue runs its [lottery](super::queue_commands::lottery), which shuffles the buyers who joined in the first minute so
    /// that connection speed gives no advantage.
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
    /// The next buyers are called. If the queue is closed, the next batch of waitlist entries expires instead.
    Admission(ShowtimeId),
    /// More of the free seats can be offered to the waitlist.
    Offers(ShowtimeId),
    /// Closing a queue [pauses its buyers' deadlines](super::queue_commands::closing) for up to 30 minutes. That pause ends.
    Unfreeze(ShowtimeId),
    /// The next batch of a cancelled showtime's orders is refunded.
    RefundBatch(ShowtimeId),
    /// The next batch of a cancelled showtime's baskets is released.
    BasketRelease(ShowtimeId),
    /// The next notification batch runs, which notifies ticket holders or erases expired contact details.
    Notifications(ShowtimeId),
    /// A buyer is reminded of an unpaid bank transfer.
    TransferReminder(OrderId),
    /// A temporary showtime is purged, or the next batch of its queue tickets is deleted.
    Purge(ShowtimeId),
    /// The retention period of an invoice's address ends.
    Invoice(OrderId),
    /// The next batch of a waitlist is told of a new date or a cancellation.
    WaitlistNotice(ShowtimeId),
    /// Withheld entry codes appear, or the next batch of their holders is told.
    CodeRelease(ShowtimeId),
    /// The email address of an ended waitlist entry is erased. The number is the entry's counter.
    EndedEntry(u64),
    /// The next step of an exclusion bars, refunds or readmits people.
    Exclusion(crate::TourId, crate::ExclusionNumber),
    /// The signals of a round are deleted.
    SignalExpiry(ShowtimeId),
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

    /// The showtimes that have a purge deadline. This reads every deadline.
    pub(crate) fn purges(&self) -> impl Iterator<Item = ShowtimeId> {
        self.set.iter().filter_map(|&(_, due)| if let Due::Purge(id) = due { Some(id) } else { None })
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
