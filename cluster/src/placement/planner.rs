//! The planner's model of a cluster, and the moves that keep groups safe: enough voters, in enough zones.

use super::{REPLICAS, Voters, Zones, replicas};
use crate::ids::NodeId;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::GroupId;

/// A repair may fill a node's memory to this percentage, where queues begin to refuse buyers.
const REPAIR_FILL_PERCENT: u64 = 90;
/// A repair may place a group with less state than this on any node. The node needs more to answer a request.
const NEGLIGIBLE_BYTES: u64 = 1 << 20;

/// A model of a cluster. Each method that plans a move also applies it to the model.
#[derive(Debug, Clone)]
pub struct Planner {
    pub(super) zones: Zones,
    /// The active nodes.
    pub(super) nodes: BTreeMap<NodeId, Node>,
    pub(super) groups: BTreeMap<GroupId, GroupFacts>,
}

/// What the planner knows about an active node.
#[derive(Debug, Clone, Copy, Default)]
pub struct NodeFacts {
    /// Whether the node answers. Its other facts are unknown if it does not.
    pub is_reachable: bool,
    /// Whether its disk is full.
    pub is_disk_full: bool,
    /// Whether it has warned of its memory.
    pub is_low_on_memory: bool,
    /// Whether it serves a large opening now, so that repairs prefer other nodes.
    pub is_frozen: bool,
    /// The memory that it uses, with the replicas that are on their way to it, in bytes.
    pub memory_used: u64,
    /// Its memory limit in bytes, or 0 if that is unknown.
    pub memory_limit: u64,
}

/// What the planner knows about a group.
#[derive(Debug, Clone, Default)]
pub struct GroupFacts {
    /// Its desired voters, or none if it is not placed yet.
    pub voters: BTreeSet<NodeId>,
    /// The weight of each replica: its memory, its load and its coming demand, in bytes.
    pub weight: u64,
    /// The memory of each replica, in bytes.
    pub memory: u64,
    /// The groups whose large sales open at about the same time as one of its own.
    pub rivals: BTreeSet<GroupId>,
}

/// An active node with the replicas that are placed on it.
#[derive(Debug, Clone, Default)]
pub(super) struct Node {
    pub(super) facts: NodeFacts,
    /// Its memory limit, or a typical one if that is unknown.
    pub(super) capacity: u64,
    pub(super) groups: BTreeSet<GroupId>,
    pub(super) weight: u64,
    pub(super) memory: u64,
}

impl Node {
    /// Whether the node may get replicas.
    pub(super) fn is_open(&self) -> bool {
        self.facts.is_reachable && !self.facts.is_disk_full
    }

    /// Whether the node would use at most `percent` of its memory with another replica of this size.
    pub(super) fn has_room(&self, bytes: u64, percent: u64) -> bool {
        let NodeFacts { memory_used, memory_limit, .. } = self.facts;
        memory_limit == 0 || memory_used.saturating_add(bytes) <= memory_limit / 100 * percent
    }

    /// Orders nodes by their weight for each byte of capacity, after they have gained `extra`.
    fn fullness(&self, extra: u64) -> u128 {
        ((u128::from(self.weight) + u128::from(extra)) << 32) / u128::from(self.capacity)
    }
}

impl Planner {
    /// Models a cluster with these active nodes.
    pub fn new(zones: Zones, active: BTreeMap<NodeId, NodeFacts>, groups: BTreeMap<GroupId, GroupFacts>) -> Self {
        let mut limits: Vec<u64> = active.values().map(|facts| facts.memory_limit).filter(|it| *it > 0).collect();
        limits.sort_unstable();
        let typical = limits.get(limits.len() / 2).copied().unwrap_or(1);
        let node = |facts: NodeFacts| {
            let capacity = if facts.memory_limit > 0 { facts.memory_limit } else { typical };
            Node { facts, capacity, ..Node::default() }
        };
        let mut nodes: BTreeMap<NodeId, Node> = active.into_iter().map(|(id, facts)| (id, node(facts))).collect();
        for (id, group) in &groups {
            for voter in &group.voters {
                if let Some(node) = nodes.get_mut(voter) {
                    node.groups.insert(*id);
                    node.weight += group.weight;
                    node.memory += group.memory;
                }
            }
        }
        Self { zones, nodes, groups }
    }

    /// The voters of each group, after the moves that are planned so far.
    pub fn placement(&self) -> Voters {
        self.groups.iter().map(|(id, group)| (*id, group.voters.clone())).collect()
    }

