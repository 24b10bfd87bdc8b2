//! Joining and leaving the queue.

use super::drawing::leaf_of;
use super::ticket::{Flag, Ticket};
use super::{PAGE_LEN, Queue, TicketStanding};
use crate::{TicketNumber, Timestamp, UserId};

impl Queue {
    /// Issues a new ticket. The caller has checked that the buyer has no active ticket and that the queue is not full.
    pub(crate) fn join(&mut self, user: UserId, is_drawn: bool, now: Timestamp) -> TicketNumber {
        self.head_dirty = true;
        if self.waiting() == 0 {
            // While the queue was empty, the samples measured the arrival rate, which does not predict the admission
            // rate.
            self.reset_rate_samples(now);
        }
        self.head.joined += 1;
        self.head.report.joined += 1;
        let number = TicketNumber(self.head.joined);
        let index = (number.0 - 1) as usize;
        self.pages.push(index, Ticket::new(user));
        self.dirty.insert((index / PAGE_LEN) as u64);
        let latest = self.put_index(number.0 as u32, user);
        let before = self.returned.preferred.remove(user).or(latest);
        assert!(before.is_none_or(|before| self.standing(before).is_over()), "{user} has a ticket already");
        if is_drawn && !self.is_drawn() && !self.head.awaits_beacon {
            let page = self.head.frontier.count() / PAGE_LEN as u64;
            if let Some(root) = self.head.frontier.push(leaf_of(number, user), PAGE_LEN.trailing_zeros()) {
                self.roots.insert(page, root);
                self.update_upper_roots(page, root);
            }
        }
        number
    }

    /// Indexes a ticket by its owner. Returns the owner's previous ticket, unless that has been packed.
    pub(super) fn put_index(&mut self, number: u32, user: UserId) -> Option<TicketNumber> {
        self.index.put(number, user, &self.pages).map(|number| TicketNumber(u64::from(number)))
    }

    /// Clears the positions of tickets that were abandoned while the queue was closed and not yet drawn. The draw will
    /// assign their positions.
    pub(crate) fn clear_undrawn_places(&mut self) {
        for number in self.gaps.take_until(self.head.frontier.count()) {
            self.unplaced.insert(number);
            self.ticket_mut(TicketNumber(number)).set(Flag::Left, 0);
        }
    }

    /// Abandons a ticket. Returns the end of its session, if it had one.
    pub(crate) fn leave(&mut self, number: TicketNumber) -> Option<Timestamp> {
        let mut place = self.position_of(number);
        let mut flag = Flag::Left;
        let mut session = None;
        match self.standing_at(number, || place) {
            TicketStanding::Prequeue if number.0 <= self.head.frontier.count() && self.head.draw.is_none() => {
                // The draw will assign the ticket's position.
                self.unplaced.insert(number.0);
                place = 0;
            }
            // The buyer had returned after a missed call.
            TicketStanding::Prequeue | TicketStanding::Waiting if place <= self.head.cursor => self.end_return(number),
            TicketStanding::Prequeue | TicketStanding::Waiting => {
                self.gaps.insert(place);
            }
            TicketStanding::Called { segment, .. } => {
                self.end_call(number, segment);
                self.untrack_presence(number);
                self.head.active -= 1;
                flag = Flag::LeftCalled;
            }
            TicketStanding::Shopping { until } => {
                session = Some(until);
                self.winner_places.remove(number);
                self.untrack_presence(number);
                flag = Flag::LeftShopping;
                self.head.active -= 1;
            }
            over => panic!("left with a ticket that is {}", over.state()),
        }
        self.head.report.left += 1;
        self.head_dirty = true;
        self.ticket_mut(number).set(flag, place);
        session
    }
}
