//! Checkpoints: copies on disk of what each group has applied, written to a [`CheckpointStore`] in the background.
//!
//! One task owns the store. At a regular interval it takes the rows that have changed in each group, writes them in one
//! batch per group together with the log position, and flushes once for all groups. Applying never waits for it. Each
//! row has a checksum. The meta row has the number of rows and a digest over all of them, independent of their order.
//! Both are recomputed when a checkpoint is loaded.
//!
//! If the disk is full, the node continues without the store. Once there is room, it makes a new one from memory
//! (`outage`).
//!
//! ```text
//!  catalog   identity                       the owner of these checkpoints
//!            g3 ▶ slot 1                    the current one of a group's two namespaces
//!  g3.0      (empty, or a snapshot being received)
//!  g3.1      meta: owner, position, membership, count, digest     rows…
//! ```

mod attached;
mod checkpointer;
mod final_error;
mod meta;
mod outage;
mod progress;
mod reading;
mod removal;
mod slot;
#[cfg(test)]
mod tests;
mod throttle;
mod transfer;
mod verify;

pub(crate) use meta::is_group_corruption;
pub use meta::{CheckpointMeta, ForeignCheckpoints};
pub use progress::NoAnswer;
pub use reading::Reading;
pub(crate) use removal::{delete_group_data, drop_superseded};
pub(crate) use verify::verify;

use crate::seams::CheckpointStore;
use crate::state::{Applied, DirtyBytes, GroupState};
use crate::types::{LogId, StoredMembership};
use crate::wal::{Owner, WalGroup};
use checkpointer::{Checkpointer, Job, Request};
use final_error::FailStopStore;
use futures::FutureExt;
use futures::future::{BoxFuture, ready};
use progress::{CheckpointerProgress, CheckpointerStatus};
use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;
use throttle::Throttle;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::Instant;
use vestibule_engine::{GroupId, Row};

/// How many bytes of rows are read from the store at a time by default. On a busy node, each page of a snapshot waits
/// for its turn, so smaller pages make a move slower.
pub(crate) const PAGE_BYTES: usize = 1 << 20;
/// How long a save waits for the log to sync the applied entries. After the timeout, the caller gets an older
/// checkpoint.
const LOG_TIMEOUT: Duration = Duration::from_secs(30);
/// The polling interval while a save waits for the log.
const LOG_POLL_INTERVAL: Duration = Duration::from_millis(5);
/// How long one job, such as a page, may take before the checkpointer counts as hung: sled blocks forever after a
/// failed flush. A hang does not imply corruption, as a slow disk looks the same. The limit is generous because
/// deleting a large checkpoint is a single job.
const HUNG_AFTER: Duration = Duration::from_secs(300);
/// How long writing the last changes may take when the node stops.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(60);
/// The maximum number of requests that may wait for the checkpointer.
const REQUESTS_MAX: usize = 256;
const CATALOG: &str = "catalog";

/// Not a `StorageFull` error: no write to the store has failed, so it is still usable.
fn no_space_error(group: GroupId) -> io::Error {
    io::Error::other(format!("no disk space for a snapshot of {group}; it was discarded"))
}

fn namespace(group: GroupId, slot: u8) -> String {
    format!("{group}.{slot}")
}

fn next_index(meta: &CheckpointMeta) -> u64 {
    meta.last.map_or(0, |last| last.index + 1)
}

/// The durable checkpoint of a group.
struct Saved {
    meta: CheckpointMeta,
    /// The index after the last applied entry. The checkpoint advances to this index once the log is synced that far.
    awaited: Option<u64>,
}

/// A checkpoint that is being received into the group's unused slot.
pub struct Receiving {
    group: GroupId,
    slot: u8,
    meta: CheckpointMeta,
    /// While this exists, no other checkpoint can be received into the slot.
    reservation: Arc<()>,
}

/// A handle to the node's checkpointer. Clones share it.
#[derive(Clone)]
pub struct Checkpoints {
    /// Requests, with the time at which each was queued.
    requests: mpsc::Sender<(Instant, Request)>,
    progress: Arc<CheckpointerProgress>,
    condition: watch::Receiver<CheckpointerStatus>,
    saved: watch::Receiver<BTreeMap<GroupId, CheckpointMeta>>,
    throttle: Arc<Throttle>,
    dirty_bytes: Arc<DirtyBytes>,
    page_bytes: Arc<AtomicUsize>,
    all_attached: Arc<AtomicBool>,
    is_memory_low: Arc<AtomicBool>,
    interval: Duration,
}

