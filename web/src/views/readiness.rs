//! The readiness check on the review step, the dashboard and the list of events.

use super::Moment;
use serde::Serialize;

/// What would stop a sale, or another date of its event.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Readiness {
    pub has_failed: bool,
    pub warnings: Vec<WarningView>,
    /// The number of other dates that could not be checked.
    pub unchecked_count: usize,
    /// The list of the event's dates. `None` for a draft.
    pub dates_path: Option<String>,
}

/// One message, with all the dates that it concerns.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct WarningView {
    pub message: WarningMessage,
    /// Whether it concerns the sale that the page shows.
    pub is_own: bool,
    /// The control that resolves it for that sale, if there is one.
    pub path: Option<String>,
    /// The first of the other dates that it concerns.
    pub dates: Vec<WarningDate>,
    /// The number of further dates.
    pub more_count: usize,
    /// For an overdue draw, where its value is sent.
    pub beacon_action: Option<String>,
    /// For an overdue draw from drand, where its value is published.
    pub beacon_url: Option<String>,
}

/// The texts of a warning: `ready-{code}`, `ready-{advice}-next` and `ready-{advice}-link`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct WarningMessage {
    pub code: &'static str,
    pub advice: &'static str,
    /// Why a time does not fit: the end of a `times-` message.
    pub misfit: Option<&'static str>,
    /// The numbers in the advice, or 0.
    pub rate: u32,
    pub max: u32,
    pub hours: u64,
}

/// A date, and where its warning is resolved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct WarningDate {
    pub starts_at: Moment,
    pub path: String,
}

/// The readiness of the dates that one row of the list of events sums up.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct RowReadiness {
    pub warnings: Vec<RowWarning>,
    /// The number of dates that could not be checked.
    pub unchecked_count: usize,
}

/// One kind of warning in a row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RowWarning {
    pub code: &'static str,
    pub date_count: usize,
    /// Where it is resolved for the first of those dates.
    pub path: String,
}
