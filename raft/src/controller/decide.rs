//! Decides the controller's next steps, as a pure function of the cluster view.
//!
//! ```text
//! desired, no replica ──add learner──▶ learner ──caught up──▶ voter (joint change, also removes an unwanted voter)
//! unwanted leader ──transfer──▶ voter ──change──▶ not a member ──drop──▶ no replica
//! ```
//!
//! At most [`MOVES_MAX`] groups change their membership at a time, one step each. A freeze defers the changes that
//! involve the nodes of a large opening.

use super::healing;
use super::leaders::next_transfer;
use super::view::{LeaderView, ObservedGroup, View};
use crate::types::NodeId;
use std::collections::BTreeSet;
use vestibule_cluster::placement::{self, Voters};
use vestibule_engine::{GroupId, LEVEL_SERVED_MIN, Level, NodeState};
use vestibule_proto::v1;

/// The maximum number of groups that may change their members at the same time.
pub(super) const MOVES_MAX: usize = 2;

/// A step of the controller.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Step {
    /// Set the placement of a group in the directory.
    Place { group: GroupId, voters: BTreeSet<NodeId>, expected: u64 },
    /// Have a node form a group.
    Form { group: GroupId, on: NodeId, voters: BTreeSet<NodeId>, placement: u64 },
    /// Add a node to a group.
    AddLearner { group: GroupId, leader: NodeId, node: NodeId, seen: v1::LogId },
    /// Change the voters. An empty set finishes a change that was started before.
    SetVoters { group: GroupId, leader: NodeId, voters: BTreeSet<NodeId>, seen: v1::LogId },
    /// Remove a node from a group.
    RemoveLearner { group: GroupId, leader: NodeId, node: NodeId, seen: v1::LogId },
    /// Transfer the leadership.
    Transfer { group: GroupId, leader: NodeId, to: NodeId },
    /// Have a node remove its replica of a group.
    Drop { group: GroupId, on: NodeId, seen: v1::LogId },
    /// Mark a dead node as leaving in the directory.
    Retire { node: NodeId, expected: u64 },
    /// Mark a node as removed in the directory.
    Remove { node: NodeId, expected: u64 },
    /// Raise a group to a newer level.
    Raise { group: GroupId, to: Level },
    /// Activate planned groups, so that showtimes can be assigned to them.
    ActivateGroups { from: u32, to: u32 },
}

impl std::fmt::Display for Step {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let list = |nodes: &BTreeSet<NodeId>| nodes.iter().map(NodeId::to_string).collect::<Vec<_>>().join(",");
        match self {
            Self::Place { group, voters, .. } => write!(out, "place {group} on nodes {}", list(voters)),
            Self::Form { group, voters, .. } => write!(out, "form {group} on nodes {}", list(voters)),
            Self::AddLearner { group, node, .. } => write!(out, "add node {node} to {group}"),
            Self::SetVoters { group, voters, .. } if voters.is_empty() => {
                write!(out, "finish the membership change of {group}")
            }
            Self::SetVoters { group, voters, .. } => write!(out, "let nodes {} vote in {group}", list(voters)),
            Self::RemoveLearner { group, node, .. } => write!(out, "take node {node} out of {group}"),
            Self::Transfer { group, to, .. } => write!(out, "let node {to} lead {group}"),
            Self::Drop { group, on, .. } => write!(out, "drop the replica of {group} on node {on}"),
            Self::Retire { node, .. } => {
                write!(out, "begin to remove node {node}, which is dead and blocks a new group")
            }
            Self::Remove { node, .. } => write!(out, "remove node {node}"),
            Self::Raise { group, to } => write!(out, "raise {group} to level {to}"),
            Self::ActivateGroups { to, .. } => write!(out, "give showtimes to {to} groups"),
        }
    }
}

/// The next steps, and the reasons why other steps must wait.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Decision {
    pub(crate) steps: Vec<Step>,
    pub(crate) obstacles: Vec<String>,
    /// What the moves that are under way wait for. That is normal, unless it lasts.
    pub(crate) under_way: Vec<String>,
}

