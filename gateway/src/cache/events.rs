//! What this gateway knows of the events of one group: to which history they belong, and which were applied.

use super::holders::HolderCache;
use crate::common::single_flight::SingleFlight;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::Instant;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{EventRecord, GroupId, Sequence};

/// How long the number of a history is trusted. It changes when a group gets its first one, and when a cluster is
/// restored from a backup.
const HISTORY_AGE_MAX: Duration = Duration::from_secs(1);

/// A client may have seen later events than this gateway. The group is then asked for its last event, at most this
/// often.
const HEAD_AGE_MAX: Duration = Duration::from_millis(100);

pub(crate) struct GroupEvents {
    group: GroupId,
    cluster: ClusterCalls,
    /// The number of the history, and when it was read.
    history: Mutex<Option<(u64, Instant)>>,
    history_fetch: SingleFlight<(), Option<u64>>,
    head: Mutex<LogHead>,
    /// The last event that the feed has applied to its showtimes.
    applied: watch::Sender<Sequence>,
    holders: Arc<HolderCache>,
}

/// The last event of the group itself: the feed may lag.
#[derive(Default)]
struct LogHead {
    last: Sequence,
    asked_at: Option<Instant>,
    /// Whether the last question is still open, or got no answer.
    is_unanswered: bool,
}

impl GroupEvents {
    pub(super) fn new(group: GroupId, cluster: ClusterCalls, holders: Arc<HolderCache>) -> Self {
        Self {
            group,
            cluster,
            history: Mutex::new(None),
            history_fetch: SingleFlight::default(),
            head: Mutex::default(),
            applied: watch::Sender::new(0),
            holders,
        }
    }

    /// The feed has received an event, of any showtime.
    pub(super) fn record_event(&self, record: &EventRecord) {
        self.holders.record_event(record);
    }

    /// Call this when the feed has found that another history has begun.
    pub(super) fn begin_history(&self) {
        *self.head.lock() = LogHead::default();
        self.holders.clear();
    }

    /// The number of the history, at most a moment old; 0 while it has none, or if no node answers.
    pub(super) async fn history(self: &Arc<Self>) -> u64 {
        let known = *self.history.lock();
        if let Some((history, at)) = known
            && at.elapsed() < HISTORY_AGE_MAX
        {
            return history;
        }
        let events = Arc::clone(self);
        let asked = self.history_fetch.join((), || async move { Ok(events.fetch_history().await) }).await;
        asked.ok().flatten().or(known.map(|(history, _)| history)).unwrap_or(0)
    }

    /// The number of the history, as any replica has it now.
    pub(super) async fn fetch_history(&self) -> Option<u64> {
        let answer = self.cluster.history(self.group, Consistency::AppliedMin(0)).await.ok()?;
        let history = answer.map_or(0, |(history, _)| history);
        *self.history.lock() = Some((history, Instant::now()));
        Some(history)
    }

    /// The feed has applied all events up to this one.
    pub(super) fn set_applied(&self, sequence: Sequence) {
        self.applied.send_replace(sequence);
    }

    /// The last event that was applied.
    pub(super) fn applied(&self) -> Sequence {
        *self.applied.borrow()
    }

    /// The last event that may exist, whether or not the feed has applied it. While the group does not say, a client is
    /// believed: otherwise it would be shown older seats than it has seen.
    pub(super) fn last_possible(&self) -> Sequence {
        let head = self.head.lock();
        if head.is_unanswered { Sequence::MAX } else { self.applied().max(head.last) }
    }

    /// Finds out whether this event exists in the group, if the feed has not applied it. A sequence that is ahead of
    /// the group belongs to another history.
    pub(super) async fn refresh_head(&self, sequence: Sequence) {
        {
            let mut head = self.head.lock();
            let is_fresh = head.asked_at.is_some_and(|at| at.elapsed() < HEAD_AGE_MAX);
            if sequence <= self.applied().max(head.last) || is_fresh {
                return;
            }
            (head.asked_at, head.is_unanswered) = (Some(Instant::now()), true);
        }
        if let Ok(answer) = self.cluster.history(self.group, Consistency::Linearizable).await {
            let mut head = self.head.lock();
            (head.last, head.is_unanswered) = (answer.map_or(head.last, |(_, last)| last), false);
        }
    }

    /// Waits until this event was applied.
    pub(super) async fn wait_applied(&self, sequence: Sequence) {
        // The sender lives as long as `self`.
        let _ = self.applied.subscribe().wait_for(|applied| *applied >= sequence).await;
    }
}
