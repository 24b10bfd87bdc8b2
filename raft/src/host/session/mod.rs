//! A client's session: a stream of requests, answered in any order.
//!
//! A batch of requests enters each group's proposal queue at once, and an entry's replies leave as one batch. A command
//! has no future, channel or timer of its own. Queries and forwarded requests each run as a future.

mod commands;
mod queries;
mod request;

use crate::group::{Groups, Proposal, ProposalResult, SessionResults};
use crate::host::forwarding::Forwarding;
use crate::host::memory_watch::MemoryWatch;
use crate::instruments::Instruments;
use crate::peers::clock_watch::ClockWatch;
use crate::seams::Clock;
use crate::types::NodeId;
use bytes::Bytes;
use commands::{CommandResult, GroupCommands};
use futures::future::BoxFuture;
use futures::stream::{BoxStream, FuturesUnordered};
use futures::{FutureExt, StreamExt};
use prost::Message;
use request::{Caller, RequestInfo, RequestResult, failure, record_failure};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::Instant;
use tonic::Status;
use vestibule_cluster::pending::PendingRequests;
use vestibule_cluster::wire::take_batch;
use vestibule_engine::{GroupId, LEVEL_SERVED_MIN, Level};
use vestibule_proto::v1;
use vestibule_proto::v1::failure::Kind;
use vestibule_sync::proposal_queue::Asker;
use vestibule_trace::Span;

/// The maximum number of concurrent requests per session.
const SESSION_LEN_MAX: usize = 16_384;
const _: () = assert!(SESSION_LEN_MAX <= PendingRequests::<()>::LEN_MAX);
/// With this many responses waiting for the network, a session reads no requests and runs no queries.
const QUEUED_RESPONSES_MAX: usize = 1_024;
/// With this many bytes of requests in progress, a session's next request is refused.
const SESSION_BYTES_MAX: usize = 256 << 20;
/// The staleness bound of non-linearizable reads: a replica serves them only this long after it last had all committed
/// entries.
pub(crate) const STALENESS_MAX: Duration = Duration::from_secs(5);

pub(super) type RequestBatches = BoxStream<'static, Result<Vec<v1::Request>, Status>>;
/// An error ends the session.
pub(super) type ResponseBatch = Result<Vec<v1::Response>, Status>;

/// The parts of a node that its sessions use.
pub(crate) struct Sessions {
    pub(crate) node: NodeId,
    /// The highest level that this program supports.
    pub(crate) program_level: Level,
    pub(crate) command_len_max: usize,
    pub(crate) groups: Arc<Groups>,
    pub(crate) forwarding: Forwarding,
    pub(crate) instruments: Arc<Instruments>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) clock_watch: Arc<ClockWatch>,
    pub(crate) memory: Arc<MemoryWatch>,
    pub(crate) peers: Arc<crate::peers::Peers>,
    /// The number of sessions so far.
    pub(crate) count: AtomicU64,
}

/// The error message, if the client is too old for the group's level or for this program.
pub(super) fn outdated_client_error(client: Level, group: Level) -> Option<String> {
    let required = group.max(LEVEL_SERVED_MIN);
    (client < required).then(|| format!("the cluster needs level {required}, but this client supports only up to {client}: upgrade to a newer version"))
}

impl Sessions {
    /// Serves a caller of this `level`, until it has disconnected, or has ended its requests and all are answered.
    pub(super) fn serve(
        self: &Arc<Self>,
        level: Level,
        may_change_cluster: bool,
        requests: RequestBatches,
        outbound: mpsc::Sender<ResponseBatch>,
    ) -> BoxFuture<'static, ()> {
        let (results_tx, results) = mpsc::unbounded_channel();
        let session = Session {
            node: Arc::clone(self),
            lane: Asker(self.count.fetch_add(1, Ordering::Relaxed) + 1),
            caller: Caller { level, may_change_cluster },
            commands: PendingRequests::default(),
            results,
            results_tx,
            others: FuturesUnordered::new(),
            bytes: 0,
            responses: VecDeque::new(),
        };
        session.run(requests, outbound).boxed()
    }
}

struct Session {
    node: Arc<Sessions>,
    /// All commands of a session share one lane at the proposers.
    lane: Asker,
    caller: Caller,
    /// The commands that wait for their entry.
    commands: PendingRequests<(InFlight, Span)>,
    results: mpsc::UnboundedReceiver<(u64, ProposalResult)>,
    results_tx: SessionResults,
    /// Queries and forwarded requests.
    others: FuturesUnordered<BoxFuture<'static, Finished>>,
    /// The total length of the requests in flight.
    bytes: usize,
    /// The responses that wait for the network.
    responses: VecDeque<v1::Response>,
}

/// A request that has no response yet.
struct InFlight {
    info: RequestInfo,
    len: usize,
    /// A copy of the request, if the caller wants it forwarded to the leader.
    to_forward: Option<Box<v1::Request>>,
}

enum Finished {
    Query(InFlight, RequestResult),
    /// Holds the length of the request.
    Forwarding(usize, v1::Response),
}

