//! Backs up a three-node cluster and restores it to three new nodes.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::net::TcpListener;
use tokio_stream::wrappers::TcpListenerStream;
use vestibule_cluster::{Cluster, ClusterCalls, Consistency, GrpcCluster, Position};
use vestibule_engine::{
    AcknowledgeEvents, CreateOrganisation, Directory, DirectoryCommand, Envelope, GetOrganisations, GetRestoreStatus,
    GroupId, LEVEL_SERVED_MIN, RegisterSink, RequestId, Shard, ShardCommand, Timestamp, UserId,
};
use vestibule_raft::data::DataDir;
use vestibule_raft::data::backup::{self, BackupHead, BackupWriter, GroupHead, Verified};
use vestibule_raft::node::{Node, NodeConfig, NodeOptions, NodeSeams, Version};
use vestibule_raft::seams::{SystemClock, SystemIds, TcpConnector, ThreadSpawner};

const TIMEOUT: Duration = Duration::from_secs(60);
const GROUPS: u32 = 2;

type Addresses = BTreeMap<u64, String>;

fn config(cluster: &str, id: u64, peers: &Addresses) -> NodeConfig {
    let mut config = NodeConfig::new(id, cluster, peers.clone(), GROUPS);
    config.wal.segment_len = 1 << 20;
    // Suppress periodic checkpoints, so that only the test triggers them.
    config.checkpoint_interval = Duration::from_secs(3_600);
    config
}

fn seams(data: &DataDir) -> NodeSeams {
    NodeSeams {
        clock: Arc::new(SystemClock),
        connector: Arc::new(TcpConnector),
        spawner: Arc::new(ThreadSpawner),
        disk: data.wal_disk().expect("a disk"),
        store: data.checkpoint_store().expect("sled opens"),
        owner: data.owner(),
    }
}

fn open(root: &Path, cluster: &str, id: u64) -> DataDir {
    DataDir::open(&root.join(format!("{cluster}-{id}")), cluster, id, &SystemIds).expect("a data directory")
}

struct TestCluster {
    name: &'static str,
    addresses: Addresses,
    running: BTreeMap<u64, (Node, DataDir)>,
    cluster: Arc<GrpcCluster>,
}

