//! The size limit and parse errors of statements and payout reports.

/// The maximum number of lines in a statement or payout report.
pub const LINES_MAX: usize = 20_000;

/// Why a file cannot be parsed. The whole file is rejected.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BadFile {
    /// The file is empty or has an unsupported format.
    #[error("the file format is not supported")]
    Format,
    /// A required column is missing: `date`, `amount`, `text` or `currency`.
    #[error("the file has no column for the {0}")]
    Column(&'static str),
    /// This line, counted from 1, cannot be parsed.
    #[error("line {0} cannot be read")]
    Line(usize),
    /// The file has too many lines.
    #[error("the file has more than {LINES_MAX} lines: export a shorter date range")]
    TooLong,
}
