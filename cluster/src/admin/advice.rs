//! Recommendations for a working cluster, its balance in operators' words, and the history of replica and leader moves.

use super::{Admin, AdminError, Overview, STATUS_TIMEOUT, voters};
use crate::ids::NodeId;
use crate::placement::Zones;
use std::collections::BTreeMap;
use std::fmt;
use vestibule_engine::{GetGroupUsage, GroupId, GroupUsage, NodeState};
use vestibule_proto::v1::{BalanceState, Freeze, Move};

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
    /// This active node hosts no shard group, and the controller plans to give it none.
    Unused(NodeId),
    /// A shard is too large for a better balance.
    Oversized {
        /// The shard.
        group: GroupId,
        /// The memory that one replica takes.
        memory_bytes: u64,
        /// Whether load and expected buyers are most of its weight.
        is_busy: bool,
    },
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
            Self::Unused(node) => write!(
                out,
                "no group uses node {node}: check that all nodes are healthy and that it has free memory, or add shards \
                 with `vestibule ctl groups`"
            ),
            Self::Oversized { group, is_busy: true, .. } => write!(
                out,
                "{group} is too large for a better balance, because of its current or expected buyers. A shard cannot be \
                 split: if its nodes cannot keep up, give them more cores"
            ),
            Self::Oversized { group, memory_bytes, is_busy: false } => write!(
                out,
                "{group} is too large for a better balance, with {} MiB of data. A shard cannot be split: if its nodes run \
                 low on memory, give them more",
                memory_bytes.div_ceil(1 << 20),
            ),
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

impl Admin {
    /// How much of its limit on showtimes each shard uses. Nodes of release 0.6 cannot answer this.
    pub async fn group_usage(&self) -> Result<Vec<GroupUsage>, AdminError> {
        self.read(GetGroupUsage, STATUS_TIMEOUT).await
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
        if let Some(balance) = self.balance().filter(|it| it.state() == BalanceState::Settled) {
            let weighed = balance.nodes.iter().map(|it| it.node);
            advice.extend(weighed.filter(|node| shards.iter().all(|it| !it.contains(node))).map(Advice::Unused));
        }
        advice.extend(self.oversized());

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

    /// The shards that are too large for a better balance, the heaviest first.
    pub fn oversized(&self) -> Vec<Advice> {
        let groups = self.balance().into_iter().flat_map(|it| &it.oversized);
        let advice = groups.map(|it| Advice::Oversized {
            group: GroupId(it.group),
            memory_bytes: it.memory_bytes,
            is_busy: it.weight / 2 > it.memory_bytes,
        });
        advice.collect()
    }

    /// The weight of each active node that answers, as a percentage of its share. Empty while no controller answers.
    pub fn share_percents(&self) -> BTreeMap<NodeId, u64> {
        let nodes = self.balance().into_iter().flat_map(|it| &it.nodes);
        nodes.filter_map(|it| Some((it.node, it.weight.saturating_mul(100).checked_div(it.share)?))).collect()
    }

    /// The freezes that are in force.
    pub fn freezes(&self) -> &[Freeze] {
        self.balance().map_or(&[], |it| &it.freezes)
    }

    /// Describes each freeze, and how to override it.
    pub fn freeze_notices(&self) -> Vec<String> {
        let now = self.answers().find(|it| it.balance.is_some()).map_or(0, |it| it.now);
        let describe = |freeze: &Freeze| {
            format!(
                "moves to and from nodes {:?} are frozen for {} min more, around a large opening in {}: \
                 `vestibule ctl rebalance --ignore-freeze` overrides this",
                freeze.nodes,
                freeze.until.saturating_sub(now).div_ceil(60_000),
                GroupId(freeze.group)
            )
        };
        self.freezes().iter().map(describe).collect()
    }

    /// Says that the cluster is being balanced, or will be.
    pub fn balancing_notice(&self) -> Option<&'static str> {
        match self.balance()?.state() {
            BalanceState::Unspecified => None,
            BalanceState::Settled if self.routine_moves().is_empty() => None,
            BalanceState::Settled | BalanceState::Moving => {
                Some("replicas are moving to balance the nodes: `vestibule ctl rebalance` shows the progress")
            }
            BalanceState::Waiting => {
                Some("replicas will move to balance the nodes, once those have been stable for a while")
            }
            BalanceState::Frozen => Some("replicas will move to balance the nodes, once the freeze ends"),
        }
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
    use vestibule_proto::v1::{Balance, GroupStatus, GroupWeight, NodeShare, StatusResponse};

    /// A cluster with one node per entry of `zones`, and all groups on the first three nodes. Node 1 reports `balance`.
    fn overview(zones: &[&str], groups: u32, balance: Balance) -> Overview {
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
        let mut overview = Overview {
            nodes: (1..=zones.len() as u64).map(|id| (id, record(id))).collect(),
            placements: (0..=groups).map(GroupId).map(|group| (group, placement(group))).collect(),
            reports: (1..).zip(zones).map(|node| (String::new(), Ok(report(node)))).collect(),
            silence: None,
        };
        let leader = overview.reports[0].1.as_mut().expect("the node has a report");
        leader.groups = vec![GroupStatus { leader: 1, voters: vec![1, 2, 3], ..GroupStatus::default() }];
        leader.balance = Some(balance);
        overview
    }

    fn shares(count: u64) -> Vec<NodeShare> {
        (1..=count).map(|node| NodeShare { node, weight: if node > 3 { 0 } else { 40 }, share: 30 }).collect()
    }

    fn settled() -> Balance {
        Balance { state: BalanceState::Settled.into(), ..Balance::default() }
    }

    fn advice(zones: &[&str], groups: u32) -> Vec<Advice> {
        overview(zones, groups, Balance { nodes: shares(zones.len() as u64), ..settled() }).advice()
    }

    #[test]
    fn new_node_needs_no_advice_while_its_share_is_on_the_way() {
        let balance = Balance { nodes: shares(4), state: BalanceState::Waiting.into(), ..Balance::default() };
        let overview = overview(&[""; 4], 8, balance);
        assert_eq!(overview.advice(), []);
        assert!(overview.balancing_notice().is_some_and(|it| it.starts_with("replicas will move")));
        assert_eq!(overview.share_percents(), BTreeMap::from([(1, 133), (2, 133), (3, 133), (4, 0)]));
    }

    #[test]
    fn oversized_shard_and_freeze_are_named_with_what_helps() {
        let oversized = vec![GroupWeight { group: 2, weight: 500 << 20, memory_bytes: 400 << 20 }];
        let freezes = vec![Freeze { group: 3, nodes: vec![1, 2, 3], until: 200_000 }];
        let overview = overview(&[""; 3], 8, Balance { oversized, freezes, ..settled() });
        let advice = overview.advice()[0].to_string();
        assert!(advice.starts_with("g2 is too large for a better balance, with 400 MiB of data. "), "{advice}");
        let freeze = &overview.freeze_notices()[0];
        assert!(
            freeze.contains("[1, 2, 3] are frozen for 4 min more") && freeze.contains("--ignore-freeze"),
            "{freeze}"
        );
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
