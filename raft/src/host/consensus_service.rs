//! The gRPC service for other nodes: Raft RPCs for leader election and replication, and controller steps.

use crate::expulsion::Expulsion;
use crate::group::contradiction;
use crate::group::state_machine::{Snapshot, SnapshotHandle};
use crate::host::heartbeats::Heartbeats;
use crate::host::replicas::Replicas;
use crate::host::steps;
use crate::host::vote_recovery;
use crate::peers::convert;
use crate::peers::metadata::{
    CLUSTER_KEY, FROM_ADDRESS_KEY, FROM_INCARNATION_KEY, FROM_KEY, RESTORE_KEY, TO_INCARNATION_KEY, TO_KEY,
};
use crate::peers::release_check::outdated_node_error;
use crate::peers::rollback::RolledBack;
use crate::peers::roster::permanent_rejection;
use crate::peers::snapshot;
use crate::types::NodeId;
use futures::stream::BoxStream;
use futures::{Stream, StreamExt};
use std::pin::Pin;
use std::sync::Arc;
use tokio::time::Instant;
use tonic::{Request, Response, Status, Streaming};
use vestibule_cluster::node_health::NodeHealth;
use vestibule_cluster::wire::level_of;
use vestibule_engine::{GroupId, LEVEL_SERVED_MIN, Level};
use vestibule_proto::v1;
use vestibule_proto::v1::consensus_server::Consensus;

pub(crate) struct ConsensusService {
    /// The cluster's name.
    pub(crate) cluster: String,
    pub(crate) replicas: Replicas,
    pub(crate) heartbeats: Arc<Heartbeats>,
}

fn stopped_status(error: impl ToString) -> Status {
    Status::unavailable(error.to_string())
}

impl ConsensusService {
    /// Rejects calls meant for another node or cluster, and callers whose data was lost or rolled back. Returns the
    /// caller's id.
    fn check_caller_and_target<T>(&self, request: &Request<T>) -> Result<NodeId, Status> {
        let metadata = request.metadata();
        let value = |key: &str| metadata.get(key).and_then(|value| value.to_str().ok()).unwrap_or_default();
        let cluster = value(CLUSTER_KEY);
        let from = value(FROM_KEY);
        let to = value(TO_KEY);
        let own_cluster = &self.cluster;
        let own = self.replicas.shared.node;
        if cluster != own_cluster || to != own.to_string() {
            return Err(Status::permission_denied(format!(
                "this is node {own} of cluster {own_cluster:?}, but node {from:?} called node {to:?} of cluster \
                 {cluster:?}"
            )));
        }
        if self
            .replicas
            .peers
            .roster()
            .restore_id
            .is_some_and(|own| value(RESTORE_KEY).parse().is_ok_and(|id: u64| id != own))
        {
            return Err(Status::permission_denied(format!(
                "nodes {own} and {from} were restored from different backups, or with different options"
            )));
        }
        let incarnation = |key: &str| u128::from_str_radix(value(key), 16).ok();
        if let Some(meant) = incarnation(TO_INCARNATION_KEY) {
            self.replicas.peers.roster().check_target_incarnation(meant)?;
        }
        match (from.parse(), incarnation(FROM_INCARNATION_KEY)) {
            (Ok(from), Some(incarnation)) => {
                self.replicas.peers.roster().check_caller(from, incarnation)?;
                self.replicas.peers.rollback_detector().check_metadata(from, incarnation, metadata).map_err(
                    |gone| match gone {
                        RolledBack::Callee(reason) => Status::unavailable(reason),
                        RolledBack::Caller(reason) => permanent_rejection(Expulsion::WrongData, reason),
                    },
                )?;
                self.check_level_support(from, level_of(request))?;
                self.replicas.peers.roster().record_address(from, value(FROM_ADDRESS_KEY));
                self.replicas.peers.contacts.record_contact(from);
                Ok(from)
            }
            _ => Err(Status::invalid_argument("the call does not name the calling node")),
        }
    }

    /// Refuses nodes whose program does not support this cluster's level: they would compute different states.
    fn check_level_support(&self, from: NodeId, program_level: Level) -> Result<(), Status> {
        let directory = self.replicas.groups.get(GroupId::DIRECTORY);
        let level = directory.map_or(1, |directory| directory.state.progress().level);
        if program_level < LEVEL_SERVED_MIN && level < LEVEL_SERVED_MIN {
            // The caller's cluster may be healthy, so this node is the one that stops.
            self.replicas.shared.fail.send_replace(Some(outdated_node_error(from)));
            return Err(Status::unavailable("this node runs a release that is too new for the cluster, and stops"));
        }
        if program_level >= level {
            return Ok(());
        }
        Err(permanent_rejection(
            Expulsion::Outdated,
            format!(
                "the cluster is at level {level}, but node {from} supports only up to {program_level}: start a \
             newer version there"
            ),
        ))
    }

