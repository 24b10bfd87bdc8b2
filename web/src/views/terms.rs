//! The settings of a sale that can be changed later: its times, limits and resale terms.

use super::{Forms, Moment, PageView, PlannerFieldError, Show};
use serde::Serialize;
use std::collections::BTreeMap;

/// The sale settings, as form values.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SaleTerms {
    pub show: Show,
    /// The time zone of the times in this form.
    pub zone: String,
    /// The values of the main form, by field name. A field that the sale has no use for is missing.
    pub typed: BTreeMap<String, String>,
    /// Set if the opening time can no longer be changed.
    pub opens_fixed: Option<Fixed>,
    /// Set if the closing time can no longer be changed.
    pub closes_fixed: Option<Fixed>,
    /// Errors by field.
    pub wrong: BTreeMap<String, PlannerFieldError>,
    /// Whether the settings were just changed.
    pub done: bool,
    /// Whether the per-buyer limit also applies per email address.
    pub has_email_limit: bool,
    /// The number of the event's other upcoming showtimes.
    pub other_dates: u64,
    /// Whether the limits also apply to the event's other showtimes.
    pub is_for_all_dates: bool,
    pub transfers: Option<TransferForm>,
    /// The returns form: `returns-until`, `returns-waitlist`, and `allowed` if returns are allowed.
    pub returns: Option<Forms>,
    /// Whether the sale has a dedicated Raft group.
    pub dedicated_group: Option<DedicatedGroupView>,
    /// Whether the sale just moved to a dedicated group.
    pub has_moved: bool,
}

impl PageView for SaleTerms {
    fn template(&self) -> &'static str {
        "organiser/sale.html"
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ResalePage {
    pub show: Show,
    pub forms: Forms,
    pub late_mailing: Option<LateMailing>,
    pub has_other_dates: bool,
}

impl PageView for ResalePage {
    fn template(&self) -> &'static str {
        "organiser/resale.html"
    }
}

/// A time that cannot be changed any more.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Fixed {
    /// The time, if one was planned.
    pub at: Option<Moment>,
}

/// Withheld codes that the mail server cannot send before the doors open.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LateMailing {
    pub emails: u64,
    pub per_minute: u32,
    /// How many of them a day are certain to be sent, if that is not all.
    pub per_day: Option<u32>,
    pub hours_min: u64,
}

/// Whether a sale has a dedicated Raft group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DedicatedGroupView {
    /// When the group stops being dedicated.
    pub until: Option<Moment>,
    /// The number of other showtimes in the group.
    pub others: u64,
    /// How the sale would get a dedicated group (`stays`, `moves`), or why it cannot (`live`, `not-selling`,
    /// `other-plan`, `none-left`).
    pub placement: &'static str,
}

/// The bank transfer form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TransferForm {
    pub forms: Forms,
    /// Whether the organisation has a bank account.
    pub has_account: bool,
}
