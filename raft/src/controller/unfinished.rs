//! Tracks showtimes whose creation was interrupted, and chooses the next one to complete.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::ShowtimeId;

/// The unfinished showtimes, and since when each has been waiting.
#[derive(Debug, Default)]
pub(super) struct UnfinishedShowtimes {
    since: BTreeMap<ShowtimeId, Instant>,
}

impl UnfinishedShowtimes {
    /// Replaces the set of unfinished showtimes.
    pub(super) fn update(&mut self, now: Instant, showtimes: &BTreeSet<ShowtimeId>) {
        self.since.retain(|showtime, _| showtimes.contains(showtime));
        for showtime in showtimes {
            self.since.entry(*showtime).or_insert(now);
        }
    }

    /// The longest-waiting showtime that satisfies `can_finish` and has waited for at least `timeout`.
    pub(super) fn next_due(
        &self,
        now: Instant,
        timeout: Duration,
        can_finish: impl Fn(ShowtimeId) -> bool,
    ) -> Option<ShowtimeId> {
        let due = self.since.iter().filter(|(id, since)| now.duration_since(**since) >= timeout && can_finish(**id));
        due.min_by_key(|(id, since)| (**since, **id)).map(|(id, _)| *id)
    }

    /// Records an attempt to complete a showtime. This restarts the showtime's timeout, regardless of the result.
    pub(super) fn record_attempt(&mut self, now: Instant, showtime: ShowtimeId) {
        self.since.insert(showtime, now);
    }

    pub(super) fn is_empty(&self) -> bool {
        self.since.is_empty()
    }

    pub(super) fn clear(&mut self) {
        self.since.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::GroupId;

    #[test]
    fn showtimes_are_retried_in_turn_skipping_leaderless_groups() {
        let timeout = Duration::from_secs(10);
        let begun = Instant::now();
        let at = |seconds| begun + Duration::from_secs(seconds);
        let [a, b, c] = [(1, 1), (1, 2), (2, 3)].map(|(group, counter)| ShowtimeId::new(GroupId(group), counter));
        let mut unfinished = UnfinishedShowtimes::default();
        unfinished.update(begun, &BTreeSet::from([a, b]));
        unfinished.update(at(3), &BTreeSet::from([a, b, c]));
        assert_eq!(unfinished.next_due(at(9), timeout, |_| true), None, "a gateway may still be completing them");
        assert_eq!(unfinished.next_due(at(10), timeout, |_| true), Some(a));
        // After a slow attempt, the other showtimes come first.
        unfinished.record_attempt(at(15), a);
        assert_eq!(unfinished.next_due(at(15), timeout, |_| true), Some(b));
        unfinished.record_attempt(at(20), b);
        assert_eq!(unfinished.next_due(at(20), timeout, |_| true), Some(c));
        unfinished.record_attempt(at(25), c);
        assert_eq!(unfinished.next_due(at(24), timeout, |_| true), None);
        unfinished.record_attempt(at(30), a);
        assert_eq!(unfinished.next_due(at(40), timeout, |_| true), Some(b));
        assert_eq!(unfinished.next_due(at(40), timeout, |showtime| showtime.group() == GroupId(2)), Some(c));
        unfinished.update(at(40), &BTreeSet::from([b]));
        assert_eq!(unfinished.next_due(at(40), timeout, |_| true), Some(b));
    }
}
