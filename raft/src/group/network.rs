//! The network of one group, for openraft: appends, votes, snapshots and transfers of leadership.

use crate::group::commit_notices;
use crate::group::election_backoff::ElectionBackoff;
use crate::group::state_machine::{Snapshot, SnapshotHandle};
use crate::peers::{Call, ConnectionKind, Peers, Rpc, convert, snapshot, to_rpc_error, unreachable};
use crate::types::{LogId, NodeId, TypeConfig, Vote};
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use futures::{Stream, StreamExt};
use openraft::OptionalSend;
use openraft::errors::{ReplicationClosed, StreamingError};
use openraft::impls::BasicNode;
use openraft::network::{
    Backoff, NetBackoff, NetSnapshot, NetStreamAppend, NetTransferLeader, NetVote, RPCOption, RaftNetworkFactory,
};
use openraft::raft::{
    AppendEntriesRequest, AppendResult, SnapshotResponse, TransferLeaderRequest, TransferLeaderResponse, VoteRequest,
    VoteResponse,
};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;
use tokio::time::Instant;
use tonic::Status;
use vestibule_engine::GroupId;
use vestibule_proto::v1;

/// The timeout for an append response, as a multiple of the RPC deadline. Slow disks are normal, and closing the stream
/// would only force a resend.
const APPEND_TIMEOUT_FACTOR: u32 = 8;
/// The same for a vote, which the voter must sync.
const VOTE_TIMEOUT_FACTOR: u32 = 16;
/// Pauses between attempts to reach a node.
const BACKOFF: [Duration; 4] =
    [Duration::from_millis(20), Duration::from_millis(50), Duration::from_millis(100), Duration::from_millis(200)];

/// The network of one group, for openraft.
pub struct GroupNetwork {
    peers: Arc<Peers>,
    group: GroupId,
    backoff: Arc<ElectionBackoff>,
}

impl GroupNetwork {
    pub(crate) fn new(peers: Arc<Peers>, group: GroupId) -> Self {
        Self { peers, group, backoff: Arc::default() }
    }

    pub(crate) fn with_backoff(self, backoff: Arc<ElectionBackoff>) -> Self {
        Self { backoff, ..self }
    }
}

impl RaftNetworkFactory<TypeConfig> for GroupNetwork {
    type Network = Peer;

    async fn new_client(&mut self, target: NodeId, node: &BasicNode) -> Peer {
        Peer { call: self.peers.call(target, node.addr.clone()), group: self.group, backoff: self.backoff.clone() }
    }
}

/// The connection to one member of a group, for openraft.
pub struct Peer {
    call: Call,
    group: GroupId,
    backoff: Arc<ElectionBackoff>,
}

impl Peer {
    async fn open_append<S>(&self, input: S) -> Rpc<BoxStream<'static, Rpc<AppendResult<TypeConfig>>>>
    where
        S: Stream<Item = AppendEntriesRequest<TypeConfig>> + OptionalSend + Unpin + 'static,
    {
        if self.call.peers.health.is_silent(self.call.to) {
            return Err(unreachable(format!("node {} does not answer probes", self.call.to)));
        }
        let sent = Arc::new(SendState::default());
        let group = self.group;
        let to = self.call.to;
        let peers = self.call.peers.clone();
        // Clear any abort request left over from an earlier stream.
        peers.take_abort_request(group, to);
        let aborted = sent.clone();
        let counted = sent.clone();
        let mut last = LastSent::default();
        let input = input.take_while(move |request| {
            let is_over = last.is_stuck_with(request) || peers.take_abort_request(group, to);
            aborted.is_aborted.fetch_or(is_over, Ordering::Relaxed);
            std::future::ready(!is_over)
        });
        let outbound = commit_notices::coalesce(input).map(move |request| {
            counted.count.fetch_add(1, Ordering::Relaxed);
            convert::append_to_proto(group, &request)
        });
        let mut client = self.call.client(ConnectionKind::Appends)?;
        let answers = self.call.with_deadline(client.append(self.call.request(outbound))).await?;
        let deadline = self.call.peers.deadline * APPEND_TIMEOUT_FACTOR;
        let watched = AppendResponses { inbound: answers, sent, received: 0, to: self.call.to, deadline, done: false };
        Ok(futures::stream::unfold(watched, AppendResponses::next).boxed())
    }

