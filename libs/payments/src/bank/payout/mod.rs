//! The payout list of a provider, compared with our ledger line by line.

mod report;
mod matching;
#[cfg(test)]
mod tests;

use super::statement::BadFile;
use jiff::civil::Date;
use vestibule_engine::{LedgerLine, Money};

/// A line of a payout list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Row {
    /// Its line in the file, from 1.
    pub line: usize,
    /// When the money moved, if the list says so.
    pub day: Option<Date>,
    /// What the provider calls it, for people.
    pub label: String,
    /// All ids that stand in it.
    pub names: Vec<String>,
    /// Before fees. Above 0 if it came to the house.
    pub gross: Money,
    /// What the provider has kept. If it has converted the money, this is in the currency that it pays out.
    pub fee: Money,
    /// Whether it is about the account and no order: a fee, a payout, a reserve. A row that is only a fee has a `gross` of 0.
    pub is_of_account: bool,
}

/// What the comparison has found of one row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// The ledger has it at this index, with the same amount.
    Same(usize),
    /// The ledger has it at this index, with another amount or currency.
    Differs(usize),
    /// The ledger does not have it.
    Unknown,
    /// It is about the account.
    OfAccount,
}

/// A payout list beside the ledger.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Comparison {
    /// One for each row.
    pub verdicts: Vec<Verdict>,
    /// The indexes of lines of the ledger that the list lacks: those of the same ways, between the first and the last line
    /// that it has.
    pub missing: Vec<usize>,
}

/// Reads a payout list of Stripe or Mollie, as CSV.
pub fn read(file: &[u8]) -> Result<Vec<Row>, BadFile> {
    report::read(file)
}

/// Compares. No line of the ledger is used twice.
pub fn compare(rows: &[Row], ledger: &[LedgerLine]) -> Comparison {
    matching::compare(rows, ledger)
}
