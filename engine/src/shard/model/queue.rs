//! Model of queue tickets: joining, leaving, calling and claiming.

use super::Model;
use super::show::{CALL, Call, ModelTicket, ModelTicketState};
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_line(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::JoinQueue(ask) => self.join(ask, false),
            ShardCommand::LeaveQueue(ask) => self.leave(ask),
            ShardCommand::ClaimAdmission(ask) => self.claim(ask),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// `passes` means that this command also proves the buyer's eligibility.
    pub(super) fn join(&mut self, ask: &JoinQueue, passes: bool) -> Result<Outcome, Refusal> {
        let (id, now, level) = (ask.showtime, self.now, self.level);
        let show = self.show(id)?;
        match show.sale.method {
            Method::Passthrough => return Err(Refusal::NoLine),
            Method::Reject => return Err(Refusal::SaleRejects),
            Method::Draw | Method::Fifo => {}
        }
        let before = show.tickets.iter().rposition(|ticket| ticket.user == ask.user);
        let is_over = |index: usize| {
            matches!(
                show.tickets[index].at,
                ModelTicketState::Done | ModelTicketState::Left | ModelTicketState::Missed | ModelTicketState::Expired
            ) && self.level >= 2
        };
        let comes_again = before.is_some_and(is_over);
        let kept = before.filter(|index| show.tickets[*index].at == ModelTicketState::Missed && self.level >= 3);
        if let Some(index) = before.filter(|_| !comes_again) {
            return Ok(Outcome::Queued { ticket: Box::new(self.ticket_view(id, index as u64 + 1)), joined: false });
        }
        if matches!(show.state, QueueState::Scheduled | QueueState::Closed) {
            return Err(show.wrong_state());
        }
        if kept.is_none() && show.tickets.len() as u64 >= self.tickets_max {
            return Err(Refusal::QueueFull);
        }
        if !passes && kept.is_none() && !self.has_passed(id, ask.user) {
            return Err(Denial::NotEligible.into());
        }
        if self.family(ask.user).iter().any(|other| *other != ask.user && show.has_place(*other)) {
            return Err(Denial::HasPlace.into());
        }
        let (max, taken) = (show.sale.seats_per_buyer_max, self.taken_by_family(id, ask.user));
        if comes_again && taken >= max {
            return Err(Refusal::BuyerLimit { max, taken });
        }
        let show = self.show_mut(id);
        let is_by_lot = kept.is_none() && show.joins_by_lot(level);
        if show.count_at(ModelTicketState::InLine) + show.count_at(ModelTicketState::Back) == 0 {
            show.count_anew(now);
        }
        let number = match kept {
            Some(index) => {
                show.tickets[index].put(ModelTicketState::Back);
                index as u64 + 1
            }
            None => {
                show.tickets.push(ModelTicket::new(ask.user));
                show.by_lot += u64::from(is_by_lot);
                let number = show.tickets.len() as u64;
                if show.state != QueueState::Prequeue || show.bundle.is_some() {
                    show.line.push(number);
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
                None => Event::QueueJoined { ticket, user: ask.user },
            },
        );
        if steps {
            self.admit(id);
        }
        Ok(Outcome::Queued { ticket: Box::new(self.ticket_view(id, number)), joined: kept.is_none() })
    }

    pub(super) fn leave(&mut self, ask: &LeaveQueue) -> Result<Outcome, Refusal> {
        let show = self.show(ask.showtime)?;
        let index = show.ticket_of(ask.ticket, ask.user)?;
        match show.tickets[index].at {
            ModelTicketState::Done | ModelTicketState::Missed | ModelTicketState::Expired => {
                return Err(Refusal::TicketOver);
            }
            ModelTicketState::Left => return Ok(Outcome::Done),
            ModelTicketState::InLine
            | ModelTicketState::Back
            | ModelTicketState::Called(_)
            | ModelTicketState::Shopping(_) => {}
        }
        let show = self.show_mut(ask.showtime);
        show.tickets[index].put(ModelTicketState::Left);
        show.calls_again.remove(&ask.ticket.0);
        let is_entrant = match show.sale.method {
            Method::Draw => !show.awaits_beacon || ask.ticket.0 <= show.entrants,
            _ => show.bundle.is_none() && ask.ticket.0 <= show.by_lot,
        };
        if show.is_ahead() && is_entrant {
            show.unplaced.insert(ask.ticket.0);
        }
        self.emit_for(ask.showtime, Event::QueueLeft { ticket: ask.ticket });
        let holds: Vec<HoldId> = self.holds.keys().copied().collect();
        for id in holds {
            let hold = &self.holds[&id];
            if (hold.showtime, hold.ticket, hold.order) == (ask.showtime, Some(ask.ticket), None) {
                self.give_back(id);
            }
        }
        Ok(Outcome::Done)
    }

    pub(super) fn claim(&mut self, ask: &ClaimAdmission) -> Result<Outcome, Refusal> {
        let id = ask.showtime;
        let show = self.show(id)?;
        let index = show.ticket_of(ask.ticket, ask.user)?;
        let at = show.tickets[index].at.clone();
        if show.is_ahead() && matches!(at, ModelTicketState::InLine | ModelTicketState::Back)
            || show.state == QueueState::Closed
        {
            return Err(show.wrong_state());
        }
        let expires_at = match at {
            ModelTicketState::InLine | ModelTicketState::Back => {
                return Err(Refusal::NotCalledYet { ahead: show.ahead(show.place_of(ask.ticket.0).unwrap()) });
            }
            ModelTicketState::Called(_) => {
                let expires_at = self.now + show.sale.admission.session_ttl;
                let heard_at = Some(self.now).filter(|_| self.level >= 3);
                let show = self.show_mut(id);
                show.calls_again.remove(&ask.ticket.0);
                show.tickets[index].put(ModelTicketState::Shopping(expires_at));
                show.tickets[index].heard_at = heard_at;
                show.claimed += 1;
                self.emit_for(id, Event::AdmissionClaimed { ticket: ask.ticket, expires_at });
                expires_at
            }
            ModelTicketState::Shopping(expires_at) => expires_at,
            ModelTicketState::Done | ModelTicketState::Left | ModelTicketState::Missed | ModelTicketState::Expired => {
                return Err(Refusal::TicketOver);
            }
        };
        Ok(Outcome::Claimed { ticket: Box::new(self.ticket_view(id, ask.ticket.0)), expires_at })
    }

    /// Calls as many queue positions as the rate credit and capacity allow.
    pub(super) fn admit(&mut self, id: ShowtimeId) {
        let (now, look_ups) = (self.now, self.bounds.look_ups_per_step);
        let show = self.show_mut(id);
        show.count_credit(now);
        let count = (show.credit / CALL).min(u128::from(show.room())) as usize;
        let mut again = show.back();
        again.truncate(count);
        let rest = (count - again.len()).min(show.waiting().len());
        let called = if rest > 0 { show.next_called(rest, look_ups) } else { Vec::new() };
        show.stepped_at = Some(now);
        let all = again.len() + called.len();
        if all == 0 {
            return;
        }
        let claim_by = now + show.sale.admission.claim_ttl;
        show.steps.push((now, show.pace()));
        show.credit -= all as u128 * CALL;
        show.called += all as u64;
        if show.skips_leavers {
            show.counted_calls.get_or_insert((now, Vec::new())).1.push((now, all as u64));
        }
        for &number in &again {
            let ticket = &mut show.tickets[number as usize - 1];
            ticket.put(ModelTicketState::Called(claim_by));
            ticket.heard_at = Some(now);
            show.calls_again.insert(number, claim_by);
        }
        for place in &called {
            let step = show.steps_made;
            let ticket = show.at_place(*place);
            ticket.put(ModelTicketState::Called(claim_by));
            ticket.step = step;
        }
        let new = called.last().map(|&to| (show.cursor + 1, to));
        if let Some((from, to)) = new {
            show.cursor = to;
            show.steps_made += 1;
            show.calls.push(Call { from, to, claim_by });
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
    pub(super) fn expire_call_again(&mut self, id: ShowtimeId, number: u64) {
        let show = self.show_mut(id);
        show.calls_again.remove(&number);
        show.tickets[number as usize - 1].put(ModelTicketState::Missed);
        show.missed += 1;
        let place = show.line.iter().position(|other| *other == number).unwrap() as u64 + 1;
        self.emit_for(id, Event::ClaimsMissed { from: place, to: place, count: 1 });
    }

    /// Expires the claim window of a batch of called tickets.
    pub(super) fn expire_claims(&mut self, id: ShowtimeId, from: u64) {
        let show = self.show_mut(id);
        let index = show.calls.iter().position(|call| call.from == from).unwrap();
        let to = show.calls.remove(index).to;
        let mut count = 0;
        for place in from..=to {
            let ticket = show.at_place(place);
            if matches!(ticket.at, ModelTicketState::Called(_)) {
                ticket.put(ModelTicketState::Missed);
                count += 1;
            }
        }
        show.missed += count;
        if count > 0 {
            self.emit_for(id, Event::ClaimsMissed { from, to, count });
        }
    }
}
