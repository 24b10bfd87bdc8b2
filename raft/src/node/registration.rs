//! Registers this node with the directory: that makes it a member of the cluster, and the controller gives it replicas.

use crate::config::NodeConfig;
use crate::peers::Peers;
use std::sync::Arc;
use std::time::Duration;
use tonic::Code;
use vestibule_cluster::{Cluster, GrpcCluster};
use vestibule_engine::{Directory, DirectoryCommand, Envelope, GroupId, NodeNumber, RegisterNode, Reply};

/// How long the directory may take to register this node before the next attempt.
const REGISTER_TIMEOUT: Duration = Duration::from_secs(5);

/// Registers this node with the directory, with its address and the incarnation of its data, unless it is registered
/// already. A node that knows no others waits to be added.
pub(super) async fn register(config: NodeConfig, peers: Arc<Peers>, cluster: Arc<GrpcCluster>) {
    let roster = peers.roster();
    let request = RegisterNode {
        node: NodeNumber(config.id),
        expected_version: None,
        address: config.address.clone(),
        incarnation: roster.incarnation(),
    };
    let envelope = Envelope { request: None, command: DirectoryCommand::RegisterNode(request) };
    let mut foreign = None;
    loop {
        let known = roster.all().get(&config.id).cloned().unwrap_or_default();
        let is_known = known.state.is_some();
        if is_known && known.address == config.address {
            return;
        }
        // A node that was added knows the others from their calls and from the directory.
        cluster.add_seeds(roster.members().into_values().map(|known| known.address));
        if is_known || is_same_cluster(&cluster, &config, &mut foreign).await {
            let registered =
                (&*cluster as &dyn Cluster).propose::<Directory>(GroupId::DIRECTORY, &envelope, REGISTER_TIMEOUT);
            match registered.await {
                Ok((Reply { result: Err(refusal), .. }, _)) => {
                    let id = config.id;
                    return roster.expel_self(format!(
                        "the metadata group refuses to register node {id} with this data: {refusal}"
                    ));
                }
                Ok(_) => return,
                Err(error) => tracing::info!(%error, "the metadata group has not registered this node yet"),
            }
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

/// Whether the nodes to register with belong to this node's cluster. If not, the reason is logged once.
async fn is_same_cluster(cluster: &GrpcCluster, config: &NodeConfig, foreign: &mut Option<String>) -> bool {
    let own = [Some(&config.address), config.peers.get(&config.id)];
    let own: Vec<&str> = own.into_iter().flatten().map(String::as_str).collect();
    if cluster.seeds().iter().all(|seed| own.contains(&seed.as_str())) {
        return true;
    }
    let theirs = match cluster.cluster_name(&own).await {
        Ok(theirs) if theirs == config.cluster => return true,
        Ok(theirs) => format!("they belong to the cluster {theirs:?}"),
        Err(status) if status.code() == Code::FailedPrecondition => status.message().to_owned(),
        Err(_) => return false,
    };
    if foreign.as_ref() != Some(&theirs) {
        let (node, ours) = (config.id, &config.cluster);
        tracing::error!(node, ours, theirs, "not joining: the configured nodes belong to another cluster");
        *foreign = Some(theirs);
    }
    false
}
