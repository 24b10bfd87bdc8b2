//! Seats that are blocked, or reserved for a channel.

use super::service::InventoryService;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_line;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::sales::occupied::check_not_occupied;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{BlockSeats, BlockView, GetBlocks, Outcome, SeatId, ShardCommand, ShowtimeId, UnblockSeats};

/// The result of blocking or unblocking seats.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct BlocksChanged {
    /// The previous blocks of the seats that are back on sale.
    pub(crate) unblocked: Vec<BlockView>,
    /// Seats that could not be blocked because they are held or sold.
    pub(crate) taken: Vec<SeatId>,
}

impl InventoryService {
    /// Takes seats off sale, or reserves them for a channel.
    pub(crate) async fn block_seats(
        &self,
        caller: Caller,
        id: ShowtimeId,
        seats: Vec<SeatId>,
        (reason, channel): (String, Option<String>),
        key: &IdempotencyKey,
    ) -> Result<WriteResult<BlocksChanged>, ServiceError> {
        check_line("reason", &reason)?;
        check_line("channel", channel.as_deref().unwrap_or_default())?;
        let command = ShardCommand::BlockSeats(BlockSeats { showtime: id, seats, reason, channel });
        self.send_block_command(caller, id, command, key).await
    }

    /// Blocks those of the seats that are free and reports the rest. Fails if all are taken.
    pub(crate) async fn block_free_seats(
        &self,
        caller: Caller,
        id: ShowtimeId,
        seats: Vec<SeatId>,
        (reason, channel): (String, Option<String>),
        key: &IdempotencyKey,
    ) -> Result<WriteResult<BlocksChanged>, ServiceError> {
        check_line("reason", &reason)?;
        check_line("channel", channel.as_deref().unwrap_or_default())?;
        let request = BlockSeats { showtime: id, seats, reason, channel };
        self.send_block_command(caller, id, ShardCommand::BlockFreeSeats(request), key).await
    }

    /// Puts blocked seats back on sale. Returns their previous blocks to allow undo.
    pub(crate) async fn unblock_seats(
        &self,
        caller: Caller,
        id: ShowtimeId,
        seats: Vec<SeatId>,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<BlocksChanged>, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        self.sales.check_not_sold_before(&showtime, &seats).await?;
        let command = ShardCommand::UnblockSeats(UnblockSeats { showtime: id, seats });
        self.send_block_command(caller, id, command, key).await
    }

    async fn send_block_command(
        &self,
        caller: Caller,
        id: ShowtimeId,
        command: ShardCommand,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<BlocksChanged>, ServiceError> {
        let (organiser, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        if let ShardCommand::BlockSeats(block) | ShardCommand::BlockFreeSeats(block) = &command {
            check_not_occupied(&self.ctx.cluster, &showtime, &block.seats).await?;
        }
        let applied =
            self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, organiser.user), command).await?;
        applied.into_write_result(Some(&showtime.layout), |outcome| match outcome {
            Outcome::Done => Ok(BlocksChanged::default()),
            Outcome::SeatsUnblocked { blocks } => Ok(BlocksChanged { unblocked: blocks, taken: Vec::new() }),
            Outcome::SeatsBlocked { taken } => Ok(BlocksChanged { unblocked: Vec::new(), taken }),
            other => Err(other),
        })
    }

    /// The existing blocks on these seats that have a different reason or channel. A new block would overwrite them.
    pub(crate) async fn find_conflicting_blocks(
        &self,
        caller: Caller,
        id: ShowtimeId,
        seats: &[SeatId],
        (reason, channel): (&str, Option<&str>),
    ) -> Result<Vec<BlockView>, ServiceError> {
        let (showtime, mut blocks) = self.list_seat_blocks(caller, id).await?;
        // Assigning seats sold in a replaced sale to a channel would sell them twice.
        if channel.is_some() {
            self.sales.check_not_sold_before(&showtime, seats).await?;
        }
        let seats: std::collections::BTreeSet<&SeatId> = seats.iter().collect();
        blocks.iter_mut().for_each(|block| block.seats.retain(|seat| seats.contains(seat)));
        blocks
            .retain(|block| !block.seats.is_empty() && (&*block.reason, block.channel.as_deref()) != (reason, channel));
        Ok(blocks)
    }

    /// The blocked seats of a showtime, and why each is blocked.
    pub(crate) async fn list_seat_blocks(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Arc<Showtime>, Vec<BlockView>), ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let blocks = self.ctx.cluster.read(GetBlocks(id)).await?.ok_or_else(no_such_showtime)?;
        Ok((showtime, blocks))
    }
}
