//! Draws a preview of a seating plan, so that organisers can check it. It is rendered on the server and needs no
//! JavaScript.

use crate::services::BEHIND_STAGE_FIELD;
use serde_json::Value;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::ops::Range;
use vestibule_engine::plan::PlanProblems;
use vestibule_engine::{Polygon, Profile, SEAT_BLOCKED, SeatMap, Section};
use vestibule_web::views::{Drawing, PlanLabel, PlanLabels, PlanShape};

/// If a venue has more seats, only some of them are drawn.
const SEATS_MAX: usize = 20_000;
/// With more rows than this, their names would be too small to read.
const ROW_LABELS_MAX: usize = 150;
/// The distance between two seats in the drawing.
const PITCH: f64 = 10.0;
/// The largest width and height of a drawing.
const SIDE_MAX: f64 = 100_000.0;
/// The depth of the stage between two sections, in distances between seats. `venue.js` has the same minimum.
const STAGE_DEPTH: f64 = 8.0;
/// A section's name may touch seats whose centres are up to this far above its point.
const LABEL_HEIGHT: i64 = 25;

/// A seat that is drawn.
#[derive(Clone)]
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

/// Draws and labels a venue, marking the seats that are not for sale.
pub(in crate::pages::organiser) fn draw_venue(map: &SeatMap, profile: &Profile) -> (Option<Drawing>, PlanLabels) {
    let mut dots = dots_of(map);
    let outlines = map.shapes.stage.iter().chain(map.shapes.areas.values());
    let corners: Vec<[f64; 2]> = outlines.flat_map(|it| &it.0).map(|corner| corner.map(f64::from)).collect();
    // A plan that draws its stage already has every section in its place.
    let behind = if map.shapes.stage.is_some() { None } else { profile.get(BEHIND_STAGE_FIELD) };
    let behind = behind.and_then(|name| section_ranges(map).find(|(it, _)| it.name == *name));
    let depth = behind.and_then(|(_, seats)| move_behind_stage(&mut dots, seats, &corners));
    let Some(projection) = Projection::of(&dots, &corners) else { return (None, PlanLabels::default()) };
    let points: Vec<[i64; 2]> = dots.iter().map(|dot| projection.apply(dot.x, dot.y)).collect();
    let mut labels = label(map, &points);
    labels.stage_offset = (depth.unwrap_or_default() * projection.scale).round() as i64;
    labels.stage = map.shapes.stage.as_ref().map(|stage| draw_shape(stage, "", 0, &[], &projection));
    let mut areas: Vec<_> =
        map.shapes.areas.iter().filter_map(|(&id, outline)| Some((map.area(id)?, outline))).collect();
    areas.sort_by_key(|(_, outline)| {
        let [[left, top], [right, bottom]] = outline.bounds();
        Reverse((right - left) * (bottom - top))
    });
    let boxes: Vec<Bounds> = areas.iter().map(|(_, outline)| outline.bounds()).collect();
    for (at, (area, outline)) in areas.into_iter().enumerate() {
        labels.areas.push(draw_shape(outline, &area.name, area.category.0.into(), &boxes[at + 1..], &projection));
    }
    (Some(draw(&dots, &projection)), labels)
}

/// The top left and bottom right corners of a box.
type Bounds = [[i64; 2]; 2];

/// The largest part of a box that lies beside `cover`.
fn uncovered(room: Bounds, cover: &Bounds) -> Bounds {
    let [[left, top], [right, bottom]] = room;
    let [[cover_left, cover_top], [cover_right, cover_bottom]] = *cover;
    let sides = [
        [[left, top], [right.min(cover_left), bottom]],
        [[left.max(cover_right), top], [right, bottom]],
        [[left, top], [right, bottom.min(cover_top)]],
        [[left, top.max(cover_bottom)], [right, bottom]],
    ];
    let sides = sides.into_iter().filter(|[min, max]| min[0] < max[0] && min[1] < max[1]);
    sides.max_by_key(|[min, max]| (max[0] - min[0]) * (max[1] - min[1])).unwrap_or(room)
}

