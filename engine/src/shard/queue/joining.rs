//! Joining and leaving the queue.

use super::drawing::leaf_of;
use super::ticket::{Flag, Ticket};
use super::{PAGE_LEN, Queue, TicketStanding};
use crate::{TicketNumber, Timestamp, UserId};
use std::hash::BuildHasher;

/// The hash of a buyer in the index of tickets.
pub(super) fn hash_of(user: UserId) -> u64 {
    crate::storage::lookup::hasher(0x6c69_6e65).hash_one(user.0)
}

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
        if index.is_multiple_of(PAGE_LEN) {
            self.pages.push(Vec::new());
        }
        self.pages[index / PAGE_LEN].push(Ticket::new(user));
        self.dirty.insert((index / PAGE_LEN) as u64);
        let before = self.put_index(number.0 as u32, user);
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

    /// Indexes a ticket by its owner. Returns the owner's previous ticket.
    pub(super) fn put_index(&mut self, number: u32, user: UserId) -> Option<TicketNumber> {
        let pages = &self.pages;
        let owner = |&number: &u32| {
            let index = number as usize - 1;
            pages[index / PAGE_LEN][index % PAGE_LEN].user()
        };
        let hash = hash_of(user);
        let before = self.index.remove(hash, |number| owner(number) == user);
        self.index.insert(hash, number, |number| hash_of(owner(number)));
        before.map(|number| TicketNumber(u64::from(number)))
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
        match self.standing(number) {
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
