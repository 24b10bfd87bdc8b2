//! A client of the whole cluster over gRPC, for gateways and tools.

mod group_backup;
mod isolation;
mod members;
mod reachability;
mod replacement;
mod replica_reads;
mod session;
#[cfg(test)]
pub(crate) mod tests;

pub use group_backup::GroupBackup;
pub use session::{Session, SessionError};

use crate::cluster::{Cluster, Consistency, Position, ProposeError, QueryError, WatchError, request_id};
use crate::node_health::{HealthReports, NodeHealth};
use crate::reach::{Isolation, NodeReach};
use crate::seams::Connector;
use crate::seams::{Clock, SystemClock};
use crate::unreached::Unreached;
use crate::wire::{MESSAGE_LEN_MAX, with_level};
use bytes::Bytes;
use futures::StreamExt;
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use group_backup::BACKUP_TIMEOUT;
use isolation::IsolationLog;
use members::poll_members;
use reachability::Contacts;
use replacement::KnownNodes;
use replica_reads::ReadReplica;
use session::SESSION_TIMEOUT;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::Instant;
use vestibule_engine::{EventRecord, GroupId, Reply, Sequence, codec};
use vestibule_proto::v1;
use vestibule_proto::v1::access_client::AccessClient;
use vestibule_proto::v1::failure::Kind;

/// The gRPC cluster client. It lazily opens one session per node.
pub struct GrpcCluster {
    /// The configured node addresses. An address may be a DNS name for several nodes, and then appears in no member
    /// list.
    configured_seeds: Vec<String>,
    /// All known node addresses, both configured and discovered.
    seeds: Mutex<Vec<String>>,
    /// The seed for shuffling the nodes; 0 keeps the order of discovery.
    shuffle_seed: AtomicU64,
    /// The directory log index of the most recent member list.
    members_as_of: AtomicU64,
    connector: Arc<dyn Connector>,
    routes: Mutex<BTreeMap<String, Arc<Route>>>,
    /// The last known leader of each group.
    leaders: Mutex<BTreeMap<GroupId, Arc<Route>>>,
    /// The node that last forwarded a request of each group. Most nodes of a large cluster have no replica, and cannot.
    forwarders: Mutex<BTreeMap<GroupId, String>>,
    /// Announces each group whose leader was just discovered, to wake other requests that are searching for that
    /// leader.
    leader_found: watch::Sender<GroupId>,
    /// The replica that answers each group's queries.
    read_replicas: Mutex<BTreeMap<GroupId, ReadReplica>>,
    round_robin_counter: AtomicUsize,
    contacts: Arc<Contacts>,
    health: Mutex<HealthReports>,
    /// The election timeout in the last status of any node.
    election_timeout_ms: AtomicU32,
    known_nodes: Mutex<KnownNodes>,
    /// Announces that another cluster has replaced the known one.
    replacements: watch::Sender<()>,
    isolation_log: Mutex<IsolationLog>,
    /// Whether unreachable nodes are logged.
    logs_reachability: AtomicBool,
    /// How this process introduces itself to nodes.
    process: std::sync::OnceLock<tonic::metadata::AsciiMetadataValue>,
}

/// The maximum number of sessions, and of known addresses.
const SESSIONS_MAX: usize = 256;
/// How long one attempt to apply a command may take before another node is tried.
const COMMAND_ATTEMPT_TIMEOUT: Duration = Duration::from_millis(2_000);
/// The timeout of one query attempt. Queries are safe to retry, so a caller with a 2 s timeout can try a second and a
/// third node even if the first hangs.
const QUERY_ATTEMPT_TIMEOUT: Duration = Duration::from_millis(500);
/// A node that responds to no request for this long counts as unreachable.
const UNREACHABLE_AFTER: Duration = Duration::from_millis(400);
/// Timeouts grow in proportion to an election timeout in this range. At its end, a command still fits into a request.
const SCALED_ELECTION_MS: std::ops::Range<u32> = 700..2_450;
/// The exponential backoff between attempts: its initial and maximum pause.
const BACKOFF_MIN: Duration = Duration::from_millis(10);
const BACKOFF_MAX: Duration = Duration::from_millis(160);
/// The number of distinct jitter values for the backoff.
const JITTER_STEPS: usize = 8;
/// The maximum number of status attempts when the connection closes without a specific error.
const STATUS_ATTEMPTS: u32 = 3;

