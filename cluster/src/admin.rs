//! Cluster administration: read the status, add and remove nodes, and move replicas and leaders.
//!
//! Most commands only change the desired state in the directory (the metadata group), and the controller then
//! reconciles the nodes. A leadership transfer is the exception: the leader executes it at once. `health` compares the
//! nodes' reports with the desired state, `advice` suggests improvements, and `nodes` calls individual nodes.
//! `bootstrap` initialises a cluster and admits named nodes, `redundancy` says which nodes may stop, and `processes`
//! covers gateways, relays and upgrades. `diagnosis` names cut links and slow nodes, and `balance` asks the controller to
//! balance the nodes.

mod advice;
mod backup;
mod balance;
mod bootstrap;
mod diagnosis;
mod health;
mod nodes;
mod processes;
mod redundancy;

pub use advice::Advice;
pub use balance::{PlannedPlacement, Rebalanced};
pub use health::{HealthIssue, LeaderReport, is_short_of_memory, voters};
pub use nodes::Nodes;
pub use processes::{Processes, WaitingEmail};

use crate::cluster::{Cluster, Consistency, ProposeError, QueryError};
use crate::ids::NodeId;
use crate::placement::REPLICAS;
use crate::reach::Isolation;
use crate::seams::IdSource;
use futures::future::{join, join_all};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};
use vestibule_engine::{
    Directory, DirectoryCommand, Envelope, GetGroupPlan, GetNodes, GetPlacements, GroupId, GroupPlan, LEVEL_SERVED_MIN,
    Level, NodeNumber, NodeRecord, NodeState, Outcome, PlacementRecord, PlanGroups, Refusal, RegisterNode, RequestId,
    RetireNode, RoutedQuery, SetNodeState,
};
use vestibule_proto::v1;

/// How long a node may take to report its status.
const STATUS_TIMEOUT: Duration = Duration::from_secs(2);
/// How long `add_node` waits for the new node to listen. Operators often add a node right after starting it.
const START_TIMEOUT: Duration = Duration::from_secs(15);
/// How long `add_node` waits between attempts to reach the new node.
const START_RETRY_INTERVAL: Duration = Duration::from_millis(100);
/// How long the directory may take to answer.
const TIMEOUT: Duration = Duration::from_secs(10);
/// The timeout for the directory and for each node in [`Admin::quick_overview`], which pages and `ctl` poll.
const QUICK_OVERVIEW_TIMEOUT: Duration = Duration::from_secs(1);

/// A node's status, or the error from requesting it.
type Report = Result<v1::StatusResponse, String>;

/// Why an operator's command failed.
#[derive(Debug, thiserror::Error)]
pub enum AdminError {
    /// The directory refused the command.
    #[error("refused by the metadata group: {0}")]
    Refused(Refusal),
    /// The directory did not respond. The command may still take effect; sending it again is safe.
    #[error(transparent)]
    NotProposed(#[from] ProposeError),
    /// The directory could not be read.
    #[error(transparent)]
    NotRead(#[from] QueryError),
    /// There is no such node.
    #[error("there is no node {0}")]
    NoSuchNode(NodeId),
    /// Too few nodes would be left.
    #[error(
        "without node {node} there are {left} active nodes, fewer than the {REPLICAS} replicas of each \
         group; add a node first, or force it"
    )]
    TooFewNodes {
        /// The node to drain or remove.
        node: NodeId,
        /// The number of active nodes that would remain.
        left: u32,
    },
    /// The node refused the request or was unreachable.
    #[error("{0}")]
    Failed(String),
    /// No node can be reached.
    #[error("{0}")]
    Isolated(Isolation),
}

/// The desired state in the directory, and the actual state that the nodes report.
#[derive(Debug, Clone)]
pub struct Overview {
    /// The nodes in the directory, removed ones included. Empty when the directory does not respond.
    pub nodes: BTreeMap<NodeId, NodeRecord>,
    /// The desired voters of each group.
    pub placements: BTreeMap<GroupId, PlacementRecord>,
    /// Each node's report, with the address that was queried.
    pub reports: Vec<(String, Report)>,
    /// The error, if the directory could not be read.
    pub silence: Option<String>,
}

