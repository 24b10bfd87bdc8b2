//! The transport-independent client interface of a cluster.

use crate::wire::encode_message;
use crate::{Isolation, NodeReach};
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{Envelope, EventRecord, GroupId, Reply, RoutedQuery, Sequence, StateMachine, WireQuery};

/// The client interface of a cluster. Requests are routed to the current leader. When a retry is safe, they are retried
/// with the same request id until `timeout` has passed.
pub trait Cluster: Send + Sync + 'static {
    /// Proposes an encoded command envelope to the group. Returns the reply and the command's log position.
    fn propose_bytes(
        &self,
        group: GroupId,
        envelope: Vec<u8>,
        timeout: Duration,
    ) -> BoxFuture<'_, Result<(Reply, Position), ProposeError>>;

    /// Sends an encoded query to the group. Returns the encoded answer and the log position that it reflects.
    fn query_bytes(
        &self,
        group: GroupId,
        query: Vec<u8>,
        consistency: Consistency,
        timeout: Duration,
    ) -> BoxFuture<'_, Result<(Vec<u8>, Position), QueryError>>;

    /// Streams the group's events in order, starting at `from`. The stream ends only with an error, which is its last
    /// item.
    fn watch(&self, group: GroupId, from: Sequence) -> BoxStream<'static, Result<EventRecord, WatchError>>;

    /// The connection errors, if all nodes are unreachable.
    fn isolation(&self) -> Option<Isolation> {
        None
    }

    /// The reachability of each node that this client has contacted.
    fn nodes(&self) -> Vec<NodeReach> {
        Vec::new()
    }

    /// Stretches a timeout that suits the default timing, if the nodes have a much longer election timeout.
    fn scale_timeout(&self, timeout: Duration) -> Duration {
        timeout
    }
}

tokio::task_local! {
    /// The id of the request that this task works on.
    static REQUEST_ID: Arc<str>;
}

/// Runs `work` with the gateway's request `id` attached to all its cluster calls, so that gateway and node logs can be
/// correlated.
pub fn on_behalf_of<F: Future>(id: Arc<str>, work: F) -> impl Future<Output = F::Output> {
    // The future of an `async fn` would have room for `work` twice.
    REQUEST_ID.scope(id, work)
}

/// The `request_id` field of a call: the id of the request that this task works on, if any. In a sampled trace, a space
/// and the `traceparent` follow.
pub(crate) fn request_id() -> String {
    let id = REQUEST_ID.try_with(|id| id.to_string()).unwrap_or_default();
    match vestibule_trace::current() {
        Some(span) => format!("{id} {span}"),
        None => id,
    }
}

impl dyn Cluster {
    /// Proposes a command to the group. Returns the reply and the command's log position.
    pub async fn propose<M: StateMachine>(
        &self,
        group: GroupId,
        envelope: &Envelope<M::Command>,
        timeout: Duration,
    ) -> Result<(Reply, Position), ProposeError> {
        self.propose_bytes(group, encode_message(envelope), timeout).await
    }

    /// Sends a query, and returns the answer in the type that the query names.
    pub async fn ask<Q: RoutedQuery>(
        &self,
        query: Q,
        consistency: Consistency,
        timeout: Duration,
    ) -> Result<Q::Answer, QueryError> {
        let (answer, _) = self.query(query.group(), &query.into_wire(), consistency, timeout).await?;
        Q::unpack(answer).map_err(|error| QueryError::Malformed(error.to_string()))
    }

    /// Sends a query to the group. Returns the whole answer and the log position that it reflects.
    pub async fn query<W: WireQuery>(
        &self,
        group: GroupId,
        query: &W,
        consistency: Consistency,
        timeout: Duration,
    ) -> Result<(W::Answer, Position), QueryError> {
        let (answer, position) = self.query_bytes(group, query.encode(), consistency, timeout).await?;
        let answer = W::decode_answer(&answer).map_err(|error| QueryError::Malformed(error.to_string()))?;
        Ok((answer, position))
    }
}

/// The last entry that a group had applied when it answered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// The Raft term of the entry.
    pub term: u64,
    /// The index of the entry.
    pub index: u64,
}

/// The consistency level of a read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Consistency {
    /// The latest state: the leader confirms its leadership before it answers.
    Linearizable,
    /// A read from any replica that has applied at least this index; 0 sets no minimum. Reads through one [`Cluster`]
    /// are monotonic, whichever replica serves them. They reflect earlier linearizable reads and the caller's own
    /// commands (read-your-writes).
    AppliedMin(u64),
}

/// Why a command got no reply.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// Not applied: no leader was found before the timeout.
    #[error("group {0} has no leader that is reachable")]
    NoLeader(GroupId),
    /// Not applied: the group's proposal queue is full.
    #[error("group {0} is overloaded")]
    Overloaded(GroupId),
    /// Not applied: the leader's disk is full, and no other node took over before the timeout.
    #[error("group {0} has no room left on its disk")]
    DiskFull(GroupId),
    /// The command may still take effect: retry with the same request id.
    #[error("group {0} gave no answer in time; the command may still take effect")]
    UnknownOutcome(GroupId),
    /// Not applied: the command exceeds the maximum log entry size.
    #[error("the request is too large: {0}")]
    TooLarge(String),
    /// Not applied: the caller's certificate does not allow this command.
    #[error("the command is forbidden: {0}")]
    Forbidden(String),
    /// Not applied: the node and the caller disagree about the encoding. This is a bug.
    #[error("malformed command or query: {0}")]
    Malformed(String),
    /// Not applied: a node has too little memory for new permanent state. Retries fail until more memory is available.
    #[error("the cluster is short of memory: {0}")]
    ShortOfMemory(String),
}

/// Why a query got no answer.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum QueryError {
    /// No sufficiently up-to-date replica answered before the timeout.
    #[error("group {0} gave no answer in time")]
    Unavailable(GroupId),
    /// Node and caller disagree about the encoding. This is a bug.
    #[error("malformed query or answer: {0}")]
    Malformed(String),
}

/// Why a watch ended. Watching again from the next sequence resumes it.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum WatchError {
    /// The requested events are no longer retained. Holds the oldest retained sequence number.
    #[error("events before {0} are no longer kept")]
    TooOld(Sequence),
    /// The connection broke, or the reader was too slow.
    #[error("the watch was interrupted: {0}")]
    Interrupted(String),
}
