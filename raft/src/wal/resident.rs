//! Evicts entries from memory. All groups of the node share one budget, and the oldest entries go first. So an idle
//! group keeps no memory that a busy one could use.

use super::group_log::GroupLog;
use super::{Shared, WalConfig, lock};
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex};

/// Eviction runs each time `1 / EVICTION_DIVISOR` of the budget has been appended, and frees that much. It scans all
/// groups, so it should not run more often.
const EVICTION_DIVISOR: usize = 8;

impl Shared {
    /// Records that bytes were appended, and evicts entries if it is time. The caller must not hold a group's lock.
    pub(super) fn record_appended_bytes(&self, bytes: usize) {
        let (budget, part) = budget(&self.config);
        let added = self.added_bytes.fetch_add(bytes, Ordering::Relaxed) + bytes;
        if added < part {
            return;
        }
        self.added_bytes.store(0, Ordering::Relaxed);
        let logs: Vec<_> = lock(&self.groups).values().cloned().collect();
        evict(&logs, budget);
    }
}

/// How many bytes of entries may stay after an eviction, and how many may be added before the next one.
pub(super) fn budget(config: &WalConfig) -> (usize, usize) {
    let part = config.resident_bytes_max / EVICTION_DIVISOR;
    (config.resident_bytes_max - part, part)
}

/// Evicts the oldest entries of all logs that are on disk, until at most `bytes_max` stay.
pub(super) fn evict(logs: &[Arc<Mutex<GroupLog>>], bytes_max: usize) {
    let mut resident: usize = logs.iter().map(|log| lock(log).resident_bytes()).sum();
    if resident <= bytes_max {
        return;
    }
    let oldest = |at: usize| lock(&logs[at]).oldest_resident().map(|stamp| Reverse((stamp, at)));
    let mut heap: BinaryHeap<Reverse<(u64, usize)>> = (0..logs.len()).filter_map(oldest).collect();
    while resident > bytes_max
        && let Some(Reverse((_, at))) = heap.pop()
    {
        // Evict from this log until another one has the oldest entry.
        let until = heap.peek().map_or(u64::MAX, |Reverse((stamp, _))| *stamp);
        let freed = lock(&logs[at]).evict(resident - bytes_max, until);
        resident = resident.saturating_sub(freed);
        if freed > 0 {
            heap.extend(oldest(at));
        }
    }
}
