//! Follows the events of one group and keeps the seats of its showtimes.
//!
//! ```text
//!            ┌────────────── TooOld ──────────────┐
//!            ▼                                    │
//!   snapshot of one showtime ──▶ watch from there on ──▶ events, each to its showtime
//!            ▲                     ▲          ├─ Interrupted ─┐
//!            │                     └──────────┼───────────────┘
//!            └─────── another history ────────┘
//!   a showtime that is added later: its events are buffered ─▶ snapshot ─▶ buffer applied to it
//! ```

use super::events::GroupEvents;
use super::showtime::Showtime;
use crate::common::error::ServiceError;
use crate::common::metrics::Metrics;
use futures::StreamExt;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::{Arc, Weak};
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::{Instant, MissedTickBehavior};
use vestibule_cluster::{ClusterCalls, WatchError};
use vestibule_engine::{EventRecord, GetHistory, GetSeats, GroupId, InGroup, SeatsView, Sequence, ShowtimeId};

/// Exponential backoff for retrying a broken watch or a failed snapshot.
const BACKOFF_MIN: Duration = Duration::from_millis(20);
const BACKOFF_MAX: Duration = Duration::from_secs(1);
/// How often a watch is checked against the group's leader.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// After this many more checks, a watch must have delivered the events that one check has missed.
const CATCH_UP_CHECKS: u32 = 3;
/// The maximum number of events that are applied before waiting streams are woken.
const EVENTS_AT_ONCE_MAX: usize = 512;

/// A cheap handle on the task that follows a group.
#[derive(Clone)]
pub(super) struct Feed {
    /// Needs no bound, because each cached showtime is sent only once.
    subscribe_tx: mpsc::UnboundedSender<Arc<Showtime>>,
    /// When the feed was last known to have all events.
    complete_at: Arc<Mutex<Instant>>,
}

impl Feed {
    pub(super) fn start(group: GroupId, cluster: ClusterCalls, metrics: Metrics, events: Arc<GroupEvents>) -> Self {
        let (newcomers, arriving) = mpsc::unbounded_channel();
        let complete_at = Arc::new(Mutex::new(Instant::now()));
        let task = Task {
            group,
            cluster,
            metrics,
            events,
            subscribe_rx: arriving,
            followed: BTreeMap::new(),
            next: None,
            history: 0,
            complete_at: Arc::clone(&complete_at),
        };
        tokio::spawn(task.run());
        Self { subscribe_tx: newcomers, complete_at }
    }

    /// Follows one more showtime. `false` if the task has ended.
    pub(super) fn follow(&self, showtime: Arc<Showtime>) -> bool {
        self.subscribe_tx.send(showtime).is_ok()
    }

    /// How long ago the feed was last known to have all events.
    pub(super) fn age(&self) -> Duration {
        self.complete_at.lock().elapsed()
    }
}

struct Task {
    group: GroupId,
    cluster: ClusterCalls,
    metrics: Metrics,
    events: Arc<GroupEvents>,
    subscribe_rx: mpsc::UnboundedReceiver<Arc<Showtime>>,
    followed: BTreeMap<ShowtimeId, Weak<Showtime>>,
    /// The next event to watch; `None` before the first snapshot.
    next: Option<Sequence>,
    /// The history to which `next` belongs; 0 while it has no number.
    history: u64,
    complete_at: Arc<Mutex<Instant>>,
}

/// The history, and the seats of a showtime as of a sequence in it.
type Snapshot = (u64, Box<SeatsView>);

/// The answer to a request for a snapshot.
struct SnapshotResult {
    showtime: ShowtimeId,
    answer: Result<Option<Snapshot>, ServiceError>,
    pause: Duration,
}

/// The last event of the group, according to its leader.
struct LeaderPosition {
    history: u64,
    last: Sequence,
}

/// The events that a watch had not delivered when it was checked.
struct Backlog {
    /// The first of them that was missing at the latest check.
    next: Sequence,
    last: Sequence,
    checks: u32,
}

impl Backlog {
    /// Records a later check. Returns whether the watch has stalled, or is too slow to catch up.
    fn is_overdue(&mut self, next: Sequence) -> bool {
        self.checks += 1;
        std::mem::replace(&mut self.next, next) == next || self.checks >= CATCH_UP_CHECKS
    }
}

