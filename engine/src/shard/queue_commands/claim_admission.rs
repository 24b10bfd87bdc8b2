//! `ClaimAdmission`: starts the session of a called ticket.

use super::leave_queue::standing_of;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::queue::TicketStanding;
use crate::{ClaimAdmission, Event, Outcome, QueueState, Refusal, TicketId};

impl Shard {
    pub(crate) fn claim_admission(&mut self, args: &ClaimAdmission, events: &mut Events) -> Result<Outcome, Refusal> {
        let showtime = self.showtime(args.showtime)?;
        let standing = standing_of(showtime, args.ticket, args.user)?;
        let has_lost_place = standing == TicketStanding::Waiting && showtime.queue.head.state == QueueState::Closed;
        if standing == TicketStanding::Prequeue || has_lost_place || showtime.has_stopped_turns() {
            return Err(self.wrong_queue_state(args.showtime));
        }
        let (segment, claim_by) = match standing {
            TicketStanding::Prequeue | TicketStanding::Waiting => {
                let place = showtime.queue.public_position(args.ticket, showtime.sale().method).unwrap_or(u64::MAX);
                return Err(Refusal::NotCalledYet { ahead: showtime.queue.ahead(place) });
            }
            TicketStanding::Called { segment, claim_by } => (segment, claim_by),
            TicketStanding::Shopping { until } => {
                let ticket = Box::new(self.ticket_view(showtime, args.ticket));
                return Ok(Outcome::Claimed { ticket, expires_at: until });
            }
            TicketStanding::Done | TicketStanding::Left | TicketStanding::Expired => return Err(Refusal::TicketOver),
        };

        let now = self.state.now;
        let mut expires_at = now + showtime.sale().admission.session_ttl;
        if self.ballot(args.showtime).is_some() {
            // A winner who has a look must not lose the rest of their days.
            expires_at = expires_at.max(claim_by);
        }
        self.remove_recall_deadline(args.showtime, args.ticket, segment, claim_by);
        self.showtime_mut(args.showtime).queue.claim(args.ticket, segment, now, expires_at);
        self.deadlines.insert(expires_at, Due::Session(args.showtime, args.ticket));
        if segment.is_none() {
            self.resume_earlier_turns(TicketId { queue: args.showtime.own_queue(), number: args.ticket });
        }

        events.push(args.showtime, Event::AdmissionClaimed { ticket: args.ticket, expires_at });
        let ticket = Box::new(self.ticket_view(&self.showtimes[&args.showtime], args.ticket));
        Ok(Outcome::Claimed { ticket, expires_at })
    }
}
