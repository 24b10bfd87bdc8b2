//! Checkpoints that are read page by page, to be sent to other nodes or as backups.

use super::meta::META_KEY;
use super::{CheckpointMeta, Checkpoints};
use futures::FutureExt;
use std::io;
use std::sync::Arc;
use vestibule_engine::{GroupId, Row};

/// A reader of a checkpoint. The checkpoint is pinned until the reader is dropped.
pub struct Reading {
    checkpoints: Checkpoints,
    group: GroupId,
    meta: CheckpointMeta,
    cursor: Cursor,
}

/// A checkpoint that does not change while the pin exists.
pub(super) struct Pinned {
    pub(super) meta: CheckpointMeta,
    pub(super) pin: Arc<()>,
}

/// How far a checkpoint has been read.
#[derive(Clone)]
pub(super) struct Cursor {
    pub(super) pin: Arc<()>,
    pub(super) after: Vec<u8>,
    /// The rows read so far. At the end they must match the meta row.
    pub(super) found: CheckpointMeta,
}

impl Reading {
    pub(super) fn new(checkpoints: Checkpoints, group: GroupId, Pinned { meta, pin }: Pinned) -> Self {
        let cursor = Cursor { pin, after: META_KEY.to_vec(), found: meta.without_rows() };
        Self { checkpoints, group, meta, cursor }
    }

    /// The checkpoint that is being read.
    pub fn meta(&self) -> &CheckpointMeta {
        &self.meta
    }

    /// Waits until the node may send `bytes` more.
    pub(crate) async fn throttle(&self, bytes: usize) {
        self.checkpoints.throttle.acquire(bytes).await;
    }

    /// Returns the next rows, or none at the end. `InvalidData` means that the checkpoint is corrupt. An invalid row is
    /// detected immediately; missing or stale rows only at the end.
    pub async fn next_page(&mut self) -> io::Result<Vec<Row>> {
        let group = self.group;
        let cursor = self.cursor.clone();
        let (rows, cursor) =
            self.checkpoints.run_store_job(move |checkpointer| checkpointer.read_page(group, cursor).boxed()).await?;
        self.cursor = cursor;
        Ok(rows)
    }
}
