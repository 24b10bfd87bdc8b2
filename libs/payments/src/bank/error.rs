//! The size limit and parse errors of statements and payout reports.

use vestibule_text::StrayQuote;

/// The maximum number of lines in a statement or payout report.
pub const LINES_MAX: usize = 20_000;

/// Why a file cannot be parsed. The whole file is rejected.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BadFile {
    /// The file is empty or has an unsupported format.
    #[error("the file format is not supported")]
    Format,
    /// A required column is missing: `date`, `amount`, `text`, `currency` or `id`.
    #[error("the file has no column for the {0}")]
    Column(&'static str),
    /// This line, counted from 1, cannot be parsed.
    #[error("line {0} cannot be read")]
    Line(usize),
    /// The file has too many lines.
    #[error("the file has more than {LINES_MAX} lines: export a shorter date range")]
    TooLong,
    /// A quotation mark in a CSV file swallows the lines after it.
    #[error(transparent)]
    Quote(#[from] StrayQuote),
    /// A CAMT or MT940 file ends in this line, before its statement does.
    #[error("the file is incomplete: it ends in line {0}, in the middle of a statement. Download it again")]
    Truncated(usize),
    /// A CAMT file is not well-formed XML in this line.
    #[error("line {0} is not valid XML: download the file again")]
    Xml(usize),
    /// The entry or balance that starts in this line of a CAMT or MT940 file lacks a valid part.
    #[error("the entry in line {0} has no valid {1}")]
    Entry(usize, EntryPart),
    /// A ZIP archive cannot be unpacked.
    #[error("the ZIP archive is damaged or encrypted: download it again, or unpack it and upload its files")]
    Archive,
    /// A ZIP archive has only other files than statements.
    #[error("the ZIP archive has no CAMT or MT940 file: unpack it, and upload each CSV file on its own")]
    NoStatement,
    /// The file is a provider's export of payments, whose sums are not those of a payout.
    #[error("the file is an export of payments: upload the payout or settlement report instead")]
    PaymentExport,
}

/// A required part of an entry in a CAMT or MT940 file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum EntryPart {
    /// The amount.
    #[error("amount")]
    Amount,
    /// The currency, which MT940 gives in the opening balance.
    #[error("currency")]
    Currency,
    /// The booking date.
    #[error("date")]
    Date,
    /// Whether the entry is a debit or a credit.
    #[error("debit or credit indicator")]
    Sign,
    /// Whether the entry is booked.
    #[error("status")]
    Status,
}

/// Why a statement or payout report cannot be parsed. Unlike [`BadFile`], it names the cell and says what would resolve the error.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum StatementError {
    /// The file as a whole, or the structure of a line, is unusable.
    #[error(transparent)]
    File(#[from] BadFile),
    /// A statement in a ZIP archive is unusable.
    #[error("in {name:?}: {error}")]
    InArchive {
        /// The file's name in the archive.
        name: String,
        /// What is wrong with the file.
        error: BadFile,
    },
    /// A cell is invalid or ambiguous.
    #[error(
        "line {line}, column {column}{} has {cell:?}: expected {expected}",
        if heading.is_empty() { String::new() } else { format!(" ({heading})") }
    )]
    Cell {
        /// The line number, counted from 1.
        line: usize,
        /// The column number, counted from 1.
        column: usize,
        /// The column's heading. Empty if it has none.
        heading: String,
        /// The start of the cell's text.
        cell: String,
        /// What the cell should contain.
        expected: Expected,
    },
}

/// The form that a cell should have.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Expected {
    /// A date in the mapping's format.
    #[error("a date such as 2026-12-31 or 31.12.2026, or another date format in the mapping")]
    Date,
    /// An amount with an unambiguous decimal separator.
    #[error("an amount in the line's currency such as 1234.50 or 1.234,50, or a decimal separator in the mapping")]
    Amount,
    /// A debit or credit indicator.
    #[error("a debit or credit indicator such as D or C, or a sign column and its credit values in the mapping")]
    Sign,
    /// The currency of the amount.
    #[error("the amount's currency as a code such as EUR, or a currency column in the mapping")]
    Currency,
    /// Nothing, because the header has no such column.
    #[error("no more cells than the header has: add the missing headings, or quote a text that contains the delimiter")]
    EndOfLine,
    /// Any cell, because the line ends before this column.
    #[error("a cell, but the line ends before this column")]
    Cell,
    /// No debit, because the line has a credit.
    #[error("either a credit or a debit in one line, not both")]
    NoDebit,
    /// An amount in a payout report, which has no mapping.
    #[error("an amount in the line's currency such as 1234.50")]
    PayoutAmount,
    /// A currency in a payout report.
    #[error("a currency code such as EUR")]
    PayoutCurrency,
    /// A net amount that agrees with the other amounts of its row in a payout report.
    #[error("the gross amount less the fee: export the report again with all its columns")]
    PayoutNet,
}

impl From<StatementError> for BadFile {
    fn from(error: StatementError) -> Self {
        match error {
            StatementError::File(error) | StatementError::InArchive { error, .. } => error,
            StatementError::Cell { line, .. } => Self::Line(line),
        }
    }
}
