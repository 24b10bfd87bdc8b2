//! Command envelopes as stored in the log, and their replies.

use crate::{Outcome, Refusal};
use serde::{Deserialize, Serialize};

/// Identifies one request of one client. It is made from the subject and its idempotency key, or from the request
/// itself. A retry under the same id gets the same reply.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RequestId(pub u128);

/// A command with its request id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Envelope<C> {
    /// Present on every command of a client; absent on the ticks that a leader proposes.
    pub request: Option<RequestId>,
    /// The command.
    pub command: C,
}

/// The replicated answer to one command.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reply {
    /// The outcome, or why it was refused.
    pub result: Result<Outcome, Refusal>,
    /// Whether this is the cached reply to an earlier command with the same request id.
    pub replayed: bool,
}

/// The position of an event in its group: 1, 2, 3 … without gaps.
pub type Sequence = u64;
