//! The import of a bank statement.

use super::{LineReportView, Money, OrderLink, PageView, ResultCount, StatementRow};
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
    /// The unmatched rest of each line of which staff have just matched a part.
    pub rests: Vec<Money>,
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
