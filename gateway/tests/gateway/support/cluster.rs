//! An in-process cluster of the real state machines, with injected faults.

use super::{HISTORY, TestClock, identity, one_command};
use futures::future::BoxFuture;
use futures::stream::{self, BoxStream, StreamExt};
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;
use tokio::sync::watch;
use vestibule_cluster::seams::Clock;
use vestibule_cluster::{Cluster, Consistency, NodeReach, Position, ProposeError, QueryError, WatchError};
use vestibule_engine::{
    Directory, DirectoryCommand, DirectoryQuery, Envelope, EventRecord, GetShowtimeSettings, GroupId, Level,
    RaiseLevel, Reply, RequestId, Row, Sequence, SetGroups, SettingsView, Shard, ShardCommand, ShardQuery, ShowtimeId,
    StateMachine, Timestamp, begin_history, codec,
};
use vestibule_proto::v1::{Balance, BalanceState};

/// A failure to inject into a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InjectedFault {
    /// The command is applied, but the reply is lost.
    LostReply,
    /// The command is not applied, and the caller sees an unknown outcome.
    LostCommand,
    /// There is no leader.
    NoLeader,
    /// The command needs a higher level than the group has.
    LowLevel,
    /// The proposal queue is full.
    Overloaded,
    /// The command is too long for the log.
    TooLarge,
    /// A node has too little memory for what the command adds.
    ShortOfMemory,
    /// The command is applied, and the gateway is cut off from then on, until `down` is cleared.
    Crash,
}

/// A cluster in one process: commands are applied at once.
pub struct LocalCluster {
    pub(super) clock: Arc<TestClock>,
    pub(super) machines: Mutex<Machines>,
    changed: watch::Sender<u64>,
    /// The next failure, and how many commands succeed before it.
    pub injected_fault: Mutex<Option<(u32, InjectedFault)>>,
    pub down: AtomicBool,
    /// Whether the query for the directory's level fails, while all others succeed.
    pub level_query_fails: AtomicBool,
    /// The number of queries.
    pub queries: AtomicU64,
    /// The number of commands.
    pub commands: AtomicU64,
    /// If `Some`, records the bytes of every command.
    pub log: Mutex<Option<Vec<u8>>>,
    /// Whether the next watch fails with `TooOld`.
    pub too_old: AtomicBool,
    /// Whether all invariants are checked after every command.
    pub audits: AtomicBool,
    /// Watches up to this number, counted from 1, deliver nothing.
    pub stalled_watches: AtomicU64,
    pub watches: AtomicU64,
    /// Commands wait while this is set.
    pub stalled: watch::Sender<bool>,
    /// How long each command takes before it is applied, so that concurrent requests read before either writes.
    pub latency: Mutex<Duration>,
    /// How long each query takes.
    pub query_latency: Mutex<Duration>,
    /// How much longer the scan for a group's members takes, as among millions of places.
    pub scan_latency: Mutex<Duration>,
    /// Whether replicas other than the leader are still empty.
    pub behind: AtomicBool,
    /// Nodes that do not answer.
    pub unreachable_nodes: Mutex<BTreeSet<u64>>,
    /// What the directory's leader reports. `None` stands for a controller that has not finished a round.
    pub balance: Mutex<Option<Balance>>,
    /// Unreachable groups. Each request to one waits for its full timeout.
    pub unreachable_groups: Mutex<BTreeSet<GroupId>>,
    /// The number of requests to unreachable groups.
    pub unanswered_requests: AtomicU64,
    /// Node reachability as reported to the gateway.
    pub reach: Mutex<Vec<NodeReach>>,
}

pub(super) struct Machines {
    pub(super) directory: Directory,
    pub(super) shards: BTreeMap<GroupId, Shard>,
    index: u64,
}

impl Machines {
    fn apply<M: StateMachine>(machine: &mut M, at: Timestamp, envelope: &[u8], audits: bool) -> Reply {
        let envelope: Envelope<M::Command> = codec::decode(envelope).unwrap();
        let reply = machine.apply(at, &[envelope]).pop().unwrap();
        if audits {
            machine.audit().unwrap();
        }
        reply
    }

    /// Ticks at each deadline up to `at`, as a leader does. A single late tick would count as an outage.
    fn tick<M: StateMachine>(machine: &mut M, at: Timestamp) {
        for _ in 0..100_000 {
            let Some(due) = machine.next_due().filter(|&due| due <= at) else { return };
            machine.apply(due, &[Envelope { request: None, command: M::tick() }]);
        }
        panic!("something is always due at {at}");
    }

