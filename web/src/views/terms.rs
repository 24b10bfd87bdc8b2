//! The settings of a sale that can be changed later: its times, and the limits for each buyer.

use super::{Moment, PlannerFieldError, Show};
use serde::Serialize;
use std::collections::BTreeMap;

/// The settings, in the format of form fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SaleTerms {
    /// Event, time and venue.
    pub show: Show,
    /// The time zone of all times.
    pub zone: String,
    /// When the sale opens. Empty if an organiser opens it by hand.
    pub opens: String,
    /// Set if the opening time can no longer be changed.
    pub opens_fixed: Option<Fixed>,
    /// When the sale ends.
    pub closes: String,
    /// Set if the closing time can no longer be changed.
    pub closes_fixed: Option<Fixed>,
    /// The most seats for one person.
    pub seats: String,
    /// Minutes for choosing seats. `None` without a queue.
    pub choose: Option<String>,
    /// Minutes for paying.
    pub minutes: String,
    /// Errors by field.
    pub wrong: BTreeMap<String, PlannerFieldError>,
    /// Whether the settings were just changed.
    pub done: bool,
}

/// A time that cannot be changed any more.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Fixed {
    /// The time, if one was planned.
    pub at: Option<Moment>,
}