impl GroupState {
    /// Loads the state from the group's checkpoint. `InvalidData` means that the checkpoint is damaged.
    pub async fn open(group: GroupId, checkpoints: &Checkpoints) -> io::Result<Self> {
        Ok(Self::new(group, checkpoints.load(group).await?))
    }
}

impl Checkpoints {
    /// Creates a checkpointer that writes changes to `store` every `interval`. Returns a handle and a task, which the
    /// caller must run. If the store belongs to another owner, the first call fails.
    pub fn new(
        store: Arc<dyn CheckpointStore>,
        owner: Owner,
        interval: Duration,
    ) -> (Self, impl Future<Output = ()> + Send + 'static) {
        let (requests, received) = mpsc::channel(REQUESTS_MAX);
        let (fail, condition) = watch::channel(CheckpointerStatus::Running);
        let store = Arc::new(FailStopStore::new(store, fail.clone()));
        let (save, saved) = watch::channel(BTreeMap::new());
        let slots = BTreeMap::new();
        let attached = BTreeMap::new();
        let dirt = Arc::<DirtyBytes>::default();
        let pulse = Arc::<CheckpointerProgress>::default();
        let page_bytes = Arc::new(AtomicUsize::new(PAGE_BYTES));
        let all_attached: Arc<AtomicBool> = Arc::default();
        let is_memory_low: Arc<AtomicBool> = Arc::default();
        let task = Checkpointer {
            store,
            owner,
            is_owner_verified: false,
            interval,
            slots,
            attached,
            outage: None,
            repairs: Vec::new(),
            keeps_cache_until: None,
            all_attached: all_attached.clone(),
            is_memory_low: is_memory_low.clone(),
            dirty_bytes: dirt.clone(),
            page_bytes: page_bytes.clone(),
            progress: pulse.clone(),
            fail,
            save,
        };
        (
            Self {
                requests,
                progress: pulse,
                condition,
                saved,
                throttle: Arc::default(),
                dirty_bytes: dirt,
                page_bytes,
                all_attached,
                is_memory_low,
                interval,
            },
            task.run(received),
        )
    }

    /// Records that every group with a local checkpoint is attached, so memory holds all of the store's content. Until
    /// then the store is never rebuilt.
    pub fn note_all_attached(&self) {
        self.all_attached.store(true, Ordering::Relaxed);
    }

    /// The flag to set while the node is low on memory. The store then gives up its cache even while it is busy.
    pub(crate) fn low_memory_flag(&self) -> Arc<AtomicBool> {
        self.is_memory_low.clone()
    }

