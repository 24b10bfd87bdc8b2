//! Venues, and validation messages for their seating plans.

use super::seating_plan::SeatingPlan;
use crate::ids::VenueId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `POST /venues`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct VenueInput {
    #[schema(min_length = 1, max_length = 200)]
    pub name: String,
    #[schema(max_length = 200)]
    pub city: String,
    #[schema(max_length = 200)]
    pub country: String,
    /// A seating plan in the format of pretix. `POST /venues/preview` converts a seat list into one. A venue with only
    /// `areas` needs none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub plan: Option<SeatingPlan>,
    /// Unnumbered areas to add to those in the plan.
    #[serde(default)]
    pub areas: Vec<AreaInput>,
    /// The time zone for displaying times, such as `Europe/Vienna`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
}

/// An area without numbered seats.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AreaInput {
    pub name: String,
    /// The number of standing places on sale.
    #[schema(minimum = 1, maximum = 1000000)]
    pub capacity: u32,
    /// The price category. If there is a plan, it must be one of the plan's.
    pub category: String,
}

/// A human-readable error or warning about a seating plan.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PlanRemark {
    /// The location in the plan or file.
    pub place: String,
    pub message: String,
    pub severity: Severity,
}

/// An error makes a plan unusable; a warning does not.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum Severity {
    Error,
    Warning,
    /// A value that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}

/// An area of a venue that is on sale.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct AreaOnSale {
    pub name: String,
    pub capacity: u32,
    pub category: Option<String>,
}

/// The response to `POST /venues`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MadeVenue {
    pub venue_id: VenueId,
    /// The version of its layout.
    pub version: u32,
    pub time_zone: Option<String>,
    /// The number of seats.
    pub seats: usize,
    pub areas: Vec<AreaOnSale>,
    /// The price categories, by name.
    pub categories: Vec<String>,
    /// Possible mistakes in the plan.
    pub warnings: Vec<PlanRemark>,
}

/// The response to `GET /venues`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VenueList {
    pub items: Vec<VenueBody>,
    pub next_cursor: Option<String>,
}

/// A venue.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VenueBody {
    pub venue_id: VenueId,
    pub name: String,
    pub city: String,
    pub country: String,
    pub time_zone: Option<String>,
}
