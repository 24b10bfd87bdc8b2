//! The import preview of a seating plan or seat list.

use crate::bodies::venues::{AreaOnSale, PlanRemark};
use serde::Serialize;
use serde_json::value::RawValue;
use utoipa::ToSchema;

/// The result of parsing an uploaded file.
#[derive(Serialize, ToSchema)]
pub struct Preview<'a> {
    pub name: Option<&'a str>,
    /// The total number of seats.
    pub seats: usize,
    pub sections: Vec<PreviewSection<'a>>,
    pub categories: Vec<PreviewCategory<'a>>,
    pub areas: Vec<AreaOnSale<'a>>,
    /// Errors in the file, with their locations.
    pub problems: Vec<PlanRemark>,
    /// Seat annotations that were not recognised. Resend the file with `answers` to override their interpretation.
    pub questions: Vec<SeatQuestion<'a>>,
    /// The plan to send to `POST /venues`. `null` if the file has errors.
    #[schema(value_type = Option<Object>)]
    pub plan: Option<&'a RawValue>,
}

/// A section with its counts of wheelchair, companion and blocked seats.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PreviewSection<'a> {
    pub name: &'a str,
    pub seats: usize,
    pub wheelchair: usize,
    pub companion: usize,
    pub kept_back: usize,
    pub rows: Vec<PreviewRow<'a>>,
}

/// An unrecognised remark, flag or column.
#[derive(Serialize, ToSchema)]
pub struct SeatQuestion<'a> {
    /// Identifies the question in `answers`.
    pub number: usize,
    /// The column heading or field name.
    pub source: &'a str,
    /// The value in the file.
    pub text: &'a str,
    /// The number of affected seats.
    pub count: usize,
    /// All affected seats, by row.
    pub seats: &'a [String],
    /// How `plan` treats these seats: `keepBack`, `sell`, `wheelchair`, `companion` or `restrictedView`.
    pub answer: &'a str,
}

/// A row with its number of seats.
#[derive(Serialize, ToSchema)]
pub struct PreviewRow<'a> {
    pub name: &'a str,
    pub seats: usize,
}

/// A category with its seat count and the price given in the file.
#[derive(Serialize, ToSchema)]
pub struct PreviewCategory<'a> {
    pub name: &'a str,
    pub seats: usize,
    pub price: Option<PreviewPrice<'a>>,
}

/// A price in minor units. If the file names no currency, two decimals are assumed.
#[derive(Serialize, ToSchema)]
pub struct PreviewPrice<'a> {
    pub amount: i64,
    pub currency: Option<&'a str>,
}
