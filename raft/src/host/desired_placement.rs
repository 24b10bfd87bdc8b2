//! The directory's nodes and placements, as applied on this node.

use crate::state::GroupState;
use crate::types::NodeId;
use std::collections::BTreeMap;
use vestibule_engine::{
    Directory, DirectoryAnswer, DirectoryQuery, GroupId, GroupPlan, NodeNumber, NodeRecord, PlacementRecord,
    StateMachine, codec,
};

/// The directory's nodes and placements, as applied on this node.
#[derive(Debug, Default)]
pub(crate) struct DesiredPlacement {
    pub(crate) nodes: Vec<NodeRecord>,
    pub(crate) placements: BTreeMap<GroupId, PlacementRecord>,
}

/// Queries the directory, as applied on this node.
pub(crate) fn query_local_directory(state: &GroupState, query: &DirectoryQuery) -> Option<DirectoryAnswer> {
    let (answer, _) = state.query(&codec::encode(query)).ok()?;
    codec::decode::<<Directory as StateMachine>::Answer>(&answer).ok()
}

/// Reads nodes and placements from the directory, as applied on this node.
pub(crate) fn read_desired_placement(state: &GroupState) -> DesiredPlacement {
    let mut desired = DesiredPlacement::default();
    if let Some(DirectoryAnswer::Nodes(nodes)) = query_local_directory(state, &DirectoryQuery::Nodes) {
        desired.nodes = nodes;
    }
    if let Some(DirectoryAnswer::Placements(placements)) = query_local_directory(state, &DirectoryQuery::Placements) {
        desired.placements = placements.into_iter().map(|placement| (placement.group, placement)).collect();
    }
    desired
}

/// Reads the names of nodes from the local replica of the directory.
pub(crate) fn read_node_names(state: &GroupState) -> BTreeMap<NodeId, String> {
    match query_local_directory(state, &DirectoryQuery::NodeNames) {
        Some(DirectoryAnswer::NodeNames(names)) => names.into_iter().map(|(node, name)| (node.0, name)).collect(),
        _ => BTreeMap::new(),
    }
}

/// Reads the group plan from the local replica of the directory.
pub(crate) fn read_group_plan(state: &GroupState) -> GroupPlan {
    match query_local_directory(state, &DirectoryQuery::GroupPlan) {
        Some(DirectoryAnswer::GroupPlan(plan)) => plan,
        _ => GroupPlan::default(),
    }
}

impl DesiredPlacement {
    /// Whether the directory places a group on a node.
    pub(crate) fn is_placed_on(&self, group: GroupId, node: NodeId) -> bool {
        group == GroupId::DIRECTORY
            || self.placements.get(&group).is_some_and(|placement| placement.voters.contains(&NodeNumber(node)))
    }
}
