//! Examples of the planner's decisions.

use super::*;

const MIB: u64 = 1 << 20;

fn nodes(ids: impl IntoIterator<Item = NodeId>) -> BTreeSet<NodeId> {
    ids.into_iter().collect()
}

/// A cluster to plan for.
#[derive(Clone)]
struct Example {
    zones: Zones,
    nodes: BTreeMap<NodeId, NodeFacts>,
    groups: BTreeMap<GroupId, GroupFacts>,
}

impl Example {
    /// Groups with this many MiB each, round-robin on the first `founders` of the `active` nodes.
    fn new(sizes: &[u64], founders: NodeId, active: impl IntoIterator<Item = NodeId>) -> Self {
        let node = NodeFacts { is_reachable: true, ..NodeFacts::default() };
        let group = |(id, mib): (GroupId, &u64)| {
            let voters = first_voters(id, &nodes(1..=founders));
            (id, GroupFacts { voters, weight: (*mib).max(8) * MIB, memory: mib * MIB, rivals: BTreeSet::new() })
        };
        Self {
            zones: Zones::default(),
            nodes: active.into_iter().map(|id| (id, node)).collect(),
            groups: (1..).map(GroupId).zip(sizes).map(group).collect(),
        }
    }

    /// Gives the nodes one letter each as their zone, starting with node 1.
    fn in_zones(self, letters: &str) -> Self {
        Self { zones: Zones((1..).zip(letters.chars().map(String::from)).collect()), ..self }
    }

    fn with_nodes(mut self, ids: impl IntoIterator<Item = NodeId>, change: impl Fn(&mut NodeFacts)) -> Self {
        ids.into_iter().for_each(|id| change(self.nodes.get_mut(&id).expect("the node is active")));
        self
    }

    fn with_group(mut self, id: u32, change: impl Fn(&mut GroupFacts)) -> Self {
        change(self.groups.get_mut(&GroupId(id)).expect("the group exists"));
        self
    }

    fn planner(self) -> Planner {
        Planner::new(self.zones, self.nodes, self.groups)
    }

    fn settled(self) -> Planner {
        let mut planner = self.planner();
        planner.settle(&Pinned::default());
        planner
    }
}

fn counts(planner: &Planner) -> Vec<usize> {
    planner.nodes.values().map(|node| node.groups.len()).collect()
}

fn memory_mib(planner: &Planner) -> Vec<u64> {
    planner.nodes.values().map(|node| node.memory / MIB).collect()
}

#[test]
fn initial_placement_is_round_robin() {
    let five = nodes(1..=5);
    assert_eq!(first_voters(GroupId(0), &five), nodes([1, 2, 3]));
    assert_eq!(first_voters(GroupId(4), &five), nodes([5, 1, 2]));
    assert_eq!(first_voters(GroupId(7), &nodes([4])), nodes([4]));
    assert_eq!(first_voters(GroupId(7), &nodes([4, 9])), nodes([4, 9]));
    assert_eq!(counts(&Example::new(&[0; 15], 5, 1..=5).planner()), [9; 5]);
}

#[test]
fn leaving_node_is_replaced_by_the_lightest() {
    let mut planner = Example::new(&[0; 8], 4, [1, 2, 4, 5]).planner();
    let before = planner.placement();
    assert!(planner.repair().keys().all(|group| before[group].contains(&3)), "only the necessary groups move");
    assert_eq!(counts(&planner), [6; 4]);
    assert!(planner.repair().is_empty());
}

#[test]
fn voter_without_replacement_stays() {
    let repaired = Example::new(&[0; 2], 3, [1, 2]).planner().repair();
    assert_eq!(
        Vec::from_iter(repaired.into_values()),
        [nodes([1, 2]), nodes([1, 2])],
        "two of two are all there can be"
    );
    assert!(Example::new(&[0; 2], 3, []).planner().repair().is_empty());
    let full = Example::new(&[0; 2], 3, [1, 2, 4]).with_nodes([4], |node| node.is_disk_full = true);
    assert!(full.planner().repair().is_empty());
}

#[test]
fn repair_avoids_a_frozen_node() {
    let example = Example::new(&[0], 3, [1, 2, 4, 5]);
    assert_eq!(example.clone().planner().repair()[&GroupId(1)], nodes([1, 2, 4]));
    let frozen = example.with_nodes([4], |node| node.is_frozen = true);
    assert_eq!(frozen.planner().repair()[&GroupId(1)], nodes([1, 2, 5]));
}

#[test]
fn repair_does_not_exhaust_a_node() {
    let small = Example::new(&[50, 50, 0], 3, [1, 2, 4]).with_nodes([4], |node| node.memory_limit = 100 * MIB);
    assert_eq!(Vec::from_iter(small.planner().repair().into_keys()), [GroupId(1), GroupId(3)]);
}

#[test]
fn under_replicated_groups_use_new_nodes() {
    let mut planner = Example::new(&[0; 4], 1, 1..=3).planner();
    assert_eq!(planner.repair().len(), 4);
    assert_eq!(counts(&planner), [4; 3]);
}

#[test]
fn new_node_gets_its_share_with_the_fewest_moves() {
    let mut planner = Example::new(&[0; 8], 3, 1..=4).planner();
    assert_eq!(planner.settle(&Pinned::default()), 6);
    assert_eq!(counts(&planner), [6; 4]);
}

#[test]
fn eleventh_node_gets_its_share_although_no_node_is_overloaded() {
    let counts = counts(&Example::new(&[0; 100], 10, 1..=11).settled());
    assert!(counts[10] >= 25, "{counts:?}");
}

#[test]
fn new_nodes_get_the_data_and_not_only_the_empty_shards() {
    let planner = Example::new(&[40, 40, 40, 40, 0, 0, 0, 0], 3, 1..=6).settled();
    assert_eq!(memory_mib(&planner), [80; 6]);
}

