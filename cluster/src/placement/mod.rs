//! Replica placement: pure functions that assign groups to nodes.
//!
//! A [`Planner`] is a model of the cluster. Its methods in `planner` give each group enough voters, in enough
//! [`Zones`]. Those in `balancing` then give each node its share of the groups' weight.

mod balancing;
mod planner;
mod zones;

pub use balancing::{Move, NodeShare, OVERLOAD_PERCENT, Pinned};
pub use planner::{GroupFacts, NodeFacts, Planner};
pub use zones::Zones;

use crate::ids::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::GroupId;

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

#[cfg(test)]
mod property_tests;
#[cfg(test)]
mod tests;
