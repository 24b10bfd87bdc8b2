//! The nodes and gateways of the liveness mode, with the settings of production.

use super::Mode;
use crate::clock::{SimClock, SimIds};
use crate::dice::Dice;
use crate::disk::SimDisk;
use crate::host::LONGER_THAN_A_RUN;
use crate::names::PORT;
use crate::net::{self, Certificate, SimConnector};
use crate::options::Options;
use crate::options::lasting::{Disaster, LastingFault};
use crate::plant::Plant;
use crate::power::Power;
use crate::restore::Outcome;
use crate::spawner::TaskSpawner;
use crate::store::SimStore;
use crate::tally::Tally;
use crate::trace::Trace;
use crate::web::net::HttpListener;
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::GrpcCluster;
use vestibule_cluster::admin::Admin;
use vestibule_engine::{GroupId, LEVEL_MAX, Level};
use vestibule_gateway::{Gateway, GatewayConfig, serve};
use vestibule_raft::node::inspect::GroupView;
use vestibule_raft::node::{Node, NodeConfig, NodeOptions, NodeSeams, Timing};
use vestibule_raft::types::NodeId;
use vestibule_raft::wal::{Owner, Wal};

/// Buyers use the first gateway.
pub(super) const GATEWAYS: [&str; 2] = ["live-gateway1", "live-gateway2"];
pub(super) const GROUPS: u32 = 3;

pub(super) struct Cluster {
    seed: u64,
    mode: Mode,
    /// The level of the program with which nodes start.
    pub(super) level: Cell<Level>,
    pub(super) trace: Trace,
    timing: Timing,
    config: GatewayConfig,
    /// The number of random generators so far, so that no two processes draw the same ids.
    generators: Cell<u64>,
    pub(super) machines: BTreeMap<NodeId, Machine>,
    pub(super) gateway_clocks: [SimClock; 2],
    /// The organiser's access token.
    pub(super) token: RefCell<Option<String>>,
    /// The first error of any host.
    pub(super) error: RefCell<Option<String>>,
}

/// What outlives a node's process.
pub(super) struct Machine {
    pub(super) disk: SimDisk,
    pub(super) store: SimStore,
    pub(super) clock: SimClock,
    has_log: Cell<bool>,
    /// Whether `ctl accept-data` runs before the next start.
    pub(super) accepts_data: Cell<bool>,
    pub(super) node: RefCell<Option<Rc<Node>>>,
}

pub(super) fn node_name(node: NodeId) -> String {
    format!("live-node{node}")
}

impl Cluster {
    pub(super) fn start(mode: Mode, options: &Options, plant: &mut Plant, trace: &Trace) -> Rc<Self> {
        let mut dice = Dice::new(options.seed, "liveness machines");
        let count = *dice.pick(&[3, 3, 5]);
        let machine = |id| {
            let power = Power::of_machine();
            let tally = Tally::default();
            let disk = SimDisk::of_machine(dice.number(), power.clone(), tally.clone());
            let store = SimStore::of_machine(dice.number(), power, tally);
            let clock = SimClock::new(trace.clone());
            (
                id,
                Machine {
                    disk,
                    store,
                    clock,
                    has_log: Cell::new(false),
                    accepts_data: Cell::new(false),
                    node: RefCell::default(),
                },
            )
        };
        // These are the settings that `ctl status` recommends.
        let factor = match mode {
            Mode::Lasting(LastingFault::TunedDisks) => 6,
            Mode::Lasting(LastingFault::TunedLinks) => 3,
            _ => 1,
        };
        let Timing { heartbeat, election_min, election_max } = Timing::default();
        let GatewayConfig { first_token_keys, heavy_work, .. } = options.web.gateway.clone();
        let cluster = Rc::new(Self {
            seed: options.seed,
            mode,
            level: Cell::new(LEVEL_MAX - Level::from(mode == Mode::Disaster(Disaster::Healthy))),
            trace: trace.clone(),
            timing: Timing {
                heartbeat: heartbeat * factor,
                election_min: election_min * factor,
                election_max: election_max * factor,
            },
            config: GatewayConfig { first_token_keys, heavy_work, ..GatewayConfig::default() },
            generators: Cell::new(0),
            machines: (1..=count).map(machine).collect(),
            gateway_clocks: GATEWAYS.map(|_| SimClock::new(trace.clone())),
            token: RefCell::default(),
            error: RefCell::default(),
        });
        for id in 1..=count {
            cluster.add_host(plant, &node_name(id), move |cluster| cluster.run_node(id));
        }
        for (index, name) in GATEWAYS.into_iter().enumerate() {
            cluster.add_host(plant, name, move |cluster| cluster.run_gateway(index));
        }
        cluster
    }

