//! Model of a person's places in a tour, and of ending them and giving them back.

use super::Model;
use super::show::{ModelShowtime, ModelTicket, ModelTicketState};
use crate::*;

/// The most tickets of one id that a round finds.
const HISTORY_LEN_MAX: usize = 64;

pub(super) fn ticket_id(round: ShowtimeId, number: u64) -> TicketId {
    TicketId { queue: round.own_queue(), number: TicketNumber(number) }
}

impl ModelShowtime {
    /// The numbers of one id's tickets, the latest first.
    fn ticket_history(&self, user: UserId) -> Vec<u64> {
        let earlier = |number: &u64| self.tickets[*number as usize - 1].earlier;
        std::iter::successors(self.newest_ticket(user), earlier).take(HISTORY_LEN_MAX).collect()
    }

    /// Whether the queue has reached this ticket's position.
    pub(crate) fn has_passed(&self, number: u64) -> bool {
        self.position_of(number).is_some_and(|place| place <= self.cursor)
    }

    /// Whether a draw has given this ticket its position, or is going to.
    fn is_in_draw(&self, number: u64) -> bool {
        match self.sale.method {
            Method::Draw => self.bundle.is_none() && !self.awaits_beacon || number <= self.entrants,
            _ => number <= self.early_joiners,
        }
    }
}

impl Model {
    pub(crate) fn ticket(&self, id: TicketId) -> &ModelTicket {
        &self.shows[&id.queue.showtime()].tickets[id.number.0 as usize - 1]
    }

    pub(super) fn is_place_of(&self, tour: TourId, id: TicketId) -> bool {
        let round = id.queue.showtime();
        self.rounds(tour).contains(&round) && (1..=self.shows[&round].tickets.len() as u64).contains(&id.number.0)
    }

    pub(super) fn ticket_of_order(&self, order: &OrderView) -> Option<TicketId> {
        Some(ticket_id(self.queue_of_hold(order.hold, order.showtime), order.ticket?.0))
    }

    /// The numbers of all of a person's tickets in a round, in ascending order.
    pub(super) fn places_in_round(&self, round: ShowtimeId, user: UserId) -> Vec<u64> {
        let show = &self.shows[&round];
        let mut numbers = Vec::from_iter(self.linked_users(user).into_iter().flat_map(|id| show.ticket_history(id)));
        numbers.sort_unstable();
        numbers
    }

    /// The ticket that counts for each of a person's ids in a round.
    pub(super) fn current_places(&self, round: ShowtimeId, user: UserId) -> Vec<TicketId> {
        let tickets = self.linked_users(user).into_iter().filter_map(|id| self.shows[&round].last_ticket(id));
        tickets.map(|(number, _)| ticket_id(round, number)).collect()
    }

    /// A person's latest place in the last round that they joined.
    pub(super) fn latest_place(&self, tour: TourId, user: UserId) -> Option<TicketId> {
        let latest = |round| self.current_places(round, user).into_iter().max_by_key(|place| place.number);
        self.rounds(tour).into_iter().rev().find_map(latest)
    }

    /// The orders of all of a person's ids, oldest first.
    pub(crate) fn orders_in_tour(&self, tour: TourId, user: UserId) -> Vec<OrderView> {
        let ids = self.linked_users(user);
        self.orders.iter().filter(|it| it.showtime.tour() == Some(tour) && ids.contains(&it.user)).cloned().collect()
    }

    /// Ends the place of one id, and returns it if the owner could still have used it.
    pub(super) fn end_place(&mut self, round: ShowtimeId, user: UserId) -> Option<TicketId> {
        let show = &self.shows[&round];
        let (number, state) = show.last_ticket(user)?;
        let ticket = TicketNumber(number);
        let has_lapsed =
            self.has_round_ended(round) && matches!(state, ModelTicketState::Missed | ModelTicketState::Requeued);
        if show.has_queue_position(user) {
            self.leave(&LeaveQueue { showtime: round, user, ticket }).unwrap();
            return (!has_lapsed).then_some(ticket_id(round, number));
        }
        if *state != ModelTicketState::Missed {
            return None;
        }
        let show = self.show_mut(round);
        show.tickets[number as usize - 1].leave();
        show.missed -= 1;
        self.emit_for(round, Event::QueueLeft { ticket });
        (!has_lapsed && !self.ballots.contains_key(&round)).then_some(ticket_id(round, number))
    }

    pub(crate) fn turn_obstacle(&self, id: TicketId, is_readmission: bool) -> Option<TurnObstacle> {
        let round = id.queue.showtime();
        let show = &self.shows[&round];
        let ticket = self.ticket(id);
        let user = ticket.user;
        let needs_record = self.ballots.contains_key(&round) || self.gate(round).gate.admits == SaleAudience::Invited;
        let has_record = self.linked_users(user).iter().any(|it| self.identity.passed.contains_key(&(round, it.0)));
        let is_at_limit = show.has_passed(id.number.0) && self.check_tour_limit(round, user, 1, 0).is_err();
        let obstacles = [
            (self.has_round_ended(round) && !self.is_owed_a_turn(id, is_readmission), TurnObstacle::RoundEnded),
            (ticket.is_live(), TurnObstacle::NotEnded),
            (self.is_barred_from(round, user), TurnObstacle::Excluded),
            (needs_record && !has_record, TurnObstacle::NotEligible),
            (self.has_better_place(id), TurnObstacle::HasBetterPlace),
            (!is_readmission && self.had_other_entry(id), TurnObstacle::HadOtherEntry),
            (is_at_limit, TurnObstacle::AtLimit),
            (!is_readmission && ticket.restored_turns.len() >= 10, TurnObstacle::TooOften),
        ];
        obstacles.into_iter().find(|(applies, _)| *applies).map(|(_, obstacle)| obstacle)
    }

