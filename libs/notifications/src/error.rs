//! Why a letter or a file cannot be made.

use vestibule_cluster::CallError;

/// Why a letter or a file cannot be made.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ComposeError {
    /// It may work another time.
    #[error(transparent)]
    Cluster(#[from] CallError),
    /// A bug of ours.
    #[error("it cannot be made: {0}")]
    Unmade(String),
}

impl ComposeError {
    pub(crate) fn internal(why: impl ToString) -> Self {
        Self::Unmade(why.to_string())
    }
}