    async fn stream_snapshot(&self, vote: Vote, snapshot: Snapshot) -> Result<SnapshotResponse<TypeConfig>, Status> {
        let SnapshotHandle::Own(own) = snapshot.snapshot else {
            return Err(Status::internal("a snapshot that is being received cannot be forwarded"));
        };
        let reading = own.open().await.map_err(|error| Status::unavailable(error.to_string()))?;
        // The checkpoint may be newer than requested, so build the header from its actual metadata.
        let header = snapshot::header(self.group, Some(&vote), reading.meta());
        let (chunks, outbound) = tokio::sync::mpsc::channel(2);
        let feed = async move { snapshot::send(reading, header, &chunks).await };
        let mut client =
            self.call.client(ConnectionKind::Bulk).map_err(|error| Status::unavailable(error.to_string()))?;
        let outbound = tokio_stream::wrappers::ReceiverStream::new(outbound);
        let (fed, answer) = tokio::join!(feed, client.install_snapshot(self.call.request(outbound)));
        // The receiver's response is more informative than the disconnection error.
        let answer = answer?.into_inner();
        fed?;
        Ok(SnapshotResponse::new(convert::vote_from_proto(answer.vote)?))
    }
}

/// The sending state of an append stream.
#[derive(Default)]
struct SendState {
    count: AtomicU64,
    /// Whether this node aborted the stream, because requests kept repeating or the log grew too long.
    is_aborted: AtomicBool,
}

/// The last request on an append stream, to notice when it makes no progress.
#[derive(Default)]
struct LastSent(Option<(Option<LogId>, Option<LogId>)>);

impl LastSent {
    /// Whether a request repeats the last one, and neither has entries. openraft repeats such requests forever if the
    /// next entries have been purged. Only an error makes it send a snapshot.
    fn is_stuck_with(&mut self, request: &AppendEntriesRequest<TypeConfig>) -> bool {
        let says = request.entries.is_empty().then_some((request.prev_log_id, request.leader_commit));
        let is_stuck = says.is_some() && self.0 == says;
        self.0 = says;
        is_stuck
    }
}

/// The responses on an append stream, with timeout detection.
struct AppendResponses {
    inbound: tonic::Streaming<v1::AppendResponse>,
    sent: Arc<SendState>,
    received: u64,
    to: NodeId,
    deadline: Duration,
    done: bool,
}

impl AppendResponses {
    async fn next(mut self) -> Option<(Rpc<AppendResult<TypeConfig>>, Self)> {
        if self.done {
            return None;
        }
        let mut was_pending = false;
        loop {
            let answer = tokio::time::timeout(self.deadline, self.inbound.next()).await;
            // Check this first: a slow member also answers slowly.
            if self.sent.is_aborted.load(Ordering::Relaxed) {
                self.done = true;
                let reason = format!("node {} needs entries that the log no longer has, or should not keep", self.to);
                return Some((Err(unreachable(reason)), self));
            }
            match answer {
                Ok(None) => return None,
                Ok(Some(Ok(response))) => {
                    self.received += 1;
                    let result = convert::append_result_from_proto(response).map_err(|status| to_rpc_error(&status));
                    self.done = result.is_err();
                    return Some((result, self));
                }
                Ok(Some(Err(status))) => {
                    self.done = true;
                    return Some((Err(to_rpc_error(&status)), self));
                }
                Err(_) => {
                    // An answer that was missing for a whole deadline is overdue.
                    if was_pending {
                        self.done = true;
                        let reason = format!("node {} has not answered for {:?}", self.to, self.deadline);
                        return Some((Err(unreachable(reason)), self));
                    }
                    was_pending = self.sent.count.load(Ordering::Relaxed) > self.received;
                }
            }
        }
    }
}

impl NetStreamAppend<TypeConfig> for Peer {
    fn stream_append<'s, S>(
        &'s mut self,
        input: S,
        option: RPCOption,
    ) -> BoxFuture<'s, Rpc<BoxStream<'s, Rpc<AppendResult<TypeConfig>>>>>
    where
        S: Stream<Item = AppendEntriesRequest<TypeConfig>> + OptionalSend + Unpin + 'static,
    {
        Box::pin(async move {
            // Only a heartbeat's input has a known length: one request.
            if input.size_hint() != (1, Some(1)) {
                return Ok(self.open_append(input).await? as BoxStream<'s, _>);
            }
            // openraft sends no heartbeat while the previous one is in flight, so a lost answer must not delay the next
            // beyond the follower's election timeout.
            let answered = async {
                match self.open_append(input).await {
                    Ok(mut answers) => Ok(futures::stream::iter(answers.next().await).boxed()),
                    Err(error) => {
                        // Every read triggers a heartbeat, which would otherwise retry a refused connection at once.
                        tokio::time::sleep(BACKOFF[1]).await;
                        Err(error)
                    }
                }
            };
            let to = self.call.to;
            let limit = option.hard_ttl().max(self.call.peers.deadline);
            let late = |_| unreachable(format!("node {to} has not answered a heartbeat within {limit:?}"));
            tokio::time::timeout(limit, answered).await.map_err(late)?
        })
    }
}

