//! RPCs between nodes, including openraft's network over gRPC.
//!
//! Each node has two connections to each peer: one for the appends, votes and heartbeats of all groups, and one for
//! snapshots, so that bulk transfers never delay a heartbeat. A third is opened to forward client requests. Each group
//! pipelines its appends on its own stream. Every call has a deadline, and an append stream is closed when a response
//! is several deadlines late. Keep-alive probes usually detect a dead node sooner.

pub(crate) mod clock_watch;
mod contacts;
pub(crate) mod convert;
pub(crate) mod guard;
pub(crate) mod health;
pub(crate) mod metadata;
pub(crate) mod release_check;
pub(crate) mod rollback;
pub(crate) mod roster;
pub(crate) mod snapshot;

use crate::checkpoint::Checkpoints;
use crate::expulsion::Expulsion;
use crate::instruments::Instruments;
use crate::peers::contacts::Contacts;
use crate::peers::health::{PeerHealth, ProbeResult};
use crate::peers::metadata::{
    CLUSTER_KEY, EXPELLED_KEY, FROM_ADDRESS_KEY, FROM_INCARNATION_KEY, FROM_KEY, FROM_NAME_KEY, RESTORE_KEY,
    TO_INCARNATION_KEY, TO_KEY,
};
use crate::peers::rollback::RollbackDetector;
use crate::peers::roster::Roster;
use crate::peers::snapshot::ReceivedSnapshot;
use crate::seams::Connector;
use crate::types::{LogId, NodeId, TypeConfig};
use openraft::errors::{NetworkError, RPCError, Unreachable};
use openraft::raft::{VoteRequest, VoteResponse};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::time::Instant;
use tonic::metadata::{Ascii, MetadataValue};
use tonic::transport::Channel;
use tonic::{Request, Status};
use vestibule_cluster::node_health::NodeHealth;
use vestibule_cluster::unreached::Unreached;
use vestibule_cluster::wire::{LEVEL_KEY, MESSAGE_LEN_MAX, with_level};
use vestibule_engine::{GroupId, LEVEL_MAX, Level};
use vestibule_proto::v1;
use vestibule_proto::v1::access_client::AccessClient;
use vestibule_proto::v1::consensus_client::ConsensusClient;

/// How long a node may take to answer a request for its status.
const STATUS_TIMEOUT: Duration = Duration::from_millis(1_000);
/// How long a step of the controller may take. It can include two changes of membership.
const STEP_TIMEOUT: Duration = Duration::from_secs(10);
/// How long a peer may take to start sending a checkpoint. The peer first saves a fresh one, which may require waiting
/// for its log to sync.
const FETCH_TIMEOUT: Duration = Duration::from_secs(45);
fn incarnation_metadata(incarnation: u128) -> MetadataValue<Ascii> {
    format!("{incarnation:032x}").parse().expect("hexadecimal digits are valid gRPC metadata")
}

/// Connections to the other nodes, shared by all groups.
pub struct Peers {
    cluster: MetadataValue<Ascii>,
    address: MetadataValue<Ascii>,
    name: Option<MetadataValue<Ascii>>,
    roster: Arc<Roster>,
    rollback_detector: Arc<RollbackDetector>,
    connector: Arc<dyn Connector>,
    /// How long another node may take to answer.
    pub(crate) deadline: Duration,
    channels: Mutex<BTreeMap<ChannelKey, Channel>>,
    /// Members of groups whose current append stream must end: see [`Peers::abort_append_stream`].
    abort_requests: Mutex<BTreeSet<(GroupId, NodeId)>>,
    pub(crate) instruments: Arc<Instruments>,
    program_level: Level,
    pub(crate) contacts: Contacts,
    pub(crate) health: PeerHealth,
}

/// A node with the address and the name under which it was dialled.
type ChannelKey = (NodeId, String, Option<String>, ConnectionKind);

/// The connection that a call uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ConnectionKind {
    Appends,
    /// For long transfers and calls that can wait: snapshots, and the controller's calls.
    Bulk,
    /// For forwarded client requests.
    Clients,
}

