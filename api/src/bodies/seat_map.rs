//! The layout of a venue.

use crate::ids::VenueId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `GET /venues/{id}/seatmap`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = SeatMap)]
pub struct SeatMapBody {
    pub venue_id: VenueId,
    /// The version of this layout. Each version is immutable.
    pub version: u32,
    pub name: String,
    pub city: String,
    pub country: String,
    /// The name of the seating plan.
    pub plan: String,
    pub categories: Vec<MapCategory>,
    pub sections: Vec<MapSection>,
    pub areas: Vec<MapArea>,
    /// The corners of the stage, if the plan draws one. Otherwise the stage is in front of the topmost seats.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub stage: Option<Vec<MapPoint>>,
}

/// A corner of an outline, in the seating plan's units.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MapPoint {
    pub x: f64,
    pub y: f64,
}

/// A price category.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MapCategory {
    pub name: String,
    pub color: String,
}

/// An area without numbered seats.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MapArea {
    pub id: String,
    pub capacity: u32,
    pub category: Option<String>,
    /// The corners of the area, if the plan draws it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub outline: Option<Vec<MapPoint>>,
}

/// A section with its rows.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MapSection {
    pub name: String,
    pub rows: Vec<MapRow>,
}

/// A row with its seats, from one end to the other.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MapRow {
    pub name: String,
    pub seats: Vec<MapSeat>,
}

/// A seat on the map.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MapSeat {
    /// The human-readable id, unique within the venue: `Stalls-C-12`.
    pub id: Option<String>,
    /// The number printed on the seat.
    pub label: String,
    /// The horizontal position, in the seating plan's units.
    pub x: f64,
    pub y: f64,
    pub category: Option<String>,
    pub accessibility: Vec<Accessibility>,
    /// Whether an aisle follows.
    pub gap_after: bool,
}

/// An accessibility attribute of a seat.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum Accessibility {
    Wheelchair,
    Companion,
    RestrictedView,
    StepFree,
    /// A value that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}
