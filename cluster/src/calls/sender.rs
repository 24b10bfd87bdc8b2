//! Sends commands and queries, and classifies their errors.

use super::circuit_breaker::{BreakerKey, CircuitBreaker, Responder, probe_until_recovered};
use super::error::{CallError, Unanswered};
use crate::admin::AdminError;
use crate::succession::{Inheritance, inherit};
use crate::{Cluster, Consistency, NodeId, NodeReach, Position, ProposeError, QueryError, WatchError};
use futures::future::BoxFuture;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{
    Directory, DirectoryCommand, Envelope, EventRecord, GroupId, LEVEL_MAX, LEVEL_SERVED_MIN, Outcome, Refusal,
    RequestId, RoutedQuery, Sequence, Shard, ShardCommand, ShowtimeId, StateMachine, WireQuery,
};

/// Typed calls to a cluster. Cheap to clone.
#[derive(Clone)]
pub struct ClusterCalls {
    cluster: Arc<dyn Cluster>,
    counter: Arc<dyn CallCounter>,
    breaker: Arc<CircuitBreaker>,
    write_timeout: Duration,
    read_timeout: Duration,
    /// See [`directory_index`](Self::directory_index).
    directory_index: Arc<AtomicU64>,
    /// See [`account_groups`](Self::account_groups).
    pub(super) account_groups: Arc<AtomicU32>,
    /// See [`with_read_barrier`](Self::with_read_barrier): the log index of each group's first linearizable read.
    barriers: Option<Arc<Mutex<BTreeMap<GroupId, u64>>>>,
}

/// A metrics hook for every call. `()` records nothing.
pub trait CallCounter: Send + Sync + 'static {
    /// Records the result of a command.
    fn proposed(&self, _result: Result<&Applied, &CallError>) {}

    /// Records the end of a query.
    fn queried(&self, _is_answered: bool) {}
}

impl CallCounter for () {}

/// The result of a command that the engine executed or refused.
#[derive(Debug)]
pub struct Applied {
    /// The engine's reply.
    pub result: Result<Outcome, Refusal>,
    /// Whether this is the stored reply to an earlier command with the same request id.
    pub replayed: bool,
    /// The log position at which the command was applied.
    pub position: Position,
}

impl Applied {
    /// The outcome, with a refusal as an error.
    pub fn outcome(self) -> Result<Outcome, CallError> {
        self.result.map_err(|refusal| CallError::Refused { refusal, replayed: self.replayed })
    }
}

impl ClusterCalls {
    /// Creates a client. `write_timeout` bounds a command, including the search for the leader, and `read_timeout`
    /// bounds a query.
    pub fn new(
        cluster: Arc<dyn Cluster>,
        counter: Arc<dyn CallCounter>,
        write_timeout: Duration,
        read_timeout: Duration,
    ) -> Self {
        Self {
            cluster,
            counter,
            breaker: Default::default(),
            write_timeout,
            read_timeout,
            directory_index: Default::default(),
            account_groups: Default::default(),
            barriers: None,
        }
    }

    /// A client for many reads that need to reflect only the writes that were acknowledged before this call.
    ///
    /// Only a group's first linearizable read asks the leader to confirm its leadership. Any replica that has applied as
    /// much answers the others.
    #[must_use]
    pub fn with_read_barrier(&self) -> Self {
        Self { barriers: Some(Arc::default()), ..self.clone() }
    }

    /// The reachability of each node from this client.
    pub fn nodes(&self) -> Vec<NodeReach> {
        self.cluster.nodes()
    }

    /// A reachable node that runs an older release, and so cannot answer this release's queries.
    pub fn outdated_node(&self) -> Option<NodeId> {
        let is_outdated = |node: &NodeReach| node.level_max.is_some_and(|level| level < LEVEL_MAX);
        self.nodes().into_iter().find(is_outdated).map(|node| node.node)
    }

    /// See [`Cluster::scale_timeout`]. The timeouts of commands and queries are scaled already.
    pub fn scale_timeout(&self, timeout: Duration) -> Duration {
        self.cluster.scale_timeout(timeout)
    }

    /// The number of unresponsive groups.
    pub fn groups_silent(&self) -> usize {
        self.breaker.unresponsive_group_count()
    }

    /// Whether no replica of a group answers queries.
    pub fn is_silent(&self, group: GroupId) -> bool {
        self.breaker.open_for((group, Responder::Replica), self.scale_timeout(self.read_timeout)).is_some()
    }

    /// Waits until no replica of a group answers queries.
    pub async fn falls_silent(&self, group: GroupId) {
        self.breaker.wait_until_open((group, Responder::Replica)).await;
    }

