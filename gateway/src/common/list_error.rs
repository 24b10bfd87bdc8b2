//! The refusal of a typed, pasted or uploaded list.

use serde::Serialize;
use vestibule_text::{StrayQuote, decode};

/// The maximum length of the quoted text, in characters.
const EXCERPT_LEN_MAX: usize = 60;

/// Where a list cannot be read, and why.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct ListError {
    /// Counted from 1.
    pub(crate) line: u64,
    /// Counted from 1. `None` if the line has no columns.
    pub(crate) column: Option<usize>,
    /// The start of the cell's or line's text.
    pub(crate) text: String,
    /// Names a message by its suffix after `list-error-`.
    pub(crate) reason: &'static str,
}

impl ListError {
    pub(crate) fn new(line: u64, column: Option<usize>, text: &str, reason: &'static str) -> Self {
        let text = match text.char_indices().nth(EXCERPT_LEN_MAX) {
            Some((end, _)) => format!("{}…", &text[..end]),
            None => text.to_owned(),
        };
        Self { line, column, text, reason }
    }

    pub(crate) fn stray_quote(quote: StrayQuote, file: &[u8]) -> Self {
        let text = decode(file).with_line_feeds();
        let line = text.lines().nth(quote.line.saturating_sub(1)).unwrap_or_default();
        Self::new(quote.line as u64, None, line.trim(), "stray-quote")
    }
}
