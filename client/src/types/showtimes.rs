//! Showtimes, and drafts: showtimes that are only planned.

use super::{EventId, Money, Sale, ShowtimeId, VenueId};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use time::OffsetDateTime;

/// `POST /showtimes`
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NewShowtime {
    /// Its event.
    pub event_id: EventId,
    /// Its venue.
    pub venue_id: VenueId,
    /// When it begins.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// Prices by category.
    pub prices: BTreeMap<String, Money>,
    /// The settings of its sale; what is left out gets a default.
    pub sale: Sale,
}

/// Other showtimes that the venue has at the time of a new one, which is refused (`venue_taken`) until they are named.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OtherShowtimes {
    /// They take place as well.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub alongside: Vec<ShowtimeId>,
    /// The new one replaces them: their sales end, and what they have sold stays valid.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub replaces: Vec<ShowtimeId>,
}

/// A new showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct NewShowtimeAnswer {
    /// Its id.
    pub showtime_id: ShowtimeId,
    /// The group that sells it.
    #[serde(default)]
    pub group: Value,
}
