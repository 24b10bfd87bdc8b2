//! What a change does to a performance's times.

use super::{Moment, Money, PageView, Show, SubmittedField};
use serde::Serialize;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ConfirmTimes {
    pub show: Show,
    pub action: String,
    /// The submitted fields, which the confirmation sends again.
    pub fields: Vec<SubmittedField>,
    pub has_conflicts: bool,
    pub prices: Vec<PriceRow>,
    pub timetable: Vec<TimeRow>,
}

impl PageView for ConfirmTimes {
    fn template(&self) -> &'static str {
        "organiser/confirm-times.html"
    }
}

/// A price that changes by so much that it may be a typing mistake.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PriceRow {
    pub name: String,
    pub before: Money,
    pub after: Money,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TimeRow {
    pub kind: &'static str,
    /// The name of the phase or ticket type, or the number of the entry day.
    pub name: String,
    pub before: Option<Moment>,
    pub after: Moment,
    pub misfit: Option<&'static str>,
}

/// What a draft takes over from the performance that it copies or replaces.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct InheritedView {
    pub is_copy: bool,
    /// What it does not keep. Empty only if it copies and replaces nothing.
    pub exclusions: Vec<&'static str>,
    pub rows: Vec<TimeRow>,
    pub is_restricted: bool,
    pub has_phase_prices: bool,
    /// Whether the other performance has access codes, and is not in a tour.
    pub has_own_codes: bool,
}
