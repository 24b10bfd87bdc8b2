//! The state of one group, streamed from its leader.

use crate::ids::LogPosition;
use crate::row_digest::RowDigest;
use std::time::Duration;
use vestibule_engine::{GroupId, Row};
use vestibule_proto::v1;

/// The timeout for a backup to start, and for each subsequent chunk.
pub(crate) const BACKUP_TIMEOUT: Duration = Duration::from_secs(60);

/// The state of one group, streamed from a node.
pub struct GroupBackup {
    /// The last entry that the rows include.
    pub last: Option<LogPosition>,
    stream: tonic::Streaming<v1::SnapshotChunk>,
    /// The next rows, received and not returned yet.
    chunk: Option<v1::SnapshotChunk>,
    received: RowDigest,
}

impl GroupBackup {
    pub(crate) async fn open(
        group: GroupId,
        mut stream: tonic::Streaming<v1::SnapshotChunk>,
    ) -> Result<Self, tonic::Status> {
        let malformed = |what: &str| tonic::Status::internal(format!("a backup of {group} {what}"));
        let mut chunk = next_chunk(&mut stream).await?;
        let header = chunk.header.take().ok_or_else(|| malformed("has no header"))?;
        if header.group != group.0 {
            return Err(malformed("contains a different group"));
        }
        let position = |last: v1::LogId| {
            let leader = last.leader.ok_or_else(|| malformed("has no leader in its log position"))?;
            Ok::<_, tonic::Status>(LogPosition { term: leader.term, node: leader.node, index: last.index })
        };
        let last = header.last.map(position).transpose()?;
        Ok(Self { last, stream, chunk: Some(chunk), received: RowDigest::default() })
    }

    /// The next rows; `None` after the last.
    pub async fn rows(&mut self) -> Result<Option<Vec<Row>>, tonic::Status> {
        let Some(chunk) = self.chunk.take() else { return Ok(None) };
        let rows = chunk.rows.into_iter().map(|row| Row { key: row.key.into(), value: row.value.into() });
        let rows: Vec<Row> = rows.inspect(|row| self.received.add_row(row)).collect();
        match chunk.row_count {
            None => self.chunk = Some(next_chunk(&mut self.stream).await?),
            Some(row_count) => self.received.check(row_count, chunk.digest.as_deref())?,
        }
        Ok(Some(rows))
    }
}

async fn next_chunk(stream: &mut tonic::Streaming<v1::SnapshotChunk>) -> Result<v1::SnapshotChunk, tonic::Status> {
    match tokio::time::timeout(BACKUP_TIMEOUT, stream.message()).await {
        Ok(Ok(Some(chunk))) => Ok(chunk),
        Ok(Ok(None)) => Err(tonic::Status::unavailable("the node ended the backup too early")),
        Ok(Err(status)) => Err(status),
        Err(_) => Err(tonic::Status::deadline_exceeded("timed out waiting for the next backup chunk")),
    }
}