    async fn receive_snapshot(
        &self,
        inbound: Streaming<v1::SnapshotChunk>,
    ) -> Result<Response<v1::SnapshotResponse>, Status> {
        let is_wanted = |group, _| self.replicas.groups.get(group).map(drop);
        let received = snapshot::receive(&self.replicas.checkpoints, inbound, is_wanted).await?;
        let group = self.replicas.groups.get(received.group)?;
        let vote = received.vote.ok_or_else(|| Status::invalid_argument("the snapshot has no vote"))?;
        if let Some(what) = contradiction::find_conflict(
            &group.log,
            group.state.progress(),
            &vote,
            received.meta.last_log_id.into_iter(),
        ) {
            self.replicas.shared.roster.expel_self(Expulsion::WrongData, what.clone());
            return Err(Status::unavailable(what));
        }
        let snapshot = Snapshot { meta: received.meta, snapshot: SnapshotHandle::Received(received.receiving) };
        let response = group.raft.install_full_snapshot(vote, snapshot).await.map_err(stopped_status)?;
        Ok(Response::new(v1::SnapshotResponse { vote: Some(convert::vote_to_proto(&response.vote)) }))
    }
}

/// The last entry that the group's leader reports as committed. The leader knows this once an entry of its own term is
/// committed.
fn leader_commit_index(request: &v1::AppendRequest) -> Option<u64> {
    let term = request.vote.as_ref()?.leader.as_ref()?.term;
    let last = request.leader_commit.as_ref()?;
    (last.leader.as_ref()?.term == term).then_some(last.index)
}

type AppendResponseStream = Pin<Box<dyn Stream<Item = Result<v1::AppendResponse, Status>> + Send>>;

#[tonic::async_trait]
impl Consensus for ConsensusService {
    type AppendStream = AppendResponseStream;
    type FetchSnapshotStream = BoxStream<'static, Result<v1::SnapshotChunk, Status>>;

    async fn append(
        &self,
        request: Request<Streaming<v1::AppendRequest>>,
    ) -> Result<Response<Self::AppendStream>, Status> {
        self.check_caller_and_target(&request)?;
        let groups = self.replicas.groups.clone();
        let roster = self.replicas.shared.roster.clone();
        let unsettled = self.replicas.vote_recovery.clone();
        let mut inbound = request.into_inner();
        // The group is named only in the first request. Do not wait for it before answering the call.
        let answers = async move {
            let first = match inbound.message().await {
                Ok(Some(first)) => first,
                Ok(None) => return futures::stream::empty().boxed(),
                Err(status) => return futures::stream::iter([Err(status)]).boxed(),
            };
            let group = match groups.get(GroupId(first.group)) {
                Ok(group) => group,
                Err(status) => return futures::stream::iter([Err(status)]).boxed(),
            };
            let id = first.group;
            let replica = group.clone();
            let requests = futures::stream::iter([Ok(first)])
                .chain(inbound)
                // An invalid request ends the stream. The sender notices and starts a new one.
                .map(move |request: Result<v1::AppendRequest, Status>| {
                    let request = request.ok().filter(|request| request.group == id)?;
                    replica.record_leader_contact(leader_commit_index(&request));
                    // Reject this here: openraft would treat an entry that cannot be written as a fatal storage
                    // failure.
                    if replica.log.is_out_of_room() && !request.entries.is_empty() {
                        return None;
                    }
                    let request = convert::append_from_proto(request).ok()?;
                    if let Some(what) =
                        contradiction::find_conflict_in_append(&replica.log, replica.state.progress(), &request)
                    {
                        roster.expel_self(Expulsion::WrongData, what);
                        return None;
                    }
                    unsettled.record_append(&replica, &request);
                    Some(request)
                })
                .take_while(|request| std::future::ready(request.is_some()))
                .filter_map(std::future::ready);
            let results = group.raft.stream_append(requests);
            let answers: BoxStream<'static, Result<v1::AppendResponse, Status>> = results
                .map(|result| match result {
                    Ok(result) => Ok(convert::append_result_to_proto(&result)),
                    Err(fatal) => Err(stopped_status(fatal)),
                })
                .boxed();
            answers
        };
        let mut stop = self.replicas.stop.clone();
        let answers = futures::stream::once(answers).flatten();
        Ok(Response::new(answers.take_until(async move { stop.stopped().await }).boxed()))
    }

    async fn beat(&self, request: Request<v1::BeatRequest>) -> Result<Response<v1::BeatResponse>, Status> {
        let from = self.check_caller_and_target(&request)?;
        Ok(Response::new(self.heartbeats.handle_request(from, request.into_inner())))
    }

