//! The gRPC service for gateways and tools.

use crate::checkpoint::Checkpoints;
use crate::checkpoint::Reading;
use crate::group::{Group, Groups, ProposalError};
use crate::host::clients::Clients;
use crate::host::forwarding::Forwarding;
use crate::host::memory_watch::MemoryWatch;
use crate::host::steps;
use crate::instruments::Instruments;
use crate::peers::Peers;
use crate::peers::clock_watch::ClockError;
use crate::peers::clock_watch::ClockWatch;
use crate::peers::convert;
use crate::peers::guard::CertificateGuard;
use crate::peers::roster::RosterEntry;
use crate::peers::snapshot;
use crate::seams::Clock;
use crate::state::Progress;
use crate::state::machine;
use crate::stop::Stop;
use crate::types::{LogId, NodeId, to_log_id};
use crate::wal::LogPosition;
use crate::wal::Wal;
use futures::stream::{BoxStream, FuturesUnordered};
use futures::{FutureExt, StreamExt};
use openraft::async_runtime::WatchReceiver;
use openraft::{Instant as _, ReadPolicy};
use prost::Message;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::Instant;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Request, Response, Status, Streaming};
use vestibule_cluster::tls::seconds_left;
use vestibule_cluster::wire::{LEVEL_KEY, level_of};
use vestibule_engine::{GroupId, Growth, Level, Refusal, Reply, Timestamp, codec};
use vestibule_proto::v1;
use vestibule_proto::v1::access_server::Access;
use vestibule_proto::v1::failure::Kind;
use vestibule_sync::proposal_queue::Asker;
use vestibule_trace::Span;

/// The maximum number of concurrent requests per session.
const SESSION_LEN_MAX: usize = 16_384;
/// With this many bytes of requests in progress, a session's next request is refused.
const SESSION_BYTES_MAX: usize = 256 << 20;
/// The maximum number of answers of a session that may wait for the network.
const QUEUED_RESPONSES_MAX: usize = 1_024;
/// The longest time that a request may take, whatever its sender allows.
const TIMEOUT_MAX: Duration = Duration::from_secs(30);
/// The longest request id that is logged.
const REQUEST_ID_LEN_MAX: usize = 64;
/// The maximum number of events in one message of a watch.
const EVENTS_MAX: usize = 512;
/// How long the reader of a watch may block before it is disconnected.
const READER_TIMEOUT: Duration = Duration::from_secs(5);

/// The staleness bound of non-linearizable reads: a replica serves them only this long after it last had all committed
/// entries.
pub(crate) const STALENESS_MAX: Duration = Duration::from_secs(5);
/// Gateways below this level do not support [`Kind::ShortOfMemory`], and would retry the command.
const SHORT_OF_MEMORY_LEVEL: Level = 3;
/// How long preparing a backup of a group may take.
const BACKUP_TIMEOUT: Duration = Duration::from_secs(30);
/// The retry interval while another reader has pinned the checkpoint.
const PINNED_PAUSE: Duration = Duration::from_millis(50);

/// The local controller's status, for operators.
#[derive(Debug, Clone, Default)]
pub(crate) struct ControllerStatus {
    /// The reasons why the controller is blocked.
    pub(crate) obstacles: Vec<String>,
    /// Its latest moves, oldest first.
    pub(crate) moves: Vec<v1::Move>,
}

pub(crate) struct AccessService {
    /// The cluster's name.
    pub(crate) cluster: String,
    /// The highest level that this program supports.
    pub(crate) program_level: Level,
    pub(crate) groups: Arc<Groups>,
    pub(crate) checkpoints: Checkpoints,
    pub(crate) wal: Wal,
    pub(crate) peers: Arc<Peers>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) clock_watch: Arc<ClockWatch>,
    pub(crate) instruments: Arc<Instruments>,
    pub(crate) memory: Arc<MemoryWatch>,
    pub(crate) stop: Stop,
    pub(crate) guard: CertificateGuard,
    /// The number of sessions so far.
    pub(crate) sessions: AtomicU64,
    pub(crate) controller_status: watch::Receiver<ControllerStatus>,
    /// The node's zone; empty if it has none.
    pub(crate) zone: String,
    pub(crate) clients: Arc<Clients>,
    pub(crate) forwarding: Arc<Forwarding>,
    /// Whether this node prevents automatic upgrades of the cluster version.
    pub(crate) holds_level: bool,
}

