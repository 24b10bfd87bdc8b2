//! Why a call to the cluster failed.

use crate::{ProposeError, QueryError};
use std::time::Duration;
use vestibule_engine::{GroupId, Refusal};

/// Why a call to the cluster failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CallError {
    /// The command was applied, and changed nothing.
    #[error("{refusal}")]
    Refused {
        /// Why.
        refusal: Refusal,
        /// Whether this is the remembered answer to an earlier command of the same request id.
        replayed: bool,
    },
    /// Nothing was done: no leader answers.
    #[error(transparent)]
    NoLeader(Unanswered),
    /// No replica that is fresh enough answers the query.
    #[error(transparent)]
    Unavailable(Unanswered),
    /// The leader of this group did not take the command, or its reply was lost.
    #[error("{1}")]
    Command(GroupId, ProposeError),
    /// A group on an older level, or a node of an older version, does not know the command or query.
    #[error("the cluster is being upgraded, and cannot do this yet")]
    Upgrading,
    /// Node and caller disagree about what is asked or answered.
    #[error("{0}")]
    Bug(String),
}

/// What is known about an answer that did not come.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{why}")]
#[non_exhaustive]
pub struct Unanswered {
    /// The reason in words. It names no addresses, so everybody may read it.
    pub why: String,
    /// For how long the group has not answered others either, if it was not even asked. Waiting does not help then.
    pub silent_for: Option<Duration>,
}

impl CallError {
    /// The error of a command to this group.
    pub fn of_command(group: GroupId, error: ProposeError) -> Self {
        match error {
            ProposeError::NoLeader(_) => Self::NoLeader(Unanswered { why: error.to_string(), silent_for: None }),
            ProposeError::Forbidden(what) | ProposeError::Malformed(what) => Self::Bug(what),
            error => Self::Command(group, error),
        }
    }

    /// For how long the group has been silent, if that is why it was not asked.
    pub fn silent_for(&self) -> Option<Duration> {
        match self {
            Self::NoLeader(unanswered) | Self::Unavailable(unanswered) => unanswered.silent_for,
            _ => None,
        }
    }
}

impl From<QueryError> for CallError {
    fn from(error: QueryError) -> Self {
        match error {
            QueryError::Unavailable(_) => Self::Unavailable(Unanswered { why: error.to_string(), silent_for: None }),
            QueryError::Malformed(what) => Self::Bug(what),
        }
    }
}
