//! Organiser pages for amending a published showtime and editing its public information.

use super::{Forms, Moment, Money, OrderLink, PageView, Picture, Show, SubmittedField, TimeRow};
use serde::Serialize;

/// The page for rescheduling, repricing or cancelling a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ChangeShow {
    pub show: Show,
    /// The form fields: `starts`, `why`, `reason`, and one price per category, starting with `price-0`.
    pub forms: Forms,
    pub categories: Vec<String>,
    /// The ISO 4217 currency code.
    pub currency: String,
    /// Refund progress.
    pub repayment: Repayment,
    /// When the sale ends, if that time is in the future.
    pub sale_ends_at: Option<Moment>,
    /// The orders that get no email about the cancellation.
    pub unreachable: Vec<OrderLink>,
    /// What staff must pay out after the cancellation, by payment method.
    pub payouts: Vec<PayoutDue>,
    pub pending: PendingChange,
    /// The ticket types that cost more than the full price.
    pub dearer_types: Vec<String>,
}

impl PageView for ChangeShow {
    fn template(&self) -> &'static str {
        "organiser/change.html"
    }
}

/// The page for editing the public information about an event, its venue and its seller.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DescribeShow {
    /// The showtime from which the page was opened.
    pub show: Show,
    /// The form fields, named as in the API.
    pub forms: Forms,
    /// The time zones to choose from.
    pub zones: Vec<String>,
    pub picture: Option<Picture>,
}

impl PageView for DescribeShow {
    fn template(&self) -> &'static str {
        "organiser/about.html"
    }
}

/// Refund progress for a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Repayment {
    /// Orders that still have their seats.
    pub waiting: u64,
    /// Orders with a pending refund.
    pub under_way: u64,
    /// Orders whose last refund failed.
    pub failed: u64,
    pub refunded: u64,
    /// The amount refunded.
    pub returned: Money,
    /// The amount not yet refunded.
    pub outstanding: Money,
    /// Some of the orders with a failed refund.
    pub failures: Vec<FailedRefund>,
    /// Whether the organiser must refund manually, because the payment provider cannot.
    pub by_hand: bool,
}

/// A change of a showtime that awaits confirmation.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PendingChange {
    pub new_start: Option<Moment>,
    /// Whether admitting everybody again is preselected. `None` if the form does not offer it.
    pub resets_check_ins: Option<bool>,
    /// The price bands that change.
    pub new_prices: Vec<PriceChange>,
    /// The submitted fields, which the confirmation sends again.
    pub fields: Vec<SubmittedField>,
    /// The times that a change would move, or that do not fit.
    pub timetable: Vec<TimeRow>,
}

/// The amount that staff must pay out by one payment method.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PayoutDue {
    pub method: &'static str,
    pub amount: Money,
}

/// An order whose refund has failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FailedRefund {
    pub order: OrderLink,
    pub due: Money,
}

/// A change of a price band's price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PriceChange {
    pub band: String,
    pub old: Money,
    pub new: Money,
}