/// A node's address with its session.
struct Route {
    address: String,
    /// `None` if the address is unusable, or there are too many sessions.
    session: Option<Session>,
}

/// The result of one attempt to send a request.
enum Attempt {
    /// Includes the leader's address if another node forwarded the request.
    Answered(Bytes, Position, Option<String>),
    Failed(v1::Failure),
    NotSent,
    Lost,
}

impl GrpcCluster {
    /// Creates a client for the nodes at `seeds` (host and port). The client refreshes its node list in the background
    /// until it is dropped.
    pub fn new(seeds: Vec<String>, connector: Arc<dyn Connector>) -> Arc<Self> {
        let cluster = Arc::new(Self {
            configured_seeds: seeds.clone(),
            contacts: Arc::new(Mutex::new(seeds.iter().map(|seed| (seed.clone(), Default::default())).collect())),
            seeds: Mutex::new(seeds),
            shuffle_seed: AtomicU64::new(0),
            members_as_of: AtomicU64::new(0),
            connector,
            routes: Mutex::default(),
            leaders: Mutex::default(),
            forwarders: Mutex::default(),
            leader_found: watch::Sender::new(GroupId::DIRECTORY),
            read_replicas: Mutex::default(),
            round_robin_counter: AtomicUsize::new(0),
            health: Mutex::default(),
            election_timeout_ms: AtomicU32::new(0),
            known_nodes: Mutex::default(),
            replacements: watch::Sender::new(()),
            isolation_log: Mutex::default(),
            logs_reachability: AtomicBool::new(false),
            process: std::sync::OnceLock::new(),
        });
        tokio::spawn(poll_members(Arc::downgrade(&cluster)));
        cluster
    }

    /// The client's connector.
    pub fn connector(&self) -> Arc<dyn Connector> {
        self.connector.clone()
    }

    /// Makes `ctl status` list this process. Only the first call has an effect.
    pub fn identify_as(&self, role: &str, instance: u32, version: &str) {
        if let Ok(value) = format!("{role} {instance:08x} {version}").parse() {
            self.process.get_or_init(|| value);
        }
    }

    /// The status of a node and of its groups.
    pub async fn status(&self, address: &str, timeout: Duration) -> Result<v1::StatusResponse, tonic::Status> {
        let channel =
            self.connector.channel(address).map_err(|error| tonic::Status::invalid_argument(error.to_string()))?;
        let mut client = AccessClient::new(channel);
        let request = || {
            let mut request = with_level(v1::StatusRequest {});
            if let Some(terms) = self.connector.terms() {
                request.metadata_mut().insert(crate::wire::CERTIFICATE_END_KEY, terms.own.0.into());
            }
            if let Some(process) = self.process.get() {
                request.metadata_mut().insert(crate::wire::PROCESS_KEY, process.clone());
                // Only real processes identify themselves, and this is about their machine's clock.
                request.metadata_mut().insert(crate::wire::PROCESS_TIME_KEY, SystemClock.now().0.into());
            }
            request
        };
        let asked = async {
            let mut answer = client.status(request()).await;
            // The connection may have closed without reporting a cause. A retry usually yields the specific error.
            for _ in 1..STATUS_ATTEMPTS {
                if answer.as_ref().is_err_and(|status| status.code() == tonic::Code::Cancelled) {
                    answer = client.status(request()).await;
                }
            }
            answer
        };
        let status = tokio::time::timeout(timeout, asked).await;
        let status = status.map_err(|_| tonic::Status::deadline_exceeded("the node gave no answer in time"))??;
        if let Some(health) = NodeHealth::of(status.metadata()) {
            self.election_timeout_ms.store(health.election_timeout_ms, Ordering::Relaxed);
            lock(&self.health).nodes.insert(status.get_ref().node, health);
        }
        Ok(status.into_inner())
    }

    pub(crate) fn health_reports(&self) -> HealthReports {
        lock(&self.health).clone()
    }

