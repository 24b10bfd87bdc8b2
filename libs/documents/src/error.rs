//! The crate's error type.

use crate::{CODE_LEN_MAX, TICKETS_MAX};

/// Why a document or image could not be rendered. A retry with the same input fails in the same way.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum DocumentError {
    /// There are no tickets, or too many.
    #[error("a document holds 1 to {TICKETS_MAX} tickets, not {0}")]
    TicketCount(usize),
    /// A code is empty, or too long.
    #[error("an entry code has 1 to {CODE_LEN_MAX} bytes, not {0}")]
    CodeLength(usize),
    /// An encoding library rejected its input, which indicates a bug in this crate.
    #[error("the file could not be written: {0}")]
    Unwritable(String),
}

impl DocumentError {
    pub(crate) fn unwritable(cause: impl std::fmt::Debug) -> Self {
        Self::Unwritable(format!("{cause:?}"))
    }
}