fn failure(kind: Kind, detail: impl Into<String>) -> v1::Failure {
    v1::Failure { kind: kind.into(), detail: detail.into(), ..v1::Failure::default() }
}

fn not_leader(leader: Option<(NodeId, String)>) -> v1::Failure {
    let (leader, leader_address) = leader.unwrap_or_default();
    v1::Failure { leader, leader_address, ..failure(Kind::NotLeader, "this node does not lead the group") }
}

type RequestResult = Result<(Vec<u8>, v1::Position), v1::Failure>;

fn position(id: &LogId) -> v1::Position {
    v1::Position { term: id.leader_id.term, index: id.index }
}

/// Proposes a command to the group, then records the result in metrics and logs.
async fn propose(group: &Group, command: bytes::Bytes, info: &RequestInfo, limits: &SessionContext) -> RequestResult {
    let mut span = info.span("raft propose", group.id);
    if span.is_active() {
        span.set_text("vestibule.command", machine::command_name(group.id, &command));
    }
    let proposed = try_propose(group, command, info.timeout, limits).await;
    let outcome = proposed.as_ref().map(|(reply, _)| &reply.result).map_err(v1::Failure::kind);
    let result = limits.instruments.record_proposal(outcome);
    let (request, group) = (&*info.request_id, group.id);
    span.set_text("vestibule.result", result);
    match &proposed {
        Ok((reply, at)) => {
            let (term, index, replayed) = (at.leader_id.term, at.index, reply.replayed);
            span.set_number("vestibule.raft.term", term);
            span.set_number("vestibule.raft.index", index);
            tracing::debug!(request, %group, result, term, index, replayed, "a command was applied");
        }
        Err(failure) => {
            record_failure(&mut span, failure);
            tracing::debug!(request, %group, result, reason = failure.detail, "a command was not applied");
        }
    }
    proposed.map(|(reply, log_id)| (codec::encode(&reply), position(&log_id)))
}

/// A redirect to the leader is no error.
fn record_failure(span: &mut Span, failure: &v1::Failure) {
    if failure.kind() != Kind::NotLeader {
        span.fail(failure.kind().as_str_name());
    }
}

/// The error message, if the client's level is too old for the group's.
fn outdated_client_error(client: Level, group: Level) -> Option<String> {
    let reason = || {
        format!(
            "the cluster is at level {group}, but this client supports only up to {client}: upgrade to a newer \
     version"
        )
    };
    (client < group).then(reason)
}

/// A refusal generated locally, without proposing the command.
fn local_refusal(group: &Group, refusal: Refusal) -> (Reply, LogId) {
    let Progress { term, next_index, .. } = group.state.progress();
    let position = LogPosition { term, node: group.node, index: next_index.saturating_sub(1) };
    (Reply { result: Err(refusal), replayed: false }, to_log_id(position))
}

