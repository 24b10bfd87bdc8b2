//! The gateway's wall clock, corrected for clock skew.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use vestibule_cluster::seams::Clock;
use vestibule_engine::Timestamp;

/// The local clock. While it is skewed, the gateway follows the nodes' time, which governs all sale deadlines.
pub(crate) struct CorrectedClock {
    local: Arc<dyn Clock>,
    /// The correction while the clock is skewed, otherwise 0.
    ahead_ms: AtomicI64,
}

impl CorrectedClock {
    pub(crate) fn new(own: Arc<dyn Clock>) -> Arc<Self> {
        Arc::new(Self { local: own, ahead_ms: AtomicI64::new(0) })
    }

    pub(crate) fn uncorrected(&self) -> Timestamp {
        self.local.now()
    }

    /// Sets how far the local clock is ahead of the nodes.
    pub(crate) fn set_skew(&self, ahead_ms: i64) {
        self.ahead_ms.store(ahead_ms, Ordering::Relaxed);
    }
}

impl Clock for CorrectedClock {
    fn now(&self) -> Timestamp {
        Timestamp(self.local.now().0.saturating_add_signed(self.ahead_ms.load(Ordering::Relaxed).saturating_neg()))
    }
}
