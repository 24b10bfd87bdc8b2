//! The types that openraft is used with, and their conversion to the log's types.

use crate::wal::{Ballot, EntryBody, LogPosition};
use bytes::Bytes;
use openraft::impls::{BasicNode, leader_id_adv};
use openraft::vote::RaftVote;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::io;
use vestibule_engine::{Reply, Timestamp, codec};

openraft::declare_raft_types!(
    /// The types that Vestibule uses openraft with.
    pub TypeConfig:
        D = Batch,
        R = Replies,
        NodeId = u64,
        Node = BasicNode,
        LeaderId = leader_id_adv::LeaderId<Self::Term, Self::NodeId>,
        AsyncRuntime = openraft_rt_tokio::TokioRuntime,
);

pub use vestibule_cluster::NodeId;
/// The position of an entry, as openraft's type.
pub type LogId = openraft::alias::LogIdOf<TypeConfig>;
/// A vote, as openraft's type.
pub type Vote = openraft::alias::VoteOf<TypeConfig>;
/// An entry, as openraft's type.
pub type Entry = openraft::alias::EntryOf<TypeConfig>;
/// A membership and the position of its entry.
pub type StoredMembership = openraft::alias::StoredMembershipOf<TypeConfig>;
/// A membership.
pub type Membership = openraft::Membership<NodeId, BasicNode>;
/// The metadata of a snapshot.
pub type SnapshotMeta = openraft::alias::SnapshotMetaOf<TypeConfig>;

/// Commands that share one log entry, with the log time at which they apply. Every replica stores the commands exactly
/// as the gateway encoded them.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Batch(Bytes);

/// The batch is truncated.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("a batch is cut short")]
pub struct CutShort;

impl Batch {
    /// Packs encoded envelopes.
    pub fn new(at: Timestamp, commands: &[Bytes]) -> Self {
        let len = 8 + commands.iter().map(|command| 4 + command.len()).sum::<usize>();
        let mut bytes = Vec::with_capacity(len);
        bytes.extend_from_slice(&at.0.to_le_bytes());
        for command in commands {
            let len = u32::try_from(command.len()).expect("the proposer bounds a command far below 4 GiB");
            bytes.extend_from_slice(&len.to_le_bytes());
            bytes.extend_from_slice(command);
        }
        Self(bytes.into())
    }

    /// A batch from its bytes in the log. [`Batch::unpack`] checks them.
    pub fn from_bytes(bytes: Bytes) -> Self {
        Self(bytes)
    }

    /// The bytes, as stored in the log.
    pub fn bytes(&self) -> &Bytes {
        &self.0
    }

    /// The log time and the encoded envelopes.
    pub fn unpack(&self) -> Result<(Timestamp, Vec<Bytes>), CutShort> {
        let (at, mut rest) = self.0.split_first_chunk::<8>().ok_or(CutShort)?;
        let at = Timestamp(u64::from_le_bytes(*at));
        let mut commands = Vec::new();
        while !rest.is_empty() {
            let (len, tail) = rest.split_first_chunk::<4>().ok_or(CutShort)?;
            let len = u32::from_le_bytes(*len) as usize;
            let command = tail.get(..len).ok_or(CutShort)?;
            commands.push(self.0.slice_ref(command));
            rest = &tail[len..];
        }
        Ok((at, commands))
    }
}

impl fmt::Debug for Batch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for Batch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "batch of {} bytes", self.0.len())
    }
}

/// The replies to a batch, one for each command. Empty for entries without commands.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replies(pub Vec<Reply>);

/// Converts a position to the log's type.
pub fn to_position(id: &LogId) -> LogPosition {
    LogPosition { term: id.leader_id.term, node: id.leader_id.node_id, index: id.index }
}

/// Converts a position to openraft's type.
pub(crate) fn to_log_id(position: LogPosition) -> LogId {
    openraft::LogId {
        leader_id: leader_id_adv::LeaderId { term: position.term, node_id: position.node },
        index: position.index,
    }
}

/// Converts a vote to the log's type.
pub(crate) fn to_ballot(vote: &Vote) -> Ballot {
    let leader = vote.leader_id();
    Ballot { term: leader.term, node: leader.node_id, committed: vote.is_committed() }
}

/// Converts a vote to openraft's type.
pub(crate) fn to_vote(ballot: Ballot) -> Vote {
    Vote::from_leader_id(leader_id_adv::LeaderId { term: ballot.term, node_id: ballot.node }, ballot.committed)
}

/// Converts an entry's content to the log's type.
pub(crate) fn to_body(entry: &Entry) -> EntryBody {
    match &entry.payload {
        openraft::EntryPayload::Blank => EntryBody::Blank,
        openraft::EntryPayload::Normal(batch) => EntryBody::Batch(batch.bytes().clone()),
        openraft::EntryPayload::Membership(membership) => EntryBody::Membership(encode_membership(membership)),
    }
}

/// Converts an entry to openraft's type.
pub fn to_entry(position: LogPosition, body: EntryBody) -> io::Result<Entry> {
    let payload = match body {
        EntryBody::Blank => openraft::EntryPayload::Blank,
        EntryBody::Batch(bytes) => openraft::EntryPayload::Normal(Batch::from_bytes(bytes)),
        EntryBody::Membership(bytes) => openraft::EntryPayload::Membership(decode_membership(&bytes)?),
    };
    Ok(openraft::Entry { log_id: to_log_id(position), payload })
}

/// Encodes a membership as in the log.
pub(crate) fn encode_membership(membership: &Membership) -> Bytes {
    codec::encode(membership).into()
}

/// Decodes the result of [`encode_membership`].
pub(crate) fn decode_membership(bytes: &[u8]) -> io::Result<Membership> {
    codec::decode(bytes)
        .map_err(|error| io::Error::new(io::ErrorKind::InvalidData, format!("invalid membership: {error}")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::{BTreeMap, BTreeSet};

    /// Logs, checkpoints and peers use openraft's own encoding of a membership, which an update must not change.
    #[test]
    fn membership_bytes_are_stable() {
        let membership = |configs: &[&[NodeId]], nodes: &[(NodeId, &str)]| {
            let configs = configs.iter().map(|voters| BTreeSet::from_iter(voters.iter().copied())).collect();
            let nodes: BTreeMap<_, _> = nodes.iter().map(|&(id, address)| (id, BasicNode::new(address))).collect();
            Membership::new(configs, nodes).expect("every voter is a node")
        };
        let cases: [(Membership, &[u8]); 3] = [
            // The checkpoint of a replica that has applied nothing.
            (Membership::default(), b"\x00\x00"),
            (membership(&[&[1]], &[(1, "a:1")]), b"\x01\x01\x01\x01\x01\x03a:1"),
            // A joint configuration with a learner.
            (
                membership(&[&[1, 2], &[2, 300]], &[(1, "a"), (2, "b"), (7, ""), (300, "c")]),
                b"\x02\x02\x01\x02\x02\x02\xfb\x2c\x01\x04\x01\x01a\x02\x01b\x07\x00\xfb\x2c\x01\x01c",
            ),
        ];
        for (membership, bytes) in cases {
            assert_eq!(encode_membership(&membership), bytes);
            assert_eq!(decode_membership(bytes).expect("stored memberships decode"), membership);
            // A snapshot's header has the position of the entry before the membership.
            let position = to_log_id(LogPosition { term: 4, node: 5, index: 6 });
            let in_header = codec::encode(&StoredMembership::new(Some(position), membership));
            assert_eq!(in_header, [b"\x01\x04\x05\x06", bytes].concat());
        }
    }
}
