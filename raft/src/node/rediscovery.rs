//! Finds peers that have changed their addresses, through the configured seeds.
//!
//! A node normally registers its new address in the metadata group. That needs a leader, and so fails if all nodes have moved.

use crate::config::NodeConfig;
use crate::group::Groups;
use crate::peers::Peers;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::GrpcCluster;
use vestibule_cluster::admin::Nodes;
use vestibule_engine::GroupId;

const INTERVAL: Duration = Duration::from_secs(2);

pub(super) async fn find_moved_peers(
    config: NodeConfig,
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    cluster: Arc<GrpcCluster>,
) {
    let seeds: BTreeSet<String> = config.peers.values().chain(&config.join).cloned().collect();
    loop {
        tokio::time::sleep(INTERVAL).await;
        if !groups.get(GroupId::DIRECTORY).is_ok_and(|it| !it.has_leader(config.timing.leader_timeout())) {
            continue;
        }
        let calls: Vec<_> = seeds.iter().map(|seed| cluster.describe(seed, INTERVAL)).collect();
        for found in futures::future::join_all(calls).await.into_iter().flatten() {
            if found.cluster == config.cluster
                && let Ok(incarnation) = u128::from_str_radix(&found.incarnation, 16)
                && peers.roster().record_move(found.node, incarnation, &found.address)
            {
                tracing::info!(
                    event = "peer_moved",
                    peer = found.node,
                    address = found.address,
                    "a peer was found at a new address"
                );
            }
        }
    }
}
