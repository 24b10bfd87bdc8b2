//! Copies showtime start times from the directory to the shards, which need them for reminders and rescheduling.
//!
//! Every relay does this without a lease, because a shard ignores versions that it already has.

use crate::context::{Context, RETRY_DELAY};
use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{sleep, timeout};
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    Event, GetShowtimeRecord, GetStarts, GroupId, Sequence, SetStart, ShardCommand, ShowtimeId, Timestamp,
};

/// The interval between full scans. A watch reports changes immediately, but it can hang.
const SCAN_INTERVAL: Duration = Duration::from_secs(5 * 60);
/// The interval between full scans while a group is unreachable.
const RETRY_SCAN_INTERVAL: Duration = Duration::from_secs(5);
/// Showtimes that started up to this long ago are still synchronised, so that their queues' contact details expire.
const LOOKBACK_MILLIS: u64 = 30 * 24 * 60 * 60 * 1_000;

struct StartTimeSync {
    context: Arc<Context>,
    /// The version that each showtime's shard has.
    synced: BTreeMap<ShowtimeId, u64>,
    /// The groups that did not respond during the current scan.
    unreachable: BTreeSet<GroupId>,
}

/// Runs forever.
pub(crate) async fn sync_start_times(context: Arc<Context>) {
    let mut sync = StartTimeSync { context, synced: BTreeMap::new(), unreachable: BTreeSet::new() };
    loop {
        if let Ok(sequence) = sync.sync_all().await {
            let interval = if sync.unreachable.is_empty() { SCAN_INTERVAL } else { RETRY_SCAN_INTERVAL };
            // A full scan follows, regardless of why the watch ends.
            let _ = timeout(interval, sync.follow(sequence)).await;
        }
        sleep(RETRY_DELAY).await;
    }
}

impl StartTimeSync {
    /// Synchronises all showtimes. Returns the directory's event sequence at the start of the scan.
    async fn sync_all(&mut self) -> Result<Sequence, CallError> {
        let from = Timestamp(self.context.clock.now().0.saturating_sub(LOOKBACK_MILLIS));
        let mut after = None;
        let mut first = None;
        let mut current = BTreeMap::new();
        self.unreachable.clear();
        loop {
            let page = self.context.cluster.ask(GetStarts { from, after }, Consistency::AppliedMin(0)).await?;
            let sequence = *first.get_or_insert(page.sequence);
            for start in page.starts {
                // One unreachable group must not block updates to the others.
                let group = start.showtime.group();
                if !self.unreachable.contains(&group) && self.sync_one(&start).await.is_err() {
                    self.unreachable.insert(group);
                }
                current.extend(self.synced.get_key_value(&start.showtime));
            }
            after = page.next;
            if after.is_none() {
                self.synced = current;
                return Ok(sequence);
            }
        }
    }

    async fn follow(&mut self, after: Sequence) -> Result<(), CallError> {
        let cluster = self.context.cluster.clone();
        let mut events = cluster.watch(GroupId::DIRECTORY, after + 1);
        while let Some(Ok(record)) = events.next().await {
            let (Event::ShowtimeActivated { showtime } | Event::ShowtimeMoved { showtime, .. }) = record.event else {
                continue;
            };
            if let Some(found) = cluster.read(GetShowtimeRecord(showtime)).await? {
                self.sync_one(&SetStart { showtime, starts_at: found.starts_at, version: found.version }).await?;
            }
        }
        Ok(())
    }

    async fn sync_one(&mut self, start: &SetStart) -> Result<(), CallError> {
        if self.synced.get(&start.showtime) < Some(&start.version) {
            // A refusal can be ignored: it only means that the showtime never reached its shard.
            self.context
                .cluster
                .shard_idempotent(start.showtime.group(), ShardCommand::SetStart(start.clone()))
                .await?;
            self.synced.insert(start.showtime, start.version);
        }
        Ok(())
    }
}
