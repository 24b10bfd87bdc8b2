//! The pages on which organisers correct a show that is on sale, and tell buyers about it.

use super::{Money, Show};
use serde::Serialize;
use std::collections::BTreeMap;

/// The fields of all forms on a page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Forms {
    /// What each field shows, by its name.
    pub values: BTreeMap<String, String>,
    /// What was saved when the page was opened. Forms send it back, and only fields that differ from it are changed.
    pub saved: BTreeMap<String, String>,
    /// What is wrong with fields: the ends of the ids of texts that begin with `amend-wrong-`.
    pub wrong: BTreeMap<String, &'static str>,
    /// The form that was just saved.
    pub done: Option<String>,
}

/// Moves a showtime, changes its prices, or calls it off.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ChangeShow {
    /// Which.
    pub show: Show,
    /// `starts`, `why`, `reason`, and `price-0` and so on.
    pub forms: Forms,
    /// The names of its categories.
    pub categories: Vec<String>,
    /// The ISO 4217 code of its currency.
    pub currency: String,
    /// What its buyers have paid and got back.
    pub repayment: Repayment,
    /// When its sale ends, if that is still to come.
    pub sale_ends_at: Option<super::Moment>,
}

/// How far the buyers of a showtime have got their money back.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Repayment {
    /// Orders that still have their seats.
    pub waiting: u64,
    /// Those whose money is on its way.
    pub under_way: u64,
    /// Those whose last refund has failed.
    pub failed: u64,
    /// Those that have got everything back.
    pub refunded: u64,
    /// What has gone back.
    pub returned: Money,
    /// What has not.
    pub outstanding: Money,
    /// Some of those that have failed: id, number, and what is owed.
    pub failures: Vec<(String, String, Money)>,
    /// Whether the organiser has to send the money, since the payment provider cannot.
    pub by_hand: bool,
}

/// What buyers read of an event, its venue and its seller.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DescribeShow {
    /// The showtime from which the page was opened.
    pub show: Show,
    /// Named as in the API.
    pub forms: Forms,
    /// The time zones to choose from.
    pub zones: Vec<String>,
}
