//! The compact seat map: a columnar encoding instead of one object per seat.
//!
//! A column has one number per seat, in seat id order, and is delta- and run-length encoded. Seats in a row are evenly
//! spaced and consecutively numbered, so most deltas repeat.

use super::seat_map::{areas, categories};
use crate::bodies::seat_map::{MapArea, MapCategory};
use serde::ser::SerializeSeq;
use serde::{Serialize, Serializer};
use std::collections::BTreeMap;
use utoipa::openapi::schema::{ArrayBuilder, OneOfBuilder, Schema, Type};
use utoipa::openapi::{Object, RefOr};
use utoipa::{PartialSchema, ToSchema};
use vestibule_engine::VenueRecord;

/// Positions are stored in thousandths of a plan unit.
const THOUSANDTHS: u32 = 1_000;

/// The compact body of `GET /venues/{id}/seatmap`.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CompactSeatMap<'a> {
    pub venue_id: String,
    pub version: u32,
    pub name: &'a str,
    pub city: &'a str,
    pub country: &'a str,
    pub plan: &'a str,
    pub categories: Vec<MapCategory<'a>>,
    pub areas: Vec<MapArea<'a>>,
    /// The total number of seats.
    pub seats: usize,
    /// Divide `x` and `y` by this to get plan units.
    pub per_unit: u32,
    pub sections: Vec<CompactSection<'a>>,
    pub number: Column,
    /// Seat numbers that are not plain integers, by seat id.
    pub numbers: BTreeMap<u32, &'a str>,
    pub x: Column,
    pub y: Column,
    pub category: Column,
    pub flags: Column,
}

/// A section: the names of its rows, and how many seats each has.
#[derive(Serialize, ToSchema)]
pub struct CompactSection<'a> {
    pub name: &'a str,
    pub rows: Vec<&'a str>,
    /// The number of seats in each row.
    pub seats: Vec<usize>,
}

/// One number per seat, encoded as (delta, run length) pairs. Each delta is the difference from the previous seat.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Column {
    steps: Vec<(i64, u32)>,
    last: i64,
}

impl PartialSchema for Column {
    fn schema() -> RefOr<Schema> {
        let number = || Object::with_type(Type::Integer);
        let run = ArrayBuilder::new().items(number()).min_items(Some(2)).max_items(Some(2));
        ArrayBuilder::new().items(OneOfBuilder::new().item(number()).item(run)).into()
    }
}

impl ToSchema for Column {}

impl Column {
    fn push(&mut self, value: i64) {
        let step = value - self.last;
        self.last = value;
        match self.steps.last_mut() {
            Some((before, times)) if *before == step => *times += 1,
            _ => self.steps.push((step, 1)),
        }
    }
}

impl FromIterator<i64> for Column {
    fn from_iter<I: IntoIterator<Item = i64>>(values: I) -> Self {
        let mut column = Self::default();
        values.into_iter().for_each(|value| column.push(value));
        column
    }
}

impl Serialize for Column {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut items = serializer.serialize_seq(Some(self.steps.len()))?;
        for step in &self.steps {
            match step {
                (step, 1) => items.serialize_element(step)?,
                run => items.serialize_element(run)?,
            }
        }
        items.end()
    }
}

impl<'a> CompactSeatMap<'a> {
    pub fn new(record: &'a VenueRecord) -> Self {
        let map = &*record.map;
        let positions = map.seats().flat_map(|seat| [seat.x, seat.y]);
        let unit = positions.fold(THOUSANDTHS, |unit, position| common_divisor(position.unsigned_abs(), unit));
        let scaled = |position: i32| i64::from(position) / i64::from(unit);
        Self {
            venue_id: record.venue.to_string(),
            version: record.seat_map_version,
            name: &record.name,
            city: &record.city,
            country: &record.country,
            plan: &map.name,
            categories: categories(map),
            areas: areas(map),
            seats: map.seat_count(),
            per_unit: THOUSANDTHS / unit,
            sections: map.sections.iter().map(section).collect(),
            number: map.seats().map(|seat| parse_canonical_number(&seat.number).map_or(0, i64::from)).collect(),
            numbers: (0..)
                .zip(map.seats())
                .filter(|(_, seat)| parse_canonical_number(&seat.number).is_none())
                .map(|(id, seat)| (id, seat.number.as_str()))
                .collect(),
            x: map.seats().map(|seat| scaled(seat.x)).collect(),
            y: map.seats().map(|seat| scaled(seat.y)).collect(),
            category: map.seats().map(|seat| i64::from(seat.category.0)).collect(),
            flags: map.seats().map(|seat| i64::from(seat.flags)).collect(),
        }
    }
}

fn section(section: &vestibule_engine::Section) -> CompactSection<'_> {
    let vestibule_engine::Section { name, rows } = section;
    let seats = rows.iter().map(|row| row.seats.len()).collect();
    CompactSection { name, rows: rows.iter().map(|row| row.name.as_str()).collect(), seats }
}

/// Parses a seat number in canonical decimal form. Rejects `012` and `12A`.
fn parse_canonical_number(text: &str) -> Option<u32> {
    let number: u32 = text.parse().ok()?;
    (number.to_string() == text && number <= i32::MAX as u32).then_some(number)
}

fn common_divisor(a: u32, b: u32) -> u32 {
    if a == 0 { b } else { common_divisor(b % a, a) }
}
