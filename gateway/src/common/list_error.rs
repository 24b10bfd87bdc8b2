//! The refusal of a typed, pasted or uploaded list.

use serde::Serialize;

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
}
