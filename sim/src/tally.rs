//! Counts faults where they take effect. A fault that was planned and never took effect does not count.

use crate::kind::Kind;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};

/// How many times each kind of fault took effect. Clones share it.
#[derive(Clone, Default)]
pub struct Tally {
    counts: Arc<Mutex<BTreeMap<Kind, u64>>>,
}

impl Tally {
    fn lock(&self) -> MutexGuard<'_, BTreeMap<Kind, u64>> {
        self.counts.lock().expect("no holder of this lock panics")
    }

    /// Counts a fault that takes effect.
    pub fn happened(&self, kind: Kind) {
        *self.lock().entry(kind).or_default() += 1;
    }

    /// How many times a kind took effect.
    pub fn of(&self, kind: Kind) -> u64 {
        self.lock().get(&kind).copied().unwrap_or(0)
    }

    /// All counts.
    pub fn counts(&self) -> BTreeMap<Kind, u64> {
        self.lock().clone()
    }
}