impl Task {
    /// Runs until all handles are dropped.
    async fn run(mut self) {
        let mut pause = BACKOFF_MIN;
        loop {
            let from = match self.next {
                Some(next) => next,
                None => {
                    let Some(from) = self.load_first_snapshot().await else {
                        return;
                    };
                    from
                }
            };
            match self.watch(from, &mut pause).await {
                WatchEnd::HandlesDropped => return,
                WatchEnd::Broken(error) => {
                    tracing::debug!(group = %self.group, %error, "event feed interrupted");
                    if let WatchError::TooOld(_) = error {
                        self.next = None;
                    } else {
                        tokio::time::sleep(pause).await;
                        pause = (pause * 2).min(BACKOFF_MAX);
                    }
                }
            }
        }
    }

    /// Takes the snapshot with which the watch begins. `None` when all handles are dropped.
    async fn load_first_snapshot(&mut self) -> Option<Sequence> {
        let mut pause = BACKOFF_MIN;
        loop {
            self.followed.retain(|_, showtime| showtime.strong_count() > 0);
            let first = match self.followed.values().find_map(Weak::upgrade) {
                Some(showtime) => showtime,
                None => {
                    let showtime = self.subscribe_rx.recv().await?;
                    self.followed.insert(showtime.id(), Arc::downgrade(&showtime));
                    showtime
                }
            };
            match snapshot(&self.cluster, &self.events, &first).await {
                Ok(Some((history, view))) => {
                    let next = view.sequence + 1;
                    self.next = Some(next);
                    self.history = history;
                    self.events.set_applied(view.sequence);
                    self.metrics.snapshot_loaded();
                    first.start_loading(next);
                    first.finish_loading(history, *view);
                    return Some(next);
                }
                Ok(None) => {
                    self.followed.remove(&first.id());
                    first.stop_following();
                }
                Err(error) => {
                    tracing::debug!(group = %self.group, code = %error.code(), "failed to load seat snapshot");
                    drop(first);
                    tokio::time::sleep(pause).await;
                    pause = (pause * 2).min(BACKOFF_MAX);
                }
            }
        }
    }

    /// Follows the group from `from` on until the watch breaks.
    async fn watch(&mut self, from: Sequence, pause: &mut Duration) -> WatchEnd {
        let mut next = from;
        let mut events = self.cluster.watch(self.group, from).ready_chunks(EVENTS_AT_ONCE_MAX);
        // Each showtime has at most one snapshot request in flight.
        let (loads, mut loaded) = mpsc::unbounded_channel::<SnapshotResult>();
        // A showtime whose seats do not reach up to `from` needs a new snapshot.
        for showtime in self.followed.values().filter_map(Weak::upgrade) {
            let joins = |(history, sequence)| history == self.history && sequence + 1 >= from;
            if !showtime.position().is_some_and(joins) {
                self.load(&showtime, from, &loads, Duration::ZERO);
            }
        }
        let (checks, mut checked) = mpsc::channel::<LeaderPosition>(1);
        let mut silent = tokio::time::interval_at(Instant::now() + CHECK_INTERVAL, CHECK_INTERVAL);
        silent.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut missed: Option<Backlog> = None;
        loop {
            tokio::select! {
                _ = silent.tick() => self.check(&checks),
                Some(LeaderPosition { history, last }) = checked.recv() => {
                    if history != self.history {
                        // The group was restored from a backup, or got its first history number: sequences of the old
                        // history mean nothing in the new one.
                        self.next = None;
                        self.events.begin_history();
                        return WatchEnd::Broken(WatchError::Interrupted("the history id changed".to_owned()));
                    }
                    if last < next {
                        *self.complete_at.lock() = Instant::now();
                        missed = None;
                    } else if let Some(backlog) = missed.as_mut().filter(|backlog| next <= backlog.last) {
                        // The next watch begins on a replica that has what this check has seen.
                        if backlog.is_overdue(next) {
                            return WatchEnd::Broken(WatchError::Interrupted(format!("event {next} was not delivered")));
                        }
                    } else {
                        missed = Some(Backlog { next, last, checks: 0 });
                    }
                }
                newcomer = self.subscribe_rx.recv() => {
                    let Some(showtime) = newcomer else { return WatchEnd::HandlesDropped };
                    self.followed.retain(|_, showtime| showtime.strong_count() > 0);
                    self.followed.insert(showtime.id(), Arc::downgrade(&showtime));
                    self.load(&showtime, next, &loads, Duration::ZERO);
                }
                Some(load) = loaded.recv() => {
                    let Some(showtime) = self.followed.get(&load.showtime).and_then(Weak::upgrade) else { continue };
                    let joined = match load.answer {
                        // A lagging replica may not have the history id yet.
                        Ok(Some((history, view))) => history == self.history && showtime.finish_loading(history, *view),
                        Ok(None) => {
                            self.followed.remove(&load.showtime);
                            showtime.stop_following();
                            true
                        }
                        Err(_) => false,
                    };
                    if joined {
                        self.metrics.snapshot_loaded();
                    } else {
                        self.request_snapshot(&showtime, &loads, (load.pause * 2).clamp(BACKOFF_MIN, BACKOFF_MAX));
                    }
                }
                events = events.next() => {
                    let ended = || vec![Err(WatchError::Interrupted("the stream ended".to_owned()))];
                    let before = next;
                    let applied =
                        events.unwrap_or_else(ended).into_iter().try_for_each(|event| self.apply(&event?, &mut next));
                    if next > before {
                        *pause = BACKOFF_MIN;
                        self.next = Some(next);
                        self.events.set_applied(next - 1);
                    }
                    if let Err(error) = applied {
                        return WatchEnd::Broken(error);
                    }
                }
            }
        }
    }

