//! The state of the cluster, for operators.

use crate::time::Time;
use crate::words::{BalanceState, NodeState};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use utoipa::ToSchema;

/// The response to `GET /admin/cluster`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ClusterBody {
    pub at: Time,
    /// Whether the nodes accept changes from this gateway.
    pub may_change: bool,
    pub nodes: Vec<NodeBody>,
    pub groups: Vec<GroupBody>,
    /// Current problems in the cluster.
    pub troubles: Vec<String>,
    /// Reasons why the cluster version (level) cannot advance. Normal during an upgrade.
    pub outdated: Vec<String>,
    /// Omitted while the metadata group has no leader.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub balance: Option<ClusterBalanceBody>,
}

/// How well the shards are spread over the nodes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ClusterBalanceBody {
    /// `settled` if no permitted move would improve the balance. Otherwise replicas are `moving`, or will move once the
    /// nodes are stable (`waiting`) or a freeze ends (`frozen`).
    pub state: BalanceState,
    /// The shards that are too large for a better balance, the heaviest first. They need larger nodes.
    pub oversized_groups: Vec<u32>,
    pub freezes: Vec<FreezeBody>,
}

/// Around a large opening, no replica or leadership moves to or from the nodes of its shard.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct FreezeBody {
    pub group: u32,
    pub nodes: Vec<u64>,
    pub until: Time,
}

/// A node. Its status report is omitted while it is unreachable.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct NodeBody {
    pub id: u64,
    pub address: String,
    /// The state recorded in the metadata group: `active`, `draining` or `leaving`.
    pub state: NodeState,
    #[serde(flatten)]
    pub report: Option<ReportBody>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReportBody {
    /// The number of groups with a replica on this node. `leads` counts those that the node leads.
    pub groups: usize,
    pub leads: usize,
    pub version: String,
    /// The highest cluster version (level) that the node's binary supports.
    pub level_max: u32,
    pub clock_ahead_ms: i64,
    pub clock_is_wild: bool,
    pub disk_full: bool,
    /// `null` if unknown.
    pub disk_free_bytes: Option<u64>,
    pub disk_size_bytes: Option<u64>,
    pub log_sync_micros: u64,
    /// `null` if unknown.
    pub memory_used_bytes: Option<u64>,
    pub memory_limit_bytes: Option<u64>,
    /// Whether the node has too little memory for new venues, drafts and showtimes.
    pub memory_short: bool,
    /// The data, load and expected buyers on the node, as a percentage of what is fair for its memory limit. Omitted
    /// unless the node is active and the cluster has a `balance`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub share_percent: Option<u64>,
}

/// A Raft group. The leader's report is omitted while there is no leader.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct GroupBody {
    pub id: u32,
    /// The nodes that the group is assigned to. Empty while the metadata group is unavailable.
    pub wanted: Vec<u64>,
    pub leader: Option<u64>,
    #[serde(flatten)]
    pub led: Option<LedBody>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LedBody {
    pub term: u64,
    /// The group's active cluster version (level).
    pub level: u32,
    pub last_log_index: u64,
    pub voters: Vec<u64>,
    pub learners: Vec<u64>,
    /// The replication lag of the slowest follower, in log entries.
    pub lag: u64,
    pub followers: Vec<FollowerBody>,
    /// An estimate of the memory that one replica takes.
    #[serde(default)]
    pub memory_bytes: u64,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FollowerBody {
    pub node: u64,
    /// Replication lag, in log entries.
    pub lag: u64,
}

/// The state of a node as recorded in the metadata group.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct WantedNode {
    pub id: u64,
    pub address: String,
    pub state: NodeState,
}

/// The body of `POST /admin/nodes`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NodeInput {
    /// Node ids start at 1 and are never reused.
    #[schema(minimum = 1)]
    pub id: u64,
    /// The host and port that other nodes connect to.
    pub address: String,
}

/// The response to `POST /admin/rebalance`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RebalancedBody {
    /// The groups that will move to other nodes, two at a time, unless their size or load changes meanwhile.
    pub groups: Vec<MovedGroup>,
    /// Active nodes that get no replicas, because they are unreachable or unhealthy.
    pub left_out: BTreeSet<u64>,
}

/// A group that will move to other nodes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MovedGroup {
    pub id: u32,
    /// The target nodes.
    pub wanted: Vec<u64>,
}

/// The body of `POST /admin/groups/{id}/transfer`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TransferInput {
    /// The node to transfer leadership to.
    pub to: u64,
}

/// The result of a leadership transfer.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct TransferredBody {
    pub id: u32,
    /// The new leader.
    pub leader: u64,
}
