//! Recovers a planned group that cannot elect a leader, by writing a membership to the log of a stopped replica.

use crate::group::Group;
use crate::host::desired_placement::{read_desired_placement, read_group_plan};
use crate::host::replicas::Replicas;
use crate::types::{Membership, NodeId, encode_membership};
use crate::wal::{Ballot, EntryBody, LogPosition};
use openraft::async_runtime::WatchReceiver;
use openraft::impls::BasicNode;
use std::collections::BTreeMap;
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

/// Restarts the replica as its group's only voter.
///
/// This may discard committed entries, which is acceptable only because a planned group has no showtimes. The group
/// cannot split, because removed nodes are refused by all others.
pub(super) async fn continue_alone(replicas: Replicas, group: Arc<Group>) -> Result<(), String> {
    let change = async {
        let node = group.node;
        let last = group.log.last();
        tracing::warn!(
            event = "planned_group_recovered",
            node,
            group = %group.id,
            "a planned group has lost its other voters; it continues here"
        );
        let term = 1 + group.log.vote().map_or(0, |vote| vote.term).max(last.map_or(0, |last| last.term));
        group.log.save_vote(Ballot { term, node, committed: false }).await?;
        let position = LogPosition { term, node, index: last.map_or(0, |last| last.index + 1) };
        let address = replicas.shared.roster.address(node).unwrap_or_default();
        append_membership(&group, position, [(node, BasicNode::new(address))].into()).await
    };
    restart(&replicas, &group, change).await
}

/// Forms the group on a replica that voted for a node which failed before it sent the first entry.
///
/// openraft refuses to initialise a replica that has voted. This writes the same entry, and keeps the vote.
pub(super) async fn form_after_vote(
    replicas: Replicas,
    group: Arc<Group>,
    voters: BTreeMap<NodeId, BasicNode>,
) -> Result<(), String> {
    let change = async {
        match group.log.last() {
            // The replica accepted entries until it stopped.
            Some(_) => Ok(()),
            None => append_membership(&group, LogPosition { term: 0, node: group.node, index: 0 }, voters).await,
        }
    };
    restart(&replicas, &group, change).await
}

/// Runs `change` while the replica is stopped, unless another restart came first. A failure ends the node.
async fn restart(
    replicas: &Replicas,
    group: &Group,
    change: impl Future<Output = io::Result<()>>,
) -> Result<(), String> {
    let id = group.id;
    replicas.transitions.begin_if(id, || group.check_is_running())?;
    let restarted = async {
        // An empty replica stays listed, because the controller must see that it is forming the group.
        if group.log.last().is_some() {
            replicas.groups.remove(id);
        }
        group.announce_removal();
        group.shutdown().await.map_err(io::Error::other)?;
        change.await?;
        replicas.start_group(group.state.clone()).await.map_err(io::Error::other)
    };
    if let Err(error) = restarted.await {
        replicas.shared.fail.send_replace(Some(format!("{id} cannot be recovered: {error}")));
    }
    replicas.transitions.end(id);
    Ok(())
}

async fn append_membership(group: &Group, at: LogPosition, voters: BTreeMap<NodeId, BasicNode>) -> io::Result<()> {
    let membership = Membership::new(vec![voters.keys().copied().collect()], voters).map_err(io::Error::other)?;
    let (flushed, wait) = tokio::sync::oneshot::channel();
    let entry = (at, EntryBody::Membership(encode_membership(&membership)));
    group.log.append(vec![entry], Box::new(move |result| drop(flushed.send(result)))).await?;
    wait.await.map_err(io::Error::other)?
}
