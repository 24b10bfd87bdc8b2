//! Bank statements: CAMT.053, MT940 and CSV.

mod camt;
mod csv_format;
pub(super) mod dates;
mod entries;
mod mt940;
pub(super) mod numbers;
#[cfg(test)]
mod tests;

pub use super::error::{BadFile, LINES_MAX};

use super::table;
use jiff::civil::Date;
use vestibule_engine::{Currency, Money, OrderId};

/// A parsed bank statement.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Statement {
    /// The incoming payments, in file order.
    pub credits: Vec<Credit>,
    /// The number of other lines: debits and entries that are not booked yet.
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
    /// The orders referenced in the text.
    pub orders: Vec<OrderId>,
    /// The deduplication key, 32 hex digits. It is stable across imports and unique within the file, even for identical
    /// lines. For a line with an order reference, it is also independent of the file format.
    pub checksum: String,
}

/// Parses a statement, detecting its format and encoding. `default_currency` applies to a CSV file that specifies none.
pub fn read(file: &[u8], default_currency: Currency) -> Result<Statement, BadFile> {
    let text = table::decode(file)?;
    if text.trim_start().starts_with('<') {
        camt::read(&text)
    } else if mt940::is_mt940(&text) {
        mt940::read(&text)
    } else {
        csv_format::read(&text, default_currency)
    }
}
