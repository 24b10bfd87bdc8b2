//! Model of buyer presence, seat availability for the queue, and outages.

use super::Model;
use super::show::{ModelShowtime, ModelTicketState};
use super::validation::bounds;
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_presence(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::ReportPresence(args) => self.report_presence(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// Counts the seats available to the queue, and the admitted buyers with holds.
    pub(super) fn recount_availability(&mut self) {
        let now = self.now;
        // A round's id is lower than those of its dates, whose seats it sums.
        for id in self.shows.keys().rev().copied().collect::<Vec<_>>() {
            let of_queue = self.holds.iter().filter(|(hold, it)| self.queue_of_hold(**hold, it.showtime) == id);
            let with_tickets: Vec<u64> = of_queue.filter_map(|(_, hold)| hold.ticket).map(|ticket| ticket.0).collect();
            let is_on_public_sale = self.has_free_places(id) && self.shows[&id].state == QueueState::Open;
            self.show_mut(id).had_public_sale |= is_on_public_sale;
            let free = self.callable(id);
            let show = self.show_mut(id);
            show.free = free;
            for (ticket, number) in show.tickets.iter_mut().zip(1..) {
                ticket.is_holding =
                    matches!(ticket.at, ModelTicketState::Shopping(_)) && with_tickets.contains(&number);
                if ticket.is_holding && ticket.is_idle {
                    ticket.is_idle = false;
                    ticket.last_active_at = Some(now);
                }
            }
            self.reserve_seats_for_winners(id);
        }
    }

    /// Applies a gateway's presence report.
    pub(super) fn report_presence(&mut self, args: &ReportPresence) -> Result<Outcome, Refusal> {
        if args.heard.len() > 10_000 {
            return Err(bounds("heard", format!("{} tickets are more than 10000", args.heard.len())));
        }
        self.show(args.showtime)?;
        let usual = (!self.ballots.contains_key(&args.showtime)).then_some(Millis(60_000));
        let idle_timeout = self.runs.get(&args.showtime).map_or(usual, |run| run.idle_timeout);
        let now = self.now;
        let show = self.show_mut(args.showtime);
        for number in args.heard.iter() {
            let ticket = show.tickets.get_mut((number.0 as usize).wrapping_sub(1));
            if let Some(ticket) = ticket.filter(|ticket| ticket.is_admitted()) {
                ticket.is_idle = false;
                ticket.last_active_at = Some(now);
            }
        }
        let Some(idle_timeout) = idle_timeout else { return Ok(Outcome::Done) };
        if show.reports.last().is_some_and(|last| now.0 - last.0 > 45_000) {
            show.presence_samples.clear();
        }
        show.reports.push(now);
        if show.presence_samples.last().is_none_or(|mark| now.0 - mark.0.0 >= 5_000) {
            show.presence_samples.push((now, show.steps_made));
        }
        // A buyer counts as gone only if inactive since before a report that is as old as the idle timeout.
        let Some(&(at, steps)) = show.presence_samples.iter().rfind(|mark| mark.0.0 + idle_timeout.0 <= now.0) else {
            return Ok(Outcome::Done);
        };
        for ticket in show.tickets.iter_mut().filter(|ticket| ticket.is_admitted() && !ticket.is_holding) {
            let was_called_before = matches!(ticket.at, ModelTicketState::Called(_)) && ticket.step < steps;
            ticket.is_idle |= ticket.last_active_at.map_or(was_called_before, |heard_at| heard_at <= at);
        }
        Ok(Outcome::Done)
    }

    /// Extends buyers' deadlines if a timer is 5 s overdue.
    pub(super) fn compensate_for_outage(&mut self) {
        let Some(first) = self.next_due() else { return };
        if self.now.0 < first.0.saturating_add(5_000) {
            return;
        }
        self.extend_deadlines(None, first);
    }

    /// Preserves the holds of a manually closed queue. Returns whether the queue was closed manually.
    pub(super) fn preserve_holds_if_closed(&mut self, id: ShowtimeId) -> bool {
        let show = &self.shows[&id];
        let is_still = show.deadlines_paused_at.is_some() && show.sale.closes_at.is_none_or(|at| self.now < at);
        if is_still {
            self.extend_deadlines(Some(id), self.now);
        }
        is_still
    }

    /// Extends buyers' deadlines in one showtime, or in all, after a pause.
    pub(super) fn extend_deadlines(&mut self, only: Option<ShowtimeId>, since: Timestamp) {
        let by = self.now - since;
        let earliest = self.now + Millis(30_000);
        let now = self.now;
        let later = |at: Timestamp| (at + by).max(earliest);
        let is_wanted = |id: ShowtimeId| only.is_none_or(|only| only == id);
        let mut count = 0;
        for hold in self.holds.values_mut().filter(|hold| is_wanted(hold.showtime)) {
            hold.expires_at = later(hold.expires_at);
            hold.held_at = (hold.held_at + by).min(now);
            count += 1;
            if let Some(order) = hold.order {
                self.orders.iter_mut().find(|it| it.order == order).unwrap().pay_by = hold.expires_at;
            }
        }
        for (&id, show) in &mut self.shows {
            if is_wanted(id) && show.deadlines_paused_at.is_none() {
                count += show.shift_deadlines(later);
            }
        }
        if count > 0 {
            self.emit(only, Event::DeadlinesMoved { by, earliest });
        }
    }
}

impl ModelShowtime {
    /// Moves the deadlines of calls and sessions, and returns their count.
    pub(super) fn shift_deadlines(&mut self, to: impl Fn(Timestamp) -> Timestamp) -> usize {
        let calls = self.calls.iter_mut().map(|call| &mut call.claim_by).chain(self.repeat_calls.values_mut());
        let sessions = self.tickets.iter_mut().filter_map(|ticket| match &mut ticket.at {
            ModelTicketState::Shopping(at) => Some(at),
            _ => None,
        });
        let mut count = 0;
        for at in calls.chain(sessions) {
            *at = to(*at);
            count += 1;
        }
        self.sync_claim_deadlines();
        count
    }

    /// Updates the claim deadlines of called tickets.
    pub(super) fn sync_claim_deadlines(&mut self) {
        for call in self.calls.clone() {
            for place in call.from..=call.to {
                if let ModelTicketState::Called(at) = &mut self.ticket_at_position(place).at {
                    *at = call.claim_by;
                }
            }
        }
        for (number, claim_by) in self.repeat_calls.clone() {
            self.tickets[number as usize - 1].at = ModelTicketState::Called(claim_by);
        }
    }
}