    fn events(&self, group: GroupId, from: Sequence) -> Result<Vec<EventRecord>, Sequence> {
        match self.shards.get(&group) {
            Some(shard) => shard.events(from, 64),
            None => self.directory.events(from, 64),
        }
    }
}

impl LocalCluster {
    pub fn new(clock: Arc<TestClock>, groups: u32) -> Arc<Self> {
        let mut directory = Directory::new(GroupId::DIRECTORY);
        let command = DirectoryCommand::SetGroups(SetGroups { expected_version: None, count: groups });
        let reply = directory.apply(clock.now(), &[Envelope { request: Some(RequestId(u128::MAX)), command }]);
        reply[0].result.as_ref().unwrap();
        let shards = (1..=groups).map(GroupId).map(|group| (group, Shard::new(group))).collect();
        Arc::new(Self {
            clock,
            machines: Mutex::new(Machines { directory, shards, index: 1 }),
            changed: watch::Sender::new(0),
            injected_fault: Mutex::new(None),
            down: AtomicBool::new(false),
            level_query_fails: AtomicBool::new(false),
            queries: AtomicU64::new(0),
            commands: AtomicU64::new(0),
            log: Mutex::default(),
            behind: AtomicBool::new(false),
            too_old: AtomicBool::new(false),
            audits: AtomicBool::new(true),
            stalled_watches: AtomicU64::new(0),
            watches: AtomicU64::new(0),
            stalled: watch::Sender::new(false),
            latency: Mutex::default(),
            query_latency: Mutex::default(),
            scan_latency: Mutex::default(),
            unreachable_nodes: Mutex::default(),
            balance: Mutex::new(Some(Balance { state: BalanceState::Settled.into(), ..Balance::default() })),
            unreachable_groups: Mutex::default(),
            unanswered_requests: AtomicU64::new(0),
            reach: Mutex::default(),
        })
    }

    /// Whether the group is unreachable. If so, first waits for the timeout.
    async fn wait_if_unreachable(&self, group: GroupId, timeout: Duration) -> bool {
        let is_silent = self.unreachable_groups.lock().contains(&group);
        if is_silent {
            self.unanswered_requests.fetch_add(1, Ordering::SeqCst);
            tokio::time::sleep(timeout).await;
        }
        is_silent
    }

    /// Applies everything that is due.
    pub fn tick(&self) {
        let at = self.clock.now();
        let mut machines = self.machines.lock();
        machines.shards.values_mut().for_each(|shard| Machines::tick(shard, at));
        machines.index += 1;
        self.changed.send_modify(|version| *version += 1);
    }

    /// Raises all groups to a level. Each shard gets a history of its own, as in a real cluster.
    pub fn raise_to(&self, to: Level) {
        let command = DirectoryCommand::RaiseLevel(RaiseLevel { to, history: 1 });
        let at = self.clock.now();
        self.machines.lock().directory.apply(at, &[Envelope { request: None, command }])[0].result.as_ref().unwrap();
        self.raise_shards(|group| RaiseLevel { to, history: HISTORY + u64::from(group.0) - 1 });
    }

    fn raise_shards(&self, raise: impl Fn(GroupId) -> RaiseLevel) {
        let at = self.clock.now();
        for (&group, shard) in &mut self.machines.lock().shards {
            let command = ShardCommand::RaiseLevel(raise(group));
            shard.apply(at, &[Envelope { request: None, command }])[0].result.as_ref().unwrap();
        }
        self.changed.send_modify(|version| *version += 1);
    }

    /// A showtime's settings, as its shard has them.
    pub fn settings(&self, showtime: ShowtimeId) -> SettingsView {
        let machines = self.machines.lock();
        *machines.shards[&showtime.group()].ask(GetShowtimeSettings(showtime)).unwrap().expect("the showtime exists")
    }

    /// The rows of all shard groups, as in a backup.
    pub fn back_up(&self) -> BTreeMap<GroupId, Vec<Row>> {
        self.machines.lock().shards.iter().map(|(&group, shard)| (group, shard.rows())).collect()
    }

    pub fn directory_rows(&self) -> Vec<Row> {
        self.machines.lock().directory.rows()
    }

    /// Loads all shard groups from their rows, as a restart does.
    pub fn reload(&self) {
        for (&group, shard) in &mut self.machines.lock().shards {
            *shard = Shard::load(group, shard.rows().into_iter()).unwrap();
        }
    }