impl Peers {
    /// Creates a pool of lazily opened connections from this node (at `address`) to the members of `cluster` in
    /// `roster`.
    pub(crate) fn new(
        cluster: &str,
        address: &str,
        roster: Arc<Roster>,
        ages: Arc<RollbackDetector>,
        connector: Arc<dyn Connector>,
        health: PeerHealth,
    ) -> Result<Self, tonic::metadata::errors::InvalidMetadataValue> {
        let cluster = cluster.parse()?;
        let address = address.parse()?;
        let name = roster.name(roster.own_id()).map(|name| name.parse()).transpose()?;
        let broken_off = Mutex::default();
        Ok(Self {
            cluster,
            address,
            name,
            roster,
            rollback_detector: ages,
            connector,
            // RPCs must time out before an election starts, which takes the lease plus the election timeout.
            deadline: health.timing.election_max.mul_f64(0.8),
            health,
            channels: Mutex::default(),
            abort_requests: broken_off,
            instruments: Arc::default(),
            program_level: LEVEL_MAX,
            contacts: Contacts::default(),
        })
    }

    /// Records the duration of snapshots in `instruments`.
    pub(crate) fn with_instruments(self, instruments: Arc<Instruments>) -> Self {
        Self { instruments, ..self }
    }

    /// Reports this program level to other nodes.
    pub(crate) fn with_program_level(self, program_level: Level) -> Self {
        Self { program_level, ..self }
    }

    /// The connector that all connections are made with.
    pub(crate) fn connector(&self) -> &Arc<dyn Connector> {
        &self.connector
    }

    pub(crate) fn roster(&self) -> &Roster {
        &self.roster
    }

    pub(crate) fn rollback_detector(&self) -> &Arc<RollbackDetector> {
        &self.rollback_detector
    }

    /// Aborts the append stream to a group member, if one is open. An open stream prevents openraft from purging
    /// in-flight entries. After the abort, openraft can purge them and send a snapshot instead.
    pub(crate) fn abort_append_stream(&self, group: GroupId, to: NodeId) {
        self.abort_requests.lock().expect("no holder of this lock panics").insert((group, to));
    }

    pub(crate) fn take_abort_request(&self, group: GroupId, to: NodeId) -> bool {
        self.abort_requests.lock().expect("no holder of this lock panics").remove(&(group, to))
    }

    fn channel(&self, to: NodeId, address: &str, kind: ConnectionKind) -> Result<Channel, String> {
        let name = self.roster.name(to);
        let mut channels = self.channels.lock().expect("no holder of this lock panics");
        let key = (to, address.to_owned(), name.clone(), kind);
        if let Some(channel) = channels.get(&key) {
            return Ok(channel.clone());
        }
        let channel = match (&name, &self.name) {
            (Some(name), _) => self.connector.channel_to_named_node(name, address),
            // Learning the peer's name may take a leader, whose election takes this connection.
            (None, Some(_)) => self.connector.channel(address),
            (None, None) => self.connector.channel_to_node(to, address),
        };
        let channel = channel.map_err(|error| error.to_string())?;
        // Drop the connections to a node's former address.
        channels.retain(|(node, at, known, _), _| *node != to || (at == address && *known == name));
        channels.insert(key, channel.clone());
        Ok(channel)
    }

    /// The connection for forwarding client requests to a node.
    pub(crate) fn channel_for_clients(&self, to: NodeId, address: &str) -> Result<Channel, String> {
        self.channel(to, address, ConnectionKind::Clients)
    }

    /// A call to a node. `address` is used if the roster has none.
    pub(crate) fn call(self: &Arc<Self>, to: NodeId, address: String) -> Call {
        Call { peers: self.clone(), to, address }
    }

    /// Exchanges health reports with a node. Returns its time, in milliseconds since the Unix epoch.
    pub(crate) async fn ping(self: &Arc<Self>, node: NodeId, timeout: Duration) -> Result<u64, ProbeResult> {
        let call = self.call(node, String::new());
        let begun = Instant::now();
        let mut client = call.client(ConnectionKind::Appends).map_err(|_| ProbeResult::Failed)?;
        let mut request = call.request(v1::PingRequest {});
        self.health.own().attach(request.metadata_mut());
        match tokio::time::timeout(timeout, client.ping(request)).await.map_err(|_| ProbeResult::TimedOut)? {
            Ok(response) => {
                self.contacts.record_contact(node);
                self.health.record_round_trip(node, begun.elapsed());
                self.health.record_report(node, NodeHealth::of(response.metadata()));
                Ok(response.into_inner().now)
            }
            Err(status) => {
                call.record_failure(&status);
                Err(ProbeResult::Failed)
            }
        }
    }

