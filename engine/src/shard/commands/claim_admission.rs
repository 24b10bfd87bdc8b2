//! `ClaimAdmission`: starts the session of a called ticket.

use super::leave_queue::standing_of;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::queue::TicketStanding;
use crate::{ClaimAdmission, Event, Outcome, QueueState, Refusal};

impl Shard {
    pub(crate) fn claim_admission(&mut self, ask: &ClaimAdmission, events: &mut Events) -> Result<Outcome, Refusal> {
        let showtime = self.showtime(ask.showtime)?;
        let standing = standing_of(showtime, ask.ticket, ask.user)?;
        if matches!(standing, TicketStanding::Prequeue) || showtime.queue.head.state == QueueState::Closed {
            return Err(self.wrong_queue_state(ask.showtime));
        }
        let (segment, claim_by) = match standing {
            TicketStanding::Prequeue | TicketStanding::Waiting => {
                let place = showtime.queue.public_place(ask.ticket, showtime.sale().method).unwrap_or(u64::MAX);
                return Err(Refusal::NotCalledYet { ahead: showtime.queue.ahead(place) });
            }
            TicketStanding::Called { segment, claim_by } => (segment, claim_by),
            TicketStanding::Shopping { until } => {
                let ticket = Box::new(self.ticket_view(showtime, ask.ticket));
                return Ok(Outcome::Claimed { ticket, expires_at: until });
            }
            TicketStanding::Done | TicketStanding::Left | TicketStanding::Expired => return Err(Refusal::TicketOver),
        };

        let now = self.state.now;
        let expires_at = now + showtime.sale().admission.session_ttl;
        self.end_call_again(ask.showtime, ask.ticket, segment, claim_by);
        self.showtime_mut(ask.showtime).queue.claim(ask.ticket, segment, now, expires_at);
        self.deadlines.insert(expires_at, Due::Session(ask.showtime, ask.ticket));

        events.push(ask.showtime, Event::AdmissionClaimed { ticket: ask.ticket, expires_at });
        let ticket = Box::new(self.ticket_view(&self.showtimes[&ask.showtime], ask.ticket));
        Ok(Outcome::Claimed { ticket, expires_at })
    }
}
