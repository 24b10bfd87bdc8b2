//! Liveness of balancing: the controller reports a settled balance, and leaves no node idle that could relieve another.

use super::Plant;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::GroupId;
use vestibule_proto::v1::BalanceState;
use vestibule_raft::types::NodeId;

/// A node, with the weight that the controller has published for it.
struct WeighedNode<'a> {
    weight: u64,
    zone: Option<&'a str>,
}

impl Plant {
    /// The reason why the nodes are not balanced, or `None` if they are.
    pub(crate) fn unbalanced(&self) -> Option<String> {
        let Some(balance) = self.operator.balance.latest() else {
            return Some("no controller reports the balance".to_owned());
        };
        if balance.state() != BalanceState::Settled {
            return Some(format!("the balance is {:?}", balance.state()));
        }
        let weighed = |node, weight| (node, WeighedNode { weight, zone: self.machines[&node].zone() });
        let nodes: BTreeMap<_, _> = balance.nodes.iter().map(|it| weighed(it.node, it.weight)).collect();
        if !nodes.keys().eq(&self.members()) {
            return Some(format!("the balance covers the nodes {:?}, not {:?}", nodes.keys(), self.members()));
        }
        let placements = self.directory().1.into_values().filter(|it| it.group != GroupId::DIRECTORY);
        let shards: Vec<BTreeSet<NodeId>> =
            placements.map(|placement| placement.voters.iter().map(|voter| voter.0).collect()).collect();
        self.unsettled().or_else(|| find_idle_node(&nodes, &shards))
    }
}

/// Describes a node without a shard that could certainly relieve another one.
///
/// The shards' weights are not published. But the lightest of two or more weighs at most half as much as their node, so
/// its move to a node with less than that half is an improvement. All simulated nodes have the same memory limit.
fn find_idle_node(nodes: &BTreeMap<NodeId, WeighedNode<'_>>, shards: &[BTreeSet<NodeId>]) -> Option<String> {
    let shards_on = |node: NodeId| shards.iter().filter(move |voters| voters.contains(&node));
    let zone = |node: &NodeId| nodes.get(node).and_then(|it| it.zone);
    for (&idle, taker) in nodes.iter().filter(|(node, _)| shards_on(**node).next().is_none()) {
        for (&busy, giver) in nodes.iter().filter(|(_, giver)| giver.weight > 2 * taker.weight) {
            let keeps_zones = |voters: &BTreeSet<NodeId>| {
                taker.zone.is_none() || voters.iter().all(|voter| *voter == busy || zone(voter) != taker.zone)
            };
            let count = shards_on(busy).count();
            if count >= 2 && shards_on(busy).all(keeps_zones) {
                let weight = giver.weight;
                return Some(format!("node {idle} has no shard, but node {busy} has {count} and weighs {weight}"));
            }
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Nodes 1 to 3 weigh 100, and have all shards. Node 4 has none.
    fn find(shard_count: usize, idle_weight: u64, zones: [Option<&str>; 4]) -> Option<String> {
        let weights = [100, 100, 100, idle_weight];
        let nodes = (1..).zip(weights.into_iter().zip(zones).map(|(weight, zone)| WeighedNode { weight, zone }));
        find_idle_node(&nodes.collect(), &vec![BTreeSet::from([1, 2, 3]); shard_count])
    }

    #[test]
    fn detects_an_idle_node_that_could_relieve_another() {
        assert_eq!(find(2, 0, [None; 4]).as_deref(), Some("node 4 has no shard, but node 1 has 2 and weighs 100"));
        assert_eq!(find(1, 0, [None; 4]), None, "moving the only shard gains nothing");
        assert_eq!(find(2, 50, [None; 4]), None, "the metadata group may keep a node busy");
    }

    #[test]
    fn an_idle_node_need_not_take_a_second_replica_into_its_zone() {
        let found = find(2, 0, ["a", "b", "c", "c"].map(Some));
        assert_eq!(found.as_deref(), Some("node 4 has no shard, but node 3 has 2 and weighs 100"));
    }
}
