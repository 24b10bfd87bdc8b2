//! The size limit and parse errors of statements and payout reports.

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
}

/// Why a statement or payout report cannot be parsed. Unlike [`BadFile`], it names the cell and says what would resolve the error.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum StatementError {
    /// The file as a whole, or the structure of a line, is unusable.
    #[error(transparent)]
    File(#[from] BadFile),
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
    #[error("no more cells than the header has: put a text that contains the delimiter in quotation marks")]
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
}

impl From<StatementError> for BadFile {
    fn from(error: StatementError) -> Self {
        match error {
            StatementError::File(error) => error,
            StatementError::Cell { line, .. } => Self::Line(line),
        }
    }
}
