//! A simulated machine: runs a node and holds the state that survives the node's crashes.

pub use crate::names::{address, host_name};

use crate::clock::{SimClock, SimIds};
use crate::dice::Dice;
use crate::disk::SimDisk;
use crate::kind::Kind;
use crate::memory::SimMemory;
use crate::names::PORT;
use crate::net::{self, Certificate, SimConnector};
use crate::options::Options;
use crate::power::Power;
use crate::spawner::TaskSpawner;
use crate::store::SimStore;
use crate::tally::Tally;
use crate::trace::Trace;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Notify;
use vestibule_engine::{LEVEL_MAX, LEVEL_SERVED_MIN, Level};
use vestibule_raft::node::enrolment::Applicant;
use vestibule_raft::node::{Node, NodeConfig, NodeOptions, NodeSeams, StartError, Timing};
use vestibule_raft::types::NodeId;
use vestibule_raft::wal::{OpenError, Owner, Wal, WalConfig};

/// The cluster's name, and the cluster id stored in its files.
const CLUSTER: (&str, u64) = ("sim", 0x51);

/// The rebalancing freeze before and after a large sale opens. It covers only part of a run.
const FREEZE_WINDOW: Duration = Duration::from_millis(1_500);
/// The delay of automatic balancing in a run that has none.
pub(crate) const LONGER_THAN_A_RUN: Duration = Duration::from_hours(24);

/// Whether a machine's node belongs to the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Standing {
    /// The node has not been started yet.
    Spare,
    /// The node belongs to the cluster.
    Member,
    /// The node lost its data and must not rejoin under its old id.
    Lost,
    /// The node is being removed or has been removed.
    Retired,
}

/// How a node's process ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ended {
    /// The exit reason.
    pub reason: String,
    /// Whether the node exited because its log is corrupt.
    pub names_damage: bool,
}

/// A machine. It outlives the node that runs on it.
pub struct Machine {
    /// The node's number.
    pub id: NodeId,
    /// The power supply of `disk` and `store`.
    pub power: Power,
    /// The disk that holds the log.
    pub disk: SimDisk,
    /// The store that holds the checkpoints.
    pub store: SimStore,
    /// The machine's memory.
    pub memory: SimMemory,
    /// The machine's clock.
    pub clock: SimClock,
    /// The node's certificate.
    pub certificate: Certificate,
    /// Whether the node belongs to the cluster.
    pub standing: Cell<Standing>,
    /// Whether a bit of the log was flipped.
    pub is_rotten: Cell<bool>,
    /// Whether a bit of the manifest was flipped, so that the node may refuse to start.
    pub has_rotten_manifest: Cell<bool>,
    /// Whether durable data was corrupted or removed since the node last started: a bit was flipped, or the checkpoints
    /// were discarded.
    pub is_marred: Cell<bool>,
    /// Whether the node started on corrupt data. Cleared when a verification after a power cut finds the data complete.
    may_lack_data: Cell<bool>,
    /// The start count when the node last started on corrupt data.
    corrupt_start: Cell<u64>,
    /// Whether the log lost its last frame and the node has not yet recovered from the loss.
    pub has_lost_tail: Cell<bool>,
    /// Whether the node has noticed the lost frame.
    has_detected_lost_tail: Cell<bool>,
    /// When the node began to wait for recovery because its log may have lost entries or a vote.
    pub unsettled_since: Cell<Option<Duration>>,
    /// How many times the node detected a lost frame and recovered.
    pub forgot: Cell<u64>,
    /// When the node was first seen still running after a device error.
    pub failed_since: Cell<Option<Duration>>,
    /// Whether the node was started again after it had been removed.
    pub has_returned: Cell<bool>,
    /// The newest level that the installed binary supports.
    pub installed: Cell<Level>,
    /// The newest level that the most recently started binary supports.
    pub running: Cell<Level>,
    options: NodeOptions,
    /// The node's name, if nodes have names.
    name: RefCell<Option<String>>,
    replace_dead_after: Cell<Option<Duration>>,
    /// The seeds through which the node must get its id before its first start.
    enrols_at: RefCell<Option<Vec<String>>>,
    config: NodeConfig,
    incarnation: Cell<u128>,
    trace: Trace,
    tally: Tally,
    has_log: Cell<bool>,
    node: RefCell<Option<Rc<Node>>>,
    /// The node while it shuts down gracefully.
    stopping: RefCell<Option<Rc<Node>>>,
    lives: Cell<u64>,
    stop: Notify,
    hand_over: Notify,
    /// Set when the node's process exits by itself.
    ended: RefCell<Option<Ended>>,
    /// Corruption that the node detected and that no injected fault explains.
    losses: RefCell<Vec<String>>,
}

