//! Draws a preview of a seating plan, so that organisers can check it. It is rendered on the server and needs no
//! JavaScript.

use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt::Write;
use vestibule_engine::plan::PlanProblems;
use vestibule_engine::{SEAT_BLOCKED, SeatMap};
use vestibule_web::views::{Drawing, PlanLabels};

/// If a venue has more seats, only some of them are drawn.
const SEATS_MAX: usize = 20_000;
/// With more rows than this, their names would be too small to read.
const ROW_LABELS_MAX: usize = 150;
/// The distance between two seats in the drawing.
const PITCH: f64 = 10.0;
/// The largest width and height of a drawing.
const SIDE_MAX: f64 = 100_000.0;

/// A seat that is drawn.
struct Dot {
    x: f64,
    y: f64,
    group: usize,
    is_marked: bool,
}

fn dots_of(map: &SeatMap) -> Vec<Dot> {
    let dots = map.seats().map(|seat| Dot {
        x: seat.x.into(),
        y: seat.y.into(),
        group: seat.category.0.into(),
        is_marked: seat.flags & SEAT_BLOCKED != 0,
    });
    dots.collect()
}

/// Draws a venue, marking the seats that are not for sale.
pub(in crate::pages::organiser) fn draw_seat_map(map: &SeatMap) -> Option<Drawing> {
    draw(&dots_of(map))
}

/// Names the sections, rows and price bands in the drawing of a venue.
pub(in crate::pages::organiser) fn label_seat_map(map: &SeatMap) -> PlanLabels {
    let mut labels = PlanLabels::default();
    let Some(projection) = Projection::of(&dots_of(map)) else { return labels };
    labels.bands = map.categories.iter().map(|category| category.name.clone()).collect();
    for section in &map.sections {
        let seats = || section.rows.iter().flat_map(|row| &row.seats);
        let sides = seats().map(|seat| seat.x).min().zip(seats().map(|seat| seat.x).max());
        if let Some(((left, right), top)) = sides.zip(seats().map(|seat| seat.y).min()) {
            let middle = f64::midpoint(left.into(), right.into());
            labels.sections.push((section.name.clone(), projection.apply(middle, top.into())));
        }
        labels.rows.extend(section.rows.iter().filter_map(|row| {
            let first = row.seats.iter().min_by_key(|seat| seat.x)?;
            Some((row.name.clone(), projection.apply(first.x.into(), first.y.into())))
        }));
    }
    if labels.rows.len() > ROW_LABELS_MAX {
        labels.rows.clear();
    }
    labels
}

/// Draws as much of an invalid seating plan as possible, marking the seats with errors.
pub(super) fn draw_invalid_plan(plan: &str, problems: &PlanProblems) -> Option<Drawing> {
    let plan: Value = serde_json::from_str(plan).ok()?;
    let place = |of: &Value| {
        let side = |name: &str| of["position"][name].as_f64().unwrap_or_default();
        (side("x"), side("y"))
    };
    // If a name occurs twice, the first one counts.
    let categories = list(&plan, "categories").iter().enumerate().rev();
    let categories: BTreeMap<&str, usize> =
        categories.filter_map(|(at, category)| Some((category["name"].as_str()?, at))).collect();
    let mut dots = Vec::new();
    for (zone_at, zone) in list(&plan, "zones").iter().enumerate() {
        for (row_at, row) in list(zone, "rows").iter().enumerate() {
            for (seat_at, seat) in list(row, "seats").iter().enumerate() {
                let [zone, row, own] = [place(zone), place(row), place(seat)];
                let path = format!("zones[{zone_at}].rows[{row_at}].seats[{seat_at}]");
                let is_marked = problems.named.iter().any(|problem| {
                    problem.path.strip_prefix(&path).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
                });
                let category = seat["category"].as_str().and_then(|name| categories.get(name));
                let group = category.copied().unwrap_or_default();
                dots.push(Dot { x: zone.0 + row.0 + own.0, y: zone.1 + row.1 + own.1, group, is_marked });
            }
        }
    }
    draw(&dots)
}