/// The label keeps clear of `covers`, the boxes of the shapes that are drawn on top.
fn draw_shape(outline: &Polygon, name: &str, band: usize, covers: &[Bounds], projection: &Projection) -> PlanShape {
    let corners = outline.0.iter().map(|&[x, y]| projection.apply(x.into(), y.into()));
    let points = corners.map(|[x, y]| format!("{x},{y}")).collect::<Vec<_>>().join(" ");
    let room = covers.iter().fold(outline.bounds(), uncovered);
    let [[left, top], [right, bottom]] = room.map(|[x, y]| projection.apply(x as f64, y as f64));
    // The stage has no name here, and its label has about six letters.
    let letters = name.chars().count().max(6) as i64;
    let [plan_width, _] = projection.apply(projection.right, projection.bottom);
    let font_size = ((right - left) / letters).min((bottom - top) / 3).min(plan_width / 30).max(9);
    let label = PlanLabel { name: name.to_owned(), x: left.midpoint(right), y: top.midpoint(bottom) };
    PlanShape { points, label, font_size, band }
}

/// Each section with the positions of its seats among all seats.
fn section_ranges(map: &SeatMap) -> impl Iterator<Item = (&Section, Range<usize>)> {
    map.sections.iter().scan(0, |end, section| {
        let start = *end;
        *end += section.rows.iter().map(|row| row.seats.len()).sum::<usize>();
        Some((section, start..*end))
    })
}

/// Turns a section round and centres it behind the stage. Returns the distance from its back row to the front of the
/// other sections, or `None` if it is empty or the only one.
fn move_behind_stage(dots: &mut [Dot], seats: Range<usize>, corners: &[[f64; 2]]) -> Option<f64> {
    let gap = STAGE_DEPTH * pitch(dots);
    let own = Projection::of(&dots[seats.clone()], &[])?;
    let others = Projection::of(&[&dots[..seats.start], &dots[seats.end..]].concat(), corners)?;
    for dot in &mut dots[seats] {
        dot.x = f64::midpoint(others.left, others.right) + f64::midpoint(own.left, own.right) - dot.x;
        dot.y = others.top - gap - (dot.y - own.top);
    }
    Some(gap + own.bottom - own.top)
}

/// Names the sections, rows and price bands of a venue whose seats are drawn at `points`.
fn label(map: &SeatMap, points: &[[i64; 2]]) -> PlanLabels {
    let mut labels = PlanLabels {
        bands: map.categories.iter().map(|category| category.name.clone()).collect(),
        ..PlanLabels::default()
    };
    let occupied = points.iter().map(|&[x, y]| (y, x)).collect();
    for (section, seats) in section_ranges(map) {
        let mut points = &points[seats];
        labels.sections.extend(place_name(&section.name, points, &occupied).map(|[x, y]| PlanLabel {
            name: section.name.clone(),
            x,
            y,
        }));
        for row in &section.rows {
            let (own, rest) = points.split_at(row.seats.len());
            labels.rows.extend(own.iter().min().map(|&[x, y]| PlanLabel { name: row.name.clone(), x, y }));
            points = rest;
        }
    }
    if labels.rows.len() > ROW_LABELS_MAX {
        labels.rows.clear();
    }
    labels
}

