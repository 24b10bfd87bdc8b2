//! The events of the catalogue.

use crate::time::Time;
use crate::words::ShowtimeStates;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{EventDetails, EventEntry};

/// The body of `POST /events`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EventInput {
    #[schema(min_length = 1, max_length = 300)]
    pub title: String,
    #[serde(default)]
    #[schema(max_length = 20000)]
    pub description: String,
    /// A category that buyers can filter by, such as `Theatre`.
    #[serde(default)]
    #[schema(max_length = 100)]
    pub category: String,
    #[serde(default)]
    #[schema(max_length = 200)]
    pub city: String,
    #[serde(default)]
    #[schema(max_items = 100)]
    pub performers: Vec<String>,
}

/// The response to `POST /events`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MadeEvent {
    pub event_id: String,
    pub version: u64,
}

/// A partial update of an event.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EventPatch {
    #[schema(min_length = 1, max_length = 300)]
    pub title: Option<String>,
    #[schema(max_length = 20000)]
    pub description: Option<String>,
    #[schema(max_length = 100)]
    pub category: Option<String>,
    #[schema(max_length = 200)]
    pub city: Option<String>,
    #[schema(max_items = 100)]
    pub performers: Option<Vec<String>>,
}

/// An event of the catalogue.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EventBody<'a> {
    pub event_id: String,
    pub organisation_id: String,
    /// Incremented on each change. Also sent in the `ETag`.
    pub version: u64,
    pub title: &'a str,
    pub description: &'a str,
    pub category: &'a str,
    pub city: &'a str,
    #[schema(value_type = Vec<String>)]
    pub performers: &'a [String],
}

impl<'a> EventBody<'a> {
    pub fn new(entry: &'a EventEntry) -> Self {
        Self {
            event_id: entry.event.to_string(),
            organisation_id: entry.organisation.to_string(),
            version: entry.version,
            title: &entry.details.title,
            description: &entry.details.description,
            category: &entry.details.category,
            city: &entry.details.city,
            performers: &entry.details.performers,
        }
    }
}

/// The response to `GET /events`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EventList<'a> {
    pub items: Vec<EventBody<'a>>,
    pub next_cursor: Option<String>,
}

/// An event with its showtimes.
#[derive(Debug, Serialize, ToSchema)]
pub struct EventWithShowtimes<'a> {
    #[serde(flatten)]
    pub event: EventBody<'a>,
    pub showtimes: Vec<ShowtimeOfEvent>,
}

/// A showtime of an event.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ShowtimeOfEvent {
    pub showtime_id: String,
    pub venue_id: String,
    pub starts_at: Time,
    /// When the queue opens.
    pub opens_at: Option<Time>,
    #[schema(value_type = ShowtimeStates)]
    pub state: &'static str,
}

impl From<EventInput> for EventDetails {
    fn from(EventInput { title, description, category, city, performers }: EventInput) -> Self {
        Self { title, description, category, city, performers }
    }
}

/// The maximum length of the pages' search fields, in characters. The API accepts longer queries.
pub const SEARCH_LEN_MAX: usize = 200;
