//! The page for operators.

use super::Moment;
use serde::Serialize;

/// The cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Cluster {
    /// When the state was read.
    pub at: Moment,
    /// What is wrong, the most urgent first.
    pub troubles: Vec<ClusterIssue>,
    /// The number of groups that are being moved to other nodes.
    pub moving: u64,
    /// How many more nodes can fail, whichever they are, before a group loses its majority.
    pub spare: u64,
    /// All nodes, by number.
    pub nodes: Vec<ClusterNode>,
    /// All groups, by number. 0 is the directory.
    pub groups: Vec<ClusterGroup>,
    /// How many entries the slowest replica lacks.
    pub lag: u64,
    /// The difference between the slowest and the fastest clock, in milliseconds.
    pub clocks_apart: u64,
    /// How long the slowest disk takes for a write, in microseconds.
    pub slowest_disk: u64,
    /// Whether the nodes accept changes from this gateway.
    pub may_change: bool,
    /// The node whose removal needs confirmation.
    pub to_remove: Option<u64>,
    /// What was just done with a node.
    pub done: Option<NodeChange>,
    /// Why the last form changed nothing.
    pub refused: Option<ClusterRefusal>,
}

/// A problem in the cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "trouble", rename_all = "snake_case")]
pub enum ClusterIssue {
    /// No node answers.
    Nobody,
    /// Some nodes do not answer.
    Silent {
        /// Their numbers.
        nodes: Vec<String>,
        /// Groups that have lost their majority, and cannot take commands.
        stuck: u64,
    },
    /// Groups have no leader, although a majority of their nodes answers.
    NoLeader {
        /// How many.
        groups: u64,
    },
    /// A disk is full.
    DiskFull {
        /// Whose.
        node: u64,
    },
    /// A disk is nearly full.
    DiskFills {
        /// Whose.
        node: u64,
        /// Its use, in percent.
        percent: u64,
    },
    /// A clock is wrong, so its node leads no group.
    ClockOff {
        /// Whose.
        node: u64,
        /// By how many milliseconds it is ahead.
        ahead: i64,
    },
    /// The certificate of a node has expired, or should be renewed.
    CertificateEnds {
        /// Whose.
        node: u64,
        /// For how many days it is valid; 0 if it has expired.
        days: u64,
    },
    /// The same for the authority that nodes trust.
    AuthorityEnds {
        /// For how many days it is valid; 0 if it has expired.
        days: u64,
    },
    /// Nodes or gateways have different versions, which keeps the cluster on the older level.
    Versions,
    /// Why groups cannot be moved, as reported by the node that moves them.
    Obstacle {
        /// In English.
        what: String,
    },
    /// A node has too little memory for something new.
    MemoryShort {
        /// Which.
        node: u64,
        /// What it uses of its memory, in percent.
        percent: u64,
    },
    /// A node will soon have too little memory for something new.
    MemoryFills {
        /// Which.
        node: u64,
        /// What it uses of its memory, in percent.
        percent: u64,
    },
}

/// A node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ClusterNode {
    /// Its number.
    pub id: u64,
    /// Its address.
    pub address: String,
    /// Its state.
    pub state: NodeState,
    /// The order that the page offers for it.
    pub order: Option<NodeAction>,
    /// Whether it may be removed now.
    pub may_go: bool,
    /// Its own report; `None` while it does not answer.
    pub figures: Option<NodeStatsView>,
}

/// The report of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct NodeStatsView {
    /// Groups that it leads.
    pub leads: u64,
    /// Its disk, if the node knows it.
    pub disk: Option<DiskRoom>,
    /// By how many milliseconds its clock is ahead of most others.
    pub clock: i64,
    /// The version of its program.
    pub version: String,
}

/// The space on a disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct DiskRoom {
    /// Its use, in percent.
    pub percent: u64,
    /// Free space in gigabytes.
    pub free: u64,
}

/// The state of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum NodeState {
    /// All is well.
    Well,
    /// It does not answer.
    Silent,
    /// It answers, but its disk or clock has a problem.
    Unwell,
    /// Its groups are being moved away.
    Draining {
        /// The groups of which it still has a replica.
        left: u64,
    },
    /// All its groups have been moved away.
    Drained,
    /// It is being replaced in all its groups, and will then be removed.
    Leaving {
        /// The groups of which it still has a replica.
        left: u64,
    },
}

/// An order that an operator can give for a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum NodeAction {
    /// Move its groups away.
    Drain,
    /// Let it take groups again.
    Activate,
    /// Remove it for good, which cannot be undone.
    Remove,
}

impl NodeAction {
    /// All of them.
    pub const ALL: [Self; 3] = [Self::Drain, Self::Activate, Self::Remove];

    /// The name in forms.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Drain => "drain",
            Self::Activate => "activate",
            Self::Remove => "remove",
        }
    }

    /// The order that undoes this one.
    pub const fn back(self) -> Option<Self> {
        match self {
            Self::Drain => Some(Self::Activate),
            Self::Activate => Some(Self::Drain),
            Self::Remove => None,
        }
    }
}

/// The last change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct NodeChange {
    /// The order that was given; `None` if groups were rebalanced.
    pub given: Option<NodeAction>,
    /// The order that undoes it.
    pub back: Option<NodeAction>,
    /// The node.
    pub node: u64,
}

/// Why a form changed nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "refused", rename_all = "snake_case")]
pub enum ClusterRefusal {
    /// Too few active nodes would be left to hold all replicas of each group. The operator can insist.
    TooFew {
        /// The order that was given.
        order: NodeAction,
        /// The node.
        node: u64,
        /// The number of active nodes that would be left.
        left: u64,
    },
    /// Any other reason.
    Other {
        /// In English.
        why: String,
    },
}

/// A group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ClusterGroup {
    /// Its number.
    pub id: u32,
    /// The role of each node in it, in the order of the nodes.
    pub parts: Vec<GroupPart>,
}

/// The role of a node in a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(tag = "part", rename_all = "snake_case")]
pub enum GroupPart {
    /// It has no replica.
    None,
    /// It leads.
    Leads,
    /// It follows, and lacks few entries or none.
    Follows,
    /// It follows, and lacks many entries.
    Behind {
        /// How many entries it lacks.
        entries: u64,
    },
    /// It has a replica, but does not answer.
    Silent,
}
