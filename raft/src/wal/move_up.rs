//! Copies entries that cannot be purged to the end of the log, so that the segments before can be dropped.
//!
//! Segments are dropped in order, so a group that cannot purge keeps everything that other groups wrote after its
//! entries. One frame deletes the group's entries and appends them all again. After a crash that frame is either
//! complete or cut off, and the old segments are dropped only once it is on disk.

use super::group_log::{EntryLookup, RecordLocation};
use super::record::{self, EntryBody, FRAME_HEADER_LEN, RecordBody};
use super::{ColdReader, PendingWrite, Wal, WalGroup, flush_callback, lock, wait_flushed};
use crate::wal::LogPosition;
use std::io;

/// The result of [`WalGroup::move_up`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MovedUp {
    /// The entries are at the end of the log.
    Done,
    /// The disk is full, or the group's log has changed meanwhile.
    NotNow,
    /// The entries do not fit into one frame, so they stay where they are.
    TooLong,
}

impl Wal {
    /// Whether more than half of the log on disk is obsolete. Relocation is worthwhile only then; otherwise the same
    /// entries would be copied repeatedly.
    pub(crate) fn is_mostly_purged(&self) -> bool {
        let groups: Vec<_> = lock(&self.shared.groups).values().cloned().collect();
        let needed: u64 = groups.iter().map(|log| lock(log).bytes_on_disk()).sum();
        let segments = lock(&self.shared.segments).len() as u64;
        needed < segments.saturating_mul(self.shared.config.segment_len) / 2
    }
}

impl WalGroup {
    /// Copies all entries of the group to the end of the log. Returns once they are on disk there.
    pub async fn move_up(&self) -> io::Result<MovedUp> {
        let config = &self.shared.config;
        let frame_len_max = usize::try_from(config.frame_len_max()).unwrap_or(usize::MAX);
        let last = self.last();
        if lock(&self.log).bytes_on_disk() > config.frame_len_max() {
            return Ok(MovedUp::TooLong);
        }
        let entries = self.read(0, u64::MAX, frame_len_max).await?;
        let Some((read, _)) = entries.last() else { return Ok(MovedUp::NotNow) };
        let entries_len: usize = entries.iter().map(|(_, body)| record::record_len(body.bytes().len())).sum();
        let bytes = record::record_len(1) + entries_len;
        if FRAME_HEADER_LEN + bytes > frame_len_max || last.is_some_and(|last| last.index > read.index) {
            return Ok(MovedUp::TooLong);
        }
        let want = u32::try_from(bytes.min(config.queue_bytes_max)).unwrap_or(u32::MAX);
        let space = self.shared.queue_space.clone().acquire_many_owned(want).await.map_err(io::Error::other)?;
        let flushed = {
            let log = lock(&self.log);
            // The space left on a full disk is reserved for votes.
            if !log.contains_exactly(&entries) || *self.shared.full.borrow() {
                return Ok(MovedUp::NotNow);
            }
            self.shared.check_open()?;
            let entries = entries.into_iter().map(|(position, body)| RecordBody::Entry(position, body));
            let bodies = [RecordBody::Truncate(log.purged)].into_iter().chain(entries).collect();
            let (on_flushed, flushed) = flush_callback();
            let group = self.group;
            let on_flushed = Some(on_flushed);
            let space = Some(space);
            self.enqueue(PendingWrite { group, bodies, bytes, is_atomic: true, on_flushed, space })?;
            flushed
        };
        wait_flushed(flushed).await.map(|()| MovedUp::Done)
    }

