//! `JoinQueue`: issues a queue ticket.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::{Denial, Event, JoinQueue, Method, Outcome, QueueId, QueueState, Refusal, TicketId, UserId};

impl Shard {
    pub(crate) fn join_queue(&mut self, args: &JoinQueue, events: &mut Events) -> Result<Outcome, Refusal> {
        self.enqueue_buyer(self.queue_of(args.showtime), args.user, false, events)
    }

    /// Joins the queue. `passes_gate` is true if this command also takes the buyer through the sale's gate.
    pub(crate) fn enqueue_buyer(
        &mut self,
        queue: QueueId,
        user: UserId,
        passes_gate: bool,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let id = queue.showtime();
        let showtime = self.showtime(id)?;
        self.require_not_barred(id, user)?;
        match showtime.sale().method {
            Method::Draw | Method::Fifo => {}
            Method::Passthrough => return Err(Refusal::NoLine),
            Method::Reject => return Err(Refusal::SaleRejects),
        }
        let rules = self.state.rules();
        let is_drawn_ballot = self.is_drawn_ballot(showtime);
        let previous_ticket = showtime.queue.ticket_of(user);
        if let Some(number) = previous_ticket {
            let may_rejoin = rules.may_rejoin && !is_drawn_ballot && showtime.queue.standing(number).is_over();
            if !may_rejoin {
                return Ok(Outcome::Queued { ticket: Box::new(self.ticket_view(showtime, number)), joined: false });
            }
        }
        let is_rejoining = previous_ticket.is_some();
        // A buyer who missed the call keeps their ticket. Everybody else gets a new one.
        let missed_ticket =
            previous_ticket.filter(|&number| rules.keeps_missed_places && showtime.queue.has_missed_call(number));
        let needs_new_ticket = missed_ticket.is_none();

        if matches!(showtime.queue.head.state, QueueState::Scheduled | QueueState::Closed) {
            return Err(self.wrong_queue_state(id));
        }
        if is_drawn_ballot {
            return Err(Denial::BallotDrawn.into());
        }
        self.require_ballot_dates(id)?;
        if needs_new_ticket && showtime.queue.head.joined >= self.state.limits.tickets_max {
            return Err(Refusal::QueueFull);
        }
        if !passes_gate && (needs_new_ticket || self.has_revoked_code(queue, user)) {
            self.check_gate(queue, user)?;
        }
        self.require_single_position(user, |other| showtime.has_active_ticket(other))?;
        self.check_tour_limit(id, user, 1, 0)?;
        if is_rejoining {
            self.check_buyer_limit(showtime, user, 1, 0)?;
        }

        // Mutate and emit events.
        let now = self.state.now;
        let is_drawn = showtime.sale().method == Method::Draw || showtime.accepts_lottery_entrants(rules);
        let earlier = if is_rejoining { showtime.queue.latest_ticket_of(user) } else { None };
        let ticket = match missed_ticket {
            Some(ticket) => {
                self.showtime_mut(id).queue.requeue_after_missed_call(ticket, now);
                events.push(id, Event::QueueReturned { ticket });
                ticket
            }
            None => {
                let ticket = self.showtime_mut(id).queue.join(user, is_drawn, now);
                if let Some(earlier) = earlier {
                    self.record_earlier_ticket(TicketId { queue, number: ticket }, earlier);
                }
                events.push(id, Event::QueueJoined { ticket, user });
                self.confirm_entry(id, ticket, events);
                ticket
            }
        };
        self.schedule_step(id);

        // If nobody waits and there is room, the reply shows the ticket as called already.
        self.admit_if_due(id, events);
        let ticket = self.ticket_view(&self.showtimes[&id], ticket);
        Ok(Outcome::Queued { ticket: Box::new(ticket), joined: needs_new_ticket })
    }
}
