//! The memory of a simulated machine.

use crate::kind::Kind;
use crate::tally::Tally;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use vestibule_raft::seams::{MemoryMeter, MemoryUse};

/// A machine's total memory.
const LIMIT_BYTES: u64 = 1 << 30;
/// The usage percentage at which a node is under memory pressure.
pub(crate) const SHORT_PERCENT: u64 = 80;

/// A memory meter whose usage is set by injected faults.
#[derive(Clone)]
pub struct SimMemory {
    percent: Arc<AtomicU64>,
    tally: Tally,
}

impl SimMemory {
    /// Creates a meter with low usage.
    pub fn new(tally: Tally) -> Self {
        Self { percent: Arc::default(), tally }
    }

    /// Sets the memory usage, in percent.
    pub(crate) fn set_used(&self, percent: u64) {
        self.percent.store(percent, Ordering::SeqCst);
    }
}

impl MemoryMeter for SimMemory {
    fn read(&self) -> MemoryUse {
        let percent = self.percent.load(Ordering::SeqCst);
        if percent >= SHORT_PERCENT {
            self.tally.happened(Kind::ShortOfMemory);
        }
        MemoryUse { used_bytes: LIMIT_BYTES / 100 * percent, limit_bytes: LIMIT_BYTES }
    }
}
