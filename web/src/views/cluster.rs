//! The cluster status page for operators.

use super::{Moment, PageView};
use serde::Serialize;

/// The cluster status page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Cluster {
    /// When the state was read.
    pub at: Moment,
    /// Current problems, most urgent first.
    pub troubles: Vec<ClusterIssue>,
    /// The number of groups that are being moved to other nodes.
    pub moving: u64,
    /// The freezes that are in force.
    pub freezes: Vec<ClusterFreeze>,
    /// How many more nodes can fail, in the worst case, before a group loses quorum.
    pub spare: u64,
    /// All nodes, sorted by id.
    pub nodes: Vec<ClusterNode>,
    /// All groups, by id. Group 0 is the metadata group.
    pub groups: Vec<ClusterGroup>,
    /// The replication lag of the slowest replica, in log entries.
    pub lag: u64,
    /// The difference between the slowest and the fastest clock, in milliseconds.
    pub clocks_apart: u64,
    /// The write latency of the slowest disk, in microseconds.
    pub slowest_disk: u64,
    /// Whether the nodes accept changes from this gateway.
    pub may_change: bool,
    /// The node whose removal needs confirmation.
    pub to_remove: Option<u64>,
    /// The action that just succeeded.
    pub done: Option<NodeChange>,
    /// Why the last action was refused.
    pub refused: Option<ClusterRefusal>,
    /// Non-urgent recommendations.
    pub advice: Vec<String>,
    /// Recent leader and voter changes, newest first.
    pub moves: Vec<ClusterMove>,
}

impl PageView for Cluster {
    fn template(&self) -> &'static str {
        "cluster.html"
    }
}

/// A problem in the cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "trouble", rename_all = "snake_case")]
pub enum ClusterIssue {
    /// All nodes are unreachable.
    Nobody,
    /// Some nodes are unreachable.
    Silent {
        nodes: Vec<String>,
        /// The number of groups that have lost quorum and cannot accept commands.
        stuck: u64,
    },
    /// Some groups have no leader, although a quorum is reachable.
    NoLeader {
        groups: u64,
    },
    DiskFull {
        node: u64,
    },
    /// A disk is nearly full.
    DiskFills {
        node: u64,
        /// Disk usage, in percent.
        percent: u64,
    },
    /// A node has clock skew, so it leads no group.
    ClockOff {
        node: u64,
        /// The skew in milliseconds, positive if the node is ahead.
        ahead: i64,
    },
    /// The certificate of a node has expired, or should be renewed.
    CertificateEnds {
        node: u64,
        /// Days until expiry; 0 if expired.
        days: u64,
    },
    /// The CA certificate has expired, or should be renewed.
    AuthorityEnds {
        /// Days until expiry; 0 if expired.
        days: u64,
    },
    /// Nodes or gateways run different versions, so the cluster version (level) cannot advance.
    Versions,
    /// Why groups cannot be moved, as reported by the node that moves them.
    Obstacle {
        /// The reason, in English.
        what: String,
    },
    /// A node has too little memory for new data.
    MemoryShort {
        node: u64,
        /// Memory usage, in percent.
        percent: u64,
    },
    /// A node will soon have too little memory for new data.
    MemoryFills {
        node: u64,
        /// Memory usage, in percent.
        percent: u64,
    },
}

/// Around a large opening, nothing moves to or from the nodes of its group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ClusterFreeze {
    pub group: u32,
    pub nodes: Vec<String>,
    pub until: Moment,
}

/// A node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ClusterNode {
    pub id: u64,
    pub address: String,
    pub state: NodeState,
    /// The action that the page offers for this node.
    pub order: Option<NodeAction>,
    /// Whether the node can be removed now.
    pub may_go: bool,
    /// The node's statistics. `None` while it is unreachable.
    pub figures: Option<NodeStatsView>,
    pub zone: Option<String>,
    /// Set if the page can kill and restart the node, as in the demo.
    pub is_running: Option<bool>,
}

/// The statistics that a node reports.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct NodeStatsView {
    /// The number of groups that the node leads.
    pub leads: u64,
    /// The node's data, load and expected buyers, as a percentage of its fair share. `None` unless it is active.
    pub share_percent: Option<u64>,
    /// Whether that is more than balancing aims for.
    pub is_overloaded: bool,
    /// The memory in use, as a percentage of the node's limit.
    pub memory_percent: Option<u64>,
    /// Disk usage, if known.
    pub disk: Option<DiskRoom>,
    /// Clock skew relative to most other nodes, in milliseconds. Positive if ahead.
    pub clock: i64,
    pub version: String,
}

/// The space on a disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct DiskRoom {
    /// Disk usage, in percent.
    pub percent: u64,
    /// Free space in gigabytes.
    pub free: u64,
}

/// The state of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum NodeState {
    /// Healthy.
    Well,
    /// Unreachable.
    Silent,
    /// Reachable, but with a disk or clock problem.
    Unwell,
    /// The node's replicas are moving to other nodes.
    Draining {
        /// The number of replicas still on the node.
        left: u64,
    },
    /// All of the node's replicas have moved to other nodes.
    Drained,
    /// The node is being replaced in all its groups, and will then be removed.
    Leaving {
        /// The number of replicas still on the node.
        left: u64,
    },
}

/// An operator action on a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum NodeAction {
    /// Move the node's replicas to other nodes.
    Drain,
    /// Let the node host replicas again.
    Activate,
    Remove,
}

impl NodeAction {
    /// All variants.
    pub const ALL: [Self; 3] = [Self::Drain, Self::Activate, Self::Remove];

    /// The value that forms submit for this action.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Drain => "drain",
            Self::Activate => "activate",
            Self::Remove => "remove",
        }
    }

    /// The action that undoes this one.
    pub const fn back(self) -> Option<Self> {
        match self {
            Self::Drain => Some(Self::Activate),
            Self::Activate => Some(Self::Drain),
            Self::Remove => None,
        }
    }
}

/// The operator's most recent action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct NodeChange {
    /// The action taken. `None` for a rebalance.
    pub given: Option<NodeAction>,
    /// The action that undoes the change.
    pub back: Option<NodeAction>,
    pub node: u64,
}

/// Why an operator action was refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "refused", rename_all = "snake_case")]
pub enum ClusterRefusal {
    /// Too few active nodes would remain to host every group's replicas. The operator can force the action.
    TooFew {
        /// The refused action.
        order: NodeAction,
        node: u64,
        /// The number of active nodes that would be left.
        left: u64,
    },
    Other {
        /// The reason, in English.
        why: String,
    },
}

/// A group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ClusterGroup {
    pub id: u32,
    /// The memory that one replica takes. `None` without a leader.
    pub memory_mib: Option<u64>,
    /// Each node's role in the group, in node order.
    pub parts: Vec<GroupPart>,
}

/// The role of a node in a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(tag = "part", rename_all = "snake_case")]
pub enum GroupPart {
    /// No replica.
    None,
    /// The leader.
    Leads,
    /// A follower with little or no lag.
    Follows,
    /// A lagging follower.
    Behind {
        /// The lag, in log entries.
        entries: u64,
    },
    /// An unreachable replica.
    Silent,
}

/// A change of a group's leader or voters.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ClusterMove {
    pub at: Moment,
    pub change: String,
    pub reason: String,
}
