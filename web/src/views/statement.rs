//! The import of a bank statement, and the credits that it leaves unmatched.

use super::{LineReportView, Moment, Money, OrderLink, OrderStatusView, PageView, ResultCount};
use serde::Serialize;
use std::collections::BTreeMap;

/// The result of a bank statement import.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct StatementPage {
    pub counts: Vec<ResultCount>,
    /// The lines to display, starting with those that need manual review.
    pub rows: Vec<StatementRow>,
    /// The number of lines that are not shown.
    pub more: u64,
    /// Set on the pages that follow the upload of a readable file.
    pub report: Option<LineReportView>,
    /// Set while nothing is booked yet.
    pub preview: Option<StatementPreview>,
    /// The debits that reference an order. `carried` identifies the transfer that a debit may take back.
    pub debits: Vec<StatementRow>,
    /// The number of debits that are not shown.
    pub more_debits: u64,
    /// Whether the lines do not lead from the opening to the closing balance.
    pub has_balance_mismatch: bool,
    /// The ids of the transfers that were just booked, for the undo form.
    pub booked: Vec<String>,
    /// The ids of the lines that were new to the import, for the undo form.
    pub new_lines: Vec<String>,
    /// Whether lines that are not matched stay listed under Finance.
    pub keeps_credits: bool,
    /// After an undo, whether it also took an import's lines off that list.
    pub is_import_undone: bool,
    /// After an undo, the number of reversed transfers.
    pub reversed: Option<u64>,
    /// After an undo, the orders whose transfer could not be reversed.
    pub not_reversed: Vec<OrderLink>,
}

impl PageView for StatementPage {
    fn template(&self) -> &'static str {
        "organiser/finance/statement.html"
    }
}

/// The form that changes a statement's mapping or confirms its import.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct StatementPreview {
    /// The encoded file, which the form sends back.
    pub file: String,
    /// The column headings. Empty unless the file is a table.
    pub headings: Vec<String>,
    /// The first rows of the table.
    pub rows: Vec<Vec<String>>,
    pub mapping: BTreeMap<String, String>,
    /// Identifies the mapping that the preview shows.
    pub fingerprint: String,
    /// The currency that applies if neither the file nor the mapping names one.
    pub currency: String,
    /// Set if the file cannot be read without a change to the mapping.
    pub question: Option<StatementQuestion>,
    /// The number of transfers that would be booked.
    pub transfers: u64,
}

/// The part of a table that is unclear.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct StatementQuestion {
    /// The suffix of the Fluent key `statement-ask-`.
    pub about: &'static str,
    /// The line number, or 0.
    pub line: u64,
    /// The column number, or 0.
    pub column: u64,
    pub cell: String,
}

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
