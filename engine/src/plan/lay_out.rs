//! Automatic layout for seats without coordinates: centred rows from front to back, and sections one behind another.
//! The best seats are therefore in the first section listed.

use super::ExtraArea;
use super::order::{ListedSeat, arrange_row_seats, sort_rows_front_to_back};
use super::write::{
    Category, Plan, Position, ROW_DEPTH, Row, SEAT_WIDTH, Seat, SeatExtras, Size, Zone, write_with_areas,
};
use crate::seat_map::{SEAT_BLOCKED, SEAT_COMPANION, SEAT_RESTRICTED_VIEW, SEAT_STEP_FREE, SEAT_WHEELCHAIR};
use std::collections::{BTreeMap, BTreeSet};

/// The distance between two sections.
const AISLE: i64 = 200;
/// The maximum depth of a plan, in plan units.
const DEPTH_MAX: i64 = crate::POSITION_MAX as i64 / 1_000;

/// A row's name and seats.
type ListedRow<'a> = (&'a str, Vec<&'a ListedSeat>);

/// Generates a plan for these seats. Sections keep the list's order, and rows start at 1 or A. Seats keep the list's
/// order unless it is implausible, as when a text sort has put 10 before 2.
pub fn lay_out(name: &str, seats: &[ListedSeat]) -> String {
    lay_out_with_areas(name, seats, &[])
}

/// Like [`lay_out`], with standing areas.
pub fn lay_out_with_areas(name: &str, seats: &[ListedSeat], areas: &[ExtraArea]) -> String {
    let mut categories = Vec::new();
    let mut known = BTreeSet::from([""]);
    let mut sections: Vec<(&str, Vec<ListedRow<'_>>)> = Vec::new();
    let mut section_numbers = BTreeMap::new();
    let mut row_numbers = BTreeMap::new();
    for seat in seats {
        if known.insert(&seat.category) {
            categories.push(&seat.category);
        }
        let section = *section_numbers.entry(seat.section.as_str()).or_insert_with(|| {
            sections.push((&seat.section, Vec::new()));
            sections.len() - 1
        });
        let rows = &mut sections[section].1;
        let row = *row_numbers.entry((section, seat.row.as_str())).or_insert_with(|| {
            rows.push((&seat.row, Vec::new()));
            rows.len() - 1
        });
        rows[row].1.push(seat);
    }
    let mut guids = 0..;
    let mut zones = Vec::with_capacity(sections.len());
    let mut top = 0;
    let mut widest = 0;
    // Beyond about ten thousand rows, reduce the spacing to stay within `DEPTH_MAX`.
    let closer = (row_numbers.len() as i64 * ROW_DEPTH + sections.len() as i64 * AISLE) / DEPTH_MAX + 1;
    for (name, rows) in &mut sections {
        let LaidOutSection { name, rows, width } = LaidOutSection::new(name, rows, ROW_DEPTH / closer, &mut guids);
        let position = Position { x: 0, y: top };
        top += (rows.len() as i64 * ROW_DEPTH + AISLE) / closer;
        widest = widest.max(width);
        zones.push(Zone { name, position, rows });
    }
    categories.extend(areas.iter().map(|area| &area.category).filter(|category| known.insert(category)));
    let category = |name: &&String| Category { name: (*name).clone(), color: String::new() };
    let categories = categories.iter().map(category).collect();
    write_with_areas(
        &Plan { name: name.to_owned(), size: Size { width: widest, height: top }, categories, zones },
        areas,
    )
}

struct LaidOutSection {
    name: String,
    rows: Vec<Row>,
    width: i64,
}

impl LaidOutSection {
    /// Draws a section. Its rows are centred.
    fn new(name: &str, rows: &mut Vec<ListedRow<'_>>, row_depth: i64, guids: &mut impl Iterator<Item = u32>) -> Self {
        sort_rows_front_to_back(rows);
        let mut width = SEAT_WIDTH;
        let rows = rows.iter_mut().enumerate().map(|(depth, (row, seats))| {
            let places = arrange_row_seats(seats);
            let row_width = places.last().copied().unwrap_or_default() * SEAT_WIDTH;
            width = width.max(row_width + SEAT_WIDTH);
            let seats = seats.iter().zip(places).zip(&mut *guids);
            let seats = seats
                .map(|((seat, place), guid)| position_seat(seat, place * SEAT_WIDTH - row_width / 2, guid))
                .collect();
            Row { row_number: (*row).to_owned(), position: Position { x: 0, y: depth as i64 * row_depth }, seats }
        });
        let rows = rows.collect();
        Self { name: name.to_owned(), rows, width }
    }
}

fn position_seat(seat: &ListedSeat, x: i64, guid: u32) -> Seat {
    let has = |flag| seat.flags & flag != 0;
    let extras = SeatExtras {
        wheelchair: has(SEAT_WHEELCHAIR),
        companion: has(SEAT_COMPANION),
        restricted_view: has(SEAT_RESTRICTED_VIEW),
        step_free: has(SEAT_STEP_FREE),
        kept_back: has(SEAT_BLOCKED),
        gap_after: false,
    };
    Seat {
        seat_guid: guid.to_string(),
        seat_number: seat.number.clone(),
        position: Position { x, y: 0 },
        category: seat.category.clone(),
        ours: Some(extras).filter(|extras| *extras != SeatExtras::default()),
    }
}