    /// Applies the event with the sequence `next` to its showtime, and advances `next`. Skips earlier events.
    fn apply(&self, record: &EventRecord, next: &mut Sequence) -> Result<(), WatchError> {
        if record.sequence < *next {
            return Ok(());
        }
        if record.sequence > *next {
            return Err(WatchError::Interrupted(format!("event {next} is missing before {}", record.sequence)));
        }
        *next = record.sequence + 1;
        self.events.record_event(record);
        let showtime = record.showtime.and_then(|showtime| self.followed.get(&showtime));
        if let Some(showtime) = showtime.and_then(Weak::upgrade) {
            showtime.apply(record);
        }
        Ok(())
    }

    /// Queries the leader for its last event, in the background. This distinguishes an idle watch from one on a
    /// partitioned replica. Later queries to any replica must be at least as recent.
    fn check(&self, checks: &mpsc::Sender<LeaderPosition>) {
        let Some(showtime) = self.followed.values().find_map(Weak::upgrade) else {
            // No showtime is in use, so nothing shown can be out of date.
            *self.complete_at.lock() = Instant::now();
            return;
        };
        // One check at a time.
        let Ok(permit) = checks.clone().try_reserve_owned() else { return };
        let cluster = self.cluster.clone();
        tokio::spawn(async move {
            if let Ok((history, last)) = cluster.read(InGroup(showtime.group(), GetHistory)).await {
                permit.send(LeaderPosition { history, last });
            }
        });
    }

    /// Buffers the events of a showtime from `next` on, and asks for the snapshot to which they are applied.
    fn load(
        &self,
        showtime: &Arc<Showtime>,
        next: Sequence,
        loads: &mpsc::UnboundedSender<SnapshotResult>,
        pause: Duration,
    ) {
        showtime.start_loading(next);
        self.request_snapshot(showtime, loads, pause);
    }

    fn request_snapshot(
        &self,
        showtime: &Arc<Showtime>,
        loads: &mpsc::UnboundedSender<SnapshotResult>,
        pause: Duration,
    ) {
        let cluster = self.cluster.clone();
        let events = Arc::clone(&self.events);
        let loads = loads.clone();
        let id = showtime.id();
        let showtime = Arc::downgrade(showtime);
        tokio::spawn(async move {
            tokio::time::sleep(pause).await;
            let Some(showtime) = showtime.upgrade() else { return };
            let answer = snapshot(&cluster, &events, &showtime).await;
            // If the watch has ended, the next one asks again.
            let _ = loads.send(SnapshotResult { showtime: id, answer, pause });
        });
    }
}

/// Why a watch ended.
enum WatchEnd {
    /// All handles are dropped.
    HandlesDropped,
    /// The watch must be started again.
    Broken(WatchError),
}

async fn snapshot(
    cluster: &ClusterCalls,
    events: &GroupEvents,
    showtime: &Showtime,
) -> Result<Option<Snapshot>, ServiceError> {
    // Read before the seats: if another history begins in between, the next check finds this one outdated.
    let history = events.fetch_history().await.unwrap_or(0);
    let found = cluster.find(GetSeats(showtime.id()), 0).await?;
    Ok(found.map(|view| (history, view)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stalled_or_slow_watch_is_overdue() {
        let backlog = || Backlog { next: 10, last: 900, checks: 0 };
        assert!(backlog().is_overdue(10), "the watch has stalled");
        let mut slow = backlog();
        assert_eq!([11, 12, 13].map(|next| slow.is_overdue(next)), [false, false, true]);
    }
}
