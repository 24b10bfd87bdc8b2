//! Reads the event log and routes each event to lanes through the deliverer.

use super::GroupSink;
use super::catch_up::catch_up;
use super::routing::{ReadBatch, route};
use crate::context::RETRY_DELAY;
use futures::StreamExt;
use std::time::Duration;
use tokio::sync::mpsc::Sender;
use tokio::time::{sleep, timeout};
use vestibule_cluster::WatchError;
use vestibule_engine::{Event, Gap, OutboxMessage, Sequence};

/// A watch that is idle for this long is restarted, because its node may be partitioned.
const WATCH_IDLE_TIMEOUT: Duration = Duration::from_secs(5);
/// The maximum number of events per batch.
const CHUNK_LEN: usize = 256;

/// Emits catch-up events for the gap, then follows the log after `acknowledged`. Returns if the next event is no longer
/// in the log.
pub(super) async fn read(target: GroupSink, gap: Option<Gap>, acknowledged: Sequence, out: Sender<ReadBatch>) {
    if let Some(gap) = gap {
        tracing::warn!(
            event = "sink_missed_events",
            group = %target.group,
            sink = target.deliverer.sink(),
            from = %gap.from,
            "sink missed events: catching up from the current order state"
        );
        while catch_up(&target, gap, &out).await.is_err() {
            sleep(RETRY_DELAY).await;
        }
    }
    let mut next = acknowledged + 1;
    while out.send(ReadBatch { through: Some(next - 1), ..ReadBatch::default() }).await.is_ok() {
        let mut chunks = target.context.cluster.watch(target.group, next).ready_chunks(CHUNK_LEN);
        while let Ok(chunk) = timeout(WATCH_IDLE_TIMEOUT, chunks.next()).await {
            let mut read = ReadBatch::default();
            let mut is_broken = chunk.is_none();
            for item in chunk.into_iter().flatten() {
                match item {
                    Ok(record) => {
                        next = record.sequence + 1;
                        read.dead_letters_changed |= matches!(&record.event, Event::DeadLettersResolved { sink } if sink == target.deliverer.sink());
                        let lanes = route(&target, &record).await.into_iter();
                        read.messages
                            .extend(lanes.map(|(lane, part)| (lane, OutboxMessage { record: record.clone(), part })));
                    }
                    Err(WatchError::TooOld(_)) => return,
                    Err(WatchError::Interrupted(_)) => is_broken = true,
                }
            }
            if out.send(ReadBatch { through: Some(next - 1), ..read }).await.is_err() {
                return;
            }
            if is_broken {
                sleep(RETRY_DELAY / 4).await;
                break;
            }
        }
    }
}
