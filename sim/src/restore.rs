//! Backs the cluster up in mid-sale. After the run, restores that backup onto three new machines, and checks that they
//! have every order that was completed before the backup began.

mod box_office;

use crate::checkers::{Observation, receipts};
use crate::clock::{SimClock, SimIds};
use crate::dice::Dice;
use crate::disk::SimDisk;
use crate::names::PORT;
use crate::net::{self, Certificate, SimConnector};
use crate::order_query::GetOrder;
use crate::plant::Plant;
use crate::power::Power;
use crate::spawner::TaskSpawner;
use crate::store::SimStore;
use crate::tally::Tally;
use crate::trace::Trace;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::error::Error;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_cluster::admin::Admin;
use vestibule_cluster::{Cluster, Consistency, GrpcCluster};
use vestibule_engine::{Event, GroupId, OrderId, OrderState, TaxReceipt, UserId, order_part};
use vestibule_raft::data::backup::{self, BackupHead, BackupWriter, GroupHead};
use vestibule_raft::node::{Node, NodeConfig, NodeSeams};
use vestibule_raft::seams::Clock;
use vestibule_raft::types::NodeId;
use vestibule_raft::wal::{Owner, Wal};

const PAUSE: Duration = Duration::from_millis(50);
/// How long the restored cluster may take to answer.
const TIMEOUT: Duration = Duration::from_secs(20);
const NODES: NodeId = 3;

pub(crate) type Outcome<T> = Result<T, Box<dyn Error>>;

/// The backup of a run, and the check of its restore.
pub(crate) struct Restore {
    seed: u64,
    trace: Trace,
    has_begun: Cell<bool>,
    /// The buyer of each order that was completed before the backup began.
    orders: RefCell<BTreeMap<OrderId, UserId>>,
    /// In a run with clerks, every receipt of the lost cluster, including those issued after the backup.
    receipts: RefCell<Option<Vec<TaxReceipt>>>,
    file: RefCell<Option<Vec<u8>>>,
    is_restoring: Cell<bool>,
    verdict: RefCell<Option<Result<(), String>>>,
}

fn address(node: NodeId) -> String {
    format!("restored{node}:{PORT}")
}

async fn until(condition: impl Fn() -> bool) {
    while !condition() {
        sleep(PAUSE).await;
    }
}

pub(crate) async fn take_backup(trace: &Trace, cluster: &GrpcCluster, admin: &Admin) -> Outcome<Vec<u8>> {
    let begun_at = SimClock::new(trace.clone()).now();
    let groups = admin.group_plan().await?.count;
    let mut writer = BackupWriter::new(Vec::new(), &BackupHead { cluster: "sim".into(), begun_at, groups })?;
    for group in (0..=groups).map(GroupId) {
        let mut taken = cluster.backup(group).await?;
        writer.begin_group(&GroupHead { group, last: taken.last })?;
        while let Some(rows) = taken.rows().await? {
            writer.rows(&rows)?;
        }
        writer.end_group()?;
    }
    Ok(writer.finish()?)
}

/// Starts a node on a new disk, from a backup if there is one.
pub(crate) async fn start_node(
    trace: &Trace,
    mut dice: Dice,
    mut config: NodeConfig,
    file: Option<&[u8]>,
) -> Outcome<Node> {
    config.wal.segment_len = 1 << 20;
    config.wal.ballast_len = 0;
    let power = Power::of_machine();
    let tally = Tally::default();
    let disk = SimDisk::of_machine(dice.number(), power.clone(), tally.clone());
    let clock = SimClock::new(trace.clone());
    let owner = Owner { cluster: 0x52, node: config.id, incarnation: dice.wide() };
    Wal::create(&disk, owner).await?;
    let seams = NodeSeams {
        clock: Arc::new(clock.clone()),
        connector: Arc::new(SimConnector::new(trace.clone())),
        spawner: Arc::new(TaskSpawner),
        disk: Arc::new(disk),
        store: Arc::new(SimStore::of_machine(dice.number(), power, tally.clone())),
        owner,
    };
    if let Some(file) = file {
        backup::restore(backup::RestoreOptions::default(), file, &backup::verify(file)?, &config, seams.clone())
            .await?;
    }
    let incoming = net::listen(PORT, trace.clone(), Certificate::new(clock, tally)).await?;
    Ok(Node::start(Default::default(), config, seams, incoming).await?)
}

impl Restore {
    /// Adds the machine that takes the backup from the nodes at `seeds`, and those of the restored cluster.
    pub(crate) fn new(seed: u64, seeds: Vec<String>, plant: &mut Plant, trace: &Trace) -> Rc<Self> {
        let restore = Rc::new(Self {
            seed,
            trace: trace.clone(),
            has_begun: Cell::new(false),
            orders: RefCell::default(),
            receipts: RefCell::default(),
            file: RefCell::default(),
            is_restoring: Cell::new(false),
            verdict: RefCell::default(),
        });
        let own = restore.clone();
        plant.add_host("backup", false, move || own.clone().run_operator(seeds.clone()));
        for node in 1..=NODES {
            let own = restore.clone();
            plant.add_host(&format!("restored{node}"), false, move || own.clone().run_node(node));
        }
        restore
    }

