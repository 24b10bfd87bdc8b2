//! How far tickets got, as far as their flags say. No place is computed for this, so a million are read in milliseconds.

use super::Queue;
use super::ticket::Flag;
use crate::{TicketNumber, UserId};

/// How far a ticket got.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Progress {
    /// It waits, is called, or missed its call: see [`Line::split_unclaimed`].
    Unclaimed,
    LeftWaiting,
    LeftCalled,
    Claimed {
        by: UserId,
        is_inside: bool,
    },
}

impl Queue {
    /// How far a ticket got; `None` if it does not exist.
    pub(crate) fn progress(&self, number: TicketNumber) -> Option<Progress> {
        let ticket = self.ticket(number)?;
        let claimed = |is_inside| Progress::Claimed { by: ticket.user(), is_inside };
        Some(match ticket.flag() {
            Flag::InLine => Progress::Unclaimed,
            Flag::Left => Progress::LeftWaiting,
            Flag::LeftCalled => Progress::LeftCalled,
            Flag::Shopping | Flag::ShoppingBought => claimed(true),
            Flag::Done | Flag::Expired | Flag::LeftShopping => claimed(false),
        })
    }

    /// How many of so many unclaimed tickets wait, are called, and missed their call. The three add up, also if some were
    /// counted a moment ago.
    pub(crate) fn split_unclaimed(&self, count: u64) -> [u64; 3] {
        let waiting = self.waiting().min(count);
        // Who came back after a missed call waits again, or got further.
        let missed = self.head.report.missed.saturating_sub(self.returned.count).min(count - waiting);
        [waiting, count - waiting - missed, missed]
    }
}
