//! Replica placement: pure functions that assign groups to nodes.

use crate::ids::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::GroupId;
use vestibule_proto::v1::StatusResponse;

/// The number of voters in a group, where there are enough nodes.
pub const REPLICAS: usize = 3;
/// The maximum number of groups, not counting the directory.
pub const GROUPS_MAX: u32 = 1_024;

/// The desired voters of each group.
pub type Voters = BTreeMap<GroupId, BTreeSet<NodeId>>;

/// The number of voters that a group should have when this many nodes are active.
pub fn replicas(active: usize) -> usize {
    REPLICAS.min(active).max(1)
}

/// Chooses [`REPLICAS`] voters for a new group, round-robin so that groups spread evenly.
pub fn first_voters(group: GroupId, nodes: &BTreeSet<NodeId>) -> BTreeSet<NodeId> {
    let start = group.0 as usize % nodes.len().max(1);
    nodes.iter().cycle().skip(start).take(replicas(nodes.len()).min(nodes.len())).copied().collect()
}

fn replica_counts(wanted: &Voters, active: &BTreeSet<NodeId>) -> BTreeMap<NodeId, usize> {
    let mut loads: BTreeMap<NodeId, usize> = active.iter().map(|node| (*node, 0)).collect();
    for voter in wanted.values().flatten() {
        if let Some(load) = loads.get_mut(voter) {
            *load += 1;
        }
    }
    loads
}

/// Like [`Zones::repair`], for nodes without zones.
pub fn repair(wanted: &Voters, active: &BTreeSet<NodeId>, open: &BTreeSet<NodeId>) -> Voters {
    Zones::default().repair(wanted, active, open)
}

/// Like [`Zones::balance`], for nodes without zones.
pub fn balance(wanted: &Voters, active: &BTreeSet<NodeId>, open: &BTreeSet<NodeId>) -> Voters {
    Zones::default().balance(wanted, active, open)
}

/// The nodes' failure domains. Each group is spread over as many zones as possible. A node that has no zone or is
/// unreachable counts as a separate zone.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Zones(BTreeMap<NodeId, String>);

