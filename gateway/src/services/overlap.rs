//! Showtimes that overlap with others of their venue: the organiser says which of them take place.
//!
//! If a new one replaces another, that sale ends, and its buyers keep their seats: the new sale begins without them.

use super::state::Desk;
use crate::common::error::{Fault, out_of_bounds};
use crate::cache::Showtime;
use crate::tokens::Caller;
use vestibule_cluster::Consistency;
use vestibule_cluster::succession::SOLD_BEFORE;
use vestibule_engine::{SeatId, ShardAnswer, ShardQuery, ShowtimeId, ShowtimeRecord, Timestamp, VenueId};

/// The most showtimes that one call names.
const NAMED_MAX: usize = 100;

/// Other showtimes of the venue that an organiser has named for a new one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Named {
    /// They take place as well.
    pub(crate) alongside: Vec<ShowtimeId>,
    /// The new one takes their place.
    pub(crate) replaces: Vec<ShowtimeId>,
}

impl Desk {
    /// The showtimes that a venue of the caller's house has at about these times.
    pub(crate) async fn see_overlapping(
        &self,
        caller: Caller,
        venue: VenueId,
        starts: &[Timestamp],
    ) -> Result<Vec<ShowtimeRecord>, Fault> {
        let organiser = caller.organiser()?;
        let found = self.cluster.overlapping(venue, starts.to_vec()).await?;
        found.first().map_or(Ok(()), |record| organiser.must_own(record.organisation))?;
        Ok(found)
    }

    /// Refuses names of showtimes that do not exist, or belong to another house. One that is only half made is finished
    /// first: the directory replaces only what its group has.
    pub(super) async fn check_named(&self, caller: Caller, named: Option<&Named>) -> Result<(), Fault> {
        let Some(named) = named else { return Ok(()) };
        for (field, ids) in [("alongside", &named.alongside), ("replaces", &named.replaces)] {
            if ids.len() > NAMED_MAX {
                return Err(out_of_bounds(field, format!("{} are more than {NAMED_MAX}", ids.len())));
            }
            for &id in ids {
                let finished = self.finish_published(caller.organiser()?, id).await;
                finished.map_err(|fault| fault.of_field(field))?;
            }
        }
        Ok(())
    }

    /// The fault if the directory refuses a showtime because its venue has another one then.
    pub(super) async fn venue_taken(&self, venue: VenueId, starts: &[Timestamp]) -> Fault {
        // If this fails, the fault is told without their names.
        let others = self.cluster.overlapping(venue, starts.to_vec()).await.unwrap_or_default();
        Fault::VenueTaken(others.iter().map(|record| (record.showtime, record.starts_at)).collect())
    }

    /// Refuses to put seats on sale that belong to buyers of the sale that this one has replaced.
    pub(super) async fn check_not_sold_before(&self, showtime: &Showtime, seats: &[SeatId]) -> Result<(), Fault> {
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
                return Err(Fault::SoldBefore { old, seats });
            }
        }
        Ok(())
    }

    /// Which showtimes one has replaced, and which has replaced it.
    pub(crate) async fn see_succession(&self, id: ShowtimeId) -> Result<(Vec<ShowtimeId>, Option<ShowtimeId>), Fault> {
        Ok(self.cluster.succession(id).await?)
    }

    /// Refuses to open a sale again that another one has replaced.
    pub(super) async fn check_not_replaced(&self, id: ShowtimeId) -> Result<(), Fault> {
        match self.cluster.succession(id).await? {
            (_, Some(successor)) => Err(Fault::Replaced { successor }),
            _ => Ok(()),
        }
    }
}
