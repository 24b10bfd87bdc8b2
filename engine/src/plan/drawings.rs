//! The drawings of a plan: their outlines, and which of them are the stage and the standing areas.

use super::format::{Area as PlanArea, Position};
use super::json::{Part, Scalar};
use crate::seat_map::{AreaId, CORNERS_MAX, POSITION_MAX, Polygon, SeatMap, Shapes};
use std::f64::consts::TAU;

/// The number of corners that approximate an ellipse.
const ELLIPSE_CORNERS: u32 = 48;
/// The font size of a text that gives none, in plan units.
const TEXT_SIZE_DEFAULT: f64 = 16.0;
/// The labels that mean the stage, in lower case and without spaces.
const STAGE_LABELS: [&str; 13] = [
    "stage",
    "thestage",
    "mainstage",
    "bühne",
    "buehne",
    "hauptbühne",
    "podium",
    "scène",
    "scene",
    "scena",
    "escenario",
    "screen",
    "leinwand",
];

/// A position in plan units.
pub(super) type Point = [f64; 2];

/// What a drawing's `x-vestibule` says about it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Mark {
    None,
    Stage,
    NotStage,
    OnSale(AreaId),
}

struct Drawing {
    mark: Mark,
    /// In lower case and without spaces.
    label: String,
    /// Whether it is only a text, whose outline is an estimate.
    is_text: bool,
    outline: Polygon,
}

/// Collects the drawings of a plan.
#[derive(Default)]
pub(super) struct Drawings(Vec<Drawing>);

impl Drawings {
    /// Adds a drawing of the zone at `corner`. Fails if the map should show it, but its outline is unusable.
    pub(super) fn add(&mut self, area: &PlanArea, corner: Point, mark: Mark) -> Result<(), String> {
        let label = fold(&part(&area.text).and_then(|it| it.text.text().ok()).unwrap_or_default());
        let shape = area.shape.text().unwrap_or_default();
        let is_text = shape == "text";
        match outline(area, &shape, corner) {
            Some(outline) => self.0.push(Drawing { mark, label, is_text, outline }),
            None if is_stage(mark, &label) || matches!(mark, Mark::OnSale(_)) && !shape.is_empty() => {
                return Err(format!(
                    "the map cannot show this shape: it should be a rectangle, circle or ellipse with a size, \
                     or a polygon with 3 to {CORNERS_MAX} points"
                ));
            }
            None => {}
        }
        Ok(())
    }

    /// The outlines of the stage and of the map's areas. An area without its own takes the one labelled with its name.
    pub(super) fn shapes(&self, map: &SeatMap) -> Shapes {
        let marked = |mark| self.0.iter().find(|it| it.mark == mark);
        let labelled_stages = self.0.iter().filter(|it| is_stage(it.mark, &it.label));
        let stage = marked(Mark::Stage).or_else(|| labelled_stages.min_by_key(|it| it.is_text));
        let areas = map.areas.iter().zip((0..).map(AreaId)).filter_map(|(area, id)| {
            let name = fold(&area.name);
            let labelled = || self.0.iter().find(|it| it.mark == Mark::None && !it.is_text && it.label == name);
            Some((id, marked(Mark::OnSale(id)).or_else(labelled)?.outline.clone()))
        });
        let stage = stage.map(|stage| self.labelled_by(stage, map).unwrap_or(stage).outline.clone());
        Shapes { stage, areas: areas.collect() }
    }

