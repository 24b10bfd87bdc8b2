//! What would be made from a seating plan or a seat list.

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
