//! Snapshot transfer: reads a checkpoint for another node, receives one into the unused slot, and swaps the slots.

use super::checkpointer::Checkpointer;
use super::meta::{META_KEY, damaged, decode_row, is_group_corruption, row_key, seal};
use super::progress::CheckpointerStatus;
use super::reading::{Cursor, Pinned};
use super::slot::Slot;
use super::{CATALOG, CheckpointMeta, Receiving, namespace, no_space_error};
use crate::seams::{StoredChanges, is_damage};
use std::io;
use std::sync::Arc;
use vestibule_engine::{GroupId, Row, level_in};

impl Checkpointer {
    /// Pins the group's checkpoint for a reader. During a store outage, pins the last durable checkpoint.
    pub(super) async fn begin_read(&mut self, group: GroupId) -> io::Result<Pinned> {
        if self.outage.is_none()
            && let Err(error) = self.flush_for_reader(group).await
        {
            self.handle_store_error(error)?;
        }
        self.pin(group)
    }

    async fn flush_for_reader(&mut self, group: GroupId) -> io::Result<()> {
        // A checkpoint must be durable before it is sent, because the log may then be purged up to it.
        let slot = self.slot(group).await?;
        if slot.meta != slot.durable {
            self.store.flush().await?;
            self.mark_durable(group);
        }
        Ok(())
    }

    /// Stops all readers. Returns whether there were any.
    pub(super) fn unpin(&mut self, group: GroupId) -> bool {
        let slot = self.slots.get_mut(&group).filter(|slot| slot.is_pinned());
        slot.map(|slot| slot.pin = Arc::default()).is_some()
    }

    pub(super) async fn read_page(&mut self, group: GroupId, mut cursor: Cursor) -> io::Result<(Vec<Row>, Cursor)> {
        let current = self.slot(group).await?;
        let slot = current.number;
        let written = current.durable.clone();
        if !Arc::ptr_eq(&current.pin, &cursor.pin) {
            return Err(io::Error::other(format!(
                "the checkpoint of {group} was replaced, or had to change, while it was read"
            )));
        }
        let page = self.store.scan(&namespace(group, slot), Some(&cursor.after), self.page_bytes()).await?;
        match page.last() {
            Some((last, _)) => cursor.after = last.clone(),
            None if cursor.found == written => {}
            None => return Err(damaged(group, &cursor.found.describe_row_mismatch(&written))),
        }
        let mut rows = Vec::with_capacity(page.len());
        for (key, sealed) in page {
            cursor.found.add(&key, &sealed);
            rows.push(decode_row(group, key, sealed)?);
        }
        Ok((rows, cursor))
    }

    pub(super) async fn begin_receive(&mut self, group: GroupId) -> io::Result<Receiving> {
        let slot = self.slot(group).await?;
        if Arc::strong_count(&slot.reservation) > 1 {
            return Err(io::Error::other(format!("another snapshot of {group} is being received")));
        }
        let number = 1 - slot.number;
        let turn = slot.reservation.clone();
        self.store.clear(&namespace(group, number)).await?;
        if !self.has_room(group, 0).await? {
            return Err(no_space_error(group));
        }
        Ok(Receiving { group, slot: number, meta: CheckpointMeta::default(), reservation: turn })
    }

    /// Fails if the slot for a received snapshot is now used for something else.
    async fn check_reservation(&mut self, receiving: &Receiving) -> io::Result<()> {
        let group = receiving.group;
        if Arc::ptr_eq(&self.slot(group).await?.reservation, &receiving.reservation) {
            return Ok(());
        }
        Err(io::Error::other(format!("the checkpoint of {group} was replaced while a snapshot was received")))
    }

    pub(super) async fn put_page(&mut self, mut receiving: Receiving, rows: Vec<Row>) -> io::Result<Receiving> {
        self.check_reservation(&receiving).await?;
        // The store may still have unwritten data in memory, so ask for more room than this page needs.
        let bytes: usize = rows.iter().map(|row| row.key.len() + row.value.len()).sum();
        if !self.has_room(receiving.group, 2 * bytes as u64).await? {
            self.store.clear(&namespace(receiving.group, receiving.slot)).await?;
            self.store.flush().await?;
            return Err(no_space_error(receiving.group));
        }
        let mut changes: StoredChanges = Vec::with_capacity(rows.len());
        for row in rows {
            if let Some(level) = level_in(&row) {
                self.store.shut_out_below(level)?;
            }
            let key = row_key(&row.key);
            let sealed = seal(&key, &row.value);
            receiving.meta.add(&key, &sealed);
            changes.push((key, Some(sealed)));
        }
        // The last page of a snapshot may be empty.
        if !changes.is_empty() {
            self.store.write(&namespace(receiving.group, receiving.slot), changes).await?;
        }
        Ok(receiving)
    }

