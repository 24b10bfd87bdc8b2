//! What makes a round a ballot: whom it calls, how long a turn lasts, and the invitations that it waits for.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::outage::Shift;
use crate::shard::queue::{Progress, Segment, TicketStanding};
use crate::shard::showtime::Showtime;
use crate::{
    BallotEntry, BallotStatus, Event, InvitationResult, Millis, QueueState, Reachable, Refusal, ShowtimeId, TicketId,
    TicketNumber, TourId, deadline_after_invitation,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(in crate::shard) struct Ballot {
    pub(in crate::shard) turn: Millis,
    /// The winners whose invitations wait for a relay, by position.
    unsent: BTreeMap<u64, TicketNumber>,
    undeliverable: u64,
    purchases: u64,
}

impl Ballot {
    pub(super) const fn new(turn: Millis) -> Self {
        Self { turn, unsent: BTreeMap::new(), undeliverable: 0, purchases: 0 }
    }

    /// Whether the ballot has stopped waiting for any invitation. It does not store for which.
    pub(in crate::shard) const fn has_given_up(&self) -> bool {
        self.undeliverable > 0
    }

    pub(in crate::shard) fn is_unsent(&self, place: u64) -> bool {
        self.unsent.contains_key(&place)
    }

    /// The position of a winner who waits for their invitation.
    fn unsent_place(&self, number: TicketNumber) -> Option<u64> {
        self.unsent.iter().find(|(_, unsent)| **unsent == number).map(|(&place, _)| place)
    }

    /// The winners at these positions who wait for their invitation.
    pub(in crate::shard) fn reachable(&self, from: u64, to: u64) -> Reachable {
        let wanted = self.unsent.range(from..).take_while(|(place, _)| **place <= to);
        Reachable { tickets: wanted.map(|(_, number)| *number).collect(), next: None }
    }
}

impl Shard {
    pub(in crate::shard) fn ballot(&self, id: ShowtimeId) -> Option<&Ballot> {
        if id.is_round() { self.tours.ballots.get(&id) } else { None }
    }

    pub(super) fn ballot_mut(&mut self, tour: TourId, id: ShowtimeId) -> Result<&mut Ballot, Refusal> {
        if id.tour() != Some(tour) || self.ballot(id).is_none() {
            return Err(Refusal::NoSuchShowtime);
        }
        Ok(self.tours.ballots.get_mut(id).expect("the ballot was just found"))
    }

    /// A tour's ballots, including those that have closed.
    pub(in crate::shard) fn ballots_of(&self, tour: TourId) -> impl Iterator<Item = crate::QueueId> {
        self.tours.ballots.range(tour.round_ids()).map(|(id, _)| id.own_queue())
    }

    pub(super) fn has_live_ballot(&self, tour: TourId) -> bool {
        self.showtimes.unclosed(tour.round_ids()).any(|round| self.ballot(round.id).is_some())
    }

    /// Whether this is a ballot whose entrants are fixed.
    pub(in crate::shard) fn is_drawn_ballot(&self, round: &Showtime) -> bool {
        let head = &round.queue.head;
        let takes_entries = matches!(head.state, QueueState::Scheduled | QueueState::Prequeue) && !head.awaits_beacon;
        self.ballot(round.id).is_some() && !takes_entries
    }

    /// How many more winners a ballot may call. Each live turn counts as many of the `free` seats as the limit allows.
    pub(in crate::shard) fn invitations_possible(
        &self,
        round: &Showtime,
        ballot: &Ballot,
        limit: u32,
        free: u64,
    ) -> u64 {
        let live = round.queue.head.active;
        let mut possible = (free / u64::from(limit)).saturating_sub(live);
        if live == 0 && free > 0 {
            // Otherwise the last few seats would stay unsold.
            possible = possible.max(1);
        }
        possible.min(self.state.bounds.unsent_invitations_max.saturating_sub(ballot.unsent.len() as u64))
    }

    /// Records that the winners of a step need invitations.
    pub(in crate::shard) fn await_invitations(&mut self, id: ShowtimeId, from: u64, to: u64) {
        if self.ballot(id).is_none() {
            return;
        }
        let round = &self.showtimes[&id];
        let tickets = (from..=to).filter_map(|place| Some((place, round.queue.ticket_at(place, round.sale().method)?)));
        let called =
            tickets.filter(|&(_, number)| matches!(round.queue.standing(number), TicketStanding::Called { .. }));
        self.tours.ballots.get_mut(id).expect("the ballot was just found").unsent.extend(called);
    }

    /// Records that the winners whose turns were given back, and who are now called again, need new invitations.
    pub(in crate::shard) fn await_repeat_invitations(&mut self, id: ShowtimeId, tickets: &[TicketNumber]) {
        if self.ballot(id).is_none() {
            return;
        }
        let round = &self.showtimes[&id];
        let with_place =
            |&number: &TicketNumber| Some((round.queue.public_position(number, round.sale().method)?, number));
        let called = tickets.iter().filter_map(with_place);
        self.tours.ballots.get_mut(id).expect("the ballot was just found").unsent.extend(called);
    }

    pub(super) fn note_invitation(
        &mut self,
        tour: TourId,
        ticket: TicketId,
        result: InvitationResult,
        events: &mut Events,
    ) -> Result<(), Refusal> {
        let id = ticket.queue.showtime();
        let ballot = self.ballot_mut(tour, id)?;
        let Some(place) = ballot.unsent_place(ticket.number) else { return Ok(()) };
        ballot.unsent.remove(&place);
        ballot.undeliverable += u64::from(result == InvitationResult::Undeliverable);
        match self.showtimes[&id].queue.standing(ticket.number) {
            TicketStanding::Called { segment: Some(segment), claim_by } => {
                self.deadlines.remove(claim_by, Due::Claims(id, segment));
                self.extend_late_turns(id, segment, events);
            }
            TicketStanding::Called { segment: None, claim_by } => {
                self.deadlines.remove(claim_by, Due::RecallClaim(id, ticket.number));
                self.extend_late_recall(id, ticket.number, place, events);
            }
            _ => {}
        }
        self.schedule_step(id);
        Ok(())
    }

    pub(super) fn stop_waiting(&mut self, tour: TourId, id: ShowtimeId, events: &mut Events) -> Result<(), Refusal> {
        for number in self.ballot_mut(tour, id)?.reachable(0, u64::MAX).tickets {
            self.note_invitation(
                tour,
                TicketId { queue: id.own_queue(), number },
                InvitationResult::Undeliverable,
                events,
            )?;
        }
        Ok(())
    }

    /// Gives the turns of one step at least half their time. The caller has already removed the deadline.
    fn extend_late_turns(&mut self, id: ShowtimeId, number: u64, events: &mut Events) {
        let segment = self.showtimes[&id].queue.segment(number).expect("a live segment has a deadline");
        let &Segment { from, to, claim_by: before, .. } = segment;
        let claim_by = deadline_after_invitation(before, self.tours.ballots[&id].turn, self.state.now);
        self.deadlines.insert(claim_by, Due::Claims(id, number));
        if claim_by != before {
            self.showtime_mut(id).queue.move_claims(number, claim_by);
            events.push(id, Event::ClaimsExtended { from, to, claim_by });
        }
    }

    /// Like [`Self::extend_late_turns`], for the winner at this position who was called again.
    fn extend_late_recall(&mut self, id: ShowtimeId, number: TicketNumber, place: u64, events: &mut Events) {
        let standing = self.showtimes[&id].queue.standing_at(number, || place);
        let TicketStanding::Called { claim_by: before, .. } = standing else {
            panic!("a recall had a deadline and has ended")
        };
        let claim_by = deadline_after_invitation(before, self.tours.ballots[&id].turn, self.state.now);
        self.deadlines.insert(claim_by, Due::RecallClaim(id, number));
        if claim_by != before {
            self.showtime_mut(id).queue.move_recall_deadline(number, claim_by);
            events.push(id, Event::ClaimsExtended { from: place, to: place, claim_by });
        }
    }

    /// Extends a ballot's expiring turn if its winner could not use it, and returns whether it did. The caller has already
    /// removed the deadline.
    pub(in crate::shard) fn extend_unusable_turn(&mut self, id: ShowtimeId, due: Due, events: &mut Events) -> bool {
        let Some(ballot) = self.ballot(id) else { return false };
        if self.is_paused_by_restore(id) {
            self.deadlines.insert(self.state.now, due);
            self.restart_turns(id, events);
            return true;
        }
        if let Due::RecallClaim(_, number) = due
            && let Some(place) = ballot.unsent_place(number)
        {
            self.extend_late_recall(id, number, place, events);
            return true;
        }
        let Due::Claims(_, number) = due else { return false };
        let queue = &self.showtimes[&id].queue;
        let segment = queue.segment(number).expect("a live segment has a deadline");
        let unsent = ballot.reachable(segment.from, segment.to).tickets.into_iter();
        // A restored turn has a deadline of its own.
        let mut unsent = unsent.filter(|&number| !queue.has_returned(number));
        let is_awaited = unsent.any(|number| matches!(queue.standing(number), TicketStanding::Called { .. }));
        if is_awaited {
            self.extend_late_turns(id, number, events);
        }
        is_awaited
    }

    /// Gives each live turn of a tour's ballots its whole time again, because a restore has stopped the sale.
    pub(in crate::shard) fn restart_turns(&mut self, id: ShowtimeId, events: &mut Events) {
        let ballots = self.tours.ballots.iter().filter(|(round, _)| round.is_same_sale(id));
        for (round, turn) in ballots.map(|(&round, ballot)| (round, ballot.turn)).collect::<Vec<_>>() {
            self.move_deadlines(Some(round), Shift { by: Millis(0), earliest: self.state.now + turn }, events);
        }
    }

    pub(in crate::shard) fn count_ballot_purchase(&mut self, id: ShowtimeId) {
        if self.ballot(id).is_some() {
            self.tours.ballots.get_mut(id).expect("the ballot was just found").purchases += 1;
        }
    }

    pub(super) fn ballot_status(&self, id: ShowtimeId) -> Option<BallotStatus> {
        let &Ballot { turn, ref unsent, undeliverable, purchases } = self.ballot(id)?;
        let invited = self.showtimes[&id].queue.head.report.called;
        Some(BallotStatus { turn, invited, unsent: unsent.len() as u64, undeliverable, purchases })
    }

    pub(in crate::shard) fn ballot_entry(&self, ticket: TicketId) -> Option<BallotEntry> {
        let ballot = self.ballot(ticket.queue.showtime())?;
        let round = self.queue(ticket.queue);
        let account = self.identity.canonical_id(round.queue.owner(ticket.number)?);
        let view = self.ticket_view(round, ticket.number);
        let awaits_invitation = view.place.is_some_and(|place| ballot.unsent.contains_key(&place));
        let tour = ticket.queue.tour()?;
        Some(BallotEntry {
            ticket: view,
            account,
            turn: ballot.turn,
            awaits_invitation,
            has_claimed: matches!(round.queue.progress(ticket.number), Some(Progress::Claimed { .. })),
            draw_at: round.sale().opens_at,
            sale_ends_at: self.sale_end(tour),
            has_dates: self.dates_on_sale(tour).next().is_some(),
            last_cancelled: self.last_cancelled(tour),
        })
    }
}