/// Decides on the next steps. `may_place` says whether groups without a placement may get one now.
pub(crate) fn decide(view: &View, may_place: bool) -> Decision {
    let mut decision = Decision::default();
    plan_placements(view, may_place, &mut decision);
    let mut moving = 0;
    for (id, group) in &view.groups {
        if group.desired_voters.is_empty() {
            continue;
        }
        let Some(led) = &group.leader_view else {
            plan_formation(view, *id, group, &mut decision);
            continue;
        };
        if moving < MOVES_MAX || *id == GroupId::DIRECTORY {
            match next_move(view, *id, group, led) {
                NextMove::Settled => {}
                NextMove::Step(step) if is_frozen(view, *id, group, &step) => continue,
                NextMove::Step(step) => {
                    moving += 1;
                    decision.steps.push(step);
                    continue;
                }
                NextMove::InProgress(reason) => {
                    moving += 1;
                    decision.under_way.push(reason);
                    continue;
                }
                // A blocked group does not count as moving, so other groups can move meanwhile.
                NextMove::Blocked(reason) => {
                    decision.obstacles.push(reason);
                    continue;
                }
            }
        }
        drop_orphaned_replicas(view, *id, group, led, &mut decision);
    }
    // Removing a replica does not involve the leader, and can keep failing for a long time.
    if decision.steps.iter().all(|step| matches!(step, Step::Drop { .. })) {
        decision.steps.extend(next_transfer(view).map(|(group, leader, to)| Step::Transfer { group, leader, to }));
    }
    decision.steps.extend(plan_group_activation(view));
    plan_node_removals(view, &mut decision);
    plan_level_upgrades(view, &mut decision);
    decision
}

fn plan_placements(view: &View, may_place: bool, decision: &mut Decision) {
    let active = view.active();
    if active.is_empty() {
        return;
    }
    let mut planner = view.planner();
    let open = view.placement_candidates();
    let mut changes = Voters::new();
    if may_place {
        for (id, group) in view.groups.iter().filter(|(_, group)| group.desired_voters.is_empty()) {
            // An existing group, such as the new directory, stays on those of its nodes that are registered.
            let there = group.leader_view.as_ref().map(|led| led.voters.clone());
            if there.is_none() && open.len() < placement::replicas(active.len()) {
                decision.obstacles.push(format!("{id} is waiting for reachable nodes with free disk space"));
                continue;
            }
            // A restored group has its data on its first voters, which may not have answered yet.
            let is_new = view.is_planned(*id) || !view.zones.is_empty() && group.hosts.is_empty() && open == active;
            let voters = there.unwrap_or_else(|| match is_new {
                true => planner.new_voters(*id),
                false => placement::first_voters(*id, &open),
            });
            planner.place(*id, voters.clone());
            changes.insert(*id, voters);
        }
    }
    let mut moved = planner.repair();
    moved.retain(|id, _| healing::may_move(view, *id));
    if moved.is_empty() && changes.is_empty() {
        moved = healing::replace_dead_voters(view, MOVES_MAX);
        moved.extend(healing::cancel_moves(view));
    }
    if moved.is_empty() && changes.is_empty() {
        moved = planner.spread();
        let must_wait = |id: &GroupId, voters: &BTreeSet<NodeId>| {
            let before = &view.groups[id].desired_voters;
            voters.union(before).any(|node| view.is_frozen(*node))
                || voters.difference(before).any(|node| view.is_unhealthy(*node))
        };
        moved.retain(|id, voters| !view.is_planned(*id) && healing::may_move(view, *id) && !must_wait(id, voters));
    }
    changes.extend(moved);
    for (id, group) in &view.groups {
        let next = changes.get(id).unwrap_or(&group.desired_voters);
        for node in next.difference(&active) {
            decision.obstacles.push(format!("no other node can take {id} over from node {node}"));
        }
    }
    decision.steps.extend(
        changes.into_iter().filter(|(_, voters)| voters.is_subset(&active)).map(|(group, voters)| Step::Place {
            group,
            voters,
            expected: view.groups[&group].version,
        }),
    );
}

/// Forms a new group once all its voters are ready. A planned group tolerates an unreachable minority, because forming
/// it twice with the same voters is harmless.
fn plan_formation(view: &View, id: GroupId, group: &ObservedGroup, decision: &mut Decision) {
    // A replica may have voted for a node that failed before it sent the first entry.
    let is_pristine =
        if view.is_planned(id) { group.memberships.is_empty() } else { !group.hosts.values().any(|it| *it) };
    let awaited: Vec<NodeId> =
        group.desired_voters.iter().copied().filter(|node| view.is_reachable(*node) || !view.is_planned(id)).collect();
    let are_ready = 2 * awaited.len() > group.desired_voters.len()
        && awaited.iter().all(|node| view.is_reachable(*node) && group.hosts.contains_key(node));
    let form = |on| Step::Form { group: id, on, voters: group.desired_voters.clone(), placement: group.version };
    let unformed: Vec<NodeId> = awaited.iter().copied().filter(|node| group.hosts.get(node) != Some(&true)).collect();
    // A replica that has voted must restart to form the group, so the others are preferred.
    let candidates = if unformed.is_empty() { awaited } else { unformed };
    if let Some(on) = healing::last_replica(view, id, group) {
        decision.steps.push(form(on));
    } else if id == GroupId::DIRECTORY || !is_pristine {
        decision.obstacles.push(format!("{id} has no leader that is reachable"));
    } else if !are_ready {
        decision.obstacles.push(format!("{id} waits for its nodes to be ready to form it"));
    } else if let Some(node) = may_have_formed(view, group) {
        decision
            .obstacles
            .push(format!("{id} was placed on other nodes before: it waits until node {node} knows the new placement"));
    } else {
        decision.steps.push(form(candidates[id.0 as usize % candidates.len()]));
    }
}

