//! Bank statements: CAMT.053, MT940, CSV, and ZIP archives of the first two.
//!
//! [`parse`] returns every booked line and a report on all lines, or an error if it would have to guess. For a CSV
//! file, a [`Mapping`] resolves such errors, and [`sample`] returns the rows that a user needs to write one.

mod archive;
mod camt;
mod columns;
mod csv_format;
pub(super) mod dates;
mod entries;
mod headings;
mod mapping;
mod mt940;
pub(super) mod numbers;
mod reversals;
mod signs;
mod statuses;
#[cfg(test)]
mod tests;

pub use super::error::{BadFile, EntryPart, Expected, LINES_MAX, StatementError};
pub use mapping::{DateFormat, Mapping, Sample};

use super::line_report::{LineKind, LineReport};
use super::table;
use jiff::civil::Date;
use vestibule_engine::{Currency, Money, OrderId};

/// The lines of a bank statement.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ParsedStatement {
    /// The booked lines, in file order.
    pub entries: Vec<Entry>,
    /// What became of each line of the file.
    pub report: LineReport,
    /// Whether the lines of a CAMT or MT940 statement do not lead from its opening to its closing balance.
    pub has_balance_mismatch: bool,
}

/// A line that the bank has booked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    /// The number of the line in which the entry starts, counted from 1.
    pub line: usize,
    /// What the line means for the account.
    pub kind: EntryKind,
    /// The booking date.
    pub day: Date,
    /// The date with day and month swapped, if neither the file nor the mapping says which comes first.
    pub swapped_day: Option<Date>,
    /// The amount, which is negative if money left the account.
    pub amount: Money,
    /// Whether the file names no currency, so that the mapping's or the default currency was used.
    pub is_currency_assumed: bool,
    /// The other party's name. May be empty.
    pub payer: String,
    /// The other party's IBAN, without spaces.
    pub iban: Option<String>,
    /// The remittance text, on one line.
    pub text: String,
    /// The orders referenced anywhere in the line.
    pub orders: Vec<OrderId>,
    /// The deduplication key, as in [`Credit::checksum`].
    pub checksum: String,
    /// The key under which an earlier release may have booked this money, if that release missed a reference or did not
    /// split the batch.
    pub former_checksum: Option<String>,
    /// Whether `former_checksum` is shared with the other transfers of a batch.
    is_batch_part: bool,
}

/// The kind of an [`Entry`]. Only a `Credit` may be booked without review.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EntryKind {
    /// An incoming payment.
    Credit,
    /// An incoming payment that a debit in the same file takes back, or may take back.
    ReversedCredit,
    /// The total of several incoming payments whose own amounts are missing or exceed it.
    BatchTotal,
    /// An outgoing payment.
    Debit,
    /// A line that the bank marks as cancelling an earlier credit or debit.
    Reversal,
}

impl EntryKind {
    const fn line_kind(self) -> LineKind {
        match self {
            Self::Credit | Self::ReversedCredit | Self::BatchTotal => LineKind::Incoming,
            Self::Debit => LineKind::Outgoing,
            Self::Reversal => LineKind::Reversal,
        }
    }
}

/// The incoming payments of a bank statement.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Statement {
    /// The incoming payments, in file order.
    pub credits: Vec<Credit>,
    /// The number of other lines: debits, reversed credits and entries that are not booked yet.
    pub others: usize,
}

/// An incoming payment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Credit {
    /// The booking date.
    pub day: Date,
    /// The amount, always positive.
    pub amount: Money,
    /// The payer's name. May be empty.
    pub payer: String,
    /// The remittance text, on one line.
    pub text: String,
    /// The orders referenced in the line. Empty for the total of a batch.
    pub orders: Vec<OrderId>,
    /// The deduplication key, 32 hex digits. It is stable across imports and unique within the file, even for identical
    /// lines. For a line with an order reference, it is also independent of the file format.
    pub checksum: String,
}

/// Parses a statement, detecting its format and encoding. `mapping` and `default_currency` apply to CSV files only.
///
/// ```
/// use vestibule_engine::Currency;
/// use vestibule_payments::bank::statement::{Mapping, parse};
///
/// let (file, euro) = (b"Date;Text;Amount;Way\n2027-01-02;Rent;500,00;Ut\n", Currency(*b"EUR"));
/// let mut mapping = Mapping::default();
/// assert!(parse(file, &mapping, euro).is_err());
///
/// (mapping.sign_column, mapping.credit_values) = (Some(4), vec!["Inn".to_owned()]);
/// assert_eq!(parse(file, &mapping, euro).unwrap().entries[0].amount.amount, -50_000);
/// ```
pub fn parse(file: &[u8], mapping: &Mapping, default_currency: Currency) -> Result<ParsedStatement, StatementError> {
    let mut statement = if archive::is_zip(file) {
        archive::read(file)?
    } else {
        let text = table::decode(file)?;
        let entries = if is_xml(&text) {
            camt::read(&text)?
        } else if mt940::is_mt940(&text) {
            mt940::read(&text)?
        } else {
            csv_format::read(&text, mapping, default_currency)?
        };
        entries.finish()
    };
    reversals::mark_reversed_credits(&mut statement.entries);
    for entry in &statement.entries {
        statement.report.count(entry.kind.line_kind(), 1);
    }
    Ok(statement)
}

/// The headings and first rows of a CSV statement. `None` for any other file.
pub fn sample(file: &[u8]) -> Option<Sample> {
    let text = table::decode(file).ok().filter(|text| !is_xml(text) && !mt940::is_mt940(text))?;
    Some(Sample::of(&columns::read_table(&text).ok()?))
}

/// Like [`parse`] without a mapping, but returns only the incoming payments that were not reversed.
pub fn read(file: &[u8], default_currency: Currency) -> Result<Statement, BadFile> {
    let ParsedStatement { entries, report, .. } = parse(file, &Mapping::default(), default_currency)?;
    let count = entries.len() + report.count_of(LineKind::Pending);
    let credit =
        |Entry { kind, day, amount, payer, text, orders, checksum, former_checksum, is_batch_part, .. }| {
            let orders = match kind {
                EntryKind::Credit => orders,
                EntryKind::BatchTotal => Vec::new(),
                _ => return None,
            };
            let checksum = former_checksum.filter(|_| !is_batch_part).unwrap_or(checksum);
            Some(Credit { day, amount, payer, text, orders, checksum })
        };
    let credits: Vec<_> = entries.into_iter().filter_map(credit).collect();
    Ok(Statement { others: count - credits.len(), credits })
}

fn is_xml(text: &str) -> bool {
    text.trim_start().starts_with('<')
}