async fn try_propose(
    group: &Group,
    command: bytes::Bytes,
    timeout: Duration,
    limits: &SessionContext,
) -> Result<(Reply, LogId), v1::Failure> {
    if command.len() > limits.command_len_max {
        let (len, len_max) = (command.len(), limits.command_len_max);
        let detail = format!("the command has {len} bytes, and the log takes {len_max} at most");
        return Err(failure(Kind::TooLarge, detail));
    }
    let checked = machine::check_envelope(group.id, &command, limits.program_level)
        .map_err(|error| failure(Kind::Malformed, error.to_string()))?;
    if checked.is_for_operators && !limits.may_change_cluster {
        return Err(failure(Kind::Forbidden, "only nodes and operators may change the cluster itself"));
    }
    let level = group.state.progress().level;
    if let Some(reason) = outdated_client_error(limits.client_level, level) {
        // Of the errors possible here, an older node reports only this kind of refusal to its operator.
        if checked.registers_node {
            if !group.is_leader() {
                return Err(not_leader(group.leader()));
            }
            return Ok(local_refusal(group, Refusal::out_of_bounds("level", reason)));
        }
        // An older gateway does not retry after an overload, and reports that it is not available.
        let kind = if checked.is_for_operators { Kind::Forbidden } else { Kind::Overloaded };
        return Err(failure(kind, reason));
    }
    if checked.level > level && group.is_leader() {
        let detail = format!("the command needs level {}, but {} is still at level {level}", checked.level, group.id);
        return Err(failure(Kind::Malformed, detail));
    }
    if !group.is_leader() {
        return Err(not_leader(group.leader()));
    }
    if let Some(growth) = checked.growth
        && let Some(node) = limits.memory.blocking_node(group, &command, growth)
    {
        let what = match growth {
            Growth::Catalogue => "venues, drafts and shows",
            Growth::Line => "places in line",
        };
        if limits.client_level >= SHORT_OF_MEMORY_LEVEL {
            return Err(failure(Kind::ShortOfMemory, format!("node {node} has too little memory for new {what}")));
        }
        return Ok(local_refusal(
            group,
            match growth {
                Growth::Catalogue => Refusal::AtCapacity { what: format!("the {what} that fit into memory") },
                Growth::Line => Refusal::QueueFull,
            },
        ));
    }
    let explain = |why: ProposalError| match why {
        ProposalError::NotLeader(leader) => not_leader(leader),
        ProposalError::UntrustedClock(ClockError::Skewed) => {
            failure(Kind::Unavailable, "the clock of this node is off")
        }
        ProposalError::UntrustedClock(ClockError::Unchecked) => {
            failure(Kind::Unavailable, "the clock of this node has not been compared with those of the other nodes yet")
        }
        ProposalError::DiskFull => failure(Kind::DiskFull, format!("the disk of node {} is full", group.node)),
        ProposalError::Overloaded => failure(Kind::Overloaded, "the group's queue is full"),
        ProposalError::Unknown(detail) => failure(Kind::UnknownOutcome, detail),
    };
    let answered = group.propose_for(limits.session, command).map_err(explain)?;
    match tokio::time::timeout(timeout, answered).await {
        Ok(Ok(Ok(applied))) => Ok(applied),
        Ok(Ok(Err(why))) => Err(explain(why)),
        Ok(Err(_)) => Err(failure(Kind::UnknownOutcome, "the node is stopping")),
        Err(_) => Err(failure(Kind::UnknownOutcome, "timed out waiting for the reply")),
    }
}

async fn query(group: &Group, query: v1::Query, timeout: Duration, limits: &SessionContext) -> RequestResult {
    // An older gateway would keep showing seat states from before the level upgrade. This error makes the gateway
    // report itself as not ready.
    if let Some(reason) = outdated_client_error(limits.client_level, group.state.progress().level) {
        return Err(failure(Kind::Overloaded, reason));
    }
    if !limits.may_change_cluster && machine::is_for_operators(group.id, &query.query) {
        return Err(failure(Kind::Forbidden, "only nodes and operators may read the operator key"));
    }
    let unavailable = |detail: String| failure(Kind::Unavailable, detail);
    if let Some(v1::query::Consistency::AppliedMin(_)) = query.consistency
        && let Some(reason) = group.staleness(STALENESS_MAX)
    {
        return Err(unavailable(format!("node {}: {reason}", group.node)));
    }
    match query.consistency {
        Some(v1::query::Consistency::Linearizable(true)) => {
            let confirmed = tokio::time::timeout(timeout, group.raft.ensure_linearizable(ReadPolicy::ReadIndex)).await;
            match confirmed {
                Ok(Ok(_)) => {}
                Ok(Err(error)) if error.forward_to_leader().is_some() => return Err(not_leader(group.leader())),
                Ok(Err(error)) => return Err(unavailable(error.to_string())),
                Err(_) => return Err(unavailable("timed out confirming leadership".to_owned())),
            }
        }
        Some(v1::query::Consistency::AppliedMin(_)) if group.log.is_out_of_room() && !group.is_leader() => {
            return Err(unavailable(format!(
                "node {} has no disk space for new entries and is falling behind",
                group.node
            )));
        }
        Some(v1::query::Consistency::AppliedMin(index)) if index > 0 => {
            let mut progress = group.state.watch();
            let reached = tokio::time::timeout(timeout, progress.wait_for(|now| now.next_index > index)).await;
            if !matches!(reached, Ok(Ok(_))) {
                return Err(unavailable(format!("timed out waiting for entry {index} to be applied here")));
            }
        }
        Some(_) => {}
        None => return Err(failure(Kind::Malformed, "the query has no consistency level")),
    }
    // A skewed clock would treat deadlines as overdue, and promise buyers time that they do not have.
    let now = limits.clock_watch.trusted_time(&*limits.clock).unwrap_or_default();
    let answered = group.state.query_at(now, &query.query);
    let answered = tokio::time::timeout(timeout, answered).await;
    let answered = answered.map_err(|_| unavailable("the query timed out".to_owned()))?;
    let (answer, at) = answered.map_err(|error| failure(Kind::Malformed, error))?;
    Ok((answer, v1::Position { term: at.term, index: at.next_index.saturating_sub(1) }))
}