    /// Fails fast if the group has already been unresponsive for as long as the request's timeout.
    fn check_breaker(
        &self,
        key: BreakerKey,
        timeout: Duration,
        error: fn(Unanswered) -> CallError,
    ) -> Result<(), CallError> {
        let Some(silent) = self.breaker.open_for(key, timeout) else { return Ok(()) };
        let why = format!("group {} has given no answer for {} s", key.0, silent.as_secs());
        Err(self.with_connection_errors(error(Unanswered { why, silent_for: Some(silent) })))
    }

    /// Records that a request sent at `begun` got no response.
    fn record_timeout(&self, key: BreakerKey, begun: Instant, timeout: Duration) {
        if self.breaker.record_timeout(key, begun, timeout) {
            let cluster = Arc::downgrade(&self.cluster);
            let silences = Arc::downgrade(&self.breaker);
            tokio::spawn(probe_until_recovered(key, begun, cluster, silences, self.scale_timeout(self.read_timeout)));
        }
    }

    /// Proposes a command to a shard group.
    pub async fn shard(&self, group: GroupId, request: RequestId, command: ShardCommand) -> Result<Applied, CallError> {
        self.propose::<Shard>(group, Some(request), command).await
    }

    /// Like [`Self::shard`], for an idempotent command: the group need not store its reply.
    pub async fn shard_idempotent(&self, group: GroupId, command: ShardCommand) -> Result<Applied, CallError> {
        self.propose::<Shard>(group, None, command).await
    }

    /// Proposes a command to the directory.
    pub async fn directory(&self, request: RequestId, command: DirectoryCommand) -> Result<Applied, CallError> {
        let applied = self.propose::<Directory>(GroupId::DIRECTORY, Some(request), command).await?;
        self.directory_index.fetch_max(applied.position.index, Ordering::Relaxed);
        Ok(applied)
    }

    /// The log index of this client's last command to the directory; 0 before the first.
    pub fn directory_index(&self) -> u64 {
        self.directory_index.load(Ordering::Relaxed)
    }

    /// Adds the connection errors if no node is reachable, since they explain more than a timeout.
    fn with_connection_errors(&self, mut error: CallError) -> CallError {
        if let CallError::NoLeader(unanswered) | CallError::Unavailable(unanswered) = &mut error
            && let Some(why) = self.isolation()
        {
            unanswered.why = why;
        }
        error
    }

    /// Why no node is reachable, without addresses because the text is public. `None` while a node is reachable.
    pub fn isolation(&self) -> Option<String> {
        self.cluster.isolation().map(|isolation| isolation.without_addresses())
    }

