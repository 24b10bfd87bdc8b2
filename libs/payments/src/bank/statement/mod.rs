//! Bank statements: CAMT.053, MT940 and CSV.

mod camt;
pub(super) mod dates;
mod entries;
mod mt940;
pub(super) mod numbers;
mod csv_format;
#[cfg(test)]
mod tests;

use super::table;
use jiff::civil::Date;
use vestibule_engine::{Currency, Money, OrderId};

/// The most lines of a statement or a payout list.
pub const LINES_MAX: usize = 20_000;

/// What a file has.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Statement {
    /// The money that has arrived, in the order of the file.
    pub credits: Vec<Credit>,
    /// How many lines are something else: money that has left, or is not booked yet.
    pub others: usize,
}

/// Money that has arrived.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Credit {
    /// When the bank booked it.
    pub day: Date,
    /// Above 0.
    pub amount: Money,
    /// Who sent it. It may be empty.
    pub payer: String,
    /// What they wrote, on one line.
    pub text: String,
    /// The orders whose references stand in it.
    pub orders: Vec<OrderId>,
    /// 32 hexadecimal digits: the same whenever this line is loaded, and another for each other line of the file, even an
    /// equal one. For a line with a reference it does not depend on the format of the file.
    pub checksum: String,
}

/// Why a file cannot be read. Nothing of it is used then.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BadFile {
    /// It is empty, or none of the formats.
    #[error("it is not in a format that can be read")]
    Format,
    /// A table has no column for this: `date`, `amount`, `text` or `currency`.
    #[error("it has no column for the {0}")]
    Column(&'static str),
    /// Something cannot be read on this line of the file, counted from 1.
    #[error("line {0} cannot be read")]
    Line(usize),
    /// It is too long.
    #[error("it has more than {LINES_MAX} lines: export a shorter span of time")]
    TooLong,
}

/// Reads a statement, whatever its format and encoding. `usual` is the currency of a table that names none.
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
