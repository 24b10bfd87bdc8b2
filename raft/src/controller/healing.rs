//! Rebuilds the replicas of dead nodes, and frees planned groups that have lost their quorum.

use super::view::{ObservedGroup, View};
use crate::types::NodeId;
use std::collections::BTreeSet;
use vestibule_cluster::placement::Voters;
use vestibule_engine::{GroupId, NodeState};

/// Whether the controller may act on dead nodes. If half are unreachable, the network is more likely at fault.
fn may_heal(view: &View) -> bool {
    let members = view.members();
    2 * members.iter().filter(|node| view.is_reachable(**node)).count() > members.len()
}

/// Swaps one dead voter each in groups that have a leader, so that at most `moves_max` groups are moving. A group keeps
/// its dead voter unless another node has room, so its number of voters never falls.
pub(super) fn replace_dead_voters(view: &View, wanted: &Voters, moves_max: usize) -> Voters {
    let mut changes = Voters::new();
    if !view.nodes.values().any(|node| node.is_dead) || !may_heal(view) {
        return changes;
    }
    let (active, mut open, mut wanted) = (view.active(), view.placement_candidates(), wanted.clone());
    open.retain(|node| !view.nodes[node].is_low_on_memory);
    let is_moving = |group: &&ObservedGroup| {
        group.leader_view.as_ref().is_some_and(|led| led.voters != group.desired_voters)
            && group.desired_voters.iter().all(|node| view.is_reachable(*node))
    };
    let room = moves_max.saturating_sub(view.groups.values().filter(is_moving).count());
    for (id, group) in view.groups.iter().filter(|(id, group)| group.leader_view.is_some() && !view.is_planned(**id)) {
        let mut voters = group.desired_voters.clone();
        let Some(dead) = voters.iter().copied().find(|node| view.is_dead(*node)) else { continue };
        voters.remove(&dead);
        if changes.len() < room
            && voters.is_subset(&active)
            && !open.is_subset(&voters)
            && let Some(substitute) = view.zones.substitute(&wanted, &open, &voters)
        {
            voters.insert(substitute);
            wanted.insert(*id, voters.clone());
            changes.insert(*id, voters);
        }
    }
    changes
}

/// Whether a planned group can never get a quorum from its desired voters, because too many are dead or being removed.
pub(super) fn is_lost(view: &View, id: GroupId) -> bool {
    let is_gone = |node: &&NodeId| {
        view.nodes.get(node).is_some_and(|it| it.is_dead || !it.is_reachable && it.state == NodeState::Leaving)
    };
    let group = view.groups.get(&id).filter(|group| view.is_planned(id) && group.leader_view.is_none());
    group.is_some_and(|it| {
        !it.desired_voters.is_empty() && 2 * it.desired_voters.iter().filter(is_gone).count() >= it.desired_voters.len()
    })
}

/// The dead nodes to remove, because they block a planned group and no group with showtimes needs them. Only their
/// removal ensures that the group is not formed twice.
pub(super) fn dead_blockers(view: &View) -> BTreeSet<NodeId> {
    let lost = view.groups.iter().filter(|(id, _)| is_lost(view, **id) && may_heal(view));
    let is_needed =
        |node: &NodeId| view.groups.iter().any(|(id, it)| !view.is_planned(*id) && it.desired_voters.contains(node));
    let voters: BTreeSet<NodeId> = lost.flat_map(|(_, group)| group.desired_voters.iter().copied()).collect();
    let is_blocker =
        |node: &NodeId| view.is_dead(*node) && view.nodes[node].state != NodeState::Leaving && !is_needed(node);
    voters.into_iter().filter(is_blocker).collect()
}

/// The node with the only replica of a planned group whose other voters were all removed.
pub(super) fn last_replica(view: &View, id: GroupId, group: &ObservedGroup) -> Option<NodeId> {
    let [(&host, voters)] = Vec::from_iter(&group.memberships)[..] else { return None };
    let is_removed = |node: &NodeId| view.nodes.get(node).is_some_and(|it| it.state == NodeState::Removed);
    let has_lost_the_others = voters.len() > 1 && voters.iter().all(|node| *node == host || is_removed(node));
    (view.is_planned(id) && has_lost_the_others).then_some(host)
}
