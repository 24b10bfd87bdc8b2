//! The sessions of a room's admitted visitors.

use super::service::RoomService;
use crate::common::error::{ServiceError, no_such_ticket};
use vestibule_engine::{LeaveQueue, Refusal, ShardAnswer, ShardCommand, ShardQuery, TicketId};

impl RoomService {
    /// Records in memory that an admitted visitor is active. The next presence report restarts their idle timeout.
    pub(crate) fn record_activity(&self, ticket: TicketId) {
        self.queue.presence.record_admitted(ticket);
    }

    /// Ends a session, so that the next visitor is admitted. The caller must have checked who asks. Idempotent.
    pub(crate) async fn end_session(&self, ticket: TicketId) -> Result<(), ServiceError> {
        let TicketId { showtime, number } = ticket;
        let query = ShardQuery::Ticket { showtime, number };
        let pick = |answer| if let ShardAnswer::Ticket(ticket) = answer { ticket } else { None };
        let found = self.ctx.cluster.find_in_shard(showtime.group(), &query, 0, pick).await?;
        let user = found.ok_or_else(no_such_ticket)?.0.user;
        let command = ShardCommand::LeaveQueue(LeaveQueue { showtime, user, ticket: number });
        let applied = self.ctx.cluster.shard_idempotent(showtime.group(), command).await?;
        self.ctx.cache.record_ticket_change(ticket, applied.position.index);
        if applied.result != Err(Refusal::TicketOver) {
            applied.outcome()?;
        }
        Ok(())
    }
}
