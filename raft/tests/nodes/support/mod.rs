//! A cluster in one process, with real sockets and files.

mod slow_disk;

use slow_disk::{Delay, FreeSpace, IsDead, SlowDisk};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::time::Duration;
use tokio::net::TcpListener;
use tokio_stream::wrappers::TcpListenerStream;
use vestibule_cluster::admin::Admin;
use vestibule_cluster::{Cluster, GrpcCluster, ProposeError};
use vestibule_engine::{
    CreateOrganisation, Directory, DirectoryCommand, Envelope, GroupId, Reply, RequestId, Timestamp, UserId,
};
use vestibule_raft::data::{DataDir, DataDirError};
use vestibule_raft::node::{Node, NodeConfig, NodeSeams, Version};
use vestibule_raft::seams::{Clock, MemoryMeter, MemoryUse, SystemClock, SystemIds, TcpConnector, ThreadSpawner};
use vestibule_raft::wal::WalConfig;

/// The timeout for any expected condition.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(60);
/// The number of shard groups in a test's cluster.
pub(crate) const GROUPS: u32 = 4;

/// A running node, and its locked data directory.
pub(crate) struct RunningNode {
    pub(crate) node: Node,
    is_disk_dead: IsDead,
    _data: DataDir,
}

/// A clock that is this many milliseconds ahead.
#[derive(Debug, Clone, Default)]
pub(crate) struct SkewedClock(pub(crate) Arc<AtomicI64>);

impl Clock for SkewedClock {
    fn is_steady(&self) -> bool {
        true
    }

    fn now(&self) -> Timestamp {
        Timestamp(SystemClock.now().0.saturating_add_signed(self.0.load(Ordering::SeqCst)))
    }
}

/// The memory of a node: how much of it is used, in percent.
#[derive(Debug, Clone, Default)]
pub(crate) struct FakeMemoryMeter(pub(crate) Arc<AtomicU64>);

impl MemoryMeter for FakeMemoryMeter {
    fn read(&self) -> MemoryUse {
        MemoryUse { used_bytes: self.0.load(Ordering::SeqCst) << 20, limit_bytes: 100 << 20 }
    }
}

/// A test cluster: its nodes by id, their addresses, and their root data directory.
pub(crate) struct TestCluster {
    pub(crate) root: tempfile::TempDir,
    pub(crate) addresses: BTreeMap<u64, String>,
    pub(crate) nodes: BTreeMap<u64, RunningNode>,
    pub(crate) clocks: BTreeMap<u64, SkewedClock>,
    /// How much longer each node's syncs take.
    pub(crate) delays: BTreeMap<u64, Delay>,
    /// The cap on the free space that each node's disk reports.
    pub(crate) free_space: BTreeMap<u64, FreeSpace>,
    pub(crate) memories: BTreeMap<u64, FakeMemoryMeter>,
    /// Changes the settings of every node.
    tune: fn(&mut NodeConfig),
}

impl TestCluster {
    /// Starts a cluster of nodes 1 to `count`.
    pub(crate) async fn with_nodes(count: u64) -> Self {
        Self::with_config(count, |_| {}).await
    }

    /// Starts a cluster with custom settings.
    pub(crate) async fn with_config(count: u64, tune: fn(&mut NodeConfig)) -> Self {
        Self::bootstrap(count, &[], tune).await
    }

    /// Starts a cluster without the `absent` founding nodes.
    pub(crate) async fn with_absent_nodes(count: u64, absent: &[u64]) -> Self {
        Self::bootstrap(count, absent, |_| {}).await
    }

