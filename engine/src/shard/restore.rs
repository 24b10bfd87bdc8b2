//! Keeps a restored shard from repeating the order ids and entry codes that were issued after its backup.
//!
//! Every node restores the backup by itself, so the restore cannot choose a random number, and two restores under one
//! name are identical. The first command that issues an id or a code afterwards therefore begins an epoch, whose random
//! number is a hash of that command's log time and the new history id.

use super::Shard;
use crate::{Sequence, fingerprint};
use serde::{Deserialize, Serialize};

/// Order numbers have 48 bits, which leaves room for 512 restores.
const SKIPPED_ORDERS_MAX: u64 = 1 << 38;
/// More generations than a pass can gain through transfers.
const GENERATION_JUMP_MIN: u16 = 64;
const GENERATION_JUMPS: u16 = 4_096;

/// The time since the latest restore.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct RestoreEpoch {
    /// The first event after the restore, which identifies the epoch.
    pub(super) since: Sequence,
    /// Orders up to this number are older than the epoch.
    pub(super) last_order: u64,
    /// How many generations a line of such an order skips when its code first changes.
    pub(super) generation_jump: u16,
}

impl Shard {
    /// Skips `count` order numbers in a group restored from a backup. The old cluster may have issued them after the
    /// backup, and ticket codes are derived from the order number. This is not a replicated command.
    pub fn skip_orders(&mut self, count: u64) {
        // A group in which nothing has ever happened has no rows.
        if self.state.level() > 1 || self.state.journal.last_sequence() > 0 {
            self.counters.order += count;
            self.counters_dirty = true;
        }
    }

    /// Lets the directory decide each start time, and which sales are replaced. A backup captures the directory first, so a
    /// restored shard may know of changes that the directory has lost. This is not a replicated command.
    pub fn defer_to_directory(&mut self) {
        self.notifications.forget_start_versions();
        for id in self.attributes.keys().copied().collect::<Vec<_>>() {
            self.attributes.get_or_default(id).is_replaced = false;
        }
    }

    /// The current epoch, which may not be stored yet. `None` if the group was never restored.
    pub(super) fn restore_epoch(&self) -> Option<RestoreEpoch> {
        let since = self.state.restored_at().filter(|_| self.state.rules().skips_after_restores)?;
        Some(self.epoch.get().filter(|epoch| epoch.since == since).unwrap_or_else(|| RestoreEpoch {
            since,
            last_order: self.counters.order,
            generation_jump: GENERATION_JUMP_MIN + self.epoch_random() as u16 % GENERATION_JUMPS,
        }))
    }

    /// Call this before issuing an order id or a generation.
    pub(super) fn begin_restore_epoch(&mut self) {
        let stored = self.epoch.get().map(|epoch| epoch.since);
        if let Some(epoch) = self.restore_epoch().filter(|epoch| Some(epoch.since) != stored) {
            self.epoch.set(Some(epoch));
            self.skip_orders((self.epoch_random() >> 64) as u64 % SKIPPED_ORDERS_MAX);
        }
    }

    fn epoch_random(&self) -> u128 {
        fingerprint(&[&self.state.now.0.to_be_bytes(), &self.state.history().to_be_bytes()])
    }
}
