//! The task that owns the store: it writes changes, and handles one request after another.

use super::attached::AttachedGroup;
use super::meta::{
    IDENTITY_KEY, META_KEY, check_identity, damaged, decode_row, identity, row_key, seal, verify_checksum,
};
use super::progress::{CheckpointerProgress, CheckpointerStatus};
use super::slot::Slot;
use super::{CATALOG, CheckpointMeta, Saved, namespace, next_index};
use crate::seams::{CheckpointStore, StoredChanges};
use crate::state::machine;
use crate::state::{Applied, DirtyBytes, DrainedChanges, GroupState};
use crate::wal::{Owner, WalGroup};
use futures::future::BoxFuture;
use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::Instant;
use vestibule_engine::{CorruptRow, GroupId, LEVEL_MAX, Row, check_not_outdated, is_of_raised_groups, level_in};

/// The pause after a checkpoint is this multiple of its duration, capped at `INTERVALS_MAX` intervals.
const PAUSE_FACTOR: u32 = 30;
const INTERVALS_MAX: u32 = 12;
/// The store's cache is kept for this multiple of the time that dropping it took, and at least for `CACHE_KEPT_MIN`.
const CACHE_KEPT_FACTOR: u32 = 100;
const CACHE_KEPT_MIN: Duration = Duration::from_secs(60);

/// A job whose caller awaits the result.
pub(super) type Job = Box<dyn for<'a> FnOnce(&'a mut Checkpointer) -> BoxFuture<'a, ()> + Send>;

/// A request to the checkpointer.
pub(super) enum Request {
    Work(Job),
    /// Write all changes, and stop.
    Close(oneshot::Sender<io::Result<()>>),
}

/// The state of an outage: the store cannot be used until it is replaced.
pub(super) struct Outage {
    pub(super) not_before: Instant,
    /// The disk space that the last rebuild attempt needed. No rebuild is attempted with less free space.
    pub(super) bytes_needed: u64,
}

pub(super) struct Checkpointer {
    pub(super) store: Arc<dyn CheckpointStore>,
    pub(super) owner: Owner,
    /// Whether the store was found to belong to this owner.
    pub(super) is_owner_verified: bool,
    pub(super) interval: Duration,
    pub(super) slots: BTreeMap<GroupId, Slot>,
    pub(super) attached: BTreeMap<GroupId, AttachedGroup>,
    /// Set while the store cannot be used, because the disk was full or the store is damaged.
    pub(super) outage: Option<Outage>,
    /// The times at which corruption forced a rebuild of the store.
    pub(super) repairs: Vec<Instant>,
    pub(super) keeps_cache_until: Option<Instant>,
    pub(super) all_attached: Arc<AtomicBool>,
    pub(super) is_memory_low: Arc<AtomicBool>,
    pub(super) dirty_bytes: Arc<DirtyBytes>,
    pub(super) page_bytes: Arc<AtomicUsize>,
    pub(super) progress: Arc<CheckpointerProgress>,
    pub(super) fail: watch::Sender<CheckpointerStatus>,
    pub(super) save: watch::Sender<BTreeMap<GroupId, CheckpointMeta>>,
}

impl Checkpointer {
    pub(super) async fn run(mut self, mut requests: mpsc::Receiver<(Instant, Request)>) {
        let mut due = Instant::now() + self.interval;
        loop {
            tokio::select! {
                request = requests.recv() => {
                    let Some((made_at, request)) = request else { return };
                    self.progress.record_wait(made_at.elapsed());
                    match request {
                        Request::Work(job) => job(&mut self).await,
                        Request::Close(answer) => {
                            let saved = self.save_on_close().await;
                            // Drop the store before answering: sled writes to its files until then.
                            drop(self);
                            let _ = answer.send(saved);
                            return;
                        }
                    }
                    self.progress.record_step();
                }
                () = async { tokio::select! {
                    () = tokio::time::sleep_until(due) => {}
                    () = self.dirty_bytes.due() => {}
                } } => {
                    let begun = Instant::now();
                    if let Err(error) = self.write_changes().await {
                        self.fail.send_replace(CheckpointerStatus::Failed(error.to_string()));
                        return;
                    }
                    self.progress.record_step();
                    due = Instant::now() + pause_after(begun.elapsed(), self.interval);
                }
            }
        }
    }

