//! Replica staleness: the last contact with a leader, and the last time the replica had applied all committed entries.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::time::Instant;

/// The time of the last contact with the group's leader.
pub(super) struct LeaderContact {
    begun: Instant,
    /// Milliseconds since `begun`, or [`LeaderContact::NEVER`] before the first contact.
    millis: AtomicU64,
}

impl LeaderContact {
    const NEVER: u64 = u64::MAX;

    pub(super) fn new() -> Self {
        Self { begun: Instant::now(), millis: AtomicU64::new(Self::NEVER) }
    }

    pub(super) fn record(&self) {
        let millis = u64::try_from(self.begun.elapsed().as_millis()).unwrap_or(Self::NEVER);
        self.millis.store(millis, Ordering::Relaxed);
    }

    /// Whether the leader was heard from within the last `span`.
    pub(super) fn is_within(&self, span: Duration) -> bool {
        let millis = self.millis.load(Ordering::Relaxed);
        millis != Self::NEVER && self.begun.elapsed().saturating_sub(Duration::from_millis(millis)) < span
    }
}

/// When this replica last had everything that its leader had reported as committed.
#[derive(Debug, Default)]
pub(super) struct CatchUpTracker {
    /// The number of committed entries that a leader reported and that are not applied yet, and when it reported them.
    pub(super) awaited: Option<(u64, Instant)>,
    reached: Option<Instant>,
}

impl CatchUpTracker {
    /// Records how many entries are applied now.
    pub(super) fn record_applied(&mut self, next_index: u64) {
        if let Some((_, said)) = self.awaited.take_if(|(len, _)| *len <= next_index) {
            self.reached = Some(said);
        }
    }

    /// Records that a leader reports `len` committed entries. An earlier target that is not reached yet stays in place,
    /// because under load a moving target would never be reached.
    pub(super) fn record_committed(&mut self, now: Instant, len: u64, next_index: u64) {
        self.record_applied(next_index);
        self.awaited.get_or_insert((len, now));
        self.record_applied(next_index);
    }

    pub(super) fn is_within(&self, now: Instant, span: Duration) -> bool {
        self.reached.is_some_and(|reached| now.saturating_duration_since(reached) < span)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_leader_that_never_called_does_not_count_as_recent() {
        let received = LeaderContact::new();
        let span = Duration::from_secs(1);
        assert!(!received.is_within(span));
        received.record();
        assert!(received.is_within(span));
        tokio::time::advance(span).await;
        assert!(!received.is_within(span));
    }

    #[tokio::test(start_paused = true)]
    async fn a_replica_is_current_when_a_little_behind_and_not_while_it_catches_up() {
        let span = Duration::from_secs(5);
        let mut tracker = CatchUpTracker::default();
        let now = Instant::now();
        assert!(!tracker.is_within(now, span), "no leader has called yet");
        // The replica was offline and catches up slowly.
        for second in 0..60 {
            tracker.record_committed(now + Duration::from_secs(second), 5_000 + second, 80 * second);
            assert!(!tracker.is_within(now + Duration::from_secs(second), span), "after {second} s");
        }
        let later = now + Duration::from_secs(60);
        tracker.record_committed(later, 5_060, 5_000);
        assert!(!tracker.is_within(later, span), "a replica that is a minute behind is stale");
        // Under load it always lacks the entries of the last second.
        for second in 61..100 {
            let now = now + Duration::from_secs(second);
            tracker.record_committed(now, 5_000 + 100 * second, 5_000 + 100 * (second - 1));
            assert!(second < 64 || tracker.is_within(now, span), "after {second} s");
        }
        let silent = now + Duration::from_secs(99) + span;
        tracker.record_applied(u64::MAX);
        assert!(!tracker.is_within(silent, span), "no leader has called since");
    }
}
