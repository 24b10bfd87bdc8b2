//! Putting an ended ticket back at its position, and ending one that has missed its call. Only a tour's rounds do either.

use super::Queue;
use super::ticket::Flag;
use crate::{TicketNumber, Timestamp};

impl Queue {
    /// Whether a ticket waits, has its turn, or has missed its call. Unlike its state, this needs no position.
    pub(crate) fn is_unused(&self, number: TicketNumber) -> bool {
        self.ticket(number).is_some_and(|it| matches!(it.flag(), Flag::Queued | Flag::Shopping | Flag::ShoppingBought))
    }

    /// Whether a ticket was abandoned while it waited for a call.
    pub(crate) fn has_left_waiting(&self, number: TicketNumber) -> bool {
        self.ticket(number).is_some_and(|ticket| ticket.flag() == Flag::Left)
    }

    /// Whether a ticket, which must exist, takes or took part in the draw.
    pub(crate) fn is_entrant(&self, number: TicketNumber) -> bool {
        number.0 <= self.head.frontier.count()
    }

    /// Whether the cursor has reached the position of a ticket, which must exist.
    pub(crate) fn is_passed(&self, number: TicketNumber) -> bool {
        self.position_of(number) <= self.head.cursor
    }

    /// Abandons a ticket that has missed its call, so that its owner cannot return to its position.
    pub(crate) fn leave_missed_call(&mut self, number: TicketNumber) {
        let place = self.position_of(number);
        self.head.report.missed -= 1;
        self.head.report.left += 1;
        self.head_dirty = true;
        self.ticket_mut(number).set(Flag::LeftCalled, place);
    }

    /// Lets a ticket that is over wait again, and returns whether the cursor has reached its position. Its owner must have
    /// no active ticket.
    pub(crate) fn restore(&mut self, number: TicketNumber, now: Timestamp) -> bool {
        let ticket = self.ticket(number).expect("the caller found the ticket");
        let is_passed = self.is_passed(number);
        if self.waiting() == 0 {
            self.reset_rate_samples(now);
        }
        if ticket.flag() == Flag::Left {
            // It was not called, or its call is still counted as missed.
            self.head.report.left -= 1;
            match ticket.detail() {
                _ if is_passed => self.add_returned(number),
                0 => _ = self.unplaced.remove(&number.0),
                place => self.gaps.remove(place),
            }
        } else {
            self.count_turn_as_missed(ticket.flag());
            self.requeue_after_missed_call(number, now);
        }
        self.head_dirty = true;
        self.ticket_mut(number).set(Flag::Queued, 0);

        let is_latest = self.latest_ticket_of(ticket.user()) == Some(number);
        self.returned.preferred.set(ticket.user(), (!is_latest).then_some(number));
        is_passed
    }

    /// Recounts a turn that ended with this flag as a missed call, so that the report still accounts for every call.
    fn count_turn_as_missed(&mut self, flag: Flag) {
        let report = &mut self.head.report;
        match flag {
            Flag::Queued => return,
            Flag::LeftCalled | Flag::LeftShopping => report.left -= 1,
            Flag::Expired => report.expired -= 1,
            Flag::Done => report.done -= 1,
            Flag::Left | Flag::Shopping | Flag::ShoppingBought => panic!("a ticket that is {flag:?} has no ended turn"),
        }
        if flag != Flag::LeftCalled {
            report.claimed -= 1;
        }
        report.missed += 1;
    }

    /// Verifies that each preferred ticket is an earlier one of its owner.
    pub(super) fn check_preferred(&self) -> Result<(), String> {
        for (&user, &number) in self.returned.preferred.iter() {
            if self.owner(number) != Some(user) || self.latest_ticket_of(user) <= Some(number) {
                return Err(format!("ticket {number} is preferred, but is not an earlier one of its owner"));
            }
        }
        Ok(())
    }
}