    fn has_round_ended(&self, round: ShowtimeId) -> bool {
        let show = &self.shows[&round];
        let has_turns = show.deadlines_paused_at.is_some() || show.tickets.iter().any(ModelTicket::is_admitted);
        show.is_superseded || show.state == QueueState::Closed && !has_turns && self.is_past_round(round)
    }

    /// Whether a round that has ended still calls this place.
    fn is_owed_a_turn(&self, id: TicketId, is_readmission: bool) -> bool {
        let round = id.queue.showtime();
        let tour = round.tour().unwrap();
        let mut records = self.exclusions_of(tour).flat_map(|exclusion| exclusion.people.values());
        let was_excluded = is_readmission || records.any(|record| record.places.contains(&id));
        let sells = !self.dates_on_sale(tour).is_empty() && !self.shows[&self.current_round(tour)].has_stopped_turns();
        was_excluded
            && sells
            && self.shows[&round].has_passed(id.number.0)
            && (!self.ballots.contains_key(&round) || self.has_seats_for_another_winner(round))
    }

    fn has_better_place(&self, id: TicketId) -> bool {
        let round = id.queue.showtime();
        let position = |place: TicketId| self.shows[&round].position_of(place.number.0);
        let mut others = self.current_places(round, self.ticket(id).user);
        others.retain(|&other| other != id && self.ticket(other).is_live());
        others
            .into_iter()
            .any(|it| self.ticket(it).is_admitted() || position(it).is_none() || position(it) < position(id))
    }

    /// Whether the owner gave this place up before its call, and may have had another in the same draw.
    fn had_other_entry(&self, id: TicketId) -> bool {
        let round = id.queue.showtime();
        let show = &self.shows[&round];
        let ticket = self.ticket(id);
        let mut others = self.places_in_round(round, ticket.user);
        others.retain(|&other| other != id.number.0 && show.is_in_draw(other));
        let ids = self.linked_users(ticket.user);
        let is_history_cut = ids.into_iter().any(|user| show.ticket_history(user).len() == HISTORY_LEN_MAX);
        ticket.has_left_before_call() && show.is_in_draw(id.number.0) && (!others.is_empty() || is_history_cut)
    }

    pub(super) fn restore_turn(&mut self, tour: TourId, id: TicketId) -> Result<Outcome, Refusal> {
        self.require_tour(tour)?;
        if !self.is_place_of(tour, id) {
            return Err(Refusal::NoSuchTicket);
        }
        if let Some(obstacle) = self.turn_obstacle(id, false) {
            return Err(Refusal::TurnNotRestorable(obstacle));
        }
        self.restore_place(id, false);
        Ok(Outcome::Done)
    }

    /// Lets an ended ticket wait again at its own position, and ends its owner's other places in the round.
    pub(super) fn restore_place(&mut self, id: TicketId, is_readmission: bool) {
        let round = id.queue.showtime();
        let number = id.number.0;
        let user = self.ticket(id).user;
        let has_round_ended = self.has_round_ended(round);
        for other in self.current_places(round, user) {
            if other != id {
                self.end_place(round, self.ticket(other).user);
            }
        }
        let now = self.now;
        let show = self.show_mut(round);
        if show.count_in_state(ModelTicketState::InLine) + show.count_in_state(ModelTicketState::Requeued) == 0 {
            show.restart_measurement(now);
        }
        let is_passed = show.has_passed(number);
        let ticket = &mut show.tickets[number as usize - 1];
        // The report counts the earlier turn as a missed call.
        let last_state = if ticket.at == ModelTicketState::Left { &ticket.left_from } else { &ticket.at };
        let was_claimed =
            matches!(last_state, ModelTicketState::Shopping(_) | ModelTicketState::Done | ModelTicketState::Expired);
        show.claimed -= u64::from(was_claimed);
        show.missed += u64::from(ticket.at != ModelTicketState::Missed && !ticket.has_left_before_call());
        ticket.set_state(if is_passed { ModelTicketState::Requeued } else { ModelTicketState::InLine });
        ticket.has_bought = false;
        ticket.extended = 0;
        ticket.restored_turns.extend(is_passed.then_some(RestoredTurn { at: now, is_readmission }));
        show.unplaced.remove(&number);
        show.preferred.insert(user, number);
        self.emit_for(round, Event::PlaceRestored { ticket: id.number, is_passed });
        if has_round_ended {
            self.call_in_ended_round(round, number);
        }
    }

    fn call_in_ended_round(&mut self, round: ShowtimeId, number: u64) {
        let now = self.now;
        let claim_by = now + self.ballots.get(&round).map_or(Millis(48 * 3_600_000), |ballot| ballot.turn);
        let show = self.show_mut(round);
        show.is_superseded = true;
        show.steps.push((now, show.progress_count()));
        show.called += 1;
        show.counted_calls.get_or_insert((now, Vec::new())).1.push((now, 1));
        show.repeat_calls.insert(number, claim_by);
        let ticket = &mut show.tickets[number as usize - 1];
        ticket.set_state(ModelTicketState::Called(claim_by));
        ticket.last_active_at = Some(now);
        let place = show.position_of(number).unwrap();
        if let Some(ballot) = self.ballots.get_mut(&round) {
            ballot.unsent.insert(place);
        }
        self.emit_for(round, Event::QueueRecalled { tickets: vec![TicketNumber(number)], claim_by });
    }
}
