//! The crate's error type.

use vestibule_cluster::CallError;

/// Why an email or a file could not be generated.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ComposeError {
    /// A cluster call failed. A retry may succeed.
    #[error(transparent)]
    Cluster(#[from] CallError),
    /// An internal error, which indicates a bug.
    #[error("it cannot be made: {0}")]
    Unmade(String),
}

impl ComposeError {
    pub(crate) fn internal(why: impl ToString) -> Self {
        Self::Unmade(why.to_string())
    }
}
