//! The sessions of a room's admitted visitors.

use super::room::Room;
use super::service::RoomService;
use crate::cache::Queue;
use crate::common::error::{ServiceError, no_such_ticket};
use vestibule_engine::{GetTicket, LeaveQueue, Refusal, ShardCommand, TicketId, TicketView};

impl RoomService {
    /// Records in memory that an admitted visitor is active. The next presence report restarts their idle timeout.
    pub(crate) fn record_activity(&self, ticket: TicketId) {
        self.queue.presence.record_admitted(ticket);
    }

    /// Records that a proxy guards the room's site, so that a visitor without requests can be taken for idle.
    pub(crate) fn record_proxy(&self, room: &Room) {
        if let Some(Queue::Run(run)) = self.ctx.cache.cached_queue(room.record.run.own_queue()) {
            run.record_proxy();
        }
    }

    pub(super) async fn read_ticket(
        &self,
        TicketId { queue, number }: TicketId,
        index_min: u64,
    ) -> Result<TicketView, ServiceError> {
        self.ctx
            .cluster
            .find(GetTicket { showtime: queue.showtime(), number }, index_min)
            .await?
            .ok_or_else(no_such_ticket)
    }

    /// Ends a session, so that the next visitor is admitted. The caller must have checked who asks. Idempotent.
    pub(crate) async fn end_session(&self, ticket: TicketId) -> Result<(), ServiceError> {
        let showtime = ticket.queue.showtime();
        let number = ticket.number;
        let user = self.read_ticket(ticket, 0).await?.user;
        let command = ShardCommand::LeaveQueue(LeaveQueue { showtime, user, ticket: number });
        let applied = self.ctx.cluster.shard_idempotent(showtime.group(), command).await?;
        self.ctx.cache.record_ticket_change(ticket, applied.position.index);
        if applied.result != Err(Refusal::TicketOver) {
            applied.outcome()?;
        }
        Ok(())
    }
}