impl NetVote<TypeConfig> for Peer {
    async fn vote(&mut self, rpc: VoteRequest<TypeConfig>, _option: RPCOption) -> Rpc<VoteResponse<TypeConfig>> {
        let mut client = self.call.client(ConnectionKind::Appends)?;
        let request = self.call.request(convert::vote_request_to_proto(self.group, &rpc));
        let timeout = self.call.peers.deadline * VOTE_TIMEOUT_FACTOR;
        let response = self.call.with_timeout(timeout, client.vote(request)).await?;
        convert::vote_response_from_proto(response).map_err(|status| to_rpc_error(&status))
    }

    async fn pre_vote(&mut self, rpc: VoteRequest<TypeConfig>, _option: RPCOption) -> Rpc<VoteResponse<TypeConfig>> {
        let health = &self.call.peers.health;
        if self.backoff.is_waiting(&health.timing, health.sync_time()) {
            return Err(unreachable("the last election may still succeed"));
        }
        let mut client = self.call.client(ConnectionKind::Appends)?;
        let request = self.call.request(convert::vote_request_to_proto(self.group, &rpc));
        let response = self.call.with_deadline(client.pre_vote(request)).await?;
        convert::vote_response_from_proto(response).map_err(|status| to_rpc_error(&status))
    }
}

impl NetSnapshot<TypeConfig> for Peer {
    type SnapshotData = SnapshotHandle;

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: Snapshot,
        cancel: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        option: RPCOption,
    ) -> Result<SnapshotResponse<TypeConfig>, StreamingError<TypeConfig>> {
        let begun = Instant::now();
        let limit = option.hard_ttl();
        let late = || Status::deadline_exceeded(format!("the snapshot was not installed within {limit:?}"));
        let streamed = tokio::time::timeout(limit, self.stream_snapshot(vote, snapshot));
        tokio::select! {
            closed = cancel => Err(StreamingError::Closed(closed)),
            result = streamed => {
                let result = result.unwrap_or_else(|_| Err(late()));
                let instruments = &self.call.peers.instruments;
                instruments.record_transfer(&instruments.snapshot_send, begun, &result);
                result.map_err(|status| StreamingError::from(to_rpc_error(&status)))
            }
        }
    }
}

impl NetTransferLeader<TypeConfig> for Peer {
    async fn transfer_leader(
        &mut self,
        request: TransferLeaderRequest<TypeConfig>,
        _option: RPCOption,
    ) -> Rpc<TransferLeaderResponse<TypeConfig>> {
        let mut client = self.call.client(ConnectionKind::Appends)?;
        let request = self.call.request(convert::transfer_to_proto(self.group, &request));
        let response = self.call.with_deadline(client.transfer_leader(request)).await?;
        if response.refusal.is_empty() { Ok(Ok(())) } else { Err(unreachable(response.refusal)) }
    }
}

impl NetBackoff<TypeConfig> for Peer {
    fn backoff(&self) -> Option<Backoff> {
        let last = BACKOFF[BACKOFF.len() - 1];
        Some(Backoff::new(BACKOFF.into_iter().chain(std::iter::repeat(last))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::to_log_id;
    use crate::wal::LogPosition;

    #[test]
    fn repeated_empty_append_is_stuck() {
        let at = |index| Some(to_log_id(LogPosition { term: 1, node: 1, index }));
        let request = |prev_log_id, leader_commit| AppendEntriesRequest {
            vote: Vote::new_committed(1, 1),
            prev_log_id,
            entries: Vec::new(),
            leader_commit,
        };
        let mut last = LastSent::default();
        assert!(!last.is_stuck_with(&request(None, None)));
        assert!(last.is_stuck_with(&request(None, None)));
        assert!(!last.is_stuck_with(&request(at(7), at(5))), "a request from another position is not stuck");
        assert!(!last.is_stuck_with(&request(at(7), at(6))), "a request with a new commit point is not stuck");
        assert!(last.is_stuck_with(&request(at(7), at(6))));
    }
}