    async fn vote(&self, request: Request<v1::VoteRequest>) -> Result<Response<v1::VoteResponse>, Status> {
        self.check_caller_and_target(&request)?;
        let request = request.into_inner();
        let group = self.replicas.groups.get(GroupId(request.group))?;
        if !request.leadership_transfer {
            group.renew_lease().await;
        }
        let request = convert::vote_request_from_proto(request, group.vote())?;
        let response = match self.replicas.vote_recovery.may_vote(group.id, request.last_log_id) {
            true => group.raft.vote(request).await.map_err(stopped_status)?,
            false => vote_recovery::deny_vote(&group),
        };
        Ok(Response::new(convert::vote_response_to_proto(&response)))
    }

    async fn pre_vote(&self, request: Request<v1::VoteRequest>) -> Result<Response<v1::VoteResponse>, Status> {
        self.check_caller_and_target(&request)?;
        let request = request.into_inner();
        let group = self.replicas.groups.get(GroupId(request.group))?;
        group.renew_lease().await;
        let request = convert::vote_request_from_proto(request, group.vote())?;
        let response = match self.replicas.vote_recovery.may_vote(group.id, request.last_log_id) {
            true => group.raft.pre_vote(request).await.map_err(stopped_status)?,
            false => vote_recovery::deny_vote(&group),
        };
        Ok(Response::new(convert::vote_response_to_proto(&response)))
    }

    async fn install_snapshot(
        &self,
        request: Request<Streaming<v1::SnapshotChunk>>,
    ) -> Result<Response<v1::SnapshotResponse>, Status> {
        self.check_caller_and_target(&request)?;
        let begun = Instant::now();
        let received = self.receive_snapshot(request.into_inner()).await;
        self.replicas.shared.instruments.record_transfer(
            &self.replicas.shared.instruments.snapshot_receive,
            begun,
            &received,
        );
        received
    }

    async fn transfer_leader(
        &self,
        request: Request<v1::TransferLeaderRequest>,
    ) -> Result<Response<v1::TransferLeaderResponse>, Status> {
        self.check_caller_and_target(&request)?;
        let request = request.into_inner();
        let group = self.replicas.groups.get(GroupId(request.group))?;
        if !self.replicas.vote_recovery.may_campaign(&group) {
            let refusal = "this node's log tail was truncated, and it has not caught up yet".to_owned();
            return Ok(Response::new(v1::TransferLeaderResponse { refusal }));
        }
        group.election_backoff.record_transfer();
        let answer =
            group.raft.handle_transfer_leader(convert::transfer_from_proto(request)?).await.map_err(stopped_status)?;
        let refusal = answer.err().map(|error| error.to_string()).unwrap_or_default();
        Ok(Response::new(v1::TransferLeaderResponse { refusal }))
    }

    async fn fetch_snapshot(
        &self,
        request: Request<v1::FetchSnapshotRequest>,
    ) -> Result<Response<Self::FetchSnapshotStream>, Status> {
        self.check_caller_and_target(&request)?;
        let group = self.replicas.groups.get(GroupId(request.into_inner().group))?;
        let failed = |error: std::io::Error| Status::internal(error.to_string());
        // Save a fresh checkpoint, because it must reach the start of the caller's log.
        self.replicas.checkpoints.save(group.id).await.map_err(failed)?;
        let reading = self.replicas.checkpoints.begin_read(group.id).await.map_err(failed)?;
        let header = snapshot::header(group.id, None, reading.meta());
        let (chunks, outbound) = tokio::sync::mpsc::channel(2);
        let instruments = self.replicas.shared.instruments.clone();
        tokio::spawn(async move {
            let begun = Instant::now();
            let sent = snapshot::send(reading, header, &chunks).await;
            instruments.record_transfer(&instruments.snapshot_send, begun, &sent);
            if let Err(status) = sent {
                tracing::info!(
                    event = "snapshot_fetch_interrupted",
                    group = %group.id,
                    %status,
                    "a snapshot fetch was interrupted"
                );
            }
        });
        Ok(Response::new(tokio_stream::wrappers::ReceiverStream::new(outbound).map(Ok).boxed()))
    }
    async fn ping(&self, request: Request<v1::PingRequest>) -> Result<Response<v1::PingResponse>, Status> {
        let from = self.check_caller_and_target(&request)?;
        let shared = &self.replicas.shared;
        let health = &self.replicas.peers.health;
        health.record_report(from, NodeHealth::of(request.metadata()));
        let mut response = Response::new(v1::PingResponse { now: shared.clock_watch.reported_time(&*shared.clock).0 });
        health.own().attach(response.metadata_mut());
        Ok(response)
    }

    async fn change_group(
        &self,
        request: Request<v1::ChangeGroupRequest>,
    ) -> Result<Response<v1::ChangeGroupResponse>, Status> {
        self.check_caller_and_target(&request)?;
        let request = request.into_inner();
        let step = request.step.ok_or_else(|| Status::invalid_argument("the step is missing"))?;
        steps::execute(&self.replicas, GroupId(request.group), step).await.map_err(Status::failed_precondition)?;
        Ok(Response::new(v1::ChangeGroupResponse {}))
    }
}