    /// Writes all changes. During an outage, tries to rebuild the store instead.
    async fn write_changes(&mut self) -> io::Result<()> {
        if self.outage.is_some() {
            return self.try_rebuild().await;
        }
        let written = async {
            self.save_all().await?;
            self.drop_cache_if_due().await
        };
        written.await.or_else(|error| self.handle_store_error(error))
    }

    /// Frees the store's copies of rows. Readers and receivers of snapshots are unaffected, since they hold only keys.
    async fn drop_cache_if_due(&mut self) -> io::Result<()> {
        let begun = Instant::now();
        // If the store then fails, it can be rebuilt only once all groups are in memory.
        let is_due = self.store.should_drop_cache(self.is_memory_low.load(Ordering::Relaxed))
            && self.all_attached.load(Ordering::Relaxed)
            && self.keeps_cache_until.is_none_or(|until| until <= begun);
        if is_due
            && let Some(attached) = self.attached.values().next()
            && attached.log.has_room_for_checkpoint(0).await?
        {
            self.store.drop_cache().await?;
            let kept = begun.elapsed().saturating_mul(CACHE_KEPT_FACTOR).max(CACHE_KEPT_MIN);
            self.keeps_cache_until = Some(Instant::now() + kept);
        }
        Ok(())
    }

    pub(super) fn page_bytes(&self) -> usize {
        self.page_bytes.load(Ordering::Relaxed)
    }

    /// Checks that the store belongs to this node, and records the owner if the store has none. Each group's meta row
    /// also records the owner.
    async fn verify_owner(&mut self) -> io::Result<()> {
        match self.store.get(CATALOG, IDENTITY_KEY).await? {
            None => {
                self.store.write(CATALOG, vec![(IDENTITY_KEY.to_vec(), Some(identity(self.owner)))]).await?;
                self.store.flush().await?;
            }
            Some(identity) => check_identity(&identity, self.owner)?,
        }
        self.is_owner_verified = true;
        Ok(())
    }

    /// The slot with the group's checkpoint, according to the catalog.
    pub(super) async fn slot_in_catalog(&self, group: GroupId) -> io::Result<u8> {
        let key = group.to_string().into_bytes();
        let Some(sealed) = self.store.get(CATALOG, &key).await? else { return Ok(0) };
        match verify_checksum(group, &key, &sealed)? {
            [number @ (0 | 1)] => Ok(*number),
            _ => Err(damaged(group, "its catalog row is invalid")),
        }
    }

    /// The slot with the group's checkpoint. Reads the catalog only once.
    pub(super) async fn slot(&mut self, group: GroupId) -> io::Result<&mut Slot> {
        if !self.slots.contains_key(&group) {
            if !self.is_owner_verified {
                self.verify_owner().await?;
            }
            let number = self.slot_in_catalog(group).await?;
            let meta = match self.store.get(&namespace(group, number), &META_KEY).await? {
                None => CheckpointMeta::default(),
                Some(sealed) => CheckpointMeta::decode(group, &sealed, self.owner)?,
            };
            self.publish_saved(group, &meta);
            self.slots.insert(group, Slot::new(number, meta));
        }
        Ok(self.slots.get_mut(&group).expect("the slot was just inserted"))
    }

    /// Records that everything written for the group was flushed.
    pub(super) fn mark_durable(&mut self, group: GroupId) {
        if let Some(slot) = self.slots.get_mut(&group) {
            slot.durable = slot.meta.clone();
            let durable = slot.durable.clone();
            self.publish_saved(group, &durable);
        }
    }

    pub(super) fn publish_saved(&self, group: GroupId, meta: &CheckpointMeta) {
        self.save.send_modify(|saved| {
            saved.insert(group, meta.clone());
        });
    }

