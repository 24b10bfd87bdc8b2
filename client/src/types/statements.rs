//! Bank statement imports.

use super::{Money, OrderId};
use serde::Deserialize;

/// The parameters of `POST /statements`. Columns of a CSV file are counted from 1, and 0 means that there is none.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct StatementOptions {
    /// Whether to return the expected results and book nothing.
    pub dry_run: bool,
    /// The currency to assume if the file has none. Default: EUR.
    pub currency: Option<String>,
    /// The booking date.
    pub date_column: Option<u32>,
    /// The amount or, with `debit_column`, the amount received.
    pub amount_column: Option<u32>,
    /// The amount paid out.
    pub debit_column: Option<u32>,
    /// The debit or credit indicator. With 0, only a minus marks a debit.
    pub sign_column: Option<u32>,
    /// The currency code.
    pub currency_column: Option<u32>,
    /// The remittance text.
    pub text_column: Option<u32>,
    /// The payer's name.
    pub payer_column: Option<u32>,
    /// The payer's IBAN.
    pub iban_column: Option<u32>,
    /// The sign column's values for a credit, separated by commas.
    pub credit_values: Option<String>,
    /// `dmy`, `mdy` or `ymd`.
    pub date_format: Option<String>,
    /// `point` or `comma`.
    pub decimal_separator: Option<String>,
}

/// The result of a bank statement import.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Statement {
    /// Incoming payments, in file order.
    pub items: Vec<StatementLine>,
    /// The number of other lines: outgoing or pending transactions.
    pub others: u64,
    /// Whether the lines do not lead from the statement's opening to its closing balance.
    #[serde(default)]
    pub balance_mismatch: bool,
    /// Debits and reversals that reference one of the organisation's orders.
    #[serde(default)]
    pub debits: Vec<StatementDebit>,
    /// Whether the results are only predicted. Older gateways ignore a dry run, and book the lines.
    #[serde(default)]
    pub dry_run: bool,
}

/// A line of a bank statement.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct StatementLine {
    /// Its id, for [`ArrivedTransfer::line_id`](super::ArrivedTransfer::line_id).
    pub line_id: String,
    /// The bank's booking date.
    pub day: String,
    /// The amount.
    pub amount: Money,
    /// The payer's name.
    pub payer: String,
    /// The remittance text.
    pub text: String,
    /// The import result. The line was booked if this is `paid`, `overpaid`, `part`, `toReturn` (the order was already
    /// paid or has ended) or `bookedBefore`. It was not booked if this is `unknown` or `doubtful`.
    pub result: String,
    /// The matched order.
    pub order_id: Option<OrderId>,
    /// A line id with which parts of the line can be booked for several orders.
    #[serde(default)]
    pub split_id: String,
    /// The payer's IBAN.
    pub payer_iban: Option<String>,
    /// Why a line with a reference was not booked: `currency`, `date`, `split`, `batch`, `duplicate`, `reversed` or
    /// `undone`.
    pub reason: Option<String>,
    /// The orders that the line references or was booked for.
    #[serde(default)]
    pub order_ids: Vec<OrderId>,
    /// The transfers that this import recorded.
    #[serde(default)]
    pub transfers: Vec<StatementTransfer>,
    /// The transfers that earlier attempts to import this statement recorded.
    #[serde(default)]
    pub earlier_transfers: Vec<StatementTransfer>,
}

/// A transfer recorded from a statement line.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct StatementTransfer {
    /// The order.
    pub order_id: OrderId,
    /// The id of the transfer.
    pub payment_id: String,
    /// The order's share of the line.
    pub amount: Money,
}

/// A debit or reversal, beside an order that it references.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct StatementDebit {
    /// The bank's booking date.
    pub day: String,
    /// Negative, unless the line reverses a debit.
    pub amount: Money,
    /// The remittance text.
    pub text: String,
    /// The order.
    pub order_id: OrderId,
    /// `reversible` (it may take back a recorded transfer), `refund` (it equals a refund of the order) or `unmatched`.
    pub result: String,
    /// The transfer to reverse, if the result is `reversible`.
    pub payment_id: Option<String>,
}
