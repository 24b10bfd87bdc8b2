//! Balancing: decides which replicas the planner may move now, and reports the balance to operators.

use super::decide::{MOVES_MAX, Step};
use super::view::{ObservedGroup, View};
use crate::types::NodeId;
use vestibule_cluster::placement::Pinned;
use vestibule_engine::GroupId;
use vestibule_proto::v1::{self, BalanceState};

/// The placements that improve the balance now, and its state.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Balancing {
    pub(super) steps: Vec<Step>,
    pub(super) state: BalanceState,
}

/// Plans the next moves. At most [`MOVES_MAX`] groups are on their way at a time, so that each move is planned with
/// fresh measurements, and a repair never waits behind a long plan.
pub(super) fn plan(view: &View) -> Balancing {
    let state_only = |state| Balancing { steps: Vec::new(), state };
    let (held, moving): (Vec<_>, Vec<_>) = view.moving_groups().partition(|group| view.is_move_frozen(group));
    let is_busy = !moving.is_empty() || view.groups.values().any(|group| view.orphans(group).next().is_some());
    let mut planner = view.planner();
    let mut pinned = never_moved(view);
    if !planner.can_improve(&pinned) {
        return state_only(match () {
            () if is_busy => BalanceState::Moving,
            () if !held.is_empty() => BalanceState::Frozen,
            () => BalanceState::Settled,
        });
    }

    pinned.groups.extend(view.groups.iter().filter(|(_, group)| !is_at_rest(view, group)).map(|(id, _)| *id));
    pinned.nodes.extend(view.nodes.iter().filter(|(_, node)| node.is_on_probation).map(|(id, _)| *id));
    let unfrozen = pinned.clone();
    pinned.nodes.extend(view.freezes.iter().flat_map(|freeze| &freeze.nodes));
    // A group's leader sends the new replica its data.
    let is_led_from_freeze =
        |group: &ObservedGroup| group.leader_view.as_ref().is_some_and(|led| view.is_frozen(led.leader));
    pinned.groups.extend(view.groups.iter().filter(|(_, group)| is_led_from_freeze(group)).map(|(id, _)| *id));

    let room = if view.may_balance { MOVES_MAX.saturating_sub(moving.len()) } else { 0 };
    let moves = planner.next_moves(pinned.clone(), room);
    let placement = planner.placement();
    let place = |group: GroupId| Step::Place {
        group,
        voters: placement[&group].clone(),
        expected: view.groups[&group].version,
    };
    let state = match () {
        () if is_busy || !moves.is_empty() => BalanceState::Moving,
        () if planner.can_improve(&pinned) => BalanceState::Waiting,
        () if !held.is_empty() || planner.can_improve(&unfrozen) => BalanceState::Frozen,
        () => BalanceState::Waiting,
    };
    Balancing { steps: moves.iter().map(|it| place(it.group)).collect(), state }
}

/// Every node has a replica of the directory anyway, and a planned group must keep its first placement.
fn never_moved(view: &View) -> Pinned {
    let groups = view.groups.keys().copied().filter(|id| *id == GroupId::DIRECTORY || view.is_planned(*id));
    Pinned { groups: groups.collect(), nodes: left_out(view).collect() }
}

/// The active nodes that balancing leaves alone, because a move to an unhealthy node might never end. One that has more
/// than its share still gives replicas away, since overload may be what ails it.
pub(super) fn left_out(view: &View) -> impl Iterator<Item = NodeId> {
    let shares = view.planner().shares();
    let may_give =
        move |node: NodeId| !view.is_disk_full(node) && shares.iter().any(|it| it.node == node && it.weight > it.share);
    view.active().into_iter().filter(move |node| view.is_unhealthy(*node) && !may_give(*node))
}

/// Whether a group's last move is complete, and each of its voters has a replica that could stand in for another.
fn is_at_rest(view: &View, group: &ObservedGroup) -> bool {
    group.leader_view.as_ref().is_some_and(|led| {
        led.voters == group.desired_voters
            && led.learners.is_empty()
            && led.is_committed
            && !led.is_joint
            && led.voters.iter().all(|voter| group.hosts.get(voter) == Some(&true))
            && view.orphans(group).next().is_none()
    })
}

/// Where the groups that still have to move will end up, if no weight changes.
pub(super) fn forecast(view: &View) -> Vec<v1::PlannedPlacement> {
    let mut planner = view.planner();
    planner.repair();
    while !planner.spread().is_empty() {}
    planner.settle(&never_moved(view));
    let planned = planner.placement().into_iter().filter_map(|(id, voters)| {
        let group = &view.groups[&id];
        let current = group.leader_view.as_ref().map_or(&group.desired_voters, |led| &led.voters);
        (voters != *current).then(|| v1::PlannedPlacement { group: id.0, voters: voters.into_iter().collect() })
    });
    planned.collect()
}

/// The balance as operators see it.
pub(super) fn report(view: &View, state: BalanceState) -> v1::Balance {
    let planner = view.planner();
    let oversized = if state == BalanceState::Settled { planner.oversized() } else { Vec::new() };
    let weight = |id: GroupId| {
        let group = &view.groups[&id];
        v1::GroupWeight { group: id.0, weight: group.weight, memory_bytes: group.memory }
    };
    let shares = planner.shares().into_iter();
    let freezes = view.freezes.iter();
    v1::Balance {
        state: state.into(),
        nodes: shares.map(|it| v1::NodeShare { node: it.node, weight: it.weight, share: it.share }).collect(),
        oversized: oversized.into_iter().map(weight).collect(),
        freezes: freezes
            .map(|it| v1::Freeze { group: it.group.0, nodes: it.nodes.iter().copied().collect(), until: it.until.0 })
            .collect(),
        clashes: view.openings.clashes(view.active().len(), |group| Some(view.leader_view(group)?.leader)),
    }
}
