//! Balancing: the moves that give each node its share.
//!
//! The planner looks for a move in this order:
//!
//! 1. A node that is low on memory gives data to one that has less.
//! 2. A group leaves a node that it shares with a rival, so that large sales that open together do not compete.
//! 3. A heavy node gives a replica to a light one.
//!
//! No kind undoes another. A move never costs a group a zone, adds to its rivals, or goes to a node that is low on
//! memory. In the first and third kind, the receiver ends lighter than the giver began. Balancing therefore ends.

use super::planner::{GroupFacts, Node, Planner, with_voter_replaced};
use crate::ids::NodeId;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::GroupId;

/// A node gives replicas away if it carries more than this percentage of its share, or of what another node carries.
pub const OVERLOAD_PERCENT: u64 = 110;
/// Balancing fills a node's memory to at most this percentage. The gap to the next one keeps data from moving back.
const FILL_PERCENT: u64 = 60;
/// Relieving a node that is low on memory may fill another one to this percentage, where its own warning begins.
const RELIEF_FILL_PERCENT: u64 = 70;

/// The move of one replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Move {
    /// The replica's group.
    pub group: GroupId,
    /// The node that gives it.
    pub from: NodeId,
    /// The node that takes it.
    pub to: NodeId,
}

/// What balancing must leave alone.
#[derive(Debug, Clone, Default)]
pub struct Pinned {
    /// These groups stay where they are.
    pub groups: BTreeSet<GroupId>,
    /// These nodes neither give nor take replicas.
    pub nodes: BTreeSet<NodeId>,
}

/// A node's weight, and the weight that it would have in a perfect balance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NodeShare {
    /// The node.
    pub node: NodeId,
    /// The weight of its replicas.
    pub weight: u64,
    /// Its share, which is at least 1.
    pub share: u64,
}

impl NodeShare {
    /// The node's weight as a multiple of its share, if it gained this much.
    fn fill(self, gain: f64) -> f64 {
        (self.weight as f64 + gain) / self.share as f64
    }
}

const OVERLOAD: f64 = OVERLOAD_PERCENT as f64 / 100.0;

/// What a search evens out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Measure {
    Memory,
    Weight,
}

impl Measure {
    fn of_group(self, group: &GroupFacts) -> u64 {
        if self == Self::Memory { group.memory } else { group.weight }
    }

    fn of_node(self, node: &Node) -> u64 {
        if self == Self::Memory { node.memory } else { node.weight }
    }

    fn fill_percent(self) -> u64 {
        if self == Self::Memory { RELIEF_FILL_PERCENT } else { FILL_PERCENT }
    }
}

/// The nodes for which a search has found no move. Skipping them keeps a long plan from searching them for each move.
#[derive(Default)]
struct Exhausted {
    memory: BTreeSet<NodeId>,
    rivals: BTreeSet<NodeId>,
    weight: BTreeSet<NodeId>,
}

impl Planner {
    /// Plans up to `count_max` moves, each for another group.
    pub fn next_moves(&mut self, mut pinned: Pinned, count_max: usize) -> Vec<Move> {
        let mut moves = Vec::new();
        while moves.len() < count_max
            && let Some(next) = self.find_move(&pinned, &mut Exhausted::default())
        {
            self.apply(next);
            pinned.groups.insert(next.group);
            moves.push(next);
        }
        moves
    }

    /// Whether any move would improve the balance.
    pub fn can_improve(&self, pinned: &Pinned) -> bool {
        self.find_move(pinned, &mut Exhausted::default()).is_some()
    }

    /// Plans moves until none would improve the balance. Returns their number.
    pub fn settle(&mut self, pinned: &Pinned) -> usize {
        let mut count = 0;
        loop {
            let before = count;
            let mut exhausted = Exhausted::default();
            while let Some(next) = self.find_move(pinned, &mut exhausted) {
                self.apply(next);
                count += 1;
            }
            if count == before {
                return count;
            }
        }
    }

