//! Holds back a replica's next election until the one in progress has had time to finish.
//!
//! An election needs four syncs in a row: the vote and the result, each on the candidate and on a voter. openraft's
//! timeout is fixed and ignores them, so on slow disks each election would end the one before. Every election begins
//! with a pre-vote, which [`super::network`] withholds during the backoff.

use crate::config::Timing;
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;
use tokio::time::Instant;

/// Each of an election's four syncs may have to wait for the one before.
const SYNCS_PER_ELECTION: u32 = 8;
/// The backoff doubles at most this many times.
const DOUBLINGS_MAX: u32 = 3;
/// A sync counts as at most this many election timeouts, so that a disk that was slow does not delay elections for long.
const SYNC_TIMEOUTS_MAX: u32 = 4;

#[derive(Debug, Default)]
pub(crate) struct ElectionBackoff(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    /// When this replica last saved a vote, or learned of a leadership transfer.
    since: Option<Instant>,
    term: u64,
    /// The number of terms in which it has voted since an entry was last committed.
    terms: u32,
}

impl ElectionBackoff {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().expect("no holder of this lock panics")
    }

    pub(super) fn record_vote(&self, term: u64) {
        let mut state = self.state();
        *state =
            State { since: Some(Instant::now()), term, terms: state.terms.saturating_add((term != state.term).into()) };
    }

    /// Records that another node is about to stand for election.
    pub(crate) fn record_transfer(&self) {
        self.state().since = Some(Instant::now());
    }

    pub(super) fn record_commit(&self) {
        self.state().terms = 0;
    }

    /// Whether the next election must wait, given how long a sync takes.
    pub(super) fn is_waiting(&self, timing: &Timing, sync: Duration) -> bool {
        let State { since, terms, .. } = *self.state();
        let sync = sync.min(timing.election_max * SYNC_TIMEOUTS_MAX);
        let backoff = (timing.election_max / 2).max(sync) * (1 << terms.saturating_sub(1).min(DOUBLINGS_MAX));
        since.is_some_and(|since| since.elapsed() < sync * SYNCS_PER_ELECTION + backoff)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn wait_after_vote(backoff: &ElectionBackoff, term: u64, sync_ms: u64) -> u128 {
        backoff.record_vote(term);
        let begun = Instant::now();
        while backoff.is_waiting(&Timing::default(), Duration::from_millis(sync_ms)) {
            tokio::time::advance(Duration::from_millis(25)).await;
        }
        begun.elapsed().as_millis()
    }

    #[tokio::test(start_paused = true)]
    async fn backoff_doubles_with_each_term_until_an_entry_is_committed() {
        let backoff = ElectionBackoff::default();
        for (term, millis) in [(1, 175), (1, 175), (2, 350), (3, 700), (4, 1_400), (5, 1_400)] {
            assert_eq!(wait_after_vote(&backoff, term, 0).await, millis, "term {term}");
        }
        backoff.record_commit();
        assert_eq!(wait_after_vote(&backoff, 6, 0).await, 175);
    }

    #[tokio::test(start_paused = true)]
    async fn slow_disk_gets_time_for_a_whole_election() {
        assert_eq!(wait_after_vote(&ElectionBackoff::default(), 1, 300).await, 2_700);
    }
}
