//! The state of a running node's groups, for the simulator.

use crate::group::Group;
use crate::host::steps;
use crate::node::Node;
use crate::types::{NodeId, to_position};
use crate::wal::{Ballot, LogPosition, WalGroup};
use openraft::ServerState;
use openraft::async_runtime::WatchReceiver;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::Ordering;
use vestibule_engine::GroupId;

/// The state of one group on one node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupView {
    /// The replica's current Raft term.
    pub term: u64,
    /// Whether the replica leads in that term.
    pub is_leader: bool,
    /// The last entry known to be committed.
    pub committed: Option<LogPosition>,
    /// The last entry applied.
    pub applied: Option<LogPosition>,
    /// The voters, as far as this node knows.
    pub voters: BTreeSet<NodeId>,
    /// The sets of voters that must each agree with a majority: one, or two while the voters are being changed.
    pub quorums: Vec<BTreeSet<NodeId>>,
    /// The last vote that is known to be on disk.
    pub promised: Option<Ballot>,
    /// The last entry that each member is known to have, if this node leads.
    pub matched: BTreeMap<NodeId, LogPosition>,
}

impl Node {
    /// The newest watermark that continuous backup has reported to this node.
    pub fn archive_watermark(&self) -> Option<vestibule_engine::Timestamp> {
        self.replicas.pins.watermark()
    }

    /// The groups with a replica here.
    pub fn hosted(&self) -> Vec<GroupId> {
        self.replicas.groups.all().into_iter().map(|group| group.id).collect()
    }

    /// Whether a replica is being started or removed.
    pub fn is_in_motion(&self) -> bool {
        self.replicas.transitions.is_busy()
    }

    /// Whether the log tail was truncated and the node has not recovered yet.
    pub fn is_in_doubt(&self) -> bool {
        self.replicas.vote_recovery.is_recovering()
    }

    /// The number of the log's last frame on disk.
    pub fn frames(&self) -> u64 {
        self.replicas.wal.frames()
    }

    /// The last known frame number of a peer's log.
    pub fn frames_known_of(&self, node: NodeId) -> Option<u64> {
        self.replicas.wal.peer_positions().borrow().get(&node).map(|seen| seen.frames)
    }

    /// The state of a group with a replica here.
    pub fn view(&self, group: GroupId) -> Option<GroupView> {
        self.replicas.groups.get(group).ok().map(|group| view(&group))
    }

    /// The last term in which this node began to transfer a group's leadership. It proposes nothing more in that term.
    pub fn transfer_term(&self, group: GroupId) -> Option<u64> {
        self.replicas.groups.get(group).ok()?.quiescence.transfer_term()
    }

    /// The log of a group.
    pub fn log(&self, group: GroupId) -> WalGroup {
        self.replicas.wal.group(group)
    }

    /// How many damaged checkpoints were replaced since the node started.
    pub fn checkpoints_remade(&self) -> u64 {
        self.replicas.shared.instruments.checkpoints_remade.load(Ordering::Relaxed)
    }

    /// Stops all groups abruptly, simulating a killed process when several nodes share one process.
    pub async fn fall_silent(self) {
        for group in self.replicas.groups.all() {
            // An error means that the group has ended already.
            let _ = group.shutdown().await;
        }
        // Nothing may write to the files any more, because another node may be started on them.
        self.replicas.wal.close().await;
    }

    /// Transfers this node's leadership of a group to the voter with the longest log.
    pub async fn hand_over(&self, group: GroupId) -> Result<(), String> {
        let group = self.replicas.groups.get(group).map_err(|status| status.message().to_owned())?;
        match steps::successors(&group).first().copied() {
            Some(successor) if group.is_leader() => steps::transfer(&group, successor).await,
            _ => Err("this node does not lead the group, or no other voter can".to_owned()),
        }
    }
}

fn view(group: &Group) -> GroupView {
    let applied = group.state.applied().0;
    let metrics = group.raft.metrics();
    let metrics = metrics.borrow_watched();
    let followers = metrics.replication.iter().flatten();
    let matched = followers.filter_map(|(node, matched)| Some((*node, to_position(matched.as_ref()?))));
    GroupView {
        term: metrics.current_term,
        is_leader: metrics.state == ServerState::Leader,
        committed: metrics.local_committed.as_ref().map(to_position),
        applied: applied.as_ref().map(to_position),
        voters: metrics.membership_config.membership().voter_ids().collect(),
        quorums: metrics.membership_config.membership().get_joint_config().clone(),
        promised: group.log.promised(),
        matched: matched.collect(),
    }
}
