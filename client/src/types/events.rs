//! The catalogue of events.

use super::{EventId, OrganisationId, ShowtimeId, VenueId};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// `POST /events`
#[derive(Debug, Clone, Default, Serialize)]
pub struct NewEvent {
    /// Its title.
    pub title: String,
    /// Its description.
    pub description: String,
    /// The category, such as concert or theatre.
    pub category: String,
    /// Its city.
    pub city: String,
    /// The performers.
    pub performers: Vec<String>,
}

/// Filters for listing events. Fields that are `None` are ignored.
#[derive(Debug, Clone, Default)]
pub struct EventFilter {
    /// Text in title, description or performers.
    pub q: Option<String>,
    /// The city.
    pub city: Option<String>,
    /// The category.
    pub category: Option<String>,
    /// The earliest time, RFC 3339.
    pub from: Option<String>,
    /// The latest time, RFC 3339.
    pub to: Option<String>,
    /// The number of events on a page.
    pub limit: Option<u32>,
    /// The cursor of the page.
    pub cursor: Option<String>,
}

/// Which events to list, and in which order.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct EventSearch {
    /// The filter.
    pub filter: EventFilter,
    /// Sorts by next showtime instead of creation order.
    pub next_first: bool,
}

/// A partial update of an event. `None` leaves a field unchanged.
#[derive(Debug, Clone, Default, Serialize)]
#[non_exhaustive]
pub struct EventChange {
    /// Its title.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// Its description.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// The category, such as concert or theatre.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Its city.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub city: Option<String>,
    /// The performers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub performers: Option<Vec<String>>,
}

/// The id and the version of a new event.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct EventVersion {
    /// Its id.
    pub event_id: EventId,
    /// Incremented on each change.
    pub version: u64,
}

/// An event of the catalogue.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Event {
    /// Its id.
    pub event_id: EventId,
    /// The organisation that sells the event.
    pub organisation_id: OrganisationId,
    /// Incremented on each change.
    pub version: u64,
    /// The public description.
    #[serde(flatten)]
    pub text: EventText,
}

/// The public description of an event.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct EventText {
    /// Its title.
    pub title: String,
    /// Its description.
    pub description: String,
    /// The category, such as concert or theatre.
    pub category: String,
    /// Its city.
    pub city: String,
    /// The performers.
    pub performers: Vec<String>,
}

/// An event with its showtimes.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct EventDetails {
    /// The event.
    #[serde(flatten)]
    pub event: Event,
    /// Its showtimes.
    pub showtimes: Vec<ListedShowtime>,
}

/// A showtime in the catalogue.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ListedShowtime {
    /// Its id.
    pub showtime_id: ShowtimeId,
    /// Its venue.
    pub venue_id: VenueId,
    /// When it begins.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// When the queue opens.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    /// Its state.
    pub state: ShowtimeState,
}

/// The state of a showtime in the catalogue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum ShowtimeState {
    /// The showtime is being published.
    Provisioning,
    /// The showtime is or will be on sale.
    Active,
    /// The showtime has ended and is archived.
    Archived,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}
