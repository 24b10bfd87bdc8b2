//! Store outages: the node runs without its checkpoint store after a full disk or corruption, then rebuilds it from
//! memory.
//!
//! A store is unusable once it has hit a full disk: it is unknown which writes succeeded, and sled blocks forever after
//! a failed flush. Memory holds every group's whole state, so nothing is lost, but the log cannot be purged beyond the
//! last flush. The old store stays on disk until the new one is complete, so one of them survives a crash.

use super::checkpointer::{Checkpointer, Outage};
use super::meta::{IDENTITY_KEY, META_KEY, damaged, identity, row_key, seal};
use super::progress::CheckpointerStatus;
use super::reading::Pinned;
use super::slot::Slot;
use super::{CATALOG, CheckpointMeta, namespace};
use crate::seams::StoredChanges;
use crate::seams::is_damage;
use std::collections::BTreeMap;
use std::io;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::GroupId;

/// The delay before rebuilding the store after a full disk. Without it, a nearly full disk could cause constant
/// rebuilds.
const REBUILD_DELAY: Duration = Duration::from_secs(5);

/// How many times within [`REPAIRS_WINDOW`] the store may be found damaged. Beyond that the disk is not reliable.
const REPAIRS_MAX: usize = 3;
const REPAIRS_WINDOW: Duration = Duration::from_secs(3_600);

/// How long a rebuild waits for the log to sync. The checkpointer is blocked meanwhile.
const LOG_TIMEOUT: Duration = Duration::from_secs(5);

/// Whether the node can continue without its store after this error, until the store is replaced.
pub(super) fn is_recoverable(error: &io::Error) -> bool {
    error.kind() == io::ErrorKind::StorageFull || is_damage(error)
}

fn outage_error() -> io::Error {
    let reason = "the checkpoints cannot be used until they are rebuilt: the disk was full, or they are damaged";
    io::Error::new(io::ErrorKind::StorageFull, reason)
}

impl Checkpointer {
    /// Starts an outage if the disk is full, or if the store is corrupt and all groups are in memory. Any other error
    /// is fatal, as is corruption that recurs too often or appears during a rebuild.
    pub(super) fn handle_store_error(&mut self, error: io::Error) -> io::Result<()> {
        let now = Instant::now();
        if is_damage(&error) {
            self.repairs.retain(|repaired| now < *repaired + REPAIRS_WINDOW);
            let is_whole = self.all_attached.load(Ordering::Relaxed);
            if self.outage.is_some() || !is_whole || self.repairs.len() >= REPAIRS_MAX {
                self.fail.send_replace(CheckpointerStatus::Failed(error.to_string()));
                return Err(error);
            }
            tracing::error!(
                event = "checkpoint_damaged",
                %error,
                "a checkpoint is damaged: rebuilding all checkpoints from memory"
            );
            self.repairs.push(now);
            self.begin_outage(Outage { not_before: now, bytes_needed: 0 });
            return Ok(());
        }
        if error.kind() != io::ErrorKind::StorageFull {
            return Err(error);
        }
        if self.outage.is_none() {
            tracing::error!(
                event = "checkpoints_suspended",
                %error,
                "the disk is full: checkpoints and log purging are suspended until space is freed"
            );
        }
        let needed = self.outage.as_ref().map_or(0, |outage| outage.bytes_needed);
        self.begin_outage(Outage { not_before: now + REBUILD_DELAY, bytes_needed: needed });
        Ok(())
    }

    fn begin_outage(&mut self, outage: Outage) {
        self.outage = Some(outage);
        self.progress.set_outage(true);
        // Unflushed writes do not count, and current readers and receivers must start again.
        for slot in self.slots.values_mut() {
            *slot = Slot::new(slot.number, slot.durable.clone());
        }
        for attached in self.attached.values_mut() {
            attached.reset_to(attached.drained_next_index);
        }
    }

    /// Returns a result unchanged. If it is an error of the store, starts an outage first.
    pub(super) fn begin_outage_on_error<T>(&mut self, done: io::Result<T>) -> io::Result<T> {
        if let Err(error) = &done
            && is_recoverable(error)
        {
            self.handle_store_error(io::Error::new(error.kind(), error.to_string()))?;
        }
        done
    }

    /// The group's durable checkpoint.
    pub(super) fn durable(&self, group: GroupId) -> io::Result<CheckpointMeta> {
        self.slots.get(&group).map(|slot| slot.durable.clone()).ok_or_else(outage_error)
    }

    /// Pins the group's durable checkpoint.
    pub(super) fn pin(&self, group: GroupId) -> io::Result<Pinned> {
        let slot = self.slots.get(&group).ok_or_else(outage_error)?;
        Ok(Pinned { meta: slot.durable.clone(), pin: slot.pin.clone() })
    }

    /// Fails during an outage.
    pub(super) fn require_store(&self) -> io::Result<()> {
        if self.outage.is_some() { Err(outage_error()) } else { Ok(()) }
    }

    /// Records that a group no longer has a replica here. The new store will not contain it.
    pub(super) fn detach_during_outage(&mut self, group: GroupId) -> io::Result<()> {
        self.attached.remove(&group);
        self.outage.iter_mut().for_each(|outage| outage.bytes_needed = 0);
        Err(outage_error())
    }