    fn propose<'a, M: StateMachine>(
        &'a self,
        group: GroupId,
        request: Option<RequestId>,
        command: M::Command,
    ) -> BoxFuture<'a, Result<Applied, CallError>> {
        Box::pin(async move {
            let envelope = Envelope { request, command };
            let key = (group, Responder::Leader);
            self.check_breaker(key, self.scale_timeout(self.write_timeout), CallError::NoLeader)
                .inspect_err(|error| self.counter.proposed(Err(error)))?;
            let begun = Instant::now();
            let result = match self.cluster.propose::<M>(group, &envelope, self.scale_timeout(self.write_timeout)).await
            {
                Ok((reply, position)) => {
                    self.breaker.record_response(key, position.index);
                    Ok(Applied { result: reply.result, replayed: reply.replayed, position })
                }
                Err(error) => {
                    match error {
                        ProposeError::NoLeader(_) | ProposeError::UnknownOutcome(_) => {
                            self.record_timeout(key, begun, self.scale_timeout(self.write_timeout));
                        }
                        _ => self.breaker.record_response(key, 0),
                    }
                    Err(match error {
                        ProposeError::Malformed(_) if M::needs(&envelope.command).group > LEVEL_SERVED_MIN => {
                            CallError::Upgrading
                        }
                        error => self.with_connection_errors(CallError::of_command(group, error)),
                    })
                }
            };
            self.counter.proposed(result.as_ref());
            result
        })
    }

    /// Sends a query, and returns the answer in the type that the query names.
    pub async fn ask<Q: RoutedQuery>(&self, query: Q, consistency: Consistency) -> Result<Q::Answer, CallError> {
        let (answer, _) = self.query_group(query.group(), &query.into_wire(), consistency).await?;
        Ok(Q::unpack(answer)?)
    }

    /// Like [`Self::ask`], as a linearizable read.
    pub fn read<Q: RoutedQuery>(&self, query: Q) -> impl Future<Output = Result<Q::Answer, CallError>> {
        self.ask(query, Consistency::Linearizable)
    }

    /// Like [`Self::ask`], with the log position that the answer reflects.
    pub async fn ask_with_position<Q: RoutedQuery>(
        &self,
        query: Q,
        consistency: Consistency,
    ) -> Result<(Q::Answer, Position), CallError> {
        let (answer, position) = self.query_group(query.group(), &query.into_wire(), consistency).await?;
        Ok((Q::unpack(answer)?, position))
    }

    /// Reads what a command would cost or refund. Fails with [`CallError::Refused`] if the command would be refused.
    pub async fn quote<T>(&self, query: impl RoutedQuery<Answer = Result<T, Refusal>>) -> Result<T, CallError> {
        self.read(query).await?.map_err(|refusal| CallError::Refused { refusal, replayed: false })
    }

    /// Sends a query. Fails fast while the circuit breaker is open.
    fn query_group<'a, W: WireQuery>(
        &'a self,
        group: GroupId,
        query: &'a W,
        consistency: Consistency,
    ) -> BoxFuture<'a, Result<(W::Answer, Position), CallError>> {
        Box::pin(async move {
            let barrier = self.barriers.as_ref().and_then(|all| all.lock().get(&group).copied());
            let consistency = match (consistency, barrier) {
                (Consistency::Linearizable, Some(index)) => Consistency::AppliedMin(index),
                _ => consistency,
            };
            let (asked, index) = match consistency {
                Consistency::Linearizable => (Responder::Leader, 0),
                Consistency::AppliedMin(index) => (Responder::Replica, index),
            };
            let key = (group, asked);
            let begun = Instant::now();
            self.check_breaker(key, self.scale_timeout(self.read_timeout), CallError::Unavailable)
                .inspect_err(|_| self.counter.queried(false))?;
            let answer = self.cluster.query(group, query, consistency, self.scale_timeout(self.read_timeout)).await;
            self.counter.queried(answer.is_ok());
            if let (Some(barriers), Consistency::Linearizable, Ok((_, position))) =
                (&self.barriers, consistency, &answer)
            {
                barriers.lock().insert(group, position.index);
            }
            match &answer {
                Ok((_, position)) => self.breaker.record_response(key, position.index),
                Err(QueryError::Malformed(_)) => self.breaker.record_response(key, 0),
                // A timeout counts against the group only if the group is known to have reached the requested index.
                Err(QueryError::Unavailable(_)) if self.breaker.has_applied(key, index) => {
                    self.record_timeout(key, begun, self.scale_timeout(self.read_timeout));
                }
                Err(QueryError::Unavailable(_)) => {}
            }
            answer.map_err(|error| self.with_connection_errors(error.into()))
        })
    }

    /// Ends the sales that a new showtime replaces, and returns what it inherits from them.
    pub async fn inherit(&self, showtime: ShowtimeId) -> Result<Inheritance, CallError> {
        inherit(&*self.cluster, showtime, self.scale_timeout(self.write_timeout)).await.map_err(|error| match error {
            AdminError::Refused(refusal) => CallError::Refused { refusal, replayed: false },
            AdminError::NotProposed(error) => {
                self.with_connection_errors(CallError::of_command(showtime.group(), error))
            }
            AdminError::NotRead(error) => self.with_connection_errors(error.into()),
            other => CallError::Bug(format!("inheriting from the replaced sale failed: {other}")),
        })
    }

    /// Asks any replica that has applied `index`. A replica may lag, so a miss is retried as a linearizable read.
    pub async fn find<T>(
        &self,
        query: impl RoutedQuery<Answer = Option<T>>,
        index: u64,
    ) -> Result<Option<T>, CallError> {
        Ok(self.find_map(query, index, |found| found).await?.map(|(found, _)| found))
    }

    /// Like [`Self::find`], where `pick` says what counts as a miss. Also returns the answer's log position.
    pub async fn find_map<Q: RoutedQuery, T>(
        &self,
        query: Q,
        index: u64,
        pick: impl Fn(Q::Answer) -> Option<T>,
    ) -> Result<Option<(T, Position)>, CallError> {
        let group = query.group();
        let query = query.into_wire();
        for consistency in [Consistency::AppliedMin(index), Consistency::Linearizable] {
            let (answer, position) = self.query_group(group, &query, consistency).await?;
            if let Some(found) = pick(Q::unpack(answer)?) {
                return Ok(Some((found, position)));
            }
        }
        Ok(None)
    }

    /// Streams a group's events, starting at `from`.
    pub fn watch(
        &self,
        group: GroupId,
        from: Sequence,
    ) -> futures::stream::BoxStream<'static, Result<EventRecord, WatchError>> {
        self.cluster.watch(group, from)
    }
}