    pub(crate) fn observe(&self, observation: &Observation) {
        for record in observation.played.iter().flat_map(|played| played.events()).filter(|_| !self.has_begun.get()) {
            if let Event::OrderCompleted { order, user, .. } = record.event {
                self.orders.borrow_mut().insert(order, user);
            }
        }
    }

    /// Records the receipts of the cluster that is about to be lost.
    pub(crate) fn record_receipts(&self, last: &Observation) -> Result<(), String> {
        let shards = last.replicas.iter().filter(|((_, group), _)| *group != GroupId::DIRECTORY);
        let mut all = Vec::new();
        for (group, replica) in shards.map(|((_, group), replica)| (*group, replica)).collect::<BTreeMap<_, _>>() {
            let documents = receipts::stored(&**replica, group)?.into_iter().flat_map(|(_, all)| all.receipts);
            all.extend(documents.map(|(receipt, _)| receipt));
        }
        self.receipts.replace(Some(all));
        Ok(())
    }

    pub(crate) fn begin_backup(&self) {
        self.has_begun.set(true);
    }

    /// Starts the restore, if it has not begun. Returns the result of the check once there is one.
    pub(crate) fn poll_restore(&self) -> Option<Result<(), String>> {
        self.is_restoring.set(true);
        self.verdict.borrow().clone()
    }

    fn client(&self, seeds: Vec<String>) -> (Arc<GrpcCluster>, Admin) {
        let cluster = GrpcCluster::new(seeds, Arc::new(SimConnector::new(self.trace.clone())));
        (cluster.clone(), Admin::new(cluster, Arc::new(SimIds::new(Dice::new(self.seed, "backup")))))
    }

    async fn run_operator(self: Rc<Self>, seeds: Vec<String>) {
        until(|| self.has_begun.get()).await;
        let (cluster, admin) = self.client(seeds);
        while self.file.borrow().is_none() {
            match take_backup(&self.trace, &cluster, &admin).await {
                Ok(file) => drop(self.file.replace(Some(file))),
                Err(error) => self.trace.note("backup", format!("the backup failed, and is repeated: {error}")),
            }
            sleep(PAUSE).await;
        }
        self.trace.note("backup", "the backup is complete");
        drop((cluster, admin));
        until(|| self.is_restoring.get()).await;
        let verdict = self.check().await.map_err(|error| error.to_string());
        self.verdict.borrow_mut().get_or_insert(verdict);
    }

    async fn run_node(self: Rc<Self>, id: NodeId) {
        until(|| self.is_restoring.get() && self.file.borrow().is_some()).await;
        let reason = match self.start_node(id).await {
            Ok(node) => node.failed().await,
            Err(error) => error.to_string(),
        };
        self.verdict.borrow_mut().get_or_insert(Err(format!("restored node {id} has failed: {reason}")));
    }

    async fn start_node(&self, id: NodeId) -> Outcome<Node> {
        let file = self.file.borrow().clone().unwrap_or_default();
        let peers = (1..=NODES).map(|node| (node, address(node))).collect();
        let config = NodeConfig::new(id, "restored", peers, backup::verify(&file[..])?.head.groups);
        start_node(&self.trace, Dice::new(self.seed, &address(id)), config, Some(&file)).await
    }

    async fn check(&self) -> Outcome<()> {
        let (cluster, admin) = self.client((1..=NODES).map(address).collect());
        let orders = self.orders.take();
        if orders.is_empty() {
            return Err("no order was completed before the backup, so the restore proves nothing".into());
        }
        let cluster: &dyn Cluster = &*cluster;
        for (&id, &user) in &orders {
            match cluster.ask(GetOrder(id, order_part::View), Consistency::Linearizable, TIMEOUT).await? {
                Some(order) if order.user == user && order.state != OrderState::PendingPayment => {}
                other => {
                    return Err(format!("{id} was completed before the backup, but is restored as {other:?}").into());
                }
            }
        }
        if let Some(issued) = self.receipts.take() {
            let number = box_office::check(cluster, &issued).await?;
            self.trace.note("backup", format!("the restored cluster has begun a new receipt series with {number}"));
        }
        admin.nodes().await?;
        if !admin.restore_status().await.is_some_and(|status| status.are_refunds_paused && status.is_email_paused) {
            return Err("the restored cluster has not paused refunds and email".into());
        }
        self.trace.note("backup", format!("the restored cluster has all {} orders", orders.len()));
        Ok(())
    }
}
