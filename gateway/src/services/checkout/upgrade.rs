//! Holds and orders while the cluster's level is too low for their current commands.

use super::service::CheckoutService;
use crate::common::error::ServiceError;
use vestibule_cluster::{Applied, CallError, Consistency};
use vestibule_engine::{
    CreateOrder, HoldWithLatestTicket, Refusal, RequestId, ShardAnswer, ShardCommand, ShardQuery, ShowtimeId,
    TicketNumber, UserId,
};

/// The reply to `CreateOrder` or to one of the commands that came before it.
pub(super) struct OrderReply {
    pub(super) applied: Applied,
    /// False only for a cluster that cannot store a buyer's name yet.
    pub(super) keeps_name: bool,
    /// False for the older commands, after which the language needs a command of its own.
    pub(super) keeps_language: bool,
}

impl CheckoutService {
    /// Looks up the buyer's ticket, and sends `HoldSeats`.
    pub(super) async fn send_hold_below_level_4(
        &self,
        hold: HoldWithLatestTicket,
        request: RequestId,
        has_tried_new_command: bool,
    ) -> Result<Applied, ServiceError> {
        let cluster = &self.ctx.cluster;
        let group = hold.showtime.group();
        let ticket = self.latest_ticket_number(hold.user, hold.showtime).await?;
        let applied = cluster.shard(group, request, ShardCommand::HoldSeats(hold.clone().with_ticket(ticket))).await?;
        if has_tried_new_command || applied.result != Err(Refusal::RequestIdReused) {
            return Ok(applied);
        }
        // A gateway that already knows of an upgrade may have used this key with the new command.
        match cluster.shard(group, request, ShardCommand::HoldWithLatestTicket(hold)).await {
            Err(CallError::Upgrading) => Ok(applied),
            replayed => Ok(replayed?),
        }
    }

    /// The number of the user's newest ticket.
    async fn latest_ticket_number(
        &self,
        user: UserId,
        showtime: ShowtimeId,
    ) -> Result<Option<TicketNumber>, ServiceError> {
        let query = ShardQuery::TicketOf { showtime, user };
        match self.ctx.cluster.ask_shard(showtime.group(), &query, Consistency::Linearizable).await? {
            (ShardAnswer::Ticket(ticket), _) => Ok(ticket.map(|ticket| ticket.number)),
            _ => Err(ServiceError::internal("unexpected response to the ticket query")),
        }
    }

    /// Places an order without its language and without the payment of a free order, which the caller then sends.
    /// The order must have no marketing consent, because none of these commands can carry it.
    pub(super) async fn place_order_below_level_5(
        &self,
        create: CreateOrder,
        request: RequestId,
    ) -> Result<OrderReply, ServiceError> {
        let group = create.order.hold.group();
        let command = create.placement();
        let has_only_name = matches!(command, ShardCommand::PlaceNamedOrder(_));
        match self.ctx.cluster.shard(group, request, command).await {
            Err(CallError::Upgrading) if has_only_name => {}
            // An earlier attempt may have used this key before the cluster could store names. `PlaceOrder` then
            // replays its result.
            Ok(applied) if has_only_name && applied.result == Err(Refusal::RequestIdReused) => {}
            applied => return Ok(OrderReply { applied: applied?, keeps_name: true, keeps_language: false }),
        }
        let applied = self.ctx.cluster.shard(group, request, ShardCommand::PlaceOrder(create.order)).await?;
        Ok(OrderReply { applied, keeps_name: false, keeps_language: false })
    }
}
