//! Announces a restore, pauses sales, and avoids the order ids and entry codes that were issued after the backup.
//!
//! Every node restores the backup by itself, so the restore cannot choose a random number, and two restores under one
//! name are identical. The first command that issues an id or a code afterwards therefore begins an epoch, whose random
//! number is a hash of that command's log time and the new history id.

use super::Shard;
use super::deadlines::Due;
use crate::group_state::Events;
use crate::{Event, Millis, QueueState, Sequence, ShowtimeId, Timestamp, TourId, fingerprint};
use serde::{Deserialize, Serialize};

/// Order numbers have 48 bits, which leaves room for 512 restores.
const SKIPPED_ORDERS_MAX: u64 = 1 << 38;
/// More generations than a pass can gain through transfers.
const GENERATION_JUMP_MIN: u16 = 64;
const GENERATION_JUMPS: u16 = 4_096;
/// A restore is not announced for showtimes that started longer ago, which can therefore stay compressed.
const ANNOUNCED_AFTER_START: Millis = Millis::from_secs(30 * 86_400);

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

/// The showtime that stores whether a restore has paused this one. A tour is paused as a whole.
pub(super) fn pause_owner(id: ShowtimeId) -> ShowtimeId {
    id.tour().map_or(id, TourId::first_round)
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

    /// Prepares the event `showtimes.restored`, and pauses the sales if asked to. A closed sale stays
    /// as it is. This is not a replicated command.
    pub fn mark_restored(&mut self, complete_until: Timestamp, pauses_sales: bool) {
        for id in self.showtimes.keys().copied().collect::<Vec<_>>() {
            let is_past = self.notifications.start_of(id).is_some_and(|at| at + ANNOUNCED_AFTER_START < complete_until);
            if is_past || id.is_rehearsal() || self.seated_showtime(id).is_err() {
                continue;
            }
            self.attributes.get_or_default(id).unannounced_restore = Some(complete_until);
            if !pauses_sales || self.showtimes[&id].queue.head.state == QueueState::Closed {
                continue;
            }
            let queue = self.queue_of(id).showtime();
            let state = self.showtimes[&queue].queue.head.state;
            let stored = self.attributes.get_or_default(pause_owner(id));
            stored.is_also_paused_by_staff |= state == QueueState::Paused && !stored.is_paused_by_restore;
            stored.is_paused_by_restore = true;
            if state == QueueState::Open {
                self.apply_pause(queue, &mut Events::default());
            }
        }
    }

    /// Emits the events of [`Self::mark_restored`]. The group's new history must have its id, which is part of theirs.
    pub(super) fn announce_restore(&mut self, events: &mut Events) {
        let waiting: Vec<_> =
            self.attributes.iter().filter_map(|(&id, it)| Some((id, it.unannounced_restore?))).collect();
        let mut paused = std::collections::BTreeSet::new();
        for (id, complete_until) in waiting {
            self.attributes.get_or_default(id).unannounced_restore = None;
            events.push(id, Event::ShowtimeRestored { complete_until });
            let queue = self.queue_of(id).showtime();
            let is_paused =
                self.is_paused_by_restore(id) && self.showtimes[&queue].queue.head.state == QueueState::Paused;
            if is_paused && paused.insert(queue) {
                events.push(queue, Event::QueuePaused);
            }
        }
    }

    pub(super) fn is_paused_by_restore(&self, id: ShowtimeId) -> bool {
        self.attributes.get(&pause_owner(id)).is_some_and(|it| it.is_paused_by_restore)
    }

    pub(super) fn paused_by_restore(&self) -> Vec<ShowtimeId> {
        self.attributes
            .iter()
            .filter_map(|(&id, it)| (it.is_paused_by_restore && !it.is_also_paused_by_staff).then_some(id))
            .collect()
    }

    /// Returns whether the restore had paused the sale.
    pub(super) fn end_restore_pause(&mut self, id: ShowtimeId) -> bool {
        if !self.is_paused_by_restore(id) {
            return false;
        }
        let stored = self.attributes.get_or_default(pause_owner(id));
        stored.is_paused_by_restore = false;
        stored.is_also_paused_by_staff = false;
        // The waitlist gets the seats that became free during the pause before any other buyer can.
        let waiting: Vec<_> = self.sales_of_queue(id).filter_map(|it| Some((it.id, it.offers_due()?))).collect();
        for (id, due) in waiting {
            self.deadlines.remove(due, Due::Offers(id));
            self.resume_offers(id);
        }
        true
    }

    /// The current epoch, which may not be stored yet. `None` if the group was never restored.
    pub(super) fn restore_epoch(&self) -> Option<RestoreEpoch> {
        if !self.state.rules().skips_after_restores {
            return None;
        }
        let since = self.state.restored_at()?;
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