fn list<'a>(of: &'a Value, name: &str) -> &'a [Value] {
    of[name].as_array().map_or(&[], Vec::as_slice)
}

/// The distance between two seats: the median over neighbours in the list.
fn pitch(dots: &[Dot]) -> f64 {
    let mut steps: Vec<f64> = dots.windows(2).map(|two| (two[0].x - two[1].x).hypot(two[0].y - two[1].y)).collect();
    steps.retain(|step| *step > 0.0);
    steps.sort_by(f64::total_cmp);
    steps.get(steps.len() / 2).copied().unwrap_or(1.0)
}

/// Maps the coordinates of a seating plan to those of its drawing.
struct Projection {
    left: f64,
    top: f64,
    right: f64,
    bottom: f64,
    scale: f64,
}

impl Projection {
    fn of(dots: &[Dot]) -> Option<Self> {
        let bounds = |side: fn(&Dot) -> f64| {
            let sides = || dots.iter().map(side);
            (sides().fold(f64::INFINITY, f64::min), sides().fold(f64::NEG_INFINITY, f64::max))
        };
        let ((left, right), (top, bottom)) = (bounds(|dot| dot.x), bounds(|dot| dot.y));
        if dots.is_empty() || ![left, right, top, bottom].iter().all(|side| side.is_finite()) {
            return None;
        }
        let widest = (right - left).max(bottom - top).max(1e-9);
        Some(Self { left, top, right, bottom, scale: (PITCH / pitch(dots)).min(SIDE_MAX / widest) })
    }

    /// The result is rounded, to keep thousands of coordinates short.
    fn apply(&self, x: f64, y: f64) -> [i64; 2] {
        [x - self.left, y - self.top].map(|offset| (offset * self.scale + PITCH / 2.0).round() as i64)
    }
}

fn draw(dots: &[Dot]) -> Option<Drawing> {
    let projection = Projection::of(dots)?;
    let [width, height] = projection.apply(projection.right, projection.bottom).map(|side| side + PITCH as i64 / 2);
    let mut drawing = Drawing { width, height, ..Drawing::default() };
    let step = dots.len().div_ceil(SEATS_MAX);
    for (at, dot) in dots.iter().enumerate() {
        let [x, y] = projection.apply(dot.x, dot.y);
        if dot.is_marked && drawing.marks.len() < 1_000 {
            drawing.marks.push([x, y]);
        }
        if at % step == 0 {
            if drawing.seats.len() <= dot.group {
                drawing.seats.resize(dot.group + 1, String::new());
            }
            // Writing to a string cannot fail.
            let _ = write!(drawing.seats[dot.group], "M{x} {y}h0");
        }
    }
    Some(drawing)
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::plan;

    #[test]
    fn drawing_has_all_seats_and_marks_errors() {
        let theatre = plan::theatre();
        let map = plan::import(theatre.as_bytes()).unwrap();
        let drawing = draw_seat_map(&map).unwrap();
        assert_eq!(drawing.seats.iter().map(|path| path.matches('M').count()).sum::<usize>(), 1_204);
        assert!(drawing.width > 300 && drawing.height > 300 && drawing.marks.is_empty());

        let mut broken: Value = serde_json::from_str(&theatre).unwrap();
        broken["zones"][1]["rows"][0]["seats"][2]["category"] = "Gods".into();
        let broken = broken.to_string();
        let problems = plan::read(broken.as_bytes(), &[]).unwrap_err();
        assert_eq!(draw_invalid_plan(&broken, &problems).unwrap().marks.len(), 1);
        for nothing in ["", "{}", "[1]", r#"{"zones": [{"rows": [{"seats": []}]}]}"#] {
            assert_eq!(draw_invalid_plan(nothing, &problems), None);
        }
    }
}