/// The fields common to all requests.
struct RequestInfo {
    timeout: Duration,
    /// The gateway's HTTP request id, if it is safe to log.
    request_id: String,
    /// The caller's span; empty unless its trace is sampled.
    traceparent: String,
}

/// A session's limits and permissions, with the node's metrics and clock.
#[derive(Clone)]
struct SessionContext {
    /// The session. All its commands share one lane at the proposers.
    session: Asker,
    /// The highest level that the caller's program supports, and that of this program.
    client_level: Level,
    program_level: Level,
    /// Whether the session's commands may change the cluster itself.
    may_change_cluster: bool,
    command_len_max: usize,
    instruments: Arc<Instruments>,
    clock: Arc<dyn Clock>,
    clock_watch: Arc<ClockWatch>,
    memory: Arc<MemoryWatch>,
}

impl SessionContext {
    /// The limits for a forwarded request. Forwarding never increases the original sender's permissions.
    fn for_forwarded_sender(mut self, sender: Option<&v1::Sender>) -> Self {
        if let Some(sender) = sender {
            self.may_change_cluster &= sender.may_change_cluster;
            self.client_level = self.client_level.min(sender.level_max);
        }
        self
    }

    /// The session details that the leader needs with a forwarded request.
    fn sender(&self) -> v1::Sender {
        v1::Sender { may_change_cluster: self.may_change_cluster, level_max: self.client_level }
    }
}

impl RequestInfo {
    fn from_request(request: &mut v1::Request) -> Self {
        let (mut request_id, mut traceparent) = (std::mem::take(&mut request.request_id), String::new());
        if let Some((id, parent)) = request_id.split_once(' ') {
            (traceparent, request_id) = (parent.to_owned(), id.to_owned());
        }
        // Do not let callers write arbitrary text to the log.
        if request_id.len() > REQUEST_ID_LEN_MAX || !request_id.chars().all(|c| c.is_ascii_graphic()) {
            request_id.clear();
        }
        Self { timeout: Duration::from_millis(request.patience_ms.into()).min(TIMEOUT_MAX), request_id, traceparent }
    }

    /// The `request_id` field for forwarding the request.
    fn forwarded_id(&self) -> String {
        format!("{} {}", self.request_id, self.traceparent).trim_end().to_owned()
    }

    fn span(&self, name: &str, group: GroupId) -> Span {
        if self.traceparent.is_empty() {
            return Span::default();
        }
        let mut span = Span::remote_child(&self.traceparent, name);
        span.set_number("vestibule.raft.group", group.0.into());
        span
    }
}