    /// Replaces all shard groups by a backup, which begins another history.
    pub fn restore(&self, backup: BTreeMap<GroupId, Vec<Row>>, history: u64) {
        for (group, rows) in backup {
            let next = Shard::load(group, rows.iter().cloned()).unwrap().last_sequence() + 1;
            let rows = rows.into_iter().map(|row| begin_history(row, next).unwrap());
            self.machines.lock().shards.insert(group, Shard::load(group, rows).unwrap());
        }
        self.raise_shards(|_| RaiseLevel { to: 1, history });
    }

    /// Stalls the first `watches` watches; 0 resumes all of them.
    pub fn stall_watches(&self, watches: u64) {
        self.stalled_watches.store(watches, Ordering::SeqCst);
        self.changed.send_modify(|version| *version += 1);
    }

    pub fn audit(&self) {
        let machines = self.machines.lock();
        machines.directory.audit().unwrap();
        machines.shards.values().for_each(|shard| shard.audit().unwrap());
    }

    /// Whether a real group would refuse the command, because it needs a higher level.
    fn is_too_new(&self, group: GroupId, envelope: &[u8]) -> bool {
        fn is_too_new<M: StateMachine>(machine: &M, envelope: &[u8]) -> bool {
            M::needs(&codec::decode::<Envelope<M::Command>>(envelope).unwrap().command).group > machine.level()
        }
        let machines = self.machines.lock();
        match machines.shards.get(&group) {
            Some(shard) => is_too_new(shard, envelope),
            None => group == GroupId::DIRECTORY && is_too_new(&machines.directory, envelope),
        }
    }

    fn injected_fault(&self) -> Option<InjectedFault> {
        let mut injected = self.injected_fault.lock();
        match &mut *injected {
            Some((0, _)) => injected.take().map(|(_, injected)| injected),
            Some((good, _)) => {
                *good -= 1;
                None
            }
            None => None,
        }
    }
}