    /// Starts a backup of a group from its leader: all rows in key order, and the position that they include.
    pub async fn backup(&self, group: GroupId) -> Result<GroupBackup, tonic::Status> {
        let mut last = tonic::Status::unavailable(format!("no node reports a leader of {group}"));
        for address in self.leader_addresses(group).await {
            let channel =
                self.connector.channel(&address).map_err(|error| tonic::Status::invalid_argument(error.to_string()))?;
            let mut client = AccessClient::new(channel).max_decoding_message_size(MESSAGE_LEN_MAX);
            let opened =
                tokio::time::timeout(BACKUP_TIMEOUT, client.backup(with_level(v1::BackupRequest { group: group.0 })))
                    .await;
            match opened {
                Ok(Ok(stream)) => return GroupBackup::open(group, stream.into_inner()).await,
                Ok(Err(status)) => last = status,
                Err(_) => last = tonic::Status::deadline_exceeded(format!("{address} gave no answer in time")),
            }
        }
        Err(last)
    }

    /// The addresses of the group's leaders, according to all nodes that answer.
    async fn leader_addresses(&self, group: GroupId) -> Vec<String> {
        let mut found: Vec<String> = Vec::new();
        for seed in self.seeds() {
            let Ok(status) = self.status(&seed, SESSION_TIMEOUT).await else { continue };
            let leader = status.groups.iter().find(|entry| entry.group == group.0).map_or(0, |entry| entry.leader);
            let address = status.members.iter().find(|member| member.node == leader).map(|member| &member.address);
            found.extend(address.filter(|address| !found.contains(address)).cloned());
        }
        found
    }

    /// Asks the node at `address`, which leads the group, to transfer the leadership to node `to`.
    pub async fn transfer_leader(
        &self,
        address: &str,
        group: GroupId,
        to: u64,
        timeout: Duration,
    ) -> Result<(), tonic::Status> {
        let channel =
            self.connector.channel(address).map_err(|error| tonic::Status::invalid_argument(error.to_string()))?;
        let mut client = AccessClient::new(channel);
        let asked = client.transfer_leader(v1::HandOverRequest { group: group.0, to });
        let answered = tokio::time::timeout(timeout, asked).await;
        answered.map_err(|_| tonic::Status::deadline_exceeded("the node gave no answer in time"))?.map(drop)
    }

    fn route(&self, address: &str) -> Arc<Route> {
        let mut routes = lock(&self.routes);
        if let Some(route) = routes.get(address) {
            return Arc::clone(route);
        }
        let channel = (routes.len() < SESSIONS_MAX).then(|| self.connector.channel(address).ok()).flatten();
        let session = channel.map(|channel| {
            let contacts = Arc::clone(&self.contacts);
            let address = address.to_owned();
            Session::start_with(channel, move || reachability::record_response(&contacts, &address))
        });
        let route = Arc::new(Route { address: address.to_owned(), session });
        if route.session.is_some() {
            routes.insert(address.to_owned(), Arc::clone(&route));
        }
        route
    }

    fn leader(&self, group: GroupId) -> Option<Arc<Route>> {
        let route = lock(&self.leaders).get(&group).cloned()?;
        // The address may have become usable since.
        Some(if route.session.is_some() { route } else { self.route(&route.address) })
    }

    fn record_leader(&self, group: GroupId, address: Option<String>) {
        let route = address.map(|address| self.route(&address));
        let mut leaders = lock(&self.leaders);
        match route {
            Some(route) => leaders.insert(group, route),
            None => leaders.remove(&group),
        };
    }

    fn forwarder(&self, group: GroupId) -> Option<Arc<Route>> {
        let address = lock(&self.forwarders).get(&group).cloned()?;
        (!self.is_avoided(&address)).then(|| self.route(&address))
    }

    /// Remembers a node that has brought the leader's response, even a refusal, until it fails to bring one.
    fn record_forwarding(&self, group: GroupId, address: &str, has_reached_leader: bool) {
        let mut forwarders = lock(&self.forwarders);
        if has_reached_leader {
            forwarders.insert(group, address.to_owned());
        } else if forwarders.get(&group).is_some_and(|known| known == address) {
            forwarders.remove(&group);
        }
    }

