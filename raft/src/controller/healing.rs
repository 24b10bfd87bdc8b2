//! Rebuilds the replicas of dead nodes, cancels moves to failing nodes, and frees planned groups that have lost their quorum.

use super::view::{ObservedGroup, ObservedNode, View};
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
pub(super) fn replace_dead_voters(view: &View, moves_max: usize) -> Voters {
    let mut changes = Voters::new();
    if !view.nodes.values().any(|node| node.is_dead) || !may_heal(view) {
        return changes;
    }
    let active = view.active();
    let mut planner = view.planner();
    let room = moves_max.saturating_sub(view.moving_groups().filter(|group| !view.is_move_frozen(group)).count());
    for (id, group) in view.groups.iter().filter(|(id, group)| group.leader_view.is_some() && !view.is_planned(**id)) {
        let mut voters = group.desired_voters.clone();
        let Some(dead) = voters.iter().copied().find(|node| view.is_dead(*node)) else { continue };
        voters.remove(&dead);
        if changes.len() < room
            && voters.is_subset(&active)
            && let Some(substitute) = planner.substitute(*id, &voters, |node| !node.is_low_on_memory)
        {
            voters.insert(substitute);
            planner.place(*id, voters.clone());
            changes.insert(*id, voters);
        }
    }
    changes
}

/// Cancels the moves whose new voter is silent or has a full disk, if the group is as well off where it is. Such a move
/// might never end, and would keep others from starting. Receiving a replica can slow or stall a node, so slowness is no
/// reason, and silence only once it has lasted for the delay of balancing.
pub(super) fn cancel_moves(view: &View) -> Voters {
    let active = view.active();
    let stays_silent = |node: &ObservedNode| view.may_balance && !node.is_reachable && !node.is_heard;
    let is_failing = |node: &NodeId| view.nodes.get(node).is_some_and(|it| it.is_disk_full || stays_silent(it));
    let cancel = |(id, group): (&GroupId, &ObservedGroup)| {
        let led = group.leader_view.as_ref()?;
        let is_well =
            |node: &NodeId| active.contains(node) && !view.is_unhealthy(*node) && group.hosts.get(node) == Some(&true);
        let may_stay = led.is_committed
            && !led.is_joint
            && !view.is_planned(*id)
            && led.voters.len() == group.desired_voters.len()
            && led.voters.iter().all(is_well);
        (may_stay && group.desired_voters.difference(&led.voters).any(is_failing)).then(|| (*id, led.voters.clone()))
    };
    view.groups.iter().filter_map(cancel).collect()
}

/// The voters of a leaderless planned group that can never give it a quorum, because too many are dead or removed.
fn lost_voters(view: &View, id: GroupId) -> Option<&BTreeSet<NodeId>> {
    let is_gone = |node: &&NodeId| {
        let is_retired = |state| matches!(state, NodeState::Leaving | NodeState::Removed);
        view.nodes.get(node).is_some_and(|it| it.is_dead || !it.is_reachable && is_retired(it.state))
    };
    let group = view.groups.get(&id).filter(|group| view.is_planned(id) && group.leader_view.is_none())?;
    let mut sets = group.memberships.values().chain([&group.desired_voters]);
    sets.find(|voters| !voters.is_empty() && 2 * voters.iter().filter(is_gone).count() >= voters.len())
}

/// Whether a group's placement may change. A group keeps its first one until it is formed, unless it cannot be formed
/// there. With another placement, its formation waits for every node, and one may never return.
pub(super) fn may_move(view: &View, id: GroupId) -> bool {
    let Some(group) = view.groups.get(&id).filter(|it| it.leader_view.is_none() && it.version <= 1) else {
        return true;
    };
    if view.is_planned(id) {
        return lost_voters(view, id).is_some();
    }
    // One of the cluster's first groups is formed only with all its voters, including those that are leaving.
    let active = view.active();
    group.hosts.values().any(|is_formed| *is_formed)
        || group.desired_voters.iter().any(|node| !active.contains(node) && !view.is_reachable(*node))
}

/// The dead nodes to remove, because they block a planned group and no working group needs them. Only their removal
/// ensures that the group is not formed twice.
pub(super) fn dead_blockers(view: &View) -> BTreeSet<NodeId> {
    let blocks = |node: &NodeId| {
        view.groups.iter().any(|(id, group)| {
            let awaits_all = view.is_planned(*id) && group.version > 1 && group.memberships.is_empty();
            awaits_all || lost_voters(view, *id).is_some_and(|voters| voters.contains(node))
        })
    };
    let is_needed =
        |node: &NodeId| view.groups.iter().any(|(id, it)| !view.is_planned(*id) && it.desired_voters.contains(node));
    let dead = view.nodes.iter().filter(|(_, it)| it.is_dead && it.state != NodeState::Leaving).map(|(node, _)| *node);
    dead.filter(|node| may_heal(view) && blocks(node) && !is_needed(node)).collect()
}

/// The node with the only replica of a planned group whose other voters were all removed.
pub(super) fn last_replica(view: &View, id: GroupId, group: &ObservedGroup) -> Option<NodeId> {
    let [(&host, voters)] = Vec::from_iter(&group.memberships)[..] else { return None };
    let is_removed = |node: &NodeId| view.nodes.get(node).is_some_and(|it| it.state == NodeState::Removed);
    let has_lost_the_others = voters.len() > 1 && voters.iter().all(|node| *node == host || is_removed(node));
    (view.is_planned(id) && has_lost_the_others).then_some(host)
}
