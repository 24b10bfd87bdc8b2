//! Forms the directory of a new cluster.

use crate::config::NodeConfig;
use crate::group::Groups;
use crate::host::vote_recovery::VoteRecovery;
use crate::types::NodeId;
use openraft::impls::BasicNode;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use vestibule_cluster::placement::first_voters;
use vestibule_engine::GroupId;

/// Bootstraps the directory of a new cluster. The first voter does so immediately; the other voters do so only as a
/// fallback. The controller forms all other groups.
pub(super) async fn form_directory(config: NodeConfig, groups: Arc<Groups>, unsettled: Arc<VoteRecovery>) {
    let members: BTreeSet<NodeId> = config.peers.keys().copied().collect();
    let voters = first_voters(GroupId::DIRECTORY, &members);
    let Some(rank) = voters.iter().position(|node| *node == config.id) else { return };
    // Concurrent bootstraps are safe, because all nodes write the same first entry.
    let wait = config.timing.election_max * 3 * u32::try_from(rank).unwrap_or(u32::MAX);
    tokio::time::sleep(wait).await;
    // A directory that waits for a checkpoint was formed long ago.
    let Ok(directory) = groups.get(GroupId::DIRECTORY) else { return };
    // If the end of the log was truncated, the directory may have been formed in that part.
    while !unsettled.may_campaign(&directory) {
        tokio::time::sleep(config.timing.heartbeat).await;
    }
    if !matches!(directory.raft.is_initialized().await, Ok(false)) {
        return;
    }
    let members: BTreeMap<NodeId, BasicNode> =
        voters.iter().filter_map(|node| Some((*node, BasicNode::new(config.peers.get(node)?)))).collect();
    if let Err(error) = directory.raft.initialize(members).await {
        tracing::info!(
            event = "metadata_group_formed_elsewhere",
            %error,
            "the metadata group was formed by another node"
        );
    }
}