impl Overview {
    /// The address at which the leader of a group has answered.
    fn leader_address(&self, group: GroupId) -> Option<&str> {
        let led = self.reports.iter().filter_map(|(address, report)| {
            let report = report.as_ref().ok()?;
            let status = report.groups.iter().find(|status| status.group == group.0)?;
            (status.leader == report.node).then_some((status.term, address.as_str()))
        });
        led.max().map(|(_, address)| address)
    }
}

/// The client for cluster administration.
#[derive(Clone)]
pub struct Admin {
    cluster: Arc<dyn Nodes>,
    ids: Arc<dyn IdSource>,
}

impl Admin {
    /// Creates a client for `cluster`. Each command gets a request id from `ids`.
    pub fn new(cluster: Arc<dyn Nodes>, ids: Arc<dyn IdSource>) -> Self {
        Self { cluster, ids }
    }

    /// A linearizable read.
    async fn read<Q: RoutedQuery>(&self, query: Q, timeout: Duration) -> Result<Q::Answer, AdminError> {
        let cluster: &dyn Cluster = &*self.cluster;
        let answer = cluster.ask(query, Consistency::Linearizable, cluster.scale_timeout(timeout)).await;
        answer.map_err(|error| self.with_isolation_error(error.into()))
    }

    /// Replaces a timeout error with the connection errors when no node is reachable.
    fn with_isolation_error(&self, error: AdminError) -> AdminError {
        let is_silence = matches!(
            error,
            AdminError::NotRead(QueryError::Unavailable(_)) | AdminError::NotProposed(ProposeError::NoLeader(_))
        );
        self.cluster.isolation().filter(|_| is_silence).map_or(error, AdminError::Isolated)
    }

    async fn propose_to_directory(&self, command: DirectoryCommand) -> Result<Outcome, AdminError> {
        let cluster: &dyn Cluster = &*self.cluster;
        // The request id makes retries idempotent: a repeated command returns its first result.
        let envelope = Envelope { request: Some(RequestId(self.ids.draw())), command };
        let reported = cluster.propose::<Directory>(GroupId::DIRECTORY, &envelope, TIMEOUT).await;
        let (reply, _) = reported.map_err(|error| self.with_isolation_error(error.into()))?;
        reply.result.map_err(AdminError::Refused)
    }

    /// All nodes registered in the directory, including removed ones.
    pub async fn nodes(&self) -> Result<BTreeMap<NodeId, NodeRecord>, AdminError> {
        self.nodes_within(TIMEOUT).await
    }

    async fn nodes_within(&self, timeout: Duration) -> Result<BTreeMap<NodeId, NodeRecord>, AdminError> {
        Ok(self.read(GetNodes, timeout).await?.into_iter().map(|node| (node.node.0, node)).collect())
    }

    /// The desired voters of each group.
    pub async fn placements(&self) -> Result<BTreeMap<GroupId, PlacementRecord>, AdminError> {
        self.placements_within(TIMEOUT).await
    }

    async fn placements_within(&self, timeout: Duration) -> Result<BTreeMap<GroupId, PlacementRecord>, AdminError> {
        Ok(self.read(GetPlacements, timeout).await?.into_iter().map(|placement| (placement.group, placement)).collect())
    }

    async fn node(&self, node: NodeId) -> Result<NodeRecord, AdminError> {
        self.nodes().await?.remove(&node).ok_or(AdminError::NoSuchNode(node))
    }

    /// The nodes and placements in the directory, and a report from every node. Unavailable parts are omitted.
    pub async fn overview(&self) -> Overview {
        let mut overview = self.directory_overview(TIMEOUT).await;
        self.fetch_remaining_reports(&mut overview, STATUS_TIMEOUT).await;
        overview
    }