    async fn bootstrap(count: u64, absent: &[u64], tune: fn(&mut NodeConfig)) -> Self {
        // `RUST_LOG=info cargo test …` shows the logs of the nodes.
        let _ = tracing_subscriber::fmt()
            .with_test_writer()
            .with_env_filter(tracing_subscriber::EnvFilter::from_default_env())
            .try_init();
        let mut world = Self {
            root: tempfile::tempdir().expect("a temporary directory"),
            addresses: BTreeMap::new(),
            nodes: BTreeMap::new(),
            clocks: BTreeMap::new(),
            delays: BTreeMap::new(),
            free_space: BTreeMap::new(),
            memories: BTreeMap::new(),
            tune,
        };
        let mut listeners = BTreeMap::new();
        for id in 1..=count {
            let listener = TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports");
            world.addresses.insert(id, listener.local_addr().expect("the listener is bound").to_string());
            listeners.insert(id, listener);
        }
        let peers = world.addresses.clone();
        listeners.retain(|id, _| !absent.contains(id));
        for (id, listener) in listeners {
            world.start(NodeConfig::new(id, "test", peers.clone(), GROUPS), listener).await;
        }
        world
    }

    pub(crate) fn directory_of(&self, id: u64) -> PathBuf {
        self.root.path().join(format!("node{id}"))
    }

    async fn start(&mut self, config: NodeConfig, listener: TcpListener) {
        let id = config.id;
        let clock = self.clocks.entry(id).or_default().clone();
        let delay = self.delays.entry(id).or_default().clone();
        let room = self.free_space.entry(id).or_insert_with(|| Arc::new(AtomicU64::new(u64::MAX))).clone();
        let memory = self.memories.entry(id).or_default().clone();
        let directory = self.directory_of(id);
        let clock = Arc::new(clock);
        let version = Version::default();
        let machine = (delay, room, memory, version);
        let running = start(&directory, config, self.tune, listener, clock, machine).await;
        self.nodes.insert(id, running);
    }

    /// Restarts a founding node.
    pub(crate) async fn restart(&mut self, id: u64) {
        let listener = TcpListener::bind(&self.addresses[&id]).await.expect("the port is free");
        let first = (1..=3).filter_map(|id| Some((id, self.addresses.get(&id)?.clone()))).collect();
        self.start(NodeConfig::new(id, "test", first, GROUPS), listener).await;
    }

    /// Starts a node that asks the others to let it join.
    pub(crate) async fn join(&mut self, id: u64) {
        self.join_via(id, self.addresses.values().cloned().collect()).await;
    }

    /// Starts a node that knows no others, and waits to be added.
    pub(crate) async fn wait_to_be_added(&mut self, id: u64) {
        self.join_via(id, Vec::new()).await;
    }

    async fn join_via(&mut self, id: u64, others: Vec<String>) {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports");
        let address = listener.local_addr().expect("the listener is bound").to_string();
        self.addresses.insert(id, address.clone());
        self.start(NodeConfig::joining(id, "test", address, others), listener).await;
    }

    /// Stops a node cleanly.
    pub(crate) async fn stop(&mut self, id: u64) {
        self.nodes.remove(&id).expect("the node is running").node.shutdown().await.expect("the node stops cleanly");
    }

    /// Simulates a power failure: the nodes' logs contain all acknowledged writes, but are not closed cleanly.
    pub(crate) async fn cut_power(&mut self, ids: &[u64]) {
        ids.iter().for_each(|id| self.nodes[id].is_disk_dead.store(true, Ordering::SeqCst));
        for id in ids {
            // This frees the node's port and files.
            let stopped = self.nodes.remove(id).expect("the node is running").node.shutdown().await;
            let error = stopped.expect_err("the log cannot be closed without a disk");
            assert!(error.to_string().contains("no power"), "{error}");
        }
    }

    pub(crate) async fn stop_all(mut self) {
        for (_, running) in std::mem::take(&mut self.nodes) {
            running.node.shutdown().await.expect("the node stops cleanly");
        }
    }

    /// A client that knows only the first node.
    pub(crate) fn client(&self) -> Arc<GrpcCluster> {
        GrpcCluster::new(self.addresses.values().take(1).cloned().collect(), Arc::new(TcpConnector))
    }

    /// A client that knows all nodes.
    pub(crate) fn client_with_all_seeds(&self) -> Arc<GrpcCluster> {
        GrpcCluster::new(self.addresses.values().cloned().collect(), Arc::new(TcpConnector))
    }

    pub(crate) fn admin(&self) -> Admin {
        Admin::new(self.client_with_all_seeds(), Arc::new(SystemIds))
    }

