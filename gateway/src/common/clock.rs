//! The time of day as the gateway goes by it.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use vestibule_cluster::seams::Clock;
use vestibule_engine::Timestamp;

/// The clock of the machine. While it is off, the gateway goes by the time of the nodes, by which everything on sale
/// begins and ends.
pub(crate) struct CorrectedClock {
    local: Arc<dyn Clock>,
    /// How far it is ahead while it is off; 0 otherwise.
    ahead_ms: AtomicI64,
}

impl CorrectedClock {
    pub(crate) fn new(own: Arc<dyn Clock>) -> Arc<Self> {
        Arc::new(Self { local: own, ahead_ms: AtomicI64::new(0) })
    }

    /// What the clock of the machine shows.
    pub(crate) fn uncorrected(&self) -> Timestamp {
        self.local.now()
    }

    /// From now on the clock of the machine counts as so many milliseconds ahead.
    pub(crate) fn set_skew(&self, ahead_ms: i64) {
        self.ahead_ms.store(ahead_ms, Ordering::Relaxed);
    }
}

impl Clock for CorrectedClock {
    fn now(&self) -> Timestamp {
        Timestamp(self.local.now().0.saturating_add_signed(self.ahead_ms.load(Ordering::Relaxed).saturating_neg()))
    }
}
