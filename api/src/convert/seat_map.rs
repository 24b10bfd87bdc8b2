//! Conversions for seat maps and the availability of their areas.

use crate::bodies::seat_map::{
    Accessibility, MapArea, MapCategory, MapPoint, MapRow, MapSeat, MapSection, SeatMapBody,
};
use crate::bodies::seats::AreaStates;
use vestibule_engine::{
    AreaCounts, AreaId, Polygon, SEAT_COMPANION, SEAT_GAP_AFTER, SEAT_RESTRICTED_VIEW, SEAT_STEP_FREE, SEAT_WHEELCHAIR,
    Seat, SeatIndex, SeatMap, SeatRow, VenueRecord,
};

const ACCESSIBILITY: [(u8, Accessibility); 4] = [
    (SEAT_WHEELCHAIR, Accessibility::Wheelchair),
    (SEAT_COMPANION, Accessibility::Companion),
    (SEAT_RESTRICTED_VIEW, Accessibility::RestrictedView),
    (SEAT_STEP_FREE, Accessibility::StepFree),
];

impl SeatMapBody {
    pub fn new(record: &VenueRecord, index: &SeatIndex) -> Self {
        let map = &record.map;
        let category = |id: vestibule_engine::CategoryId| map.category(id).map(|category| category.name.clone());
        let mut ids = index.labels();
        let mut on_map = |seat: &Seat| MapSeat {
            id: ids.next().map(str::to_owned),
            label: seat.number.clone(),
            x: f64::from(seat.x) / 1_000.0,
            y: f64::from(seat.y) / 1_000.0,
            category: category(seat.category),
            accessibility: ACCESSIBILITY.iter().filter(|(flag, _)| seat.flags & flag != 0).map(|&(_, is)| is).collect(),
            gap_after: seat.flags & SEAT_GAP_AFTER != 0,
        };
        let mut row = |row: &SeatRow| MapRow {
            name: row.name.clone(),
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
            venue_id: record.venue.into(),
            version: record.seat_map_version,
            name: record.name.clone(),
            city: record.city.clone(),
            country: record.country.clone(),
            plan: map.name.clone(),
            sections: sections
                .map(|section| MapSection {
                    name: section.name.clone(),
                    rows: section.rows.iter().map(&mut row).collect(),
                })
                .collect(),
            areas: areas(map),
            stage: map.shapes.stage.as_ref().map(corners),
            categories: categories(map),
        }
    }
}

pub(super) fn categories(map: &SeatMap) -> Vec<MapCategory> {
    map.categories
        .iter()
        .map(|category| MapCategory { name: category.name.clone(), color: category.color.clone() })
        .collect()
}

pub(super) fn areas(map: &SeatMap) -> Vec<MapArea> {
    let category = |id| map.category(id).map(|category| category.name.clone());
    let areas = map.areas.iter().zip((0..).map(AreaId));
    areas
        .map(|(area, id)| MapArea {
            id: area.name.clone(),
            capacity: area.capacity,
            category: category(area.category),
            outline: map.shapes.areas.get(&id).map(corners),
        })
        .collect()
}

pub(super) fn corners(outline: &Polygon) -> Vec<MapPoint> {
    outline.0.iter().map(|&[x, y]| MapPoint { x: f64::from(x) / 1_000.0, y: f64::from(y) / 1_000.0 }).collect()
}

impl From<&AreaCounts> for AreaStates {
    fn from(counts: &AreaCounts) -> Self {
        let AreaCounts { capacity, held, sold } = *counts;
        Self { capacity, available: counts.available(), held, sold }
    }
}
