//! The settings of the write-ahead log.

use super::segment;

/// Size limits of the write-ahead log.
#[derive(Debug, Clone)]
pub struct WalConfig {
    /// Bytes of a segment file. Bounds the largest entry, see [`WalConfig::entry_len_max`].
    pub segment_len: u64,
    /// The size of the in-memory cache of written entries, in bytes, shared by all groups.
    pub resident_bytes_max: usize,
    /// The maximum number of bytes that may wait for the syncer. Beyond that, callers wait.
    pub queue_bytes_max: usize,
    /// No more writes are added to a frame once it reaches this size.
    pub frame_bytes_max: usize,
    /// The size of the ballast file, which is deleted to free space when the disk is full; 0 disables it. The disk
    /// counts as full when free space drops below this size, and recovers at three times this size.
    pub ballast_len: u64,
}

impl Default for WalConfig {
    fn default() -> Self {
        Self {
            // An idle node has two segments and the ballast: 64 MiB. The largest entry is then 8 MiB; a venue of
            // 100,000 seats needs 3 MiB. Starting a segment costs four syncs, about 2 ms here: 1 % of the time when
            // writing 100 MB/s.
            segment_len: 16 << 20,
            resident_bytes_max: 64 << 20,
            queue_bytes_max: 64 << 20,
            frame_bytes_max: 4 << 20,
            ballast_len: 32 << 20,
        }
    }
}

impl WalConfig {
    /// The largest entry that the log accepts, in bytes: half a segment.
    pub(crate) fn entry_len_max(&self) -> usize {
        usize::try_from(self.segment_len / 2).unwrap_or(usize::MAX)
    }

    /// The size at which a frame accepts no more records. The largest entry fits into one frame.
    pub(super) fn frame_len_max(&self) -> u64 {
        let segment_room = self.segment_len - segment::SEGMENT_HEADER_LEN;
        segment_room / 2 + (self.frame_bytes_max as u64).min(segment_room / 4)
    }
}