    /// The leader of a group, once all running nodes agree on one of them.
    pub(crate) async fn leader(&self, group: GroupId) -> u64 {
        eventually("all nodes agree on a leader", || async {
            let mut known = self.nodes.values().filter_map(|running| running.node.leader(group));
            let first = known.next()?;
            (self.nodes.contains_key(&first) && known.all(|leader| leader == first)).then_some(first)
        })
        .await
    }
}

/// Starts a node with small files and short intervals.
pub(crate) async fn start(
    directory: &Path,
    mut config: NodeConfig,
    tune: fn(&mut NodeConfig),
    listener: TcpListener,
    clock: Arc<dyn Clock>,
    (delay, room, memory, version): (Delay, FreeSpace, FakeMemoryMeter, Version),
) -> RunningNode {
    let deadline = std::time::Instant::now() + TIMEOUT;
    let data = loop {
        match DataDir::open(directory, &config.cluster, config.id, &SystemIds) {
            // sled may have just forked `sync`, and the child holds the inherited lock until it executes.
            Err(DataDirError::InUse(_)) if std::time::Instant::now() < deadline => tokio::task::yield_now().await,
            opened => break opened.expect("a data directory"),
        }
    };
    config.wal = WalConfig { segment_len: 1 << 20, ..WalConfig::default() };
    config.checkpoint_interval = Duration::from_millis(30);
    config.snapshot_entries = 50;
    config.showtime_timeout = Duration::from_millis(500);
    tune(&mut config);
    let is_disk_dead = IsDead::default();
    let seams = NodeSeams {
        clock,
        connector: Arc::new(TcpConnector),
        spawner: Arc::new(ThreadSpawner),
        disk: Arc::new(SlowDisk { disk: data.wal_disk().expect("a disk"), room, delay, is_dead: is_disk_dead.clone() }),
        store: data.checkpoint_store().expect("sled opens"),
        owner: data.owner(),
    };
    let incoming = TcpListenerStream::new(listener);
    let options = vestibule_raft::node::NodeOptions {
        meter: Arc::new(memory),
        version,
        ..vestibule_raft::node::NodeOptions::default()
    };
    let node = Node::start(options, config, seams, incoming).await;
    let node = node.expect("the node starts");
    RunningNode { node, is_disk_dead, _data: data }
}

/// Copies a directory with its content.
pub(crate) fn copy(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).expect("the directory can be created");
    for entry in std::fs::read_dir(from).expect("the directory can be listed").map(|entry| entry.expect("an entry")) {
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy(&entry.path(), &target);
        } else {
            std::fs::copy(entry.path(), target).expect("the file can be copied");
        }
    }
}

/// Retries until `attempt` returns something. Fails after [`TIMEOUT`].
pub(crate) async fn eventually<T, F: Future<Output = Option<T>>>(what: &str, mut attempt: impl FnMut() -> F) -> T {
    let deadline = tokio::time::Instant::now() + TIMEOUT;
    loop {
        if let Some(found) = attempt().await {
            return found;
        }
        assert!(tokio::time::Instant::now() < deadline, "this has not come true in {TIMEOUT:?}: {what}");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

/// Creates an organisation in the directory, under a request id.
pub(crate) async fn create_organisation(cluster: &dyn Cluster, request: u128) -> Reply {
    try_create_organisation(cluster, request).await.expect("a reply comes")
}

/// Like [`create_organisation`], but returns errors.
pub(crate) async fn try_create_organisation(cluster: &dyn Cluster, request: u128) -> Result<Reply, ProposeError> {
    let command =
        DirectoryCommand::CreateOrganisation(CreateOrganisation { by: UserId(7), name: format!("Odeon {request}") });
    let envelope = Envelope { request: Some(RequestId(request)), command };
    Ok(cluster.propose::<Directory>(GroupId::DIRECTORY, &envelope, TIMEOUT).await?.0)
}

/// The value of a metric of a node.
pub(crate) fn metric_value(node: &Node, name: &str) -> u64 {
    let text = node.metrics().render();
    let found = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok());
    found.unwrap_or_else(|| panic!("there is no {name}"))
}
