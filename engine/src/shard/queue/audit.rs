//! Consistency checks for a queue.

use super::admission::credit_max;
use super::drawing::leaf_of;
use super::gaps::Gaps;
use super::ticket::Flag;
use super::{PAGE_LEN, Queue, TicketStanding};
use crate::draw::{self, Shuffle};
use crate::merkle::{Frontier, Hash, node_hash};
use crate::{Method, QueueReport, QueueState, Sale, Timestamp};
use std::collections::{BTreeMap, BTreeSet};

impl Queue {
    /// Checks the number of tickets, and that the segments follow each other and end at the cursor.
    pub(super) fn check_structure(&self) -> Result<(), String> {
        let head = &self.head;
        if head.entrants > head.joined || head.joined != self.tickets().count() as u64 {
            return Err(format!("{} entrants of {} tickets", head.entrants, head.joined));
        }
        let mut next = head.dropped_to.saturating_add(1);
        for number in head.first_segment..head.next_segment {
            let segment = self.segments.get(number).ok_or("a segment is missing")?;
            if segment.from != next || segment.to < segment.from {
                return Err(format!("segment {number} does not follow the one before"));
            }
            next = segment.to.saturating_add(1);
        }
        // The range may be inverted if the queue head was loaded from corrupt rows.
        let count = head.next_segment.checked_sub(head.first_segment);
        if next != head.cursor + 1 || count != Some(self.segments.len()) {
            return Err("the segments do not end at the cursor".into());
        }
        Ok(())
    }

    /// Checks the call history against the queue's counters.
    pub(super) fn check_calls(&self) -> Result<(), String> {
        self.calls.as_ref().map_or(Ok(()), |calls| calls.check(self.head.report.called))
    }

    /// Recomputes and verifies all counters. If there was a draw, it must have used `secret` and `beacon`.
    pub(crate) fn audit(&self, sale: &Sale, secret: &[u8; 32], beacon: Option<&Vec<u8>>) -> Result<(), String> {
        let head = &self.head;
        let mut report = QueueReport { joined: head.joined, ..QueueReport::default() };
        let mut active = 0;
        let mut waiting = 0;
        let mut called_in = BTreeMap::new();
        let mut gaps = Gaps::default();
        let mut unplaced = BTreeSet::new();
        let drawn = self.shuffle.as_ref().map(Shuffle::positions).unwrap_or_default();
        for (number, ticket) in self.tickets() {
            // A buyer who rejoined is indexed by the later ticket, and only the one that counts can be active.
            if self.ticket_of(ticket.user()) != Some(number)
                && (self.latest_ticket_of(ticket.user()) < Some(number) || !self.standing(number).is_over())
            {
                return Err(format!("ticket {number} is not found by its owner"));
            }
            let place = drawn.get(number.0 as usize - 1).map_or(number.0, |position| position + 1);
            match self.standing_at(number, || place) {
                TicketStanding::Prequeue | TicketStanding::Waiting => waiting += 1,
                TicketStanding::Called { segment, .. } => {
                    active += 1;
                    if let Some(segment) = segment {
                        *called_in.entry(segment).or_insert(0) += 1;
                    }
                }
                TicketStanding::Shopping { .. } => {
                    active += 1;
                    report.claimed += 1;
                }
                TicketStanding::Done => {
                    report.done += 1;
                    report.claimed += 1;
                }
                TicketStanding::Left => {
                    report.left += 1;
                    let is_inside = ticket.flag() == Flag::LeftShopping;
                    report.claimed += u64::from(is_inside);
                    report.called += u64::from(is_inside || ticket.flag() == Flag::LeftCalled);
                    if ticket.flag() != Flag::Left && place > head.cursor {
                        return Err(format!(
                            "ticket {number} was given up after its call, and its place was not called"
                        ));
                    }
                    if ticket.detail() == 0 {
                        if self.is_drawn() && place <= head.cursor {
                            return Err(format!("ticket {number} was given up, and its place was called"));
                        }
                        unplaced.insert(number.0);
                    } else if ticket.detail() != place {
                        return Err(format!("ticket {number} was given up at place {}", ticket.detail()));
                    } else if place > head.cursor {
                        gaps.insert(place);
                    }
                }
                TicketStanding::Expired if ticket.flag() == Flag::Expired => {
                    report.expired += 1;
                    report.claimed += 1;
                }
                TicketStanding::Expired => report.missed += 1,
            }
        }
        // Every return implies an earlier missed call.
        report.missed += self.returned.count;
        // A called ticket has or had a session, is still claimable, missed its call, or was abandoned after the call
        // (counted above).
        report.called += active + report.done + report.expired + report.missed;
        if report != head.report {
            return Err(format!("the queue counts {:?}, recounted {report:?}", head.report));
        }
        let same_gaps = gaps == self.gaps && unplaced == self.unplaced;
        if active != head.active || waiting != self.waiting() || !same_gaps {
            return Err(format!(
                "{} active and {} waiting, recounted {active} and {waiting}",
                head.active,
                self.waiting()
            ));
        }
        // A queue whose early opening was reverted still has a call history.
        let has_opened = self.is_drawn() || self.calls.is_some();
        let are_fixed = head.awaits_beacon || head.draw.is_some();
        if (head.active > 0 || head.entrants > 0 && !are_fixed || head.cursor > 0) && !has_opened {
            return Err("somebody is inside, called or drawn before the opening".into());
        }
        self.check_structure()?;
        self.check_calls()?;
        self.audit_returned()?;
        self.check_preferred()?;
        for number in head.first_segment..head.next_segment {
            let segment = self.segments.get(number).ok_or("a segment is missing")?;
            if segment.called != called_in.remove(&number).unwrap_or(0) {
                return Err(format!("segment {number} counts {} called", segment.called));
            }
        }
        let mut frontier = Frontier::default();
        for (number, ticket) in self.tickets().take(head.frontier.count() as usize) {
            let page = frontier.count() / PAGE_LEN as u64;
            if let Some(root) = frontier.push(leaf_of(number, ticket.user()), PAGE_LEN.trailing_zeros())
                && self.roots.get(page) != Some(&root)
            {
                return Err(format!("the root over page {page} of the entrants is wrong"));
            }
        }
        if !self.upper_roots_are_valid() {
            return Err("the roots over several pages of the entrants are wrong".into());
        }
        let drawn_of = match sale.method {
            Method::Draw | Method::Fifo if are_fixed => head.entrants,
            Method::Draw => head.joined,
            // The earliest buyers are still waiting for the lottery.
            Method::Fifo if frontier.count() > 0 => head.joined,
            Method::Fifo | Method::Passthrough | Method::Reject => 0,
        };
        if frontier != head.frontier || frontier.count() != drawn_of {
            return Err("the tree over the entrants is wrong".into());
        }
        self.audit_draw(&frontier, sale, secret, beacon)?;
        if head.credit > credit_max(sale) && head.credit_at > Timestamp::default() {
            return Err("more credit than a burst".into());
        }
        Ok(())
    }

