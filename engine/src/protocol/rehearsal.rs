//! Rehearsals: temporary copies of a sale for load tests.

use crate::{CreateShowtime, Millis, Money, OrganisationId, Sale, SeatMap, ShowtimeId};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The longest time from a [`PutRehearsal`] to its purge deadline.
pub(crate) const REHEARSAL_LIFE_MAX: Millis = Millis::from_secs(60 * 60);

/// Creates a rehearsal. If it exists, only its purge deadline changes, so its creator can renew it like a lease.
///
/// A rehearsal is a temporary showtime of [`OrganisationId::REHEARSAL`] that exists only in its shard, so no catalogue,
/// report or ledger lists it. It has a queue, holds, orders and payments. Like a room's run, it counts as missing for
/// commands that would store data outside it, and it cannot be cancelled. Relays deliver none of its events.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutRehearsal {
    /// An id from [`ShowtimeId::rehearsal`]. It must belong to this shard's group.
    pub showtime: ShowtimeId,
    /// The layout of the venue.
    pub seat_map: Arc<SeatMap>,
    /// See [`CreateShowtime::prices`].
    pub prices: Vec<Money>,
    /// The initial settings of the sale.
    pub sale: Sale,
    /// See [`CreateShowtime::draw_secret`].
    pub draw_secret: [u8; 32],
    /// The time until the rehearsal is purged, from 1 ms to [`REHEARSAL_LIFE_MAX`].
    pub purge_after: Millis,
}

impl PutRehearsal {
    /// A command that only renews a rehearsal. It has no seats, so it is refused if the rehearsal has been purged.
    pub fn renewal(showtime: ShowtimeId, purge_after: Millis) -> Self {
        let seat_map = Arc::new(SeatMap::default());
        Self { showtime, seat_map, prices: Vec::new(), sale: Sale::default(), draw_secret: [0; 32], purge_after }
    }

    /// The rehearsal as a showtime.
    pub fn as_showtime(&self) -> CreateShowtime {
        let Self { showtime, seat_map, prices, sale, draw_secret, .. } = self.clone();
        CreateShowtime { showtime, organisation: OrganisationId::REHEARSAL, seat_map, prices, sale, draw_secret }
    }
}