impl Machine {
    /// A machine with empty disks.
    pub fn new(id: NodeId, options: &Options, trace: &Trace, tally: &Tally) -> Self {
        let mut dice = Dice::new(options.seed, &host_name(id));
        let power = Power::of_machine();
        let disk = SimDisk::of_machine(dice.number(), power.clone(), tally.clone());
        let store = SimStore::of_machine(dice.number(), power.clone(), tally.clone());
        let standing = if id <= options.nodes { Standing::Member } else { Standing::Spare };
        let is_old = id <= options.nodes || Dice::new(options.seed, &format!("version of {id}")).percent(50);
        let installed = if is_old && options.upgrade.is_some() { LEVEL_SERVED_MIN } else { LEVEL_MAX };
        let clock = SimClock::new(trace.clone());
        Self {
            id,
            power,
            disk,
            store,
            memory: SimMemory::new(tally.clone()),
            certificate: Certificate::new(clock.clone(), tally.clone()),
            clock,
            standing: Cell::new(standing),
            is_rotten: Cell::new(false),
            has_rotten_manifest: Cell::new(false),
            is_marred: Cell::new(false),
            may_lack_data: Cell::new(false),
            corrupt_start: Cell::new(0),
            has_lost_tail: Cell::new(false),
            has_detected_lost_tail: Cell::new(false),
            unsettled_since: Cell::new(None),
            forgot: Cell::new(0),
            failed_since: Cell::new(None),
            has_returned: Cell::new(false),
            installed: Cell::new(installed),
            running: Cell::new(installed),
            options: node_options(id, options),
            name: RefCell::default(),
            replace_dead_after: Cell::default(),
            enrols_at: RefCell::default(),
            config: config(id, options),
            incarnation: Cell::new(dice.wide()),
            trace: trace.clone(),
            tally: tally.clone(),
            has_log: Cell::new(false),
            node: RefCell::default(),
            stopping: RefCell::default(),
            lives: Cell::new(0),
            stop: Notify::new(),
            hand_over: Notify::new(),
            ended: RefCell::default(),
            losses: RefCell::default(),
        }
    }

    /// Applies a scenario's settings, before the first start.
    pub(crate) fn configure(&self, replace_dead_after: Option<Duration>, has_name: bool) {
        self.replace_dead_after.set(replace_dead_after);
        self.name.replace(has_name.then(|| format!("pod-{}", self.id)));
    }

    /// Makes this spare machine the return of `former` with an empty volume. Returns `false` if nodes have no names.
    pub(crate) fn take_name_of(&self, former: &Self, seeds: Vec<String>) -> bool {
        let Some(name) = former.name.borrow().clone() else { return false };
        self.name.replace(Some(name));
        self.enrols_at.replace(Some(seeds));
        true
    }

