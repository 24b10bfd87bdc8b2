//! Overlapping showtimes at one venue: the organiser chooses whether a new showtime runs alongside or replaces them.
//!
//! A replaced sale closes and its buyers keep their seats, which are excluded from the new sale.

use super::occupied::occupied_seats;
use super::service::SalesService;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::tokens::Caller;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{
    GetOverlapping, GetSeats, GetShowtimeRecord, GetSuccession, SeatId, SeatsView, ShowtimeId, ShowtimeRecord,
    ShowtimeState, Succession, Timestamp, VenueId,
};

/// The maximum number of showtimes in each list of a request.
const OVERLAPS_MAX: usize = 100;

/// The organiser's decision about existing showtimes that overlap a new one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct OverlapResolution {
    /// Showtimes that also take place.
    pub(crate) alongside: Vec<ShowtimeId>,
    /// Showtimes that the new one replaces.
    pub(crate) replaces: Vec<ShowtimeId>,
}

impl SalesService {
    /// The showtimes that overlap these start times at a venue of the caller's organisation.
    pub(crate) async fn list_overlapping_showtimes(
        &self,
        caller: Caller,
        venue: VenueId,
        starts: &[Timestamp],
    ) -> Result<Vec<ShowtimeRecord>, ServiceError> {
        let organiser = caller.organiser()?;
        let found = self.ctx.cluster.read(GetOverlapping { venue, starts: starts.to_vec() }).await?;
        found.first().map_or(Ok(()), |record| organiser.require_owner(record.organisation))?;
        Ok(found)
    }

    /// Rejects showtimes that do not exist or belong to another organisation. Incomplete provisioning is finished
    /// first, because the directory only replaces showtimes that exist in their shard.
    pub(super) async fn check_overlap_resolution(
        &self,
        caller: Caller,
        overlaps: Option<&OverlapResolution>,
        (venue, starts): (VenueId, &[Timestamp]),
    ) -> Result<(), ServiceError> {
        let Some(overlaps) = overlaps else { return Ok(()) };
        for (field, ids) in [("alongside", &overlaps.alongside), ("replaces", &overlaps.replaces)] {
            if ids.len() > OVERLAPS_MAX {
                return Err(out_of_bounds(field, format!("got {} ids, expected at most {OVERLAPS_MAX}", ids.len())));
            }
            for &id in ids {
                let finished = self.finish_provisioning(caller.organiser()?, id).await;
                finished.map_err(|error| error.for_field(field))?;
            }
        }
        if overlaps.replaces.is_empty() {
            return Ok(());
        }
        // The directory skips a showtime that it cannot replace, whose sold seats would then go on sale again.
        let overlapping = self.ctx.cluster.read(GetOverlapping { venue, starts: starts.to_vec() }).await?;
        for &old in &overlaps.replaces {
            // On a retry, the current sale is the one that this request created.
            let current = current_sale(&self.ctx.cluster, old).await?;
            if current != old && overlaps.alongside.contains(&current) {
                return Err(out_of_bounds(
                    "replaces",
                    format!("{old} was replaced by {current}: name that one instead"),
                ));
            }
            if overlapping.iter().all(|record| record.showtime != current)
                && self
                    .ctx
                    .cluster
                    .read(GetShowtimeRecord(current))
                    .await?
                    .is_some_and(|it| it.state != ShowtimeState::Archived)
            {
                let reason =
                    format!("{old} does not start at this venue within an hour of the new showtime: move it first");
                return Err(out_of_bounds("replaces", reason));
            }
        }
        Ok(())
    }

    /// Builds the error for a showtime that the directory refused because of an overlap at its venue.
    pub(super) async fn venue_conflict_error(&self, venue: VenueId, starts: &[Timestamp]) -> ServiceError {
        // If the lookup fails, the error omits the conflicting showtimes.
        let others = self.ctx.cluster.read(GetOverlapping { venue, starts: starts.to_vec() }).await.unwrap_or_default();
        ServiceError::VenueTaken(others.iter().map(|record| (record.showtime, record.starts_at)).collect())
    }

    /// The current seat states of all sales that a showtime replaced, directly or transitively.
    pub(in crate::services) async fn seats_of_replaced_sales(
        &self,
        id: ShowtimeId,
    ) -> Result<Vec<(ShowtimeId, Box<SeatsView>)>, ServiceError> {
        let mut all = Vec::new();
        for old in self.ctx.list_replaced_showtimes(id).await? {
            let seats = self.ctx.cluster.read(GetSeats(old.id())).await?.ok_or_else(no_such_showtime)?;
            all.push((old.id(), seats));
        }
        Ok(all)
    }

    /// Rejects seats that are held or sold in a sale that this showtime replaced.
    pub(in crate::services) async fn check_not_sold_before(
        &self,
        showtime: &Showtime,
        seats: &[SeatId],
    ) -> Result<(), ServiceError> {
        for (old, found) in self.seats_of_replaced_sales(showtime.id()).await? {
            let occupied = occupied_seats(&self.ctx.cluster, old).await?;
            // Held, sold, or refunded while the guest was inside.
            let is_taken =
                |seat: &&SeatId| matches!(found.states.get(seat.0 as usize), Some(1 | 2)) || occupied.contains(seat);
            let taken = seats.iter().filter(is_taken).filter_map(|&seat| showtime.layout.index.label(seat));
            let seats: Vec<String> = taken.map(str::to_owned).collect();
            if !seats.is_empty() {
                return Err(ServiceError::SoldBefore { old, seats });
            }
        }
        Ok(())
    }

    /// The showtimes that `id` replaced, and the showtime that replaced `id`. A relocation is no replacement.
    pub(crate) async fn get_showtime_replacements(
        &self,
        id: ShowtimeId,
    ) -> Result<(Vec<ShowtimeId>, Option<ShowtimeId>), ServiceError> {
        let Succession { mut replaced, successor, .. } = self.ctx.cluster.read(GetSuccession(id)).await?;
        let former = self.ctx.cache.showtime(id).await?.info.relocated_from;
        replaced.retain(|old| Some(*old) != former);
        Ok((replaced, successor))
    }

    /// Fails if the sale has been replaced, and therefore must not reopen.
    pub(in crate::services) async fn check_not_replaced(&self, id: ShowtimeId) -> Result<(), ServiceError> {
        match current_sale(&self.ctx.cluster, id).await? {
            successor if successor != id => Err(ServiceError::Replaced { successor }),
            _ => Ok(()),
        }
    }
}

/// The last of the sales that replaced this one in turn, or the sale itself.
async fn current_sale(cluster: &ClusterCalls, mut id: ShowtimeId) -> Result<ShowtimeId, ServiceError> {
    while let Some(successor) = cluster.read(GetSuccession(id)).await?.successor {
        id = successor;
    }
    Ok(id)
}
