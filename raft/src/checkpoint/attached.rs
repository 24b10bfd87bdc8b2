//! Buffers changes between a group's state and its checkpoint.

use crate::state::{DrainedChanges, GroupState};
use crate::wal::WalGroup;
use std::sync::Arc;

/// A group whose changes are written to its checkpoint.
///
/// ```text
/// state ──drain──▶ gathered ──▶ waiting ──▶ store
///         always   if none wait  once the last entry is on disk in the log, and nobody reads the checkpoint
/// ```
pub(super) struct AttachedGroup {
    pub(super) state: Arc<GroupState>,
    pub(super) log: WalGroup,
    /// The index after the last entry whose changes were taken from the state.
    pub(super) drained_next_index: u64,
    /// Changes newer than `waiting`. They accumulate here so that each drain of the state stays small.
    gathered: Option<DrainedChanges>,
    /// Changes whose log entries are not yet on disk. A checkpoint must not be ahead of the log, or the two could
    /// conflict after a restart. This batch is never extended: under load the newest entry is always unsynced, so a
    /// growing batch would never be written.
    pub(super) waiting: Option<DrainedChanges>,
}

impl AttachedGroup {
    pub(super) fn new(state: Arc<GroupState>, log: WalGroup, taken: u64) -> Self {
        Self { state, log, drained_next_index: taken, gathered: None, waiting: None }
    }

    /// Whether all changes were handed out for writing.
    pub(super) fn is_up_to_date(&self) -> bool {
        self.gathered.is_none() && self.waiting.is_none() && self.state.progress().next_index == self.drained_next_index
    }

    /// Takes the changes from the state.
    pub(super) fn gather(&mut self) {
        if self.state.progress().next_index == self.drained_next_index {
            return;
        }
        let drained = self.state.drain();
        self.drained_next_index = drained.last.map_or(0, |last| last.index + 1);
        match &mut self.gathered {
            Some(gathered) => gathered.merge(drained),
            None => self.gathered = Some(drained),
        }
    }

    /// The next changes to write, if the log has their entries on disk.
    pub(super) fn next_to_write(&mut self) -> Option<DrainedChanges> {
        if self.waiting.is_none() {
            self.waiting = self.gathered.take();
        }
        let log = &self.log;
        self.waiting.take_if(|waiting| waiting.last.is_none_or(|last| !log.is_pending(last.index)))
    }

    /// Drops all changes, because the store has the whole state up to `next_index`.
    pub(super) fn reset_to(&mut self, next_index: u64) {
        self.drained_next_index = next_index;
        self.gathered = None;
        self.waiting = None;
    }
}
