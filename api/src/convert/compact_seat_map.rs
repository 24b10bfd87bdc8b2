//! Conversions for [`bodies::compact_seat_map`](crate::bodies::compact_seat_map).

use super::seat_map::{areas, categories, corners};
use crate::bodies::compact_seat_map::{CompactSeatMap, CompactSection};
use vestibule_engine::VenueRecord;

/// Positions are stored in thousandths of a plan unit.
const THOUSANDTHS: u32 = 1_000;

impl CompactSeatMap {
    pub fn new(record: &VenueRecord) -> Self {
        let map = &*record.map;
        let positions = map.seats().flat_map(|seat| [seat.x, seat.y]);
        let unit = positions.fold(THOUSANDTHS, |unit, position| common_divisor(position.unsigned_abs(), unit));
        let scaled = |position: i32| i64::from(position) / i64::from(unit);
        Self {
            venue_id: record.venue.into(),
            version: record.seat_map_version,
            name: record.name.clone(),
            city: record.city.clone(),
            country: record.country.clone(),
            plan: map.name.clone(),
            categories: categories(map),
            areas: areas(map),
            stage: map.shapes.stage.as_ref().map(corners),
            seats: map.seat_count(),
            per_unit: THOUSANDTHS / unit,
            sections: map.sections.iter().map(section).collect(),
            number: map.seats().map(|seat| parse_canonical_number(&seat.number).map_or(0, i64::from)).collect(),
            numbers: (0..)
                .zip(map.seats())
                .filter(|(_, seat)| parse_canonical_number(&seat.number).is_none())
                .map(|(id, seat)| (id, seat.number.clone()))
                .collect(),
            x: map.seats().map(|seat| scaled(seat.x)).collect(),
            y: map.seats().map(|seat| scaled(seat.y)).collect(),
            category: map.seats().map(|seat| i64::from(seat.category.0)).collect(),
            flags: map.seats().map(|seat| i64::from(seat.flags)).collect(),
        }
    }
}

fn section(section: &vestibule_engine::Section) -> CompactSection {
    let vestibule_engine::Section { name, rows } = section;
    let seats = rows.iter().map(|row| row.seats.len()).collect();
    CompactSection { name: name.clone(), rows: rows.iter().map(|row| row.name.clone()).collect(), seats }
}

/// Parses a seat number in canonical decimal form. Rejects `012` and `12A`.
fn parse_canonical_number(text: &str) -> Option<u32> {
    let number: u32 = text.parse().ok()?;
    (number.to_string() == text && number <= i32::MAX as u32).then_some(number)
}

fn common_divisor(a: u32, b: u32) -> u32 {
    if a == 0 { b } else { common_divisor(b % a, a) }
}
