//! Explains the controller's moves to operators.

use super::decide::Step;
use super::leaders::{busy_cost, leader_loads, rivals_led};
use super::view::View;
use crate::types::NodeId;
use std::collections::BTreeSet;
use vestibule_engine::{GroupId, NodeState};

/// Describes a move and its reason. `None` if the step changes neither leader nor voters.
pub(super) fn explain(view: &View, step: &Step) -> Option<(String, String)> {
    match step {
        &Step::Transfer { group, leader, to } => Some((
            format!("node {to} takes the lead of {group} from node {leader}"),
            explain_transfer(view, group, leader, to)?,
        )),
        Step::SetVoters { group, voters, .. } if !voters.is_empty() => explain_voter_change(view, *group, voters),
        _ => None,
    }
}

/// The reason for a move, if the node is dead, or is being drained or removed.
fn explain_node_state(view: &View, id: NodeId) -> Option<String> {
    let node = view.nodes.get(&id)?;
    match node.state {
        NodeState::Active if node.is_dead => Some(format!("node {id} is dead")),
        NodeState::Active => None,
        NodeState::Draining => Some(format!("node {id} is being drained")),
        NodeState::Leaving | NodeState::Removed => Some(format!("node {id} is being removed")),
    }
}

fn explain_transfer(view: &View, id: GroupId, from: NodeId, to: NodeId) -> Option<String> {
    let group = view.groups.get(&id)?;
    let burdens = leader_loads(view);
    let had = burdens.get(&from)?;
    let has = burdens.get(&to)?;
    let leads_kept = || {
        view.groups.values().any(|it| it.is_reserved && it.leader_view.as_ref().is_some_and(|led| led.leader == from))
    };
    Some(explain_node_state(view, from).unwrap_or_else(|| match busy_cost(group) {
        _ if view.is_unhealthy(from) => format!("node {from} has trouble with its disk, network, clock or certificate"),
        _ if !group.desired_voters.contains(&from) => format!("node {from} leaves the group"),
        _ if rivals_led(view, group, from) > rivals_led(view, group, to) => {
            format!("node {from} leads another large sale that opens at about the same time")
        }
        Some(_) if leads_kept() => {
            format!("node {from} leads a group reserved for a high-demand sale, and another busy or reserved group")
        }
        Some(_) => format!(
            "the busy groups of node {from} cost {} % of a core, those of node {to} {} %",
            had.cost / 10_000,
            has.cost / 10_000
        ),
        None => format!("node {from} led {} groups, and node {to} led {}", had.groups, has.groups),
    }))
}

fn explain_voter_change(view: &View, id: GroupId, voters: &BTreeSet<NodeId>) -> Option<(String, String)> {
    let before = &view.groups.get(&id)?.leader_view.as_ref()?.voters;
    let removed = before.difference(voters).next().copied();
    let added = voters.difference(before).next().copied();
    let what = match (removed, added) {
        (Some(removed), Some(added)) => format!("{id} moves from node {removed} to node {added}"),
        (Some(removed), None) => format!("{id} leaves node {removed}"),
        (None, added) => format!("{id} gets a replica on node {}", added?),
    };
    let wanted = &view.groups[&id].desired_voters;
    let why = before.difference(wanted).find_map(|node| explain_node_state(view, *node)).unwrap_or_else(|| match () {
        () if before.len() < wanted.len() => "it had too few replicas".to_owned(),
        () if view.zones.count(wanted) > view.zones.count(before) => "it had two replicas in one zone".to_owned(),
        () => explain_balancing(view, id, before.difference(wanted).next().copied()),
    });
    Some((what, why))
}

/// The reason why balancing takes a group from a node.
fn explain_balancing(view: &View, id: GroupId, from: Option<NodeId>) -> String {
    let Some(from) = from else { return "its placement was changed".to_owned() };
    let is_there = |rival| view.groups.get(rival).is_some_and(|rival| rival.desired_voters.contains(&from));
    if view.nodes.get(&from).is_some_and(|node| node.is_low_on_memory) {
        format!("node {from} is low on memory")
    } else if view.groups[&id].rivals.iter().any(is_there) {
        format!("node {from} has another large sale that opens at about the same time")
    } else {
        format!("node {from} carried more than its share")
    }
}
