//! The gateway's wall clock, corrected for clock skew.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use tokio::time::Instant;
use vestibule_cluster::seams::Clock;
use vestibule_engine::Timestamp;

/// The tolerated skew from the median of the nodes' clocks.
pub(crate) const CLOCK_SKEW_MAX_MS: u64 = 1_000;
/// The offset until the skew is first measured.
const UNMEASURED: i64 = i64::MIN;

/// The local clock. While it is skewed, the gateway follows the nodes' time, which governs all sale deadlines.
///
/// Once the skew has been measured, the monotonic clock keeps the time between measurements. A step of the local clock
/// beyond [`CLOCK_SKEW_MAX_MS`] then has no effect, even if too few nodes are reachable to measure it. The monotonic
/// clock stops while the machine is suspended, so after a suspend the time is behind until the next measurement.
pub(crate) struct CorrectedClock {
    local: Arc<dyn Clock>,
    started: Instant,
    /// The corrected time minus [`Self::reference_ms`], as of the last measurement.
    offset_ms: AtomicI64,
}

impl CorrectedClock {
    pub(crate) fn new(local: Arc<dyn Clock>) -> Arc<Self> {
        Arc::new(Self { local, started: Instant::now(), offset_ms: AtomicI64::new(UNMEASURED) })
    }

    pub(crate) fn uncorrected(&self) -> Timestamp {
        self.local.now()
    }

    pub(crate) fn is_measured(&self) -> bool {
        self.offset_ms.load(Ordering::Relaxed) != UNMEASURED
    }

    /// Sets how far the local clock is ahead of the nodes.
    pub(crate) fn set_skew(&self, ahead_ms: i64) {
        let local = self.local.now();
        let corrected = local.0.cast_signed().saturating_sub(ahead_ms);
        self.offset_ms.store(corrected.saturating_sub(self.reference_ms(local)), Ordering::Relaxed);
    }

    /// The monotonic clock, or the local clock if it may jump (see [`Clock::is_steady`]).
    fn reference_ms(&self, local: Timestamp) -> i64 {
        if self.local.is_steady() {
            i64::try_from(self.started.elapsed().as_millis()).unwrap_or(i64::MAX)
        } else {
            local.0.cast_signed()
        }
    }
}

impl Clock for CorrectedClock {
    fn now(&self) -> Timestamp {
        let local = self.local.now();
        let offset_ms = self.offset_ms.load(Ordering::Relaxed);
        if offset_ms == UNMEASURED {
            return local;
        }
        let expected = u64::try_from(self.reference_ms(local).saturating_add(offset_ms)).unwrap_or(0);
        if expected.abs_diff(local.0) > CLOCK_SKEW_MAX_MS { Timestamp(expected) } else { local }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::AtomicU64;
    use std::time::Duration;

    const NOON: u64 = 1_800_000_000_000;
    const HOUR: u64 = 3_600_000;

    struct LocalClock {
        now: AtomicU64,
        is_steady: bool,
    }

    impl Clock for LocalClock {
        fn now(&self) -> Timestamp {
            Timestamp(self.now.load(Ordering::Relaxed))
        }

        fn is_steady(&self) -> bool {
            self.is_steady
        }
    }

    /// A corrected clock, and a function that sets the local clock and returns the corrected time.
    fn clocks(now: u64, is_steady: bool) -> (Arc<CorrectedClock>, impl Fn(u64) -> u64) {
        let local = Arc::new(LocalClock { now: AtomicU64::new(now), is_steady });
        let clock = CorrectedClock::new(Arc::<LocalClock>::clone(&local));
        (Arc::clone(&clock), move |now| {
            local.now.store(now, Ordering::Relaxed);
            clock.now().0
        })
    }

    /// Regression test for simulator seed 21659: the clock stepped back during an outage, and tokens were rejected.
    #[tokio::test(start_paused = true)]
    async fn a_step_between_measurements_has_no_effect() {
        let (clock, at_local) = clocks(NOON - HOUR, true);
        assert_eq!(at_local(NOON), NOON, "before the first measurement, only the local clock is known");
        clock.set_skew(0);
        tokio::time::advance(Duration::from_secs(5)).await;
        assert_eq!([at_local(NOON - HOUR), at_local(NOON + HOUR)], [NOON + 5_000; 2]);
        assert_eq!(at_local(NOON + 5_300), NOON + 5_300, "a small adjustment is followed");
    }

    #[tokio::test(start_paused = true)]
    async fn a_correction_ends_as_soon_as_the_local_clock_is_set_right() {
        let (clock, at_local) = clocks(NOON + HOUR, true);
        clock.set_skew(HOUR.cast_signed());
        assert_eq!([at_local(NOON + HOUR), at_local(NOON + 7)], [NOON, NOON + 7]);
    }

    #[tokio::test(start_paused = true)]
    async fn intended_steps_are_followed() {
        let (clock, at_local) = clocks(NOON, false);
        clock.set_skew(8_000);
        assert_eq!(at_local(NOON + HOUR), NOON + HOUR - 8_000);
    }
}
