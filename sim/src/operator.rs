//! The simulated operator: adds, drains and removes nodes, adds and rebalances groups, and transfers leadership, with
//! the same calls as `vestibule ctl`.
//!
//! The operator runs one task at a time and waits until it has taken effect. Removals and rebalancing continue in the
//! background, since they may be able to finish only after another node has left.

mod balance;

use crate::clock::SimIds;
use crate::dice::Dice;
use crate::kind::Kind;
use crate::names::address;
use crate::net::SimConnector;
use crate::options::balancing::Balancing;
use crate::tally::Tally;
use crate::trace::Trace;
use balance::BalanceWatch;
use futures::future::join_all;
use std::cell::{Cell, RefCell};
use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Notify;
use tokio::time::{Instant, sleep};
use vestibule_cluster::admin::{Admin, AdminError};
use vestibule_cluster::{Cluster, GrpcCluster, ProposeError};
use vestibule_engine::{Envelope, GroupId, HoldId, NodeState, ReleaseHold, Shard, ShardCommand, UserId};
use vestibule_raft::types::NodeId;

/// The name of the operator's machine.
pub const OPERATOR: &str = "operator";
/// The interval between retries, and between checks of whether a task has taken effect.
const PAUSE: Duration = Duration::from_millis(200);
/// A flood's number of concurrent proposals, number of rounds and timeout per proposal.
const FLOOD_WIDTH: usize = 100;
const FLOOD_ROUNDS: usize = 5;
const FLOOD_TIMEOUT: Duration = Duration::from_secs(2);
/// How long a drain may take. The node is activated again afterwards.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(20);

/// A task queued for the operator.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum OperatorTask {
    Add(NodeId),
    Remove(NodeId),
    Drain(NodeId),
    /// Adds a group, up to this total.
    AddGroup(u32),
    Rebalance,
    Transfer(GroupId, NodeId),
    Flood(GroupId),
}

/// The operator, on a machine of its own.
pub struct Operator {
    seeds: Vec<String>,
    trace: Trace,
    tally: Tally,
    ids: Arc<SimIds>,
    orders: RefCell<VecDeque<OperatorTask>>,
    is_working: Cell<bool>,
    /// The node that is being added.
    adding: Cell<Option<NodeId>>,
    /// Nodes whose removal has begun, until [`Self::take_removed`] returns them.
    removed: RefCell<Vec<NodeId>>,
    /// The node whose removal is being requested.
    removing: Cell<Option<NodeId>>,
    /// Nodes whose removal has begun and is not complete.
    leaving: RefCell<BTreeSet<NodeId>>,
    told: Notify,
    /// Signals that `leaving` has grown.
    removal_started: Notify,
    pub(crate) balance: BalanceWatch,
}

impl Operator {
    /// Creates an operator that connects to these node addresses and generates request ids from `dice`.
    pub fn new(seeds: Vec<String>, balancing: Option<Balancing>, trace: Trace, tally: Tally, dice: Dice) -> Self {
        Self {
            seeds,
            trace,
            tally,
            ids: Arc::new(SimIds::new(dice)),
            orders: RefCell::default(),
            is_working: Cell::new(false),
            adding: Cell::default(),
            removed: RefCell::default(),
            removing: Cell::default(),
            leaving: RefCell::default(),
            told: Notify::new(),
            removal_started: Notify::new(),
            balance: BalanceWatch::new(balancing),
        }
    }

    fn enqueue(&self, order: OperatorTask) {
        self.orders.borrow_mut().push_back(order);
        self.told.notify_one();
    }

    /// Queues a task to add a running node to the cluster.
    pub fn add(&self, node: NodeId) {
        self.enqueue(OperatorTask::Add(node));
    }

    /// Queues a task to remove a node permanently.
    pub fn remove(&self, node: NodeId) {
        self.enqueue(OperatorTask::Remove(node));
    }

    /// Queues a task to drain a node and then reactivate it.
    pub fn drain(&self, node: NodeId) {
        self.enqueue(OperatorTask::Drain(node));
    }

    /// Queues a task to add a group, unless there are already `max`. The operator does not wait for the group to form,
    /// so later tasks run while it is still forming.
    pub(crate) fn add_group(&self, max: u32) {
        self.enqueue(OperatorTask::AddGroup(max));
    }

    /// Queues a task to rebalance the groups.
    pub fn rebalance(&self) {
        self.enqueue(OperatorTask::Rebalance);
    }

    /// Queues a task to transfer a group's leadership to a node.
    pub fn transfer(&self, group: GroupId, to: NodeId) {
        self.enqueue(OperatorTask::Transfer(group, to));
    }

    /// Queues a flood: more concurrent proposals than a group accepts.
    pub fn flood(&self, group: GroupId) {
        self.enqueue(OperatorTask::Flood(group));
    }

    /// Whether any task other than a rebalance that has begun is unfinished.
    pub fn is_busy(&self) -> bool {
        self.is_working.get() || !self.orders.borrow().is_empty() || !self.leaving.borrow().is_empty()
    }

    /// Whether a node's addition or removal is queued or in progress.
    pub fn moves(&self, node: NodeId) -> bool {
        self.adding.get() == Some(node) || self.orders.borrow().contains(&OperatorTask::Add(node)) || self.removes(node)
    }

    /// Whether a node's removal is queued or in progress.
    pub fn removes(&self, node: NodeId) -> bool {
        self.removing.get() == Some(node)
            || self.orders.borrow().contains(&OperatorTask::Remove(node))
            || self.leaving.borrow().contains(&node)
    }

    /// Nodes that the directory has newly marked for removal. Returned once.
    pub(crate) fn take_removed(&self) -> Vec<NodeId> {
        self.removed.take()
    }