async fn serve(
    groups: &Groups,
    forwarding: &Forwarding,
    mut request: v1::Request,
    limits: SessionContext,
) -> v1::Response {
    let info = RequestInfo::from_request(&mut request);
    let limits = &limits.for_forwarded_sender(request.sender.as_ref());
    let answered = match groups.get(GroupId(request.group)) {
        Err(status) => Err(failure(Kind::NoSuchGroup, status.message())),
        Ok(group) => {
            let answered = match request.body.clone() {
                Some(v1::request::Body::Propose(command)) => propose(&group, command, &info, limits).await,
                Some(v1::request::Body::Query(body)) => {
                    let mut span = info.span("raft query", group.id);
                    query(&group, body, info.timeout, limits).await.inspect_err(|it| record_failure(&mut span, it))
                }
                None => Err(failure(Kind::Malformed, "the request is empty")),
            };
            let is_elsewhere = answered.as_ref().is_err_and(|failure| failure.kind() == Kind::NotLeader);
            if is_elsewhere && request.forward && request.sender.is_none() {
                let id = request.id;
                let request = v1::Request { request_id: info.forwarded_id(), ..request.clone() };
                if let Some(response) = forwarding.forward(&group, request, info.timeout, limits.sender()).await {
                    return v1::Response { id, ..response };
                }
            }
            answered
        }
    };
    if let Err(failure) = &answered {
        let (kind, reason) = (failure.kind().as_str_name(), &failure.detail);
        tracing::debug!(request = info.request_id, group = request.group, kind, reason, "a request failed");
    }
    match answered {
        Ok((answer, position)) => v1::Response {
            id: request.id,
            body: Some(v1::response::Body::Answer(answer.into())),
            position: Some(position),
            ..v1::Response::default()
        },
        Err(failure) => {
            v1::Response { id: request.id, body: Some(v1::response::Body::Failure(failure)), ..v1::Response::default() }
        }
    }
}

#[tonic::async_trait]
impl Access for AccessService {
    type SessionStream = ReceiverStream<Result<v1::Response, Status>>;
    type WatchStream = BoxStream<'static, Result<v1::WatchItem, Status>>;
    type BackupStream = BoxStream<'static, Result<v1::SnapshotChunk, Status>>;

    async fn session(&self, request: Request<Streaming<v1::Request>>) -> Result<Response<Self::SessionStream>, Status> {
        if level_of(&request) < self.directory_level() {
            self.admit(&request)?;
        }
        let may_change_cluster = self.guard.may_change_cluster(&request);
        let asker_level = level_of(&request);
        let connected = self.clients.connect(asker_level);
        let mut inbound = request.into_inner();
        let (answers, outbound) = mpsc::channel(QUEUED_RESPONSES_MAX);
        let (groups, forwarding) = (self.groups.clone(), self.forwarding.clone());
        let asker = Asker(self.sessions.fetch_add(1, Ordering::Relaxed) + 1);
        let command_len_max = self.wal.entry_len_max() - 64;
        let instruments = self.instruments.clone();
        let program_level = self.program_level;
        let (clock, memory) = (self.clock.clone(), self.memory.clone());
        let limits = SessionContext {
            session: asker,
            client_level: asker_level,
            program_level,
            may_change_cluster,
            command_len_max,
            instruments,
            clock,
            clock_watch: self.clock_watch.clone(),
            memory,
        };
        let mut stop = self.stop.clone();
        tokio::spawn(async move {
            let _connected = connected;
            let mut in_flight = FuturesUnordered::new();
            let (mut open, mut bytes) = (true, 0);
            while open || !in_flight.is_empty() {
                tokio::select! {
                    // Rejections also queue up for sending, so stop reading when there are too many (backpressure).
                    message = inbound.message(), if open && in_flight.len() < SESSION_LEN_MAX + QUEUED_RESPONSES_MAX => match message {
                        Ok(Some(request)) if in_flight.len() < SESSION_LEN_MAX && bytes < SESSION_BYTES_MAX => {
                            let (groups, forwarding) = (groups.clone(), forwarding.clone());
                            let limits = limits.clone();
                            let len = request.encoded_len();
                            bytes += len;
                            let served = async move { (len, serve(&groups, &forwarding, request, limits).await) };
                            in_flight.push(served.boxed());
                        }
                        Ok(Some(request)) => {
                            let refused = failure(Kind::Overloaded, "too many requests in flight on this session");
                            let body = Some(v1::response::Body::Failure(refused));
                            let response = v1::Response { id: request.id, body, ..v1::Response::default() };
                            in_flight.push(async move { (0, response) }.boxed());
                        }
                        _ => open = false,
                    },
                    () = stop.stopped() => return,
                    // The caller has disconnected, so commands that were not proposed yet are dropped.
                    () = answers.closed() => return,
                    Some((len, response)) = in_flight.next() => {
                        bytes -= len;
                        if answers.send(Ok(response)).await.is_err() {
                            return;
                        }
                    }
                }
            }
        });
        Ok(Response::new(ReceiverStream::new(outbound)))
    }

