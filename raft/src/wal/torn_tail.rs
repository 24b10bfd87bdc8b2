//! The torn-tail marker: records that the log's last frame was truncated, so its content may be lost. See
//! [`crate::host::vote_recovery`].
//!
//! An incomplete last frame is either a torn write or a durable frame that was corrupted later, and the two are
//! indistinguishable. So the marker is made durable before the frame is truncated. It is stored in an unused sector of
//! the manifest, because a full disk may have no room for another file.

use super::manifest::{MANIFEST_NAME, SLOT_LEN};
use super::peer_positions::SEEN_NAME;
use super::stamp::{self, BadStamp, Owner};
use super::{Shared, Wal};
use crate::seams::{Disk, DiskFile};
use std::io;
use std::sync::Arc;

const MAGIC: [u8; 8] = *b"VSTBWCUT";
/// In the page of the first slot, after the slot itself.
const AT: u64 = SLOT_LEN / 2;
const LEN: usize = 512;

/// The number of the frame that was cut off, if these bytes of a manifest have the mark. A damaged mark counts too.
pub(super) fn find(manifest: &[u8], owner: Owner) -> Option<u64> {
    let sector = manifest.get(AT as usize..AT as usize + LEN)?;
    match stamp::decode(MAGIC, owner, sector) {
        Ok([frame]) => Some(frame),
        Err(BadStamp::Blank) => None,
        Err(_) => Some(0),
    }
}

/// Marks durably that this frame is cut off.
pub(super) async fn mark(manifest: &dyn DiskFile, owner: Owner, frame: u64) -> io::Result<()> {
    manifest.write_at(AT, &stamp::encode(MAGIC, owner, &[frame])).await?;
    manifest.sync_data().await
}

/// Force-accepts a stopped node's log: removes the torn-tail marker and the record of the peers' log positions. Both
/// guard against lost votes and entries, so the caller takes that risk.
pub async fn accept(disk: &dyn Disk) -> io::Result<()> {
    clear(disk).await?;
    match disk.remove(SEEN_NAME).await {
        Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
        _ => {}
    }
    disk.sync_directory().await
}

/// Removes the mark.
async fn clear(disk: &dyn Disk) -> io::Result<()> {
    let manifest = disk.open(MANIFEST_NAME).await?;
    manifest.write_at(AT, &[0; LEN]).await?;
    manifest.sync_data().await
}

/// Removes the marker once all groups have recovered, unless the log is closed first.
pub(super) async fn keep(shared: Arc<Shared>) {
    let (mut is_cut, mut stopping) = (shared.is_cut.subscribe(), shared.stopping.subscribe());
    let is_settled = async { is_cut.wait_for(|is_cut| !is_cut).await.is_ok() };
    let is_stopped = async { stopping.wait_for(|stopping| *stopping).await.is_err() };
    let is_settled = tokio::select! {
        is_settled = is_settled => is_settled,
        _ = is_stopped => false,
    };
    if is_settled && let Err(error) = clear(&*shared.disk).await {
        shared.fail(&error);
    }
}

impl Wal {
    /// Whether the log tail was truncated and the node has not recovered yet.
    pub(crate) fn is_cut(&self) -> bool {
        *self.shared.is_cut.borrow()
    }

    /// Records that all groups have recovered from the truncation.
    pub(crate) fn note_settled(&self) {
        self.shared.is_cut.send_replace(false);
    }
}