    /// Gets the node's id from the cluster, as the binary does with an empty data directory.
    async fn enrol(&self) -> Result<(), StartError> {
        let (Some(join), Some(name)) = (self.enrols_at.borrow().clone(), self.name.borrow().clone()) else {
            return Ok(());
        };
        let applicant = Applicant {
            config: NodeConfig { join, ..self.config.clone() },
            name,
            incarnation: self.incarnation.get(),
            // The spare machine stands for a new volume at the old address.
            grace: Duration::ZERO,
            connector: Arc::new(SimConnector::new(self.trace.clone()).showing(self.certificate.clone())),
            ids: Arc::new(SimIds::new(Dice::new(self.lives.get(), &host_name(self.id)))),
        };
        let id = applicant.enrol(net::listen(PORT, self.trace.clone(), self.certificate.clone()).await?).await.id;
        self.enrols_at.take();
        // Spare machines are used in the order of their numbers.
        (id == self.id).then_some(()).ok_or_else(|| StartError::Config(format!("machine {} got the id {id}", self.id)))
    }

    /// The node, if it is running.
    pub fn node(&self) -> Option<Rc<Node>> {
        self.node.borrow().clone()
    }

    /// The node, even during shutdown: it serves requests until it has transferred the leadership of its groups.
    pub(crate) fn node_or_stopping(&self) -> Option<Rc<Node>> {
        self.node().or_else(|| self.stopping.borrow().clone())
    }

    /// How many times the node was started.
    pub fn lives(&self) -> u64 {
        self.lives.get()
    }

    /// Whether the node runs the installed version.
    pub(crate) fn runs_what_is_installed(&self) -> bool {
        self.running.get() == self.installed.get()
    }

    /// The owner recorded in the node's files.
    pub fn owner(&self) -> Owner {
        Owner { cluster: CLUSTER.1, node: self.id, incarnation: self.incarnation.get() }
    }

    /// Takes the exit status of the node's process, if it has exited.
    pub(crate) fn take_ended(&self) -> Option<Ended> {
        self.ended.borrow_mut().take()
    }

    /// Whether the disks hold data to verify.
    pub(crate) fn has_data(&self) -> bool {
        self.has_log.get() && self.standing.get() != Standing::Lost
    }

    /// Evaluates the disk verification after a power cut. Returns `Err` for corruption that no injected fault explains.
    pub(crate) fn judge_verification(&self, found: Result<(), String>) -> Result<(), String> {
        let may_lack = self.is_marred.get() || self.may_lack_data.get();
        if found.is_ok() {
            self.may_lack_data.set(false);
        }
        if may_lack { Ok(()) } else { found }
    }

    /// Whether the node has detected the loss of its log's tail and is still recovering. During recovery it may report
    /// an older state than before.
    pub(crate) fn is_settling(&self, node: &Node) -> bool {
        let is_settling = self.has_lost_tail.get() && node.is_in_doubt();
        if is_settling {
            self.has_detected_lost_tail.set(true);
        } else if self.has_detected_lost_tail.replace(false) {
            self.has_lost_tail.set(false);
            self.forgot.set(self.forgot.get() + 1);
        }
        is_settling
    }

    /// Takes the node's reports of corruption that no injected fault explains.
    pub(crate) fn take_losses(&self) -> Vec<String> {
        let remade = self.node().map_or(0, |node| node.checkpoints_remade());
        let mut losses = self.losses.take();
        // Only the process that finds the corruption may rebuild the checkpoint. Later ones have no reason to.
        if remade > 0 && self.corrupt_start.replace(self.lives.get()) != self.lives.get() {
            losses.push(format!("node {} rebuilds a checkpoint that no fault damaged", self.id));
        }
        losses
    }

    /// Asks the node to shut down gracefully.
    pub(crate) fn ask_to_stop(&self) {
        self.stop.notify_one();
    }

    /// Asks the node to transfer the leadership of one group that it leads.
    pub(crate) fn ask_to_hand_over(&self) {
        self.hand_over.notify_one();
    }

    /// Replaces the disks with empty ones. The node that is created on them is a new one under the same number.
    pub(crate) fn lose_data(&self) {
        self.disk.wipe();
        self.store.wipe();
        self.has_log.set(false);
        self.incarnation.set(self.incarnation.get() ^ 1);
    }

