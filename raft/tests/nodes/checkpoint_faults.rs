//! A store that hangs or panics, as sled may do on damaged files, is detected in bounded time.

use futures::future::BoxFuture;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::Poll;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio_stream::wrappers::TcpListenerStream;
use vestibule_engine::GroupId;
use vestibule_raft::checkpoint::Checkpoints;
use vestibule_raft::data::DataDir;
use vestibule_raft::node::{Node, NodeConfig, NodeSeams, StartError};
use vestibule_raft::seams::{
    CheckpointStore, Spawner, StoredChanges, StoredRows, SystemClock, SystemIds, TcpConnector,
};
use vestibule_raft::state::GroupState;
use vestibule_raft::wal::Owner;

const OWNER: Owner = Owner { cluster: 1, node: 1, incarnation: 100 };

/// A store whose rows cannot be read.
enum FaultyStore {
    Hangs,
    Panics,
    /// Sets the flag when it reports the damage.
    Damaged(Arc<AtomicBool>),
}

impl CheckpointStore for FaultyStore {
    fn write<'a>(&'a self, _: &'a str, _: StoredChanges) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async { Ok(()) })
    }
    fn get<'a>(&'a self, _: &'a str, _: &'a [u8]) -> BoxFuture<'a, io::Result<Option<Vec<u8>>>> {
        Box::pin(async { Ok(None) })
    }
    fn scan<'a>(&'a self, _: &'a str, _: Option<&'a [u8]>, _: usize) -> BoxFuture<'a, io::Result<StoredRows>> {
        match self {
            Self::Hangs => Box::pin(std::future::pending()),
            Self::Panics => panic!("planted"),
            Self::Damaged(is_reported) => {
                is_reported.store(true, Ordering::SeqCst);
                Box::pin(async { Err(io::Error::new(io::ErrorKind::InvalidData, "a page is corrupt")) })
            }
        }
    }
    fn flush(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async { Ok(()) })
    }
    fn clear<'a>(&'a self, _: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async { Ok(()) })
    }
    fn begin_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async { Ok(()) })
    }
    fn abandon_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async { Ok(()) })
    }
    fn commit_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async { Ok(()) })
    }
}

#[tokio::test(start_paused = true)]
async fn a_store_that_hangs_or_panics_is_noticed() {
    for panics in [false, true] {
        let store = if panics { FaultyStore::Panics } else { FaultyStore::Hangs };
        let (checkpoints, task) = Checkpoints::new(Arc::new(store), OWNER, Duration::from_secs(1));
        tokio::spawn(task);
        let limit = Duration::from_secs(700);
        let opened = tokio::time::timeout(limit, GroupState::open(GroupId(1), &checkpoints)).await;
        assert!(opened.expect("opening does not hang").is_err(), "panics: {panics}");
        let failed = tokio::time::timeout(Duration::from_secs(700), checkpoints.failed()).await;
        let reason = failed.expect("the failure is detected without a request");
        assert!(reason.contains(if panics { "died" } else { "has made no progress" }), "{reason}");
        // After the hang was detected, closing does not wait for it again.
        let closed = tokio::time::timeout(Duration::from_secs(1), checkpoints.close()).await;
        assert!(closed.expect("closing does not hang").is_err(), "panics: {panics}");
    }
}

/// Runs tasks on the test's runtime. Those whose names begin with `hanging` hang once the flag is set.
struct HangingSpawner {
    hanging: &'static str,
    is_hung: Arc<AtomicBool>,
}

impl Spawner for HangingSpawner {
    fn spawn_blocking_task(&self, name: &str, mut task: BoxFuture<'static, ()>) -> io::Result<()> {
        let is_hung = if name.starts_with(self.hanging) { self.is_hung.clone() } else { Arc::default() };
        tokio::spawn(std::future::poll_fn(move |context| {
            if is_hung.load(Ordering::SeqCst) { Poll::Pending } else { task.as_mut().poll(context) }
        }));
        Ok(())
    }
}

/// Starts a node with damaged checkpoints. Once the damage is found, the tasks with this name prefix hang.
async fn start_damaged_node(hanging: &'static str) -> StartError {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let data = DataDir::open(directory.path(), "test", 1, &SystemIds).expect("a data directory");
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports");
    let address = listener.local_addr().expect("the listener is bound").to_string();
    let is_hung = Arc::new(AtomicBool::new(false));
    let seams = NodeSeams {
        clock: Arc::new(SystemClock),
        connector: Arc::new(TcpConnector),
        spawner: Arc::new(HangingSpawner { hanging, is_hung: is_hung.clone() }),
        disk: data.wal_disk().expect("a disk"),
        store: Arc::new(FaultyStore::Damaged(is_hung)),
        owner: data.owner(),
    };
    let config = NodeConfig::new(1, "test", [(1, address)].into(), 1);
    let Err(error) = Node::start(Default::default(), config, seams, TcpListenerStream::new(listener)).await else {
        panic!("the node has started with damaged checkpoints");
    };
    error
}

#[tokio::test(start_paused = true)]
async fn damaged_checkpoints_are_replaced_only_after_all_files_are_closed() {
    let error = start_damaged_node("nothing").await;
    assert!(matches!(error, StartError::Checkpoint(_)), "{error}");

    for (hanging, cause) in [("checkpointer", "the checkpointer has not closed"), ("wal", "the log has not closed")] {
        let error = start_damaged_node(hanging).await;
        assert!(matches!(error, StartError::Io(_)), "{hanging}: {error}");
        let message = error.to_string();
        assert!(message.contains("a page is corrupt") && message.contains(cause), "{message}");
    }
}