    /// Rebuilds the store and ends the outage, if there is enough disk space.
    pub(super) async fn try_rebuild(&mut self) -> io::Result<()> {
        // The rebuild writes the whole state, so discard incremental changes to save memory.
        for attached in self.attached.values() {
            drop(attached.state.drain());
        }
        let now = Instant::now();
        // The old store may have the only copy of a group that is not attached yet.
        if !self.all_attached.load(Ordering::Relaxed) {
            return Ok(());
        }
        let Some(Outage { bytes_needed: needed, .. }) = self.outage.as_ref().filter(|outage| now >= outage.not_before)
        else {
            return Ok(());
        };
        // All groups are on the same disk.
        if let Some(attached) = self.attached.values().next()
            && (attached.log.is_disk_full() || !attached.log.has_room_for_checkpoint(*needed).await?)
        {
            return Ok(());
        }
        match self.rebuild_store().await {
            Ok(()) => {
                self.outage = None;
                self.progress.set_outage(false);
                tracing::info!(event = "checkpoints_rebuilt", "the checkpoints were rebuilt");
                Ok(())
            }
            Err(error) => {
                self.handle_store_error(error)?;
                self.store.abandon_anew().await
            }
        }
    }

    async fn rebuild_store(&mut self) -> io::Result<()> {
        let store = self.store.clone();
        store.begin_anew().await?;
        store.write(CATALOG, vec![(IDENTITY_KEY.to_vec(), Some(identity(self.owner)))]).await?;
        let mut slots = BTreeMap::new();
        let mut copied = 0;
        for group in self.attached.keys().copied().collect::<Vec<_>>() {
            let meta = self.write_full_state(group, &mut copied).await?;
            slots.insert(group, Slot::new(0, meta));
        }
        store.flush().await?;
        store.commit_anew().await?;
        self.slots = slots;
        for (group, slot) in &self.slots {
            self.publish_saved(*group, &slot.durable);
        }
        Ok(())
    }

    /// Writes the whole state of a group into slot 0 of an empty store. Only one group's rows are copied at a time, and
    /// nothing is applied to the group meanwhile. `copied` counts the bytes that all groups need.
    async fn write_full_state(&mut self, group: GroupId, copied: &mut u64) -> io::Result<CheckpointMeta> {
        let store = self.store.clone();
        let attached = self.attached.get_mut(&group).ok_or_else(|| damaged(group, "it is not attached"))?;
        let whole = attached.state.drain_all_rows();
        attached.reset_to(whole.last.map_or(0, |last| last.index + 1));
        let bytes: usize = whole.rows.0.iter().map(|(key, value)| key.len() + value.as_ref().map_or(0, Vec::len)).sum();
        // A database needs more space than the rows themselves.
        let needed = 2 * bytes as u64;
        *copied += needed;
        if !attached.log.has_room_for_checkpoint(needed).await? {
            if let Some(outage) = &mut self.outage {
                outage.bytes_needed = *copied;
            }
            return Err(outage_error());
        }
        let deadline = Instant::now() + LOG_TIMEOUT;
        while whole.last.is_some_and(|last| attached.log.is_pending(last.index)) {
            if Instant::now() > deadline {
                // The disk is slow as well as full, so the outage continues.
                let reason = format!("the log of {group} has not reached the disk in {LOG_TIMEOUT:?}");
                return Err(io::Error::new(io::ErrorKind::StorageFull, reason));
            }
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
        let name = namespace(group, 0);
        let is_received =
            self.slots.get(&group).is_some_and(|slot| slot.meta.is_received && slot.meta.last == whole.last);
        let mut meta =
            CheckpointMeta { last: whole.last, membership: whole.membership, is_received, ..CheckpointMeta::default() };
        let mut page: StoredChanges = Vec::new();
        let mut page_bytes = 0;
        for (key, value) in whole.rows.0 {
            let Some(value) = value else { continue };
            let key = row_key(&key);
            let sealed = seal(&key, &value);
            meta.add(&key, &sealed);
            page_bytes += key.len() + sealed.len();
            page.push((key, Some(sealed)));
            if page_bytes >= self.page_bytes() {
                store.write(&name, std::mem::take(&mut page)).await?;
                self.progress.record_step();
                page_bytes = 0;
            }
        }
        page.push((META_KEY.to_vec(), Some(meta.encode(self.owner))));
        store.write(&name, page).await?;
        store.flush().await?;
        Ok(meta)
    }

    /// Writes all changes, unless there is an outage.
    pub(super) async fn save_on_close(&mut self) -> io::Result<()> {
        let saved = match self.outage {
            None => self.save_all().await.or_else(|error| self.handle_store_error(error)),
            Some(_) => Ok(()),
        };
        if self.outage.is_some() {
            tracing::warn!(
                event = "final_checkpoint_skipped",
                "the last changes are in the log only: the checkpoints could not be used"
            );
        }
        self.fail.send_replace(CheckpointerStatus::Closed);
        saved
    }
}