    /// Checks the Merkle roots over 2, 4, … pages against the per-page roots.
    fn upper_roots_are_valid(&self) -> bool {
        let mut below: Vec<Hash> = self.roots.iter().map(|(_, root)| *root).collect();
        for above in &self.upper_roots {
            below = below.as_chunks().0.iter().map(|[left, right]| node_hash(left, right)).collect();
            if *above != below {
                return false;
            }
        }
        below.len() < 2
    }

    /// Checks the draw against the recomputed Merkle tree of entrants.
    fn audit_draw(
        &self,
        frontier: &Frontier,
        sale: &Sale,
        secret: &[u8; 32],
        beacon: Option<&Vec<u8>>,
    ) -> Result<(), String> {
        let head = &self.head;
        let Some(drawn) = &head.draw else {
            let is_open = matches!(head.state, QueueState::Open | QueueState::Paused);
            return if is_open && sale.method == Method::Draw || self.shuffle.is_some() {
                Err("the queue is open, and its draw is missing".into())
            } else {
                Ok(())
            };
        };
        let has_lots = sale.method == Method::Fifo;
        if !has_lots && (sale.method != Method::Draw || !self.is_drawn()) {
            return Err("a draw is stored for a queue that should have none".into());
        }
        let merkle_root = frontier.root();
        let seed = draw::seed(secret, &merkle_root, drawn.beacon.as_deref());
        if drawn.beacon.as_ref() != beacon || drawn.merkle_root != merkle_root || drawn.seed != seed {
            return Err("the draw was made of another secret, tree or beacon".into());
        }
        if self.shuffle != Some(Shuffle::new(seed, head.entrants)) {
            return Err("the places do not match the draw".into());
        }
        Ok(())
    }
}
