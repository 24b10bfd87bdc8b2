//! The JSON schema of a seating plan, limited to the fields that affect sales.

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
    /// The `x-vestibule` fields. The area is on sale only if they are present.
    #[serde(rename = "x-vestibule")]
    pub(super) ours: Part<Members>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Position {
    pub(super) x: Scalar,
    pub(super) y: Scalar,
}