    /// The weight and share of each reachable node.
    pub fn shares(&self) -> Vec<NodeShare> {
        self.shares_of(Measure::Weight)
    }

    /// The groups that keep a settled cluster uneven, the heaviest first. Each is the heaviest on an overloaded node,
    /// and would overload any other node that could take it.
    pub fn oversized(&self) -> Vec<GroupId> {
        let shares = self.shares();
        let lightest = self.groups.values().map(|group| group.weight).min().unwrap_or_default();
        let mut found = BTreeSet::new();
        for giver in shares.iter().filter(|it| it.fill(0.0) > OVERLOAD) {
            let groups = self.nodes[&giver.node].groups.iter().map(|id| (self.groups[id].weight, *id));
            let Some((weight, id)) = groups.max().filter(|(weight, _)| *weight > 2 * lightest) else { continue };
            let voters = &self.groups[&id].voters;
            let takers = shares.iter().filter(|it| !voters.contains(&it.node));
            let takers = takers.filter(|it| self.zones.allows_move(voters, giver.node, it.node));
            let best = takers.map(|it| it.fill(weight as f64)).min_by(f64::total_cmp);
            let has_light_node = shares.iter().any(|it| it.fill(0.0) < 1.0 && !voters.contains(&it.node));
            if has_light_node && best.is_some_and(|fill| fill > OVERLOAD) {
                found.insert((Reverse(weight), id));
            }
        }
        found.into_iter().map(|(_, id)| id).collect()
    }

    fn apply(&mut self, Move { group, from, to }: Move) {
        self.place(group, with_voter_replaced(&self.groups[&group].voters, from, to));
    }

    /// Divides the reachable nodes' total in proportion to their capacity. A node has at most one replica of each
    /// group, so no share exceeds the sum of the groups.
    fn shares_of(&self, measure: Measure) -> Vec<NodeShare> {
        let mut nodes: Vec<(&NodeId, &Node)> = self.nodes.iter().filter(|(_, node)| node.facts.is_reachable).collect();
        nodes.sort_by_key(|(_, node)| Reverse(node.capacity));
        let placed = self.groups.values().filter(|group| !group.voters.is_empty());
        let share_max: u128 = placed.map(|group| u128::from(measure.of_group(group))).sum();
        let mut total: u128 = nodes.iter().map(|(_, node)| u128::from(measure.of_node(node))).sum();
        let mut capacity: u128 = nodes.iter().map(|(_, node)| u128::from(node.capacity)).sum();
        let mut shares = BTreeMap::new();
        for (id, node) in nodes {
            let mut share = total * u128::from(node.capacity) / capacity;
            if share > share_max {
                share = share_max;
                total -= share;
                capacity -= u128::from(node.capacity);
            }
            let share = u64::try_from(share).unwrap_or(u64::MAX).max(1);
            shares.insert(*id, NodeShare { node: *id, weight: measure.of_node(node), share });
        }
        shares.into_values().collect()
    }

    /// The reachable nodes that are not pinned, the lightest first.
    fn lightest_first(&self, measure: Measure, pinned: &Pinned) -> Vec<NodeShare> {
        let mut shares = self.shares_of(measure);
        shares.retain(|it| !pinned.nodes.contains(&it.node));
        shares.sort_by(|one, other| one.fill(0.0).total_cmp(&other.fill(0.0)));
        shares
    }

    fn find_move(&self, pinned: &Pinned, exhausted: &mut Exhausted) -> Option<Move> {
        if self.nodes.values().any(|node| node.facts.is_low_on_memory) {
            let nodes = self.lightest_first(Measure::Memory, pinned);
            let is_low = |giver: &NodeShare| self.nodes[&giver.node].facts.is_low_on_memory;
            let relieve = |giver| is_low(&giver).then(|| self.relieve(Measure::Memory, giver, &nodes, pinned))?;
            if let Some(found) = search(&nodes, &mut exhausted.memory, relieve) {
                return Some(found);
            }
        }
        let nodes = self.lightest_first(Measure::Weight, pinned);
        search(&nodes, &mut exhausted.rivals, |giver| self.separate(giver.node, &nodes, pinned)).or_else(|| {
            search(&nodes, &mut exhausted.weight, |giver| self.relieve(Measure::Weight, giver, &nodes, pinned))
        })
    }

