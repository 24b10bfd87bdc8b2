//! The lines of bank statements, and the list of those that are not matched.

use super::{Moment, Money, OrderLink, OrderStatusView, PageView};
use serde::Serialize;

/// A line of a bank statement.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct StatementRow {
    /// The bank's booking date.
    pub day: Moment,
    pub amount: Money,
    /// The whole amount of a partly matched line, of which `amount` is the rest.
    pub whole: Option<Money>,
    pub payer: String,
    pub text: String,
    /// The suffix of the Fluent key `statement-`.
    pub result: &'static str,
    /// The matched order.
    pub order: Option<OrderLink>,
    /// The statement line as encoded by the gateway, if it is not booked yet. The form sends this value back unchanged.
    pub carried: String,
    /// A rejected order number entered for this line.
    pub refused: Option<String>,
    pub buyer: Option<MatchedBuyer>,
    /// Why the line needs review: the suffix of the Fluent key `statement-why-`.
    pub reason: Option<&'static str>,
    /// Whether the order to confirm has a manual transfer of the same amount.
    pub has_manual_transfer: bool,
    /// How much more the suggested share is than the order awaits.
    pub excess: Option<Money>,
    /// The orders that the line references.
    pub orders: Vec<OrderLink>,
    /// The proposed amount for the row's order, while staff confirm it.
    pub share: String,
    /// An order number that the text of an unmatched line contains.
    pub suggestion: String,
}

/// The buyer, total and status of a manually matched order, for confirmation before booking.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MatchedBuyer {
    pub name: String,
    pub total: Money,
    pub status: OrderStatusView,
}

/// The list of unmatched credits.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CreditsPage {
    pub credits: CreditListView,
    /// The action that has just succeeded: the suffix of the Fluent key `credits-done-`.
    pub done: Option<&'static str>,
    /// Why nothing was changed: the suffix of the Fluent key `credits-problem-`.
    pub problem: Option<&'static str>,
}

impl PageView for CreditsPage {
    fn template(&self) -> &'static str {
        "organiser/finance/credits.html"
    }
}

/// A page of open or closed credits.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CreditListView {
    pub rows: Vec<CreditRow>,
    pub is_open: bool,
    /// The number of credits on all pages.
    pub total: u64,
    pub next_cursor: Option<String>,
}

/// A stored credit.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CreditRow {
    /// Its amount is the unmatched part or, once the credit is closed, the part that no order got.
    pub line: StatementRow,
    pub iban: Option<String>,
    /// Whether staff have erased the payer and text.
    pub is_erased: bool,
    /// The value of the row's checkbox, which names the line and the amount shown.
    pub selection: String,
}
