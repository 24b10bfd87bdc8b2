//! Checkpoints sent between nodes: a header, pages of rows, and at the end the number of rows and their digest.

use crate::checkpoint::{CheckpointMeta, Checkpoints, Reading, Receiving};
use crate::peers::convert;
use crate::types::{LogId, SnapshotMeta, Vote};
use futures::{Stream, StreamExt};
use std::io;
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::Instant;
use tonic::Status;
use vestibule_engine::{GroupId, Row};
use vestibule_proto::v1;

/// How long a sender and a receiver may wait for each other.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);
/// The minimum throughput of a receiver after its first [`IDLE_TIMEOUT`], in bytes per second. During a transfer the
/// sender's checkpoint is pinned, so its log grows.
const BYTES_PER_SECOND_MIN: u64 = 256 << 10;

/// The header of a snapshot.
pub(crate) fn header(group: GroupId, vote: Option<&Vote>, meta: &CheckpointMeta) -> v1::SnapshotHeader {
    v1::SnapshotHeader {
        group: group.0,
        vote: vote.map(convert::vote_to_proto),
        last: meta.last.as_ref().map(convert::log_id_to_proto),
        membership: convert::membership_to_proto(&meta.membership),
    }
}

/// Sends a checkpoint page by page, no faster than the node's limit. Only a few pages are in memory at a time.
#[tracing::instrument(level = "debug", skip_all, fields(group = header.group))]
pub(crate) async fn send(
    mut reading: Reading,
    header: v1::SnapshotHeader,
    chunks: &mpsc::Sender<v1::SnapshotChunk>,
) -> Result<(), Status> {
    let mut header = Some(header);
    let mut taken_bytes = 0;
    let mut waited = Duration::ZERO;
    loop {
        let rows = reading.next_page().await.map_err(|error| Status::internal(error.to_string()))?;
        let is_last = rows.is_empty();
        let bytes: usize = rows.iter().map(|row| row.key.len() + row.value.len()).sum();
        reading.throttle(bytes).await;
        let rows = rows.into_iter().map(|row| v1::Row { key: row.key.into(), value: row.value.into() });
        let row_count = is_last.then_some(reading.meta().row_count);
        let digest = is_last.then(|| reading.meta().rows().bytes().to_vec().into());
        let chunk = v1::SnapshotChunk { header: header.take(), rows: rows.collect(), row_count, digest };
        // Time spent on reading and rate limiting does not count against the receiver.
        let begun = Instant::now();
        let timeout = (IDLE_TIMEOUT + Duration::from_secs(taken_bytes / BYTES_PER_SECOND_MIN)).saturating_sub(waited);
        match tokio::time::timeout(timeout.min(IDLE_TIMEOUT), chunks.send(chunk)).await {
            Ok(Ok(())) => {}
            Ok(Err(_)) => return Err(Status::unavailable("the receiver of the snapshot disconnected")),
            Err(_) => {
                let reason = format!(
                    "the receiver of the snapshot is too slow: {taken_bytes} bytes in {:?}, below the minimum of \
                     {BYTES_PER_SECOND_MIN} per second",
                    waited + begun.elapsed()
                );
                return Err(Status::deadline_exceeded(reason));
            }
        }
        waited += begun.elapsed();
        taken_bytes += bytes as u64;
        if is_last {
            return Ok(());
        }
    }
}

/// A snapshot that was received completely.
pub(crate) struct ReceivedSnapshot {
    pub(crate) group: GroupId,
    pub(crate) vote: Option<Vote>,
    pub(crate) meta: SnapshotMeta,
    pub(crate) receiving: Receiving,
}

/// Receives a checkpoint into the group's unused slot. Before anything is written, `is_wanted` can reject the
/// checkpoint based on its group and last entry.
#[tracing::instrument(level = "debug", skip_all)]
pub(crate) async fn receive(
    checkpoints: &Checkpoints,
    mut chunks: impl Stream<Item = Result<v1::SnapshotChunk, Status>> + Unpin,
    is_wanted: impl FnOnce(GroupId, Option<LogId>) -> Result<(), Status>,
) -> Result<ReceivedSnapshot, Status> {
    // Report every error as unavailable: a failed store stops the node anyway, and a full disk may recover.
    let failed = |error: io::Error| Status::unavailable(error.to_string());
    let mut chunk = next_chunk(&mut chunks).await?;
    let header = chunk.header.take().ok_or_else(|| Status::invalid_argument("the snapshot has no header"))?;
    let group = GroupId(header.group);
    let last_log_id = header.last.map(convert::log_id_from_proto).transpose()?;
    is_wanted(group, last_log_id)?;
    let vote = header.vote.map(|vote| convert::vote_from_proto(Some(vote))).transpose()?;
    let meta = SnapshotMeta { last_log_id, last_membership: convert::membership_from_proto(&header.membership)? };
    let mut receiving = checkpoints.begin_receive(group).await.map_err(failed)?;
    loop {
        let row_count = chunk.row_count;
        let digest = chunk.digest;
        let rows = chunk.rows.into_iter().map(|row| Row { key: row.key.into(), value: row.value.into() }).collect();
        receiving = checkpoints.put_page(receiving, rows).await.map_err(failed)?;
        if let Some(row_count) = row_count {
            receiving.meta().rows().check(row_count, digest.as_deref())?;
            let receiving = checkpoints.finish_receive(receiving).await.map_err(failed)?;
            return Ok(ReceivedSnapshot { group, vote, meta, receiving });
        }
        chunk = next_chunk(&mut chunks).await?;
    }
}

async fn next_chunk(
    chunks: &mut (impl Stream<Item = Result<v1::SnapshotChunk, Status>> + Unpin),
) -> Result<v1::SnapshotChunk, Status> {
    match tokio::time::timeout(IDLE_TIMEOUT, chunks.next()).await {
        Ok(Some(chunk)) => chunk,
        Ok(None) => Err(Status::invalid_argument("the snapshot is cut short")),
        Err(_) => Err(Status::deadline_exceeded("the sender of the snapshot stopped sending")),
    }
}
