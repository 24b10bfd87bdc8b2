//! The planner's guarantees, on random clusters with up to 100 nodes and 1,024 skewed shards. The checks recompute
//! everything from the placement, and use none of the planner's own functions.

use super::*;
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

const MIB: u64 = 1 << 20;

struct Dice(ChaCha8Rng);

impl Dice {
    fn below(&mut self, end: u64) -> u64 {
        self.0.next_u64() % end
    }

    /// A size with a heavy tail: half are below 16 MiB, and one in 256 is above 2 GiB.
    fn skewed_bytes(&mut self) -> u64 {
        let doublings = self.0.next_u32().trailing_zeros().min(10);
        (8 * MIB + self.below(8 * MIB)) << doublings
    }
}

#[derive(Clone)]
struct Case {
    zones: Zones,
    nodes: BTreeMap<NodeId, NodeFacts>,
    groups: BTreeMap<GroupId, GroupFacts>,
}

impl Case {
    /// A cluster that has grown to `node_count`, with all its groups still on its founders.
    fn random(seed: u64, node_count: u64, group_count: u32) -> Self {
        let dice = &mut Dice(ChaCha8Rng::seed_from_u64(seed));
        let zone_count = [0, 0, 2, 3, 5][dice.below(5) as usize];
        let zoned = (1..=node_count).filter(|node| zone_count > 0 && node % 16 != 0);
        let zones = Zones(zoned.map(|node| (node, dice.below(zone_count).to_string())).collect());
        let limit_kinds = 1 + dice.below(3);
        let mut node = |id| {
            let memory_limit = 1 << (40 + dice.below(limit_kinds));
            (
                id,
                NodeFacts { is_reachable: true, is_disk_full: dice.below(30) == 0, memory_limit, ..Default::default() },
            )
        };
        let nodes = (1..=node_count).map(&mut node).collect();
        let founders = (1..=3 + dice.below(node_count - 2)).collect();
        let rivals: BTreeSet<GroupId> = (1..=group_count.min(dice.below(5) as u32)).map(GroupId).collect();
        let mut group = |id: GroupId| {
            let weight = dice.skewed_bytes();
            let others = if rivals.contains(&id) { &rivals - &[id].into() } else { BTreeSet::new() };
            (id, GroupFacts { voters: first_voters(id, &founders), weight, memory: dice.below(weight), rivals: others })
        };
        Self { zones, nodes, groups: (1..=group_count).map(GroupId).map(&mut group).collect() }
    }

    fn planner(&self) -> Planner {
        Planner::new(self.zones.clone(), self.nodes.clone(), self.groups.clone())
    }

    fn with_placement(&self, placement: Voters) -> Self {
        let mut next = self.clone();
        next.groups.values_mut().zip(placement.into_values()).for_each(|(group, voters)| group.voters = voters);
        next
    }

    fn weights(&self) -> BTreeMap<NodeId, f64> {
        let mut weights: BTreeMap<NodeId, f64> = self.nodes.keys().map(|node| (*node, 0.0)).collect();
        for group in self.groups.values() {
            group.voters.iter().for_each(|node| *weights.entry(*node).or_default() += group.weight as f64);
        }
        weights
    }

    /// Finds by bisection the weight for each byte of memory at which the shares add up to all replicas.
    fn shares(&self) -> BTreeMap<NodeId, f64> {
        let one_of_each: f64 = self.groups.values().map(|group| group.weight as f64).sum();
        let share = |node: &NodeFacts, rate: f64| (node.memory_limit as f64 * rate).min(one_of_each);
        let mut rates = 0.0..1.0;
        for _ in 0..100 {
            let rate = f64::midpoint(rates.start, rates.end);
            match self.nodes.values().map(|node| share(node, rate)).sum::<f64>() < 3.0 * one_of_each {
                true => rates.start = rate,
                false => rates.end = rate,
            }
        }
        self.nodes.iter().map(|(id, node)| (*id, share(node, rates.end))).collect()
    }

