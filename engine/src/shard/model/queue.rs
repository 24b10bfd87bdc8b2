//! Model of queue tickets: joining, leaving, calling and claiming.

use super::Model;
use super::show::{CREDIT_PER_CALL, Call, ModelTicket, ModelTicketState};
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_queue(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::JoinQueue(args) => {
                self.join(&JoinQueue { showtime: self.queue_of(args.showtime), ..*args }, false)
            }
            ShardCommand::LeaveQueue(args) => self.leave(args),
            ShardCommand::ClaimAdmission(args) => self.claim(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// `passes` means that this command also proves the buyer's eligibility.
    pub(super) fn join(&mut self, args: &JoinQueue, passes: bool) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        let now = self.now;
        let show = self.show(id)?;
        self.require_not_barred(id, args.user)?;
        match show.sale.method {
            Method::Passthrough => return Err(Refusal::NoLine),
            Method::Reject => return Err(Refusal::SaleRejects),
            Method::Draw | Method::Fifo => {}
        }
        let before = show.last_ticket(args.user).map(|(number, _)| number as usize - 1);
        let comes_again = before.is_some_and(|index| !show.tickets[index].is_live()) && !self.is_drawn_ballot(id);
        let kept = before.filter(|index| show.tickets[*index].at == ModelTicketState::Missed);
        if let Some(index) = before
            && !comes_again
        {
            return Ok(Outcome::Queued { ticket: Box::new(self.ticket_view(id, index as u64 + 1)), joined: false });
        }
        if matches!(show.state, QueueState::Scheduled | QueueState::Closed) {
            return Err(show.wrong_state());
        }
        if self.is_drawn_ballot(id) {
            return Err(Denial::BallotDrawn.into());
        }
        if self.is_level_7_ballot(id) && self.dates_on_sale(id.tour().unwrap()).is_empty() {
            return Err(Denial::BallotWithoutDates.into());
        }
        if kept.is_none() && show.tickets.len() as u64 >= self.tickets_max {
            return Err(Refusal::QueueFull);
        }
        if !passes
            && (kept.is_none() || self.identity.codes.revoked.contains(&(id, args.user.0)))
            && !self.is_eligible(id, args.user)
        {
            return Err(Denial::NotEligible.into());
        }
        if self.linked_users(args.user).iter().any(|other| *other != args.user && show.has_queue_position(*other)) {
            return Err(Denial::HasPlace.into());
        }
        self.check_tour_limit(id, args.user, 1, 0)?;
        if comes_again {
            self.check_buyer_limit(id, args.user, 1, 0)?;
        }
        let earlier = if self.records_place_history(id) { show.newest_ticket(args.user) } else { None };
        let show = self.show_mut(id);
        let is_by_lot = kept.is_none() && show.gets_random_position();
        if show.count_in_state(ModelTicketState::InLine) + show.count_in_state(ModelTicketState::Requeued) == 0 {
            show.restart_measurement(now);
        }
        let number = match kept {
            Some(index) => {
                show.tickets[index].set_state(ModelTicketState::Requeued);
                index as u64 + 1
            }
            None => {
                show.tickets.push(ModelTicket { earlier, ..ModelTicket::new(args.user) });
                show.preferred.remove(&args.user);
                show.early_joiners += u64::from(is_by_lot);
                let number = show.tickets.len() as u64;
                if show.state != QueueState::Prequeue || show.bundle.is_some() {
                    show.queue_order.push(number);
                }
                number
            }
        };
        let steps = show.step_at().is_some_and(|at| at <= now);
        let ticket = TicketNumber(number);
        self.emit_for(
            id,
            match kept {
                Some(_) => Event::QueueReturned { ticket },
                None => Event::QueueJoined { ticket, user: args.user },
            },
        );
        if kept.is_none() && self.is_level_7_ballot(id) {
            self.emit_for(id, Event::EntrantsInformed { from: ticket, to: ticket, news: BallotNews::Entered });
        }
        if steps {
            self.admit(id);
        }
        Ok(Outcome::Queued { ticket: Box::new(self.ticket_view(id, number)), joined: kept.is_none() })
    }

    fn records_place_history(&self, id: ShowtimeId) -> bool {
        id.is_round() && Rules::at(self.level).records_place_history
    }

    pub(super) fn leave(&mut self, args: &LeaveQueue) -> Result<Outcome, Refusal> {
        let show = self.show(args.showtime)?;
        let index = show.ticket_of(args.ticket, args.user)?;
        match show.tickets[index].at {
            ModelTicketState::Done | ModelTicketState::Missed | ModelTicketState::Expired => {
                return Err(Refusal::TicketOver);
            }
            ModelTicketState::Left => return Ok(Outcome::Done),
            ModelTicketState::InLine
            | ModelTicketState::Requeued
            | ModelTicketState::Called(_)
            | ModelTicketState::Shopping(_) => {}
        }
        let show = self.show_mut(args.showtime);
        show.tickets[index].leave();
        show.repeat_calls.remove(&args.ticket.0);
        let is_entrant = match show.sale.method {
            Method::Draw => !show.awaits_beacon || args.ticket.0 <= show.entrants,
            _ => show.bundle.is_none() && args.ticket.0 <= show.early_joiners,
        };
        if show.is_before_opening() && is_entrant {
            show.unplaced.insert(args.ticket.0);
        }
        self.emit_for(args.showtime, Event::QueueLeft { ticket: args.ticket });
        let holds = self.holds_of_ticket(args.showtime, args.ticket);
        let baskets: Vec<HoldId> =
            holds.into_iter().filter(|(_, hold)| hold.order.is_none()).map(|(id, _)| id).collect();
        baskets.into_iter().for_each(|id| self.release_hold(id));
        Ok(Outcome::Done)
    }

    pub(super) fn claim(&mut self, args: &ClaimAdmission) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        let show = self.show(id)?;
        let index = show.ticket_of(args.ticket, args.user)?;
        let at = show.tickets[index].at.clone();
        if !show.is_calling() && matches!(at, ModelTicketState::InLine | ModelTicketState::Requeued)
            || show.has_stopped_turns()
        {
            return Err(show.wrong_state());
        }
        let expires_at = match at {
            ModelTicketState::InLine | ModelTicketState::Requeued => {
                return Err(Refusal::NotCalledYet { ahead: show.ahead(show.position_of(args.ticket.0).unwrap()) });
            }
            ModelTicketState::Called(claim_by) => {
                let usual = self.now + show.sale.admission.session_ttl;
                let expires_at = if self.ballots.contains_key(&id) { usual.max(claim_by) } else { usual };
                let heard_at = Some(self.now);
                let show = self.show_mut(id);
                show.repeat_calls.remove(&args.ticket.0);
                show.tickets[index].set_state(ModelTicketState::Shopping(expires_at));
                show.tickets[index].last_active_at = heard_at;
                show.claimed += 1;
                self.emit_for(id, Event::AdmissionClaimed { ticket: args.ticket, expires_at });
                expires_at
            }
            ModelTicketState::Shopping(expires_at) => expires_at,
            ModelTicketState::Done | ModelTicketState::Left | ModelTicketState::Missed | ModelTicketState::Expired => {
                return Err(Refusal::TicketOver);
            }
        };
        Ok(Outcome::Claimed { ticket: Box::new(self.ticket_view(id, args.ticket.0)), expires_at })
    }

    /// Calls as many queue positions as the rate credit and capacity allow.
    pub(super) fn admit(&mut self, id: ShowtimeId) {
        let now = self.now;
        let is_short = Rules::at(self.level).shortens_placing_steps;
        let look_ups = if is_short { self.bounds.look_ups_per_short_step } else { self.bounds.look_ups_per_step };
        let reached_at = self.records_place_history(id).then_some(now);
        let ballot_turn = self.ballots.get(&id).map(|ballot| ballot.turn);
        let show = self.show_mut(id);
        if show.admission_at().is_none_or(|at| at > now) {
            show.unplaced = show.unplaced.iter().copied().skip(look_ups).collect();
            show.stepped_at = Some(now);
            return;
        }
        show.accrue_credit(now);
        let count = (show.credit / CREDIT_PER_CALL).min(u128::from(show.free_capacity())) as usize;
        let mut again = show.requeued_tickets();
        again.truncate(count);
        let rest = (count - again.len()).min(show.waiting().len());
        let called = if rest > 0 { show.next_called(rest, look_ups) } else { Vec::new() };
        show.stepped_at = Some(now);
        let all = again.len() + called.len();
        if all == 0 {
            return;
        }
        let claim_by = now + ballot_turn.unwrap_or(show.sale.admission.claim_ttl);
        show.steps.push((now, show.progress_count()));
        show.credit -= all as u128 * CREDIT_PER_CALL;
        show.called += all as u64;
        show.counted_calls.get_or_insert((now, Vec::new())).1.push((now, all as u64));
        for &number in &again {
            let ticket = &mut show.tickets[number as usize - 1];
            ticket.set_state(ModelTicketState::Called(claim_by));
            ticket.last_active_at = Some(now);
            show.repeat_calls.insert(number, claim_by);
        }
        for place in &called {
            let step = show.steps_made;
            let ticket = show.ticket_at_position(*place);
            ticket.set_state(ModelTicketState::Called(claim_by));
            ticket.step = step;
        }
        let new = called.last().map(|&to| (show.cursor + 1, to));
        if let Some((from, to)) = new {
            (from..=to).for_each(|place| show.ticket_at_position(place).reached_at = reached_at);
            show.cursor = to;
            show.steps_made += 1;
            show.calls.push(Call { from, to, claim_by });
        }
        let recalled = Vec::from_iter(again.iter().map(|&number| show.position_of(number).unwrap()));
        if let Some(ballot) = self.ballots.get_mut(&id) {
            ballot.unsent.extend(recalled.into_iter().chain(called));
        }
        if !again.is_empty() {
            let tickets = again.into_iter().map(TicketNumber).collect();
            self.emit_for(id, Event::QueueRecalled { tickets, claim_by });
        }
        if let Some((from, to)) = new {
            self.emit_for(id, Event::QueueAdmitted { from, to, claim_by });
        }
    }

    /// Expires the claim window of a ticket that was called again.
    pub(super) fn expire_repeat_call(&mut self, id: ShowtimeId, number: u64) {
        let show = self.show_mut(id);
        show.repeat_calls.remove(&number);
        let place = show.queue_order.iter().position(|other| *other == number).unwrap() as u64 + 1;
        // A restored place cannot count as missed while its first call lasts.
        if show.calls.iter().any(|call| (call.from..=call.to).contains(&place)) {
            show.tickets[number as usize - 1].leave();
        } else {
            show.tickets[number as usize - 1].set_state(ModelTicketState::Missed);
            show.missed += 1;
        }
        self.emit_for(id, Event::ClaimsMissed { from: place, to: place, count: 1 });
    }

    /// Expires the claim window of a batch of called tickets.
    pub(super) fn expire_claims(&mut self, id: ShowtimeId, from: u64) {
        let show = self.show_mut(id);
        let index = show.calls.iter().position(|call| call.from == from).unwrap();
        let to = show.calls.remove(index).to;
        let mut count = 0;
        for place in from..=to {
            if show.is_in_first_call(place) {
                show.ticket_at_position(place).set_state(ModelTicketState::Missed);
                count += 1;
            }
        }
        show.missed += count;
        if count > 0 {
            self.emit_for(id, Event::ClaimsMissed { from, to, count });
        }
    }
}
