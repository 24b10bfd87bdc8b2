//! Placeholder records for the runs of rooms, the rounds of tours and rehearsals, which have none in the directory. They exist only in this
//! cache, so that the code and pages for showtimes can serve both.

use crate::common::error::ServiceError;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{
    CreateShowtime, EventId, GetSeatMap, GetShowtime, GetTour, Millis, RoomRecord, ShowtimeId, ShowtimeRecord,
    ShowtimeState, Timestamp, TourId, VenueId, VenueRecord,
};

/// How far ahead a rehearsal's show starts. Its queue tickets must outlast it.
const REHEARSAL_STARTS_IN: Millis = Millis::from_secs(24 * 60 * 60);

/// The venue has the room's name. The showtime starts when the run ends, since queue tickets and links stay valid until a
/// showtime's start.
pub(super) fn run_as_showtime(room: &RoomRecord) -> (ShowtimeRecord, VenueRecord) {
    placeholders(room.put_run().as_showtime(), &room.settings.name, room.ends_at())
}

/// Reads a round from the directory's listing of its tour and from its group. The cache then reads its schedule.
pub(super) async fn read_round(
    cluster: &ClusterCalls,
    tour: TourId,
    id: ShowtimeId,
) -> Result<Option<(ShowtimeRecord, VenueRecord)>, ServiceError> {
    let Some(listing) = cluster.read(GetTour(tour)).await? else { return Ok(None) };
    let Some((mut record, venue)) = read_from_group(cluster, id).await? else { return Ok(None) };
    record.event = listing.event;
    Ok(Some((record, venue)))
}

/// Reads a rehearsal or a round from its group, which must exist.
pub(super) async fn read_from_group(
    cluster: &ClusterCalls,
    id: ShowtimeId,
) -> Result<Option<(ShowtimeRecord, VenueRecord)>, ServiceError> {
    let Some(view) = cluster.find(GetShowtime(id), 0).await? else {
        return Ok(None);
    };
    let starts_at = view.updated_at + REHEARSAL_STARTS_IN;
    if id.is_round() {
        let round = CreateShowtime::without_seats(id, view.organisation, view.sale, [0; 32]);
        return Ok(Some(placeholders(round, "", starts_at)));
    }
    Ok(cluster.find(GetSeatMap(id), 0).await?.map(|seat_map| {
        let prices = view.availability.iter().map(|category| category.price).collect();
        let organisation = view.organisation;
        let sale = view.sale;
        let showtime = CreateShowtime { showtime: id, organisation, seat_map, prices, sale, draw_secret: [0; 32] };
        placeholders(showtime, "Rehearsal", starts_at)
    }))
}

fn placeholders(showtime: CreateShowtime, name: &str, starts_at: Timestamp) -> (ShowtimeRecord, VenueRecord) {
    let CreateShowtime { showtime, organisation, seat_map, prices, sale, draw_secret } = showtime;
    let record = ShowtimeRecord {
        showtime,
        organisation,
        event: EventId(0),
        venue: VenueId(0),
        seat_map_version: 1,
        starts_at,
        prices,
        sale,
        draw_secret,
        state: ShowtimeState::Active,
        version: 1,
    };
    let venue = VenueRecord {
        venue: record.venue,
        organisation,
        name: name.to_owned(),
        city: String::new(),
        country: String::new(),
        version: 1,
        seat_map_version: 1,
        map: seat_map,
    };
    (record, venue)
}
