//! Lets the commit index travel with the next entry.
//!
//! openraft sends an append without entries whenever the commit index advances and no entry is waiting. That doubles
//! the messages of a busy group. Every append carries the commit index, so such a notice is needless if another append
//! follows soon. openraft matches responses by log id, and therefore misses no response.

use crate::types::TypeConfig;
use futures::{Stream, StreamExt};
use openraft::raft::AppendEntriesRequest;
use std::task::{Poll, ready};
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// How long a notice waits for the next entry. Followers apply the last entry of a burst this much later.
const NOTICE_DELAY: Duration = Duration::from_millis(4);

type Append = AppendEntriesRequest<TypeConfig>;

/// Delays appends without entries, and drops those that another append follows in time. The first append is never
/// delayed: it may be a heartbeat, or the search for the end of the follower's log.
pub(super) fn coalesce(appends: impl Stream<Item = Append> + Unpin) -> impl Stream<Item = Append> {
    let mut appends = appends.fuse();
    let mut is_first = true;
    // Postponing a running timer is cheaper than starting one, so all notices share it.
    let mut notice = None;
    let mut timer = None;
    futures::stream::poll_fn(move |context| {
        while let Poll::Ready(next) = appends.poll_next_unpin(context) {
            let Some(append) = next else { return Poll::Ready(notice.take()) };
            if std::mem::take(&mut is_first) || !append.entries.is_empty() {
                notice = None;
                return Poll::Ready(Some(append));
            }
            if notice.replace(append).is_none() {
                timer
                    .get_or_insert_with(|| Box::pin(sleep(NOTICE_DELAY)))
                    .as_mut()
                    .reset(Instant::now() + NOTICE_DELAY);
            }
        }
        let Some(timer) = timer.as_mut().filter(|_| notice.is_some()) else { return Poll::Pending };
        ready!(timer.as_mut().poll(context));
        Poll::Ready(notice.take())
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::{Vote, to_entry, to_log_id};
    use crate::wal::{EntryBody, LogPosition};

    /// Each append is its time in milliseconds and whether it has an entry. Returns the same for those sent, with their
    /// index in `appends`. The stream ends after 100 ms.
    async fn sent(appends: &[(u64, bool)]) -> Vec<(u128, u64)> {
        let begun = Instant::now();
        let appends = futures::stream::iter((0..).zip(appends)).then(async |(index, &(millis, has_entry))| {
            tokio::time::sleep_until(begun + Duration::from_millis(millis)).await;
            let position = LogPosition { term: 1, node: 1, index };
            let entries = Vec::from_iter(has_entry.then(|| to_entry(position, EntryBody::Blank).unwrap()));
            Append {
                vote: Vote::new_committed(1, 1),
                prev_log_id: None,
                entries,
                leader_commit: Some(to_log_id(position)),
            }
        });
        let appends = appends.chain(futures::stream::pending()).take_until(sleep(Duration::from_millis(100)));
        let sent = coalesce(Box::pin(appends));
        sent.map(|append| (begun.elapsed().as_millis(), append.leader_commit.unwrap().index)).collect().await
    }

    #[tokio::test(start_paused = true)]
    async fn notice_is_dropped_if_an_entry_follows_in_time() {
        assert_eq!(sent(&[(0, true), (1, false), (2, true), (3, false)]).await, [(0, 0), (2, 2), (7, 3)]);
    }

    #[tokio::test(start_paused = true)]
    async fn later_notice_replaces_the_earlier_one_without_further_delay() {
        assert_eq!(sent(&[(0, true), (1, false), (3, false), (20, false)]).await, [(0, 0), (5, 2), (24, 3)]);
    }

    #[tokio::test(start_paused = true)]
    async fn first_and_last_appends_are_not_held_back() {
        assert_eq!(sent(&[(0, false), (99, false)]).await, [(0, 0), (100, 1)]);
    }
}
