//! Optional data for the audit log page.

use serde::Serialize;

/// Optional data for the audit log page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct AuditLogDetails {
    /// The amounts and changed values of each row.
    pub changes: Vec<Vec<AuditChange>>,
    /// The name of the time zone of all times.
    pub time_zone: String,
    /// The page's URL with its filter, ready for one more parameter.
    pub url: String,
}

/// An amount, or a value before and after an action. Values are formatted, and empty if not set.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct AuditChange {
    /// The identifier of the field, such as `price`.
    pub field: String,
    /// The name of the price band, for a price.
    pub label: String,
    /// The previous value.
    pub before: String,
    /// The new value, or the amount.
    pub after: String,
}
