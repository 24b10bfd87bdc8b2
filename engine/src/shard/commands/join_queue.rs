//! `JoinQueue`: takes a ticket in the line.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::{Event, JoinQueue, Method, Outcome, QueueState, Refusal};

impl Shard {
    pub(crate) fn join_queue(&mut self, ask: &JoinQueue, events: &mut Events) -> Result<Outcome, Refusal> {
        self.join_line(ask, false, events)
    }

    /// The same. `passes` says that the buyer passes the gate of the sale with this command.
    pub(crate) fn join_line(&mut self, ask: &JoinQueue, passes: bool, events: &mut Events) -> Result<Outcome, Refusal> {
        let showtime = self.showtime(ask.showtime)?;
        match showtime.sale().method {
            Method::Draw | Method::Fifo => {}
            Method::Passthrough => return Err(Refusal::NoLine),
            Method::Reject => return Err(Refusal::SaleRejects),
        }
        let before = showtime.line.ticket_of(ask.user);
        let rules = self.state.rules();
        let comes_again = before.is_some_and(|number| rules.may_rejoin && showtime.line.standing(number).is_over());
        let keeps_place = before.filter(|&number| rules.keeps_missed_places && showtime.line.has_missed_call(number));
        if let Some(number) = before.filter(|_| !comes_again) {
            return Ok(Outcome::Queued { ticket: Box::new(self.ticket_view(showtime, number)), joined: false });
        }
        if matches!(showtime.line.head.state, QueueState::Scheduled | QueueState::Closed) {
            return Err(self.wrong_queue_state(ask.showtime));
        }
        if keeps_place.is_none() && showtime.line.head.joined >= self.state.limits.tickets_max {
            return Err(Refusal::QueueFull);
        }
        if !passes && keeps_place.is_none() {
            self.check_gate(ask.showtime, ask.user)?;
        }
        self.check_one_place(ask.user, |other| showtime.has_place(other))?;
        let (max, taken) = (showtime.sale().seats_per_buyer_max, self.taken_by_family(showtime, ask.user));
        if comes_again && taken >= max {
            return Err(Refusal::BuyerLimit { max, taken });
        }

        let now = self.state.now;
        let is_drawn = showtime.sale().method == Method::Draw || showtime.joins_by_lot(self.state.rules());
        let line = &mut self.showtime_mut(ask.showtime).line;
        let ticket = match keeps_place {
            Some(ticket) => {
                line.come_back(ticket, now);
                events.push(ask.showtime, Event::QueueReturned { ticket });
                ticket
            }
            None => {
                let ticket = line.join(ask.user, is_drawn, now);
                events.push(ask.showtime, Event::QueueJoined { ticket, user: ask.user });
                ticket
            }
        };
        self.schedule_step(ask.showtime);

        // If nobody waits and there is room, the reply shows the ticket as called already.
        self.admit_if_due(ask.showtime, events);
        let ticket = self.ticket_view(&self.showtimes[&ask.showtime], ticket);
        Ok(Outcome::Queued { ticket: Box::new(ticket), joined: keeps_place.is_none() })
    }
}
