//! Model of buyer presence, seat availability for the queue, and outages.

use super::show::{ModelTicketState, Show};
use super::{Model, bounds, size};
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_inside(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::ReportPresence(ask) => self.report_presence(ask),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// Counts the seats available to the queue, and the admitted buyers with holds.
    pub(super) fn look_at_seats(&mut self) {
        if self.level < 3 {
            return;
        }
        let now = self.now;
        for id in self.shows.keys().copied().collect::<Vec<_>>() {
            let held: Vec<&super::ModelHold> = self.holds.values().filter(|hold| hold.showtime == id).collect();
            let sold = self.orders.iter().filter(|order| order.showtime == id && order.state == OrderState::Completed);
            let taken: u32 =
                held.iter().map(|hold| size(&hold.places)).chain(sold.map(|order| size(&order.places))).sum();
            let with_tickets: Vec<u64> = held.iter().filter_map(|hold| hold.ticket).map(|ticket| ticket.0).collect();

            let show = &self.shows[&id];
            let areas: u32 = (0..show.created.seat_map.areas.len())
                .map(|area| self.area_size(id, AreaId(area as u16)).on_sale())
                .sum();
            let is_free = |seat: &&SeatId| !held.iter().any(|hold| hold.places.seats.contains(seat));
            let blocked = |is_wanted: fn(&Option<String>) -> bool| {
                let blocks = show.blocks.iter().filter(|block| is_wanted(&block.channel));
                blocks.flat_map(|block| &block.seats).filter(is_free).count() as u32
            };
            let available = show.layout.spots.len() as u32 + areas - taken - blocked(|_| true);
            let behind_codes = blocked(|channel| channel.is_some());
            let show = self.show_mut(id);
            show.sells_openly |= available > 0 && show.state == QueueState::Open;
            show.free = u64::from(if available > 0 || show.sells_openly { available } else { behind_codes });
            for (ticket, number) in show.tickets.iter_mut().zip(1..) {
                ticket.is_holding =
                    matches!(ticket.at, ModelTicketState::Shopping(_)) && with_tickets.contains(&number);
                if ticket.is_holding && ticket.is_gone {
                    (ticket.is_gone, ticket.heard_at) = (false, Some(now));
                }
            }
        }
    }

    /// Applies a gateway's presence report.
    pub(super) fn report_presence(&mut self, ask: &ReportPresence) -> Result<Outcome, Refusal> {
        if ask.heard.len() > 10_000 {
            return Err(bounds("heard", format!("{} tickets are more than 10000", ask.heard.len())));
        }
        self.show(ask.showtime)?;
        let (now, is_noted) = (self.now, self.level >= 3);
        let show = self.show_mut(ask.showtime);
        for number in ask.heard.iter().filter(|_| is_noted) {
            let ticket = show.tickets.get_mut((number.0 as usize).wrapping_sub(1));
            if let Some(ticket) = ticket.filter(|ticket| ticket.is_inside()) {
                (ticket.is_gone, ticket.heard_at) = (false, Some(now));
            }
        }
        if show.reports.last().is_some_and(|last| now.0 - last.0 > 45_000) {
            show.marks.clear();
        }
        show.reports.push(now);
        if show.marks.last().is_none_or(|mark| now.0 - mark.0.0 >= 5_000) {
            show.marks.push((now, show.steps_made));
        }
        // A buyer counts as gone only if inactive since before a report that is at least a minute old.
        let Some(&(at, steps)) = show.marks.iter().rfind(|mark| mark.0.0 + 60_000 <= now.0) else {
            return Ok(Outcome::Done);
        };
        for ticket in show.tickets.iter_mut().filter(|ticket| ticket.is_inside() && !ticket.is_holding) {
            let was_called_before = matches!(ticket.at, ModelTicketState::Called(_)) && ticket.step < steps;
            ticket.is_gone |= ticket.heard_at.map_or(was_called_before, |heard_at| heard_at <= at);
        }
        Ok(Outcome::Done)
    }

    /// Extends buyers' deadlines if a timer is 5 s overdue.
    pub(super) fn bridge_outage(&mut self) {
        let Some(first) = self.next_due().filter(|_| self.level >= 3) else { return };
        if self.now.0 < first.0 + 5_000 {
            return;
        }
        self.stand_still(None, first);
    }

    /// Preserves the holds of a manually closed queue. Returns whether the queue was closed manually.
    pub(super) fn is_kept_still(&mut self, id: ShowtimeId) -> bool {
        let show = &self.shows[&id];
        let is_still = show.still_since.is_some() && show.sale.closes_at.is_none_or(|at| self.now < at);
        if is_still {
            self.stand_still(Some(id), self.now);
        }
        is_still
    }

    /// Extends buyers' deadlines in one showtime, or in all, after a pause.
    pub(super) fn stand_still(&mut self, only: Option<ShowtimeId>, since: Timestamp) {
        let (by, earliest, now) = (self.now - since, self.now + Millis(30_000), self.now);
        let later = |at: Timestamp| (at + by).max(earliest);
        let is_wanted = |id: ShowtimeId| only.is_none_or(|only| only == id);
        let mut count = 0;
        for hold in self.holds.values_mut().filter(|hold| is_wanted(hold.showtime)) {
            hold.expires_at = later(hold.expires_at);
            hold.held_at = (hold.held_at + by).min(now);
            count += 1;
            if let Some(order) = hold.order {
                self.orders[order.counter() as usize - 1].pay_by = hold.expires_at;
            }
        }
        for (&id, show) in &mut self.shows {
            if is_wanted(id) && show.still_since.is_none() {
                count += show.move_ends(later);
            }
        }
        if count > 0 {
            self.emit(only, Event::DeadlinesMoved { by, earliest });
        }
    }
}

impl Show {
    /// Moves the deadlines of calls and sessions, and returns their count.
    pub(super) fn move_ends(&mut self, to: impl Fn(Timestamp) -> Timestamp) -> usize {
        let calls = self.calls.iter_mut().map(|call| &mut call.claim_by).chain(self.calls_again.values_mut());
        let sessions = self.tickets.iter_mut().filter_map(|ticket| match &mut ticket.at {
            ModelTicketState::Shopping(at) => Some(at),
            _ => None,
        });
        let mut count = 0;
        for at in calls.chain(sessions) {
            *at = to(*at);
            count += 1;
        }
        self.follow_calls();
        count
    }

    /// Updates the claim deadlines of called tickets.
    fn follow_calls(&mut self) {
        for call in self.calls.clone() {
            for place in call.from..=call.to {
                if let ModelTicketState::Called(at) = &mut self.at_place(place).at {
                    *at = call.claim_by;
                }
            }
        }
        for (number, claim_by) in self.calls_again.clone() {
            self.tickets[number as usize - 1].at = ModelTicketState::Called(claim_by);
        }
    }
}