    /// Drops everything that the process had in memory. Call this before its machine is crashed.
    pub(crate) fn forget_node(&self) {
        self.node.borrow_mut().take();
        self.stopping.borrow_mut().take();
        self.ended.borrow_mut().take();
    }

    /// Runs the node as the binary does, until it fails or is asked to stop.
    pub async fn run(&self) {
        self.power.forget_failure();
        let ended = match self.start().await {
            Ok(node) => {
                let node = Rc::new(node);
                self.record_started();
                self.node.replace(Some(node.clone()));
                self.trace.note(host_name(self.id), format!("node {} is up, life {}", self.id, self.lives.get()));
                let failed = self.serve(&node).await;
                self.node.borrow_mut().take();
                let reason = match failed {
                    // Nothing more is flushed or answered: only the log shows what was durable.
                    Some(reason) => reason,
                    None => {
                        self.stopping.replace(Some(node.clone()));
                        let stopped = node.shutdown().await;
                        self.stopping.borrow_mut().take();
                        self.tally.happened(Kind::Stop);
                        match stopped {
                            Ok(()) => "it was asked to stop".to_owned(),
                            Err(error) => format!("it was asked to stop: {error}"),
                        }
                    }
                };
                Ended { reason, names_damage: false }
            }
            Err(error) => {
                let names_damage = matches!(&error, StartError::Log(log) if !matches!(log, OpenError::Io(_)));
                Ended { reason: format!("it cannot start: {error}"), names_damage }
            }
        };
        self.trace.note(host_name(self.id), format!("node {} ends: {}", self.id, ended.reason));
        self.ended.replace(Some(ended));
        // The node's tasks exist until the simulator takes the machine down.
        std::future::pending::<()>().await;
    }

    /// Records that the node has started: it has read all its data and repaired or discarded the corrupt parts.
    fn record_started(&self) {
        if self.is_marred.replace(false) {
            self.may_lack_data.set(true);
            self.corrupt_start.set(self.lives.get());
        }
    }

    /// Waits until the node fails or is asked to stop. Returns the reason if it failed.
    async fn serve(&self, node: &Node) -> Option<String> {
        loop {
            tokio::select! {
                reason = node.failed() => return Some(reason),
                () = self.stop.notified() => return None,
                () = self.hand_over.notified() => {}
            }
            let led = node.hosted().into_iter().find(|group| node.leader(*group) == Some(self.id));
            let Some(group) = led else { continue };
            let handed = tokio::select! {
                reason = node.failed() => return Some(reason),
                handed = node.hand_over(group) => handed,
            };
            if handed.is_ok() {
                self.tally.happened(Kind::Transfer);
            }
            let what = handed.map_or_else(|error| error, |()| "done".to_owned());
            self.trace.note(host_name(self.id), format!("handing over {group}: {what}"));
        }
    }

    async fn start(&self) -> Result<Node, StartError> {
        self.lives.set(self.lives.get() + 1);
        self.running.set(self.installed.get());
        match self.try_start().await {
            Err(StartError::Checkpoint(error)) => {
                // As in the binary, checkpoints are rebuilt from the log or fetched from a peer.
                self.trace.note(host_name(self.id), format!("the checkpoints are moved aside: {error}"));
                if !self.is_marred.replace(true) {
                    let what = format!("node {} finds damaged checkpoints, which no fault explains: {error}", self.id);
                    self.losses.borrow_mut().push(what);
                }
                self.store.wipe();
                self.try_start().await
            }
            other => other,
        }
    }

