//! The mark that the end of the log was cut off, so that the node may have forgotten what it held: see
//! [`crate::host::unsettled`].
//!
//! An incomplete last frame was either being written when the power failed, or was durable and is damaged now. Nothing
//! tells which. So the mark is written durably before the frame is cut off. It stands in a sector of the manifest that
//! neither slot uses, because a full disk may have no room for another file.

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

/// Accepts the log of a stopped node as it is: removes the mark that its end was cut off, and the record of how far
/// other nodes' logs had got. Both protect against votes and entries that this node has forgotten. The caller takes
/// that risk.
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

/// Removes the mark once nothing is unsettled any more, unless the log is closed before.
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
    /// Whether the end of the log was cut off, and what it may have held is not settled yet.
    pub(crate) fn is_cut(&self) -> bool {
        *self.shared.is_cut.borrow()
    }

    /// Everything that the part cut off may have held is settled.
    pub(crate) fn note_settled(&self) {
        self.shared.is_cut.send_replace(false);
    }
}
