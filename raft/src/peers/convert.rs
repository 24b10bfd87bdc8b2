//! Converts between openraft's types and those of the network protocol.

use crate::types::{Batch, Entry, LogId, StoredMembership, TypeConfig, Vote, decode_membership, encode_membership};
use openraft::impls::leader_id_adv::LeaderId;
use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, TransferLeaderRequest, VoteRequest, VoteResponse,
};
use openraft::vote::RaftVote;
use tonic::Status;
use vestibule_engine::GroupId;
use vestibule_proto::v1;

fn missing(what: &str) -> Status {
    Status::invalid_argument(format!("{what} is missing"))
}

pub(crate) fn leader_to_proto(leader: &LeaderId<u64, u64>) -> v1::Leader {
    v1::Leader { term: leader.term, node: leader.node_id }
}

fn leader_from_proto(leader: Option<v1::Leader>) -> Result<LeaderId<u64, u64>, Status> {
    let leader = leader.ok_or_else(|| missing("a leader"))?;
    Ok(LeaderId { term: leader.term, node_id: leader.node })
}

pub(crate) fn log_id_to_proto(id: &LogId) -> v1::LogId {
    v1::LogId { leader: Some(leader_to_proto(&id.leader_id)), index: id.index }
}

pub(crate) fn log_id_from_proto(id: v1::LogId) -> Result<LogId, Status> {
    Ok(openraft::LogId { leader_id: leader_from_proto(id.leader)?, index: id.index })
}

fn optional_log_id_from_proto(id: Option<v1::LogId>) -> Result<Option<LogId>, Status> {
    id.map(log_id_from_proto).transpose()
}

pub(crate) fn vote_to_proto(vote: &Vote) -> v1::Vote {
    v1::Vote { leader: Some(leader_to_proto(vote.leader_id())), committed: vote.is_committed() }
}

pub(crate) fn vote_from_proto(vote: Option<v1::Vote>) -> Result<Vote, Status> {
    let vote = vote.ok_or_else(|| missing("a vote"))?;
    Ok(Vote::from_leader_id(leader_from_proto(vote.leader)?, vote.committed))
}

pub(crate) fn entry_to_proto(entry: &Entry) -> v1::Entry {
    let payload = match &entry.payload {
        openraft::EntryPayload::Blank => None,
        openraft::EntryPayload::Normal(batch) => Some(v1::entry::Payload::Batch(batch.bytes().clone())),
        openraft::EntryPayload::Membership(membership) => {
            Some(v1::entry::Payload::Membership(encode_membership(membership)))
        }
    };
    v1::Entry { id: Some(log_id_to_proto(&entry.log_id)), payload }
}

pub(crate) fn entry_from_proto(entry: v1::Entry) -> Result<Entry, Status> {
    let log_id = log_id_from_proto(entry.id.ok_or_else(|| missing("an entry's id"))?)?;
    let payload = match entry.payload {
        None => openraft::EntryPayload::Blank,
        Some(v1::entry::Payload::Batch(bytes)) => openraft::EntryPayload::Normal(Batch::from_bytes(bytes)),
        Some(v1::entry::Payload::Membership(bytes)) => openraft::EntryPayload::Membership(
            decode_membership(&bytes).map_err(|error| Status::invalid_argument(error.to_string()))?,
        ),
    };
    Ok(openraft::Entry { log_id, payload })
}

pub(crate) fn append_to_proto(group: GroupId, request: &AppendEntriesRequest<TypeConfig>) -> v1::AppendRequest {
    v1::AppendRequest {
        group: group.0,
        vote: Some(vote_to_proto(&request.vote)),
        previous: request.prev_log_id.as_ref().map(log_id_to_proto),
        entries: request.entries.iter().map(entry_to_proto).collect(),
        leader_commit: request.leader_commit.as_ref().map(log_id_to_proto),
    }
}

pub(crate) fn append_from_proto(request: v1::AppendRequest) -> Result<AppendEntriesRequest<TypeConfig>, Status> {
    Ok(AppendEntriesRequest {
        vote: vote_from_proto(request.vote)?,
        prev_log_id: optional_log_id_from_proto(request.previous)?,
        entries: request.entries.into_iter().map(entry_from_proto).collect::<Result<_, _>>()?,
        leader_commit: optional_log_id_from_proto(request.leader_commit)?,
    })
}