    async fn watch(&self, request: Request<v1::WatchRequest>) -> Result<Response<Self::WatchStream>, Status> {
        let reader_level = level_of(&request);
        let connected = self.clients.connect(reader_level);
        let request = request.into_inner();
        let id = GroupId(request.group);
        // Hold only the state: a reader must not keep a removed replica alive.
        let (state, mut removed) = {
            let group = self.groups.get(id)?;
            (group.state.clone(), group.removed())
        };
        let (items, outbound) = mpsc::channel(4);
        let mut stop = self.stop.clone();
        let instruments = self.instruments.clone();
        let (end, ended) = oneshot::channel();
        tokio::spawn(async move {
            let _connected = connected;
            let mut progress = state.watch();
            let mut next = request.from.max(1);
            loop {
                let Progress { last_sequence, level, .. } = *progress.borrow_and_update();
                if let Some(reason) = outdated_client_error(reader_level, level) {
                    let _ = end.send(Status::failed_precondition(reason));
                    return;
                }
                if last_sequence < next {
                    tokio::select! {
                        changed = progress.changed() => if changed.is_err() { return },
                        () = removed.stopped() => {
                            let reason = format!("{id} is no longer hosted here: watch it on another node");
                            let _ = end.send(Status::unavailable(reason));
                            return;
                        }
                        () = stop.stopped() => return,
                        () = items.closed() => return,
                    }
                    continue;
                }
                let body = match state.events(next, EVENTS_MAX) {
                    Ok(records) => {
                        next += records.len() as u64;
                        v1::watch_item::Body::Events(v1::Events { records, last_sequence })
                    }
                    Err(oldest) => v1::watch_item::Body::Oldest(oldest),
                };
                let is_end = matches!(body, v1::watch_item::Body::Oldest(_));
                let item = v1::WatchItem { body: Some(body) };
                match tokio::time::timeout(READER_TIMEOUT, items.send(Ok(item))).await {
                    Ok(Ok(())) if !is_end => {}
                    // The reader is gone, or was told to start again.
                    Ok(_) => return,
                    // Only in-flight events are buffered. The reader resumes after the last event that it receives.
                    Err(_) => {
                        instruments.watches_cut_off.fetch_add(1, Ordering::Relaxed);
                        let reason = format!(
                            "nothing was read for {READER_TIMEOUT:?}: resume the watch after the last event received"
                        );
                        let _ = end.send(Status::resource_exhausted(reason));
                        return;
                    }
                }
            }
        });
        let last = futures::stream::once(ended).filter_map(|status| async { status.ok().map(Err) });
        Ok(Response::new(ReceiverStream::new(outbound).chain(last).boxed()))
    }

    async fn backup(&self, request: Request<v1::BackupRequest>) -> Result<Response<Self::BackupStream>, Status> {
        self.guard.require_operator(&request)?;
        let reader_level = level_of(&request);
        let group = self.groups.get(GroupId(request.into_inner().group))?;
        if let Some(reason) = outdated_client_error(reader_level, group.state.progress().level) {
            return Err(Status::failed_precondition(reason));
        }
        let confirmed =
            tokio::time::timeout(BACKUP_TIMEOUT, group.raft.ensure_linearizable(ReadPolicy::ReadIndex)).await;
        match confirmed {
            Ok(Ok(_)) => {}
            Ok(Err(error)) => return Err(Status::failed_precondition(error.to_string())),
            Err(_) => return Err(Status::unavailable("leadership was not confirmed in time")),
        }
        let reading = self.open_fresh_checkpoint(&group).await?;
        let header = snapshot::header(group.id, None, reading.meta());
        let (chunks, outbound) = mpsc::channel(2);
        let (id, instruments) = (group.id, self.instruments.clone());
        tokio::spawn(async move {
            let begun = Instant::now();
            let sent = snapshot::send(reading, header, &chunks).await;
            instruments.record_transfer(&instruments.snapshot_send, begun, &sent);
            if let Err(status) = sent {
                tracing::info!(event = "backup_interrupted", group = %id, %status, "a backup was interrupted");
            }
        });
        Ok(Response::new(ReceiverStream::new(outbound).map(Ok).boxed()))
    }

