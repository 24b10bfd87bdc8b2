//! Why nothing was made.

use crate::{CODE_LEN_MAX, TICKETS_MAX};

/// Why there is no document or picture. Another try with the same input fails in the same way.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum DocumentError {
    /// There are no tickets, or too many.
    #[error("a document holds 1 to {TICKETS_MAX} tickets, not {0}")]
    TicketCount(usize),
    /// A code is empty, or too long.
    #[error("an entry code has 1 to {CODE_LEN_MAX} bytes, not {0}")]
    CodeLength(usize),
    /// A library refused what we gave it. That is our bug.
    #[error("the file could not be written: {0}")]
    Unwritable(String),
}

impl DocumentError {
    pub(crate) fn unwritable(cause: impl std::fmt::Debug) -> Self {
        Self::Unwritable(format!("{cause:?}"))
    }
}
