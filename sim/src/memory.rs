//! The memory of a simulated machine.

use crate::kind::Kind;
use crate::tally::Tally;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use vestibule_raft::seams::{MemoryMeter, MemoryUse};

/// A machine's memory.
const LIMIT_BYTES: u64 = 1 << 30;
/// From this share on, in percent, a node runs short.
pub const SHORT_PERCENT: u64 = 80;

/// Memory of which a node uses as much as the faults say.
#[derive(Clone)]
pub struct SimMemory {
    percent: Arc<AtomicU64>,
    tally: Tally,
}

impl SimMemory {
    /// Memory that is hardly used.
    pub fn new(tally: Tally) -> Self {
        Self { percent: Arc::default(), tally }
    }

    /// Sets how much of it is used, in percent.
    pub fn set_used(&self, percent: u64) {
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