impl Session {
    async fn run(mut self, mut requests: RequestBatches, outbound: mpsc::Sender<ResponseBatch>) {
        let mut is_open = true;
        while is_open || self.len() > 0 || !self.responses.is_empty() {
            // Backpressure: a caller that does not read cannot make answers and rejections pile up.
            let has_room = self.responses.len() < QUEUED_RESPONSES_MAX;
            tokio::select! {
                batch = requests.next(), if is_open && has_room => match batch {
                    Some(Ok(batch)) => self.accept(batch),
                    Some(Err(status)) => return drop(outbound.send(Err(status)).await),
                    None => is_open = false,
                },
                Some(first) = self.results.recv() => self.receive_results(first),
                expired = self.commands.expired() => self.time_out(expired),
                Some(finished) = self.others.next(), if has_room => match finished {
                    Finished::Query(request, result) => self.finish(request, result),
                    Finished::Forwarding(len, response) => self.respond(len, response),
                },
                Ok(room) = outbound.reserve(), if !self.responses.is_empty() => {
                    room.send(Ok(take_batch(&mut self.responses)));
                }
                // The caller has disconnected, so commands that were not proposed yet are skipped.
                () = outbound.closed() => return,
            }
        }
    }

    fn len(&self) -> usize {
        self.commands.len() + self.others.len()
    }

    fn accept(&mut self, requests: Vec<v1::Request>) {
        let now = Instant::now();
        let mut by_group = BTreeMap::new();
        for mut request in requests {
            let is_full = self.len() >= SESSION_LEN_MAX || self.bytes >= SESSION_BYTES_MAX;
            let len = request.encoded_len();
            self.bytes += len;
            let to_forward = (request.forward && request.sender.is_none()).then(|| Box::new(request.clone()));
            let caller = request.sender.map_or(self.caller, |sender| self.caller.on_behalf_of(&sender));
            let in_flight = InFlight { info: RequestInfo::take_from(&mut request), len, to_forward };
            match request.body {
                _ if is_full => self.fail(in_flight, Kind::Overloaded, "too many requests in flight on this session"),
                Some(v1::request::Body::Propose(command)) => {
                    self.start_command(in_flight, caller, command, now, &mut by_group)
                }
                Some(v1::request::Body::Query(query)) => self.start_query(in_flight, caller, query),
                None => self.fail(in_flight, Kind::Malformed, "the request is empty"),
            }
        }
        for GroupCommands { group, proposals, .. } in by_group.into_values().filter(|it| !it.proposals.is_empty()) {
            group.propose_all(self.lane, proposals);
        }
    }

    fn start_command(
        &mut self,
        request: InFlight,
        caller: Caller,
        command: Bytes,
        now: Instant,
        by_group: &mut BTreeMap<GroupId, GroupCommands>,
    ) {
        let batch = match by_group.entry(request.info.group) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(place) => match self.node.groups.get(request.info.group) {
                Ok(group) => place.insert(GroupCommands::new(group)),
                Err(status) => return self.fail(request, Kind::NoSuchGroup, status.message()),
            },
        };
        let span = commands::start_span(&request.info, &command);
        match batch.check(&self.node, caller, &command) {
            Ok(None) => {
                let deadline = now + request.info.timeout;
                let key = self.commands.insert(deadline, (request, span));
                batch.proposals.push(Proposal::of_session(command, self.results_tx.clone(), key, deadline));
            }
            Ok(Some(refusal)) => self.finish_command(request, span, Ok(batch.local_reply(refusal))),
            Err(failure) => self.finish_command(request, span, Err(failure)),
        }
    }

    fn start_query(&mut self, request: InFlight, caller: Caller, query: v1::Query) {
        let group = match self.node.groups.get(request.info.group) {
            Ok(group) => group,
            Err(status) => return self.fail(request, Kind::NoSuchGroup, status.message()),
        };
        let node = Arc::clone(&self.node);
        let answered = async move {
            let mut span = request.info.span("raft query");
            let result = queries::query(&node, caller, &group, query, request.info.timeout).await;
            Finished::Query(request, result.inspect_err(|failure| record_failure(&mut span, failure)))
        };
        self.others.push(answered.boxed());
    }

    /// Answers the command of `first`, and all others whose results have arrived.
    fn receive_results(&mut self, first: (u64, ProposalResult)) {
        let mut next = Some(first);
        while let Some((key, result)) = next {
            if let Some((request, span)) = self.commands.remove(key) {
                self.finish_command(request, span, result.map_err(|error| commands::to_failure(error, self.node.node)));
            }
            next = self.results.try_recv().ok();
        }
    }

    fn time_out(&mut self, expired: Vec<(InFlight, Span)>) {
        for (request, span) in expired {
            self.finish_command(request, span, Err(failure(Kind::UnknownOutcome, "timed out waiting for the reply")));
        }
    }

    fn finish_command(&mut self, request: InFlight, span: Span, result: CommandResult) {
        let result = commands::record_result(&self.node, &request.info, span, result);
        self.finish(request, result);
    }

    fn fail(&mut self, request: InFlight, kind: Kind, detail: &str) {
        self.finish(request, Err(failure(kind, detail)));
    }

    /// Responds to a request, or forwards it if another node leads and the caller has asked for that.
    fn finish(&mut self, InFlight { info, len, to_forward }: InFlight, result: RequestResult) {
        let is_elsewhere = || result.as_ref().is_err_and(|failure| failure.kind() == Kind::NotLeader);
        let Some(request) = to_forward.filter(|_| is_elsewhere()) else {
            return self.respond(len, info.into_response(result));
        };
        let node = Arc::clone(&self.node);
        let sender = self.caller.as_sender();
        let forwarded = async move {
            let id = request.id;
            if let Ok(group) = node.groups.get(info.group)
                && let Some(response) = node.forwarding.forward(&group, *request, info.timeout, sender).await
            {
                return Finished::Forwarding(len, v1::Response { id, ..response });
            }
            Finished::Forwarding(len, info.into_response(result))
        };
        self.others.push(forwarded.boxed());
    }

    fn respond(&mut self, request_len: usize, response: v1::Response) {
        self.bytes -= request_len;
        self.responses.push_back(response);
    }
}
