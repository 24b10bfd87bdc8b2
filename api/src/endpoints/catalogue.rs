//! The endpoints for catalogue.

use super::queue::STREAM_TOKEN_DESCRIPTION;
use crate::bodies::catalogue::{EventList, EventWithShowtimes};
use crate::bodies::compact_seat_map::CompactSeatMap;
use crate::bodies::drafts::DraftBody;
use crate::bodies::seat_map::SeatMapBody;
use crate::bodies::seats::{CompactSeats, SeatsBody};
use crate::bodies::showtimes::{ShowtimeBody, ShowtimeOrDraft};
use crate::code::Code;
use crate::endpoint::ParameterType::{Number, OneOf, Text};
use crate::endpoint::{Endpoint, Parameter, Tag, endpoints, header, query};
use crate::ids::{EventId, ShowtimeId, VenueId};
use crate::media::{JSON, Media};
use crate::schemas::Schemas;
use utoipa::openapi::schema::OneOfBuilder;
use utoipa::openapi::{RefOr, Schema};

pub(super) const TAG: Tag = Tag { name: "What is on", about: "The public catalogue: events, showtimes and seats." };

pub(super) const EVENT_SEARCH: &[Parameter] = &[
    query(
        "q",
        Text,
        "Searches title, description, city, performers and venue. Queries over 1,000 bytes match nothing.",
    ),
    query("order", OneOf(&["made", "next"]), "`next` sorts by next showtime. Default `made`."),
    query("city", Text, "Only events in this city."),
    query("category", Text, "Only events of this category."),
    query("from", Text, "Only events with a showtime at or after this time or venue-local date."),
    query("to", Text, "Only events with a showtime up to this time or date (`2027-03-13`)."),
    query("limit", Number(1, 1_000), "The page size. Default 50."),
    query("cursor", Text, "The `nextCursor` of the previous page."),
];

endpoints!(
    /// Lists the events of the catalogue.
    ///
    /// If the gateway's cache is more than one second old, the `Age` header gives its age.
    pub static LIST_EVENTS: Endpoint<(), (), EventList> =
        Endpoint::get("/api/v1/events").for_anybody().parameters(EVENT_SEARCH).returns(200, "A page of events");

    /// Returns an event with its showtimes.
    pub static GET_EVENT: Endpoint<EventId, (), EventWithShowtimes> =
        Endpoint::get("/api/v1/events/{event}").for_anybody().returns(200, "The event");

    /// Returns a showtime with its prices and sale settings.
    ///
    /// Organisers get an `ETag`, and can also read their own drafts, in the format of `GET /api/v1/drafts`.
    pub static GET_SHOWTIME: Endpoint<ShowtimeId, (), ShowtimeOrDraft> = Endpoint::get("/api/v1/showtimes/{showtime}")
        .for_anybody()
        .returns_as(200, JSON, Some(showtime_or_draft), "The showtime");

    /// Returns a venue's seat map.
    ///
    /// Request the compact form with `Accept`: 60,000 seats then take less than 60 kB with gzip.
    pub static GET_SEAT_MAP: Endpoint<VenueId, (), SeatMapBody> = Endpoint::get("/api/v1/venues/{venue}/seatmap")
        .for_anybody()
        .parameters(&[
            query("version", Number(1, 1_000), "A showtime's `seatMapVersion`. The default is the latest."),
            header("If-None-Match", "Your cached `ETag`. The response is 304 if it still matches."),
        ])
        .returns(200, "The seat map")
        .returns_as(200, Media::CompactSeatMap.name(), Some(Schemas::response::<CompactSeatMap>), "")
        .returns_empty(304, "Not modified");

    /// Returns seat availability.
    ///
    /// Request the compact form with `Accept`. With `since`, only changes are returned.
    pub static GET_SEATS: Endpoint<ShowtimeId, (), SeatsBody> = Endpoint::get("/api/v1/showtimes/{showtime}/seats")
        .for_anybody()
        .parameters(&[query("since", Text, "`{history}-{sequence}` of the last response.")])
        .returns(200, "The seats")
        .returns_as(200, Media::CompactSeats.name(), Some(Schemas::response::<CompactSeats>), "");

    /// Streams seat availability over a WebSocket.
    ///
    /// The first message is a snapshot in the compact form of `GET …/seats`. Later messages are deltas, up to ten per
    /// second. Do not send messages. After a disconnect, reconnect with `since`.
    pub static WATCH_SEATS: Endpoint<ShowtimeId, (), ()> = Endpoint::get("/api/v1/showtimes/{showtime}/live")
        .for_anybody()
        .parameters(&[
            query("since", Text, "`{history}-{sequence}` of the last message."),
            query("token", Text, STREAM_TOKEN_DESCRIPTION),
        ])
        .returns_empty(101, "The WebSocket is open")
        .errors(&[Code::UpgradeRequired, Code::TooManyStreams]);
);

fn showtime_or_draft(schemas: &mut Schemas) -> RefOr<Schema> {
    let on_sale = schemas.response::<ShowtimeBody>();
    let draft = schemas.response::<DraftBody>();
    OneOfBuilder::new().item(on_sale).item(draft).into()
}