impl Zones {
    /// The zones that nodes report.
    pub fn of<'a>(reports: impl IntoIterator<Item = &'a StatusResponse>) -> Self {
        let named = reports.into_iter().filter(|report| !report.zone.is_empty());
        Self(named.map(|report| (report.node, report.zone.clone())).collect())
    }

    /// Whether no node has a zone.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// A node's zone, if it has one.
    pub fn name(&self, node: NodeId) -> Option<&str> {
        self.0.get(&node).map(String::as_str)
    }

    /// How many other `nodes` share this node's zone.
    fn count_in_same_zone(&self, node: NodeId, nodes: &BTreeSet<NodeId>) -> usize {
        let is_beside =
            |other: &&NodeId| **other != node && self.name(node).is_some_and(|it| self.name(**other) == Some(it));
        nodes.iter().filter(is_beside).count()
    }

    /// The number of zones that these nodes span.
    pub fn count(&self, nodes: &BTreeSet<NodeId>) -> usize {
        nodes.iter().map(|node| self.name(*node).ok_or(*node)).collect::<BTreeSet<_>>().len()
    }

    /// The zone whose failure would cost these voters their quorum, although they tolerate the failure of any single
    /// node.
    pub(crate) fn decisive(&self, voters: &BTreeSet<NodeId>) -> Option<&str> {
        let is_decisive = |node: &&NodeId| {
            let lost = 1 + self.count_in_same_zone(**node, voters);
            lost > 1 && 2 * lost >= voters.len()
        };
        voters.iter().find(is_decisive).and_then(|node| self.name(*node))
    }

    /// The `open` node to add to `voters`. Prefers the zone with the fewest voters, then the node with the fewest
    /// replicas, then the lowest id.
    fn least_loaded(
        &self,
        loads: &BTreeMap<NodeId, usize>,
        open: &BTreeSet<NodeId>,
        voters: &BTreeSet<NodeId>,
    ) -> Option<NodeId> {
        loads
            .iter()
            .filter(|(node, _)| open.contains(node) && !voters.contains(node))
            .min_by_key(|(node, load)| (self.count_in_same_zone(**node, voters), **load, **node))
            .map(|(node, _)| *node)
    }

    /// The voters of a new group: the least loaded `open` nodes, in different zones.
    pub fn voters(&self, wanted: &Voters, open: &BTreeSet<NodeId>) -> BTreeSet<NodeId> {
        let loads = replica_counts(wanted, open);
        let mut voters = BTreeSet::new();
        for _ in 0..REPLICAS {
            voters.extend(self.least_loaded(&loads, open, &voters));
        }
        voters
    }

    /// The `open` node that should take over a replica from a lost voter, beside the `remaining` ones.
    pub fn substitute(&self, wanted: &Voters, open: &BTreeSet<NodeId>, remaining: &BTreeSet<NodeId>) -> Option<NodeId> {
        self.least_loaded(&replica_counts(wanted, open), open, remaining)
    }

    /// Replaces voters that are not active, and adds voters where there are too few. Only `open` nodes get new replicas.
    /// Returns the groups that change. A voter that no node can replace stays.
    pub fn repair(&self, wanted: &Voters, active: &BTreeSet<NodeId>, open: &BTreeSet<NodeId>) -> Voters {
        let mut next = wanted.clone();
        for group in wanted.keys() {
            let mut voters = next[group].clone();
            let leaving: Vec<NodeId> = voters.difference(active).copied().collect();
            for node in leaving {
                if let Some(substitute) = self.least_loaded(&replica_counts(&next, active), open, &(&voters & active)) {
                    voters.remove(&node);
                    voters.insert(substitute);
                    next.insert(*group, voters.clone());
                } else if voters.intersection(active).count() >= replicas(active.len()) {
                    voters.remove(&node);
                    next.insert(*group, voters.clone());
                }
            }
            while voters.len() < replicas(active.len()) {
                let Some(node) = self.least_loaded(&replica_counts(&next, active), open, &voters) else { break };
                voters.insert(node);
                next.insert(*group, voters.clone());
            }
        }
        next.retain(|group, voters| wanted[group] != *voters);
        next
    }

    /// For each group with two replicas in one zone, moves one to an `open` node in an unused zone. Returns the groups
    /// that change.
    pub fn spread(&self, wanted: &Voters, open: &BTreeSet<NodeId>) -> Voters {
        let mut next = wanted.clone();
        // Skip groups with an unreachable voter, whose zone is unknown.
        for (group, voters) in wanted.iter().filter(|(_, it)| it.is_subset(open) && self.count(it) < it.len()) {
            let loads = replica_counts(&next, open);
            let to = self.least_loaded(&loads, open, voters).filter(|to| self.count_in_same_zone(*to, voters) == 0);
            let from = voters.iter().max_by_key(|node| (self.count_in_same_zone(**node, voters), loads[node], **node));
            if let Some((from, to)) = from.zip(to) {
                next.insert(*group, with_voter_replaced(voters, *from, to));
            }
        }
        next.retain(|group, voters| wanted[group] != *voters);
        next
    }

    /// Moves as few replicas as possible between active nodes, until no `open` node has two replicas fewer than another
    /// node. Never reduces the number of zones that a group spans. Returns the groups that change.
    pub fn balance(&self, wanted: &Voters, active: &BTreeSet<NodeId>, open: &BTreeSet<NodeId>) -> Voters {
        let mut next = wanted.clone();
        next.extend(self.repair(wanted, active, open));
        next.extend(self.spread(&next, open));
        while let Some((group, voters)) = self.balancing_move(&next, active, open) {
            next.insert(group, voters);
        }
        next.retain(|group, voters| wanted[group] != *voters);
        next
    }

    /// One move from the most loaded node with a movable replica to the least loaded node that can take it.
    fn balancing_move(
        &self,
        wanted: &Voters,
        active: &BTreeSet<NodeId>,
        open: &BTreeSet<NodeId>,
    ) -> Option<(GroupId, BTreeSet<NodeId>)> {
        let mut idlest: Vec<(usize, NodeId)> =
            replica_counts(wanted, active).into_iter().map(|(node, load)| (load, node)).collect();
        idlest.sort_unstable();
        let mut fullest = idlest.clone();
        fullest.sort_by_key(|&(load, node)| (std::cmp::Reverse(load), node));
        let takers = idlest.iter().filter(|(_, node)| open.contains(node));
        let mut pairs =
            takers.flat_map(|&(low, to)| fullest.iter().filter(move |it| it.0 > low + 1).map(move |it| (it.1, to)));
        pairs.find_map(|(from, to)| {
            // The directory moves last, because every node has a replica of it anyway.
            let mut movable = wanted.iter().rev().filter(|(_, voters)| voters.contains(&from) && !voters.contains(&to));
            let (group, voters) =
                movable.find(|(_, it)| self.count(&with_voter_replaced(it, from, to)) >= self.count(it))?;
            Some((*group, with_voter_replaced(voters, from, to)))
        })
    }
}

