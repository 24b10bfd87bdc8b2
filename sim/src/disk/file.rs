//! The contents of a simulated file: in the page cache, on the platter, and the writes in between.

use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::Rng;
use std::collections::BTreeMap;

/// Bytes that reach the platter together or not at all.
pub(super) const SECTOR_LEN: usize = 512;

/// The offset of the first frame in a segment, and the magic number that each frame starts with.
pub(super) const FRAMES_START: usize = 4096;
pub(super) const FRAME_MAGIC: [u8; 4] = 0x4c57_5356_u32.to_le_bytes();

/// A file as it is read (`cached`) and as a power cut would leave it at worst (`durable`).
#[derive(Default)]
pub(super) struct FileState {
    pub(super) cached: Vec<u8>,
    pub(super) durable: Vec<u8>,
    /// How many writes there have been.
    pub(super) writes: u64,
    /// Writes since the last sync, by number: offset and bytes.
    pub(super) unsynced: BTreeMap<u64, (usize, Vec<u8>)>,
    /// The log frames in the file: offset and length.
    pub(super) frames: BTreeMap<usize, usize>,
}

/// A file's state at one moment: the number of writes so far, and its length.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Extent {
    writes: u64,
    len: usize,
}

impl FileState {
    pub(super) fn write(&mut self, offset: usize, bytes: &[u8]) {
        let end = offset + bytes.len();
        if self.cached.len() < end {
            self.cached.resize(end, 0);
        }
        self.cached[offset..end].copy_from_slice(bytes);
        self.unsynced.insert(self.writes, (offset, bytes.to_vec()));
        self.writes += 1;
        // A write replaces all frames from its offset on. A new header makes an empty segment.
        let gone_from = if offset < FRAMES_START { 0 } else { offset };
        self.frames.split_off(&gone_from);
        if bytes.starts_with(&FRAME_MAGIC) {
            self.frames.insert(offset, bytes.len());
        }
    }

    /// The extent of all writes so far.
    pub(super) fn now(&self) -> Extent {
        Extent { writes: self.writes, len: self.cached.len() }
    }

    fn take_unsynced(&mut self, extent: Extent) -> impl Iterator<Item = (usize, Vec<u8>)> + use<> {
        let later = self.unsynced.split_off(&extent.writes);
        std::mem::replace(&mut self.unsynced, later).into_values()
    }

    /// Copies all unsynced writes up to `extent` to the platter.
    pub(super) fn settle(&mut self, extent: Extent) {
        self.durable.resize(extent.len.max(self.durable.len()), 0);
        for (offset, bytes) in self.take_unsynced(extent) {
            self.durable[offset..offset + bytes.len()].copy_from_slice(&bytes);
        }
    }

    /// Copies a random subset of the unsynced sectors up to `extent` to the platter. Returns the number of sectors
    /// lost.
    pub(super) fn settle_some(&mut self, extent: Extent, random: &mut ChaCha8Rng) -> u64 {
        let mut lost = 0;
        // The new length can be lost like any other write.
        if self.durable.len() < extent.len && random.next_u32().is_multiple_of(2) {
            self.durable.resize(extent.len, 0);
        }
        for (offset, bytes) in self.take_unsynced(extent) {
            for (at, sector) in sectors(offset, &bytes) {
                if at + sector.len() <= self.durable.len() && random.next_u32().is_multiple_of(2) {
                    self.durable[at..at + sector.len()].copy_from_slice(sector);
                } else {
                    lost += 1;
                }
            }
        }
        lost
    }
}

/// Splits a write at the sector boundaries. Returns the offset and the bytes of each part.
fn sectors(offset: usize, bytes: &[u8]) -> impl Iterator<Item = (usize, &[u8])> {
    let mut at = offset;
    let mut rest = bytes;
    std::iter::from_fn(move || {
        if rest.is_empty() {
            return None;
        }
        let len = (SECTOR_LEN - at % SECTOR_LEN).min(rest.len());
        let (sector, tail) = rest.split_at(len);
        let found = (at, sector);
        at += len;
        rest = tail;
        Some(found)
    })
}