    /// Reads an entry that was relocated after being looked up at `location`. `None` if the entry was not relocated.
    pub(super) async fn read_relocated(
        &self,
        reader: Option<&ColdReader>,
        position: LogPosition,
        location: RecordLocation,
    ) -> io::Result<Option<EntryBody>> {
        let found = lock(&self.log).find(position.index, position.index + 1, usize::MAX).pop();
        match found {
            Some(EntryLookup::InMemory(found, body)) if found == position => Ok(Some(body)),
            Some(EntryLookup::OnDisk(found, now)) if found == position && now != location => {
                let bytes = self.read_ranges(reader, vec![self.segment_range(position, now)]).await?.pop();
                bytes.map(|bytes| self.decode_entry(position, now, bytes?)).transpose()
            }
            _ => Ok(None),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{GROUP, append, at, crash_image, end_of_frames, open, read_all, segment_files};
    use super::*;
    use crate::node::tests::start_single_node_with;
    use crate::wal::{Ballot, GroupId};
    use std::time::Duration;

    const BUSY: GroupId = GroupId(9);

    /// Writes several segments, the first of which is pinned by one group's unpurged entries.
    async fn fill_with_pinned_segment(wal: &Wal) {
        let log = wal.group(GROUP);
        let busy = wal.group(BUSY);
        append(&log, 0..4, 700).await;
        log.save_vote(Ballot { term: 9, node: 2, committed: true }).await.expect("votes are saved");
        log.save_committed(Some(at(2))).expect("commit points are noted");
        append(&log, 4..8, 700).await;
        for start in (0..400).step_by(10) {
            append(&busy, start..start + 10, 700).await;
        }
        busy.purge(at(395)).await.expect("purges are saved");
    }

    #[tokio::test]
    async fn relocation_frees_pinned_segments() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let wal = open(dir.path()).await.expect("an empty log").0;
        fill_with_pinned_segment(&wal).await;
        let (segments, holders) = wal.oldest_segment_holders();
        assert!(segments > 4 && holders == [GROUP], "{segments} {holders:?}");
        assert!(wal.is_mostly_purged());
        let log = wal.group(GROUP);
        let before = read_all(&log).await;
        let vote = log.vote();
        let committed = log.committed();
        assert_eq!(log.move_up().await.expect("the disk works"), MovedUp::Done);
        append(&wal.group(BUSY), 400..401, 10).await;
        assert!(wal.oldest_segment_holders().0 <= 2, "{:?}", wal.oldest_segment_holders());
        assert_eq!(read_all(&log).await, before);
        append(&log, 8..9, 700).await;
        wal.close().await;

        let wal = open(dir.path()).await.expect("the log opens").0;
        let log = wal.group(GROUP);
        let found = read_all(&log).await;
        assert_eq!((&found[..8], found.len(), log.vote(), log.committed()), (&before[..], 9, vote, committed));
        // Repeat after a purge.
        log.purge(at(5)).await.expect("purges are saved");
        assert_eq!(log.move_up().await.expect("the disk works"), MovedUp::Done);
        wal.close().await;
        let wal = open(dir.path()).await.expect("the log opens").0;
        assert_eq!(read_all(&wal.group(GROUP)).await, found[6..]);
        wal.close().await;
    }

    /// An entry that moves between look-up and read is found at its new place.
    #[tokio::test]
    async fn an_entry_that_moves_while_it_is_read_is_found() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let wal = open(dir.path()).await.expect("an empty log").0;
        fill_with_pinned_segment(&wal).await;
        let log = wal.group(GROUP);
        let Some(EntryLookup::OnDisk(position, location)) = lock(&log.log).find(3, 4, usize::MAX).pop() else {
            panic!("it is on disk only");
        };
        assert_eq!(log.read_relocated(None, position, location).await.expect("the entry is readable"), None);
        let before = read_all(&log).await;
        assert_eq!(log.move_up().await.expect("the disk works"), MovedUp::Done);
        append(&wal.group(BUSY), 400..401, 10).await;
        assert!(log.segment_range(position, location).is_err(), "the entry's old segment is gone");
        let found = log.read_relocated(None, position, location).await.expect("the entry is readable");
        assert_eq!(found.as_ref(), Some(&before[3].1));
        wal.close().await;
    }

    #[tokio::test]
    async fn entries_survive_crash_during_relocation() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let wal = open(dir.path()).await.expect("an empty log").0;
        fill_with_pinned_segment(&wal).await;
        let before = read_all(&wal.group(GROUP)).await;
        let files = segment_files(dir.path());
        let last = files.last().expect("there are segments");
        let number = files.len() as u64;
        let bytes = std::fs::read(last).expect("the file can be read");
        let end = end_of_frames(last, number);
        let dir_before = crash_image(dir.path());
        assert_eq!(wal.group(GROUP).move_up().await.expect("the disk works"), MovedUp::Done);
        let written = std::fs::read(last).expect("the file can be read");
        let new_end = end_of_frames(last, number);
        assert!(new_end > end + 8 * 700, "the moved entries are in the same segment");
        wal.close().await;
        for cut in (end..new_end).step_by(41).chain([new_end - 1, new_end]) {
            let mut torn = bytes.clone();
            torn[end..cut].copy_from_slice(&written[end..cut]);
            let crashed = crash_image(dir_before.path());
            let file = crashed.path().join(last.file_name().expect("segments have names"));
            std::fs::write(file, torn).expect("segments can be written");
            let wal = open(crashed.path()).await.unwrap_or_else(|error| panic!("cut at {cut}: {error}")).0;
            assert_eq!(read_all(&wal.group(GROUP)).await, before, "cut at {cut}");
            wal.close().await;
        }
    }

    #[tokio::test]
    async fn entries_exceeding_one_frame_are_not_moved() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let wal = open(dir.path()).await.expect("an empty log").0;
        let log = wal.group(GROUP);
        append(&log, 0..100, 700).await;
        assert_eq!(log.move_up().await.expect("the disk works"), MovedUp::TooLong);
        assert!(!wal.is_mostly_purged());
        assert_eq!(read_all(&log).await.len(), 100);
        wal.close().await;
    }
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn oversized_log_relocates_entries_that_pin_segments() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (node, _data) = start_single_node_with(directory.path(), |config| {
            config.wal.segment_len = 64 << 10;
            config.wal.ballast_len = 64 << 10;
            config.segments_max = 1;
        })
        .await;
        let wal = &node.replicas.wal;
        // A group that this node does not run yet, for example because it waits for a checkpoint.
        append(&wal.group(GROUP), 0..4, 700).await;
        let busy = wal.group(BUSY);
        for start in (0..2_000).step_by(10) {
            append(&busy, start..start + 10, 700).await;
        }
        busy.purge(at(1_999)).await.expect("purges are saved");
        assert!(wal.oldest_segment_holders().0 > 16, "{:?}", wal.oldest_segment_holders());
        let deadline = tokio::time::Instant::now() + Duration::from_secs(60);
        while wal.oldest_segment_holders().0 > 2 {
            assert!(tokio::time::Instant::now() < deadline, "{:?}", wal.oldest_segment_holders());
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        assert_eq!(read_all(&wal.group(GROUP)).await.len(), 4);
        assert!(node.shutdown().await.is_ok());
    }
}