    pub(super) async fn attach(&mut self, state: Arc<GroupState>, log: WalGroup) -> io::Result<()> {
        self.require_store()?;
        let group = state.group();
        let stored = self.slot(group).await?.durable.clone();
        if stored.last != state.applied().0 {
            // The store was replaced meanwhile, without this group.
            return Err(damaged(group, "it is not the checkpoint that the state was loaded from"));
        }
        state.track_dirty_bytes(self.dirty_bytes.clone());
        self.attached.insert(group, AttachedGroup::new(state, log, next_index(&stored)));
        Ok(())
    }

    pub(super) async fn load(&mut self, group: GroupId) -> io::Result<Applied> {
        self.require_store()?;
        let slot = self.slot(group).await?;
        let number = slot.number;
        let expected = slot.meta.clone();
        self.load_slot(group, number, expected).await
    }

    /// Reads all rows of a slot, verifies them against its meta row, and builds the machine.
    #[tracing::instrument(level = "debug", skip_all, fields(%group, number))]
    pub(super) async fn load_slot(&self, group: GroupId, number: u8, expected: CheckpointMeta) -> io::Result<Applied> {
        let name = namespace(group, number);
        let mut found = expected.without_rows();
        // Load row by row, so that the full set of rows is never in memory alongside the state machine.
        let mut loader = Ok(machine::loader(group));
        let mut after: Option<Vec<u8>> = Some(META_KEY.to_vec());
        loop {
            let page = self.store.scan(&name, after.as_deref(), self.page_bytes()).await?;
            let Some((last, _)) = page.last() else { break };
            after = Some(last.clone());
            for (key, sealed) in page {
                found.add(&key, &sealed);
                let row = decode_row(group, key, sealed)?;
                if let Some(level) = level_in(&row).filter(|level| *level > LEVEL_MAX) {
                    // The checkpoint is intact, so it must not be quarantined.
                    return Err(io::Error::other(format!(
                        "{group} is at level {level}, but this version supports only up to {LEVEL_MAX}: start a newer version"
                    )));
                }
                if let Some(Err(reason)) = level_in(&row).map(check_not_outdated) {
                    return Err(io::Error::other(format!("{group} {reason}")));
                }
                // Keep reading after a loader error: only the digest of all rows shows whether they are corrupt.
                loader = loader.and_then(|mut loader| catch_loader_panic(|| loader.take(row)).map(|()| loader));
            }
            self.progress.record_step();
        }
        if found != expected {
            return Err(damaged(group, &found.describe_row_mismatch(&expected)));
        }
        // The rows are intact. Every node has the same rows, so quarantining them and fetching a peer's would not help.
        let mut machine = loader.and_then(|loader| catch_loader_panic(|| loader.finish())).map_err(|reason| {
            io::Error::other(format!(
                "the checkpoint of {group} is intact, but this version cannot load it: {reason}. Start the \
                 version that wrote it, and report this"
            ))
        })?;
        // Groups are loaded and compressed one by one, so only one at a time has its whole sales history uncompressed.
        let before = crate::state::earlier(machine.now(), crate::state::COMPRESS_AFTER);
        while machine.tidy(before) {
            self.progress.record_step();
        }
        Ok(Applied::new(machine, expected.last, expected.membership))
    }

    /// Writes the group's new changes whose log entries are on disk. Does not flush. Returns whether there was anything
    /// to write.
    async fn write_dirty_rows(&mut self, group: GroupId) -> io::Result<bool> {
        let is_pinned = self.slot(group).await?.is_pinned();
        let Some(attached) = self.attached.get_mut(&group).filter(|attached| !attached.is_up_to_date()) else {
            return Ok(false);
        };
        if !attached.log.has_room_for_checkpoint(0).await? {
            // The changes stay in the state until there is room.
            return Ok(false);
        }
        attached.gather();
        let mut has_written = false;
        // Write the waiting batch first, then the changes gathered since.
        while !is_pinned && let Some(drained) = self.attached.get_mut(&group).and_then(AttachedGroup::next_to_write) {
            has_written |= self.write_drained(group, drained).await?;
        }
        Ok(has_written)
    }