    /// Queries a group member's last vote and last log entry, using a pre-vote request, which has no side effects.
    pub(crate) async fn query_vote_and_log_end(
        self: &Arc<Self>,
        group: GroupId,
        node: NodeId,
        question: &VoteRequest<TypeConfig>,
    ) -> Option<VoteResponse<TypeConfig>> {
        let call = self.call(node, String::new());
        let mut client = call.client(ConnectionKind::Appends).ok()?;
        let asked = client.pre_vote(call.request(convert::vote_request_to_proto(group, question)));
        convert::vote_response_from_proto(call.with_deadline(asked).await.ok()?).ok()
    }

    /// Sends this node's heartbeat for the quiescent groups that it leads, and receives the other's: see
    /// [`crate::host::heartbeats`].
    pub(crate) async fn send_heartbeats(
        self: &Arc<Self>,
        node: NodeId,
        request: v1::BeatRequest,
    ) -> Option<v1::BeatResponse> {
        let call = self.call(node, String::new());
        let mut client = call.client(ConnectionKind::Appends).ok()?;
        let asked = client.beat(call.request(request));
        call.with_deadline(asked).await.ok()
    }

    /// The status of a node and its groups.
    pub(crate) async fn status(self: &Arc<Self>, node: NodeId) -> Option<v1::StatusResponse> {
        let address = self.roster.address(node)?;
        let status = self.request_status(self.channel(node, &address, ConnectionKind::Bulk).ok()?).await?;
        // Another node may be listening at that address by now.
        (status.node == node).then_some(status)
    }

    /// The status of whichever node of this cluster listens at an address.
    async fn status_at(&self, address: &str) -> Option<v1::StatusResponse> {
        self.request_status(self.connector.channel(address).ok()?).await
    }

    async fn request_status(&self, channel: Channel) -> Option<v1::StatusResponse> {
        let mut client = AccessClient::new(channel);
        let asked = client.status(with_level(v1::StatusRequest {}));
        let status = tokio::time::timeout(STATUS_TIMEOUT, asked).await.ok()?.ok()?.into_inner();
        (self.cluster == status.cluster).then_some(status)
    }

    /// Asks a node to take one of the controller's steps for a group.
    pub(crate) async fn change_group(
        self: &Arc<Self>,
        node: NodeId,
        group: GroupId,
        step: v1::change_group_request::Step,
    ) -> Result<(), String> {
        let call = self.call(node, String::new());
        let mut client = call.client(ConnectionKind::Bulk).map_err(|error| error.to_string())?;
        let request = call.request(v1::ChangeGroupRequest { group: group.0, step: Some(step) });
        match tokio::time::timeout(STEP_TIMEOUT, client.change_group(request)).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(status)) => Err(status.message().to_owned()),
            Err(_) => Err("the request timed out".to_owned()),
        }
    }

    /// Fetches a new checkpoint of a group from a node. Refuses one older than `purged`, the purge point here.
    pub(crate) async fn fetch_snapshot(
        self: &Arc<Self>,
        group: GroupId,
        from: NodeId,
        address: &str,
        purged: Option<u64>,
        checkpoints: &Checkpoints,
    ) -> Result<ReceivedSnapshot, Status> {
        let call = self.call(from, address.to_owned());
        let mut client = call.client(ConnectionKind::Bulk).map_err(|error| Status::unavailable(error.to_string()))?;
        let request = call.request(v1::FetchSnapshotRequest { group: group.0 });
        let opened = tokio::time::timeout(FETCH_TIMEOUT, client.fetch_snapshot(request)).await;
        let silent = |_| Status::deadline_exceeded(format!("no checkpoint arrived in {FETCH_TIMEOUT:?}"));
        let chunks = opened.map_err(silent)??.into_inner();
        let is_wanted = |found: GroupId, last: Option<LogId>| {
            if found != group {
                return Err(Status::internal(format!("received a snapshot of {found} instead of {group}")));
            }
            if last.map(|last| last.index) < purged {
                return Err(Status::unavailable("the peer's checkpoint ends before the start of this node's log"));
            }
            Ok(())
        };
        snapshot::receive(checkpoints, chunks, is_wanted).await
    }
}

