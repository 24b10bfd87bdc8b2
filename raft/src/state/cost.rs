//! Estimates the recent CPU cost of a group's commands. The estimate uses log time, so all replicas agree and a new
//! leader has it at once.

use vestibule_engine::Timestamp;

/// The processor time that three nodes spend on an entry, and on each command in it, in microseconds.
/// These are for a fast core; `just profile` measures them.
const ENTRY_MICROS: f64 = 1_000.0;
const COMMAND_MICROS: f64 = 14.0;
/// The decay time constant: after this many seconds an entry's weight is about a third.
const DECAY_SECS: f64 = 10.0;

/// An exponentially weighted moving average.
#[derive(Debug, Default)]
pub(super) struct CpuCost {
    micros_per_second: f64,
    at: Timestamp,
}

impl CpuCost {
    pub(super) fn add_entry(&mut self, at: Timestamp, commands: usize) {
        let micros = ENTRY_MICROS + COMMAND_MICROS * commands as f64;
        *self = Self { micros_per_second: self.decayed(at) + micros / DECAY_SECS, at };
    }

    pub(super) fn micros_per_second(&self, now: Timestamp) -> u64 {
        self.decayed(now) as u64
    }

    fn decayed(&self, now: Timestamp) -> f64 {
        let secs = now.0.saturating_sub(self.at.0) as f64 / 1_000.0;
        self.micros_per_second * (-secs / DECAY_SECS).exp()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cost_tracks_steady_load_and_decays() {
        let mut cost = CpuCost::default();
        // A hundred entries a second, each of 2.4 ms.
        (0..10_000).for_each(|entry| cost.add_entry(Timestamp(10 * entry), 100));
        assert!(cost.micros_per_second(Timestamp(100_000)).abs_diff(240_000) < 1_000);
        assert!(cost.micros_per_second(Timestamp(160_000)) < 1_000);
    }
}
