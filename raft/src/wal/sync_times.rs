//! How fast the log's disk is at the moment.

use std::time::Duration;
use tokio::time::Instant;

/// The last syncs, and the write in progress.
#[derive(Debug, Default, Clone, Copy)]
pub(crate) struct SyncTimes {
    /// Each includes the write of its frame.
    last: [Duration; 3],
    busy_since: Option<Instant>,
}

impl SyncTimes {
    /// Records that the syncer begins an operation on the disk, or becomes idle.
    pub(super) fn set_busy(&mut self, is_busy: bool) {
        self.busy_since = is_busy.then(Instant::now);
    }

    /// Records that the operation in progress was a sync, and that the next one begins.
    pub(super) fn record_sync(&mut self) {
        self.last = [self.last[1], self.last[2], self.pending()];
        self.set_busy(true);
    }

    /// The age of the operation in progress, or zero.
    pub(crate) fn pending(&self) -> Duration {
        self.busy_since.map_or(Duration::ZERO, |since| since.elapsed())
    }

    /// The time that syncs take at least. One slow sync counts only while it lasts.
    pub(crate) fn sustained(&self) -> Duration {
        self.last.into_iter().min().unwrap_or_default().max(self.pending())
    }

    pub(crate) fn median(mut self) -> Duration {
        self.last.sort_unstable();
        self.last[1]
    }

    pub(crate) fn longest(&self) -> Duration {
        self.last.into_iter().max().unwrap_or_default()
    }
}