pub(crate) fn append_result_to_proto(result: &AppendResult<TypeConfig>) -> v1::AppendResponse {
    use v1::append_response::Result as Wire;
    let result = match result {
        Ok(last) => Wire::Flushed(v1::Flushed { last: last.as_ref().map(log_id_to_proto) }),
        Err(AppendError::Conflict { log_id, hint: _ }) => Wire::Conflict(log_id_to_proto(log_id)),
        Err(AppendError::HigherVote(vote)) => Wire::HigherVote(vote_to_proto(vote)),
    };
    v1::AppendResponse { result: Some(result) }
}

pub(crate) fn append_result_from_proto(response: v1::AppendResponse) -> Result<AppendResult<TypeConfig>, Status> {
    use v1::append_response::Result as Wire;
    Ok(match response.result.ok_or_else(|| missing("a result"))? {
        Wire::Flushed(flushed) => Ok(optional_log_id_from_proto(flushed.last)?),
        Wire::Conflict(at) => Err(AppendError::Conflict { log_id: log_id_from_proto(at)?, hint: None }),
        Wire::HigherVote(vote) => Err(AppendError::HigherVote(vote_from_proto(Some(vote))?)),
    })
}

pub(crate) fn vote_request_to_proto(group: GroupId, request: &VoteRequest<TypeConfig>) -> v1::VoteRequest {
    v1::VoteRequest {
        group: group.0,
        vote: Some(vote_to_proto(&request.vote)),
        last: request.last_log_id.as_ref().map(log_id_to_proto),
        leadership_transfer: request.leadership_transfer_from.is_some(),
    }
}

/// The protocol does not say which leader began a leadership transfer, so the transfer overrides the lease of the leader
/// in `own_vote`. This is safe because no read relies on a lease.
pub(crate) fn vote_request_from_proto(
    request: v1::VoteRequest,
    own_vote: Vote,
) -> Result<VoteRequest<TypeConfig>, Status> {
    Ok(VoteRequest {
        vote: vote_from_proto(request.vote)?,
        last_log_id: optional_log_id_from_proto(request.last)?,
        leadership_transfer_from: request.leadership_transfer.then_some(own_vote),
    })
}

pub(crate) fn vote_response_to_proto(response: &VoteResponse<TypeConfig>) -> v1::VoteResponse {
    v1::VoteResponse {
        vote: Some(vote_to_proto(&response.vote)),
        last: response.last_log_id.as_ref().map(log_id_to_proto),
        granted: response.vote_granted,
    }
}

pub(crate) fn vote_response_from_proto(response: v1::VoteResponse) -> Result<VoteResponse<TypeConfig>, Status> {
    Ok(VoteResponse {
        vote: vote_from_proto(response.vote)?,
        last_log_id: optional_log_id_from_proto(response.last)?,
        vote_granted: response.granted,
    })
}

pub(crate) fn transfer_to_proto(
    group: GroupId,
    request: &TransferLeaderRequest<TypeConfig>,
) -> v1::TransferLeaderRequest {
    v1::TransferLeaderRequest {
        group: group.0,
        from: Some(vote_to_proto(request.from_leader())),
        to: *request.to_node_id(),
        last: request.last_log_id().map(log_id_to_proto),
    }
}

pub(crate) fn transfer_from_proto(
    request: v1::TransferLeaderRequest,
) -> Result<TransferLeaderRequest<TypeConfig>, Status> {
    Ok(TransferLeaderRequest::new(
        vote_from_proto(request.from)?,
        request.to,
        optional_log_id_from_proto(request.last)?,
    ))
}

/// The membership in a snapshot's header, with the position of its entry.
pub(crate) fn membership_to_proto(membership: &StoredMembership) -> bytes::Bytes {
    vestibule_engine::codec::encode(membership).into()
}

pub(crate) fn membership_from_proto(bytes: &[u8]) -> Result<StoredMembership, Status> {
    vestibule_engine::codec::decode(bytes).map_err(|error| Status::invalid_argument(error.to_string()))
}