fn with_voter_replaced(voters: &BTreeSet<NodeId>, from: NodeId, to: NodeId) -> BTreeSet<NodeId> {
    voters.iter().map(|voter| if *voter == from { to } else { *voter }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nodes(ids: impl IntoIterator<Item = NodeId>) -> BTreeSet<NodeId> {
        ids.into_iter().collect()
    }

    fn placed(groups: u32, active: &BTreeSet<NodeId>) -> Voters {
        (0..=groups).map(|group| (GroupId(group), first_voters(GroupId(group), active))).collect()
    }

    fn spread(wanted: &Voters, active: &BTreeSet<NodeId>) -> (usize, usize) {
        let loads = replica_counts(wanted, active);
        (
            *loads.values().min().expect("there is at least one node"),
            *loads.values().max().expect("there is at least one node"),
        )
    }

    #[test]
    fn initial_placement_is_round_robin() {
        let five = nodes(1..=5);
        assert_eq!(first_voters(GroupId(0), &five), nodes([1, 2, 3]));
        assert_eq!(first_voters(GroupId(4), &five), nodes([5, 1, 2]));
        assert_eq!(first_voters(GroupId(7), &nodes([4])), nodes([4]));
        assert_eq!(first_voters(GroupId(7), &nodes([4, 9])), nodes([4, 9]));
        let (low, high) = spread(&placed(14, &five), &five);
        assert_eq!((low, high), (9, 9));
    }

    #[test]
    fn leaving_node_is_replaced_by_least_loaded() {
        let wanted = placed(8, &nodes(1..=4));
        let active = nodes([1, 2, 4, 5]);
        let mut next = wanted.clone();
        let changes = repair(&wanted, &active, &active);
        assert!(changes.keys().all(|group| wanted[group].contains(&3)), "only the necessary groups move");
        next.extend(changes);
        assert!(next.values().all(|voters| voters.len() == 3 && voters.is_subset(&active)));
        assert!(repair(&next, &active, &active).is_empty());
    }

    #[test]
    fn voter_without_replacement_stays() {
        let wanted = placed(2, &nodes(1..=3));
        assert_eq!(
            repair(&wanted, &nodes([1, 2]), &nodes([1, 2])),
            Voters::new().into_iter().chain(wanted.keys().map(|group| (*group, nodes([1, 2])))).collect(),
            "two of two are as many as there can be"
        );
        assert!(repair(&wanted, &nodes([]), &nodes([])).is_empty());
    }

    #[test]
    fn under_replicated_groups_use_new_nodes() {
        let wanted = placed(3, &nodes([1]));
        let next = repair(&wanted, &nodes(1..=3), &nodes(1..=3));
        assert_eq!(next.len(), 4);
        assert!(next.values().all(|voters| voters.len() == 3));
    }

    #[test]
    fn balancing_minimises_moves() {
        let wanted = placed(8, &nodes(1..=3));
        let active = nodes(1..=4);
        let changes = balance(&wanted, &active, &active);
        let mut next = wanted.clone();
        next.extend(changes.clone());
        let (low, high) = spread(&next, &active);
        assert!(high - low <= 1, "{low} to {high}");
        assert!(next.values().all(|voters| voters.len() == 3));
        // 27 replicas on four nodes: the new node gets six, each from another group.
        assert_eq!(changes.len(), 6);
        assert!(!changes.contains_key(&GroupId::DIRECTORY));
        assert!(balance(&next, &active, &active).is_empty());
    }

    /// Builds zones from one letter per node, starting with node 1.
    fn zones(letters: &str) -> Zones {
        Zones((1..).zip(letters.chars().map(String::from)).collect())
    }

    #[test]
    fn new_groups_span_three_zones_evenly() {
        let zones = zones("aabbcc");
        let all = nodes(1..=6);
        let mut wanted = Voters::new();
        for group in (0..12).map(GroupId) {
            wanted.insert(group, zones.voters(&wanted, &all));
        }
        assert!(wanted.values().all(|voters| zones.count(voters) == 3 && zones.decisive(voters).is_none()));
        assert_eq!(spread(&wanted, &all), (6, 6));
    }

    #[test]
    fn groups_spread_into_new_zones_and_stay_spread() {
        let zones = zones("aaabbc");
        let all = nodes(1..=6);
        let mut wanted = placed(7, &nodes(1..=3));
        assert_eq!(zones.decisive(&wanted[&GroupId(1)]), Some("a"));
        assert!(zones.spread(&wanted, &nodes(2..=6)).is_empty(), "node 1 may be anywhere");
        (0..2).for_each(|_| wanted.extend(zones.spread(&wanted, &all)));
        assert!(zones.spread(&wanted, &all).is_empty());
        wanted.extend(zones.balance(&wanted, &all, &all));
        let loads: Vec<usize> = replica_counts(&wanted, &all).into_values().collect();
        assert!(loads[..3].iter().all(|load| (2..=3).contains(load)) && loads[3..] == [4, 4, 8], "{loads:?}");
        let left = nodes([1, 2, 3, 5, 6]);
        wanted.extend(zones.repair(&wanted, &left, &left));
        assert!(wanted.values().all(|voters| zones.count(voters) == 3 && voters.is_subset(&left)), "{wanted:?}");
    }

    #[test]
    fn full_node_keeps_replicas_but_gets_no_more() {
        let wanted = placed(8, &nodes(1..=3));
        let active = nodes(1..=5);
        let open = nodes([1, 2, 3, 5]);
        let next: Voters = wanted.clone().into_iter().chain(balance(&wanted, &active, &open)).collect();
        assert_eq!(replica_counts(&next, &active)[&4], 0);
        assert!(replica_counts(&next, &active)[&5] > 0);
        // Node 2 leaves and node 3 is full, so only nodes 1 and 5 can take its replicas.
        let active = nodes([1, 3, 4, 5]);
        let open = nodes([1, 5]);
        let next: Voters = wanted.clone().into_iter().chain(repair(&wanted, &active, &open)).collect();
        assert!(next.values().all(|voters| *voters == nodes([1, 3, 5])), "{next:?}");
        // No node has room, so node 2 keeps its replicas.
        assert!(repair(&wanted, &active, &nodes([])).is_empty());
    }
}
