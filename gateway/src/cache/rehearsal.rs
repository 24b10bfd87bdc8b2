//! The records of a rehearsal's showtime. It has seats and prices in its group, but nothing in the directory.

use crate::common::error::ServiceError;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{
    EventId, GetSeatMap, GetShowtime, Millis, ShowtimeId, ShowtimeRecord, ShowtimeState, VenueId, VenueRecord,
};

/// How far ahead a rehearsal's show starts. Its queue tickets must outlast it.
const STARTS_IN: Millis = Millis::from_secs(24 * 60 * 60);

/// Reads a rehearsal from its group, which must exist. The ids of its event and venue are 0, and name nothing.
pub(super) async fn read_rehearsal(
    cluster: &ClusterCalls,
    id: ShowtimeId,
) -> Result<Option<(ShowtimeRecord, VenueRecord)>, ServiceError> {
    let Some(view) = cluster.find(GetShowtime(id), 0).await? else { return Ok(None) };
    let Some(map) = cluster.find(GetSeatMap(id), 0).await? else { return Ok(None) };
    let record = ShowtimeRecord {
        showtime: id,
        organisation: view.organisation,
        event: EventId(0),
        venue: VenueId(0),
        seat_map_version: 1,
        starts_at: view.updated_at + STARTS_IN,
        prices: view.availability.iter().map(|category| category.price).collect(),
        sale: view.sale,
        draw_secret: [0; 32],
        state: ShowtimeState::Active,
        version: 1,
    };
    let venue = VenueRecord {
        venue: record.venue,
        organisation: record.organisation,
        name: "Rehearsal".to_owned(),
        city: String::new(),
        country: String::new(),
        version: 1,
        seat_map_version: 1,
        map,
    };
    Ok(Some((record, venue)))
}
