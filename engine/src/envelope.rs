//! Command envelopes as stored in the log, and their replies.

use crate::{Outcome, Refusal};
use serde::{Deserialize, Serialize};

/// Identifies a client request for idempotency. The id is derived from the caller and the idempotency key, or from the
/// request itself. A retry with the same id gets the same reply.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RequestId(pub u128);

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

/// The position of an event in its group: 1, 2, 3 … without gaps.
pub type Sequence = u64;