    fn rivals_on(&self, group: &GroupFacts, node: NodeId) -> usize {
        group.rivals.iter().filter(|rival| self.groups[rival].voters.contains(&node)).count()
    }

    fn is_permitted(&self, group: &GroupFacts, from: NodeId, to: NodeId) -> bool {
        let after = || &(&group.voters - &[from].into()) | &[to].into();
        !group.voters.contains(&to)
            && !self.nodes[&to].is_disk_full
            && self.zones.count(&after()) >= self.zones.count(&group.voters)
            && self.rivals_on(group, to) <= self.rivals_on(group, from)
    }

    /// A permitted move that separates rivals, or that relieves a node above 1.1 times its share.
    fn missed_move(&self) -> Option<Move> {
        let weights = self.weights();
        let shares = self.shares();
        for (id, group) in &self.groups {
            for &from in &group.voters {
                let fill = weights[&from] / shares[&from];
                if fill <= 1.1 + 1e-6 && group.rivals.is_empty() {
                    continue;
                }
                for &to in self.nodes.keys() {
                    let relieves =
                        fill > 1.1 + 1e-6 && (weights[&to] + group.weight as f64) / shares[&to] < fill - 1e-6;
                    let separates = self.rivals_on(group, to) < self.rivals_on(group, from);
                    if (relieves || separates) && self.is_permitted(group, from, to) {
                        return Some(Move { group: *id, from, to });
                    }
                }
            }
        }
        None
    }

    /// Checks the cluster that `self` has settled into.
    fn check(&self, settled: &Self, name: &str) {
        assert_eq!(settled.missed_move(), None, "{name}");
        for (before, after) in self.groups.values().zip(settled.groups.values()) {
            assert_eq!(after.voters.len(), REPLICAS, "{name}");
            assert!(self.zones.count(&after.voters) >= self.zones.count(&before.voters), "{name}: a zone was lost");
            let mut arrived = after.voters.difference(&before.voters);
            assert!(arrived.all(|node| !self.nodes[node].is_disk_full), "{name}: a full disk got a replica");
        }
        assert_eq!(settled.planner().next_moves(Pinned::default(), 2), [], "{name}: a steady cluster moves");
    }
}

#[test]
fn settled_cluster_has_no_move_that_relieves_an_overloaded_node() {
    let sizes = [(100, 1_024), (100, 64), (4, 1_024), (30, 1_024), (100, 300), (12, 128), (60, 512), (3, 64)];
    for (seed, (node_count, group_count)) in (0..).zip(sizes) {
        let case = Case::random(seed, node_count, group_count);
        let mut planner = case.planner();
        let moves = planner.settle(&Pinned::default());
        let name = format!("seed {seed}");
        assert!(moves <= 2 * REPLICAS * group_count as usize, "{name}: {moves} moves");
        case.check(&case.with_placement(planner.placement()), &name);
    }
}

/// The controller plans two moves at a time, each time from a new model.
#[test]
fn rounds_of_two_moves_settle_too() {
    let mut moved = 0;
    for seed in 0..120 {
        let case = Case::random(seed, 3 + seed % 10, 1 + (seed * 7 % 40) as u32);
        let name = format!("seed {seed}");
        let mut current = case.clone();
        for round in 0.. {
            assert!(round <= 2 * REPLICAS * case.groups.len(), "{name}: the cluster does not settle");
            let mut planner = current.planner();
            let moves = planner.next_moves(Pinned::default(), 2);
            match moves[..] {
                [] => break,
                [_] => {}
                [first, second] => assert_ne!(first.group, second.group, "{name}"),
                _ => panic!("{name}: {moves:?}"),
            }
            moved += moves.len();
            current = current.with_placement(planner.placement());
        }
        case.check(&current, &name);
    }
    assert!(moved > 1_000, "the cases needed only {moved} moves");
}
