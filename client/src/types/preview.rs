//! What would be made from a seating plan or a seat list.

use super::VenueArea;
use serde::Deserialize;
use serde_json::Value;

/// What could be read from a file: `POST /venues/preview`
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct VenuePreview {
    /// The name of the venue in the file.
    pub name: Option<String>,
    /// The number of seats.
    pub seats: u64,
    /// Sections with their rows, and how many seats are for wheelchairs, for companions, or kept back.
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

/// An error or warning about a plan or seat list.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PlanProblem {
    /// Where the problem is, for people.
    pub place: String,
    /// What the problem is, for people.
    pub message: String,
    /// `error` if no venue can be made before it is corrected, `warning` if somebody should check it.
    pub severity: String,
}

/// All that the API says of a file.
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
    /// What the file says about seats that is not understood.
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
    /// How many are kept back.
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
    /// The price of one, if the file has it.
    pub price: Option<PreviewPrice>,
}

/// A price in a file.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PreviewPrice {
    /// In minor units. Without a currency, in hundredths.
    pub amount: i64,
    /// ISO 4217, if the file names it.
    pub currency: Option<String>,
}

/// A remark, flag or column in a file that is not understood.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct SeatQuestion {
    /// The number to answer it by.
    pub number: u32,
    /// The title of the column, or the name of the member.
    pub source: String,
    /// What is written there.
    pub text: String,
    /// How many seats it concerns.
    pub count: u64,
    /// All of them, by row.
    pub seats: Vec<String>,
    /// What they are in the plan: `keepBack`, `sell`, `wheelchair`, `companion` or `restrictedView`.
    pub answer: String,
}
