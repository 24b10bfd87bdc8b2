//! Venues, and their layouts.

use super::VenueId;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// `POST /venues`
#[derive(Debug, Clone, Serialize)]
pub struct NewVenue<'a> {
    /// Its name.
    pub name: &'a str,
    /// Its city.
    pub city: &'a str,
    /// The country, ISO 3166.
    pub country: &'a str,
    /// Seating-plan JSON, passed through as it is.
    pub plan: &'a serde_json::value::RawValue,
    /// Areas in addition to those of the plan.
    #[serde(skip_serializing_if = "<[NewArea]>::is_empty")]
    pub areas: &'a [NewArea],
}

/// A general-admission area.
#[derive(Debug, Clone, Serialize)]
pub struct NewArea {
    /// Its name.
    pub name: String,
    /// Places on sale.
    pub capacity: u32,
    /// Its price category.
    pub category: String,
}

/// A new venue.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Venue {
    /// Its id.
    pub venue_id: VenueId,
    /// The version of its seat map.
    pub version: u64,
    /// How many seats it has.
    pub seats: u64,
    /// Its areas.
    #[serde(default)]
    pub areas: Value,
    /// Its price categories.
    #[serde(default)]
    pub categories: Value,
}
