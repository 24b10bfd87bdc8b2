//! The seating plan of the demo's arena: a stage, a standing floor, and two tiers in the shape of a horseshoe. Lengths
//! are in centimetres.

use serde_json::{Value, json};
use std::f64::consts::PI;

const SEAT: f64 = 52.0;
const ROW: f64 = 85.0;
const AISLE: f64 = 130.0;
const ROWS: u32 = 11;
/// The length of a straight section, and half the width of the floor.
const BLOCK: f64 = 1_100.0;
/// The number of straight sections on each side.
const STRAIGHT: u32 = 4;

/// A section. `length` gives a row's length by its depth, and `place` a seat's position by its depth and its share of that length.
fn section(name: &str, category: &str, length: impl Fn(f64) -> f64, place: impl Fn(f64, f64) -> (f64, f64)) -> Value {
    let origin = json!({"x": 0, "y": 0});
    let row = |row: u32| {
        let depth = f64::from(row - 1) * ROW;
        let count = ((length(depth) - AISLE) / SEAT) as u32;
        let seat = |seat: u32| {
            let (x, y) = place(depth, 0.5 + (f64::from(seat) - f64::from(count + 1) / 2.0) * SEAT / length(depth));
            json!({
                "seat_guid": format!("{name}-{row}-{seat}"),
                "seat_number": seat.to_string(),
                "position": {"x": x as i64, "y": y as i64},
                "category": category,
                "x-vestibule": {"wheelchair": (row, seat) == (1, 1), "companion": (row, seat) == (1, 2)},
            })
        };
        json!({"row_number": row.to_string(), "position": origin, "seats": (1..=count).map(seat).collect::<Value>()})
    };
    json!({"name": name, "position": origin, "rows": (1..=ROWS).map(row).collect::<Value>()})
}

/// The stage, and two standing areas. The one at the back follows the curve of the tiers.
fn floor() -> Value {
    let rectangle = |top: f64, half_width: f64, height: f64, ours: Value| {
        let size = json!({"width": 2.0 * half_width, "height": height});
        json!({"shape": "rectangle", "position": {"x": -half_width, "y": top}, "rectangle": size, "x-vestibule": ours})
    };
    let stage = rectangle(-800.0, 900.0, 650.0, json!({"stage": true}));
    let front = json!({"name": "Front standing", "capacity": 400, "category": "Premium"});
    let front = rectangle(0.0, BLOCK, 1_300.0, front);
    let curve = (0..=24).map(|step| (PI * f64::from(step) / 24.0).sin_cos());
    let curve = curve.map(|(sin, cos)| (cos * BLOCK, (f64::from(STRAIGHT) + sin) * BLOCK));
    let corners = [(-BLOCK, 1_400.0), (BLOCK, 1_400.0)].into_iter().chain(curve);
    let back = json!({
        "shape": "polygon",
        "polygon": {"points": corners.map(|(x, y)| json!({"x": x as i64, "y": y as i64})).collect::<Value>()},
        "x-vestibule": {"name": "Floor standing", "capacity": 1_600, "category": "Floor"},
    });
    json!({"position": {"x": 0, "y": 0}, "rows": [], "areas": [stage, front, back]})
}

pub(crate) fn plan() -> String {
    let mut zones = vec![floor()];
    for (first, category, radius, curved) in [(101, "Lower", 1_300.0, 5), (201, "Upper", 2_400.0, 8)] {
        let end = f64::from(STRAIGHT);
        let angle = PI / f64::from(curved);
        for index in 0..2 * STRAIGHT + curved {
            let is_curved = (STRAIGHT..STRAIGHT + curved).contains(&index);
            let length = |depth| if is_curved { (radius + depth) * angle } else { BLOCK };
            let place = |depth: f64, share: f64| {
                let along = f64::from(index) + share - end;
                let around = along.clamp(0.0, f64::from(curved));
                let (sin, cos) = (around * angle).sin_cos();
                (-cos * (radius + depth), (end - (along - around).abs()) * BLOCK + sin * (radius + depth))
            };
            zones.push(section(&(first + index).to_string(), category, length, place));
        }
    }
    let categories = ["Premium", "Floor", "Lower", "Upper"].map(|name| json!({"name": name}));
    json!({"name": "Harbour Arena", "size": {"width": 6_600, "height": 7_700}, "categories": categories, "zones": zones}).to_string()
}

#[cfg(test)]
mod tests {
    #[test]
    fn arena_has_a_stage_and_a_standing_floor() {
        let map = vestibule_engine::plan::import(super::plan().as_bytes()).unwrap();
        assert_eq!((map.focus(), map.shapes.areas.len()), ([0, -475_000], 2));
    }
}
