//! Leader balancing: chooses the next leadership transfer.
//!
//! Large sales that open together get different leaders. Apart from that, busy groups are balanced by CPU cost. The
//! others are balanced by count, since any of them may become busy next. No rule undoes another's transfers.

use super::view::{ObservedGroup, View};
use crate::types::NodeId;
use std::collections::BTreeMap;
use vestibule_engine::GroupId;

/// The CPU cost at which a group counts as busy, in microseconds per second: 1 % of a core.
pub(super) const BUSY_COST_MIN: u64 = 10_000;
/// The assumed cost of a group reserved for a high-demand sale, so that two such groups get different leaders before
/// they open.
const RESERVED_GROUP_COST: u64 = 1_000_000;

/// The benefit of a leadership transfer. Greater values are more urgent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Gain {
    /// The target node leads this many fewer groups.
    GroupCount(usize),
    /// The other busy groups cost this much less on the target node.
    Cost(u64),
    /// The target node leads this many fewer of the group's rivals.
    Rivals(usize),
    /// The current leader is not eligible to lead.
    IneligibleLeader(std::cmp::Reverse<LeaderLoad>),
}

/// The load of the groups that a node leads.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LeaderLoad {
    /// The CPU cost of its busy groups, in microseconds per second.
    pub(super) cost: u64,
    pub(super) groups: usize,
}

/// A group's measured or assumed cost, if the group counts as busy.
pub(super) fn busy_cost(group: &ObservedGroup) -> Option<u64> {
    let cost = group.leader_view.as_ref()?.cost.max(if group.is_reserved { RESERVED_GROUP_COST } else { 0 });
    (cost >= BUSY_COST_MIN).then_some(cost)
}

pub(super) fn leader_loads(view: &View) -> BTreeMap<NodeId, LeaderLoad> {
    let mut burdens: BTreeMap<NodeId, LeaderLoad> =
        view.nodes.keys().map(|node| (*node, LeaderLoad::default())).collect();
    for group in view.groups.values() {
        if let Some(burden) = group.leader_view.as_ref().and_then(|led| burdens.get_mut(&led.leader)) {
            burden.cost += busy_cost(group).unwrap_or(0);
            burden.groups += 1;
        }
    }
    burdens
}

/// How many of a group's rivals a node leads.
pub(super) fn rivals_led(view: &View, group: &ObservedGroup, node: NodeId) -> usize {
    let led = group.rivals.iter().filter_map(|rival| view.leader_view(*rival));
    led.filter(|led| led.leader == node).count()
}

/// Returns the next transfer as `(group, from, to)`.
pub(super) fn next_transfer(view: &View) -> Option<(GroupId, NodeId, NodeId)> {
    let burdens = &leader_loads(view);
    let settled = view.groups.iter().filter_map(|(id, group)| {
        let led = group.leader_view.as_ref()?;
        let may_move = !view.has_slow_disks || view.is_unhealthy(led.leader);
        (!led.is_joint && led.voters == group.desired_voters && may_move).then_some((*id, group, led))
    });
    let transfers = settled.flat_map(|(id, group, led)| {
        let from = led.leader;
        let heirs = led.voters.iter().filter(move |to| **to != from && view.may_lead(**to) && led.has_caught_up(**to));
        heirs.filter_map(move |&to| {
            let gain = if view.may_lead(from) {
                match rivals_led(view, group, from).checked_sub(rivals_led(view, group, to))? {
                    0 => gain(group, burdens[&from], burdens[&to])?,
                    fewer => Gain::Rivals(fewer),
                }
            } else {
                Gain::IneligibleLeader(std::cmp::Reverse(burdens[&to]))
            };
            // A new controller starts without history, which an even count is not worth.
            if id == GroupId::DIRECTORY && matches!(gain, Gain::GroupCount(_)) {
                return None;
            }
            // Separating two large sales before they open is what a freeze is for.
            let is_preparation = matches!(gain, Gain::Rivals(_)) && !view.openings.is_in_rush(id);
            let is_frozen = (view.is_frozen(from) || view.is_frozen(to)) && !is_preparation && !view.is_unhealthy(from);
            (!is_frozen).then_some((gain, (id, from, to)))
        })
    });
    // Break ties by taking the first, so that the decision is deterministic.
    transfers.min_by_key(|(gain, _)| std::cmp::Reverse(*gain)).map(|(_, transfer)| transfer)
}

/// The benefit of moving a leadership between two nodes. Small gains are ignored: costs fluctuate, and an operator's
/// transfer should not be undone.
fn gain(group: &ObservedGroup, from: LeaderLoad, to: LeaderLoad) -> Option<Gain> {
    match busy_cost(group) {
        Some(cost) => (from.cost - cost)
            .checked_sub(to.cost)
            .filter(|gain| *gain >= BUSY_COST_MIN.max((cost + to.cost) / 6))
            .map(Gain::Cost),
        None => {
            let gain_min = if to.groups == 0 { 2 } else { 3 };
            from.groups.checked_sub(to.groups).filter(|gain| *gain >= gain_min).map(Gain::GroupCount)
        }
    }
}
