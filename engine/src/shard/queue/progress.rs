//! The funnel stage of each queue ticket, read from its flag. No positions are computed, so a million tickets take
//! milliseconds.

use super::Queue;
use super::ticket::Flag;
use crate::{TicketNumber, UserId};

/// The funnel stage that a ticket has reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Progress {
    /// The ticket is waiting, is called, or missed its call: see [`Queue::split_unclaimed`].
    Unclaimed,
    LeftWaiting,
    LeftCalled,
    Claimed {
        by: UserId,
        is_inside: bool,
    },
}

impl Queue {
    /// A ticket's funnel stage, or `None` if the ticket does not exist.
    pub(crate) fn progress(&self, number: TicketNumber) -> Option<Progress> {
        let ticket = self.ticket(number)?;
        let claimed = |is_inside| Progress::Claimed { by: ticket.user(), is_inside };
        Some(match ticket.flag() {
            Flag::Queued => Progress::Unclaimed,
            Flag::Left => Progress::LeftWaiting,
            Flag::LeftCalled => Progress::LeftCalled,
            Flag::Shopping | Flag::ShoppingBought => claimed(true),
            Flag::Done | Flag::Expired | Flag::LeftShopping => claimed(false),
        })
    }

    /// Splits `count` unclaimed tickets into waiting, called and missed. The three add up to `count`, even if it is
    /// slightly stale.
    pub(crate) fn split_unclaimed(&self, count: u64) -> [u64; 3] {
        let waiting = self.waiting().min(count);
        // Buyers who returned after a missed call are waiting again or have progressed.
        let missed = self.head.report.missed.saturating_sub(self.returned.count).min(count - waiting);
        [waiting, count - waiting - missed, missed]
    }
}
