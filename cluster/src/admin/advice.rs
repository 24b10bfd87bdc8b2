//! Recommendations for a working cluster, and the history of replica and leader moves.

use super::{Overview, voters};
use crate::ids::NodeId;
use crate::placement::Zones;
use std::collections::BTreeMap;
use std::fmt;
use vestibule_engine::{GroupId, NodeState};
use vestibule_proto::v1::Move;

/// A recommendation for operators. Its `Display` text says what to change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Advice {
    /// There are more active nodes than shard groups, so some nodes lead no sale. The metadata group holds none.
    TooFewGroups {
        /// Active nodes.
        nodes: usize,
        /// Shard groups.
        groups: usize,
    },
    /// This active node hosts no shard group.
    Unused(NodeId),
    /// Groups lose their quorum if one zone fails.
    DecisiveZone {
        /// The zone.
        zone: String,
        /// The number of affected groups.
        groups: usize,
    },
    /// A node has no zone, although other nodes do.
    NoZone(NodeId),
}

impl fmt::Display for Advice {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooFewGroups { nodes, groups } => write!(
                out,
                "sales run in {groups} of the {} groups, too few to keep all {nodes} nodes busy: `vestibule ctl groups {}` \
                 makes more",
                groups + 1,
                (2 * nodes).max(64)
            ),
            Self::Unused(node) => {
                write!(out, "no group uses node {node}: `vestibule ctl rebalance` gives it its share")
            }
            Self::DecisiveZone { zone, groups } => write!(
                out,
                "if zone {zone} is lost, {groups} of the groups lose their quorum: run nodes in three zones"
            ),
            Self::NoZone(node) => {
                write!(out, "node {node} has no zone, so it counts as a separate zone: see `--zone`")
            }
        }
    }
}

impl Overview {
    /// Recommendations for operators. None of them is an error.
    pub fn advice(&self) -> Vec<Advice> {
        let active = self.nodes.values().filter(|record| record.state == NodeState::Active);
        let active: Vec<NodeId> = active.map(|record| record.node.0).collect();
        let shards: Vec<_> = self.placements.values().filter(|it| it.group != GroupId::DIRECTORY).map(voters).collect();
        if shards.is_empty() {
            return Vec::new();
        }
        let nodes = active.len();
        let groups = shards.len();
        let mut advice = Vec::from_iter((nodes > groups).then_some(Advice::TooFewGroups { nodes, groups }));
        let unused = active.iter().filter(|node| self.is_there(**node) && shards.iter().all(|it| !it.contains(node)));
        advice.extend(unused.copied().map(Advice::Unused));

        let zones = Zones::of(self.answers());
        let mut decisive = BTreeMap::new();
        for placement in self.placements.values() {
            if let Some(zone) = zones.decisive(&voters(placement).into_iter().collect()) {
                *decisive.entry(zone.to_owned()).or_insert(0) += 1;
            }
        }
        advice.extend(decisive.into_iter().map(|(zone, groups)| Advice::DecisiveZone { zone, groups }));
        let is_nameless = |node: &NodeId| !zones.is_empty() && self.is_there(*node) && zones.name(*node).is_none();
        advice.extend(active.into_iter().filter(is_nameless).map(Advice::NoZone));
        advice
    }

    /// The controller's latest leader and voter changes, newest first. Elections are not included.
    pub fn moves(&self) -> Vec<&Move> {
        let mut moves: Vec<&Move> = self.answers().flat_map(|report| report.moves.iter().rev()).collect();
        moves.sort_by_key(|moved| std::cmp::Reverse(moved.at));
        moves
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{NodeNumber, NodeRecord, PlacementRecord};
    use vestibule_proto::v1::StatusResponse;

    /// Returns the advice for a cluster with one node per entry of `zones`, and all groups on the first three nodes.
    fn advice(zones: &[&str], groups: u32) -> Vec<Advice> {
        let record = |id| NodeRecord {
            node: NodeNumber(id),
            address: String::new(),
            incarnation: 1,
            state: NodeState::Active,
            version: 1,
        };
        let placement = |group| PlacementRecord { group, voters: [1, 2, 3].map(NodeNumber).into(), version: 1 };
        let report =
            |(node, zone): (u64, &&str)| StatusResponse { node, zone: (*zone).to_owned(), ..Default::default() };
        let overview = Overview {
            nodes: (1..=zones.len() as u64).map(|id| (id, record(id))).collect(),
            placements: (0..=groups).map(GroupId).map(|group| (group, placement(group))).collect(),
            reports: (1..).zip(zones).map(|node| (String::new(), Ok(report(node)))).collect(),
            silence: None,
        };
        overview.advice()
    }

    #[test]
    fn too_few_groups_counts_the_metadata_group_like_the_status_does() {
        let text = advice(&["", "", ""], 2)[0].to_string();
        assert!(text.starts_with("sales run in 2 of the 3 groups, too few to keep all 3 nodes busy:"), "{text}");
    }

    #[test]
    fn unused_nodes_and_critical_zones_are_reported() {
        assert_eq!(advice(&["", "", ""], 3), []);
        assert_eq!(advice(&["a", "b", "c"], 3), []);
        assert_eq!(advice(&["", "", "", ""], 3), [Advice::TooFewGroups { nodes: 4, groups: 3 }, Advice::Unused(4)]);
        let decisive = Advice::DecisiveZone { zone: "a".to_owned(), groups: 9 };
        assert_eq!(advice(&["a", "", "a"], 8), [decisive, Advice::NoZone(2)]);
    }
}