    /// The smallest unlabelled drawing under a text. One with seats in it is the room, and not what the text names.
    fn labelled_by(&self, text: &Drawing, map: &SeatMap) -> Option<&Drawing> {
        if !text.is_text {
            return None;
        }
        let covers = |drawing: &Drawing| {
            let [[left, top], [right, bottom]] = drawing.outline.bounds();
            move |[x, y]: [i64; 2]| (left..=right).contains(&x) && (top..=bottom).contains(&y)
        };
        let size = |drawing: &&Drawing| {
            let [[left, top], [right, bottom]] = drawing.outline.bounds();
            (right - left) * (bottom - top)
        };
        let centre = text.outline.centre();
        let unlabelled = self.0.iter().filter(|it| it.mark == Mark::None && it.label.is_empty() && !it.is_text);
        let smallest = unlabelled.filter(|it| covers(it)(centre)).min_by_key(size)?;
        let has_seats = map.seats().map(|seat| [seat.x.into(), seat.y.into()]).any(covers(smallest));
        (!has_seats).then_some(smallest)
    }
}

fn is_stage(mark: Mark, label: &str) -> bool {
    mark == Mark::Stage || mark == Mark::None && STAGE_LABELS.contains(&label)
}

fn fold(label: &str) -> String {
    label.split_whitespace().collect::<String>().to_lowercase()
}

fn part<T>(part: &Part<T>) -> Option<&T> {
    match part {
        Part::Is(value) => Some(value),
        Part::Absent | Part::Not(_) => None,
    }
}

fn point(position: &Position) -> Option<Point> {
    Some([position.x.number()?, position.y.number()?])
}

/// A position that may be left out.
fn offset(position: &Part<Position>) -> Option<Point> {
    if matches!(position, Part::Absent) { Some([0.0; 2]) } else { point(part(position)?) }
}

/// The drawing's outline in the plan. It is rotated clockwise about its position, in degrees.
fn outline(area: &PlanArea, shape: &str, corner: Point) -> Option<Polygon> {
    let [left, top] = offset(&area.position)?;
    let degrees = if area.rotation == Scalar::Absent { 0.0 } else { area.rotation.number()? };
    let (sin, cos) = degrees.to_radians().sin_cos();
    let place = |[x, y]: Point| {
        Some([thousandths(corner[0] + left + x * cos - y * sin)?, thousandths(corner[1] + top + x * sin + y * cos)?])
    };
    let outline = Polygon(corners(area, shape)?.into_iter().map(place).collect::<Option<_>>()?);
    let [min, max] = outline.bounds();
    (outline.is_valid() && min[0] < max[0] && min[1] < max[1]).then_some(outline)
}

/// The corners relative to the drawing's position, which is a rectangle's top left corner and an ellipse's centre.
fn corners(area: &PlanArea, shape: &str) -> Option<Vec<Point>> {
    let rectangle =
        |[left, top]: Point, [right, bottom]: Point| vec![[left, top], [right, top], [right, bottom], [left, bottom]];
    let ellipse = |[x, y]: Point| {
        let angles = (0..ELLIPSE_CORNERS).map(|corner| TAU * f64::from(corner) / f64::from(ELLIPSE_CORNERS));
        angles.map(|angle| [x * angle.cos(), y * angle.sin()]).collect()
    };
    match shape {
        "rectangle" => {
            let size = part(&area.rectangle)?;
            Some(rectangle([0.0; 2], [size.width.number()?, size.height.number()?]))
        }
        "circle" => Some(ellipse([part(&area.circle)?.radius.number()?; 2])),
        "ellipse" => Some(ellipse(point(part(&part(&area.ellipse)?.radius)?)?)),
        "polygon" => part(&area.polygon)?.points.items.iter().map(|item| point(&item.value)).collect(),
        "text" => {
            let text = part(&area.text)?;
            let [x, y] = offset(&text.position)?;
            let size = text.size.number().unwrap_or(TEXT_SIZE_DEFAULT);
            Some(rectangle([x - 3.0 * size, y - size], [x + 3.0 * size, y + size]))
        }
        _ => None,
    }
}

/// Converts plan units to thousandths. `None` if out of range or not finite.
pub(super) fn thousandths(along: f64) -> Option<i32> {
    let scaled = (along * 1_000.0).round();
    let inside = scaled.is_finite() && scaled.abs() <= f64::from(POSITION_MAX);
    inside.then_some(scaled as i32)
}
