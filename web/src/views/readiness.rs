//! The readiness check on the review step and the dashboard.

use serde::Serialize;

/// What would stop a sale.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Readiness {
    pub has_failed: bool,
    pub warnings: Vec<WarningView>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct WarningView {
    pub code: &'static str,
    /// The numbers in its message, or 0.
    pub rate: u32,
    pub max: u32,
    pub hours: u64,
    pub path: String,
    /// For an overdue draw from drand, where its value is published.
    pub beacon_url: Option<String>,
}