    /// The groups on a node that are not pinned.
    fn movable(&self, node: NodeId, pinned: &Pinned) -> impl Iterator<Item = (GroupId, &GroupFacts)> {
        let groups = self.nodes[&node].groups.iter().filter(|id| !pinned.groups.contains(id));
        groups.map(|id| (*id, &self.groups[id]))
    }

    /// Whether a replica may move. A group with a silent voter stays, because it has no node to spare.
    fn is_permitted(&self, group: &GroupFacts, from: NodeId, to: NodeId, fill_percent: u64) -> bool {
        let taker = &self.nodes[&to];
        let is_reachable = |voter| self.nodes.get(voter).is_some_and(|node| node.facts.is_reachable);
        !group.voters.contains(&to)
            && taker.is_open()
            && !taker.facts.is_low_on_memory
            && taker.has_room(group.memory, fill_percent)
            && self.zones.allows_move(&group.voters, from, to)
            && Self::rivals_on(group, taker) <= Self::rivals_on(group, &self.nodes[&from])
            && group.voters.iter().all(is_reachable)
    }

    /// The move from `giver` to the lightest node that can relieve it, of the replica that evens out the two best.
    fn relieve(&self, measure: Measure, giver: NodeShare, nodes: &[NodeShare], pinned: &Pinned) -> Option<Move> {
        let before = giver.fill(0.0);
        let is_lighter = |taker: &&NodeShare| match before > OVERLOAD {
            true => taker.fill(0.0) < before,
            false => taker.fill(0.0) * OVERLOAD < before,
        };
        nodes.first().filter(is_lighter)?;
        let groups: Vec<(GroupId, &GroupFacts)> = self.movable(giver.node, pinned).collect();
        nodes.iter().take_while(is_lighter).find_map(|taker| {
            let mut best = None;
            let mut peak = before;
            for (id, group) in &groups {
                let size = measure.of_group(group) as f64;
                let after = giver.fill(-size).max(taker.fill(size));
                if after < peak && self.is_permitted(group, giver.node, taker.node, measure.fill_percent()) {
                    best = Some(Move { group: *id, from: giver.node, to: taker.node });
                    peak = after;
                }
            }
            best
        })
    }

    /// The move of a group that has a rival on `from`, to the node where it has the fewest.
    fn separate(&self, from: NodeId, nodes: &[NodeShare], pinned: &Pinned) -> Option<Move> {
        self.movable(from, pinned).find_map(|(id, group)| {
            let rivals = Some(Self::rivals_on(group, &self.nodes[&from])).filter(|count| *count > 0)?;
            let rivals_on = |node: &NodeId| Self::rivals_on(group, &self.nodes[node]);
            let takers = nodes.iter().map(|it| it.node).filter(|to| rivals_on(to) < rivals);
            let to = takers.filter(|to| self.is_permitted(group, from, *to, FILL_PERCENT)).min_by_key(rivals_on)?;
            Some(Move { group: id, from, to })
        })
    }
}

/// The move that `find` has for the heaviest of `nodes`. Nodes without one join `exhausted`.
fn search(
    nodes: &[NodeShare],
    exhausted: &mut BTreeSet<NodeId>,
    find: impl Fn(NodeShare) -> Option<Move>,
) -> Option<Move> {
    for giver in nodes.iter().rev() {
        if !exhausted.contains(&giver.node) {
            match find(*giver) {
                Some(found) => return Some(found),
                None => _ = exhausted.insert(giver.node),
            }
        }
    }
    None
}