    async fn status(&self, request: Request<v1::StatusRequest>) -> Result<Response<v1::StatusResponse>, Status> {
        self.admit(&request)?;
        // An idle gateway may make only status calls, so record its level here too.
        drop(self.clients.connect(level_of(&request)));
        let groups = self.groups.all().iter().map(|group| self.group_status(group)).collect();
        let member = |(node, known): (NodeId, RosterEntry)| v1::Member {
            node,
            address: known.address,
            state: known.state.map(|state| state.as_str().to_owned()).unwrap_or_default(),
        };
        let clock = self.clock_watch.skew_status();
        let (disk_free_bytes, disk_size_bytes) = self.wal.disk_space();
        let (measured, memory) = self.memory.own();
        let (terms, now) = (self.peers.connector().terms(), self.clock_watch.reported_time(&*self.clock));
        let held = self.holds_level.then(|| self.directory_level());
        let ControllerStatus { obstacles, moves } = self.controller_status.borrow().clone();
        Ok(Response::new(v1::StatusResponse {
            node: self.peers.roster().own_id(),
            cluster: self.cluster.clone(),
            groups,
            members: self.peers.roster().all().into_iter().map(member).collect(),
            incarnation: format!("{:032x}", self.peers.roster().incarnation()),
            clock_ahead_ms: clock.ahead_ms,
            clock_is_wild: clock.is_skewed,
            obstacles,
            moves,
            zone: self.zone.clone(),
            disk_full: *self.wal.watch_full().borrow(),
            log_sync_micros: self.wal.stats().sync_mean_nanos / 1_000,
            level_max: self.program_level,
            version: crate::version::reported_version().to_owned(),
            // Controllers of every release raise the cluster only to a level that all clients support.
            clients_level: self.clients.level().into_iter().chain(held).min().unwrap_or_default(),
            disk_free_bytes,
            disk_size_bytes,
            certificate_seconds_left: terms.map(|terms| seconds_left(terms.own, now)),
            authority_seconds_left: terms.map(|terms| seconds_left(terms.authority, now)),
            memory_used_bytes: measured.used_bytes,
            memory_limit_bytes: measured.limit_bytes,
            memory: memory.into(),
            now: now.0,
            forwards_to: self.forwarding.recent_targets(),
            clock_leap_ms: self.clock_watch.jump_ms(&*self.clock),
            caller_certificates: self.caller_certificates(&request, now),
        }))
    }

    async fn transfer_leader(
        &self,
        request: Request<v1::HandOverRequest>,
    ) -> Result<Response<v1::HandOverResponse>, Status> {
        self.guard.require_operator(&request)?;
        let request = request.into_inner();
        let group = self.groups.get(GroupId(request.group))?;
        steps::transfer_if_ready(&self.peers, &group, request.to).await.map_err(Status::failed_precondition)?;
        Ok(Response::new(v1::HandOverResponse {}))
    }
}

impl AccessService {
    fn directory_level(&self) -> Level {
        self.groups.get(GroupId::DIRECTORY).map_or(1, |directory| directory.state.progress().level.max(1))
    }

