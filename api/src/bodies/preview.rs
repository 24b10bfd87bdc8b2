//! The import preview of a seating plan or seat list.

use crate::bodies::venues::{AreaOnSale, PlanRemark};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use utoipa::ToSchema;

/// The result of parsing an uploaded file.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct Preview {
    pub name: Option<String>,
    /// The total number of seats.
    pub seats: usize,
    pub sections: Vec<PreviewSection>,
    pub categories: Vec<PreviewCategory>,
    pub areas: Vec<AreaOnSale>,
    /// Errors in the file, with their locations.
    pub problems: Vec<PlanRemark>,
    /// Seat annotations that were not recognised. Resend the file with `answers` to override their interpretation.
    pub questions: Vec<SeatQuestion>,
    /// The plan to send to `POST /venues`. `null` if the file has errors.
    #[schema(value_type = Option<Object>)]
    pub plan: Option<Box<RawValue>>,
}

/// A section with its counts of wheelchair, companion and blocked seats.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PreviewSection {
    pub name: String,
    pub seats: usize,
    pub wheelchair: usize,
    pub companion: usize,
    pub kept_back: usize,
    pub rows: Vec<PreviewRow>,
}

/// An unrecognised remark, flag or column.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SeatQuestion {
    /// Identifies the question in `answers`.
    pub number: usize,
    /// The column heading or field name.
    pub source: String,
    /// The value in the file.
    pub text: String,
    /// The number of affected seats.
    pub count: usize,
    /// All affected seats, by row.
    pub seats: Vec<String>,
    /// How `plan` treats these seats: `keepBack`, `sell`, `wheelchair`, `companion` or `restrictedView`.
    pub answer: String,
}

/// A row with its number of seats.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PreviewRow {
    pub name: String,
    pub seats: usize,
}

/// A category with its seat count and the price given in the file.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PreviewCategory {
    pub name: String,
    pub seats: usize,
    pub price: Option<PreviewPrice>,
}

/// A price in minor units. If the file names no currency, two decimals are assumed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PreviewPrice {
    pub amount: i64,
    pub currency: Option<String>,
}
