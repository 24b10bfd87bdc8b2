//! Fake cluster nodes for the operator API. Tests can make them unreachable.

use super::{LocalCluster, World};
use futures::FutureExt;
use futures::future::BoxFuture;
use std::time::Duration;
use vestibule_cluster::admin::{Admin, Nodes};
use vestibule_cluster::seams::Clock;
use vestibule_engine::{DirectoryCommand, Envelope, GroupId, NodeNumber, RegisterNode, SetPlacement, StateMachine};
use vestibule_proto::v1::{
    Follower, GroupStatus, Member, PlannedPlacement, RebalanceRequest, RebalanceResponse, StatusResponse,
};

/// The number of groups, including the directory.
const GROUPS: u32 = 3;
/// The nodes on which every group has its replicas.
const VOTERS: [u64; 3] = [1, 2, 3];

fn address(node: u64) -> String {
    format!("10.0.0.{node}:7101")
}

impl World {
    /// Adds `count` nodes. Without `may_change`, the gateway's access to them is read-only.
    pub fn with_nodes(self, count: u64, may_change: bool) -> Self {
        let at = self.clock.now();
        let mut machines = self.cluster.machines.lock();
        let mut tell = |command| {
            let reply = machines.directory.apply(at, &[Envelope { request: None, command }]);
            reply[0].result.as_ref().unwrap();
        };
        for node in (1..=count).map(NodeNumber) {
            let request = RegisterNode { node, expected_version: None, address: address(node.0), incarnation: 1 };
            tell(DirectoryCommand::RegisterNode(request));
        }
        for group in (0..GROUPS).map(GroupId) {
            let voters = VOTERS.map(NodeNumber).to_vec();
            tell(DirectoryCommand::SetPlacement(SetPlacement { group, expected_version: None, voters }));
        }
        drop(machines);
        let admin = Admin::new(self.cluster.clone(), self.ids.clone());
        let gateway = self.gateway.with_admin(admin.clone(), may_change.then_some(admin));
        Self { router: gateway.router(), gateway, ..self }
    }
}

impl LocalCluster {
    fn is_unreachable(&self, node: u64) -> bool {
        self.unreachable_nodes.lock().contains(&node)
    }

    /// The group's state on a node. An unreachable leader still reports itself as leader after a new election.
    fn group_status(&self, group: u32, node: u64) -> GroupStatus {
        let turn = (0..3).map(|step| VOTERS[(group as usize + step) % 3]);
        let leader = turn.into_iter().find(|voter| !self.is_unreachable(*voter)).unwrap_or_default();
        let followers = VOTERS.into_iter().filter(|voter| leader == node && *voter != node);
        let follower = |node| Follower {
            node,
            matched_index: 60,
            silent_ms: if self.is_unreachable(node) { 60_000 } else { 100 },
        };
        GroupStatus {
            group,
            leader,
            term: 1,
            last_log_index: 100,
            voters: VOTERS.to_vec(),
            followers: followers.map(follower).collect(),
            level: vestibule_engine::LEVEL_MAX,
            memory_bytes: u64::from(group) * (200 << 20),
            ..GroupStatus::default()
        }
    }
}

impl Nodes for LocalCluster {
    fn addresses(&self) -> Vec<String> {
        VOTERS.map(address).to_vec()
    }

    fn ask<'a>(&'a self, asked: &'a str, timeout: Duration) -> BoxFuture<'a, Result<StatusResponse, String>> {
        async move {
            let node = (1..10).find(|node| address(*node) == asked).filter(|node| !self.is_unreachable(*node));
            let Some(node) = node else {
                // Like a node whose packets are lost.
                tokio::time::sleep(timeout).await;
                return Err("the node gave no answer in time".to_owned());
            };
            let groups = (0..GROUPS).filter(|_| VOTERS.contains(&node));
            let member = |node| Member { node, address: address(node), state: "active".to_owned() };
            let is_controller = self.group_status(GroupId::DIRECTORY.0, node).leader == node;
            Ok(StatusResponse {
                node,
                cluster: "test".to_owned(),
                groups: groups.map(|group| self.group_status(group, node)).collect(),
                members: VOTERS.map(member).to_vec(),
                incarnation: "1".to_owned(),
                clock_ahead_ms: node as i64,
                level_max: vestibule_engine::LEVEL_MAX,
                version: "1.4.0".to_owned(),
                disk_free_bytes: 138_000_000_000,
                disk_size_bytes: 200_000_000_000,
                balance: if is_controller { self.balance.lock().clone() } else { None },
                ..StatusResponse::default()
            })
        }
        .boxed()
    }

    /// Plans to move g2 to node 4, and moves nothing.
    fn rebalance<'a>(
        &'a self,
        _: &'a str,
        request: RebalanceRequest,
        _: Duration,
    ) -> BoxFuture<'a, Result<RebalanceResponse, String>> {
        let mut balance = self.balance.lock();
        if request.lift_freezes
            && let Some(balance) = &mut *balance
        {
            balance.freezes.clear();
        }
        let plan = Vec::from_iter(request.with_plan.then(|| PlannedPlacement { group: 2, voters: vec![1, 2, 4] }));
        let response = RebalanceResponse { balance: balance.clone(), plan, left_out: Vec::new() };
        async { Ok(response) }.boxed()
    }

    fn name<'a>(&'a self, _: &'a str) -> BoxFuture<'a, Result<String, String>> {
        async { Ok("test".to_owned()) }.boxed()
    }

    fn hand_over<'a>(&'a self, _: &'a str, group: GroupId, to: u64, _: Duration) -> BoxFuture<'a, Result<(), String>> {
        let is_voter = VOTERS.contains(&to);
        async move { if is_voter { Ok(()) } else { Err(format!("node {to} is no voter of {group}")) } }.boxed()
    }
}
