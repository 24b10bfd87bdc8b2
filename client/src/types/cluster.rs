//! The nodes and groups of a cluster, and the health of a gateway.

use serde::Deserialize;
use time::OffsetDateTime;

/// The nodes and groups of a cluster, and what is wrong with them.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ClusterStatus {
    /// When they were asked.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Whether the nodes accept changes from this gateway.
    pub may_change: bool,
    /// The nodes.
    pub nodes: Vec<NodeStatus>,
    /// The groups.
    pub groups: Vec<GroupStatus>,
    /// What is wrong, for people.
    pub troubles: Vec<String>,
    /// What keeps the cluster on an older level. Normal during an upgrade.
    pub outdated: Vec<String>,
}

/// A node as the directory knows it.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Node {
    /// Its number.
    pub id: u64,
    /// Where the other nodes reach it: host and port.
    pub address: String,
    /// What is wanted of it.
    pub state: NodeState,
}

/// What is wanted of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum NodeState {
    /// It takes groups.
    Active,
    /// Its groups move to other nodes. It may take groups again later.
    Draining,
    /// Its groups move to other nodes, and then it is removed.
    Leaving,
    /// It is removed for good.
    Removed,
    /// One that this client does not know.
    #[serde(other)]
    Unknown,
}

/// A node with its own report, which is `None` while it does not answer.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NodeStatus {
    /// The node.
    #[serde(flatten)]
    pub node: Node,
    /// Of how many groups it has a replica.
    pub groups: Option<u64>,
    /// How many of them it leads.
    pub leads: Option<u64>,
    /// The version of its program.
    pub version: Option<String>,
    /// The newest level that its program supports.
    pub level_max: Option<u32>,
    /// How far its clock is ahead.
    pub clock_ahead_ms: Option<i64>,
    /// Whether its clock is too far off to stamp commands.
    pub clock_is_wild: Option<bool>,
    /// Whether its disk is full.
    pub disk_full: Option<bool>,
    /// Free space on its disk, if it knows.
    pub disk_free_bytes: Option<u64>,
    /// The size of its disk, if it knows.
    pub disk_size_bytes: Option<u64>,
    /// How long a sync of its log takes.
    pub log_sync_micros: Option<u64>,
    /// The memory that it uses, if it knows.
    pub memory_used_bytes: Option<u64>,
    /// The memory that it may use, if it knows.
    pub memory_limit_bytes: Option<u64>,
    /// Whether it has too little memory for new venues, drafts and shows.
    pub memory_short: Option<bool>,
}

/// A group with the report of its leader, which is `None` or empty while it has no leader.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct GroupStatus {
    /// Its number.
    pub id: u32,
    /// The nodes on which the directory places it; empty while the directory does not answer.
    pub wanted: Vec<u64>,
    /// The node that leads it.
    pub leader: Option<u64>,
    /// The term of the leader.
    pub term: Option<u64>,
    /// The level that it follows.
    pub level: Option<u32>,
    /// The last entry of the leader's log.
    pub last_log_index: Option<u64>,
    /// The nodes that vote.
    #[serde(default)]
    pub voters: Vec<u64>,
    /// The nodes that only receive.
    #[serde(default)]
    pub learners: Vec<u64>,
    /// How many entries the slowest follower lacks.
    pub lag: Option<u64>,
    /// Its followers.
    #[serde(default)]
    pub followers: Vec<Follower>,
}

/// A follower in a group.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Follower {
    /// Its node.
    pub node: u64,
    /// How many entries it lacks.
    pub lag: u64,
}

/// What moves when groups are spread evenly.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Rebalancing {
    /// The groups that move.
    pub groups: Vec<MovedGroup>,
    /// Active nodes that get no group.
    pub left_out: Vec<u64>,
}

/// A group that moves.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct MovedGroup {
    /// Its number.
    pub id: u32,
    /// The nodes that it is to be on.
    pub wanted: Vec<u64>,
}

/// Who leads a group.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct GroupLeader {
    /// The number of the group.
    pub id: u32,
    /// The node that leads it.
    pub leader: u64,
}

/// The health of a gateway.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Health {
    /// What it can do.
    pub status: HealthStatus,
    /// The nodes that it cannot reach.
    #[serde(default)]
    pub unreached_nodes: Vec<u64>,
}

/// What a gateway can do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum HealthStatus {
    /// It runs.
    Live,
    /// It can serve requests.
    Ready,
    /// It has no fault of its own.
    Serving,
    /// One that this client does not know.
    #[serde(other)]
    Unknown,
}
