//! Payout reconciliation: compares a provider's payout report with the ledger, line by line.

mod matching;
mod report;
#[cfg(test)]
mod tests;

use super::line_report::LineReport;
use super::statement::{BadFile, StatementError};
use jiff::civil::Date;
use vestibule_engine::{LedgerLine, Money};

/// The start of the `charge` of a payment that PayPal pays out itself, so that the provider's reports lack it.
pub(crate) const PAYPAL_CHARGE_PREFIX: &str = "paypal:";

/// A payout report as it was read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ParsedPayout {
    /// The transactions, in file order.
    pub rows: Vec<Row>,
    /// What became of each line of the file.
    pub report: LineReport,
    /// Whether a Stripe report has neither fees nor net amounts, so that the fees of its payments are unknown.
    pub lacks_fees: bool,
}

/// A row of a payout report.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Row {
    /// The line number in the file, from 1.
    pub line: usize,
    /// The transaction date, if the report has one.
    pub day: Option<Date>,
    /// The provider's human-readable description.
    pub label: String,
    /// All ids found in the row.
    pub names: Vec<String>,
    /// The amount before fees. Positive if the organisation received it.
    pub gross: Money,
    /// The provider's fee. After a currency conversion, it is in the payout currency.
    pub fee: Money,
    /// Whether the row is an account-level entry without an order, such as a fee, payout or reserve. A fee-only row has
    /// a `gross` of 0.
    pub is_of_account: bool,
}

/// The reconciliation result for one row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// Matches the ledger line at this index, with the same amount.
    Same(usize),
    /// Matches the ledger line at this index, but the amount or currency differs.
    Differs(usize),
    /// No ledger line matches.
    Unknown,
    /// An account-level entry without an order.
    OfAccount,
}

/// The result of reconciling a payout report with the ledger.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Comparison {
    /// One verdict per report row.
    pub verdicts: Vec<Verdict>,
    /// The indexes of ledger lines that the report lacks. Only lines of the same payment accounts, between the first
    /// and last matched line, are considered, and none that [PayPal pays out](PAYPAL_CHARGE_PREFIX).
    pub missing: Vec<usize>,
}

/// Parses a Stripe or Mollie payout report in CSV format. An export of payments is refused.
pub fn parse(file: &[u8]) -> Result<ParsedPayout, StatementError> {
    report::parse(file)
}

/// Like [`parse`], but returns only the rows, and an error names only the line.
pub fn read(file: &[u8]) -> Result<Vec<Row>, BadFile> {
    Ok(parse(file)?.rows)
}

/// Matches rows to ledger lines, using each line at most once.
pub fn compare(rows: &[Row], ledger: &[LedgerLine]) -> Comparison {
    matching::compare(rows, ledger)
}
