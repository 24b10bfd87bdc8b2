//! Tells shards when their showtimes begin. The directory decides that, and a shard needs it for reminders and moves.
//!
//! Every relay does it, without a lease: a shard ignores what it knows already.

use crate::context::{Context, PAUSE};
use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{sleep, timeout};
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    DirectoryAnswer, DirectoryQuery, Event, GroupId, Sequence, SetStart, ShardCommand, ShowtimeId, Timestamp,
};

/// How often all showtimes are looked at. Changes are heard at once, but a watch can hang.
const LOOK_AGAIN: Duration = Duration::from_secs(5 * 60);
/// The same while a group has not answered.
const TRY_AGAIN: Duration = Duration::from_secs(5);
/// Showtimes that have begun so long ago are still told: the contacts of their lines have to end.
const PAST: u64 = 30 * 24 * 60 * 60 * 1_000;

struct Teller {
    context: Arc<Context>,
    /// The versions that shards have.
    told: BTreeMap<ShowtimeId, u64>,
    /// The groups that gave no answer in this look.
    silent: BTreeSet<GroupId>,
}

/// Never ends.
pub(crate) async fn tell_starts(context: Arc<Context>) {
    let mut teller = Teller { context, told: BTreeMap::new(), silent: BTreeSet::new() };
    loop {
        if let Ok(sequence) = teller.tell_all().await {
            let patience = if teller.silent.is_empty() { LOOK_AGAIN } else { TRY_AGAIN };
            // Whatever ends it, all are looked at next.
            let _ = timeout(patience, teller.follow(sequence)).await;
        }
        sleep(PAUSE).await;
    }
}

impl Teller {
    /// Gives the last event of the directory when it began.
    async fn tell_all(&mut self) -> Result<Sequence, CallError> {
        let from = Timestamp(self.context.clock.now().0.saturating_sub(PAST));
        let (mut after, mut first, mut current) = (None, None, BTreeMap::new());
        self.silent.clear();
        loop {
            let page = self.context.cluster.starts(from, after).await?;
            let sequence = *first.get_or_insert(page.sequence);
            for start in page.starts {
                // One group that is dead must not keep the others from hearing.
                let group = start.showtime.group();
                if !self.silent.contains(&group) && self.tell(&start).await.is_err() {
                    self.silent.insert(group);
                }
                current.extend(self.told.get_key_value(&start.showtime));
            }
            after = page.next;
            if after.is_none() {
                self.told = current;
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
            let answer = cluster.ask_directory(&DirectoryQuery::Showtime(showtime), Consistency::Linearizable).await?;
            if let DirectoryAnswer::Showtime(Some(found)) = answer {
                self.tell(&SetStart { showtime, starts_at: found.starts_at, version: found.version }).await?;
            }
        }
        Ok(())
    }

    async fn tell(&mut self, start: &SetStart) -> Result<(), CallError> {
        if self.told.get(&start.showtime) < Some(&start.version) {
            // It is refused only for a showtime that never reached its group, and then there is nothing to tell.
            self.context.cluster.tell_shard(start.showtime.group(), ShardCommand::SetStart(start.clone())).await?;
            self.told.insert(start.showtime, start.version);
        }
        Ok(())
    }
}
