//! Why a node must stay out of its cluster.

/// A reason for stopping that a restart cannot fix.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Expulsion {
    /// The node was removed from the cluster.
    Removed,
    /// The node's data was lost, replaced or rolled back.
    WrongData,
    /// The program is too old for the cluster.
    Outdated,
}

impl Expulsion {
    /// The word for this reason in gRPC metadata.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Removed => "removed",
            Self::WrongData => "data",
            Self::Outdated => "outdated",
        }
    }

    /// Older releases give no reason, which counts as a removal.
    pub(crate) fn parse(word: &[u8]) -> Self {
        [Self::WrongData, Self::Outdated].into_iter().find(|it| it.as_str().as_bytes() == word).unwrap_or(Self::Removed)
    }
}
