//! Optional data for the bank statement page.

use crate::views::StatementRow;
use serde::Serialize;
use std::collections::BTreeMap;

/// Optional data for the bank statement page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct StatementDetails {
    /// Set while nothing is booked yet.
    pub preview: Option<StatementPreview>,
    /// One note for each row of the view.
    pub notes: Vec<StatementRowNote>,
    /// The debits that reference an order. `carried` identifies the transfer that a debit may take back.
    pub debits: Vec<StatementRow>,
    /// Whether the lines do not lead from the opening to the closing balance.
    pub has_balance_mismatch: bool,
    /// The ids of the transfers that were just booked, for the undo form.
    pub booked: Vec<String>,
    /// After an undo, the number of reversed transfers.
    pub reversed: Option<u64>,
    /// After an undo, the id and number of each order whose transfer could not be reversed.
    pub not_reversed: Vec<(String, String)>,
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
    /// The values of the mapping's fields.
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
    /// The text of the cell.
    pub cell: String,
}

/// More about a line of a statement.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct StatementRowNote {
    /// Why the line needs review: the suffix of the Fluent key `statement-why-`.
    pub reason: Option<&'static str>,
    /// The id and number of each order that the line references.
    pub orders: Vec<(String, String)>,
    /// The proposed amount for the row's order, while staff confirm it.
    pub share: String,
    /// An order number that the text of an unmatched line contains.
    pub suggestion: String,
}