    pub(super) async fn finish_receive(&mut self, receiving: Receiving) -> io::Result<Receiving> {
        self.check_reservation(&receiving).await?;
        self.store.flush().await?;
        Ok(receiving)
    }

    pub(super) async fn has_room(&self, group: GroupId, bytes: u64) -> io::Result<bool> {
        match self.attached.get(&group) {
            Some(attached) => attached.log.has_room_for_checkpoint(bytes).await,
            None => Ok(true),
        }
    }

    #[tracing::instrument(level = "debug", skip_all, fields(group = %receiving.group))]
    pub(super) async fn install(&mut self, receiving: Receiving, meta: CheckpointMeta) -> io::Result<()> {
        self.check_reservation(&receiving).await?;
        let Receiving { group, slot: number, .. } = receiving;
        let before = self.slot(group).await?.number;
        // A snapshot that does not load must not replace anything. Do not report it as local corruption.
        let applied = self
            .load_slot(group, number, meta.clone())
            .await
            .map_err(|error| if is_group_corruption(&error) { io::Error::other(error.to_string()) } else { error })?;
        self.store.write(&namespace(group, number), vec![(META_KEY.to_vec(), Some(meta.encode(self.owner)))]).await?;
        self.store.flush().await?;
        let key = group.to_string().into_bytes();
        let sealed = seal(&key, &[number]);
        self.store.write(CATALOG, vec![(key, Some(sealed))]).await?;
        self.store.flush().await?;
        self.publish_saved(group, &meta);
        self.slots.insert(group, Slot::new(number, meta));
        // Replace the state before returning, so that changes to the old state cannot be written to the new slot.
        if let Some(attached) = self.attached.get_mut(&group) {
            attached.reset_to(applied.next_index());
            attached.state.replace(applied);
        }
        self.store.clear(&namespace(group, before)).await
    }

    pub(super) async fn delete_checkpoint(&mut self, group: GroupId) -> io::Result<()> {
        if self.outage.is_some() {
            return self.detach_during_outage(group);
        }
        let forgotten = self.clear(group).await;
        let forgotten = self.begin_outage_on_error(forgotten);
        if forgotten.is_err() && self.outage.is_none() {
            self.fail.send_replace(CheckpointerStatus::Failed(format!("{forgotten:?}")));
        }
        forgotten
    }

    /// Deletes a checkpoint. Switches to the empty slot before clearing the old one, so that a partial checkpoint is
    /// never active.
    async fn clear(&mut self, group: GroupId) -> io::Result<()> {
        self.attached.remove(&group);
        let full = self.slot(group).await?.number;
        let empty = 1 - full;
        self.store.clear(&namespace(group, empty)).await?;
        self.store.flush().await?;
        let key = group.to_string().into_bytes();
        let sealed = seal(&key, &[empty]);
        self.store.write(CATALOG, vec![(key, Some(sealed))]).await?;
        self.store.flush().await?;
        self.slots.remove(&group);
        self.save.send_modify(|saved| {
            saved.remove(&group);
        });
        self.store.clear(&namespace(group, full)).await?;
        self.store.flush().await
    }

    pub(super) async fn quarantine(&mut self, group: GroupId, is_kept: bool) -> io::Result<()> {
        self.require_store()?;
        match self.switch_to_empty_slot(group, is_kept).await {
            // With a corrupt catalog the set of checkpoints is unknown, so the caller quarantines the whole store.
            Err(error) if is_damage(&error) => Err(error),
            exchanged => self.begin_outage_on_error(exchanged),
        }
    }

    /// Clears the unused slot and makes it current. If `is_kept` is true, the corrupt rows stay in the old slot until
    /// a snapshot from another node overwrites them.
    async fn switch_to_empty_slot(&mut self, group: GroupId, is_kept: bool) -> io::Result<()> {
        let damaged = self.slot_in_catalog(group).await?;
        self.store.clear(&namespace(group, 1 - damaged)).await?;
        self.store.flush().await?;
        let key = group.to_string().into_bytes();
        let sealed = seal(&key, &[1 - damaged]);
        self.store.write(CATALOG, vec![(key, Some(sealed))]).await?;
        self.store.flush().await?;
        self.slots.remove(&group);
        if is_kept {
            return Ok(());
        }
        self.store.clear(&namespace(group, damaged)).await?;
        self.store.flush().await
    }
}
