//! The torn-tail marker: records that the log's last frame was truncated, so its content may be lost. See
//! [`crate::host::vote_recovery`].
//!
//! An incomplete last frame is either a torn write or a durable frame that was corrupted later, and the two are
//! indistinguishable. So the marker is made durable before the frame is truncated. It is stored in an unused sector of
//! the manifest, because a full disk may have no room for another file.

use super::manifest::{MANIFEST_NAME, TORN_TAIL_AT, TORN_TAIL_LEN, TORN_TAIL_MAGIC};
use super::peer_positions::PEER_POSITIONS_FILE;
use super::stamp::{self, Owner};
use super::{Shared, Wal};
use crate::seams::{Disk, DiskFile};
use std::io;
use std::sync::Arc;

/// Durably records that this frame is being truncated.
pub(super) async fn write_marker(manifest: &dyn DiskFile, owner: Owner, frame: u64) -> io::Result<()> {
    manifest.write_at(TORN_TAIL_AT, &stamp::encode(TORN_TAIL_MAGIC, owner, &[frame])).await?;
    manifest.sync_data().await
}

/// Force-accepts a stopped node's log: removes the torn-tail marker and the record of the peers' log positions. Both
/// guard against lost votes and entries, so the caller takes that risk.
pub async fn accept(disk: &dyn Disk) -> io::Result<()> {
    clear_marker(disk).await?;
    match disk.remove(PEER_POSITIONS_FILE).await {
        Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
        _ => {}
    }
    disk.sync_directory().await
}

async fn clear_marker(disk: &dyn Disk) -> io::Result<()> {
    let manifest = disk.open(MANIFEST_NAME).await?;
    manifest.write_at(TORN_TAIL_AT, &[0; TORN_TAIL_LEN]).await?;
    manifest.sync_data().await
}

/// Removes the marker once all groups have recovered, unless the log is closed first.
pub(super) async fn clear_marker_when_recovered(shared: Arc<Shared>) {
    let mut is_cut = shared.has_torn_tail.subscribe();
    let mut stopping = shared.stopping.subscribe();
    let is_settled = async { is_cut.wait_for(|is_cut| !is_cut).await.is_ok() };
    let is_stopped = async { stopping.wait_for(|stopping| *stopping).await.is_err() };
    let is_settled = tokio::select! {
        is_settled = is_settled => is_settled,
        _ = is_stopped => false,
    };
    if is_settled && let Err(error) = clear_marker(&*shared.disk).await {
        shared.fail(&error);
    }
}

impl Wal {
    /// Whether the log tail was truncated and the node has not recovered yet.
    pub(crate) fn has_torn_tail(&self) -> bool {
        *self.shared.has_torn_tail.borrow()
    }

    /// Records that all groups have recovered from the truncation.
    pub(crate) fn mark_recovered(&self) {
        self.shared.has_torn_tail.send_replace(false);
    }
}
