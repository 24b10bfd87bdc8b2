//! The events of the catalogue.

use crate::ids::{EventId, OrganisationId, ShowtimeId, VenueId};
use crate::time::Time;
use crate::words::ShowtimeState;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The maximum length of the pages' search fields, in characters. The API accepts longer queries.
pub const SEARCH_LEN_MAX: usize = 200;

/// The body of `POST /events`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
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
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MadeEvent {
    pub event_id: EventId,
    pub version: u64,
}

/// A partial update of an event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EventPatch {
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 300)]
    pub title: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 20000)]
    pub description: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 100)]
    pub category: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub city: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 100)]
    pub performers: Option<Vec<String>>,
}

/// An event of the catalogue.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EventBody {
    pub event_id: EventId,
    pub organisation_id: OrganisationId,
    /// Incremented on each change. Also sent in the `ETag`.
    pub version: u64,
    pub title: String,
    pub description: String,
    pub category: String,
    pub city: String,
    pub performers: Vec<String>,
}

/// The response to `GET /events`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EventList {
    pub items: Vec<EventBody>,
    pub next_cursor: Option<String>,
}

/// An event with its showtimes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct EventWithShowtimes {
    #[serde(flatten)]
    pub event: EventBody,
    pub showtimes: Vec<ShowtimeOfEvent>,
}

/// A showtime of an event.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ShowtimeOfEvent {
    pub showtime_id: ShowtimeId,
    pub venue_id: VenueId,
    pub starts_at: Time,
    /// When the queue opens.
    pub opens_at: Option<Time>,
    pub state: ShowtimeState,
}
