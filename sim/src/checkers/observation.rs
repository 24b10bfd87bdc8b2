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

/// The current state of a running node.
#[derive(Debug, Clone, Default)]
pub struct NodeObservation {
    /// How many times the node has been started.
    pub life: u64,
    /// How many times the node has detected and recovered from the loss of its last log frame.
    pub forgot: u64,
    /// Its groups.
    pub groups: BTreeMap<GroupId, GroupView>,
    /// The last entry in the log of each of its groups, including those whose replica it has removed since it started.
    pub last: BTreeMap<GroupId, LogPosition>,
}

/// The world after a step of the simulation.
#[derive(Debug, Clone, Default)]
pub struct Observation {
    /// Simulated time.
    pub at: Duration,
    /// The running nodes.
    pub nodes: BTreeMap<NodeId, NodeObservation>,
    /// The entries applied in this step, in order per node.
    pub applied: Vec<AppliedEntry>,
    /// Digests of the resulting states.
    pub digests: Vec<StateDigest>,
    /// This step's RPC calls and replies, in order.
    pub happenings: Vec<Happening>,
    /// This step's HTTP requests and responses, and the provider's charges and refunds, in order.
    pub visits: Vec<visits::Event>,
    /// The events sent to sinks in this step, in order per sink.
    pub sent: Vec<Sent>,
    /// The messages that relays delivered in this step, in order.
    pub arrivals: Vec<Arrival>,
    /// The groups on running nodes, for queries.
    pub replicas: BTreeMap<(NodeId, GroupId), Rc<dyn Replica>>,
    /// The replay results of entries first applied in this step, in each group's log order.
    pub played: Vec<Played>,
}
