//! Seats that are blocked, or reserved for a channel.

use super::write_result::{Conclude, Done};
use super::state::Desk;
use crate::common::error::{Fault, no_such_showtime};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_line;
use crate::cache::Showtime;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_cluster::CallError;
use vestibule_engine::{BlockSeats, BlockView, Outcome, SeatId, ShardCommand, ShowtimeId, UnblockSeats};

/// What has become of seats that an organiser kept back, or put on sale again.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct BlocksChanged {
    /// How seats were blocked that are on sale now.
    pub(crate) lifted: Vec<BlockView>,
    /// Seats that were not kept back, because somebody has them.
    pub(crate) taken: Vec<SeatId>,
}

impl Desk {
    /// Takes seats off sale, or reserves them for a channel.
    pub(crate) async fn block_seats(
        &self,
        caller: Caller,
        id: ShowtimeId,
        seats: Vec<SeatId>,
        (reason, channel): (String, Option<String>),
        key: &IdempotencyKey,
    ) -> Result<Done<BlocksChanged>, Fault> {
        check_line("reason", &reason)?;
        check_line("channel", channel.as_deref().unwrap_or_default())?;
        let command = ShardCommand::BlockSeats(BlockSeats { showtime: id, seats, reason, channel });
        self.change_blocks(caller, id, command, key).await
    }

    /// The same as far as the seats are free. Others are named. If all are taken, this is refused.
    pub(crate) async fn block_free_seats(
        &self,
        caller: Caller,
        id: ShowtimeId,
        seats: Vec<SeatId>,
        (reason, channel): (String, Option<String>),
        key: &IdempotencyKey,
    ) -> Result<Done<BlocksChanged>, Fault> {
        check_line("reason", &reason)?;
        check_line("channel", channel.as_deref().unwrap_or_default())?;
        let ask = BlockSeats { showtime: id, seats, reason, channel };
        match self.change_blocks(caller, id, ShardCommand::BlockFreeSeats(ask.clone()), key).await {
            // Until the upgrade is complete: all or none.
            Err(Fault::Cluster(CallError::Upgrading)) => {
                self.change_blocks(caller, id, ShardCommand::BlockSeats(ask), key).await
            }
            done => done,
        }
    }

    /// Puts seats on sale again. Gives how they were blocked, so that it can be undone.
    pub(crate) async fn release_seats(
        &self,
        caller: Caller,
        id: ShowtimeId,
        seats: Vec<SeatId>,
        key: &IdempotencyKey,
    ) -> Result<Done<BlocksChanged>, Fault> {
        let (_, showtime) = self.own_showtime(caller, id).await?;
        self.check_not_sold_before(&showtime, &seats).await?;
        let command = ShardCommand::UnblockSeats(UnblockSeats { showtime: id, seats });
        self.change_blocks(caller, id, command, key).await
    }

    async fn change_blocks(
        &self,
        caller: Caller,
        id: ShowtimeId,
        command: ShardCommand,
        key: &IdempotencyKey,
    ) -> Result<Done<BlocksChanged>, Fault> {
        let (organiser, showtime) = self.own_showtime(caller, id).await?;
        let applied = self.cluster.shard(id.group(), key.request(&*self.ids, organiser.user), command).await?;
        applied.done(Some(&showtime.layout), |outcome| match outcome {
            Outcome::Done => Ok(BlocksChanged::default()),
            Outcome::SeatsUnblocked { blocks } => Ok(BlocksChanged { lifted: blocks, taken: Vec::new() }),
            Outcome::SeatsBlocked { taken } => Ok(BlocksChanged { lifted: Vec::new(), taken }),
            other => Err(other),
        })
    }

    /// Those of these seats that are kept back already, for another reason or channel. A new block would take them from there.
    pub(crate) async fn kept_otherwise(
        &self,
        caller: Caller,
        id: ShowtimeId,
        seats: &[SeatId],
        (reason, channel): (&str, Option<&str>),
    ) -> Result<Vec<BlockView>, Fault> {
        let (showtime, mut blocks) = match self.see_blocks(caller, id).await {
            Err(Fault::Cluster(CallError::Upgrading)) => return Ok(Vec::new()),
            found => found?,
        };
        // A channel would sell them again.
        if channel.is_some() {
            self.check_not_sold_before(&showtime, seats).await?;
        }
        let seats: std::collections::BTreeSet<&SeatId> = seats.iter().collect();
        blocks.iter_mut().for_each(|block| block.seats.retain(|seat| seats.contains(seat)));
        blocks
            .retain(|block| !block.seats.is_empty() && (&*block.reason, block.channel.as_deref()) != (reason, channel));
        Ok(blocks)
    }

    /// The blocked seats of a showtime, and why each is blocked.
    pub(crate) async fn see_blocks(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Arc<Showtime>, Vec<BlockView>), Fault> {
        let (_, showtime) = self.own_showtime(caller, id).await?;
        let blocks = self.cluster.blocks(id).await?.ok_or_else(no_such_showtime)?;
        Ok((showtime, blocks))
    }
}
