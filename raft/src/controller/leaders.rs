//! Decides which leadership to transfer next.
//!
//! Busy groups are spread by what they cost. All others are spread by their number, since any of them may be the next
//! to get a crowd. Neither undoes what the other has done.

use super::view::{SeenGroup, View};
use crate::types::NodeId;
use std::collections::BTreeMap;
use vestibule_engine::GroupId;

/// From this cost on a group is busy, in microseconds a second: a twentieth of a core.
const BUSY: u64 = 50_000;
/// What a group that is kept for a hot sale is expected to cost. So two of them get different leaders before they open.
const HOT: u64 = 1_000_000;

/// A leadership to be transferred. Those that compare higher are more urgent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Gain {
    /// The other node leads so many groups fewer.
    Number(usize),
    /// The group's company costs so much less there.
    Cost(u64),
    /// The leader should not lead.
    Relief(std::cmp::Reverse<LeaderLoad>),
}

/// What a node leads.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LeaderLoad {
    /// Of its busy groups, in microseconds a second.
    pub(super) cost: u64,
    pub(super) groups: usize,
}

/// What a group costs or is expected to, if that makes it busy.
pub(super) fn busy_cost(group: &SeenGroup) -> Option<u64> {
    let cost = group.led.as_ref()?.cost.max(if group.is_reserved { HOT } else { 0 });
    (cost >= BUSY).then_some(cost)
}

/// The burden of each node.
pub(super) fn leader_loads(view: &View) -> BTreeMap<NodeId, LeaderLoad> {
    let mut burdens: BTreeMap<NodeId, LeaderLoad> = view.nodes.keys().map(|node| (*node, LeaderLoad::default())).collect();
    for group in view.groups.values() {
        if let Some(burden) = group.led.as_ref().and_then(|led| burdens.get_mut(&led.leader)) {
            burden.cost += busy_cost(group).unwrap_or(0);
            burden.groups += 1;
        }
    }
    burdens
}

/// The next transfer: which group, from which node to which.
pub(super) fn next_transfer(view: &View) -> Option<(GroupId, NodeId, NodeId)> {
    let burdens = &leader_loads(view);
    let settled = view.groups.iter().filter_map(|(id, group)| {
        let led = group.led.as_ref()?;
        let may_move = view.freeze.is_none() || view.is_unhealthy(led.leader);
        (!led.is_joint && led.voters == group.wanted && may_move).then_some((*id, group, led))
    });
    let transfers = settled.flat_map(|(id, group, led)| {
        let heirs = led.voters.iter().filter(|to| **to != led.leader && view.may_lead(**to) && led.has_caught_up(**to));
        heirs.filter_map(move |to| {
            let gain = match burdens.get(&led.leader).filter(|_| view.may_lead(led.leader)) {
                Some(from) => gain(group, *from, burdens[to])?,
                None => Gain::Relief(std::cmp::Reverse(burdens[to])),
            };
            Some((gain, (id, led.leader, *to)))
        })
    });
    // Of several with the same gain take the first, so that the same view always gives the same step.
    transfers.min_by_key(|(gain, _)| std::cmp::Reverse(*gain)).map(|(_, transfer)| transfer)
}

/// What is gained if a group goes from one node to another. Small gains are left alone: costs waver, and an operator's
/// transfer should not be undone.
fn gain(group: &SeenGroup, from: LeaderLoad, to: LeaderLoad) -> Option<Gain> {
    match busy_cost(group) {
        Some(cost) => {
            (from.cost - cost).checked_sub(to.cost).filter(|gain| *gain >= BUSY.max(to.cost / 2)).map(Gain::Cost)
        }
        None => {
            let gain_min = if to.groups == 0 { 2 } else { 3 };
            from.groups.checked_sub(to.groups).filter(|gain| *gain >= gain_min).map(Gain::Number)
        }
    }
}