    /// Gives a group these voters.
    pub fn place(&mut self, id: GroupId, voters: BTreeSet<NodeId>) {
        let group = self.groups.entry(id).or_default();
        for leaving in group.voters.difference(&voters) {
            // Its memory in use stays: a node frees a replica only after the move.
            if let Some(node) = self.nodes.get_mut(leaving) {
                node.groups.remove(&id);
                node.weight -= group.weight;
                node.memory -= group.memory;
            }
        }
        for arriving in voters.difference(&group.voters) {
            if let Some(node) = self.nodes.get_mut(arriving) {
                node.groups.insert(id);
                node.weight += group.weight;
                node.memory += group.memory;
                node.facts.memory_used += group.memory;
            }
        }
        group.voters = voters;
    }

    /// How many of a group's rivals have a replica on this node.
    pub(super) fn rivals_on(group: &GroupFacts, node: &Node) -> usize {
        group.rivals.iter().filter(|rival| node.groups.contains(rival)).count()
    }

    /// The node that should get a replica of a group beside the voters that are `staying`, among those that pass
    /// `is_eligible`. Prefers a zone with few voters, then a node with free memory and no freeze, then one with few
    /// rivals, then the lightest.
    pub fn substitute(
        &self,
        id: GroupId,
        staying: &BTreeSet<NodeId>,
        is_eligible: impl Fn(&NodeFacts) -> bool,
    ) -> Option<NodeId> {
        let group = self.groups.get(&id)?;
        let fits = |node: &Node| group.memory < NEGLIGIBLE_BYTES || node.has_room(group.memory, REPAIR_FILL_PERCENT);
        let rank = |(id, node): &(&NodeId, &Node)| {
            let neighbours = self.zones.count_in_same_zone(**id, staying);
            let NodeFacts { is_low_on_memory, is_frozen, .. } = node.facts;
            (neighbours, is_low_on_memory, is_frozen, Self::rivals_on(group, node), node.fullness(group.weight), **id)
        };
        let others = self.nodes.iter().filter(|(id, _)| !staying.contains(id));
        let able = others.filter(|(_, node)| node.is_open() && fits(node) && is_eligible(&node.facts));
        able.min_by_key(rank).map(|(id, _)| *id)
    }

    /// The voters for a new group: the lightest nodes, in different zones.
    pub fn new_voters(&self, id: GroupId) -> BTreeSet<NodeId> {
        let mut voters = BTreeSet::new();
        for _ in 0..REPLICAS {
            voters.extend(self.substitute(id, &voters, |_| true));
        }
        voters
    }

    /// The groups that have voters. The heaviest come first, so that the light ones can even out the result.
    fn heaviest_first(&self) -> Vec<GroupId> {
        let mut placed: Vec<GroupId> =
            self.groups.iter().filter(|it| !it.1.voters.is_empty()).map(|it| *it.0).collect();
        placed.sort_by_key(|id| Reverse(self.groups[id].weight));
        placed
    }

    /// Replaces voters that are not active, and adds voters where there are too few. Returns the groups that change.
    /// A voter that no node can replace stays.
    pub fn repair(&mut self) -> Voters {
        let wanted = replicas(self.nodes.len());
        let mut changes = Voters::new();
        for id in self.heaviest_first() {
            let before = &self.groups[&id].voters;
            let (mut staying, mut leaving): (BTreeSet<NodeId>, BTreeSet<NodeId>) =
                before.iter().partition(|voter| self.nodes.contains_key(voter));
            while staying.len() < wanted
                && let Some(node) = self.substitute(id, &staying, |_| true)
            {
                staying.insert(node);
                leaving.pop_first();
            }
            if staying.len() < wanted {
                staying.extend(leaving);
            }
            if staying != *before {
                self.place(id, staying.clone());
                changes.insert(id, staying);
            }
        }
        changes
    }

    /// For each group with two replicas in one zone, moves one to a node in an unused zone. Returns the groups that
    /// change.
    pub fn spread(&mut self) -> Voters {
        let mut changes = Voters::new();
        if self.zones.is_empty() {
            return changes;
        }
        for id in self.heaviest_first() {
            let voters = &self.groups[&id].voters;
            // The zone of an unreachable voter is unknown.
            let are_open = voters.iter().all(|voter| self.nodes.get(voter).is_some_and(Node::is_open));
            if !are_open || self.zones.count(voters) == voters.len() {
                continue;
            }
            let neighbours = |node: NodeId| self.zones.count_in_same_zone(node, voters);
            let to = self.substitute(id, voters, |_| true).filter(|to| neighbours(*to) == 0);
            let from = voters.iter().max_by_key(|node| (neighbours(**node), self.nodes[node].fullness(0), **node));
            if let Some((from, to)) = from.zip(to) {
                let voters = with_voter_replaced(voters, *from, to);
                self.place(id, voters.clone());
                changes.insert(id, voters);
            }
        }
        changes
    }
}

pub(super) fn with_voter_replaced(voters: &BTreeSet<NodeId>, from: NodeId, to: NodeId) -> BTreeSet<NodeId> {
    voters.iter().map(|voter| if *voter == from { to } else { *voter }).collect()
}
