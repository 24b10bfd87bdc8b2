//! The snapshot passed to checkers after every simulation step.

use super::replica::Replica;
use crate::history::{Happening, Sent};
use crate::player::{AppliedEntry, Played};
use crate::post::Arrival;
use crate::visits;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;
use vestibule_engine::GroupId;
use vestibule_raft::node::inspect::GroupView;
use vestibule_raft::types::NodeId;
use vestibule_raft::wal::LogPosition;

/// The state of a group on a node after an entry was applied.
#[derive(Debug, Clone)]
pub struct StateDigest {
    /// Which node.
    pub node: NodeId,
    /// Which group.
    pub group: GroupId,
    /// The last entry applied.
    pub applied: LogPosition,
    /// SHA-256 over the whole state.
    pub digest: [u8; 32],
}

/// A running node, as it stands now.
#[derive(Debug, Clone, Default)]
pub struct NodeLook {
    /// How many times it has been started.
    pub life: u64,
    /// How many times the node noticed that its log had lost its last frame, and settled what that may have held.
    pub forgot: u64,
    /// Its groups.
    pub groups: BTreeMap<GroupId, GroupView>,
    /// The last entry in the log of each of its groups.
    pub last: BTreeMap<GroupId, LogPosition>,
}

/// The world after a step of the simulation.
#[derive(Debug, Clone, Default)]
pub struct Look {
    /// Simulated time.
    pub at: Duration,
    /// The nodes that run.
    pub nodes: BTreeMap<NodeId, NodeLook>,
    /// What nodes were seen to apply in this step, in order for each.
    pub applied: Vec<AppliedEntry>,
    /// The states that this led to.
    pub digests: Vec<StateDigest>,
    /// What clients asked and were answered in this step, in order.
    pub happenings: Vec<Happening>,
    /// This step's HTTP requests and responses, and the provider's charges and refunds, in order.
    pub visits: Vec<visits::Event>,
    /// Events that sinks were sent in this step, in order for each.
    pub sent: Vec<Sent>,
    /// What the receivers of relays have taken in this step, in order.
    pub arrivals: Vec<Arrival>,
    /// The groups on running nodes, for queries.
    pub replicas: BTreeMap<(NodeId, GroupId), Rc<dyn Replica>>,
    /// The replay results of entries first applied in this step, in each group's log order.
    pub played: Vec<Played>,
}
