//! Checkpointer progress and queueing times, readable while the checkpointer is busy.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;
use vestibule_sync::distribution::Distribution;

#[derive(Debug, Default)]
pub(crate) struct CheckpointerProgress {
    steps: AtomicU64,
    /// How long requests waited before they were started.
    pub(crate) waits: Distribution,
    longest_wait_micros: AtomicU64,
    /// Whether a stall has been detected.
    is_stalled: AtomicBool,
    /// Whether the store cannot be used until it is replaced.
    is_in_outage: AtomicBool,
}

impl CheckpointerProgress {
    /// Records progress: a page was read or written, or a request is done.
    pub(super) fn record_step(&self) {
        self.steps.fetch_add(1, Ordering::Relaxed);
    }

    /// The number of steps so far. If it stays the same, there is no progress.
    pub(super) fn steps(&self) -> u64 {
        self.steps.load(Ordering::Relaxed)
    }

    /// Marks the checkpointer as stalled, so that later callers do not wait for it.
    pub(super) fn mark_stalled(&self) {
        self.is_stalled.store(true, Ordering::Relaxed);
    }

    pub(super) fn is_stalled(&self) -> bool {
        self.is_stalled.load(Ordering::Relaxed)
    }

    /// Records whether the store can be used.
    pub(super) fn set_outage(&self, is_without_store: bool) {
        self.is_in_outage.store(is_without_store, Ordering::Relaxed);
    }

    pub(crate) fn is_in_outage(&self) -> bool {
        self.is_in_outage.load(Ordering::Relaxed)
    }

    /// Records how long a request was queued.
    pub(super) fn record_wait(&self, wait: Duration) {
        self.waits.observe_duration(wait);
        let micros = u64::try_from(wait.as_micros()).unwrap_or(u64::MAX);
        self.longest_wait_micros.fetch_max(micros, Ordering::Relaxed);
    }

    /// The longest time that a request has waited.
    pub(crate) fn longest_wait(&self) -> Duration {
        Duration::from_micros(self.longest_wait_micros.load(Ordering::Relaxed))
    }
}

/// Why the checkpointer did not respond.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum NoAnswer {
    /// The checkpointer's task has ended. sled panics on some kinds of corruption.
    #[error("the checkpointer has stopped")]
    Stopped,
    /// The checkpointer has made no progress for this long. The disk may be hung.
    #[error("the checkpointer has made no progress for {0:?}")]
    Stalled(Duration),
}

/// The state of the checkpointer.
#[derive(Debug, Clone)]
pub(super) enum CheckpointerStatus {
    Running,
    /// The checkpointer was closed.
    Closed,
    Failed(String),
}
