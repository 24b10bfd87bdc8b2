//! Tracks one group's event log: its history id and the last event applied by this gateway.

use super::holders::HolderCache;
use crate::common::single_flight::SingleFlight;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::Instant;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{EventRecord, GetHistory, GroupId, InGroup, Sequence};

/// The TTL of the cached history id. The id changes when it is first assigned and when the cluster is restored from a
/// backup.
const HISTORY_AGE_MAX: Duration = Duration::from_secs(1);

/// The minimum interval between queries for the group's last event. They are needed when a client is ahead of this
/// gateway.
const HEAD_AGE_MAX: Duration = Duration::from_millis(100);

pub(crate) struct GroupEvents {
    group: GroupId,
    cluster: ClusterCalls,
    /// The history id, and when it was read.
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
    /// Whether the last query is pending or failed.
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

    /// Resets the state after the feed detects a new history.
    pub(super) fn begin_history(&self) {
        *self.head.lock() = LogHead::default();
        self.holders.clear();
    }

    /// The briefly cached history id; 0 if none is assigned or known.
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

    /// Reads the history id from any replica.
    pub(super) async fn fetch_history(&self) -> Option<u64> {
        let (history, _) = self.cluster.ask(InGroup(self.group, GetHistory), Consistency::AppliedMin(0)).await.ok()?;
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

    /// An upper bound on the group's last event. While the group is unresponsive, any client sequence is trusted, so
    /// that clients never get older seats than they have already seen.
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
            head.asked_at = Some(Instant::now());
            head.is_unanswered = true;
        }
        if let Ok((_, last)) = self.cluster.read(InGroup(self.group, GetHistory)).await {
            let mut head = self.head.lock();
            head.last = last;
            head.is_unanswered = false;
        }
    }

    /// Waits until this event was applied.
    pub(super) async fn wait_applied(&self, sequence: Sequence) {
        // The sender lives as long as `self`.
        let _ = self.applied.subscribe().wait_for(|applied| *applied >= sequence).await;
    }
}
