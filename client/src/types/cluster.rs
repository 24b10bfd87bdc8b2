//! The nodes and groups of a cluster, and the health of a gateway.

use serde::Deserialize;
use time::OffsetDateTime;

/// A cluster's nodes, groups and current problems.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ClusterStatus {
    /// When the status was collected.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Whether the nodes accept changes from this gateway.
    pub may_change: bool,
    /// The nodes.
    pub nodes: Vec<NodeStatus>,
    /// The groups.
    pub groups: Vec<GroupStatus>,
    /// Human-readable descriptions of current problems.
    pub troubles: Vec<String>,
    /// Reasons why the cluster version (level) cannot advance. Normal during an upgrade.
    pub outdated: Vec<String>,
}

/// A node as recorded in the metadata group.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Node {
    /// The node id.
    pub id: u64,
    /// The host and port that other nodes connect to.
    pub address: String,
    /// The desired state.
    pub state: NodeState,
}

/// The desired state of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum NodeState {
    /// The node can host replicas.
    Active,
    /// The node's replicas move to other nodes. It can be reactivated later.
    Draining,
    /// The node's replicas move to other nodes, and then it is removed.
    Leaving,
    /// Permanently removed.
    Removed,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}

/// A node with its status report. The report's fields are `None` while the node is unreachable.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NodeStatus {
    /// The node.
    #[serde(flatten)]
    pub node: Node,
    /// The number of groups with a replica on this node.
    pub groups: Option<u64>,
    /// The number of groups that the node leads.
    pub leads: Option<u64>,
    /// The version of the node's binary.
    pub version: Option<String>,
    /// The highest cluster version (level) that the binary supports.
    pub level_max: Option<u32>,
    /// The clock skew, positive if the node is ahead.
    pub clock_ahead_ms: Option<i64>,
    /// Whether the clock skew is too large for the node to timestamp commands.
    pub clock_is_wild: Option<bool>,
    /// Whether the node's disk is full.
    pub disk_full: Option<bool>,
    /// Free disk space, if known.
    pub disk_free_bytes: Option<u64>,
    /// The disk size, if known.
    pub disk_size_bytes: Option<u64>,
    /// The latency of a log sync.
    pub log_sync_micros: Option<u64>,
    /// Memory in use, if known.
    pub memory_used_bytes: Option<u64>,
    /// The memory limit, if known.
    pub memory_limit_bytes: Option<u64>,
    /// Whether the node has too little memory for new venues, drafts and showtimes.
    pub memory_short: Option<bool>,
}

/// A Raft group with its leader's report. The report's fields are `None` or empty while there is no leader.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct GroupStatus {
    /// The group id.
    pub id: u32,
    /// The nodes that the group is assigned to. Empty while the metadata group is unavailable.
    pub wanted: Vec<u64>,
    /// The leader's node id.
    pub leader: Option<u64>,
    /// The term of the leader.
    pub term: Option<u64>,
    /// The group's active cluster version (level).
    pub level: Option<u32>,
    /// The last entry of the leader's log.
    pub last_log_index: Option<u64>,
    /// The nodes that vote.
    #[serde(default)]
    pub voters: Vec<u64>,
    /// The non-voting replicas.
    #[serde(default)]
    pub learners: Vec<u64>,
    /// The replication lag of the slowest follower, in log entries.
    pub lag: Option<u64>,
    /// Its followers.
    #[serde(default)]
    pub followers: Vec<Follower>,
}

/// A follower in a group.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Follower {
    /// The follower's node id.
    pub node: u64,
    /// Replication lag, in log entries.
    pub lag: u64,
}

/// The moves planned by a rebalance.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Rebalancing {
    /// The groups that will move to other nodes.
    pub groups: Vec<MovedGroup>,
    /// Active nodes that are not assigned any group.
    pub left_out: Vec<u64>,
}

/// A group that will move to other nodes.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct MovedGroup {
    /// The group id.
    pub id: u32,
    /// The target nodes.
    pub wanted: Vec<u64>,
}

/// The leader of a group.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct GroupLeader {
    /// The group id.
    pub id: u32,
    /// The leader's node id.
    pub leader: u64,
}

/// The health of a gateway.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Health {
    /// The health check that passed.
    pub status: HealthStatus,
    /// The nodes that the gateway cannot reach.
    #[serde(default)]
    pub unreached_nodes: Vec<u64>,
}

/// The health status of a gateway.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum HealthStatus {
    /// The process is running.
    Live,
    /// The gateway can serve requests.
    Ready,
    /// The gateway itself is healthy, regardless of the cluster.
    Serving,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}
