//! Registers this node with the directory: that makes it a member of the cluster, and the controller gives it replicas.

use crate::config::NodeConfig;
use crate::expulsion::Expulsion;
use crate::group::Groups;
use crate::host::desired_placement::read_node_names;
use crate::peers::Peers;
use std::sync::Arc;
use std::time::Duration;
use tonic::Code;
use vestibule_cluster::{Cluster, GrpcCluster};
use vestibule_engine::{
    Directory, DirectoryCommand, Envelope, GroupId, LEVEL_SERVED_MIN, NodeNumber, NodeState, Refusal,
    RegisterNamedNode, RegisterNode, Reply,
};

/// How long the directory may take to register this node before the next attempt.
const REGISTER_TIMEOUT: Duration = Duration::from_secs(5);
/// How often a named node checks that it still holds its name.
const NAME_INTERVAL: Duration = Duration::from_millis(500);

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
                    let is_outdated = matches!(refusal, Refusal::OutOfBounds { .. });
                    let kind = if is_outdated { Expulsion::Outdated } else { Expulsion::WrongData };
                    return roster.expel_self(
                        kind,
                        format!(
                            "the metadata group refuses to register node {id} with this data: {}",
                            match refusal {
                                Refusal::AlreadyExists =>
                                    "the id was removed or belongs to other data; use a new id".to_owned(),
                                other => other.to_string(),
                            }
                        ),
                    );
                }
                Ok(_) => return,
                Err(error) => {
                    tracing::info!(
                        event = "registration_delayed",
                        %error,
                        "the metadata group has not registered this node yet"
                    )
                }
            }
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

/// Registers the name of a node that got its id without one. Also takes the name back from a successor that is gone,
/// as after a volume was mounted too late.
pub(super) async fn keep_name(
    name: String,
    address: String,
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    cluster: Arc<GrpcCluster>,
) {
    let roster = peers.roster();
    let id = peers.roster().own_id();
    let request =
        RegisterNamedNode { node: NodeNumber(id), name: name.clone(), address, incarnation: roster.incarnation() };
    let envelope = Envelope { request: None, command: DirectoryCommand::RegisterNamedNode(request) };
    let mut is_named = false;
    loop {
        tokio::time::sleep(NAME_INTERVAL).await;
        let members = roster.members();
        let state = members.get(&id).and_then(|own| own.state);
        let directory = groups.get(GroupId::DIRECTORY).ok().filter(|it| it.state.progress().level >= LEVEL_SERVED_MIN);
        let Some(directory) = directory.filter(|_| state.is_some()) else { continue };
        is_named = is_named || read_node_names(&directory.state).contains_key(&id);
        drop(directory);
        let rival = members.iter().find(|(node, it)| {
            **node != id && it.name.as_ref() == Some(&name) && it.state.is_some_and(|it| it != NodeState::Leaving)
        });
        let is_due = match rival {
            Some((rival, _)) => {
                (!is_named || state == Some(NodeState::Leaving)) && peers.status(*rival).await.is_none()
            }
            None => !is_named,
        };
        if is_due {
            let client: &dyn Cluster = &*cluster;
            let result = client.propose::<Directory>(GroupId::DIRECTORY, &envelope, REGISTER_TIMEOUT).await;
            match result.map(|(reply, _)| reply.result) {
                Ok(Ok(_)) => tracing::info!(event = "node_name_registered", name, "this node holds its name"),
                Ok(Err(refusal)) => {
                    tracing::info!(event = "node_name_refused", name, %refusal, "this node's name was refused")
                }
                Err(error) => {
                    tracing::info!(event = "node_name_delayed", name, %error, "this node's name is not registered yet")
                }
            }
        }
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
        let node = config.id;
        let ours = &config.cluster;
        tracing::error!(
            event = "foreign_cluster_refused",
            node,
            ours,
            theirs,
            "not joining: the configured nodes belong to another cluster"
        );
        *foreign = Some(theirs);
    }
    false
}
