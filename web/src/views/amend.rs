//! Organiser pages for amending a published showtime and editing its public information.

use super::{Money, Show};
use serde::Serialize;
use std::collections::BTreeMap;

/// The fields of all forms on a page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Forms {
    /// The displayed values, by field name.
    pub values: BTreeMap<String, String>,
    /// The stored values when the page was loaded. Forms send them back, and only fields that differ are updated.
    pub saved: BTreeMap<String, String>,
    /// Validation errors by field, as suffixes of the Fluent key `amend-wrong-`.
    pub wrong: BTreeMap<String, &'static str>,
    /// The form that was just saved.
    pub done: Option<String>,
}

/// The page for rescheduling, repricing or cancelling a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ChangeShow {
    /// The showtime.
    pub show: Show,
    /// The form fields: `starts`, `why`, `reason`, and one price per category, starting with `price-0`.
    pub forms: Forms,
    /// The names of the price categories.
    pub categories: Vec<String>,
    /// The ISO 4217 currency code.
    pub currency: String,
    /// Refund progress.
    pub repayment: Repayment,
    /// When the sale ends, if that time is in the future.
    pub sale_ends_at: Option<super::Moment>,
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
    /// Fully refunded orders.
    pub refunded: u64,
    /// The amount refunded.
    pub returned: Money,
    /// The amount not yet refunded.
    pub outstanding: Money,
    /// Some of the orders with a failed refund: id, number and amount due.
    pub failures: Vec<(String, String, Money)>,
    /// Whether the organiser must refund manually, because the payment provider cannot.
    pub by_hand: bool,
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
}

/// The header and the form state of a page about one showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShowtimeForm {
    /// Event, time and venue.
    pub show: Show,
    /// The form fields.
    pub forms: Forms,
}

impl From<Show> for ShowtimeForm {
    fn from(show: Show) -> Self {
        Self { show, forms: Forms::default() }
    }
}

impl ShowtimeForm {
    /// Sets the form fields.
    #[must_use]
    pub fn with_forms(self, forms: Forms) -> Self {
        Self { forms, ..self }
    }
}