    /// Like [`Self::overview`], but returns within about two seconds even if nodes do not respond, which suits polling.
    pub async fn quick_overview(&self) -> Overview {
        let addresses = self.cluster.addresses();
        let (mut overview, reports) = join(
            self.directory_overview(QUICK_OVERVIEW_TIMEOUT),
            self.fetch_reports(addresses, QUICK_OVERVIEW_TIMEOUT),
        )
        .await;
        overview.reports = reports;
        self.fetch_remaining_reports(&mut overview, QUICK_OVERVIEW_TIMEOUT).await;
        overview
    }

    /// The nodes and placements in the directory, without reports.
    async fn directory_overview(&self, timeout: Duration) -> Overview {
        let (nodes, placements) = join(self.nodes_within(timeout), self.placements_within(timeout)).await;
        let silence = nodes.as_ref().err().or(placements.as_ref().err()).map(ToString::to_string);
        let nodes = nodes.unwrap_or_default();
        let placements = placements.unwrap_or_default();
        Overview { nodes, placements, reports: Vec::new(), silence }
    }

    async fn fetch_reports(&self, addresses: Vec<String>, timeout: Duration) -> Vec<(String, Report)> {
        let asked = addresses.into_iter().map(|address| async {
            let answer = self.cluster.ask(&address, self.cluster.scale_timeout(timeout)).await;
            (address, answer)
        });
        join_all(asked).await
    }

    /// Queries the remaining nodes and sorts the reports: registered nodes first, then other known addresses. Removed
    /// nodes are omitted.
    async fn fetch_remaining_reports(&self, overview: &mut Overview, timeout: Duration) {
        let (gone, present): (Vec<&NodeRecord>, Vec<&NodeRecord>) =
            overview.nodes.values().partition(|node| node.state == NodeState::Removed);
        let mut addresses: Vec<String> = present.iter().map(|node| node.address.clone()).collect();
        let gone: BTreeSet<&String> = gone.iter().map(|node| &node.address).collect();
        for seed in self.cluster.addresses() {
            if !addresses.contains(&seed) && !gone.contains(&seed) {
                addresses.push(seed);
            }
        }
        let mut reports: BTreeMap<String, Report> = std::mem::take(&mut overview.reports).into_iter().collect();
        let others = addresses.iter().filter(|address| !reports.contains_key(*address)).cloned().collect();
        reports.extend(self.fetch_reports(others, timeout).await);
        let report = |address: String| reports.remove(&address).map(|report| (address, report));
        overview.reports = addresses.into_iter().filter_map(report).collect();
    }

    /// The status of a node. Waits up to 15 s for a node that was just started.
    async fn wait_for_status(&self, address: &str) -> Result<v1::StatusResponse, AdminError> {
        let deadline = Instant::now() + START_TIMEOUT;
        loop {
            match self.cluster.ask(address, STATUS_TIMEOUT).await {
                Ok(status) => return Ok(status),
                Err(why) if Instant::now() >= deadline => return Err(AdminError::Failed(format!("{address}: {why}"))),
                Err(_) => sleep(START_RETRY_INTERVAL).await,
            }
        }
    }

