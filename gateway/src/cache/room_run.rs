//! Presents a room's run as a showtime, so that the queue's code and pages can serve it.

use vestibule_engine::{CreateShowtime, EventId, RoomRecord, ShowtimeRecord, ShowtimeState, VenueId, VenueRecord};

/// Placeholder records, which exist only in this cache. The venue has the room's name. The showtime starts when the run
/// ends, since queue tickets and links stay valid until a showtime's start.
pub(super) fn run_as_showtime(room: &RoomRecord) -> (ShowtimeRecord, VenueRecord) {
    let CreateShowtime { showtime, organisation, seat_map, prices, sale, draw_secret } = room.put_run().as_showtime();
    let record = ShowtimeRecord {
        showtime,
        organisation,
        event: EventId(0),
        venue: VenueId(0),
        seat_map_version: 1,
        starts_at: room.ends_at(),
        prices,
        sale,
        draw_secret,
        state: ShowtimeState::Active,
        version: 1,
    };
    let venue = VenueRecord {
        venue: record.venue,
        organisation,
        name: room.settings.name.clone(),
        city: String::new(),
        country: String::new(),
        version: 1,
        seat_map_version: 1,
        map: seat_map,
    };
    (record, venue)
}
