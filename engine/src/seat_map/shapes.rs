//! The outlines of a venue's stage and standing areas.

use super::{AreaId, POSITION_MAX, SeatMap, SeatMapError};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The maximum number of corners of an outline.
pub const CORNERS_MAX: usize = 200;

/// The parts of a venue that its plan draws, apart from seats.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shapes {
    /// The stage. Without one, it is taken to be in front of the topmost seats.
    pub stage: Option<Polygon>,
    /// The outlines of those areas that have one.
    pub areas: BTreeMap<AreaId, Polygon>,
}

/// An outline with 3 to [`CORNERS_MAX`] corners, each `[x, y]` in the units of a [`Seat`](super::Seat)'s position.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Polygon(pub Vec<[i32; 2]>);

impl Shapes {
    /// Whether nothing is drawn.
    pub fn is_empty(&self) -> bool {
        self.stage.is_none() && self.areas.is_empty()
    }
}

impl Polygon {
    /// The top left and bottom right corners of the box around the outline.
    pub fn bounds(&self) -> [[i64; 2]; 2] {
        bounds(self.0.iter().copied())
    }

    /// The centre of the box around the outline.
    pub fn centre(&self) -> [i64; 2] {
        let [[left, top], [right, bottom]] = self.bounds();
        [left + (right - left) / 2, top + (bottom - top) / 2]
    }

    pub(crate) fn is_valid(&self) -> bool {
        let inside = -POSITION_MAX..=POSITION_MAX;
        (3..=CORNERS_MAX).contains(&self.0.len()) && self.0.as_flattened().iter().all(|along| inside.contains(along))
    }
}

fn bounds(points: impl Iterator<Item = [i32; 2]>) -> [[i64; 2]; 2] {
    let boxes = points.map(|point| [point.map(i64::from); 2]);
    let join = |[min, max]: [[i64; 2]; 2], [[x, y], _]: [[i64; 2]; 2]| {
        [[min[0].min(x), min[1].min(y)], [max[0].max(x), max[1].max(y)]]
    };
    boxes.reduce(join).unwrap_or_default()
}

impl SeatMap {
    /// The point with the best view, from which the best seats are measured: the centre of the stage, or else the
    /// middle of the seats' width, at their front.
    pub fn focus(&self) -> [i64; 2] {
        if let Some(stage) = &self.shapes.stage {
            return stage.centre();
        }
        let [[left, top], [right, _]] = bounds(self.seats().map(|seat| [seat.x, seat.y]));
        [left + (right - left) / 2, top]
    }

    pub(super) fn check_shapes(&self, are_allowed: bool) -> Result<(), SeatMapError> {
        let Shapes { stage, areas } = &self.shapes;
        let are_valid = stage.iter().chain(areas.values()).all(Polygon::is_valid)
            && areas.keys().all(|&area| self.area(area).is_some());
        if self.shapes.is_empty() || are_allowed && are_valid {
            return Ok(());
        }
        Err(SeatMapError::OutOfBounds { what: "an outline", name: self.name.clone() })
    }
}