impl TestCluster {
    /// Reserves addresses for three nodes, and starts none yet.
    async fn prepare(name: &'static str) -> Self {
        let mut held = BTreeMap::new();
        for id in 1..=3 {
            held.insert(id, TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports"));
        }
        let address = |listener: &TcpListener| listener.local_addr().expect("the listener is bound").to_string();
        let addresses: Addresses = held.iter().map(|(id, listener)| (*id, address(listener))).collect();
        let cluster = GrpcCluster::new(addresses.values().cloned().collect(), Arc::new(TcpConnector));
        Self { name, addresses, running: BTreeMap::new(), cluster }
    }

    async fn start(&mut self, root: &Path, id: u64) {
        let data = open(root, self.name, id);
        let listener = TcpListener::bind(&self.addresses[&id]).await.expect("the port is free");
        let config = config(self.name, id, &self.addresses);
        // This program raises its groups only once, so their state can be compared with the backup.
        let version = if self.name == "old" {
            Version { level: LEVEL_SERVED_MIN, ..Version::default() }
        } else {
            Version::default()
        };
        let started = Node::start(
            NodeOptions { version, ..NodeOptions::default() },
            config,
            seams(&data),
            TcpListenerStream::new(listener),
        )
        .await;
        self.running.insert(id, (started.expect("the node starts"), data));
    }

    async fn stop(&mut self, id: u64) {
        let (node, data) = self.running.remove(&id).expect("the node is running");
        node.shutdown().await.expect("the node stops cleanly");
        drop(data);
    }

    async fn create(&self, request: u128) -> Position {
        let name = format!("Odeon {request}");
        let command = DirectoryCommand::CreateOrganisation(CreateOrganisation { by: UserId(7), name });
        let envelope = Envelope { request: Some(RequestId(request)), command };
        let cluster: &dyn Cluster = &*self.cluster;
        let proposed = cluster.propose::<Directory>(GroupId::DIRECTORY, &envelope, TIMEOUT).await;
        let (reply, position) = proposed.expect("a reply comes");
        assert!(reply.result.is_ok(), "{reply:?}");
        position
    }

    /// Changes the state of each shard group on all nodes.
    async fn register_sinks(&self) {
        let cluster: &dyn Cluster = &*self.cluster;
        for group in (1..=GROUPS).map(GroupId) {
            // A node that has just started does not have its groups yet.
            let before = eventually("all nodes have the group", async || self.agreed_digest(group)).await;
            let sink = format!("ledger of {group}");
            let envelope = Envelope { request: None, command: ShardCommand::RegisterSink(RegisterSink { sink }) };
            let proposed = cluster.propose::<Shard>(group, &envelope, TIMEOUT).await;
            assert!(proposed.expect("a reply comes").0.result.is_ok());
            let applied = async || self.agreed_digest(group).filter(|now| *now != before);
            eventually("all nodes have applied the command", applied).await;
        }
    }

    async fn organisations(&self) -> usize {
        let cluster: &dyn Cluster = &*self.cluster;
        cluster.ask(GetOrganisations, Consistency::Linearizable, TIMEOUT).await.expect("an answer comes").len()
    }

    fn digests(&self, group: GroupId) -> Vec<[u8; 32]> {
        let digest = |node: &Node| node.state(group).map(|state| state.digest().1);
        self.running.values().filter_map(|(node, _)| digest(node)).collect()
    }

    /// The group's digest, if all running nodes agree on it.
    fn agreed_digest(&self, group: GroupId) -> Option<[u8; 32]> {
        let digests = self.digests(group);
        let (first, others) = digests.split_first()?;
        let all = digests.len() == self.running.len();
        (all && others.iter().all(|digest| digest == first)).then_some(*first)
    }

    async fn backup(&self) -> Vec<u8> {
        let head = BackupHead { cluster: self.name.to_owned(), begun_at: Timestamp(1), groups: GROUPS };
        let mut writer = BackupWriter::new(Vec::new(), &head).expect("writing to memory succeeds");
        for group in (0..=GROUPS).map(GroupId) {
            let mut taken = eventually("the group has a leader", async || self.cluster.backup(group).await.ok()).await;
            writer.begin_group(&GroupHead { group, last: taken.last }).expect("writing to memory succeeds");
            while let Some(rows) = taken.rows().await.expect("rows come") {
                writer.rows(&rows).expect("writing to memory succeeds");
            }
            writer.end_group().expect("writing to memory succeeds");
        }
        writer.finish().expect("writing to memory succeeds")
    }
}

async fn eventually<T>(what: &str, mut attempt: impl AsyncFnMut() -> Option<T>) -> T {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        if let Some(found) = attempt().await {
            return found;
        }
        assert!(Instant::now() < deadline, "not within {TIMEOUT:?}: {what}");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

async fn restore(root: &Path, file: &[u8], verified: &Verified, nodes: &TestCluster) {
    for id in 1..=3 {
        let data = open(root, nodes.name, id);
        let config = config(nodes.name, id, &nodes.addresses);
        backup::restore(backup::RestoreOptions::default(), file, verified, &config, seams(&data))
            .await
            .expect("the backup can be restored");
    }
}

/// The groups in a stopped node's data directory.
async fn read_stopped_node(data: &Path, head: &BackupHead) -> Verified {
    let scratch = tempfile::tempdir().expect("a temporary directory");
    let survivor = backup::Survivor::open(data, scratch.path()).await.expect("the data can be opened");
    let mut writer = BackupWriter::new(Vec::new(), head).expect("writing to memory succeeds");
    for group in (0..=GROUPS).map(GroupId) {
        let recovered = survivor.recover(group).await.expect("the data can be read").expect("the node has the group");
        recovered.write(&mut writer).expect("writing to memory succeeds");
    }
    survivor.close().await.expect("the copy closes");
    backup::verify(&*writer.finish().expect("writing to memory succeeds")).expect("the data verifies")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn restored_cluster_matches_backup() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let mut old = TestCluster::prepare("old").await;
    for id in 1..=3 {
        old.start(root.path(), id).await;
    }
    let mut last = old.create(1).await;
    for request in 2..=40 {
        last = old.create(request).await;
    }
    old.register_sinks().await;
    // Take the backup at once: the checkpoints on disk are older than the last acknowledged command.
    let file = old.backup().await;
    let verified = backup::verify(&*file).expect("the backup verifies");
    let taken = &verified.groups[0];
    let taken_at = taken.head.last.expect("a position");
    assert!(taken_at.index >= last.index, "{taken_at:?} is before {last:?}");
    for group in &verified.groups[1..] {
        assert_eq!(old.digests(group.head.group), vec![group.end.digest; 3], "{}", group.head.group);
    }
    for id in 1..=3 {
        old.stop(id).await;
    }

    let mut new = TestCluster::prepare("new").await;
    restore(root.path(), &file, &verified, &new).await;
    // Started nodes raise their level, so compare before. A restore begins a new history, which changes every digest.
    let shard_digests = |backup: &Verified| backup.groups[1..].iter().map(|it| it.end.digest).collect::<Vec<_>>();
    let shard_rows = |backup: &Verified| backup.groups[1..].iter().map(|it| it.end.row_count).collect::<Vec<_>>();
    let first = read_stopped_node(&root.path().join("new-1"), &verified.head).await;
    assert!(shard_rows(&first).into_iter().zip(shard_rows(&verified)).all(|(restored, taken)| restored >= taken));
    for id in 2..=3 {
        let stored = read_stopped_node(&root.path().join(format!("new-{id}")), &verified.head).await;
        assert_eq!(shard_digests(&stored), shard_digests(&first), "node {id}");
    }
    for id in 1..=3 {
        new.start(root.path(), id).await;
    }
    assert_eq!(new.organisations().await, 40);
    let calls = ClusterCalls::new(new.cluster.clone(), Arc::new(()), TIMEOUT, TIMEOUT);
    for group in (1..=GROUPS).map(GroupId) {
        eventually("all nodes agree on the restored shard", async || new.agreed_digest(group)).await;
        let ack =
            ShardCommand::AcknowledgeEvents(AcknowledgeEvents { sink: format!("ledger of {group}"), sequence: 0 });
        let acked = calls.shard(group, RequestId(1), ack).await.expect("a reply comes");
        acked.result.expect("the restored shard has the sink");
    }
    let status = calls.read(GetRestoreStatus).await.expect("an answer comes");
    assert!(status.is_some_and(|it| it.are_refunds_paused && it.is_email_paused), "{status:?}");
    for (node, _) in new.running.values() {
        for group in (0..=GROUPS).map(GroupId) {
            node.state(group).expect("the node hosts the group").audit().expect("the audit is clean");
        }
    }
    // Earlier requests are remembered, and indexes continue.
    assert!(new.create(40).await.index > taken_at.index);
    assert_eq!(new.organisations().await, 40);
    new.create(41).await;

    // A restored node works like any other: it can restart, and gets a lost checkpoint from another node.
    for id in 1..=3 {
        new.stop(id).await;
    }
    std::fs::remove_dir_all(root.path().join("new-2/checkpoint")).expect("the directory can be removed");
    for id in 1..=3 {
        new.start(root.path(), id).await;
    }
    assert_eq!(new.organisations().await, 41);
    eventually("all nodes have the same state", async || {
        let digests = new.digests(GroupId::DIRECTORY);
        (digests.len() == 3 && digests.iter().all(|digest| *digest == digests[0])).then_some(())
    })
    .await;
    for id in 1..=3 {
        new.stop(id).await;
    }
}
