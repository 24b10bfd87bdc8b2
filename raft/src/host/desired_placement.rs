//! The directory's nodes and placements, as applied on this node.

use crate::state::GroupState;
use crate::types::NodeId;
use std::collections::BTreeMap;
use vestibule_engine::{
    GetGroupPlan, GetNodeNames, GetNodes, GetPlacements, GroupId, GroupPlan, NodeNumber, NodeRecord, PlacementRecord,
    TypedQuery, WireQuery,
};

/// The directory's nodes and placements, as applied on this node.
#[derive(Debug, Default)]
pub(crate) struct DesiredPlacement {
    pub(crate) nodes: Vec<NodeRecord>,
    pub(crate) placements: BTreeMap<GroupId, PlacementRecord>,
}

/// Queries a group, as applied on this node. `None` if its state cannot be read.
pub(crate) fn ask_local<Q: TypedQuery>(state: &GroupState, query: Q) -> Option<Q::Answer> {
    let (answer, _) = state.query(&query.into_wire().encode()).ok()?;
    Q::unpack(Q::Wire::decode_answer(&answer).ok()?).ok()
}

/// Reads nodes and placements from the directory, as applied on this node.
pub(crate) fn read_desired_placement(state: &GroupState) -> DesiredPlacement {
    let mut desired = DesiredPlacement::default();
    if let Some(nodes) = ask_local(state, GetNodes) {
        desired.nodes = nodes;
    }
    if let Some(placements) = ask_local(state, GetPlacements) {
        desired.placements = placements.into_iter().map(|placement| (placement.group, placement)).collect();
    }
    desired
}

/// Reads the names of nodes from the local replica of the directory.
pub(crate) fn read_node_names(state: &GroupState) -> BTreeMap<NodeId, String> {
    ask_local(state, GetNodeNames).into_iter().flatten().map(|(node, name)| (node.0, name)).collect()
}

/// Reads the group plan from the local replica of the directory.
pub(crate) fn read_group_plan(state: &GroupState) -> GroupPlan {
    ask_local(state, GetGroupPlan).unwrap_or_default()
}

impl DesiredPlacement {
    /// Whether the directory places a group on a node.
    pub(crate) fn is_placed_on(&self, group: GroupId, node: NodeId) -> bool {
        group == GroupId::DIRECTORY
            || self.placements.get(&group).is_some_and(|placement| placement.voters.contains(&NodeNumber(node)))
    }
}
