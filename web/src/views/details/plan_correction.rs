//! The form that corrects a venue's seating plan.

use crate::views::Moment;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The state of that form.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PlanCorrectionDetails {
    /// The venue's price bands.
    pub bands: Vec<String>,
    /// The submitted values, by field name.
    pub submitted: BTreeMap<String, String>,
    /// The seats as they were read, by row. Without them, the confirmation repeats the submitted text.
    pub seats: Vec<String>,
    /// The number of a new seat that may be meant as a count or as several seats.
    pub implausible_number: Option<String>,
    /// How many seats the correction changes. It is set once the correction was checked and awaits confirmation.
    pub seat_count: Option<usize>,
    /// How many dates it changes.
    pub date_count: usize,
    /// The titles of their events.
    pub events: BTreeSet<String>,
    /// The dates that prevent it.
    pub conflicts: Vec<PlanConflict>,
}

/// A date on which seats of a correction are taken.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PlanConflict {
    /// The event's title.
    pub title: String,
    /// The date.
    pub starts_at: Moment,
    /// Those seats, as text.
    pub seats: String,
}
