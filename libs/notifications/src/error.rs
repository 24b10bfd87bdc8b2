//! Why a letter or a file cannot be made.

use vestibule_cluster::CallError;

/// Why a letter or a file cannot be made.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LetterError {
    /// It may work another time.
    #[error(transparent)]
    Cluster(#[from] CallError),
    /// A bug of ours.
    #[error("it cannot be made: {0}")]
    Unmade(String),
}

impl LetterError {
    pub(crate) fn unmade(why: impl ToString) -> Self {
        Self::Unmade(why.to_string())
    }
}