    /// Records the calling process, and refuses it if it is too old. Releases that state their level log this refusal.
    /// For other callers, only individual requests fail.
    fn admit<T>(&self, request: &Request<T>) -> Result<(), Status> {
        let (new_host, level) = (self.clients.record_process(request, self.program_level), level_of(request));
        let Some(reason) = outdated_client_error(level, self.directory_level()) else { return Ok(()) };
        if let Some(host) = new_host {
            tracing::warn!(event = "outdated_client_refused", host, level, "refusing a process of an older release");
        }
        if request.metadata().contains_key(LEVEL_KEY) { Err(Status::failed_precondition(reason)) } else { Ok(()) }
    }

    /// A checkpoint of the group with everything that it has applied by now. A checkpoint does not change while it is
    /// being read, so an earlier reader may have to finish first.
    async fn open_fresh_checkpoint(&self, group: &Group) -> Result<Reading, Status> {
        let failed = |error: std::io::Error| Status::internal(error.to_string());
        let wanted = group.state.progress().next_index;
        let deadline = Instant::now() + BACKUP_TIMEOUT;
        loop {
            self.checkpoints.save(group.id).await.map_err(failed)?;
            let reading = self.checkpoints.begin_read(group.id).await.map_err(failed)?;
            if reading.meta().last.map_or(0, |last| last.index + 1) >= wanted {
                return Ok(reading);
            }
            drop(reading);
            if Instant::now() > deadline {
                return Err(Status::unavailable("an older checkpoint of the group is still being read"));
            }
            tokio::time::sleep(PINNED_PAUSE).await;
        }
    }

    fn caller_certificates<T>(&self, request: &Request<T>, now: Timestamp) -> Vec<v1::CallerCertificate> {
        let end = request.metadata().get(vestibule_cluster::wire::CERTIFICATE_END_KEY);
        let end = end.and_then(|end| end.to_str().ok()?.parse().ok()).map(Timestamp);
        let in_use = self.clients.certificates(end.zip(self.guard.describe_caller(request))).into_iter();
        in_use.map(|(end, bearer)| v1::CallerCertificate { bearer, seconds_left: seconds_left(end, now) }).collect()
    }

    fn group_status(&self, group: &Group) -> v1::GroupStatus {
        let metrics = group.raft.metrics().borrow_watched().clone();
        let stored = &metrics.membership_config;
        let membership = stored.membership();
        let progress = group.state.progress();
        let (now, leads) = (self.clock_watch.reported_time(&*self.clock), metrics.current_leader == Some(group.node));
        let received = metrics.heartbeat.unwrap_or_default();
        let agreed_ago = group.quiescence.oldest_agreement_age(Instant::now());
        let follower = |(node, matched): (u64, Option<LogId>)| v1::Follower {
            node,
            matched_index: matched.map_or(0, |matched| matched.index),
            silent_ms: received
                .get(&node)
                .copied()
                .flatten()
                .map(|received| received.elapsed())
                .into_iter()
                .chain(agreed_ago)
                .min()
                .map_or(u64::MAX, |silent| u64::try_from(silent.as_millis()).unwrap_or(u64::MAX)),
        };
        v1::GroupStatus {
            group: group.id.0,
            leader: metrics.current_leader.unwrap_or(0),
            term: metrics.current_term,
            last_log_index: metrics.last_log_index.unwrap_or(0),
            applied_index: progress.next_index.saturating_sub(1),
            last_sequence: progress.last_sequence,
            voters: membership.voter_ids().collect(),
            learners: membership.learner_ids().collect(),
            purged_index: metrics.purged.map_or(0, |purged| purged.index),
            checkpointed_index: self.checkpoints.saved_next_index(group.id).saturating_sub(1),
            is_formed: group.is_forming() || group.is_formed(),
            membership: stored.log_id().as_ref().map(convert::log_id_to_proto),
            is_joint: membership.get_joint_config().len() > 1,
            followers: metrics.replication.unwrap_or_default().into_iter().map(follower).collect(),
            level: progress.level,
            history: progress.history,
            is_late: group.staleness(STALENESS_MAX).is_some(),
            time_ahead_ms: group.state.log_time().0.saturating_sub(now.0),
            cost_micros: group.state.cost_micros(now),
            opening: leads.then(|| group.state.opening_near(now)).flatten().map(|opening| opening.0),
        }
    }
}