/// Finds a node that could form, or have formed, the group under an earlier placement, because the node is unreachable
/// or has not applied the current placement.
fn may_have_formed(view: &View, group: &ObservedGroup) -> Option<NodeId> {
    let is_first = group.version <= 1;
    view.members().into_iter().find(|node| !is_first && !view.nodes[node].is_current)
}

enum NextMove {
    Settled,
    Step(Step),
    /// A change is in progress.
    InProgress(String),
    /// No step can help now. Something else must change first.
    Blocked(String),
}

fn next_move(view: &View, id: GroupId, group: &ObservedGroup, led: &LeaderView) -> NextMove {
    let mut members: BTreeSet<NodeId> = group.desired_voters.clone();
    if id == GroupId::DIRECTORY {
        // Every node has a replica of the directory.
        members.extend(view.members());
    }
    let missing = members.iter().copied().filter(|node| !led.voters.contains(node) && !led.learners.contains(node));
    let (full, missing): (BTreeSet<NodeId>, BTreeSet<NodeId>) = missing.partition(|node| view.is_disk_full(*node));
    let next = change_members(view, id, group, led, &members, missing.first().copied());
    match (&next, full.first()) {
        // Take all other steps first.
        (NextMove::Settled | NextMove::Blocked(_), Some(node)) => {
            NextMove::Blocked(format!("{id} waits for room on the disk of node {node}"))
        }
        _ => next,
    }
}

/// The next step towards `members`. `missing` is a node that can be added.
fn change_members(
    view: &View,
    id: GroupId,
    group: &ObservedGroup,
    led: &LeaderView,
    members: &BTreeSet<NodeId>,
    missing: Option<NodeId>,
) -> NextMove {
    let leader = led.leader;
    let seen = led.membership;
    let step = |voters: BTreeSet<NodeId>| NextMove::Step(Step::SetVoters { group: id, leader, voters, seen });
    if led.is_joint {
        // Only finish the current change, and do not start another.
        return step(BTreeSet::new());
    }
    if !led.is_committed {
        return NextMove::InProgress(format!("{id} waits until its new members are committed"));
    }
    // Without a quorum of working voters the group could never change its voters again. A node that lost its data still
    // responds until it detects the loss, but has no replica.
    let can_vote = |node: &&NodeId| view.is_reachable(**node) && group.hosts.get(node) == Some(&true);
    let set = |voters: BTreeSet<NodeId>| match voters.iter().filter(can_vote).count() {
        answering if answering > voters.len() / 2 => step(voters),
        _ => NextMove::Blocked(format!("{id} would have too few reachable voters for a quorum")),
    };
    if let Some(node) = missing.filter(|node| view.nodes.contains_key(node)) {
        return NextMove::Step(Step::AddLearner { group: id, leader, node, seen });
    }
    if let Some(node) = led.learners.iter().find(|node| !members.contains(node)) {
        return NextMove::Step(Step::RemoveLearner { group: id, leader, node: *node, seen });
    }
    let arriving: Vec<NodeId> = group.desired_voters.difference(&led.voters).copied().collect();
    // Remove unreachable voters first, and the leader last.
    let mut leaving: Vec<NodeId> = led.voters.difference(&group.desired_voters).copied().collect();
    leaving.sort_by_key(|node| (*node == leader, view.is_reachable(*node), *node));
    if arriving.is_empty() && leaving.is_empty() {
        return NextMove::Settled;
    }
    let ready = arriving.iter().find(|node| can_vote(node) && led.has_caught_up(**node));
    if !arriving.is_empty() && ready.is_none() {
        let reason = format!("{id} waits for {} to catch up", format_nodes(&arriving));
        let is_under_way = arriving.iter().any(|node| view.is_reachable(*node) && led.learners.contains(node));
        return if is_under_way { NextMove::InProgress(reason) } else { NextMove::Blocked(reason) };
    }
    let mut voters = led.voters.clone();
    if let Some(node) = ready {
        voters.insert(*node);
    }
    if let Some(node) = leaving.first() {
        if *node == leader {
            let heirs = led.voters.intersection(&group.desired_voters);
            let heirs = heirs.filter(|heir| can_vote(heir) && led.has_caught_up(**heir));
            return match heirs.min_by_key(|heir| view.is_frozen(**heir)) {
                // A freeze protects all heirs, so first add the new voter, which can then take over.
                Some(heir) if view.is_frozen(*heir) && ready.is_some_and(|node| !view.is_frozen(*node)) => set(voters),
                Some(heir) => NextMove::Step(Step::Transfer { group: id, leader, to: *heir }),
                // The leader is the only voter that is wanted, so first add the new one.
                None if ready.is_some() => set(voters),
                None => NextMove::Blocked(format!("{id} waits for a voter that can take over from node {leader}")),
            };
        }
        voters.remove(node);
    }
    set(voters)
}

