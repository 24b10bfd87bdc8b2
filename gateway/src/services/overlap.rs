//! Showtimes that overlap with others of their venue: the organiser says which of them take place.
//!
//! If a new one replaces another, that sale ends, and its buyers keep their seats: the new sale begins without them.

use super::state::AppState;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::cache::Showtime;
use crate::tokens::Caller;
use vestibule_cluster::Consistency;
use vestibule_cluster::succession::SOLD_BEFORE;
use vestibule_engine::{SeatId, ShardAnswer, ShardQuery, ShowtimeId, ShowtimeRecord, Timestamp, VenueId};

/// The most showtimes that one call names.
const OVERLAPS_MAX: usize = 100;

/// Other showtimes of the venue that an organiser has named for a new one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct OverlapResolution {
    /// They take place as well.
    pub(crate) alongside: Vec<ShowtimeId>,
    /// The new one takes their place.
    pub(crate) replaces: Vec<ShowtimeId>,
}

impl AppState {
    /// The showtimes that a venue of the caller's house has at about these times.
    pub(crate) async fn list_overlapping_showtimes(
        &self,
        caller: Caller,
        venue: VenueId,
        starts: &[Timestamp],
    ) -> Result<Vec<ShowtimeRecord>, ServiceError> {
        let organiser = caller.organiser()?;
        let found = self.cluster.overlapping(venue, starts.to_vec()).await?;
        found.first().map_or(Ok(()), |record| organiser.require_owner(record.organisation))?;
        Ok(found)
    }

    /// Refuses names of showtimes that do not exist, or belong to another house. One that is only half made is finished
    /// first: the directory replaces only what its group has.
    pub(super) async fn check_overlap_resolution(&self, caller: Caller, overlaps: Option<&OverlapResolution>) -> Result<(), ServiceError> {
        let Some(overlaps) = overlaps else { return Ok(()) };
        for (field, ids) in [("alongside", &overlaps.alongside), ("replaces", &overlaps.replaces)] {
            if ids.len() > OVERLAPS_MAX {
                return Err(out_of_bounds(field, format!("{} are more than {OVERLAPS_MAX}", ids.len())));
            }
            for &id in ids {
                let finished = self.finish_provisioning(caller.organiser()?, id).await;
                finished.map_err(|error| error.for_field(field))?;
            }
        }
        Ok(())
    }

    /// The fault if the directory refuses a showtime because its venue has another one then.
    pub(super) async fn venue_conflict_error(&self, venue: VenueId, starts: &[Timestamp]) -> ServiceError {
        // If this fails, the fault is told without their names.
        let others = self.cluster.overlapping(venue, starts.to_vec()).await.unwrap_or_default();
        ServiceError::VenueTaken(others.iter().map(|record| (record.showtime, record.starts_at)).collect())
    }

    /// Refuses to put seats on sale that belong to buyers of the sale that this one has replaced.
    pub(super) async fn check_not_sold_before(&self, showtime: &Showtime, seats: &[SeatId]) -> Result<(), ServiceError> {
        let (replaced, _) = self.cluster.succession(showtime.id()).await?;
        for old in replaced {
            let (answer, _) =
                self.cluster.ask_shard(old.group(), &ShardQuery::Seats(old), Consistency::Linearizable).await?;
            let ShardAnswer::Seats(Some(found)) = answer else { continue };
            let blocks = self.cluster.blocks(old).await?.unwrap_or_default();
            let sold_earlier: Vec<SeatId> =
                blocks.into_iter().filter(|block| block.reason == SOLD_BEFORE).flat_map(|block| block.seats).collect();
            let is_taken = |seat: &&SeatId| {
                // Held or sold.
                matches!(found.states.get(seat.0 as usize), Some(1 | 2)) || sold_earlier.contains(seat)
            };
            let taken = seats.iter().filter(is_taken).filter_map(|&seat| showtime.layout.index.label(seat));
            let seats: Vec<String> = taken.map(str::to_owned).collect();
            if !seats.is_empty() {
                return Err(ServiceError::SoldBefore { old, seats });
            }
        }
        Ok(())
    }

    /// Which showtimes one has replaced, and which has replaced it.
    pub(crate) async fn get_showtime_replacements(&self, id: ShowtimeId) -> Result<(Vec<ShowtimeId>, Option<ShowtimeId>), ServiceError> {
        Ok(self.cluster.succession(id).await?)
    }

    /// Refuses to open a sale again that another one has replaced.
    pub(super) async fn check_not_replaced(&self, id: ShowtimeId) -> Result<(), ServiceError> {
        match self.cluster.succession(id).await? {
            (_, Some(successor)) => Err(ServiceError::Replaced { successor }),
            _ => Ok(()),
        }
    }
}
