//! Disk space: the spare segment, the ballast, and what happens when the disk is full.
//!
//! ```text
//!            free < ballast, or a file has no room: the ballast is removed
//!   roomy ───────────────────────────────────────────────────────────────▶ full
//!         ◀───────────────────────────────────────────────────────────────
//!            free ≥ 3 × ballast: the ballast and the spare are made again
//! ```
//!
//! While the disk is full, the node proposes nothing, neither for clients nor of its own. The space of the ballast is
//! for votes, for entries from other leaders, and for checkpoints, without which nothing can be purged. Normally none
//! of these needs new space, because segments are reused. The two limits are far apart, so that the ballast is not
//! removed and made again all the time.
//!
//! If checkpoints find no room, or the log grows faster than it is purged, it reaches the last segment that fits on the
//! disk. A quarter of that segment is kept for votes, and entries from other leaders are refused. Purging continues.

use super::segment::{self, SPARE_NAME};
use super::{Shared, WalConfig};
use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

/// A file that only reserves space, to be deleted when the disk is full.
pub(crate) const BALLAST_NAME: &str = "ballast";
/// How often free space is checked when it may soon run out.
const FAST_POLL_INTERVAL: Duration = Duration::from_millis(200);
/// The polling interval while free space exceeds the required amount by [`AMPLE_FREE_BYTES`].
const SLOW_POLL_INTERVAL: Duration = Duration::from_secs(2);
/// More than a fast disk can write in [`SLOW_POLL_INTERVAL`].
const AMPLE_FREE_BYTES: u64 = 16 << 30;

/// Dropped segments are kept for reuse only while free space is at least this multiple of the ballast or segment size.
const RECYCLE_SPACE_FACTOR: u64 = 32;

impl Shared {
    fn set_full(&self, is_full: bool) {
        self.full.send_if_modified(|now| std::mem::replace(now, is_full) != is_full);
    }

    /// Whether the last check found enough free space to keep unused files.
    pub(crate) fn has_ample_space(&self) -> bool {
        let WalConfig { segment_len, ballast_len, .. } = self.config;
        self.free_bytes.load(Ordering::Relaxed) >= segment_len.max(ballast_len).saturating_mul(RECYCLE_SPACE_FACTOR)
    }

    /// Records how many bytes of the current segment are left.
    pub(crate) fn set_segment_bytes_left(&self, bytes: u64) {
        self.segment_bytes_left.store(bytes, Ordering::Relaxed);
    }

    pub(crate) fn queued_bytes(&self) -> u64 {
        self.config.queue_bytes_max.saturating_sub(self.queue_space.available_permits()) as u64
    }

    /// Whether the rest of the last segment is reserved for votes. This is the case once the queued writes leave less
    /// than a quarter of it.
    pub(crate) fn is_out_of_room(&self) -> bool {
        let reserve = self.config.segment_len / 4 + self.queued_bytes();
        self.is_last_segment.load(Ordering::Relaxed) && self.segment_bytes_left.load(Ordering::Relaxed) < reserve
    }

    /// Whether the disk has space for a checkpoint of about this size. Checking first keeps the checkpoint store from
    /// hitting a full disk. The result is not cached, because a disk can fill within milliseconds.
    pub(crate) async fn has_room_for_checkpoint(&self, bytes: u64) -> io::Result<bool> {
        let ballast_len = self.config.ballast_len;
        Ok(ballast_len == 0 || self.disk.free_bytes().await? >= (ballast_len / 2).saturating_add(bytes))
    }
}

/// Deletes the ballast. From now on the disk counts as full.
pub(crate) async fn release_ballast(shared: &Shared) -> io::Result<()> {
    shared.set_full(true);
    match shared.disk.remove(BALLAST_NAME).await {
        Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
        _ => {}
    }
    shared.disk.sync_directory().await
}

async fn create_reserve_files(shared: &Shared) -> io::Result<()> {
    let WalConfig { segment_len, ballast_len, .. } = shared.config;
    if ballast_len > 0 {
        segment::ensure_file(&*shared.disk, BALLAST_NAME, ballast_len).await?;
    }
    segment::ensure_spare(&*shared.disk, segment_len).await
}

