//! The JSON schema of a seating plan, limited to the fields that the seat map keeps.

use super::json::{List, Members, Part, Scalar};
use serde::Deserialize;

/// Unrecognised JSON fields.
pub(super) type Others = serde_json::Map<String, serde_json::Value>;

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Plan {
    pub(super) name: Scalar,
    pub(super) categories: List<Category>,
    pub(super) zones: List<Zone>,
    /// The plan itself, if the file is a pretix API response.
    pub(super) layout: Box<Part<Plan>>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Category {
    pub(super) name: Scalar,
    pub(super) color: Scalar,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Zone {
    pub(super) name: Scalar,
    pub(super) zone_id: Scalar,
    pub(super) position: Part<Position>,
    pub(super) rows: List<Row>,
    pub(super) areas: List<Area>,
    #[serde(flatten)]
    pub(super) others: Others,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Row {
    pub(super) row_number: Scalar,
    pub(super) position: Part<Position>,
    pub(super) seats: List<Seat>,
    #[serde(flatten)]
    pub(super) others: Others,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Seat {
    pub(super) seat_guid: Scalar,
    pub(super) seat_number: Scalar,
    pub(super) position: Part<Position>,
    pub(super) category: Scalar,
    /// The seat status, as written by third-party tools.
    pub(super) status: Scalar,
    #[serde(flatten)]
    pub(super) others: Others,
    #[serde(rename = "x-vestibule")]
    pub(super) ours: Part<Members>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Area {
    /// The name of the field below that has the drawing's size.
    pub(super) shape: Scalar,
    pub(super) position: Part<Position>,
    pub(super) rotation: Scalar,
    pub(super) rectangle: Part<Rectangle>,
    pub(super) circle: Part<Circle>,
    pub(super) ellipse: Part<Ellipse>,
    pub(super) polygon: Part<Corners>,
    pub(super) text: Part<Text>,
    /// The `x-vestibule` fields, which put the area on sale or mark it as the stage.
    #[serde(rename = "x-vestibule")]
    pub(super) ours: Part<Members>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Rectangle {
    pub(super) width: Scalar,
    pub(super) height: Scalar,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Circle {
    pub(super) radius: Scalar,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Ellipse {
    pub(super) radius: Part<Position>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Corners {
    pub(super) points: List<Position>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Text {
    pub(super) text: Scalar,
    pub(super) size: Scalar,
    pub(super) position: Part<Position>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Position {
    pub(super) x: Scalar,
    pub(super) y: Scalar,
}
