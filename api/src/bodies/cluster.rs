//! The state of the cluster, for operators.

use crate::time::Time;
use crate::words::NodeState;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use utoipa::ToSchema;
use vestibule_engine::NodeRecord;

/// The answer to `GET /admin/cluster`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ClusterBody {
    pub at: Time,
    /// Whether the nodes accept changes from this gateway.
    pub may_change: bool,
    pub nodes: Vec<NodeBody>,
    pub groups: Vec<GroupBody>,
    /// What is wrong in the cluster.
    pub troubles: Vec<String>,
    /// What keeps the cluster on an older level. Normal during an upgrade.
    pub outdated: Vec<String>,
}

/// A node. Its own report is left out while it does not answer.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct NodeBody {
    pub id: u64,
    pub address: String,
    /// Its state in the directory: `active`, `draining` or `leaving`.
    #[schema(value_type = NodeState)]
    pub state: String,
    #[serde(flatten)]
    pub report: Option<ReportBody>,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReportBody {
    /// The groups of which it has a replica, and how many of them it leads.
    pub groups: usize,
    pub leads: usize,
    pub version: String,
    /// The newest level that its program supports.
    pub level_max: u32,
    pub clock_ahead_ms: i64,
    pub clock_is_wild: bool,
    pub disk_full: bool,
    /// `None` if the node does not know it.
    pub disk_free_bytes: Option<u64>,
    pub disk_size_bytes: Option<u64>,
    pub log_sync_micros: u64,
    /// `None` if the node does not know it.
    pub memory_used_bytes: Option<u64>,
    pub memory_limit_bytes: Option<u64>,
    /// Whether it has too little memory for new venues, drafts and shows.
    pub memory_short: bool,
}

/// A group. The report of its leader is left out while it has none.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct GroupBody {
    pub id: u32,
    /// The nodes on which the directory places it; empty while the directory does not answer.
    pub wanted: Vec<u64>,
    pub leader: Option<u64>,
    #[serde(flatten)]
    pub led: Option<LedBody>,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LedBody {
    pub term: u64,
    /// The level that it follows.
    pub level: u32,
    pub last_log_index: u64,
    pub voters: Vec<u64>,
    pub learners: Vec<u64>,
    /// How many entries the slowest follower lacks.
    pub lag: u64,
    pub followers: Vec<FollowerBody>,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FollowerBody {
    pub node: u64,
    /// How many entries it lacks.
    pub lag: u64,
}

/// The state of a node in the directory.
#[derive(Debug, Serialize, ToSchema)]
pub struct WantedNode {
    pub id: u64,
    pub address: String,
    #[schema(value_type = NodeState)]
    pub state: &'static str,
}

impl From<NodeRecord> for WantedNode {
    fn from(record: NodeRecord) -> Self {
        Self { id: record.node.0, state: record.state.as_str(), address: record.address }
    }
}

/// The body of `POST /admin/nodes`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NodeInput {
    /// Nodes are numbered from 1. A number never comes back.
    #[schema(minimum = 1)]
    pub id: u64,
    /// Where the other nodes reach it: host and port.
    pub address: String,
}

/// The answer to `POST /admin/rebalance`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RebalancedBody {
    /// The groups that move.
    pub groups: Vec<MovedGroup>,
    /// Active nodes that get no group.
    pub left_out: BTreeSet<u64>,
}

/// A group that moves.
#[derive(Debug, Serialize, ToSchema)]
pub struct MovedGroup {
    pub id: u32,
    /// The nodes that it is to be on.
    pub wanted: Vec<u64>,
}

/// The body of `POST /admin/groups/{id}/transfer`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TransferInput {
    /// The node that is to lead.
    pub to: u64,
}

/// The answer to it.
#[derive(Debug, Serialize, ToSchema)]
pub struct TransferredBody {
    pub id: u32,
    /// The node that leads it now.
    pub leader: u64,
}
