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
    /// The number of standing places on sale.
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

/// A new venue with all fields of the API response.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct VenueDetails {
    /// Its id.
    pub venue_id: VenueId,
    /// The version of its seat map.
    pub version: u64,
    /// The IANA name of its time zone.
    pub time_zone: Option<String>,
    /// How many seats it has.
    pub seats: u64,
    /// Its areas.
    pub areas: Vec<VenueArea>,
    /// The names of its price categories.
    pub categories: Vec<String>,
    /// Possible mistakes in the plan.
    pub warnings: Vec<PlanProblem>,
}

/// An area without numbered seats.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct VenueArea {
    /// Its name.
    pub name: String,
    /// The number of standing places on sale.
    pub capacity: u32,
    /// Its price category.
    pub category: Option<String>,
}

/// An entry in an organisation's venue list.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ListedVenue {
    /// Its id.
    pub venue_id: VenueId,
    /// Its name.
    pub name: String,
    /// Its city.
    pub city: String,
    /// Its country.
    pub country: String,
    /// The IANA name of its time zone.
    pub time_zone: Option<String>,
}

/// The layout of a venue. It never changes.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SeatMap {
    /// The venue.
    pub venue_id: VenueId,
    /// The version of this layout.
    pub version: u64,
    /// The name of the venue.
    pub name: String,
    /// Its city.
    pub city: String,
    /// Its country.
    pub country: String,
    /// The name of the seating plan.
    pub plan: String,
    /// The price categories.
    pub categories: Vec<MapCategory>,
    /// The sections with numbered seats.
    pub sections: Vec<MapSection>,
    /// The areas without numbered seats.
    pub areas: Vec<MapArea>,
}

/// A price category on a seat map.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct MapCategory {
    /// Its name.
    pub name: String,
    /// Its colour.
    pub color: String,
}

/// A section on a seat map.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct MapSection {
    /// Its name.
    pub name: String,
    /// Its rows.
    pub rows: Vec<MapRow>,
}

/// A row on a seat map.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct MapRow {
    /// Its name.
    pub name: String,
    /// Its seats, from one end to the other.
    pub seats: Vec<MapSeat>,
}

/// A seat on a seat map.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct MapSeat {
    /// Its name, such as `Stalls-C-12`.
    pub id: Option<String>,
    /// The number printed on the seat.
    pub label: String,
    /// The distance from the left edge, in the seating plan's units.
    pub x: f64,
    /// The distance from the top edge, in the seating plan's units.
    pub y: f64,
    /// Its price category.
    pub category: Option<String>,
    /// The seat's accessibility attributes.
    pub accessibility: Vec<Accessibility>,
    /// Whether an aisle follows.
    pub gap_after: bool,
}

/// An accessibility attribute of a seat.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Accessibility {
    /// A wheelchair space.
    Wheelchair,
    /// A seat for a wheelchair user's companion.
    Companion,
    /// The view is restricted.
    RestrictedView,
    /// The seat has step-free access.
    StepFree,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}

/// An area on a seat map.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct MapArea {
    /// Its name.
    pub id: String,
    /// The number of standing places.
    pub capacity: u32,
    /// Its price category.
    pub category: Option<String>,
}

/// An error or warning about a plan or seat list.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PlanProblem {
    /// The human-readable location.
    pub place: String,
    /// The human-readable message.
    pub message: String,
    /// `error` prevents creating the venue; `warning` should be reviewed.
    pub severity: String,
}
