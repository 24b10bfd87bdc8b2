//! What would be made from a seating plan or a seat list.

use crate::bodies::venues::{AreaOnSale, PlanRemark};
use serde::Serialize;
use serde_json::value::RawValue;
use utoipa::ToSchema;

/// What was understood of a file.
#[derive(Serialize, ToSchema)]
pub struct Preview<'a> {
    pub name: Option<&'a str>,
    /// How many there are in all.
    pub seats: usize,
    pub sections: Vec<PreviewSection<'a>>,
    pub categories: Vec<PreviewCategory<'a>>,
    pub areas: Vec<AreaOnSale<'a>>,
    /// What is wrong with the file, and where.
    pub problems: Vec<PlanRemark>,
    /// What the file says about seats that is not understood. Send it again with `answers` to decide otherwise.
    pub questions: Vec<SeatQuestion<'a>>,
    /// The plan that `POST /venues` takes. `null` where something is wrong.
    #[schema(value_type = Option<Object>)]
    pub plan: Option<&'a RawValue>,
}

/// A section with how many seats there are of each kind that is not sold like the others.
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

/// One kind of remark, flag or column.
#[derive(Serialize, ToSchema)]
pub struct SeatQuestion<'a> {
    /// For `answers`.
    pub number: usize,
    /// The title of the column, or the name of the member.
    pub source: &'a str,
    /// What stands there.
    pub text: &'a str,
    /// How many seats it concerns.
    pub count: usize,
    /// All of them, by row.
    pub seats: &'a [String],
    /// What they are in `plan`: `keepBack`, `sell`, `wheelchair`, `companion` or `restrictedView`.
    pub answer: &'a str,
}

/// A row with its number of seats.
#[derive(Serialize, ToSchema)]
pub struct PreviewRow<'a> {
    pub name: &'a str,
    pub seats: usize,
}

/// A category with its seats, and what the file says that one costs.
#[derive(Serialize, ToSchema)]
pub struct PreviewCategory<'a> {
    pub name: &'a str,
    pub seats: usize,
    pub price: Option<PreviewPrice<'a>>,
}

/// In minor units. Where the file names no currency, of one with two decimals.
#[derive(Serialize, ToSchema)]
pub struct PreviewPrice<'a> {
    pub amount: i64,
    pub currency: Option<&'a str>,
}
