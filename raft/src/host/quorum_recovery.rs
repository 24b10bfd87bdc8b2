//! Recovers a planned group whose other voters were removed, by making its last replica the only voter.
//!
//! This may discard committed entries, which is acceptable only because a planned group has no showtimes. The group
//! cannot split, because removed nodes are refused by all others.

use crate::group::Group;
use crate::host::desired_placement::{read_desired_placement, read_group_plan};
use crate::host::replicas::Replicas;
use crate::types::{Membership, NodeId, encode_membership};
use crate::wal::{Ballot, EntryBody, LogPosition};
use openraft::async_runtime::WatchReceiver;
use openraft::impls::BasicNode;
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;
use vestibule_engine::{GroupId, NodeState};

/// Whether this replica is the last of a planned group, according to the directory here.
pub(super) fn is_last_replica(replicas: &Replicas, group: &Group) -> bool {
    let Ok(directory) = replicas.groups.get(GroupId::DIRECTORY) else { return false };
    let nodes = read_desired_placement(&directory.state).nodes;
    let is_removed = |node: &NodeId| nodes.iter().any(|it| it.node.0 == *node && it.state == NodeState::Removed);
    let membership = group.raft.metrics().borrow_watched().membership_config.clone();
    let others: Vec<NodeId> =
        membership.membership().nodes().map(|(node, _)| *node).filter(|it| *it != group.node).collect();
    // The plan is read last, so that an activation that preceded the removals is seen.
    !others.is_empty() && others.iter().all(is_removed) && group.id.0 > read_group_plan(&directory.state).count
}

/// Restarts the replica as its group's only voter. A failure ends the node, because the replica has stopped.
pub(super) async fn continue_alone(replicas: Replicas, group: Arc<Group>) {
    let id = group.id;
    if !replicas.transitions.begin(id) {
        return;
    }
    tracing::warn!(
        event = "planned_group_recovered",
        node = group.node,
        group = %id,
        "a planned group has lost its other voters; it continues here"
    );
    replicas.groups.remove(id);
    group.announce_removal();
    let restarted = async {
        group.shutdown().await.map_err(io::Error::other)?;
        append_membership(&group, replicas.shared.roster.address(group.node).unwrap_or_default()).await?;
        replicas.start_group(group.state.clone()).await.map_err(io::Error::other)
    };
    if let Err(error) = restarted.await {
        replicas.shared.fail.send_replace(Some(format!("{id} cannot be recovered: {error}")));
    }
    replicas.transitions.end(id);
}

async fn append_membership(group: &Group, address: String) -> io::Result<()> {
    let (node, last) = (group.node, group.log.last());
    let term = 1 + group.log.vote().map_or(0, |vote| vote.term).max(last.map_or(0, |last| last.term));
    let nodes = BTreeMap::from([(node, BasicNode::new(address))]);
    let membership = Membership::new(vec![BTreeSet::from([node])], nodes).map_err(io::Error::other)?;
    group.log.save_vote(Ballot { term, node, committed: false }).await?;
    let position = LogPosition { term, node, index: last.map_or(0, |last| last.index + 1) };
    let (flushed, wait) = tokio::sync::oneshot::channel();
    let entry = (position, EntryBody::Membership(encode_membership(&membership)));
    group.log.append(vec![entry], Box::new(move |result| drop(flushed.send(result)))).await?;
    wait.await.map_err(io::Error::other)?
}
