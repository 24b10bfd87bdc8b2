//! `RestoreTurn`, and how an exclusion ends a place and a readmission gives it back.
//!
//! A restored place keeps its position, so nobody moves ahead of the draw. If the queue has passed that position, the
//! place waits among the buyers who returned after a missed call. A round that has ended takes no more steps, so it calls
//! such a place at once, and only if an exclusion has cost it its turn.

use super::key;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::queue::TicketStanding;
use crate::shard::showtime::RoundEnd;
use crate::{
    Event, LeaveQueue, Millis, Outcome, PLACE_HISTORY_LEN_MAX, QueueId, RESTORED_TURNS_MAX, Refusal, RestoredTurn,
    SaleAudience, TicketId, TicketNumber, TourId, TurnObstacle, UserId,
};

/// The time to claim a turn in a round that has ended, unless that is a ballot. The buyer learns of the turn by email, and
/// cannot return after missing it.
const ENDED_ROUND_CLAIM_TTL: Millis = Millis::from_secs(48 * 3_600);

impl Shard {
    pub(in crate::shard) fn restore_turn(
        &mut self,
        tour: TourId,
        ticket: TicketId,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        self.tour(tour)?;
        self.owner_in_tour(tour, ticket).ok_or(Refusal::NoSuchTicket)?;
        if let Some(obstacle) = self.turn_obstacle(ticket, false) {
            return Err(Refusal::TurnNotRestorable(obstacle));
        }

        self.restore_place(ticket, false, events);
        Ok(Outcome::Done)
    }

    /// Ends the place of one id, even if it has missed its call, and whatever the state of the queue. Returns the ticket
    /// if its owner could still have used it.
    pub(in crate::shard) fn end_place(
        &mut self,
        round: QueueId,
        user: UserId,
        events: &mut Events,
    ) -> Option<TicketId> {
        let id = round.showtime();
        let queue = &self.queue(round).queue;
        let number = queue.ticket_of(user).filter(|&number| queue.is_unused(number))?;
        // In a round that has ended, a missed call is final, and a buyer who has returned after one waits in vain.
        let has_lapsed = self.has_round_ended(self.queue(round))
            && queue.is_passed(number)
            && matches!(queue.standing(number), TicketStanding::Waiting | TicketStanding::Expired);

        // An unused ticket is refused only after a missed call. Asking first would compute its position once more.
        if self.leave_queue(&LeaveQueue { showtime: id, user, ticket: number }, events).is_err() {
            self.showtime_mut(id).queue.leave_missed_call(number);
            events.push(id, Event::QueueLeft { ticket: number });
            if self.ballot(id).is_some() {
                // A ballot's missed turn was final already.
                return None;
            }
        }
        (!has_lapsed).then_some(TicketId { queue: round, number })
    }

    fn owner_of_place(&self, ticket: TicketId) -> UserId {
        self.queue(ticket.queue).queue.owner(ticket.number).expect("the caller found the ticket")
    }

    /// Why a ticket of a round cannot be restored. The ticket must exist.
    pub(in crate::shard) fn turn_obstacle(&self, ticket: TicketId, is_readmission: bool) -> Option<TurnObstacle> {
        let round = self.queue(ticket.queue);
        let owner = self.owner_of_place(ticket);
        if self.has_round_ended(round) && !self.may_call_in_ended_round(ticket, is_readmission) {
            Some(TurnObstacle::RoundEnded)
        } else if !round.queue.standing(ticket.number).is_over() {
            Some(TurnObstacle::NotEnded)
        } else if ticket.queue.tour().is_some_and(|tour| self.is_barred(tour, owner)) {
            Some(TurnObstacle::Excluded)
        } else if self.has_lost_eligibility(ticket.queue, owner) {
            Some(TurnObstacle::NotEligible)
        } else if self.has_better_place(ticket, owner) {
            Some(TurnObstacle::HasBetterPlace)
        } else if !is_readmission && self.had_other_entry(ticket, owner) {
            Some(TurnObstacle::HadOtherEntry)
        } else if round.queue.is_passed(ticket.number) && self.check_tour_limit(round.id, owner, 1, 0).is_err() {
            Some(TurnObstacle::AtLimit)
        } else if !is_readmission && self.place_history.restored_turns_of(ticket).len() >= RESTORED_TURNS_MAX {
            Some(TurnObstacle::TooOften)
        } else {
            None
        }
    }

