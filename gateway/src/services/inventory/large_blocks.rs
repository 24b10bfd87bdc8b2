//! Blocks with more seats than one command can name. They are changed in batches, so a failure can leave a part done.
//!
//! A retry must pass the same seats, because each batch's idempotency key is its position.

use super::blocked_seats::BlocksChanged;
use super::service::InventoryService;
use crate::cache::Showtime;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::WriteResult;
use crate::services::sales::differences::SEATS_PER_CHANGE;
use crate::services::sales::occupied::check_not_occupied;
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{BlockView, Refusal, SeatId, ShowtimeId};

impl InventoryService {
    /// Like [`Self::block_free_seats`], for any number of seats.
    pub(crate) async fn block_in_batches(
        &self,
        caller: Caller,
        id: ShowtimeId,
        seats: Vec<SeatId>,
        name: (String, Option<String>),
        key: &IdempotencyKey,
    ) -> Result<WriteResult<BlocksChanged>, ServiceError> {
        if seats.len() <= SEATS_PER_CHANGE {
            return self.block_free_seats(caller, id, seats, name, key).await;
        }
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        check_not_occupied(&self.ctx.cluster, &showtime, &seats).await?;

        let mut taken = Vec::new();
        let mut last = None;
        for (number, batch) in seats.chunks(SEATS_PER_CHANGE).enumerate() {
            let key = key.step(&number.to_string());
            match self.block_free_seats(caller, id, batch.to_vec(), name.clone(), &key).await {
                Ok(written) => {
                    taken.extend(&written.value.taken);
                    last = Some(written);
                }
                Err(ServiceError::Refused { refusal: Refusal::SeatsUnavailable { seats }, .. }) => taken.extend(seats),
                Err(error) => return Err(error),
            }
        }
        let Some(last) = last else {
            let refusal = Refusal::SeatsUnavailable { seats: taken };
            return Err(ServiceError::refused(refusal, Some(&showtime.layout.index), false));
        };
        Ok(last.map(|_| BlocksChanged { unblocked: Vec::new(), taken }))
    }

    /// Like [`Self::unblock_seats`], for any number of seats.
    pub(crate) async fn unblock_in_batches(
        &self,
        caller: Caller,
        id: ShowtimeId,
        mut seats: Vec<SeatId>,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<BlocksChanged>, ServiceError> {
        // A page names a block by its first seat. That seat goes last, so that a resubmitted form never finds the block gone
        // while other seats remain.
        let rest = seats.split_off(seats.len().min(SEATS_PER_CHANGE));
        if !rest.is_empty() {
            let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
            self.sales.check_not_sold_before(&showtime, &[&seats[..], &rest].concat()).await?;
        }
        let mut unblocked = Vec::new();
        for (number, batch) in rest.chunks(SEATS_PER_CHANGE).enumerate() {
            let written = self.unblock_seats(caller, id, batch.to_vec(), &key.step(&number.to_string())).await?;
            unblocked.extend(written.value.unblocked);
        }
        let mut last = self.unblock_seats(caller, id, seats, key).await?;
        unblocked.append(&mut last.value.unblocked);
        last.value.unblocked = merge_by_name(unblocked);
        Ok(last)
    }

    /// Like [`Self::list_seat_blocks`], with one block for each reason and channel.
    pub(crate) async fn list_merged_blocks(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Arc<Showtime>, Vec<BlockView>), ServiceError> {
        let (showtime, blocks) = self.list_seat_blocks(caller, id).await?;
        Ok((showtime, merge_by_name(blocks)))
    }
}

/// Merges the blocks that have the same reason and channel. The result is sorted by first seat.
fn merge_by_name(blocks: Vec<BlockView>) -> Vec<BlockView> {
    let mut seats_by_name = BTreeMap::<_, Vec<SeatId>>::new();
    for block in blocks {
        seats_by_name.entry((block.reason, block.channel)).or_default().extend(block.seats);
    }
    let mut merged = Vec::new();
    for ((reason, channel), mut seats) in seats_by_name {
        seats.sort_unstable();
        merged.push(BlockView { reason, channel, seats });
    }
    merged.sort_by_key(|block| block.seats.first().copied());
    merged
}