    /// Adds a host whose error fails the run.
    pub(super) fn add_host<F: Future<Output = Outcome<()>> + 'static>(
        self: &Rc<Self>,
        plant: &mut Plant,
        name: &str,
        software: impl Fn(Rc<Self>) -> F + 'static,
    ) {
        let cluster = self.clone();
        plant.add_host(name, false, move || {
            let running = software(cluster.clone());
            let cluster = cluster.clone();
            async move {
                if let Err(error) = running.await {
                    cluster.error.borrow_mut().get_or_insert(error.to_string());
                }
            }
        });
    }

    pub(super) fn dice(&self) -> Dice {
        Dice::new(self.seed, &format!("liveness {}", self.generators.replace(self.generators.get() + 1)))
    }

    fn addresses(&self) -> BTreeMap<NodeId, String> {
        self.machines.keys().map(|&id| (id, format!("{}:{PORT}", node_name(id)))).collect()
    }

    fn connect(&self) -> Arc<GrpcCluster> {
        GrpcCluster::new(self.addresses().into_values().collect(), Arc::new(SimConnector::new(self.trace.clone())))
    }

    pub(super) fn client(&self) -> (Arc<GrpcCluster>, Admin) {
        let client = self.connect();
        (client.clone(), Admin::new(client, Arc::new(SimIds::new(self.dice()))))
    }

    async fn run_node(self: Rc<Self>, id: NodeId) -> Outcome<()> {
        let Machine { disk, store, clock, has_log, accepts_data, node } = &self.machines[&id];
        let mut config = NodeConfig { timing: self.timing, ..NodeConfig::new(id, "live", self.addresses(), GROUPS) };
        config.wal.segment_len = 1 << 20;
        config.wal.ballast_len = 0;
        let owner = Owner { cluster: 0x53, node: id, incarnation: id.into() };
        if !has_log.replace(true) {
            Wal::create(disk, owner).await?;
        }
        if accepts_data.take() {
            vestibule_raft::wal::accept(disk).await?;
        }
        let seams = NodeSeams {
            clock: Arc::new(clock.clone()),
            connector: Arc::new(SimConnector::new(self.trace.clone())),
            spawner: Arc::new(TaskSpawner),
            disk: Arc::new(disk.clone()),
            store: Arc::new(store.clone()),
            owner,
        };
        let incoming = net::listen(PORT, self.trace.clone(), Certificate::new(clock.clone(), Tally::default())).await?;
        let mut options = NodeOptions::default();
        if self.mode.needs_fixed_placement() {
            options.rebalance_after = LONGER_THAN_A_RUN;
        }
        if matches!(self.mode, Mode::Disaster(_)) {
            // Logs are purged every few seconds, and an upgrade does not wait long for old clients.
            config.snapshot_entries = 20;
            options.version.level = self.level.get();
            options.version.client_memory = Duration::from_secs(1);
        }
        let started = Rc::new(Node::start(options, config, seams, incoming).await?);
        node.replace(Some(started.clone()));
        Err(format!("node {id} has failed: {}", started.failed().await).into())
    }

    async fn run_gateway(self: Rc<Self>, index: usize) -> Outcome<()> {
        let nodes = self.connect();
        let clock = Arc::new(self.gateway_clocks[index].clone());
        let ids = Arc::new(SimIds::new(self.dice()));
        let gateway = Gateway::new(self.config.clone(), nodes, clock, ids);
        let sign_in = async {
            while index == 0 && self.token.borrow().is_none() {
                tokio::time::sleep(Duration::from_millis(100)).await;
                if self.is_formed() {
                    self.token.replace(gateway.organizer_token("Opera").await.ok().map(|made| made.token));
                }
            }
        };
        let listener = HttpListener::bind(self.trace.clone()).await?;
        futures::future::join(serve(listener, gateway.clone(), std::future::pending()), sign_in).await;
        Err("a gateway has stopped".into())
    }

    fn nodes(&self) -> impl Iterator<Item = Rc<Node>> {
        self.machines.values().filter_map(|machine| machine.node.borrow().clone())
    }

    pub(super) fn is_formed(&self) -> bool {
        let is_raised =
            |group| self.nodes().filter_map(|node| node.state(group)).any(|it| it.progress().level == self.level.get());
        (0..=GROUPS).map(GroupId).all(is_raised)
    }

    /// The view of the replica that has applied the most.
    fn view(&self, group: GroupId) -> Option<GroupView> {
        self.nodes().filter_map(|node| node.view(group)).max_by_key(|view| view.applied)
    }

    /// The node that wrote the group's last committed entry.
    pub(super) fn leader(&self, group: GroupId) -> Option<NodeId> {
        Some(self.view(group)?.applied?.node)
    }

    pub(super) fn voters(&self, group: GroupId) -> BTreeSet<NodeId> {
        self.view(group).map(|view| view.voters).unwrap_or_default()
    }

    pub(super) fn terms(&self) -> Vec<u64> {
        (0..=GROUPS).filter_map(|group| Some(self.view(GroupId(group))?.term)).collect()
    }

    /// The last applied index and the digest of each replica.
    pub(super) fn digests(&self, group: GroupId) -> Vec<(u64, [u8; 32])> {
        let digests = self.nodes().filter_map(|node| Some(node.state(group)?.digest()));
        digests.map(|(last, digest)| (last.map_or(0, |it| it.index), digest)).collect()
    }

    /// The newest watermark that any node reports to its operator, in milliseconds.
    pub(super) fn archive_watermark(&self) -> u64 {
        self.nodes().filter_map(|node| Some(node.archive_watermark()?.0)).max().unwrap_or(0)
    }

    /// The latest log time of any replica.
    pub(super) fn log_time(&self) -> Duration {
        let states = self.nodes().flat_map(|node| node.hosted().into_iter().filter_map(move |group| node.state(group)));
        Duration::from_millis(states.map(|state| state.log_time().0).max().unwrap_or_default())
    }
}
