//! Command envelopes as stored in the log, and their replies.

use crate::{Outcome, Refusal, RequestId};
use serde::{Deserialize, Serialize};

/// A command with its request id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Envelope<C> {
    /// The request id. Every client command has one, but a leader's ticks do not.
    pub request: Option<RequestId>,
    /// The command.
    pub command: C,
}

/// The replicated answer to one command.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reply {
    /// The command's outcome or refusal.
    pub result: Result<Outcome, Refusal>,
    /// Whether this is the cached reply to an earlier command with the same request id.
    pub replayed: bool,
}
