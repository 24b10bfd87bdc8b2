//! The settings of a sale that can be changed later: its times, and the limits for each buyer.

use super::{Moment, PlannerFieldError, Show};
use serde::Serialize;
use std::collections::BTreeMap;

/// The sale settings, as form values.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SaleTerms {
    /// Event, time and venue.
    pub show: Show,
    /// The time zone of the times in this form.
    pub zone: String,
    /// When the sale opens. Empty if an organiser opens it by hand.
    pub opens: String,
    /// Set if the opening time can no longer be changed.
    pub opens_fixed: Option<Fixed>,
    /// When the sale ends.
    pub closes: String,
    /// Set if the closing time can no longer be changed.
    pub closes_fixed: Option<Fixed>,
    /// The maximum number of seats per buyer.
    pub seats: String,
    /// The time allowed for choosing seats, in minutes. `None` if the sale has no queue.
    pub choose: Option<String>,
    /// The time allowed for payment, in minutes.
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
