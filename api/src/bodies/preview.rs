//! The import preview of a seating plan, a seat list or a list of invitation codes.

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
    /// What became of each line of a seat list. `null` for a seating plan, and for a list that is refused as a whole.
    pub lines: Option<ListLines>,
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

/// What became of the lines of a CSV file or the rows of a sheet. The read, skipped and refused lines add up to `total`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ListLines {
    pub total: u64,
    /// The number of lines that gave seats or codes.
    pub read: u64,
    pub skipped: Vec<SkippedListLines>,
    pub refused: LineNumbers,
}

/// The lines that were skipped for one reason.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SkippedListLines {
    /// `title` (above the header), `header`, `sectionHeading`, `remark`, `totals`, `duplicate`, `hidden`,
    /// `continuation` (of a cell with line breaks) or `blank`. More may be added.
    pub reason: String,
    pub count: u64,
    /// The numbers of the first ten lines.
    pub first: Vec<u64>,
}

/// Some lines of a file.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LineNumbers {
    pub count: u64,
    /// The numbers of the first ten lines.
    pub first: Vec<u64>,
}

/// How a list of invitation codes was read.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CodeListPreview {
    /// The distinct codes, in the order of the list.
    pub codes: Vec<String>,
    pub lines: ListLines,
    /// The first line whose code differs in length from most others.
    pub unusual_line: Option<u64>,
    /// Whether no code has a digit, as in a list of names.
    pub lacks_digits: bool,
    /// The lines whose code the sheet shows in another format than `codes` has it.
    pub reformatted: LineNumbers,
    /// The lines whose code is struck out. `codes` includes them.
    pub struck_out: LineNumbers,
    /// The workbook's other visible sheets that have values.
    pub unread_sheets: Vec<String>,
    /// The hidden sheets that have values. They are not read.
    pub hidden_sheets: Vec<String>,
    /// The letters of the hidden columns that have values. They are not read.
    pub hidden_columns: Vec<String>,
}

redacted_debug!(CodeListPreview);