    /// Sends a request to one node at the time `begun`. With `forward`, a node that does not lead the group forwards it
    /// to the leader.
    async fn attempt(
        &self,
        Route { address, session }: &Route,
        group: GroupId,
        body: v1::request::Body,
        (begun, timeout): (Instant, Duration),
        forward: bool,
    ) -> Attempt {
        let Some(session) = session else {
            self.record_failure(address, Unreached::Refused, begun);
            return Attempt::NotSent;
        };
        // The node gets a slightly shorter timeout than the client, so that its response arrives in time.
        let timeout_ms = u32::try_from(timeout.as_millis()).unwrap_or(u32::MAX);
        let request_id = request_id();
        let body = Some(body);
        let request = v1::Request { id: 0, group: group.0, timeout_ms, request_id, body, forward, sender: None };
        let answer = session.send(request, begun + timeout + Duration::from_millis(100)).await;
        if forward {
            self.record_forwarding(group, address, answer.as_ref().is_ok_and(|it| !it.forwarded_to.is_empty()));
        }
        match answer {
            Err(SessionError::Full) => Attempt::NotSent,
            Err(SessionError::NotSent) => {
                self.record_failure(address, Unreached::Closed, begun);
                Attempt::NotSent
            }
            Err(SessionError::Lost) => {
                // An attempt that failed early or had little time left does not show that the node is unreachable.
                if begun.elapsed() >= self.scale_timeout(UNREACHABLE_AFTER) {
                    self.record_late_response(address);
                    self.record_failure(address, Unreached::Silent, begun);
                }
                Attempt::Lost
            }
            Ok(response) => match response.body {
                Some(v1::response::Body::Answer(answer)) => {
                    let position = response.position.unwrap_or_default();
                    let position = Position { term: position.term, index: position.index };
                    let leader = Some(response.forwarded_to).filter(|leader| !leader.is_empty());
                    Attempt::Answered(answer, position, leader)
                }
                Some(v1::response::Body::Failure(failure)) => Attempt::Failed(failure),
                None => Attempt::Lost,
            },
        }
    }

    /// Retries a request to the group's leader until it succeeds, fails permanently, or `timeout` has passed.
    async fn send_to_leader(
        &self,
        group: GroupId,
        body: v1::request::Body,
        timeout: Duration,
    ) -> Result<(Bytes, Position), SendError> {
        let mut now = Instant::now();
        let deadline = now + timeout;
        let attempt_max = self.scale_timeout(match &body {
            v1::request::Body::Query(_) => QUERY_ATTEMPT_TIMEOUT,
            v1::request::Body::Propose(_) => COMMAND_ATTEMPT_TIMEOUT,
        });
        let mut pause = BACKOFF_MIN;
        let mut lost = false;
        let mut full = false;
        let mut has_waited = false;
        let mut seed: Option<String> = None;
        let mut redirector: Option<Arc<Route>> = None;
        loop {
            let left = deadline.saturating_duration_since(now);
            if left.is_zero() {
                return Err(match (lost, full) {
                    (true, _) => SendError::Lost,
                    (false, true) => SendError::DiskFull,
                    (false, false) => SendError::NoLeader,
                });
            }
            let known = self.leader(group);
            // Other nodes may still reach a leader that this client cannot.
            let forward = redirector.is_some() || known.as_ref().is_some_and(|leader| self.is_avoided(&leader.address));
            let is_direct = known.is_some() && !forward;
            let preferred = if forward { redirector.take().or_else(|| self.forwarder(group)) } else { known };
            let route = preferred.unwrap_or_else(|| {
                let last = seed.take().unwrap_or_else(|| self.next_seed());
                self.route(seed.insert(self.seed_after(&last)))
            });
            match self.attempt(&route, group, body.clone(), (now, left.min(attempt_max)), forward).await {
                Attempt::Answered(answer, position, leader) => {
                    if !is_direct {
                        self.record_leader(group, Some(leader.unwrap_or_else(|| route.address.clone())));
                    }
                    if has_waited {
                        self.leader_found.send_replace(group);
                    }
                    return Ok((answer, position));
                }
                Attempt::Failed(failure) => match failure.kind() {
                    // These errors are not final after an attempt whose response was lost, because that attempt may
                    // still take effect.
                    Kind::Overloaded if !lost => return Err(SendError::Overloaded),
                    Kind::Malformed if !lost => return Err(SendError::Malformed(failure.detail)),
                    Kind::TooLarge if !lost => return Err(SendError::TooLarge(failure.detail)),
                    Kind::Forbidden if !lost => return Err(SendError::Forbidden(failure.detail)),
                    Kind::ShortOfMemory if !lost => return Err(SendError::ShortOfMemory(failure.detail)),
                    Kind::NotLeader
                        if !failure.leader_address.is_empty() && failure.leader_address != route.address =>
                    {
                        self.add_seeds([failure.leader_address.clone()]);
                        // A node that knows the leader can probably forward to it.
                        redirector = (!forward && self.is_avoided(&failure.leader_address)).then_some(route);
                        self.record_leader(group, Some(failure.leader_address));
                        // Follow the redirect without backoff, but only once: redirects may form a loop.
                        if pause == BACKOFF_MIN {
                            pause *= 2;
                            now = Instant::now();
                            continue;
                        }
                    }
                    // A leader with a full disk is about to transfer the leadership to a node with room, if there is
                    // one.
                    Kind::DiskFull => full = true,
                    // This node cannot reach the leader either. The next one may.
                    Kind::Unavailable if forward => {}
                    Kind::UnknownOutcome => {
                        lost = true;
                        self.record_leader(group, None);
                    }
                    _ => self.record_leader(group, None),
                },
                Attempt::NotSent => self.record_leader(group, None),
                Attempt::Lost => {
                    lost = true;
                    self.record_leader(group, None);
                }
            }
            // Boxed, so that the future of every request stays small.
            Box::pin(self.back_off(group, pause.min(deadline.saturating_duration_since(Instant::now())))).await;
            pause = (pause * 2).min(BACKOFF_MAX);
            now = Instant::now();
            has_waited = true;
        }
    }

