//! Model of ballots: whom they may call, and the invitations that they wait for.

use super::Model;
use super::show::ModelTicketState;
use crate::*;
use std::collections::BTreeSet;

#[derive(Debug, Clone)]
pub(crate) struct ModelBallot {
    pub(crate) turn: Millis,
    /// The positions of the winners whose invitations wait for a relay.
    pub(crate) unsent: BTreeSet<u64>,
    pub(crate) undeliverable: u64,
}

impl Model {
    pub(super) fn ballot_mut(&mut self, tour: TourId, id: ShowtimeId) -> Result<&mut ModelBallot, Refusal> {
        self.ballots.get_mut(&id).filter(|_| id.tour() == Some(tour)).ok_or(Refusal::NoSuchShowtime)
    }

    pub(super) fn has_live_ballot(&self, tour: TourId) -> bool {
        self.rounds(tour).iter().any(|id| self.ballots.contains_key(id) && self.shows[id].state != QueueState::Closed)
    }

    pub(super) fn is_drawn_ballot(&self, id: ShowtimeId) -> bool {
        self.ballots.contains_key(&id) && (!self.shows[&id].is_before_opening() || self.shows[&id].awaits_beacon)
    }

    /// Replaces a ballot's free seats with the number of buyers without a hold that it allows.
    pub(super) fn reserve_seats_for_winners(&mut self, id: ShowtimeId) {
        let Some(ballot) = self.ballots.get(&id) else { return };
        let Some(limit) = self.tours[&id.tour().unwrap()].limit.seats_max else { return };
        let show = &self.shows[&id];
        let live = show.active();
        let fits = |more: &u64| (live + more) * u64::from(limit) <= show.free || live + more == 1 && show.free > 0;
        let batch = self.bounds.unsent_invitations_max - ballot.unsent.len() as u64;
        let possible = (1..=batch).take_while(fits).count() as u64;
        let holding = show.tickets.iter().filter(|ticket| ticket.is_holding).count() as u64;
        self.show_mut(id).free = possible + live - holding;
    }

    pub(super) fn note_invitation(&mut self, id: ShowtimeId, place: u64, result: InvitationResult) {
        let ballot = self.ballots.get_mut(&id).unwrap();
        if !ballot.unsent.remove(&place) {
            return;
        }
        ballot.undeliverable += u64::from(result == InvitationResult::Undeliverable);
        let turn = ballot.turn;
        let now = self.now;
        if let ModelTicketState::Called(claim_by) = self.show_mut(id).ticket_at_position(place).at
            && (claim_by - now).0 * 2 < turn.0
        {
            self.restart_call(id, place);
        }
    }

    /// Restarts an expiring call if one of its winners is still waiting for the invitation, and returns whether it did.
    pub(super) fn awaits_invitation(&mut self, id: ShowtimeId, from: u64) -> bool {
        let Some(ballot) = self.ballots.get(&id) else { return false };
        let show = &self.shows[&id];
        let call = show.calls.iter().find(|call| call.from == from).unwrap();
        let state = |place: &u64| &show.tickets[show.queue_order[*place as usize - 1] as usize - 1].at;
        let waits = ballot.unsent.range(from..=call.to).any(|it| matches!(state(it), ModelTicketState::Called(_)));
        if waits {
            self.restart_call(id, from);
        }
        waits
    }

    fn restart_call(&mut self, id: ShowtimeId, place: u64) {
        let claim_by = self.now + self.ballots[&id].turn;
        let show = self.show_mut(id);
        let call = show.calls.iter_mut().find(|call| (call.from..=call.to).contains(&place)).unwrap();
        call.claim_by = claim_by;
        let event = Event::ClaimsExtended { from: call.from, to: call.to, claim_by };
        show.sync_claim_deadlines();
        self.emit_for(id, event);
    }

    pub(super) fn announce_ballot_end(&mut self, id: ShowtimeId) {
        if self.ballots.contains_key(&id) {
            let entries = Vec::from_iter((1..=self.shows[&id].tickets.len() as u64).map(TicketNumber));
            for batch in entries.chunks(self.bounds.ended_per_step) {
                self.emit_for(id, Event::BallotEnded { from: batch[0], to: batch[batch.len() - 1] });
            }
        }
    }
}
