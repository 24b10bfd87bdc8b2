//! Staggers `Retry-After` for clients rejected because the gateway or cluster is overloaded or down.
//!
//! If all clients retried after one second, the thundering herd would prevent recovery. Each client therefore gets the
//! next free retry time. The delay grows with the backlog of rejected clients, and resets once that backlog has
//! cleared.

use parking_lot::Mutex;
use std::time::Duration;
use tokio::time::Instant;

/// The retry rate that one gateway schedules.
pub(crate) const RETRIES_PER_SECOND: u32 = 2_000;
/// The maximum delay. When the schedule is full, it wraps around.
const DELAY_MAX: Duration = Duration::from_secs(60);

/// Assigns retry times to rejected clients.
#[derive(Debug, Default)]
pub(crate) struct RetrySchedule {
    /// The most recently assigned time.
    last: Mutex<Option<Instant>>,
}

impl RetrySchedule {
    /// Returns the `Retry-After` value for the next rejected client.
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
        // More than a minute's worth of retries is still spread over one minute.
        for _ in 0..140_000 {
            *by_second.entry(schedule.next_secs()).or_default() += 1;
        }
        assert!(by_second.len() <= 61 && by_second.values().all(|&count| count <= 2 * RETRIES_PER_SECOND + 1));
        advance(Duration::from_secs(60)).await;
        assert_eq!(schedule.next_secs(), 1, "the retry delay resets after a quiet minute");
    }
}