    /// Adds a running node to the cluster, waiting up to 15 s for it to respond. `address` must be the node's
    /// advertised address.
    pub async fn add_node(&self, node: NodeId, address: &str) -> Result<NodeRecord, AdminError> {
        let status = self.wait_for_status(address).await?;
        if status.node != node {
            return Err(AdminError::Failed(format!("node {} listens at {address}, not node {node}", status.node)));
        }
        // Only an unregistered node has an empty state. A registered node may have changed its address since it
        // registered.
        let is_itself = |member: &&v1::Member| member.node == node && member.state.is_empty();
        let own = status.members.iter().find(is_itself).map(|member| member.address.as_str());
        if let Some(own) = own.filter(|own| *own != address) {
            return Err(AdminError::Failed(format!(
                "node {node} was reached at {address}, but advertises and would register {own}: add it as {own}, \
                 or start it with `--advertise {address}`"
            )));
        }
        let level = self.level().await.unwrap_or_default().max(LEVEL_SERVED_MIN);
        let program_level = status.level_max.max(1);
        if program_level < level {
            return Err(AdminError::Failed(format!(
                "the cluster is at level {level}, but node {node} supports only up to {program_level}: start a \
                 newer version there"
            )));
        }
        let ours = self.cluster.name(address).await.map_err(AdminError::Failed)?;
        if status.cluster != ours {
            return Err(AdminError::Failed(format!(
                "node {node} at {address} was started for the cluster {:?}, and this is {ours:?}: give it an empty data \
                 directory and `--cluster {ours}`",
                status.cluster
            )));
        }
        let incarnation = u128::from_str_radix(&status.incarnation, 16)
            .map_err(|_| AdminError::Failed(format!("{address} did not report a valid data incarnation")))?;
        let number = NodeNumber(node);
        let request = RegisterNode { node: number, expected_version: None, address: address.to_owned(), incarnation };
        self.propose_to_directory(DirectoryCommand::RegisterNode(request)).await?;
        self.node(node).await
    }

    /// The directory's level (cluster version) according to the reachable nodes, if any responds.
    async fn level(&self) -> Option<Level> {
        let reports = self.fetch_reports(self.cluster.addresses(), STATUS_TIMEOUT).await;
        let groups = reports.into_iter().filter_map(|(_, report)| report.ok()).flat_map(|status| status.groups);
        groups.filter(|group| group.group == GroupId::DIRECTORY.0).map(|group| group.level).max()
    }

    /// Moves a node's replicas and leaderships to other nodes. The node stays a member and can be reactivated.
    pub async fn drain(&self, node: NodeId, force: bool) -> Result<NodeRecord, AdminError> {
        self.retire(node, NodeState::Draining, force).await
    }

    /// Decommissions a node, which may be dead: replaces it in all its groups, then removes it permanently.
    pub async fn remove_node(&self, node: NodeId, force: bool) -> Result<NodeRecord, AdminError> {
        self.retire(node, NodeState::Leaving, force).await
    }

    async fn retire(&self, node: NodeId, state: NodeState, force: bool) -> Result<NodeRecord, AdminError> {
        let nodes = self.nodes().await?;
        let record = nodes.get(&node).ok_or(AdminError::NoSuchNode(node))?;
        if record.state == NodeState::Removed {
            return match state {
                NodeState::Leaving => Ok(record.clone()),
                _ => Err(AdminError::Failed(format!("node {node} was removed"))),
            };
        }
        let request = RetireNode {
            node: record.node,
            expected_version: Some(record.version),
            state,
            active_min: if force { 0 } else { REPLICAS as u32 },
        };
        match self.propose_to_directory(DirectoryCommand::RetireNode(request)).await {
            Err(AdminError::Refused(Refusal::TooFewNodes { left })) => Err(AdminError::TooFewNodes { node, left }),
            Err(error) => Err(error),
            Ok(_) => self.node(node).await,
        }
    }

    /// Makes a draining node active again.
    pub async fn activate(&self, node: NodeId) -> Result<NodeRecord, AdminError> {
        self.set_state(&self.node(node).await?, NodeState::Active).await
    }

    async fn set_state(&self, record: &NodeRecord, state: NodeState) -> Result<NodeRecord, AdminError> {
        let request = SetNodeState { node: record.node, expected_version: Some(record.version), state };
        self.propose_to_directory(DirectoryCommand::SetNodeState(request)).await?;
        self.node(record.node.0).await
    }

    /// The current and the planned number of groups, and the groups reserved for high-demand sales.
    pub async fn group_plan(&self) -> Result<GroupPlan, AdminError> {
        self.read(GetGroupPlan, TIMEOUT).await
    }

