//! Errors of cluster calls.

use crate::{ProposeError, QueryError};
use std::time::Duration;
use vestibule_engine::{GroupId, Refusal, WrongAnswer};

/// Why a call to the cluster failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CallError {
    /// The engine refused the command, which changed nothing.
    #[error("{refusal}")]
    Refused {
        /// The reason.
        refusal: Refusal,
        /// Whether this is the stored reply to an earlier command with the same request id.
        replayed: bool,
    },
    /// The command was not applied: no leader is reachable.
    #[error(transparent)]
    NoLeader(Unanswered),
    /// No sufficiently up-to-date replica answered the query.
    #[error(transparent)]
    Unavailable(Unanswered),
    /// This group's leader did not accept the command, or its reply was lost.
    #[error("{1}")]
    Command(GroupId, ProposeError),
    /// The group's level or the node's version is too old for the command or query.
    #[error("the cluster is being upgraded, and cannot do this yet")]
    Upgrading,
    /// The node and the caller disagree about the request or response type.
    #[error("{0}")]
    Bug(String),
}

/// Details of a call that got no response.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{why}")]
pub struct Unanswered {
    /// The reason. It contains no addresses, so it is safe to show publicly.
    pub why: String,
    /// How long the group has been unresponsive, if the circuit breaker rejected the call without sending it. Waiting
    /// does not help in that case.
    pub silent_for: Option<Duration>,
}

impl CallError {
    /// Converts the error from proposing a command to `group`.
    pub fn of_command(group: GroupId, error: ProposeError) -> Self {
        match error {
            ProposeError::NoLeader(_) => Self::NoLeader(Unanswered { why: error.to_string(), silent_for: None }),
            ProposeError::Forbidden(what) | ProposeError::Malformed(what) => Self::Bug(what),
            error => Self::Command(group, error),
        }
    }

    /// How long the group has been unresponsive, if the circuit breaker rejected the call.
    pub fn silent_for(&self) -> Option<Duration> {
        match self {
            Self::NoLeader(unanswered) | Self::Unavailable(unanswered) => unanswered.silent_for,
            _ => None,
        }
    }
}

impl From<WrongAnswer> for CallError {
    fn from(error: WrongAnswer) -> Self {
        Self::Bug(error.to_string())
    }
}

impl From<QueryError> for CallError {
    fn from(error: QueryError) -> Self {
        match error {
            QueryError::Unavailable(_) => Self::Unavailable(Unanswered { why: error.to_string(), silent_for: None }),
            // A node of the previous release does not know this release's queries.
            QueryError::Malformed(_) => Self::Upgrading,
        }
    }
}