    /// Runs the queued tasks.
    pub async fn run(&self) {
        let cluster = GrpcCluster::new(self.seeds.clone(), Arc::new(SimConnector::new(self.trace.clone())));
        let admin = Admin::new(cluster.clone(), self.ids.clone());
        let balance = self.balance.run(&admin, &self.trace);
        futures::future::join3(self.work(&*cluster, &admin), self.await_removals(&admin), balance).await;
    }

    async fn work(&self, cluster: &dyn Cluster, admin: &Admin) {
        loop {
            let next = self.orders.borrow_mut().pop_front();
            let Some(order) = next else {
                self.told.notified().await;
                continue;
            };
            self.is_working.set(true);
            self.log(format!("{order:?} begins"));
            match order {
                OperatorTask::Add(node) => {
                    self.adding.set(Some(node));
                    let added = self.do_add(admin, node).await;
                    self.adding.set(None);
                    added
                }
                OperatorTask::Remove(node) => self.do_remove(admin, node).await,
                OperatorTask::Drain(node) => self.do_drain(admin, node).await,
                // Not retried, to avoid a deadlock: this task may need an upgrade that is waiting for the next task.
                OperatorTask::AddGroup(max) => {
                    let grow = async { admin.grow(max.min(admin.group_plan().await?.planned + 1)).await };
                    match grow.await {
                        Ok(()) => self.tally.happened(Kind::AddGroup),
                        Err(error) => self.log(format!("{order:?}: {error}")),
                    }
                }
                OperatorTask::Rebalance => {
                    self.retry("rebalance", async || admin.rebalance().await).await;
                    self.balance.follow_rebalance();
                    self.tally.happened(Kind::Rebalance);
                }
                OperatorTask::Transfer(group, to) => match admin.transfer(group, to).await {
                    Ok(()) => self.tally.happened(Kind::AdminTransfer),
                    Err(error) => self.log(format!("{order:?}: {error}")),
                },
                OperatorTask::Flood(group) => self.do_flood(cluster, group).await,
            }
            self.log(format!("{order:?} is done"));
            self.is_working.set(false);
        }
    }

    fn log(&self, what: String) {
        self.trace.note(OPERATOR, what);
    }

    /// Retries `attempt` until it succeeds.
    async fn retry<T>(&self, what: &str, attempt: impl AsyncFn() -> Result<T, AdminError>) -> T {
        loop {
            match attempt().await {
                Ok(done) => return done,
                Err(error) => self.log(format!("{what}: {error}")),
            }
            sleep(PAUSE).await;
        }
    }

    async fn do_add(&self, admin: &Admin, node: NodeId) {
        self.retry("add", async || admin.add_node(node, &address(node)).await).await;
        self.tally.happened(Kind::AddNode);
    }

    async fn do_remove(&self, admin: &Admin, node: NodeId) {
        self.removing.set(Some(node));
        self.retry("remove", async || admin.remove_node(node, false).await).await;
        self.removing.set(None);
        self.removed.borrow_mut().push(node);
        self.leaving.borrow_mut().insert(node);
        self.removal_started.notify_one();
    }

    /// Waits until the nodes being removed have left. One poll covers all of them.
    async fn await_removals(&self, admin: &Admin) {
        loop {
            if self.leaving.borrow().is_empty() {
                self.removal_started.notified().await;
            }
            let nodes = self.retry("look", async || admin.nodes().await).await;
            let has_left = |node: &NodeId| nodes[node].state == NodeState::Removed;
            let left: Vec<NodeId> = self.leaving.borrow().iter().copied().filter(has_left).collect();
            for node in left {
                self.leaving.borrow_mut().remove(&node);
                self.tally.happened(Kind::RemoveNode);
                self.log(format!("node {node} has left"));
            }
            sleep(PAUSE).await;
        }
    }

    /// Sends many proposals at once, several times over. The engine refuses each one, so they change nothing.
    async fn do_flood(&self, cluster: &dyn Cluster, group: GroupId) {
        let command = ShardCommand::ReleaseHold(ReleaseHold { hold: HoldId::default(), user: UserId(1) });
        let envelope = Envelope { request: None, command };
        let mut refused = 0;
        let mut answered = 0;
        for _ in 0..FLOOD_ROUNDS {
            let asked = (0..FLOOD_WIDTH).map(|_| cluster.propose::<Shard>(group, &envelope, FLOOD_TIMEOUT));
            for answer in join_all(asked).await {
                match answer {
                    Err(ProposeError::Overloaded(_)) => refused += 1,
                    Ok(_) => answered += 1,
                    Err(_) => {}
                }
            }
        }
        self.log(format!("{answered} proposals were answered, {refused} refused as overload"));
        if refused > 0 {
            self.tally.happened(Kind::Overload);
        }
    }

    async fn do_drain(&self, admin: &Admin, node: NodeId) {
        // If there are no more nodes than replicas of a group, only leaderships can move.
        let record = self.retry("drain", async || match admin.drain(node, false).await {
            Err(AdminError::TooFewNodes { .. }) => admin.drain(node, true).await,
            drained => drained,
        });
        record.await;
        let deadline = Instant::now() + DRAIN_TIMEOUT;
        while Instant::now() < deadline {
            let overview = admin.overview().await;
            let leads = overview
                .reports
                .iter()
                .filter_map(|(_, report)| report.as_ref().ok())
                .any(|report| report.groups.iter().any(|group| group.leader == node && report.node == node));
            let answers =
                overview.reports.iter().any(|(_, report)| report.as_ref().is_ok_and(|report| report.node == node));
            if answers && !leads {
                self.tally.happened(Kind::Drain);
                break;
            }
            sleep(PAUSE).await;
        }
        self.retry("activate", async || admin.activate(node).await).await;
    }
}
