//! The endpoints for cluster.

use crate::bodies::cluster::{ClusterBody, NodeInput, RebalancedBody, TransferInput, TransferredBody, WantedNode};
use crate::code::Code;
use crate::endpoint::ParameterType::Flag;
use crate::endpoint::{Endpoint, Parameter, Tag, endpoints, query};
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Cluster", about: "Manage the nodes, as `vestibule ctl` does." };

const NODES: &[Code] = &[Code::NoWayToNodes, Code::OnlyOperators, Code::NotDone];

const FORCE: &[Parameter] =
    &[query("force", Flag, "Proceed even if too few active nodes remain for all replicas. Default `false`.")];

const IGNORE_FREEZE: &[Parameter] = &[query(
    "ignoreFreeze",
    Flag,
    "End the freezes around large openings, so that replicas move now. Default `false`.",
)];

endpoints!(
    /// Returns the nodes, groups, balance and current problems.
    pub static GET_CLUSTER: Endpoint<(), (), ClusterBody> =
        Endpoint::get("/api/v1/admin/cluster").for_operators().returns(200, "The cluster").errors(NODES);

    /// Registers a node. It gets its share of the groups by itself.
    pub static ADD_NODE: Endpoint<(), NodeInput, WantedNode> = Endpoint::post("/api/v1/admin/nodes")
        .for_operators()
        .takes(|| json!({"id": 4, "address": "node4.internal:7000"}))
        .returns(201, "The node")
        .errors(NODES)
        .errors(&[Code::AlreadyExists, Code::OutOfBounds]);

    /// Moves all groups away from a node, then removes it.
    pub static REMOVE_NODE: Endpoint<u64, (), WantedNode> = Endpoint::delete("/api/v1/admin/nodes/{id}")
        .for_operators()
        .parameters(FORCE)
        .parameters(IGNORE_FREEZE)
        .errors(&[Code::TooFewNodes])
        .returns(200, "The node's desired state")
        .errors(NODES)
        .errors(&[Code::InUse]);

    /// Moves all groups off a node without removing it.
    pub static DRAIN_NODE: Endpoint<u64, (), WantedNode> = Endpoint::post("/api/v1/admin/nodes/{id}/drain")
        .for_operators()
        .parameters(FORCE)
        .parameters(IGNORE_FREEZE)
        .errors(&[Code::TooFewNodes])
        .returns(200, "The node's desired state")
        .errors(NODES);

    /// Reactivates a drained node. It gets its share back by itself.
    pub static ACTIVATE_NODE: Endpoint<u64, (), WantedNode> = Endpoint::delete("/api/v1/admin/nodes/{id}/drain")
        .for_operators()
        .returns(200, "The node's desired state")
        .errors(NODES);

    /// Starts balancing the nodes now. The cluster also does this by itself, once its nodes are stable.
    pub static REBALANCE: Endpoint<(), (), RebalancedBody> = Endpoint::post("/api/v1/admin/rebalance")
        .for_operators()
        .parameters(IGNORE_FREEZE)
        .returns(200, "The planned moves")
        .errors(NODES)
        .errors(&[Code::VersionMismatch]);

    /// Transfers a group's leadership to another node.
    pub static TRANSFER_LEADER: Endpoint<u64, TransferInput, TransferredBody> =
        Endpoint::post("/api/v1/admin/groups/{id}/transfer")
            .for_operators()
            .takes(|| json!({"to": 2}))
            .returns(200, "The new leader")
            .errors(NODES)
            .errors(&[Code::NoSuchNode]);
);