impl Cluster for LocalCluster {
    fn propose_bytes(
        &self,
        group: GroupId,
        envelope: Vec<u8>,
        timeout: Duration,
    ) -> BoxFuture<'_, Result<(Reply, Position), ProposeError>> {
        Box::pin(async move {
            if self.wait_if_unreachable(group, timeout).await {
                return Err(ProposeError::NoLeader(group));
            }
            if self.down.load(Ordering::SeqCst) {
                return Err(ProposeError::NoLeader(group));
            }
            self.stalled.subscribe().wait_for(|stalled| !stalled).await.unwrap();
            let latency = *self.latency.lock();
            if !latency.is_zero() {
                tokio::time::sleep(latency).await;
            }
            // Audit log writes are exempt from command counting and fault injection.
            let counts = !identity::is_audit_log_command(group, &envelope);
            let injected = if self.is_too_new(group, &envelope) {
                Some(InjectedFault::LowLevel)
            } else {
                counts.then(|| self.injected_fault()).flatten()
            };
            match injected {
                Some(InjectedFault::NoLeader) => return Err(ProposeError::NoLeader(group)),
                Some(InjectedFault::LowLevel) => {
                    return Err(ProposeError::Malformed("the command needs a higher level".into()));
                }
                Some(InjectedFault::Overloaded) => return Err(ProposeError::Overloaded(group)),
                Some(InjectedFault::TooLarge) => {
                    return Err(ProposeError::TooLarge("the log takes 7 bytes at most".into()));
                }
                Some(InjectedFault::ShortOfMemory) => {
                    return Err(ProposeError::ShortOfMemory("node 3 has too little".into()));
                }
                Some(InjectedFault::LostCommand) => return Err(ProposeError::UnknownOutcome(group)),
                Some(InjectedFault::Crash) => self.down.store(true, Ordering::SeqCst),
                Some(InjectedFault::LostReply) | None => {}
            }
            self.commands.fetch_add(counts.into(), Ordering::SeqCst);
            if let Some(log) = &mut *self.log.lock() {
                log.extend(&envelope);
            }
            let at = self.clock.now();
            let (reply, position) = {
                let audits = self.audits.load(Ordering::SeqCst);
                let mut machines = self.machines.lock();
                machines.index += 1;
                let position = Position { term: 1, index: machines.index };
                let has_job = one_command::has_job(&machines.directory);
                let reply = if group == GroupId::DIRECTORY {
                    Machines::apply(&mut machines.directory, at, &envelope, audits)
                } else {
                    let shard = machines.shards.get_mut(&group).ok_or(ProposeError::NoLeader(group))?;
                    let reply = Machines::apply(shard, at, &envelope, audits);
                    Machines::tick(shard, at);
                    reply
                };
                if counts && !has_job && reply.result.is_ok() && !reply.replayed {
                    one_command::record(group, &envelope);
                }
                (reply, position)
            };
            self.changed.send_modify(|version| *version += 1);
            match injected {
                Some(_) => Err(ProposeError::UnknownOutcome(group)),
                None => Ok((reply, position)),
            }
        })
    }

    fn query_bytes(
        &self,
        group: GroupId,
        query: Vec<u8>,
        consistency: Consistency,
        timeout: Duration,
    ) -> BoxFuture<'_, Result<(Vec<u8>, Position), QueryError>> {
        Box::pin(async move {
            if self.wait_if_unreachable(group, timeout).await {
                return Err(QueryError::Unavailable(group));
            }
            if self.down.load(Ordering::SeqCst) {
                return Err(QueryError::Unavailable(group));
            }
            let mut latency = *self.query_latency.lock();
            let scan_latency = *self.scan_latency.lock();
            if !scan_latency.is_zero()
                && group != GroupId::DIRECTORY
                && matches!(codec::decode(&query), Ok(ShardQuery::GroupMembers { .. }))
            {
                latency += scan_latency;
            }
            if !latency.is_zero() {
                tokio::time::sleep(latency).await;
            }
            self.queries.fetch_add(1, Ordering::SeqCst);
            let machines = self.machines.lock();
            let position = Position { term: 1, index: machines.index };
            // A replica that lags waits until it has applied the requested index.
            let is_behind = self.behind.load(Ordering::SeqCst) && consistency == Consistency::AppliedMin(0);
            let answer = if group == GroupId::DIRECTORY {
                let query = codec::decode(&query).unwrap();
                if matches!(query, DirectoryQuery::Level) && self.level_query_fails.load(Ordering::SeqCst) {
                    return Err(QueryError::Unavailable(group));
                }
                let directory = if is_behind { &Directory::new(group) } else { &machines.directory };
                codec::encode(&directory.query(&query))
            } else {
                let query = codec::decode(&query).unwrap();
                let shard = machines.shards.get(&group).ok_or(QueryError::Unavailable(group))?;
                let shard = if is_behind { &Shard::new(group) } else { shard };
                codec::encode(&shard.query(&query))
            };
            Ok((answer, if is_behind { Position { term: 0, index: 0 } } else { position }))
        })
    }

    fn nodes(&self) -> Vec<NodeReach> {
        self.reach.lock().clone()
    }

    fn watch(&self, group: GroupId, from: Sequence) -> BoxStream<'static, Result<EventRecord, WatchError>> {
        if self.too_old.swap(false, Ordering::SeqCst) {
            return stream::iter([Err(WatchError::TooOld(from + 1))]).boxed();
        }
        // The stream outlives the borrow, so it needs its own handle.
        let cluster = LOCAL.with(|local| local.borrow().clone()).unwrap();
        let changed = self.changed.subscribe();
        let number = self.watches.fetch_add(1, Ordering::SeqCst) + 1;
        stream::unfold(
            (cluster, changed, from, Vec::<EventRecord>::new()),
            move |(cluster, mut changed, next, rest)| async move {
                let mut rest = rest;
                loop {
                    if !rest.is_empty() {
                        let record = rest.remove(0);
                        let next = record.sequence + 1;
                        return Some((Ok(record), (cluster, changed, next, rest)));
                    }
                    changed.mark_unchanged();
                    let is_silent = cluster.stalled_watches.load(Ordering::SeqCst) >= number;
                    let events = if is_silent { Ok(Vec::new()) } else { cluster.machines.lock().events(group, next) };
                    match events {
                        Ok(events) if !events.is_empty() => rest = events,
                        Ok(_) => {
                            if cluster.down.load(Ordering::SeqCst) {
                                let error = WatchError::Interrupted("down".to_owned());
                                return Some((Err(error), (cluster, changed, next, rest)));
                            }
                            changed.changed().await.ok()?;
                        }
                        Err(oldest) => return Some((Err(WatchError::TooOld(oldest)), (cluster, changed, next, rest))),
                    }
                }
            },
        )
        .boxed()
    }
}

thread_local! {
    pub(super) static LOCAL: std::cell::RefCell<Option<Arc<LocalCluster>>> = const { std::cell::RefCell::new(None) };
}
