//! Venues, and validation messages for their seating plans.

use super::seating_plan::SeatingPlan;
use serde::{Deserialize, Serialize};
use serde_json::json;
use serde_json::value::RawValue;
use std::collections::BTreeSet;
use utoipa::ToSchema;
use vestibule_engine::SeatMap;
use vestibule_engine::plan::{ExtraArea, PlanProblems};

/// A venue with its seating plan. See [`NewVenueInput::with_plan`].
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct VenueInput {
    #[schema(min_length = 1, max_length = 200)]
    pub name: String,
    #[schema(max_length = 200)]
    pub city: String,
    #[schema(max_length = 200)]
    pub country: String,
    /// A seating plan in JSON: zones, rows and seats. `POST /venues/preview` converts a seat list into one.
    #[schema(value_type = Object)]
    pub plan: Box<RawValue>,
    /// Unnumbered areas to add to those in the plan.
    #[serde(default)]
    #[schema(value_type = Vec<AreaInput>)]
    #[schema(max_items = 1_000)]
    pub areas: Vec<ExtraArea>,
    /// The time zone for displaying times, such as `Europe/Vienna`.
    #[serde(default, rename = "timeZone")]
    pub time_zone: Option<String>,
}

/// The body of `POST /venues`.
// In the released `VenueInput` the plan is required, so this type takes its place in the OpenAPI document.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schema(as = VenueInput)]
pub struct NewVenueInput {
    #[schema(min_length = 1, max_length = 200)]
    pub name: String,
    #[schema(max_length = 200)]
    pub city: String,
    #[schema(max_length = 200)]
    pub country: String,
    /// A seating plan in the format of pretix. `POST /venues/preview` converts a seat list into one. A venue with only
    /// `areas` needs none.
    #[serde(default)]
    #[schema(value_type = SeatingPlan, required = false)]
    pub plan: Option<Box<RawValue>>,
    /// Unnumbered areas to add to those in the plan.
    #[serde(default)]
    #[schema(value_type = Vec<AreaInput>)]
    pub areas: Vec<ExtraArea>,
    /// The time zone for displaying times, such as `Europe/Vienna`.
    pub time_zone: Option<String>,
}

impl NewVenueInput {
    /// Supplies a missing plan, whose categories are those of the areas. `None` if there are no areas either.
    pub fn with_plan(self) -> Option<VenueInput> {
        let Self { name, city, country, plan, areas, time_zone } = self;
        let plan = plan.or_else(|| {
            let mut seen = BTreeSet::new();
            let names = areas.iter().map(|area| area.category.trim()).filter(|name| seen.insert(*name));
            let categories: Vec<_> = names.map(|name| json!({"name": name})).collect();
            let plan = json!({"name": areas.first()?.name, "categories": categories});
            RawValue::from_string(plan.to_string()).ok()
        })?;
        Some(VenueInput { name, city, country, plan, areas, time_zone })
    }
}

/// An area without numbered seats.
#[derive(ToSchema)]
// The OpenAPI schema for the engine's type.
pub struct AreaInput {
    pub name: String,
    /// The number of standing places on sale.
    #[schema(minimum = 1, maximum = 1000000)]
    pub capacity: u32,
    /// The price category. If there is a plan, it must be one of the plan's.
    pub category: String,
}

/// A human-readable error or warning about a seating plan.
#[derive(Debug, Clone, Serialize, ToSchema)]
pub struct PlanRemark {
    /// The location in the plan or file.
    pub place: String,
    pub message: String,
    pub severity: Severity,
}

/// An error makes a plan unusable; a warning does not.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum Severity {
    Error,
    Warning,
}

/// Converts a plan's problems into human-readable messages.
pub fn remarks(problems: &PlanProblems, severity: Severity) -> Vec<PlanRemark> {
    let say =
        |place: &str, message: &str| PlanRemark { place: place.to_owned(), message: message.to_owned(), severity };
    let named = problems.named.iter().map(|problem| say(&problem.place, &problem.message));
    named.chain((problems.more > 0).then(|| say("elsewhere", &format!("{} more", problems.more)))).collect()
}

/// An area of a venue that is on sale.
#[derive(Debug, Serialize, ToSchema)]
pub struct AreaOnSale<'a> {
    pub name: &'a str,
    pub capacity: u32,
    pub category: Option<&'a str>,
}

/// The areas of a map.
pub fn areas_on_sale(map: &SeatMap) -> Vec<AreaOnSale<'_>> {
    let category = |id| map.category(id).map(|category| category.name.as_str());
    let areas = map.areas.iter();
    areas
        .map(|area| AreaOnSale { name: &area.name, capacity: area.capacity, category: category(area.category) })
        .collect()
}

/// The response to `POST /venues`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MadeVenue<'a> {
    pub venue_id: String,
    /// The version of its layout.
    pub version: u32,
    pub time_zone: Option<String>,
    /// The number of seats.
    pub seats: usize,
    pub areas: Vec<AreaOnSale<'a>>,
    /// The price categories, by name.
    pub categories: Vec<&'a str>,
    /// Possible mistakes in the plan.
    pub warnings: Vec<PlanRemark>,
}

/// The response to `GET /venues`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VenueList<'a> {
    pub items: Vec<VenueBody<'a>>,
    pub next_cursor: Option<String>,
}

/// A venue.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VenueBody<'a> {
    pub venue_id: String,
    pub name: &'a str,
    pub city: &'a str,
    pub country: &'a str,
    pub time_zone: Option<&'a str>,
}
