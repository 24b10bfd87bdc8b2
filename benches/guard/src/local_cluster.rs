//! A cluster in memory: the real state machines, without Raft, log or network.

use futures::future::{self, BoxFuture};
use futures::stream::{self, BoxStream, StreamExt};
use parking_lot::Mutex;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::sync::watch;
use vestibule_cluster::seams::Clock;
use vestibule_cluster::{Cluster, Consistency, Position, ProposeError, QueryError, WatchError};
use vestibule_engine::{
    Directory, DirectoryCommand, Envelope, EventRecord, GroupId, LEVEL_MAX, RaiseLevel, Reply, RequestId, Sequence,
    SetGroups, Shard, ShardCommand, StateMachine, Timestamp, codec,
};

/// 2026-11-20T09:00:00Z.
const START: u64 = 1_795_165_200_000;

/// The directory and one shard group, both at their highest level. Commands are applied immediately. This type is also
/// the clock, which only [`advance`](Self::advance) moves.
pub(crate) struct LocalCluster {
    now: AtomicU64,
    directory: Arc<Group<Directory>>,
    shard: Arc<Group<Shard>>,
}

struct Group<M> {
    machine: Mutex<M>,
    /// The number of commands applied.
    index: watch::Sender<u64>,
}

impl LocalCluster {
    pub(crate) fn new() -> crate::Result<Self> {
        let directory = Group::<Directory>::new(GroupId::DIRECTORY);
        let shard = Group::<Shard>::new(GroupId(1));
        let at = Timestamp(START);
        let raise = || RaiseLevel { to: LEVEL_MAX, history: 1 };
        let command = DirectoryCommand::SetGroups(SetGroups { expected_version: None, count: 1 });
        directory.apply(at, Envelope { request: Some(RequestId(u128::MAX)), command }).0.result?;
        directory.apply(at, Envelope { request: None, command: DirectoryCommand::RaiseLevel(raise()) }).0.result?;
        shard.apply(at, Envelope { request: None, command: ShardCommand::RaiseLevel(raise()) }).0.result?;
        Ok(Self { now: AtomicU64::new(START), directory, shard })
    }

    /// Advances the clock and processes due deadlines.
    pub(crate) fn advance(&self, span: Duration) {
        self.now.fetch_add(span.as_millis() as u64, Ordering::Relaxed);
        self.shard.apply(self.now(), Envelope { request: None, command: Shard::tick() });
    }
}

impl Clock for LocalCluster {
    fn now(&self) -> Timestamp {
        Timestamp(self.now.load(Ordering::Relaxed))
    }
}

impl Cluster for LocalCluster {
    fn propose_bytes(
        &self,
        group: GroupId,
        envelope: Vec<u8>,
        _: Duration,
    ) -> BoxFuture<'_, Result<(Reply, Position), ProposeError>> {
        Box::pin(future::ready(match group {
            GroupId::DIRECTORY => self.directory.propose(self.now(), &envelope),
            _ => self.shard.propose(self.now(), &envelope),
        }))
    }

    fn query_bytes(
        &self,
        group: GroupId,
        query: Vec<u8>,
        _: Consistency,
        _: Duration,
    ) -> BoxFuture<'_, Result<(Vec<u8>, Position), QueryError>> {
        Box::pin(future::ready(match group {
            GroupId::DIRECTORY => self.directory.query(&query),
            _ => self.shard.query(&query),
        }))
    }

    fn watch(&self, group: GroupId, from: Sequence) -> BoxStream<'static, Result<EventRecord, WatchError>> {
        match group {
            GroupId::DIRECTORY => Arc::clone(&self.directory).watch(from),
            _ => Arc::clone(&self.shard).watch(from),
        }
    }
}

impl<M: StateMachine> Group<M> {
    fn new(group: GroupId) -> Arc<Self> {
        Arc::new(Self { machine: Mutex::new(M::new(group)), index: watch::Sender::new(0) })
    }

    fn propose(&self, at: Timestamp, envelope: &[u8]) -> Result<(Reply, Position), ProposeError> {
        let envelope = codec::decode(envelope).map_err(|error| ProposeError::Malformed(error.to_string()))?;
        Ok(self.apply(at, envelope))
    }

    fn apply(&self, at: Timestamp, envelope: Envelope<M::Command>) -> (Reply, Position) {
        let reply = self.machine.lock().apply(at, &[envelope]).pop().expect("every command gets a reply");
        self.index.send_modify(|index| *index += 1);
        (reply, self.position())
    }

    fn query(&self, query: &[u8]) -> Result<(Vec<u8>, Position), QueryError> {
        let query = codec::decode(query).map_err(|error| QueryError::Malformed(error.to_string()))?;
        Ok((codec::encode(&self.machine.lock().query(&query)), self.position()))
    }

    fn watch(self: Arc<Self>, from: Sequence) -> BoxStream<'static, Result<EventRecord, WatchError>> {
        let applied = self.index.subscribe();
        let events = stream::try_unfold((self, applied, from), |(group, mut applied, next)| async move {
            loop {
                let event = group.machine.lock().events(next, 1).map_err(WatchError::TooOld)?.pop();
                if let Some(event) = event {
                    let next = event.sequence + 1;
                    return Ok(Some((event, (group, applied, next))));
                }
                applied.changed().await.expect("the stream keeps the group, which has the sender");
            }
        });
        events.boxed()
    }

    fn position(&self) -> Position {
        Position { term: 1, index: *self.index.borrow() }
    }
}
