//! Seats that stay off sale because a guest with a void ticket may still sit there.

use crate::cache::Showtime;
use crate::common::error::ServiceError;
use std::collections::BTreeSet;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{GetBlocks, OCCUPIED_BLOCK_REASON, SeatId, ShowtimeId};

/// The seats that are blocked because their guests were inside when their tickets became void.
pub(super) async fn occupied_seats(cluster: &ClusterCalls, id: ShowtimeId) -> Result<BTreeSet<SeatId>, ServiceError> {
    let blocks = cluster.read(GetBlocks(id)).await?.unwrap_or_default();
    Ok(blocks.into_iter().filter(|block| block.reason == OCCUPIED_BLOCK_REASON).flat_map(|block| block.seats).collect())
}

/// Rejects occupied seats. Only unblocking may end their block, not a counter sale or another block.
pub(in crate::services) async fn check_not_occupied(
    cluster: &ClusterCalls,
    showtime: &Showtime,
    seats: &[SeatId],
) -> Result<(), ServiceError> {
    let occupied = occupied_seats(cluster, showtime.id()).await?;
    let taken = seats.iter().filter(|seat| occupied.contains(seat));
    let seats: Vec<String> = taken.filter_map(|&seat| showtime.layout.index.label(seat)).map(str::to_owned).collect();
    if seats.is_empty() { Ok(()) } else { Err(ServiceError::Occupied { seats }) }
}
