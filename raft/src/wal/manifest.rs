//! The manifest: the list of the log's segments.
//!
//! A log without its first or last segments looks complete, because the other segments do not show that they existed.
//! So a small file names the first and the last segment, and a frame up to which the log was synced. It has two slots,
//! written in turn and each in its own sector, so that one is always valid. Each slot is followed by the
//! [run history](super::run_history).
//!
//! ```text
//! begin segment n   file n made, with header, durable ─▶ manifest says n ─▶ first frame of n
//! drop segment k    purge durable ─▶ manifest says k + 1 ─▶ file k removed
//! ```
//!
//! So a crash between two steps leaves at most one extra segment at the end, without a frame in it, or some extra ones
//! at the beginning. They are removed on opening. A crash never leaves a segment missing.

use super::error::OpenError;
use super::run_history::{RUN_HISTORY_LEN, RunHistory};
use super::stamp::{self, BadStamp, Owner};
use crate::seams::{Disk, DiskFile};
use std::io;
use std::sync::Arc;

pub(crate) const MANIFEST_NAME: &str = "manifest";
const DRAFT_NAME: &str = "manifest.draft";
const MAGIC: [u8; 8] = *b"VSTBWALM";
const WORDS: usize = 4;
/// A slot has a page of its own.
pub(super) const SLOT_LEN: u64 = 4096;
/// The offset of the run history from the start of its slot.
const RUN_HISTORY_AT: u64 = stamp::stamp_len(WORDS) as u64;
const _: () = assert!(RUN_HISTORY_AT as usize + RUN_HISTORY_LEN <= 512, "a slot and its history share a sector");
/// Length of the file.
pub(crate) const MANIFEST_LEN: u64 = 2 * SLOT_LEN;
pub(super) const TORN_TAIL_MAGIC: [u8; 8] = *b"VSTBWCUT";
/// The torn-tail marker's offset: in the page of the first slot, after the slot itself.
pub(super) const TORN_TAIL_AT: u64 = SLOT_LEN / 2;
pub(super) const TORN_TAIL_LEN: usize = 512;

/// The content of the manifest.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Extent {
    /// The first segment.
    pub(crate) oldest: u64,
    /// The last segment; `oldest - 1` if there is none.
    pub(crate) newest: u64,
    /// All frames with lower numbers were synced.
    pub(crate) synced: u64,
}

impl Extent {
    const EMPTY: Self = Self { oldest: 1, newest: 0, synced: 1 };
}

/// The open manifest of a log.
pub(crate) struct Manifest {
    pub(super) file: Arc<dyn DiskFile>,
    owner: Owner,
    generation: u64,
    pub(crate) extent: Extent,
    /// The frame that was truncated, if any: see [`super::torn_tail`].
    pub(super) torn_frame: Option<u64>,
    /// Stored with every new extent.
    pub(super) runs: RunHistory,
}

/// Both slots of the file, valid or not.
pub(crate) struct Slots(pub(crate) [Result<(u64, Extent), BadStamp>; 2]);

impl Slots {
    pub(crate) fn decode(bytes: &[u8], owner: Owner) -> Self {
        let slot = |at: u64| {
            let bytes = bytes.get(usize::try_from(at * SLOT_LEN).unwrap_or(usize::MAX)..).unwrap_or_default();
            let [generation, oldest, newest, synced] = stamp::decode::<WORDS>(MAGIC, owner, bytes)?;
            Ok((generation, Extent { oldest, newest, synced }))
        };
        Self([slot(0), slot(1)])
    }

    /// The newer valid slot. An invalid second slot is either a torn write or the older one. Any information that only
    /// it held is also in the segments, which are checked anyway.
    pub(crate) fn newest(&self) -> Result<(u64, Extent), BadStamp> {
        match (self.0[0], self.0[1]) {
            (Ok(first), Ok(second)) => Ok(if first.0 > second.0 { first } else { second }),
            // Report another owner or format before damage: such a slot is intact.
            (Err(foreign @ (BadStamp::Foreign(_) | BadStamp::OtherFormat(_))), _)
            | (_, Err(foreign @ (BadStamp::Foreign(_) | BadStamp::OtherFormat(_)))) => Err(foreign),
            (Ok(good), Err(_)) | (Err(_), Ok(good)) => Ok(good),
            (Err(bad), Err(_)) => Err(bad),
        }
    }
}

