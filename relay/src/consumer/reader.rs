//! Reads the log, and asks the courier where each event goes.

use super::Post;
use super::catch_up::catch_up;
use crate::context::PAUSE;
use futures::StreamExt;
use std::time::Duration;
use tokio::sync::mpsc::Sender;
use tokio::time::{sleep, timeout};
use vestibule_cluster::WatchError;
use vestibule_engine::{Event, EventRecord, Gap, Lane, Parcel, Sequence};

/// A watch that is silent for so long is begun anew: its node may be cut off.
const SILENCE_MAX: Duration = Duration::from_secs(5);
/// The most events that are handed on together.
const CHUNK_LEN: usize = 256;

/// What the reader has found.
#[derive(Default)]
pub(super) struct Read {
    pub(super) parcels: Vec<(Lane, Parcel)>,
    /// The last event that was looked at; `None` for what stands for a gap.
    pub(super) through: Option<Sequence>,
    /// Whether somebody has changed the parked lanes.
    pub(super) is_mended: bool,
}

/// Reads what stands for the gap, and then the events after `acknowledged`. It ends when those are gone from the log.
pub(super) async fn read(post: Post, gap: Option<Gap>, acknowledged: Sequence, out: Sender<Read>) {
    if let Some(gap) = gap {
        tracing::warn!(group = %post.group, sink = post.courier.sink(), from = %gap.from, "a sink has missed events: it gets the state of the orders instead");
        while catch_up(&post, gap, &out).await.is_err() {
            sleep(PAUSE).await;
        }
    }
    let mut next = acknowledged + 1;
    while out.send(Read { through: Some(next - 1), ..Read::default() }).await.is_ok() {
        let mut chunks = post.context.cluster.watch(post.group, next).ready_chunks(CHUNK_LEN);
        while let Ok(chunk) = timeout(SILENCE_MAX, chunks.next()).await {
            let (mut read, mut is_broken) = (Read::default(), chunk.is_none());
            for item in chunk.into_iter().flatten() {
                match item {
                    Ok(record) => {
                        next = record.sequence + 1;
                        read.is_mended |=
                            matches!(&record.event, Event::LanesMended { sink } if sink == post.courier.sink());
                        let lanes = route(&post, &record).await.into_iter();
                        read.parcels.extend(lanes.map(|(lane, part)| (lane, Parcel { record: record.clone(), part })));
                    }
                    Err(WatchError::TooOld(_)) => return,
                    Err(WatchError::Interrupted(_)) => is_broken = true,
                }
            }
            if out.send(Read { through: Some(next - 1), ..read }).await.is_err() {
                return;
            }
            if is_broken {
                sleep(PAUSE / 4).await;
                break;
            }
        }
    }
}

/// No event is passed over, so this asks until the courier knows.
pub(super) async fn route(post: &Post, record: &EventRecord) -> Vec<(Lane, u64)> {
    loop {
        match post.courier.route(record).await {
            Ok(lanes) => return lanes,
            Err(error) => tracing::debug!(group = %post.group, %error, "it is not known yet where an event goes"),
        }
        sleep(PAUSE).await;
    }
}