    /// Runs a job on the checkpointer and returns its result.
    async fn run_job<T, W>(&self, work: W) -> io::Result<T>
    where
        T: Send + 'static,
        W: for<'a> FnOnce(&'a mut Checkpointer) -> BoxFuture<'a, io::Result<T>> + Send + 'static,
    {
        let (answer, answered) = oneshot::channel();
        let job: Job = Box::new(move |checkpointer| {
            // The caller may have stopped waiting.
            async move { drop(answer.send(work(checkpointer).await)) }.boxed()
        });
        self.send(Request::Work(job)).await?;
        answered.await.map_err(|_| io::Error::other(NoAnswer::Stopped))?
    }

    /// Runs a job that needs the store. Fails during an outage, and starts an outage if the store fails.
    async fn run_store_job<T, W>(&self, work: W) -> io::Result<T>
    where
        T: Send + 'static,
        W: for<'a> FnOnce(&'a mut Checkpointer) -> BoxFuture<'a, io::Result<T>> + Send + 'static,
    {
        self.run_job(move |checkpointer| {
            async move {
                checkpointer.require_store()?;
                let done = work(checkpointer).await;
                checkpointer.begin_outage_on_error(done)
            }
            .boxed()
        })
        .await
    }

    async fn send(&self, request: Request) -> io::Result<()> {
        self.requests.send((Instant::now(), request)).await.map_err(|_| io::Error::other(NoAnswer::Stopped))
    }

    /// Runs a job, but gives up if the checkpointer stalls on this job or an earlier one.
    async fn run_job_unless_stalled<T, W>(&self, work: W) -> io::Result<T>
    where
        T: Send + 'static,
        W: for<'a> FnOnce(&'a mut Checkpointer) -> BoxFuture<'a, io::Result<T>> + Send + 'static,
    {
        let mut asked = std::pin::pin!(self.run_job(work));
        let mut steps = self.progress.steps();
        loop {
            match tokio::time::timeout(HUNG_AFTER, &mut asked).await {
                Ok(answer) => return answer,
                Err(_) if self.progress.steps() == steps => {
                    self.progress.mark_stalled();
                    return Err(io::Error::new(io::ErrorKind::TimedOut, NoAnswer::Stalled(HUNG_AFTER)));
                }
                Err(_) => steps = self.progress.steps(),
            }
        }
    }

    /// Sets the rate limit for sending checkpoints, shared by all receivers.
    pub(crate) fn limit_sending(&self, bytes_per_second: u64) {
        self.throttle.set_rate(bytes_per_second);
    }

    /// Sets how many bytes of applied log, summed over all groups, trigger an early checkpoint.
    pub fn limit_dirt(&self, bytes: u64) {
        self.dirty_bytes.set_max(bytes);
    }

    /// Sets how many bytes of rows are read from the store at a time.
    pub(crate) fn limit_pages(&self, bytes: usize) {
        self.page_bytes.store(bytes, Ordering::Relaxed);
    }

    /// Loads and verifies a group's checkpoint. `InvalidData` means corruption, and [`NoAnswer::Stopped`] means
    /// possible corruption. After any other error the checkpoint may be intact.
    pub(crate) async fn load(&self, group: GroupId) -> io::Result<Applied> {
        self.run_job_unless_stalled(move |checkpointer| checkpointer.load(group).boxed()).await
    }

    /// Starts checkpointing `state`. Each change is written once `log` has synced its entries. The state must be empty
    /// or loaded from this store.
    pub async fn attach(&self, state: Arc<GroupState>, log: WalGroup) -> io::Result<()> {
        self.run_job(move |checkpointer| checkpointer.attach(state, log).boxed()).await
    }

    /// Persists the group's applied state and returns the resulting checkpoint. Returns an older checkpoint if a reader
    /// has pinned it, or if the log takes too long to sync.
    pub async fn save(&self, group: GroupId) -> io::Result<CheckpointMeta> {
        let deadline = Instant::now() + LOG_TIMEOUT;
        let mut wanted = None;
        loop {
            let Saved { meta, awaited } = self.run_job(move |checkpointer| checkpointer.save(group).boxed()).await?;
            // Do not wait for entries that are applied meanwhile, or this might never end.
            let Some(awaited) = awaited else { return Ok(meta) };
            if next_index(&meta) >= *wanted.get_or_insert(awaited) || Instant::now() > deadline {
                return Ok(meta);
            }
            // Wait here, not in the checkpointer, so that it can continue with other groups.
            tokio::time::sleep(LOG_POLL_INTERVAL).await;
        }
    }

    /// Starts reading the group's durable checkpoint.
    pub async fn begin_read(&self, group: GroupId) -> io::Result<Reading> {
        let pinned = self.run_job(move |checkpointer| checkpointer.begin_read(group).boxed()).await?;
        Ok(Reading::new(self.clone(), group, pinned))
    }

    /// Starts receiving a checkpoint of the group from elsewhere. Refused while another is being received or waits to
    /// be installed.
    pub async fn begin_receive(&self, group: GroupId) -> io::Result<Receiving> {
        self.run_store_job(move |checkpointer| checkpointer.begin_receive(group).boxed()).await
    }

    /// Writes rows of a checkpoint that is being received. If there is no room, deletes everything received so far.
    pub async fn put_page(&self, receiving: Receiving, rows: Vec<Row>) -> io::Result<Receiving> {
        self.run_store_job(move |checkpointer| checkpointer.put_page(receiving, rows).boxed()).await
    }

    /// Makes a received checkpoint durable. A full disk causes an error now, while the checkpoint can still be
    /// discarded. During installation, openraft would treat the error as a fatal storage failure.
    pub async fn finish_receive(&self, receiving: Receiving) -> io::Result<Receiving> {
        self.run_store_job(move |checkpointer| checkpointer.finish_receive(receiving).boxed()).await
    }

    /// Atomically and durably installs a received checkpoint, replacing both the group's checkpoint and its attached
    /// state. No entries may be applied meanwhile.
    pub async fn install(
        &self,
        receiving: Receiving,
        last: Option<LogId>,
        membership: StoredMembership,
    ) -> io::Result<()> {
        let meta = CheckpointMeta { last, membership, is_received: true, ..receiving.meta.clone() };
        self.run_store_job(move |checkpointer| checkpointer.install(receiving, meta).boxed()).await
    }

    /// Stops all readers of the group's checkpoint, so that it can change again. Returns whether there were any.
    pub(crate) async fn unpin(&self, group: GroupId) -> io::Result<bool> {
        self.run_job(move |checkpointer| ready(Ok(checkpointer.unpin(group))).boxed()).await
    }

    /// Deletes the checkpoint of a group that no longer has a replica here, and stops writing its changes.
    pub async fn forget(&self, group: GroupId) -> io::Result<()> {
        self.run_job(move |checkpointer| checkpointer.delete_checkpoint(group).boxed()).await
    }

    /// Replaces one group's corrupt checkpoint with an empty one. With `is_kept`, the corrupt data is retained until
    /// its slot is needed, because it may be the only local copy.
    pub(crate) async fn quarantine(&self, group: GroupId, is_kept: bool) -> io::Result<()> {
        self.run_job(move |checkpointer| checkpointer.quarantine(group, is_kept).boxed()).await
    }

    /// Writes all changes and stops the checkpointer. Does not wait if the checkpointer is known to be hung.
    pub async fn close(&self) -> io::Result<()> {
        if self.progress.is_stalled() {
            return Err(io::Error::new(io::ErrorKind::TimedOut, NoAnswer::Stalled(HUNG_AFTER)));
        }
        let late =
            || io::Error::new(io::ErrorKind::TimedOut, format!("the checkpointer has not closed in {CLOSE_TIMEOUT:?}"));
        let closed = async {
            let (answer, answered) = oneshot::channel();
            self.send(Request::Close(answer)).await?;
            answered.await.map_err(|_| io::Error::other(NoAnswer::Stopped))?
        };
        let closed = tokio::time::timeout(CLOSE_TIMEOUT, closed).await.map_err(|_| late())?;
        closed.map_err(|error| match &*self.condition.borrow() {
            CheckpointerStatus::Failed(reason) => io::Error::other(format!("the checkpoints failed before: {reason}")),
            _ => error,
        })
    }

    /// Waits until the store fails or hangs, and returns the reason. The node must then stop.
    pub async fn failed(&self) -> String {
        let mut condition = self.condition.clone();
        let mut ended = std::pin::pin!(condition.wait_for(|now| !matches!(now, CheckpointerStatus::Running)));
        let mut steps = self.progress.steps();
        loop {
            match tokio::time::timeout(self.interval.saturating_add(HUNG_AFTER), &mut ended).await {
                Ok(Ok(now)) => match &*now {
                    CheckpointerStatus::Failed(reason) => return reason.clone(),
                    _ => break,
                },
                Ok(Err(_)) => return "the checkpointer died".to_owned(),
                // A healthy checkpointer makes progress at least once per interval.
                Err(_) if self.progress.steps() == steps => return NoAnswer::Stalled(HUNG_AFTER).to_string(),
                Err(_) => steps = self.progress.steps(),
            }
        }
        std::future::pending().await
    }

    /// The number of requests that wait for the checkpointer.
    pub(crate) fn queue_len(&self) -> usize {
        self.requests.max_capacity() - self.requests.capacity()
    }

    /// The progress of the checkpointer.
    pub(crate) fn progress(&self) -> &CheckpointerProgress {
        &self.progress
    }

    /// The index after the last entry in the group's durable checkpoint.
    pub fn saved_next_index(&self, group: GroupId) -> u64 {
        self.saved.borrow().get(&group).map_or(0, next_index)
    }

    /// The group's durable checkpoint, without waiting.
    pub(crate) fn saved(&self, group: GroupId) -> CheckpointMeta {
        self.saved.borrow().get(&group).cloned().unwrap_or_default()
    }
}

impl Receiving {
    /// The metadata of the rows received so far.
    pub(crate) fn meta(&self) -> &CheckpointMeta {
        &self.meta
    }
}
