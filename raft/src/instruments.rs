//! A node's counters and histograms, which `node::metrics` exports.

use crate::seams::{CheckpointStore, StoredChanges, StoredRows};
use futures::future::BoxFuture;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use tokio::time::Instant;
use vestibule_engine::Level;
use vestibule_proto::v1::failure::Kind;
use vestibule_sync::distribution::Distribution;

/// A node's counters and histograms.
#[derive(Debug, Default)]
pub(crate) struct Instruments {
    /// The time from an append to its sync.
    pub(crate) append: Distribution,
    /// The time to apply one entry.
    pub(crate) apply: Distribution,
    /// The number of commands in one entry.
    pub(crate) batch_commands: Distribution,
    /// The time to write the changes of one group to the checkpoint store.
    pub(crate) checkpoint_write: Distribution,
    /// The time to flush the checkpoint store.
    pub(crate) checkpoint_flush: Distribution,
    pub(crate) snapshot_send: Distribution,
    pub(crate) snapshot_receive: Distribution,
    pub(crate) snapshots_failed: AtomicU64,
    /// Damaged checkpoints that were replaced by new ones when the node started.
    pub(crate) checkpoints_remade: AtomicU64,
    /// Groups that cannot start until another node has sent them a checkpoint.
    pub(crate) groups_waiting: AtomicU64,
    /// Whether the log's disk is slow.
    pub(crate) disk_slow: AtomicBool,
    /// Readers of events that were disconnected because they were too slow.
    pub(crate) watches_cut_off: AtomicU64,
    /// Requests forwarded to a leader that their callers could not reach.
    pub(crate) requests_forwarded: AtomicU64,
    pub(crate) proposals: [AtomicU64; PROPOSAL_RESULTS.len()],
}

/// The possible results of a proposed command.
pub(crate) const PROPOSAL_RESULTS: [&str; 9] = [
    "applied",
    "refused",
    "not_leader",
    "overloaded",
    "unknown_outcome",
    "malformed",
    "too_large",
    "forbidden",
    "unavailable",
];

impl Instruments {
    /// Counts the result of a command, and returns its name. `Ok` is the machine's reply, an outcome or a refusal.
    pub(crate) fn record_proposal<T, E>(&self, result: Result<&Result<T, E>, Kind>) -> &'static str {
        let index = match result {
            Ok(Ok(_)) => 0,
            Ok(Err(_)) | Err(Kind::ShortOfMemory) => 1,
            Err(Kind::NotLeader) => 2,
            Err(Kind::Overloaded) => 3,
            Err(Kind::UnknownOutcome) => 4,
            Err(Kind::Malformed) => 5,
            Err(Kind::TooLarge) => 6,
            Err(Kind::Forbidden) => 7,
            Err(_) => 8,
        };
        self.proposals[index].fetch_add(1, Ordering::Relaxed);
        PROPOSAL_RESULTS[index]
    }

    /// Records how long a snapshot transfer took, or that it failed.
    pub(crate) fn record_transfer<T, E>(&self, times: &Distribution, begun: Instant, result: &Result<T, E>) {
        match result {
            Ok(_) => times.observe_duration(begun.elapsed()),
            Err(_) => drop(self.snapshots_failed.fetch_add(1, Ordering::Relaxed)),
        }
    }
}

/// A store that measures its writes and flushes.
pub(crate) struct TimedStore {
    pub(crate) store: Arc<dyn CheckpointStore>,
    pub(crate) instruments: Arc<Instruments>,
}

impl CheckpointStore for TimedStore {
    fn write<'a>(&'a self, namespace: &'a str, changes: StoredChanges) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move {
            let begun = Instant::now();
            let written = self.store.write(namespace, changes).await;
            self.instruments.checkpoint_write.observe_duration(begun.elapsed());
            written
        })
    }

    fn get<'a>(&'a self, namespace: &'a str, key: &'a [u8]) -> BoxFuture<'a, io::Result<Option<Vec<u8>>>> {
        self.store.get(namespace, key)
    }

    fn scan<'a>(
        &'a self,
        namespace: &'a str,
        after: Option<&'a [u8]>,
        bytes_max: usize,
    ) -> BoxFuture<'a, io::Result<StoredRows>> {
        self.store.scan(namespace, after, bytes_max)
    }

    fn flush(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move {
            let begun = Instant::now();
            let flushed = self.store.flush().await;
            self.instruments.checkpoint_flush.observe_duration(begun.elapsed());
            flushed
        })
    }

    fn clear<'a>(&'a self, namespace: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.store.clear(namespace)
    }

    fn begin_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.begin_anew()
    }

    fn abandon_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.abandon_anew()
    }

    fn commit_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.commit_anew()
    }

    fn should_drop_cache(&self, is_memory_low: bool) -> bool {
        self.store.should_drop_cache(is_memory_low)
    }

    fn drop_cache(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.drop_cache()
    }

    fn shut_out_below(&self, level: Level) -> io::Result<()> {
        self.store.shut_out_below(level)
    }
}