async fn has_spare(shared: &Shared) -> io::Result<bool> {
    segment::has_file(&*shared.disk, SPARE_NAME, shared.config.segment_len).await
}

fn set_last_segment(shared: &Shared, is_last: bool) {
    match (shared.is_last_segment.swap(is_last, Ordering::Relaxed), is_last) {
        (false, true) => {
            tracing::error!(event = "log_out_of_space", "the disk is full, and the log has no room for another segment")
        }
        (true, false) => tracing::info!(event = "log_space_restored", "the log has room for another segment again"),
        _ => {}
    }
}

/// When to check a disk with this many free bytes again.
fn poll_interval(free: u64, ballast_len: u64) -> Duration {
    let is_plenty = free >= ballast_len.saturating_mul(3).saturating_add(AMPLE_FREE_BYTES);
    if is_plenty { SLOW_POLL_INTERVAL } else { FAST_POLL_INTERVAL }
}

/// Checks the disk once, and makes or deletes the spare and the ballast as needed. Returns when to check again.
async fn check_disk_space(shared: &Shared) -> io::Result<Duration> {
    shared.free_bytes.store(shared.disk.free_bytes().await?, Ordering::Relaxed);
    if !shared.has_ample_space() {
        for used in segment::recycled_files(&*shared.disk).await? {
            shared.disk.remove(&used).await?;
            shared.free_bytes.store(shared.disk.free_bytes().await?, Ordering::Relaxed);
        }
    }
    let free = shared.free_bytes.load(Ordering::Relaxed);
    shared.size_bytes.store(shared.disk.size_bytes().await?, Ordering::Relaxed);
    let ballast_len = shared.config.ballast_len;
    let is_full = *shared.full.borrow();
    set_last_segment(shared, is_full && free < shared.config.segment_len && !has_spare(shared).await?);
    let pause = poll_interval(free, ballast_len);
    if is_full && free < ballast_len.saturating_mul(3) {
        return Ok(pause);
    }
    if !is_full && free < ballast_len {
        return release_ballast(shared).await.map(|()| pause);
    }
    match create_reserve_files(shared).await {
        Ok(()) => {
            shared.set_full(false);
            set_last_segment(shared, false);
            Ok(pause)
        }
        Err(error) if error.kind() == io::ErrorKind::StorageFull => release_ballast(shared).await.map(|()| pause),
        Err(error) => Err(error),
    }
}

/// Monitors free space and keeps a spare file ready, so that starting a segment is fast. A used spare is replaced
/// shortly afterwards.
pub(crate) async fn monitor_disk_space(shared: Arc<Shared>) {
    let mut stopping = shared.stopping.subscribe();
    while !*stopping.borrow() {
        let pause = match check_disk_space(&shared).await {
            Ok(pause) => pause,
            Err(error) => {
                shared.fail(&error);
                return;
            }
        };
        let taken = async {
            shared.spare_taken.notified().await;
            // Wait first: a segment that is dropped meanwhile becomes the spare at no cost.
            tokio::time::sleep(FAST_POLL_INTERVAL).await;
        };
        tokio::select! {
            () = tokio::time::sleep(pause) => {}
            () = taken => {}
            _ = stopping.changed() => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn disk_is_polled_more_often_when_space_is_low() {
        const BALLAST: u64 = 32 << 20;
        assert_eq!(poll_interval(0, BALLAST), FAST_POLL_INTERVAL);
        assert_eq!(poll_interval(3 * BALLAST, BALLAST), FAST_POLL_INTERVAL);
        assert_eq!(poll_interval(8 << 30, BALLAST), FAST_POLL_INTERVAL, "a fast disk can fill 8 GiB in seconds");
        assert_eq!(poll_interval(100 << 30, BALLAST), SLOW_POLL_INTERVAL);
        assert_eq!(poll_interval(u64::MAX, BALLAST), SLOW_POLL_INTERVAL);
    }
}