/// A call to one node.
pub(crate) struct Call {
    pub(crate) peers: Arc<Peers>,
    pub(crate) to: NodeId,
    /// The address that the caller knows. The roster may have a newer one.
    address: String,
}

pub(crate) type Rpc<T> = Result<T, RPCError<TypeConfig>>;

pub(crate) fn unreachable(reason: impl ToString) -> RPCError<TypeConfig> {
    RPCError::Unreachable(Unreachable::from_string(reason))
}

pub(crate) fn to_rpc_error(status: &Status) -> RPCError<TypeConfig> {
    match status.code() {
        tonic::Code::Unavailable
        | tonic::Code::Unimplemented
        | tonic::Code::PermissionDenied
        | tonic::Code::FailedPrecondition => unreachable(status.message()),
        _ => RPCError::Network(NetworkError::from_string(status.message())),
    }
}

impl Call {
    pub(crate) fn client(&self, kind: ConnectionKind) -> Rpc<ConsensusClient<Channel>> {
        let address = self.peers.roster.address(self.to).unwrap_or_else(|| self.address.clone());
        let channel = self.peers.channel(self.to, &address, kind).map_err(unreachable)?;
        Ok(ConsensusClient::new(channel)
            .max_decoding_message_size(MESSAGE_LEN_MAX)
            .max_encoding_message_size(MESSAGE_LEN_MAX))
    }

    pub(crate) fn request<T>(&self, message: T) -> Request<T> {
        let mut request = Request::new(message);
        let metadata = request.metadata_mut();
        metadata.insert(CLUSTER_KEY, self.peers.cluster.clone());
        metadata.insert(FROM_KEY, self.peers.roster.own_id().into());
        metadata.insert(FROM_ADDRESS_KEY, self.peers.address.clone());
        if let Some(name) = &self.peers.name {
            metadata.insert(FROM_NAME_KEY, name.clone());
        }
        if let Some(id) = self.peers.roster.restore_id {
            metadata.insert(RESTORE_KEY, id.into());
        }
        metadata.insert(TO_KEY, self.to.into());
        metadata.insert(LEVEL_KEY, self.peers.program_level.into());
        metadata.insert(FROM_INCARNATION_KEY, incarnation_metadata(self.peers.roster.incarnation()));
        if let Some(incarnation) = self.peers.roster.registered_incarnation(self.to) {
            metadata.insert(TO_INCARNATION_KEY, incarnation_metadata(incarnation));
        }
        self.peers.rollback_detector.add_metadata(self.to, &mut request);
        request
    }

    /// Records why a call failed. Some refusals mean that this node no longer belongs to the cluster.
    fn record_failure(&self, status: &Status) {
        self.peers.contacts.record_failure(self.to, Unreached::of(status));
        if let Some(kind) = status.metadata().get(EXPELLED_KEY).map(|word| Expulsion::parse(word.as_bytes())) {
            self.peers.roster.expel_self(kind, format!("node {} rejected this node: {}", self.to, status.message()));
        }
    }

    pub(crate) async fn with_deadline<T>(
        &self,
        call: impl Future<Output = Result<tonic::Response<T>, Status>>,
    ) -> Rpc<T> {
        self.with_timeout(self.peers.deadline, call).await
    }

    pub(crate) async fn with_timeout<T>(
        &self,
        timeout: Duration,
        call: impl Future<Output = Result<tonic::Response<T>, Status>>,
    ) -> Rpc<T> {
        match tokio::time::timeout(timeout, call).await {
            Ok(Ok(response)) => {
                self.peers.contacts.record_contact(self.to);
                Ok(response.into_inner())
            }
            Ok(Err(status)) => {
                self.record_failure(&status);
                Err(to_rpc_error(&status))
            }
            Err(_) => Err(unreachable(format!("node {} gave no answer in {timeout:?}", self.to))),
        }
    }
}
