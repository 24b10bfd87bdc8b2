//! The queue: joining, admission and leaving.

use super::service::QueueService;
use crate::cache::Queue;
use crate::common::error::{ServiceError, no_such_showtime, no_such_ticket};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::{Caller, Grant, PlaceGrant};
use futures::FutureExt;
use std::sync::Arc;
use vestibule_engine::{
    ClaimAdmission, ExtendSession, GetTicket, KeepsPlace, LeaveQueue, Millis, Outcome, QueueId, SaleStatus,
    ShardCommand, ShowtimeId, TicketId, TicketState, TicketView, Timestamp,
};

/// A new or existing queue ticket.
pub(crate) struct QueueJoinResult {
    pub(crate) ticket: Box<TicketView>,
    /// Whether the ticket is new.
    pub(crate) joined: bool,
}

impl QueueService {
    /// Adds the caller to the queue, or returns their existing queue ticket.
    pub(crate) async fn join_queue(
        &self,
        caller: Caller,
        showtime: ShowtimeId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<QueueJoinResult>, ServiceError> {
        let user = caller.buyer()?;
        if !caller.covers_showtime(showtime) {
            return Err(ServiceError::WrongToken("this token is for another queue"));
        }
        self.ctx.cache.check_group(showtime.group(), no_such_showtime).await?;
        let _in_flight = self.joins.wait().await;
        let applied = if caller.has_credentials() {
            // An account or a shop may qualify the buyer for a restricted sale.
            self.qualify_and_join(caller, showtime, key).boxed().await?
        } else {
            let command = self.signals.join_command(caller, showtime, user, None).await;
            let request = key.request_id(&*self.ctx.ids, user);
            self.ctx.cluster.shard(showtime.group(), request, command).await?
        };
        let written = applied.into_write_result(None, |outcome| match outcome {
            Outcome::Queued { ticket, joined } => Ok(QueueJoinResult { ticket, joined }),
            other => Err(other),
        })?;

        let ticket = &written.value.ticket;
        self.presence.record_ticket(ticket);
        self.ctx.cache.record_ticket_change(ticket.id(), written.index);
        Ok(written)
    }

    /// The queue that a showtime uses, with its gate: that of the current round for a tour's date.
    pub(crate) async fn queue_of(&self, id: ShowtimeId) -> Result<QueueId, ServiceError> {
        if id.tour().is_none() || id.is_round() {
            return Ok(id.own_queue());
        }
        Ok(self.ctx.cache.showtime(id).await?.status().await?.queue())
    }

    /// The [end](Queue::ends_at) of a queue, or 0 if the queue cannot be loaded.
    pub(crate) async fn queue_end(&self, id: QueueId) -> Timestamp {
        self.ctx.cache.queue(id).await.map_or(Timestamp::default(), |queue| queue.ends_at())
    }

    /// Returns the grant for a link that opens the caller's queue position, holds and orders in one showtime on another
    /// device.
    pub(crate) async fn share_queue_ticket(
        &self,
        caller: Caller,
        ticket: TicketId,
    ) -> Result<PlaceGrant, ServiceError> {
        let ticket = self.get_queue_ticket(caller, ticket).await?;
        let queue = self.ctx.cache.queue(ticket.queue).await?;
        self.queue_position_grant(caller, &ticket, &queue)
    }

    /// Like `share_queue_ticket`, for an already loaded ticket of the caller.
    pub(crate) fn queue_position_grant(
        &self,
        caller: Caller,
        ticket: &TicketView,
        queue: &Queue,
    ) -> Result<PlaceGrant, ServiceError> {
        // The caller must already be allowed to buy: a token must not be exchanged for a more privileged one.
        if !matches!(caller.grant, Grant::Access { .. } | Grant::DeviceLink { .. }) {
            return Err(ServiceError::WrongToken("an access token is required"));
        }
        let id = ticket.id();
        let position = self.ctx.cache.ticket_log_index(id);
        let starts_at = queue.ends_at();
        Ok(PlaceGrant { owner: caller, ticket: id, position, starts_at })
    }

    /// Reads the caller's queue ticket from any replica that has applied the latest change seen by this gateway.
    pub(crate) async fn get_queue_ticket(&self, caller: Caller, ticket: TicketId) -> Result<TicketView, ServiceError> {
        let user = caller.holder_of(ticket)?;
        self.ctx.cache.check_group(ticket.queue.group(), no_such_ticket).await?;
        let joined_at = match caller.grant {
            Grant::Ticket { log_index: position, .. } | Grant::DeviceLink { log_index: position, .. } => position,
            Grant::Access { .. } | Grant::Admission { .. } => 0,
        };
        let index = joined_at.max(self.ctx.cache.ticket_log_index(ticket));
        let found = self
            .ctx
            .cluster
            .find(GetTicket { showtime: ticket.queue.showtime(), number: ticket.number }, index)
            .await?;
        let ticket = found.filter(|ticket| ticket.user == user).ok_or_else(no_such_ticket)?;
        self.presence.record_ticket(&ticket);
        Ok(ticket)
    }

    /// Admits a caller whose queue ticket was called. Returns the deadline for choosing seats.
    pub(crate) async fn claim_admission(
        &self,
        caller: Caller,
        ticket: TicketId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<Timestamp>, ServiceError> {
        let showtime = ticket.queue.showtime();
        let number = ticket.number;
        let user = caller.holder_of(ticket)?;
        self.send_admission_command(
            caller,
            ticket,
            key,
            ShardCommand::ClaimAdmission(ClaimAdmission { showtime, user, ticket: number }),
        )
        .await
    }

    /// Gives an admitted caller more time to choose seats.
    pub(crate) async fn extend_session(
        &self,
        caller: Caller,
        ticket: TicketId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<Timestamp>, ServiceError> {
        let showtime = ticket.queue.showtime();
        let number = ticket.number;
        let user = caller.holder_of(ticket)?;
        self.send_admission_command(
            caller,
            ticket,
            key,
            ShardCommand::ExtendSession(ExtendSession { showtime, user, ticket: number }),
        )
        .await
    }

    /// Sends a command that starts or extends an admission, and returns the expiry time.
    async fn send_admission_command(
        &self,
        caller: Caller,
        ticket: TicketId,
        key: &IdempotencyKey,
        command: ShardCommand,
    ) -> Result<WriteResult<Timestamp>, ServiceError> {
        let showtime = ticket.queue.showtime();
        let user = caller.holder_of(ticket)?;
        self.ctx.cache.check_group(showtime.group(), no_such_ticket).await?;
        let applied = self.ctx.cluster.shard(showtime.group(), key.request_id(&*self.ctx.ids, user), command).await?;
        self.ctx.cache.record_ticket_change(ticket, applied.position.index);
        let written = applied.into_write_result(None, |outcome| match outcome {
            Outcome::Claimed { ticket, expires_at } => Ok((ticket, expires_at)),
            other => Err(other),
        })?;
        self.presence.record_ticket(&written.value.0);
        Ok(written.map(|(_, expires_at)| expires_at))
    }

    /// Gives up the caller's queue position.
    pub(crate) async fn leave_queue(
        &self,
        caller: Caller,
        ticket: TicketId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        let showtime = ticket.queue.showtime();
        let number = ticket.number;
        let user = caller.holder_of(ticket)?;
        self.ctx.cache.check_group(showtime.group(), no_such_ticket).await?;
        let command = ShardCommand::LeaveQueue(LeaveQueue { showtime, user, ticket: number });
        let applied = self.ctx.cluster.shard(showtime.group(), key.request_id(&*self.ctx.ids, user), command).await?;
        self.ctx.cache.record_ticket_change(ticket, applied.position.index);
        applied.into_write_result(None, |_| Ok(()))
    }

    /// Whether a queue ticket missed its call but keeps its position. Ownership must already have been checked.
    pub(crate) async fn keeps_queue_position(&self, ticket: TicketId) -> Result<bool, ServiceError> {
        Ok(self.ctx.cluster.read(KeepsPlace { showtime: ticket.queue.showtime(), number: ticket.number }).await?)
    }

    /// For a pre-queue ticket, the time until the sale opens. The ticket's state does not change before then.
    pub(crate) async fn time_until_opening(&self, ticket: &TicketView) -> Option<Millis> {
        if ticket.state != TicketState::Prequeue {
            return None;
        }
        let queue = self.ctx.cache.queue(ticket.queue).await.ok()?;
        let opens_at = match queue.opens_at() {
            Some(opens_at) => opens_at,
            None => queue.status().await.ok()?.view.sale.opens_at?,
        };
        Some(opens_at - self.ctx.clock.now())
    }

    /// The cached status of the sale in which a ticket waits. `None` in any other state, or if the status is unavailable.
    pub(crate) async fn sale_while_waiting(&self, ticket: &TicketView) -> Option<Arc<SaleStatus>> {
        if ticket.state != TicketState::Waiting {
            return None;
        }
        let queue = self.ctx.cache.queue(ticket.queue).await.ok()?;
        Some(queue.status().await.ok()?.sale)
    }
}
