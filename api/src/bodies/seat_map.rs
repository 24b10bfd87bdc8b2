//! The layout of a venue.

use serde::Serialize;
use utoipa::ToSchema;
use vestibule_engine::{
    SEAT_COMPANION, SEAT_GAP_AFTER, SEAT_RESTRICTED_VIEW, SEAT_STEP_FREE, SEAT_WHEELCHAIR, Seat, SeatIndex, SeatMap,
    SeatRow, VenueRecord,
};

/// The body of `GET /venues/{id}/seatmap`.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = SeatMap)]
pub struct SeatMapBody<'a> {
    pub venue_id: String,
    /// The version of this layout. Each version is immutable.
    pub version: u32,
    pub name: &'a str,
    pub city: &'a str,
    pub country: &'a str,
    /// The name of the seating plan.
    pub plan: &'a str,
    pub categories: Vec<MapCategory<'a>>,
    pub sections: Vec<MapSection<'a>>,
    pub areas: Vec<MapArea<'a>>,
}

/// A price category.
#[derive(Serialize, ToSchema)]
pub struct MapCategory<'a> {
    pub name: &'a str,
    pub color: &'a str,
}

/// An area without numbered seats.
#[derive(Serialize, ToSchema)]
pub struct MapArea<'a> {
    pub id: &'a str,
    pub capacity: u32,
    pub category: Option<&'a str>,
}

/// A section with its rows.
#[derive(Serialize, ToSchema)]
pub struct MapSection<'a> {
    pub name: &'a str,
    pub rows: Vec<MapRow<'a>>,
}

/// A row with its seats, from one end to the other.
#[derive(Serialize, ToSchema)]
pub struct MapRow<'a> {
    pub name: &'a str,
    pub seats: Vec<MapSeat<'a>>,
}

/// A seat on the map.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MapSeat<'a> {
    /// The human-readable id, unique within the venue: `Stalls-C-12`.
    pub id: Option<&'a str>,
    /// The number printed on the seat.
    pub label: &'a str,
    /// The horizontal position, in the seating plan's units.
    pub x: f64,
    pub y: f64,
    pub category: Option<&'a str>,
    pub accessibility: Vec<Accessibility>,
    /// Whether an aisle follows.
    pub gap_after: bool,
}

/// An accessibility attribute of a seat.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum Accessibility {
    Wheelchair,
    Companion,
    RestrictedView,
    StepFree,
}

const ACCESSIBILITY: [(u8, Accessibility); 4] = [
    (SEAT_WHEELCHAIR, Accessibility::Wheelchair),
    (SEAT_COMPANION, Accessibility::Companion),
    (SEAT_RESTRICTED_VIEW, Accessibility::RestrictedView),
    (SEAT_STEP_FREE, Accessibility::StepFree),
];

impl<'a> SeatMapBody<'a> {
    pub fn new(record: &'a VenueRecord, index: &'a SeatIndex) -> Self {
        let map = &record.map;
        let category = |id: vestibule_engine::CategoryId| map.category(id).map(|category| category.name.as_str());
        let mut ids = index.labels();
        let mut on_map = |seat: &'a Seat| MapSeat {
            id: ids.next(),
            label: &seat.number,
            x: f64::from(seat.x) / 1_000.0,
            y: f64::from(seat.y) / 1_000.0,
            category: category(seat.category),
            accessibility: ACCESSIBILITY.iter().filter(|(flag, _)| seat.flags & flag != 0).map(|&(_, is)| is).collect(),
            gap_after: seat.flags & SEAT_GAP_AFTER != 0,
        };
        let mut row = |row: &'a SeatRow| MapRow {
            name: &row.name,
            seats: row
                .seats
                .iter()
                .filter_map(|it| {
                    // A removed seat keeps its id.
                    let seat = on_map(it);
                    (!it.is_removed()).then_some(seat)
                })
                .collect(),
        };
        let sections = map.sections.iter();
        Self {
            venue_id: record.venue.to_string(),
            version: record.seat_map_version,
            name: &record.name,
            city: &record.city,
            country: &record.country,
            plan: &map.name,
            sections: sections
                .map(|section| MapSection { name: &section.name, rows: section.rows.iter().map(&mut row).collect() })
                .collect(),
            areas: areas(map),
            categories: categories(map),
        }
    }
}

pub(super) fn categories(map: &SeatMap) -> Vec<MapCategory<'_>> {
    map.categories.iter().map(|category| MapCategory { name: &category.name, color: &category.color }).collect()
}

pub(super) fn areas(map: &SeatMap) -> Vec<MapArea<'_>> {
    let category = |id| map.category(id).map(|category| category.name.as_str());
    let areas = map.areas.iter();
    areas.map(|area| MapArea { id: &area.name, capacity: area.capacity, category: category(area.category) }).collect()
}