/// Places a section's name above its seats, or else below them. Returns `None` if it would touch a seat in both places.
/// `occupied` has the `(y, x)` of all seats.
fn place_name(name: &str, seats: &[[i64; 2]], occupied: &BTreeSet<(i64, i64)>) -> Option<[i64; 2]> {
    let xs = || seats.iter().map(|[x, _]| *x);
    let middle = i64::midpoint(xs().min()?, xs().max()?);
    // A generous estimate of half the text's width, plus the radius of a seat.
    let half = name.chars().map(|letter| if letter.is_ascii() { 5 } else { 7 }).sum::<i64>() + 5;
    // Rows may be curved, so only the seats in line with the name count, if there are any.
    let is_in_line = |x: i64| (x - middle).abs() <= half;
    let has_gap = !xs().any(is_in_line);
    let ys = || seats.iter().filter(|[x, _]| has_gap || is_in_line(*x)).map(|[_, y]| *y);
    let is_free = |&at: &i64| {
        (at - LABEL_HEIGHT..at).all(|y| occupied.range((y, middle - half)..=(y, middle + half)).next().is_none())
    };
    [ys().min()?, ys().max()? + LABEL_HEIGHT + 1].into_iter().find(is_free).map(|y| [middle, y])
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
                let zone = place(zone);
                let row = place(row);
                let own = place(seat);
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
    Some(draw(&dots, &Projection::of(&dots, &[])?))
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
    /// Covers the seats and the `corners` of outlines. `None` if there are no seats.
    fn of(dots: &[Dot], corners: &[[f64; 2]]) -> Option<Self> {
        let bounds = |axis: usize| {
            let sides = || dots.iter().map(|dot| [dot.x, dot.y]).chain(corners.iter().copied()).map(|at| at[axis]);
            (sides().fold(f64::INFINITY, f64::min), sides().fold(f64::NEG_INFINITY, f64::max))
        };
        let (left, right) = bounds(0);
        let (top, bottom) = bounds(1);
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

fn draw(dots: &[Dot], projection: &Projection) -> Drawing {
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
    drawing
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::plan;

    fn seats_in(drawing: &Drawing) -> Vec<[i64; 2]> {
        let dots = drawing.seats.iter().flat_map(|path| path.split('M').skip(1));
        let sides = dots.map(|dot| dot.trim_end_matches("h0").split_once(' ').unwrap());
        sides.map(|(x, y)| [x, y].map(|side| side.parse().unwrap())).collect()
    }

    #[test]
    fn section_names_are_clear_of_seats() {
        for plan in [plan::theatre(), plan::arena(6_000).unwrap()] {
            let map = plan::import(plan.as_bytes()).unwrap();
            let (drawing, labels) = draw_venue(&map, &Profile::new());
            assert_eq!(labels.sections.len(), map.sections.len());
            let seats = seats_in(&drawing.unwrap());
            for PlanLabel { name, x, y } in labels.sections {
                let touches =
                    |seat: &[i64; 2]| (seat[0] - x).abs() < 5 * name.len() as i64 && (y - 24..y).contains(&seat[1]);
                assert!(!seats.iter().any(touches), "{name}");
            }
        }
    }

    #[test]
    fn section_behind_the_stage_faces_the_others() {
        let map = plan::import(plan::theatre().as_bytes()).unwrap();
        let behind = |name: &str| draw_venue(&map, &Profile::from([(BEHIND_STAGE_FIELD.to_owned(), name.to_owned())]));
        let (drawing, labels) = behind("Balcony");
        let seats = seats_in(&drawing.unwrap());
        let stage = labels.stage_offset - 70..labels.stage_offset;
        let balcony = section_ranges(&map).last().unwrap().1.len();
        assert_eq!(seats.iter().filter(|[_, y]| *y < stage.start).count(), balcony);
        assert!(!seats.iter().any(|[_, y]| stage.contains(y)));
        let y_of = |row: &str| labels.rows.iter().rfind(|it| it.name == row).unwrap().y;
        assert!(y_of("H") < y_of("A"));
        assert_eq!(behind("Gods"), draw_venue(&map, &Profile::new()));
    }

    #[test]
    fn drawn_stage_is_in_the_drawing_and_moves_no_section() {
        let mut map = plan::import(plan::theatre().as_bytes()).unwrap();
        map.shapes.stage = Some(Polygon(vec![[-900_000, 900_000], [0, 900_000], [0, 1_800_000]]));
        let drawn = draw_venue(&map, &Profile::from([(BEHIND_STAGE_FIELD.to_owned(), "Balcony".to_owned())]));
        assert_eq!(drawn, draw_venue(&map, &Profile::new()));
        let stage = drawn.1.stage.unwrap();
        assert!(stage.points.starts_with("5,"), "{}", stage.points);
        assert!(seats_in(&drawn.0.unwrap()).iter().all(|[x, _]| *x > stage.label.x));
    }

    #[test]
    fn area_label_keeps_clear_of_an_area_on_top() {
        let pitch = [[0, 0], [100, 60]];
        assert_eq!(uncovered(pitch, &[[0, 10], [40, 50]]), [[40, 0], [100, 60]]);
        assert_eq!(uncovered(pitch, &[[200, 10], [240, 50]]), pitch);
    }

    #[test]
    fn drawing_has_all_seats_and_marks_errors() {
        let theatre = plan::theatre();
        let map = plan::import(theatre.as_bytes()).unwrap();
        let drawing = draw_venue(&map, &Profile::new()).0.unwrap();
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
