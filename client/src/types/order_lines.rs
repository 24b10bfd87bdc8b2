//! Pass transfers and returns.

use super::{Money, times};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// The state of a pass within its order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum LineState {
    /// The order's payment was reversed.
    Unpaid,
    /// Valid for entry.
    Valid,
    /// Valid for entry, although its price was refunded.
    RefundedButKept,
    /// The pass was refunded, returned or withdrawn.
    Void,
    /// A state that this client does not know.
    #[serde(other)]
    Unknown,
}

/// The transfer of a pass to another person.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PassTransfer {
    /// The recipient's address.
    pub email: String,
    /// Whether the recipient has accepted.
    pub accepted: bool,
    /// When the pass was sent.
    #[serde(with = "time::serde::rfc3339")]
    pub sent_at: OffsetDateTime,
}

/// The refund that a return would cause.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ReturnQuote {
    /// The amount.
    pub amount: Money,
    /// The party that pays the refund.
    pub paid_back_by: Refunder,
}

/// The conditions on which buyers may return passes.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ReturnTerms {
    /// The deadline; `None` if returns are not allowed.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub until: Option<OffsetDateTime>,
    /// Whether somebody must be on the waitlist for the pass's category.
    pub only_with_waitlist: bool,
}

/// `PATCH /showtimes/{id}/returns`
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ReturnTermsChange {
    /// The deadline. Clearing it forbids returns.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "times::write_or_clear")]
    pub until: Option<Option<OffsetDateTime>>,
    /// Whether somebody must be on the waitlist for the pass's category.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub only_with_waitlist: Option<bool>,
}

/// The party that pays a refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Refunder {
    /// The payment provider.
    Provider,
    /// The organiser must refund manually, because the provider cannot.
    Organizer,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}