    /// Whether an exclusion has cost this place its turn, and the tour can still honour one.
    fn may_call_in_ended_round(&self, ticket: TicketId, is_readmission: bool) -> bool {
        let Some(tour) = ticket.queue.tour() else { return false };
        self.queue(ticket.queue).queue.is_passed(ticket.number)
            && (is_readmission || self.was_ended_by_exclusion(ticket))
            && self.is_tour_selling(tour)
            && (self.ballot(ticket.queue.showtime()).is_none() || self.has_seats_for_another_winner(tour, ticket.queue))
    }

    /// Whether a person's access code or address may have passed to somebody else. Any version of the gate counts.
    fn has_lost_eligibility(&self, round: QueueId, user: UserId) -> bool {
        let is_personal =
            self.ballot(round.showtime()).is_some() || self.gate_of(round).admits == SaleAudience::Invited;
        is_personal && !self.identity.linked_ids(user).any(|id| self.has_gate_record(round, id))
    }

    fn has_better_place(&self, ticket: TicketId, user: UserId) -> bool {
        let round = self.queue(ticket.queue);
        let position = |number| round.queue.public_position(number, round.sale().method);
        let is_better = |other: TicketNumber| match round.queue.standing(other) {
            TicketStanding::Called { .. } | TicketStanding::Shopping { .. } => true,
            TicketStanding::Prequeue | TicketStanding::Waiting => {
                position(other).zip(position(ticket.number)).is_none_or(|(other, own)| other < own)
            }
            TicketStanding::Done | TicketStanding::Left | TicketStanding::Expired => false,
        };
        let others = self.identity.linked_ids(user).filter_map(|id| round.queue.ticket_of(id));
        others.filter(|&other| other != ticket.number).any(is_better)
    }

    /// Whether a person gave up this entry of a draw and had another. Staff would then let them choose the better one.
    fn had_other_entry(&self, ticket: TicketId, user: UserId) -> bool {
        let queue = &self.queue(ticket.queue).queue;
        if !queue.has_left_waiting(ticket.number) || !queue.is_entrant(ticket.number) {
            return false;
        }
        self.identity.linked_ids(user).any(|id| {
            let places = Vec::from_iter(self.places_of_id(ticket.queue, id));
            // A history that is cut short may hide one.
            places.len() == PLACE_HISTORY_LEN_MAX
                || places.iter().any(|&it| it != ticket && queue.is_entrant(it.number))
        })
    }

    /// Puts a ticket back in its queue, in place of any other that its person has there. It must have no obstacle.
    pub(in crate::shard) fn restore_place(&mut self, ticket: TicketId, is_readmission: bool, events: &mut Events) {
        let id = ticket.queue.showtime();
        let now = self.state.now;
        let has_round_ended = self.has_round_ended(self.queue(ticket.queue));
        for user in Vec::from_iter(self.identity.linked_ids(self.owner_of_place(ticket))) {
            if self.queue(ticket.queue).queue.ticket_of(user) != Some(ticket.number) {
                self.end_place(ticket.queue, user, events);
            }
        }
        let is_passed = self.showtime_mut(id).queue.restore(ticket.number, now);
        if is_passed {
            let mut turns = self.place_history.restored_turns_of(ticket);
            turns.push(RestoredTurn { at: now, is_readmission });
            self.place_history.restored_turns.insert(key(ticket), &turns);
        }
        events.push(id, Event::PlaceRestored { ticket: ticket.number, is_passed });
        if has_round_ended {
            self.call_in_ended_round(ticket, events);
        }
        self.schedule_step(id);
    }

    /// Calls a passed place that was just restored.
    fn call_in_ended_round(&mut self, ticket: TicketId, events: &mut Events) {
        let id = ticket.queue.showtime();
        let now = self.state.now;
        let claim_by = now + self.ballot(id).map_or(ENDED_ROUND_CLAIM_TTL, |ballot| ballot.turn);
        let round = self.showtime_mut(id);
        if !round.is_superseded() {
            // A round that is merely closed lets nobody use their turn.
            round.round_end.set(Some(RoundEnd::Superseded));
        }
        round.queue.call_without_step(ticket.number, claim_by, now);
        self.deadlines.insert(claim_by, Due::RecallClaim(id, ticket.number));
        self.await_repeat_invitations(id, &[ticket.number]);
        events.push(id, Event::QueueRecalled { tickets: vec![ticket.number], claim_by });
    }

    /// Counts the holds and orders of a ticket's earlier turns towards the session that it has just begun.
    pub(in crate::shard) fn resume_earlier_turns(&mut self, ticket: TicketId) {
        if !self.place_history.restored_turns.contains_key(&key(ticket)) {
            return;
        }
        let now = self.state.now;
        if self.holds_of_ticket(ticket).next().is_some() {
            self.showtime_mut(ticket.queue.showtime()).queue.record_hold(ticket.number, now);
        }
        self.recount_winner_places(ticket);
    }
}