    async fn try_start(&self) -> Result<Node, StartError> {
        let owner = self.owner();
        if !self.has_log.get() {
            self.enrol().await?;
            Wal::create(&self.disk, owner).await?;
            self.has_log.set(true);
        }
        let seams = NodeSeams {
            clock: Arc::new(self.clock.clone()),
            connector: Arc::new(SimConnector::new(self.trace.clone()).showing(self.certificate.clone())),
            spawner: Arc::new(TaskSpawner),
            disk: Arc::new(self.disk.clone()),
            store: Arc::new(self.store.clone()),
            owner,
        };
        let incoming = net::listen(PORT, self.trace.clone(), self.certificate.clone()).await?;
        let mut options = self.options.clone();
        options.meter = Arc::new(self.memory.clone());
        options.version.level = self.running.get();
        options.name.clone_from(&self.name.borrow());
        options.replace_dead_after = self.replace_dead_after.get().or(options.replace_dead_after);
        Node::start(options, self.config.clone(), seams, incoming).await
    }

    /// The node's configured zone.
    pub(crate) fn zone(&self) -> Option<&str> {
        self.options.zone.as_deref()
    }
}

fn node_options(id: NodeId, options: &Options) -> NodeOptions {
    let mut node = NodeOptions {
        zone: options.zone(id),
        freeze_window: FREEZE_WINDOW,
        rebalance_after: LONGER_THAN_A_RUN,
        ..NodeOptions::default()
    };
    if let Some(balancing) = options.balancing {
        node.rebalance_after = balancing.after;
        node.weight_min = balancing.weight_min;
    }
    if let Some(upgrade) = &options.upgrade {
        node.version.client_memory = upgrade.client_memory;
    }
    // This compares replicas that compress their state with replicas that do not.
    if options.grows && id % 2 == 1 {
        node.pack_after = Duration::ZERO;
    }
    node
}

fn config(id: NodeId, options: &Options) -> NodeConfig {
    let founders: BTreeMap<NodeId, String> = (1..=options.nodes).map(|node| (node, address(node))).collect();
    let config = if id <= options.nodes {
        NodeConfig::new(id, CLUSTER.0, founders, options.groups)
    } else {
        // Spare nodes either join by themselves or wait to be added.
        let join = if options.spares_join { founders.into_values().collect() } else { Vec::new() };
        NodeConfig::joining(id, CLUSTER.0, address(id), join)
    };
    NodeConfig {
        timing: Timing {
            heartbeat: options.heartbeat,
            election_min: options.election.0,
            election_max: options.election.1,
        },
        wal: WalConfig {
            segment_len: options.segment_len,
            resident_bytes_max: options.resident_bytes,
            queue_bytes_max: options.tuning.queue_bytes_max,
            frame_bytes_max: options.tuning.frame_bytes_max,
            ballast_len: options.segment_len * 2,
        },
        proposals: options.tuning.proposals,
        snapshot_bytes_per_second: options.tuning.snapshot_bytes_per_second,
        checkpoint_page_bytes: options.tuning.checkpoint_page_bytes,
        segments_max: options.tuning.segments_max,
        showtime_timeout: options.tuning.showtime_timeout,
        checkpoint_interval: options.checkpoint_interval,
        checkpoint_bytes: options.checkpoint_bytes,
        snapshot_entries: options.snapshot_entries,
        ..config
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_data_is_tolerated_until_a_clean_check() {
        let machine = Machine::new(1, &Options::of(3), &Trace::default(), &Tally::default());
        let missing = || Err("something is missing".to_owned());
        machine.judge_verification(missing()).expect_err("missing data without a fault must fail");
        machine.is_marred.set(true);
        machine.judge_verification(missing()).expect("a flipped bit explains missing data");
        machine.record_started();
        assert!(!machine.is_marred.get(), "a start must clear the damage flag");
        machine.judge_verification(missing()).expect("a peer's checkpoint may be on its way");
        machine.judge_verification(Ok(())).expect("complete data is valid");
        machine.judge_verification(missing()).expect_err("recovered data must not go missing again");
        machine.record_started();
        machine.judge_verification(missing()).expect_err("missing data without a fault must fail");
    }
}
