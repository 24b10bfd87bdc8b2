//! The import preview of a seating plan or seat list.

use super::{PlanProblem, VenueArea};
use serde::Deserialize;
use serde_json::Value;

/// The response to `POST /venues/preview`.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct VenuePreview {
    /// The name of the venue in the file.
    pub name: Option<String>,
    /// The number of seats.
    pub seats: u64,
    /// Sections with their rows and their counts of wheelchair, companion and blocked seats.
    pub sections: Value,
    /// Categories with their seats, and their prices if the file has them.
    pub categories: Value,
    /// Areas without numbered seats.
    pub areas: Value,
    /// Errors and warnings.
    pub problems: Vec<PlanProblem>,
    /// The plan for [`NewVenue`](super::NewVenue); `None` if there are errors.
    pub plan: Option<Box<serde_json::value::RawValue>>,
}

/// An import preview with all fields of the API response.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PreviewDetails {
    /// The name of the venue in the file.
    pub name: Option<String>,
    /// The number of seats.
    pub seats: u64,
    /// The sections with numbered seats.
    pub sections: Vec<PreviewSection>,
    /// The price categories.
    pub categories: Vec<PreviewCategory>,
    /// The areas without numbered seats.
    pub areas: Vec<VenueArea>,
    /// Errors and warnings.
    pub problems: Vec<PlanProblem>,
    /// Seat annotations that were not recognised.
    pub questions: Vec<SeatQuestion>,
    /// The plan for [`NewVenue`](super::NewVenue); `None` if there are errors.
    pub plan: Option<Box<serde_json::value::RawValue>>,
}

/// A section in a file.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PreviewSection {
    /// Its name.
    pub name: String,
    /// How many seats it has.
    pub seats: u64,
    /// How many of them are wheelchair spaces.
    pub wheelchair: u64,
    /// How many are for companions.
    pub companion: u64,
    /// How many are blocked.
    pub kept_back: u64,
    /// Its rows.
    pub rows: Vec<PreviewRow>,
}

/// A row in a file.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PreviewRow {
    /// Its name.
    pub name: String,
    /// How many seats it has.
    pub seats: u64,
}

/// A price category in a file.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PreviewCategory {
    /// Its name.
    pub name: String,
    /// How many seats it has.
    pub seats: u64,
    /// The unit price, if the file has one.
    pub price: Option<PreviewPrice>,
}

/// A price in a file.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PreviewPrice {
    /// The amount in minor units. If the file names no currency, two decimals are assumed.
    pub amount: i64,
    /// The ISO 4217 currency code, if the file has one.
    pub currency: Option<String>,
}

/// An unrecognised remark, flag or column in a file.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct SeatQuestion {
    /// Identifies the question when answering it.
    pub number: u32,
    /// The column heading or field name.
    pub source: String,
    /// The value in the file.
    pub text: String,
    /// The number of affected seats.
    pub count: u64,
    /// All affected seats, by row.
    pub seats: Vec<String>,
    /// How the plan treats these seats: `keepBack`, `sell`, `wheelchair`, `companion` or `restrictedView`.
    pub answer: String,
}