/// The number of the truncated frame, if the manifest contains a torn-tail marker. A corrupt marker counts too.
pub(super) fn find_torn_tail(manifest: &[u8], owner: Owner) -> Option<u64> {
    let sector = manifest.get(TORN_TAIL_AT as usize..TORN_TAIL_AT as usize + TORN_TAIL_LEN)?;
    match stamp::decode(TORN_TAIL_MAGIC, owner, sector) {
        Ok([frame]) => Some(frame),
        Err(BadStamp::Blank) => None,
        Err(_) => Some(0),
    }
}

/// The run history that was written with the slot of this generation. Empty if an older version wrote that slot.
pub(super) fn read_run_history(manifest: &[u8], owner: Owner, generation: u64) -> Result<RunHistory, BadStamp> {
    let at = usize::try_from(generation % 2 * SLOT_LEN + RUN_HISTORY_AT).unwrap_or(usize::MAX);
    RunHistory::decode(manifest.get(at..).unwrap_or_default(), owner, generation)
}

impl Manifest {
    /// Creates the manifest of an empty log.
    pub(crate) async fn create(disk: &dyn Disk, owner: Owner) -> io::Result<Self> {
        if disk.list().await?.iter().any(|name| name == DRAFT_NAME) {
            disk.remove(DRAFT_NAME).await?;
        }
        let file = disk.create(DRAFT_NAME, MANIFEST_LEN).await?;
        let mut manifest =
            Self { file, owner, generation: 0, extent: Extent::EMPTY, torn_frame: None, runs: RunHistory::default() };
        manifest.set(Extent::EMPTY).await?;
        manifest.set(Extent::EMPTY).await?;
        disk.rename(DRAFT_NAME, MANIFEST_NAME).await?;
        disk.sync_directory().await?;
        Ok(manifest)
    }

    pub(crate) async fn open(disk: &dyn Disk, owner: Owner) -> Result<Self, OpenError> {
        let file = disk.open(MANIFEST_NAME).await.map_err(OpenError::Io)?;
        let len = file.size().await.map_err(OpenError::Io)?.min(MANIFEST_LEN);
        let bytes = file.read_at(0, usize::try_from(len).unwrap_or(usize::MAX)).await.map_err(OpenError::Io)?;
        let slots = Slots::decode(&bytes, owner);
        for (slot, found) in slots.0.iter().enumerate() {
            if found.and_then(|(generation, _)| read_run_history(&bytes, owner, generation)).is_err() {
                tracing::warn!(
                    event = "manifest_slot_damaged",
                    slot,
                    "a slot of the log's manifest is damaged; using the other slot if it is valid"
                );
            }
        }
        let (generation, extent) = slots
            .newest()
            .map_err(|bad| OpenError::from_bad_header(bad, MANIFEST_NAME, owner, "neither of its slots is valid"))?;
        // A damaged slot may have been the newer one, with a run that the other slot's history lacks.
        let runs = slots.0.iter().all(Result::is_ok).then(|| read_run_history(&bytes, owner, generation).ok());
        let runs = runs.flatten().unwrap_or_else(|| {
            tracing::warn!(
                event = "run_history_lost",
                "the history of this node's runs is lost: the manifest is damaged"
            );
            RunHistory::default()
        });
        Ok(Self { file, owner, generation, extent, torn_frame: find_torn_tail(&bytes, owner), runs })
    }

    /// Writes a new extent. Returns once it is durable.
    pub(crate) async fn set(&mut self, extent: Extent) -> io::Result<()> {
        let generation = self.generation + 1;
        let words = [generation, extent.oldest, extent.newest, extent.synced];
        let slot = [stamp::encode(MAGIC, self.owner, &words), self.runs.encode(self.owner, generation)].concat();
        self.file.write_at(generation % 2 * SLOT_LEN, &slot).await?;
        self.file.sync_data().await?;
        self.generation = generation;
        self.extent = extent;
        Ok(())
    }
}
