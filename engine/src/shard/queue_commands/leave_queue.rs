//! `LeaveQueue`: abandons a queue ticket.
//!
//! Leaving releases the buyer's holds that have no order.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::queue::TicketStanding;
use crate::shard::showtime::Showtime;
use crate::{Event, HoldId, LeaveQueue, Outcome, Refusal, TicketId, TicketNumber, UserId};

/// The state of a queue ticket. Refuses unless `user` owns the ticket.
pub(crate) fn standing_of(showtime: &Showtime, ticket: TicketNumber, user: UserId) -> Result<TicketStanding, Refusal> {
    match showtime.queue.owner(ticket) {
        Some(owner) if owner == user => Ok(showtime.queue.standing(ticket)),
        _ => Err(Refusal::NoSuchTicket),
    }
}

impl Shard {
    pub(crate) fn leave_queue(&mut self, args: &LeaveQueue, events: &mut Events) -> Result<Outcome, Refusal> {
        let showtime = self.showtime(args.showtime)?;
        let standing = standing_of(showtime, args.ticket, args.user)?;
        match standing {
            TicketStanding::Done | TicketStanding::Expired => return Err(Refusal::TicketOver),
            TicketStanding::Left => return Ok(Outcome::Done),
            TicketStanding::Prequeue
            | TicketStanding::Waiting
            | TicketStanding::Called { .. }
            | TicketStanding::Shopping { .. } => {}
        }

        let holds = self.holds_of_ticket(TicketId { queue: args.showtime.own_queue(), number: args.ticket });
        let mut holds: Vec<HoldId> = holds.filter(|(_, hold)| hold.order.is_none()).map(|(id, _)| id).collect();
        holds.sort_unstable();
        if let TicketStanding::Called { segment, claim_by } = standing {
            self.remove_recall_deadline(args.showtime, args.ticket, segment, claim_by);
        }
        if let Some(until) = self.showtime_mut(args.showtime).queue.leave(args.ticket) {
            self.remove_admission_deadline(args.showtime, until, Due::Session(args.showtime, args.ticket));
            self.showtime_mut(args.showtime).session_extensions.remove(args.ticket.0);
        }
        events.push(args.showtime, Event::QueueLeft { ticket: args.ticket });
        for id in holds {
            self.release_unordered_hold(id, events);
        }
        self.schedule_step(args.showtime);
        Ok(Outcome::Done)
    }
}
