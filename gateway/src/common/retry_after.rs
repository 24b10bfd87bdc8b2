//! When those come again who are turned away because the gateway or the cluster has too much to do, or is down.
//!
//! If all came again after a second, they would keep it from recovering. So each is given a moment of its own, one after
//! the other: the pause follows from how many were turned away before, and ends at once when the last of them is served.

use parking_lot::Mutex;
use std::time::Duration;
use tokio::time::Instant;

/// How many people may come again to one gateway in a second.
pub(crate) const RETRIES_PER_SECOND: u32 = 2_000;
/// Nobody is sent away for longer. When all moments until then are given away, they are given a second time.
const DELAY_MAX: Duration = Duration::from_secs(60);

/// The moments at which clients come again.
#[derive(Debug, Default)]
pub(crate) struct RetrySchedule {
    /// The last moment that was given away.
    last: Mutex<Option<Instant>>,
}

impl RetrySchedule {
    /// After how many seconds the next client that is turned away may come again.
    pub(crate) fn next_secs(&self) -> u32 {
        let now = Instant::now();
        let mut last = self.last.lock();
        let begin = last.filter(|last| (now..now + DELAY_MAX).contains(last)).unwrap_or(now);
        let next = begin + Duration::from_secs(1) / RETRIES_PER_SECOND;
        *last = Some(next);
        1 + (next - now).as_secs() as u32
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;
    use tokio::time::advance;

    #[tokio::test(start_paused = true)]
    async fn retries_are_spread_evenly() {
        let schedule = RetrySchedule::default();
        let mut by_second = BTreeMap::<u32, u32>::new();
        for _ in 0..100_000 {
            *by_second.entry(schedule.next_secs()).or_default() += 1;
        }
        assert_eq!(by_second.keys().copied().collect::<Vec<_>>(), (1..=51).collect::<Vec<_>>());
        assert!(by_second.values().all(|&count| count <= RETRIES_PER_SECOND), "{by_second:?}");
        // More than can come within a minute are spread over that minute all the same.
        for _ in 0..140_000 {
            *by_second.entry(schedule.next_secs()).or_default() += 1;
        }
        assert!(by_second.len() <= 61 && by_second.values().all(|&count| count <= 2 * RETRIES_PER_SECOND + 1));
        advance(Duration::from_secs(60)).await;
        assert_eq!(schedule.next_secs(), 1, "the crowd is gone");
    }
}
