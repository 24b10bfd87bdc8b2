//! The catalogue: events, showtimes and their seats.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Error, Event, EventDetails, EventFilter, EventId, EventSearch, List, Page, SeatMap, Seats, SeatsDetails,
    Showtime, ShowtimeId, Token, VenueId,
};
use bytes::Bytes;
use serde_json::Value;

/// The public catalogue.
impl<C: Connector> Client<C> {
    /// Lists events.
    pub async fn events(&self, filter: &EventFilter) -> Result<Page, Error> {
        self.fetch_json(events_call("/events", filter, None)).await
    }

    /// Lists events in a chosen order, with a typed response.
    pub async fn search_events(&self, search: &EventSearch) -> Result<List<Event>, Error> {
        self.fetch_json(events_call("/events", &search.filter, search.next_first.then_some("next"))).await
    }

    /// Fetches an event.
    pub async fn event(&self, event: &EventId) -> Result<Value, Error> {
        self.fetch_json(Call::get(segments!["events", event])).await
    }

    /// Like [`event`](Self::event), with a fully typed response.
    pub async fn event_details(&self, event: &EventId) -> Result<EventDetails, Error> {
        self.fetch_json(Call::get(segments!["events", event])).await
    }

    /// Fetches a showtime.
    pub async fn showtime(&self, showtime: &ShowtimeId) -> Result<Value, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime])).await
    }

    /// Like [`showtime`](Self::showtime), with a fully typed response.
    pub async fn showtime_details(&self, showtime: &ShowtimeId) -> Result<Showtime, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime])).await
    }

    /// The layout of a venue.
    pub async fn seat_map(&self, token: &Token, venue: &VenueId) -> Result<Value, Error> {
        self.fetch_json(Call::get(segments!["venues", venue, "seatmap"]).token(token)).await
    }

    /// Like [`seat_map`](Self::seat_map), with a fully typed response.
    pub async fn seat_map_details(&self, venue: &VenueId) -> Result<SeatMap, Error> {
        self.fetch_json(Call::get(segments!["venues", venue, "seatmap"])).await
    }

    /// The version of a venue's seat map that a showtime has.
    pub async fn seat_map_version(&self, venue: &VenueId, version: u32) -> Result<SeatMap, Error> {
        self.fetch_json(Call::get(segments!["venues", venue, "seatmap"]).query("version", Some(&version.to_string())))
            .await
    }

    /// Fetches the state of all seats, or only the changes after the sequence number `since`.
    pub async fn seats(&self, showtime: &ShowtimeId, since: Option<u64>) -> Result<Seats, Error> {
        self.fetch_json(seats_call(showtime, since)).await
    }

    /// All seats, or those that changed since [`SeatsDetails::next_since`] of an earlier response.
    pub async fn seats_details(&self, showtime: &ShowtimeId, since: Option<&str>) -> Result<SeatsDetails, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "seats"]).query("since", since)).await
    }

    /// Like [`seats`](Self::seats), but unparsed, for callers that poll often and read only a part.
    pub async fn seats_bytes(&self, showtime: &ShowtimeId, since: Option<u64>) -> Result<Bytes, Error> {
        Ok(self.send(seats_call(showtime, since)).await?.body)
    }
}

pub(crate) fn events_call(path: &str, filter: &EventFilter, order: Option<&str>) -> Call<'static> {
    Call::get(path)
        .query("q", filter.q.as_deref())
        .query("order", order)
        .query("city", filter.city.as_deref())
        .query("category", filter.category.as_deref())
        .query("from", filter.from.as_deref())
        .query("to", filter.to.as_deref())
        .page(filter.limit, filter.cursor.as_deref())
}

fn seats_call(showtime: &ShowtimeId, since: Option<u64>) -> Call<'static> {
    let path = segments!["showtimes", showtime, "seats"];
    match since {
        Some(sequence) => Call::get(format!("{path}?since={sequence}")),
        None => Call::get(path),
    }
}