fn format_nodes(nodes: &[NodeId]) -> String {
    let names: Vec<String> = nodes.iter().map(|node| format!("node {node}")).collect();
    names.join(", ")
}

/// Removes the replicas on nodes that are no longer members.
fn drop_orphaned_replicas(view: &View, id: GroupId, group: &ObservedGroup, led: &LeaderView, decision: &mut Decision) {
    let is_settled = led.is_committed && !led.is_joint && led.voters == group.desired_voters;
    if id == GroupId::DIRECTORY || !is_settled {
        return;
    }
    for node in view.orphans(group) {
        if view.is_disk_full(node) {
            // Deleting a checkpoint writes to the store, which a full disk cannot take.
            decision
                .obstacles
                .push(format!("{id} waits for room on the disk of node {node}, which must remove its replica"));
        } else {
            decision.steps.push(Step::Drop { group: id, on: node, seen: led.membership });
        }
    }
}

/// Whether a freeze delays this step.
fn is_frozen(view: &View, id: GroupId, group: &ObservedGroup, step: &Step) -> bool {
    // A joining node gains a replica of the directory, and a leaving node loses it.
    let is_joining = id == GroupId::DIRECTORY && matches!(step, Step::AddLearner { .. } | Step::RemoveLearner { .. });
    view.is_move_frozen(group) && !is_joining
}

/// Activates planned groups in order, stopping at the first that is not formed or not at the directory's level.
fn plan_group_activation(view: &View) -> Option<Step> {
    let level = view.groups.get(&GroupId::DIRECTORY)?.leader_view.as_ref()?.level;
    let is_formed =
        |group: &ObservedGroup| group.leader_view.as_ref().is_some_and(|led| led.level >= level && led.has_history);
    let planned = view.groups.iter().filter(|(id, _)| view.is_planned(**id));
    let (last, _) = planned.take_while(|(_, group)| is_formed(group)).last()?;
    Some(Step::ActivateGroups { from: view.group_count, to: last.0 })
}

/// Marks leaving nodes as removed once no group needs them.
fn plan_node_removals(view: &View, decision: &mut Decision) {
    let retire = |node| Step::Retire { node, expected: view.nodes[&node].version };
    decision.steps.extend(healing::dead_blockers(view).into_iter().map(retire));
    for (id, node) in view.nodes.iter().filter(|(_, node)| node.state == NodeState::Leaving) {
        let is_needed = view.groups.iter().any(|(group_id, group)| {
            // A planned group that was placed again waits for the removal of its former voters.
            if view.is_planned(*group_id) && group.version > 1 && group.leader_view.is_none() && !node.is_reachable {
                return group.desired_voters.contains(id);
            }
            group.desired_voters.contains(id)
                // Without a leader, the members of the group are not known.
                || (!group.desired_voters.is_empty()
                    && group.leader_view.as_ref().is_none_or(|led| led.voters.contains(id) || led.is_joint || !led.is_committed))
        });
        if !is_needed {
            decision.steps.push(Step::Remove { node: *id, expected: node.version });
        }
    }
}

/// Raises groups to the newest level that all nodes and clients support. The directory goes first, because nodes that
/// join later must support its level.
///
/// Nothing sells below [`LEVEL_SERVED_MIN`], so that raise waits for no hold, no client and no silent node.
fn plan_level_upgrades(view: &View, decision: &mut Decision) {
    let directory = view.leader_view(GroupId::DIRECTORY).map_or(1, |directory| directory.level);
    if directory < LEVEL_SERVED_MIN
        && let Some((node, _)) = view.nodes.iter().find(|(_, node)| node.is_outdated)
    {
        decision.obstacles.push(format!("node {node} runs a release that is too old for a rolling upgrade: stop it"));
        return;
    }
    let supported = view.level_max().unwrap_or_default().max(LEVEL_SERVED_MIN);
    for &group in view.groups.keys() {
        let to = match group {
            GroupId::DIRECTORY => supported,
            _ if directory < LEVEL_SERVED_MIN => continue,
            // Every node, even one that is unreachable now, has shown that it supports the directory's level.
            _ if view.is_planned(group) => directory,
            _ => supported.min(directory),
        };
        if let Some(led) = view.leader_view(group).filter(|led| led.level < to || !led.has_history) {
            decision.steps.push(Step::Raise { group, to: to.max(led.level) });
        }
    }
}

#[cfg(test)]
mod tests;