    /// Waits for about `pause`, or until another request has found the leader. Jitter keeps requests that lost their
    /// leader together from all retrying together.
    async fn back_off(&self, group: GroupId, pause: Duration) {
        let mut found = self.leader_found.subscribe();
        let turn = self.round_robin_counter.fetch_add(1, Ordering::Relaxed) % JITTER_STEPS;
        let pause = pause / 2 + pause * (turn as u32) / (2 * JITTER_STEPS as u32);
        let elsewhere = async {
            while found.changed().await.is_ok() {
                if *found.borrow_and_update() == group {
                    return;
                }
            }
        };
        // The caller resumes its search after either the timeout or the notification.
        let _ = tokio::time::timeout(pause, elsewhere).await;
    }
}

enum SendError {
    NoLeader,
    Overloaded,
    DiskFull,
    ShortOfMemory(String),
    Lost,
    TooLarge(String),
    Forbidden(String),
    Malformed(String),
}

fn lock<T>(mutex: &Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().expect("no holder of this lock panics")
}

impl Cluster for GrpcCluster {
    fn propose_bytes(
        &self,
        group: GroupId,
        envelope: Vec<u8>,
        timeout: Duration,
    ) -> BoxFuture<'_, Result<(Reply, Position), ProposeError>> {
        Box::pin(async move {
            let body = v1::request::Body::Propose(envelope.into());
            let answered = self.send_to_leader(group, body, timeout).await;
            // Later answers from any replica must include this command.
            let (answer, position) =
                answered.inspect(|(_, position)| self.record_position(group, *position)).map_err(|unanswered| {
                    match unanswered {
                        SendError::NoLeader => ProposeError::NoLeader(group),
                        SendError::Overloaded => ProposeError::Overloaded(group),
                        SendError::DiskFull => ProposeError::DiskFull(group),
                        SendError::ShortOfMemory(detail) => ProposeError::ShortOfMemory(detail),
                        SendError::Lost => ProposeError::UnknownOutcome(group),
                        SendError::TooLarge(detail) => ProposeError::TooLarge(detail),
                        SendError::Forbidden(detail) => ProposeError::Forbidden(detail),
                        SendError::Malformed(detail) => ProposeError::Malformed(detail),
                    }
                })?;
            let reply = codec::decode(&answer).map_err(|error| ProposeError::Malformed(error.to_string()))?;
            Ok((reply, position))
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
            let explain = |unanswered| match unanswered {
                SendError::Malformed(detail) => QueryError::Malformed(detail),
                _ => QueryError::Unavailable(group),
            };
            let query = Bytes::from(query);
            let answered = match consistency {
                Consistency::Linearizable => {
                    let consistency = Some(v1::query::Consistency::Linearizable(true));
                    let body = v1::request::Body::Query(v1::Query { query, consistency });
                    // Later answers from any replica must not be older than this one.
                    let answered = self.send_to_leader(group, body, timeout).await;
                    answered.inspect(|(_, position)| self.record_position(group, *position))
                }
                Consistency::AppliedMin(index) => self.query_any_replica(group, query, index, timeout).await,
            };
            answered.map(|(answer, position)| (answer.into(), position)).map_err(explain)
        })
    }

    fn watch(&self, group: GroupId, from: Sequence) -> BoxStream<'static, Result<EventRecord, WatchError>> {
        let first = self.next_seed();
        let mut seeds = self.seeds();
        let place = seeds.iter().position(|seed| *seed == first).unwrap_or(0);
        seeds.rotate_left(place);
        // A lagging replica would accept the watch and stay silent.
        let applied_min = self.read_replica(group).index;
        let connector = self.connector.clone();
        let opened = async move {
            let mut reason = "no node is known".to_owned();
            // Not every node has a current replica of the group. Skip those that refuse without pausing: the caller
            // backs off between attempts.
            for seed in seeds {
                let channel = match connector.channel(&seed) {
                    Ok(channel) => channel,
                    Err(error) => {
                        reason = error.to_string();
                        continue;
                    }
                };
                let mut client = AccessClient::new(channel).max_decoding_message_size(MESSAGE_LEN_MAX);
                let request = v1::WatchRequest { group: group.0, from, applied_min };
                match tokio::time::timeout(SESSION_TIMEOUT, client.watch(with_level(request))).await {
                    Ok(Ok(stream)) => {
                        return stream
                            .into_inner()
                            .map(Some)
                            .chain(futures::stream::iter([None]))
                            .flat_map(decode_watch_item)
                            .boxed();
                    }
                    Ok(Err(status)) => reason = status.message().to_owned(),
                    Err(_) => {
                        reason = "the node gave no answer in time".to_owned();
                        break;
                    }
                }
            }
            futures::stream::iter([Err(WatchError::Interrupted(reason))]).boxed()
        };
        futures::stream::once(opened).flatten().boxed()
    }

    fn isolation(&self) -> Option<Isolation> {
        self.known_isolation()
    }

    fn nodes(&self) -> Vec<NodeReach> {
        self.known_nodes()
    }

    fn scale_timeout(&self, timeout: Duration) -> Duration {
        match self.election_timeout_ms.load(Ordering::Relaxed) {
            usual if usual <= SCALED_ELECTION_MS.start => timeout,
            long => timeout.saturating_mul(long.min(SCALED_ELECTION_MS.end)) / SCALED_ELECTION_MS.start,
        }
    }
}

/// Converts one watch message into events. `None` means that the stream has ended.
fn decode_watch_item(
    item: Option<Result<v1::WatchItem, tonic::Status>>,
) -> BoxStream<'static, Result<EventRecord, WatchError>> {
    let interrupted = |reason: &str| Err(WatchError::Interrupted(reason.to_owned()));
    let items = match item {
        Some(Ok(item)) => match item.body {
            Some(v1::watch_item::Body::Events(events)) => events
                .records
                .iter()
                .map(|record| codec::decode(record).map_err(|error| WatchError::Interrupted(error.to_string())))
                .collect(),
            Some(v1::watch_item::Body::Oldest(oldest)) => vec![Err(WatchError::TooOld(oldest))],
            None => vec![interrupted("an empty message")],
        },
        Some(Err(status)) => vec![interrupted(status.message())],
        None => vec![interrupted("the node ended the watch")],
    };
    futures::stream::iter(items).boxed()
}