#[test]
fn shares_follow_the_memory_limits() {
    let limited = |limits: [u64; 6]| {
        let mut example = Example::new(&[0; 30], 3, 1..=6);
        example.nodes.values_mut().zip(limits).for_each(|(node, gib)| node.memory_limit = gib << 30);
        counts(&example.settled())
    };
    assert_eq!(limited([4, 4, 4, 8, 8, 8]), [10, 10, 10, 20, 20, 20]);
    assert_eq!(limited([4, 4, 4, 4, 4, 400]), [12, 12, 12, 12, 12, 30], "a node holds each group at most once");
}

#[test]
fn node_that_is_low_on_memory_gives_data_away_although_others_are_as_busy() {
    let mut example =
        Example::new(&[400, 400, 0, 0], 3, 1..=6).with_nodes(1..=6, |node| node.memory_limit = 1_000 * MIB);
    for id in [3, 4] {
        example = example.with_group(id, |group| {
            group.voters = nodes(4..=6);
            group.weight = 400 * MIB;
        });
    }
    assert_eq!(memory_mib(&example.clone().settled()), [800, 800, 800, 0, 0, 0]);
    let low = example.with_nodes(1..=3, |node| node.is_low_on_memory = true);
    assert_eq!(memory_mib(&low.settled()), [400; 6]);
}

#[test]
fn balancing_does_not_fill_a_node() {
    let busy = Example::new(&[100; 8], 3, 1..=4).with_nodes(1..=4, |node| node.memory_limit = 1_000 * MIB);
    let busy = busy.with_nodes([4], |node| node.memory_used = 350 * MIB);
    assert_eq!(memory_mib(&busy.settled())[3], 200);
}

#[test]
fn large_sales_that_open_together_get_different_nodes() {
    let example = Example::new(&[0; 12], 6, 1..=6);
    assert_eq!(example.groups[&GroupId(1)].voters, example.groups[&GroupId(7)].voters);
    let rivals = example.with_group(1, |it| it.rivals = [GroupId(7)].into());
    let planner = rivals.with_group(7, |it| it.rivals = [GroupId(1)].into()).settled();
    let placement = planner.placement();
    assert!(placement[&GroupId(1)].is_disjoint(&placement[&GroupId(7)]), "{placement:?}");
    assert_eq!(counts(&planner), [6; 6]);
}

#[test]
fn shard_that_prevents_a_balance_is_named() {
    let planner = Example::new(&[0, 900, 0, 0, 0, 0], 3, 1..=6).settled();
    assert_eq!(planner.oversized(), [GroupId(2)]);
    let alone = planner.nodes.values().filter(|node| node.groups == [GroupId(2)].into());
    assert_eq!(alone.count(), 3, "its nodes have nothing else");
    assert_eq!(Example::new(&[0, 900, 0], 3, 1..=3).settled().oversized(), [], "three nodes hold everything anyway");
    assert_eq!(Example::new(&[0; 3], 3, 1..=6).settled().oversized(), [], "there are merely few shards");
}

#[test]
fn each_group_makes_one_move_at_a_time_and_pins_hold() {
    let example = Example::new(&[900, 900, 0, 0], 3, 1..=6);
    let moves = example.clone().planner().next_moves(Pinned::default(), 2);
    assert_eq!(Vec::from_iter(moves.iter().map(|it| it.group.0)), [1, 2]);
    let mut planner = example.planner();
    planner.settle(&Pinned { groups: [GroupId(1)].into(), nodes: nodes([1, 6]) });
    assert_eq!(planner.placement()[&GroupId(1)], nodes(1..=3));
    assert_eq!(counts(&planner), [4, 3, 3, 1, 1, 0]);
}

#[test]
fn full_or_silent_node_keeps_its_replicas_but_gets_no_more() {
    let example = Example::new(&[0; 9], 3, 1..=5);
    let full = counts(&example.clone().with_nodes([4], |node| node.is_disk_full = true).settled());
    assert!(full[3] == 0 && full[4] > 0, "{full:?}");
    let silent = counts(&example.with_nodes([3], |node| node.is_reachable = false).settled());
    assert_eq!(silent, [9, 9, 9, 0, 0], "a group with a silent voter does not move");
}

#[test]
fn new_groups_span_three_zones_evenly() {
    let mut planner = Example::new(&[0; 12], 0, 1..=6).in_zones("aabbcc").planner();
    for group in (1..=12).map(GroupId) {
        planner.place(group, planner.new_voters(group));
    }
    let zones = &planner.zones;
    assert!(planner.placement().values().all(|voters| zones.count(voters) == 3 && zones.decisive(voters).is_none()));
    assert_eq!(counts(&planner), [6; 6]);
}

#[test]
fn groups_spread_into_new_zones_and_stay_spread() {
    let example = Example::new(&[0; 8], 3, 1..=6).in_zones("aaabbc");
    let silent = example.clone().with_nodes([1], |node| node.is_reachable = false);
    assert!(silent.planner().spread().is_empty(), "node 1 may be anywhere");
    let mut planner = example.planner();
    assert_eq!(planner.zones.decisive(&planner.placement()[&GroupId(1)]), Some("a"));
    assert_eq!([(); 3].map(|()| planner.spread().len()), [8, 8, 0]);
    planner.settle(&Pinned::default());
    let loads = counts(&planner);
    assert!(loads[..3].iter().all(|load| (2..=3).contains(load)) && loads[3..] == [4, 4, 8], "{loads:?}");

    planner.nodes.remove(&4);
    planner.repair();
    let placement = planner.placement();
    assert!(placement.values().all(|voters| planner.zones.count(voters) == 3 && !voters.contains(&4)), "{placement:?}");
}
