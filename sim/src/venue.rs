//! The seating plan of a run's venue.

use serde_json::{Value, json};
use vestibule_engine::plan::{self, ExtraArea};
use vestibule_engine::{SEAT_WHEELCHAIR, SeatId, SeatMap};

/// Standing areas: name, capacity and category. They are small, so that they sometimes sell out.
const AREAS: [(&str, u32, &str); 2] = [("Terrace", 12, "Lower"), ("Gallery", 6, "Upper")];

/// A layout with this many seats, and with areas.
pub(crate) fn layout(seats: usize) -> SeatMap {
    let plan = plan::arena(seats).expect("the options name sizes that there are plans for");
    let areas = AREAS.map(|(name, capacity, category)| ExtraArea {
        name: name.to_owned(),
        capacity,
        category: category.to_owned(),
    });
    plan::import_with_areas(plan.as_bytes(), &areas).expect("the generated plan is valid")
}

/// The number of ordinary seats in the [`club`]. It is also the id of the wheelchair space.
pub(crate) const CLUB_SEATS: u32 = 2;

/// A layout with one short row, which ends in a wheelchair space.
pub(crate) fn club() -> SeatMap {
    let mut map = layout(400);
    map.areas.clear();
    map.sections.truncate(1);
    map.sections[0].rows.truncate(1);
    let seats = &mut map.sections[0].rows[0].seats;
    seats.truncate(CLUB_SEATS as usize + 1);
    seats[CLUB_SEATS as usize].flags = SEAT_WHEELCHAIR;
    map
}

/// The request that creates a venue with one row of seats, from `Stalls-1-1` on.
pub(crate) fn hall(seats: u64) -> Value {
    let seat = |number| json!({"seat_guid": format!("s{number}"), "seat_number": format!("{number}"), "position": {"x": 25 * number, "y": 0}, "category": "A"});
    let row = json!({"row_number": "1", "position": {"x": 0, "y": 0}, "seats": Vec::from_iter((1..=seats).map(seat))});
    let zones = [json!({"name": "Stalls", "position": {"x": 0, "y": 0}, "rows": [row]})];
    let plan =
        json!({"name": "Hall", "categories": [{"name": "A"}], "size": {"width": 900, "height": 600}, "zones": zones});
    json!({"name": "Hall", "city": "Ulm", "country": "DE", "timeZone": "Europe/Berlin", "plan": plan})
}

/// Finds a seat such as `B3`, the third of the second row, in the first section that has one.
pub(crate) fn find_seat(map: &SeatMap, name: &str) -> Option<SeatId> {
    let (&[row @ b'A'..=b'Z'], number) = name.split_at_checked(1).map(|(row, number)| (row.as_bytes(), number))? else {
        return None;
    };
    let ending = format!("-{}-{number}", row - b'A' + 1);
    (0..map.seat_count() as u32).map(SeatId).find(|seat| map.label(*seat).is_some_and(|label| label.ends_with(&ending)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seats_are_found_by_row_and_number() {
        let map = layout(300);
        let label = |name| find_seat(&map, name).and_then(|seat| map.label(seat));
        assert_eq!(label("B1").as_deref(), Some("Floor-A-2-1"));
        assert_eq!([label("A99"), label("AA1"), label("")], [None, None, None]);
    }
}
