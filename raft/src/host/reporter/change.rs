//! The changes that the reporter detects, and their log lines.

use crate::types::NodeId;
use vestibule_cluster::unreached::Unreached;
use vestibule_proto::v1::MemoryState;

/// A change in what a node sees of itself and its cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Change {
    Started(Summary),
    StartedDegraded(Summary),
    StartedIsolated(Summary),
    AwaitingOperator,
    Joining { addresses: String },
    PeerJoined { peer: NodeId, address: String },
    PeerUnreachable { peer: NodeId, address: String, error: Unreached },
    PeerReachable { peer: NodeId, address: String },
    QuorumLost(Summary),
    QuorumRestored(Summary),
    NewLeaders { leaders: String },
    Leaderless { groups: String },
    LeadersRestored,
    DiskSlow { disk: String, sync_ms: u64 },
    DiskFast { disk: String, sync_ms: u64 },
    Memory { state: MemoryState, used_mib: u64, limit_mib: u64 },
}

/// Counts of the cluster's nodes, including this one, and of the groups here.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Summary {
    pub(super) reachable: usize,
    pub(super) nodes: usize,
    pub(super) groups: usize,
    pub(super) leaderless: usize,
    pub(super) awaiting_checkpoint: u64,
    /// The address and error of each unreachable node.
    pub(super) errors: String,
}

impl Change {
    pub(super) fn log(self, node: NodeId) {
        match self {
            Self::Started(Summary { nodes, groups, .. }) => {
                tracing::info!(event = "node_started", node, nodes, groups, "the node is up");
            }
            Self::StartedDegraded(Summary { reachable, nodes, groups, leaderless, awaiting_checkpoint, errors }) => {
                tracing::warn!(
                    event = "node_started_degraded",
                    node,
                    reachable,
                    nodes,
                    groups,
                    leaderless,
                    awaiting_checkpoint,
                    errors,
                    "the node is up but some nodes or groups are unavailable"
                );
            }
            Self::StartedIsolated(Summary { nodes, errors, .. }) => {
                tracing::error!(
                    event = "node_started_isolated",
                    node,
                    nodes,
                    errors,
                    "the node is up but reaches none of the others"
                );
            }
            Self::AwaitingOperator => {
                tracing::warn!(
                    event = "node_awaiting_operator",
                    node,
                    "the node knows of no other node, and waits for `vestibule ctl add-node`"
                );
            }
            Self::Joining { addresses } => {
                tracing::warn!(event = "node_joining", node, addresses, "the node has not joined yet");
            }
            Self::PeerJoined { peer, address } => {
                tracing::info!(event = "peer_joined", node, peer, address, "a peer has joined");
            }
            Self::PeerUnreachable { peer, address, error } => {
                tracing::warn!(event = "peer_unreachable", node, peer, address, %error, "a peer is unreachable");
            }
            Self::PeerReachable { peer, address } => {
                tracing::info!(event = "peer_reachable", node, peer, address, "a peer is reachable again");
            }
            Self::QuorumLost(Summary { reachable, nodes, groups, leaderless, .. }) => {
                tracing::error!(
                    event = "quorum_lost",
                    node,
                    reachable,
                    nodes,
                    groups,
                    leaderless,
                    "quorum lost: requests that need a leader fail until more nodes are back"
                );
            }
            Self::QuorumRestored(Summary { reachable, nodes, .. }) => {
                tracing::info!(event = "quorum_restored", node, reachable, nodes, "quorum restored");
            }
            Self::NewLeaders { leaders } => tracing::info!(event = "leaders_changed", node, leaders, "new leaders"),
            Self::Leaderless { groups } => {
                tracing::error!(
                    event = "groups_leaderless",
                    node,
                    groups,
                    "no leader for 5 s: most replicas are down, or cannot reach each other"
                );
            }
            Self::LeadersRestored => {
                tracing::info!(event = "leaders_restored", node, "all groups here have a leader again");
            }
            Self::DiskSlow { disk, sync_ms } => {
                tracing::warn!(
                    event = "disk_slow",
                    node,
                    disk,
                    sync_ms,
                    "the disk is slow: writes are delayed, and other nodes take over leadership where possible"
                );
            }
            Self::DiskFast { disk, sync_ms } => {
                tracing::info!(event = "disk_speed_restored", node, disk, sync_ms, "the disk is fast enough again");
            }
            Self::Memory { state, used_mib, limit_mib } => log_memory(node, state, used_mib, limit_mib),
        }
    }
}

fn log_memory(node: NodeId, state: MemoryState, used_mib: u64, limit_mib: u64) {
    match state {
        MemoryState::Enough => {
            tracing::info!(event = "memory_restored", node, used_mib, limit_mib, "there is enough memory again");
        }
        MemoryState::Scarce => {
            tracing::warn!(
                event = "memory_running_low",
                node,
                used_mib,
                limit_mib,
                "memory is running low: at 80%, the cluster accepts no new venues, drafts and performances"
            );
        }
        MemoryState::Short => {
            tracing::error!(
                event = "memory_low",
                node,
                used_mib,
                limit_mib,
                "memory is low: the cluster accepts no new venues, drafts and performances; running sales continue"
            );
        }
        MemoryState::Spent => {
            tracing::error!(
                event = "memory_critical",
                node,
                used_mib,
                limit_mib,
                "memory is critical: this node gives up its leaderships, and the cluster accepts no new performances"
            );
        }
    }
}
