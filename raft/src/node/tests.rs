//! A single-node test cluster, with tests of configuration limits, a panicking group and an interrupted removal.

use super::*;
use crate::data::DataDir;
use crate::data::verify::verify;
use crate::seams::{SystemClock, SystemIds, TcpConnector, ThreadSpawner};
use crate::state::GroupState;
use crate::types::to_entry;
use crate::wal::{EntryBody, LogPosition};
use std::collections::BTreeMap;
use std::path::Path;
use tokio::net::TcpListener;
use tokio_stream::wrappers::TcpListenerStream;

#[test]
fn proposal_queue_must_fit_largest_entry() {
    let node = NodeConfig::new(1, "test", BTreeMap::from([(1, "a:1".to_owned())]), 1);
    assert!(node.check().is_ok());
    let with = |proposals: Bounds| NodeConfig { proposals, ..node.clone() }.check();
    let bytes_max = node.wal.entry_len_max();
    assert!(with(Bounds { bytes_max, ..node.proposals }).is_ok());
    assert!(with(Bounds { bytes_max: bytes_max - 1, ..node.proposals }).is_err());
    assert!(with(Bounds { len_max: 0, ..node.proposals }).is_err());
    assert!(with(Bounds { batch_len_max: 0, ..node.proposals }).is_err());
}

/// A cluster of one node, and its locked data directory.
pub(crate) async fn start_single_node(directory: &Path) -> (Node, DataDir) {
    start_single_node_with(directory, |_| {}).await
}

/// Like [`start_single_node`], with custom settings.
pub(crate) async fn start_single_node_with(directory: &Path, tune: impl FnOnce(&mut NodeConfig)) -> (Node, DataDir) {
    let data = DataDir::open(directory, "test", 1, &SystemIds).expect("a data directory");
    let seams = NodeSeams {
        clock: Arc::new(SystemClock),
        connector: Arc::new(TcpConnector),
        spawner: Arc::new(ThreadSpawner),
        disk: data.wal_disk().expect("a disk"),
        store: data.checkpoint_store().expect("sled opens"),
        owner: data.owner(),
    };
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports");
    let address = listener.local_addr().expect("the listener is bound").to_string();
    let mut config = NodeConfig::new(1, "test", BTreeMap::from([(1, address)]), 1);
    tune(&mut config);
    let node = Node::start(Default::default(), config, seams, TcpListenerStream::new(listener))
        .await
        .expect("the node starts");
    (node, data)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_group_whose_raft_panics_ends_the_node() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let (node, _data) = start_single_node(directory.path()).await;
    let directory = node.replicas.groups.get(GroupId::DIRECTORY).expect("every node hosts the directory");
    // This returns an error, because the task that would answer has panicked.
    let _ = directory.raft.with_raft_state(|_| panic!("planted")).await;
    let reason = tokio::time::timeout(Duration::from_secs(60), node.failed()).await.expect("the node ends");
    assert!(reason.starts_with("g0 stopped"), "{reason}");
    assert!(node.shutdown().await.is_ok(), "the shutdown succeeds");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn panic_in_a_state_machine_ends_the_node() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let (node, _data) = start_single_node(directory.path()).await;
    let directory = node.replicas.groups.get(GroupId::DIRECTORY).expect("every node hosts the directory");
    // Raft notices the panic at the latest when it has the next request for the state machine.
    for _ in 0..2 {
        let _ = directory.raft.with_state_machine::<_, ()>(|_| panic!("planted")).await;
    }
    let reason = tokio::time::timeout(Duration::from_secs(60), node.failed()).await.expect("the node ends");
    assert!(reason.starts_with("g0 stopped"), "{reason}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn panic_in_a_proposer_ends_the_node() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let (node, _data) = start_single_node(directory.path()).await;
    struct BrokenClock;
    impl crate::seams::Clock for BrokenClock {
        fn now(&self) -> vestibule_engine::Timestamp {
            panic!("planted")
        }
    }
    let shared = Shared { clock: Arc::new(BrokenClock), ..node.replicas.shared.clone() };
    let healthy = node.replicas.groups.get(GroupId::DIRECTORY).expect("every node hosts the directory");
    let raft = healthy.raft.clone();
    let state = healthy.state.clone();
    let log = healthy.log.clone();
    let broken = crate::group::Group::start(healthy.id, raft, state, log, Default::default(), &shared);
    let proposing = async {
        loop {
            let _ = broken.propose(bytes::Bytes::from_static(b"x"));
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::select! {
        reason = node.failed() => assert!(reason.ends_with("of g0 panicked"), "{reason}"),
        _ = tokio::time::timeout(Duration::from_secs(60), proposing) => panic!("the node goes on"),
    }
    assert!(node.shutdown().await.is_ok(), "the shutdown succeeds");
}

/// A checkpoint that ends before the purge point is either left by an interrupted removal, or damaged.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restart_finishes_an_interrupted_removal() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let (node, data) = start_single_node(directory.path()).await;
    let removed = GroupId(7);
    let damaged = GroupId(8);
    let at = |index| LogPosition { term: 1, node: 1, index };
    for (group, committed) in [(removed, None), (damaged, Some(at(5)))] {
        let log = node.replicas.wal.group(group);
        let checkpoints = &node.replicas.checkpoints;
        let state = Arc::new(GroupState::open(group, checkpoints).await.expect("an empty state opens"));
        checkpoints.attach(state.clone(), log.clone()).await.expect("the disk is good");
        log.append(vec![(at(0), EntryBody::Blank)], Box::new(|_| {})).await.expect("the log takes entries");
        log.save_committed(committed).expect("the log is open");
        log.purge(at(5)).await.expect("the disk is good");
        state.apply(&to_entry(at(0), EntryBody::Blank).expect("a blank entry")).expect("a blank entry applies");
        checkpoints.save(group).await.expect("the disk is good");
    }
    node.shutdown().await.expect("the node stops cleanly");
    drop(data);
    let verify = || {
        let scratch = tempfile::tempdir().expect("a temporary directory");
        let report = verify(directory.path(), scratch.path(), Duration::from_secs(60)).expect("verification runs");
        [removed, damaged].map(|group| {
            let is_damaged = report.findings.iter().any(|found| found.group == Some(group) && found.is_damage);
            (report.checkpoints.get(&group).is_some_and(|next| *next > 0), is_damaged)
        })
    };
    assert_eq!(verify(), [(true, false), (true, true)], "only the group with a commit point is damaged");

    let (node, data) = start_single_node(directory.path()).await;
    node.shutdown().await.expect("the node stops cleanly");
    drop(data);
    assert_eq!(verify(), [(false, false), (true, true)], "only the removed replica's checkpoint is deleted");
}
