//! The compact seat map: a columnar encoding instead of one object per seat.
//!
//! A column has one number per seat, in seat id order, and is delta- and run-length encoded. Seats in a row are evenly
//! spaced and consecutively numbered, so most deltas repeat.

use crate::bodies::seat_map::{MapArea, MapCategory, MapPoint};
use crate::ids::VenueId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::openapi::schema::{ArrayBuilder, OneOfBuilder, Schema, Type};
use utoipa::openapi::{Object, RefOr};
use utoipa::{PartialSchema, ToSchema};

/// The compact body of `GET /venues/{id}/seatmap`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CompactSeatMap {
    pub venue_id: VenueId,
    pub version: u32,
    pub name: String,
    pub city: String,
    pub country: String,
    pub plan: String,
    pub categories: Vec<MapCategory>,
    pub areas: Vec<MapArea>,
    /// The corners of the stage, if the plan draws one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub stage: Option<Vec<MapPoint>>,
    /// The total number of seats.
    pub seats: usize,
    /// Divide `x` and `y` by this to get plan units.
    pub per_unit: u32,
    pub sections: Vec<CompactSection>,
    pub number: Column,
    /// Seat numbers that are not plain integers, by seat id.
    pub numbers: BTreeMap<u32, String>,
    pub x: Column,
    pub y: Column,
    pub category: Column,
    pub flags: Column,
}

/// A section: the names of its rows, and how many seats each has.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CompactSection {
    pub name: String,
    pub rows: Vec<String>,
    /// The number of seats in each row.
    pub seats: Vec<usize>,
}

/// One number per seat, as runs of equal differences from the previous seat. The first difference is from 0.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Column(pub Vec<ColumnRun>);

/// A difference, and how many consecutive seats have it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum ColumnRun {
    Once(i64),
    Repeated(i64, u32),
}

impl FromIterator<i64> for Column {
    fn from_iter<I: IntoIterator<Item = i64>>(values: I) -> Self {
        let mut runs = Vec::new();
        let mut previous = 0;
        for value in values {
            let delta = value - previous;
            previous = value;
            match runs.last_mut() {
                Some(run) if *run == ColumnRun::Once(delta) => *run = ColumnRun::Repeated(delta, 2),
                Some(ColumnRun::Repeated(repeated, times)) if *repeated == delta => *times += 1,
                _ => runs.push(ColumnRun::Once(delta)),
            }
        }
        Self(runs)
    }
}

impl PartialSchema for Column {
    fn schema() -> RefOr<Schema> {
        let number = || Object::with_type(Type::Integer);
        let run = ArrayBuilder::new().items(number()).min_items(Some(2)).max_items(Some(2));
        ArrayBuilder::new().items(OneOfBuilder::new().item(number()).item(run)).into()
    }
}

impl ToSchema for Column {}