    /// Sets the total number of shard groups. New groups get showtimes once the controller has formed them.
    pub async fn grow(&self, count: u32) -> Result<(), AdminError> {
        self.propose_to_directory(DirectoryCommand::PlanGroups(PlanGroups { count })).await.map(drop)
    }

    /// Transfers the leadership of a group to a node. Returns once that node leads.
    pub async fn transfer(&self, group: GroupId, to: NodeId) -> Result<(), AdminError> {
        let overview = self.overview().await;
        let Some(address) = overview.leader_address(group) else {
            return Err(AdminError::Failed(format!("{group} has no leader that is reachable")));
        };
        self.cluster.hand_over(address, group, to, TIMEOUT).await.map_err(AdminError::Failed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::grpc::GrpcCluster;
    use crate::grpc::tests::{FakeNode, FakeState};
    use crate::seams::{SystemIds, TcpConnector};
    use vestibule_engine::{StateMachine, Timestamp};

    fn admin(seeds: Vec<String>) -> Admin {
        Admin::new(GrpcCluster::new(seeds, Arc::new(TcpConnector)), Arc::new(SystemIds))
    }

    /// Registers four nodes.
    fn register(state: &mut FakeState) {
        for node in (1..=4).map(NodeNumber) {
            let request =
                RegisterNode { node, expected_version: None, address: format!("{}:1", node.0), incarnation: 1 };
            let envelope = Envelope { request: None, command: DirectoryCommand::RegisterNode(request) };
            assert!(state.directory.apply(Timestamp(0), &[envelope])[0].result.is_ok());
        }
    }

    #[tokio::test]
    async fn command_is_retried_after_lost_response() {
        let (leader, address) = FakeNode::start().await;
        register(&mut leader.state());
        leader.state().responses_to_drop = 1;
        let drained = admin(vec![address]).drain(2, false).await.expect("the drain succeeds");
        assert_eq!((drained.state, drained.version), (NodeState::Draining, 2));
        let state = leader.state();
        assert_eq!((state.responses_to_drop, state.index), (0, 2), "the request is sent twice");
    }

    #[tokio::test]
    async fn named_node_does_not_join_a_cluster_that_is_too_old() {
        let (leader, address) = FakeNode::start().await;
        register(&mut leader.state());
        let admin = admin(vec![address]);
        let join = async |level| {
            leader.state().status.groups = vec![v1::GroupStatus { level, ..v1::GroupStatus::default() }];
            admin.join("n5", "db5.example:7105", 5, Duration::ZERO, &mut tokio::time::Instant::now()).await
        };
        let refused = join(LEVEL_SERVED_MIN - 1).await.expect_err("the cluster is too old").to_string();
        assert!(refused.contains("upgrade the running nodes first"), "{refused}");
        assert_eq!(admin.nodes().await.expect("an answer").len(), 4);
        assert_eq!(join(LEVEL_SERVED_MIN).await.expect("the node joins"), 5);
    }

    #[tokio::test]
    async fn add_node_requires_advertised_address() {
        let (leader, known) = FakeNode::start().await;
        let (waiting, address) = FakeNode::start().await;
        register(&mut leader.state());
        let member = |address: &str| v1::Member { node: 5, address: address.to_owned(), state: String::new() };
        let says = |address: &str| v1::StatusResponse {
            node: 5,
            incarnation: "1".to_owned(),
            members: vec![member(address)],
            level_max: vestibule_engine::LEVEL_MAX,
            ..v1::StatusResponse::default()
        };
        waiting.state().status = says("db5.example:7105");
        let admin = admin(vec![known]);
        let refused = admin.add_node(5, &address).await.expect_err("a mismatched node id is refused").to_string();
        assert!(refused.contains(&address) && refused.contains("db5.example:7105"), "{refused}");
        assert!(!admin.nodes().await.expect("an answer").contains_key(&5), "the refused node is not registered");
        waiting.state().status = says(&address);
        assert_eq!(admin.add_node(5, &address).await.expect("a matching node id is accepted").address, address);
    }
}