    /// Writes changes in one batch, together with the new log position.
    #[tracing::instrument(level = "debug", skip_all, fields(%group, rows = drained.rows.0.len()))]
    async fn write_drained(&mut self, group: GroupId, drained: DrainedChanges) -> io::Result<bool> {
        let store = self.store.clone();
        let owner = self.owner;
        let slot = self.slot(group).await?;
        if drained.last == slot.meta.last && drained.rows.is_empty() {
            return Ok(false);
        }
        let name = namespace(group, slot.number);
        let mut meta = slot.meta.clone();
        meta.is_received &= drained.last == meta.last;
        meta.last = drained.last;
        meta.membership = drained.membership;
        let mut changes: StoredChanges = Vec::with_capacity(drained.rows.0.len() + 1);
        for (key, value) in drained.rows.0 {
            if is_of_raised_groups(&key)
                && let Some(value) = value.clone()
                && let Some(level) = level_in(&Row { key: key.clone(), value })
            {
                store.shut_out_below(level)?;
            }
            let key = row_key(&key);
            if let Some(before) = store.get(&name, &key).await? {
                meta.subtract(&key, &before);
            }
            let sealed = value.map(|value| seal(&key, &value));
            if let Some(sealed) = &sealed {
                meta.add(&key, sealed);
            }
            changes.push((key, sealed));
        }
        changes.push((META_KEY.to_vec(), Some(meta.encode(owner))));
        store.write(&name, changes).await?;
        slot.meta = meta;
        Ok(true)
    }

    /// Persists a group's applied state. During an outage, returns the last durable checkpoint instead, so that Raft
    /// does not fail.
    pub(super) async fn save(&mut self, group: GroupId) -> io::Result<Saved> {
        let mut saved = match self.outage {
            Some(_) => return self.last_saved(group),
            None => self.save_one(group).await,
        };
        if let Err(error) = saved {
            saved = self.handle_store_error(error).and_then(|()| self.last_saved(group));
        }
        if let Err(error) = &saved {
            self.fail.send_replace(CheckpointerStatus::Failed(error.to_string()));
        }
        saved
    }

    fn last_saved(&self, group: GroupId) -> io::Result<Saved> {
        Ok(Saved { meta: self.durable(group)?, awaited: None })
    }

    async fn save_one(&mut self, group: GroupId) -> io::Result<Saved> {
        self.write_dirty_rows(group).await?;
        let slot = self.slot(group).await?;
        let is_pinned = slot.is_pinned();
        // Earlier writes may not have been flushed yet either.
        if slot.meta != slot.durable {
            self.store.flush().await?;
        }
        self.mark_durable(group);
        let attached = self.attached.get(&group).filter(|attached| attached.waiting.is_some() && !is_pinned);
        Ok(Saved { meta: self.durable(group)?, awaited: attached.map(|attached| attached.drained_next_index) })
    }

    pub(super) async fn save_all(&mut self) -> io::Result<()> {
        self.dirty_bytes.reset();
        let groups: Vec<GroupId> = self.attached.keys().copied().collect();
        let mut written = Vec::new();
        for group in groups {
            if self.write_dirty_rows(group).await? {
                written.push(group);
            }
        }
        if written.is_empty() {
            return Ok(());
        }
        self.store.flush().await?;
        for group in written {
            self.mark_durable(group);
        }
        Ok(())
    }
}

/// The pause after a checkpoint of duration `took`. Each checkpoint rewrites the store's newest leaves in full, so
/// fewer checkpoints are cheaper under load. [`DirtyBytes`] still bounds the replay after a restart.
fn pause_after(took: Duration, interval: Duration) -> Duration {
    took.saturating_mul(PAUSE_FACTOR).clamp(interval, interval.saturating_mul(INTERVALS_MAX))
}

/// Runs a loader step and converts a panic into an error. The panic would otherwise end the checkpointer, which is
/// treated as corruption.
fn catch_loader_panic<T>(step: impl FnOnce() -> Result<T, CorruptRow>) -> Result<T, String> {
    let done = std::panic::catch_unwind(std::panic::AssertUnwindSafe(step)).map_err(|_| "loading it panicked")?;
    done.map_err(|error| error.to_string())
}
