//! Finds all damage in the files of a log.
//!
//! Opening a log stops at the first error. This applies the same rules, continues after each error, and changes
//! nothing. Unlike recovery, it does not compare a group's purge and commit points with the entries in its log.

use super::manifest::{Extent, MANIFEST_NAME, Slots, find_torn_tail, read_run_history};
use super::peer_positions::{self, PEER_POSITIONS_FILE};
use super::record::{self, FRAME_HEADER_LEN, RecordBody};
use super::recover::find_later_frame;
use super::segment::{self, BadHeader, SEGMENT_HEADER_LEN};
use super::stamp::{BadStamp, Owner};
use crate::findings::{Finding, Report};
use bytes::Bytes;
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::Path;
use vestibule_engine::GroupId;

/// The values expected of a group's next record.
#[derive(Default)]
struct ExpectedRecord {
    /// The chain value of the next record. `None` after damage, and at the start of a log whose first segments were
    /// dropped.
    link: Option<u64>,
    next_index: Option<u64>,
    has_commit_point: bool,
}

/// What a log shows besides its findings.
#[derive(Default)]
pub(crate) struct LogSummary {
    pub(crate) owner: Option<Owner>,
    /// The groups whose log has a commit point. Removing a replica clears it.
    pub(crate) with_commit_point: BTreeSet<GroupId>,
}

struct LogVerifier<'a> {
    file: String,
    number: u64,
    groups: &'a mut BTreeMap<GroupId, ExpectedRecord>,
    next_sequence: &'a mut Option<u64>,
    report: &'a mut Report,
}

/// Checks the log in `directory`. Without an owner, takes the one from the manifest.
pub(crate) fn verify(directory: &Path, owner: Option<Owner>, report: &mut Report) -> io::Result<LogSummary> {
    let manifest_path = directory.join(MANIFEST_NAME);
    let bytes = match std::fs::read(&manifest_path) {
        Ok(bytes) => Some(bytes),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            report.add(Finding::damage(wal_file_path(MANIFEST_NAME), "the manifest of the log is missing"));
            None
        }
        Err(error) => return Err(error),
    };
    let owner = owner.or_else(|| owner_of(bytes.as_ref()?));
    let Some(owner) = owner else {
        report.add(Finding::damage(
            wal_file_path(MANIFEST_NAME),
            "the manifest does not name the node that this log belongs to",
        ));
        return Ok(LogSummary::default());
    };
    let extent = bytes.and_then(|bytes| verify_manifest(&bytes, owner, report));
    verify_peer_positions(directory, owner, report)?;
    let mut numbers = Vec::new();
    for entry in std::fs::read_dir(directory)? {
        let name = entry?.file_name();
        numbers.extend(name.to_str().and_then(segment::parse_segment_name));
    }
    numbers.sort_unstable();
    let listed = extent.map_or_else(|| numbers.clone(), |extent| (extent.oldest..=extent.newest).collect());
    let mut groups = BTreeMap::new();
    let mut next_sequence = (listed.first() == Some(&1)).then_some(1);
    for &number in &listed {
        let file = wal_file_path(&segment::segment_name(number));
        if !numbers.contains(&number) {
            report.add(Finding::damage(file, "the segment is missing"));
            next_sequence = None;
            groups.values_mut().for_each(|known| *known = ExpectedRecord::default());
            continue;
        }
        let bytes = Bytes::from(std::fs::read(directory.join(segment::segment_name(number)))?);
        report.segments += 1;
        let mut walk =
            LogVerifier { file, number, groups: &mut groups, next_sequence: &mut next_sequence, report: &mut *report };
        let is_last = Some(&number) == listed.last();
        walk.verify_segment(&bytes, owner, listed[0], is_last, extent.map_or(0, |extent| extent.synced));
    }
    let with_commit_point = groups.iter().filter(|(_, known)| known.has_commit_point).map(|(id, _)| *id).collect();
    for (group, known) in groups {
        let purged = report.purged.get(&group).map(|purged| purged + 1);
        if let Some(end) = known.next_index.max(purged).filter(|_| known.link.is_some()) {
            report.log_ends.insert(group, end);
        }
    }
    for number in numbers.into_iter().filter(|number| !listed.contains(number)) {
        let file = wal_file_path(&segment::segment_name(number));
        let was_next = extent.is_none_or(|extent| number == extent.newest + 1);
        let was_first = extent.is_none_or(|extent| number < extent.oldest);
        let bytes = Bytes::from(std::fs::read(directory.join(segment::segment_name(number)))?);
        let frame = find_later_frame(&bytes, SEGMENT_HEADER_LEN as usize, number);
        if was_first || (was_next && frame.is_none()) {
            report.add(Finding::note(file, "the segment was being created or dropped, and is not part of the log"));
        } else {
            let offset = frame.map_or(0, |(at, _)| at as u64);
            report.add(Finding { offset: Some(offset), ..Finding::damage(file, "the manifest does not list it") });
        }
    }
    Ok(LogSummary { owner: Some(owner), with_commit_point })
}

fn wal_file_path(name: &str) -> String {
    format!("wal/{name}")
}

/// The owner that the manifest names.
fn owner_of(manifest: &[u8]) -> Option<Owner> {
    let nobody = Owner { cluster: 0, node: 0, incarnation: 0 };
    Slots::decode(manifest, nobody).0.into_iter().find_map(|slot| match slot {
        Err(BadStamp::Foreign(found)) => Some(found),
        _ => None,
    })
}

fn describe(bad: BadStamp, owner: Owner) -> String {
    match bad {
        BadStamp::Blank => "it was never written".to_owned(),
        BadStamp::Damaged => "its checksum is wrong".to_owned(),
        BadStamp::OtherFormat(found) => format!("it has the unknown format {found}"),
        BadStamp::Foreign(found) => format!("it belongs to {found}; this is {owner}"),
    }
}

fn verify_manifest(bytes: &[u8], owner: Owner, report: &mut Report) -> Option<Extent> {
    let slots = Slots::decode(bytes, owner);
    for (slot, offset) in slots.0.iter().zip([0, super::manifest::SLOT_LEN]) {
        if let Err(bad) = slot.and_then(|(generation, _)| read_run_history(bytes, owner, generation)) {
            let reason = format!("a slot of the manifest: {}", describe(bad, owner));
            report.add(Finding { offset: Some(offset), ..Finding::damage(wal_file_path(MANIFEST_NAME), reason) });
        }
    }
    if find_torn_tail(bytes, owner).is_some() {
        let reason = "the log tail was truncated, and the node has not caught up with a leader since";
        report.add(Finding::note(wal_file_path(MANIFEST_NAME), reason));
    }
    slots.newest().ok().map(|(_, extent)| extent)
}

/// Checks the peer positions file. Corruption there loses no log data, so it is reported only as a note.
fn verify_peer_positions(directory: &Path, owner: Owner, report: &mut Report) -> io::Result<()> {
    let bytes = match std::fs::read(directory.join(PEER_POSITIONS_FILE)) {
        Ok(bytes) => bytes,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
        Err(error) => return Err(error),
    };
    for bad in peer_positions::newest_valid_slot(owner, &bytes).1 {
        let reason = format!("the record of the peers' log positions: {}", describe(bad, owner));
        report.add(Finding::note(wal_file_path(PEER_POSITIONS_FILE), reason));
    }
    Ok(())
}

impl LogVerifier<'_> {
    fn report_damage(&mut self, offset: usize, group: Option<GroupId>, index: Option<u64>, reason: impl Into<String>) {
        let offset = Some(offset as u64);
        self.report.add(Finding { offset, group, index, ..Finding::damage(self.file.clone(), reason) });
    }

    fn verify_segment(&mut self, bytes: &Bytes, owner: Owner, oldest: u64, is_last: bool, synced: u64) {
        if (bytes.len() as u64) < SEGMENT_HEADER_LEN {
            self.report_damage(0, None, None, format!("the file has only {} bytes", bytes.len()));
            return;
        }
        match segment::check_header(bytes, self.number, owner) {
            Ok(()) => {}
            Err(BadHeader::Stamp(bad)) => {
                self.report_damage(0, None, None, format!("the header: {}", describe(bad, owner)))
            }
            Err(BadHeader::Number(found)) => self.report_damage(0, None, None, format!("it is segment {found:016x}")),
        }
        let mut offset = SEGMENT_HEADER_LEN as usize;
        loop {
            match self.verify_frame(bytes, offset, oldest, is_last.then_some(synced)) {
                Ok(len) => offset += len,
                Err(reason) => match find_later_frame(bytes, offset + 8, self.number) {
                    Some((at, sequence)) => {
                        self.report_damaged_records(bytes, offset, at);
                        let reason = format!("{reason}, up to frame {sequence} at byte {at}");
                        self.report_damage(offset, None, None, reason);
                        self.reset_expectations();
                        offset = at;
                    }
                    None => break self.verify_segment_tail(bytes, offset, &reason, is_last, synced),
                },
            }
        }
    }

    /// Checks what follows the last good frame of a segment.
    fn verify_segment_tail(&mut self, bytes: &Bytes, offset: usize, reason: &str, is_last: bool, synced: u64) {
        // The next number is unknown after damage, and in a purged log in which no frame was found.
        let is_intact = !self.report.findings.iter().any(|finding| finding.is_damage);
        let was_durable = is_last && self.next_sequence.or(is_intact.then_some(1)).is_some_and(|next| next < synced);
        if was_durable {
            self.report_damaged_records(bytes, offset, bytes.len());
            self.report_damage(offset, None, None, format!("{reason}, but a frame here had been synced"));
            return;
        }
        let rest = &bytes[offset.min(bytes.len())..];
        let header = record::decode_frame_header(rest, self.number);
        // An unfinished write explains neither a wrong frame number nor a frame that ends beyond the file.
        let is_wrong = header.as_ref().is_some_and(|header| {
            self.next_sequence.is_some_and(|due| due != header.sequence)
                || header.body_len.saturating_add(FRAME_HEADER_LEN) > rest.len()
        });
        // In earlier segments, a frame with a corrupt header is detected from the next segment's first frame number.
        let is_begun = header.is_some()
            || is_last && record::is_broken_frame_header(rest, self.number, self.next_sequence.unwrap_or(1));
        if is_begun {
            if is_last && !is_wrong {
                let note = Finding::note(self.file.clone(), "an unfinished write, or damage to the last frame");
                self.report.has_torn_tail = true;
                self.report.add(Finding { offset: Some(offset as u64), ..note });
            } else {
                self.report_damaged_records(bytes, offset, bytes.len());
                self.report_damage(offset, None, None, reason);
                self.reset_expectations();
            }
        }
    }

    /// After damage, the next chain values and numbers are unknown.
    fn reset_expectations(&mut self) {
        *self.next_sequence = None;
        self.groups.values_mut().for_each(|known| *known = ExpectedRecord::default());
    }

    /// Reports each damaged record of a bad frame, as far as the headers can be read.
    fn report_damaged_records(&mut self, bytes: &Bytes, offset: usize, end: usize) {
        let Some(header) = record::decode_frame_header(&bytes[offset.min(bytes.len())..], self.number) else { return };
        let mut at = offset + FRAME_HEADER_LEN;
        for _ in 0..header.record_count {
            let rest = bytes.slice(at.min(end)..end.min(bytes.len()));
            let Some(len) = record::claimed_len(&rest) else { return };
            if let Err(malformed) = record::decode_record(&rest) {
                let (group, index) = record::claimed_group_and_index(&rest);
                self.report_damage(at, Some(group), index, malformed.0);
            }
            at += len;
        }
    }

    /// Checks one frame. Returns its length, or why it is not valid. In the last segment, `unsynced` is the first frame
    /// that the manifest does not record as synced.
    fn verify_frame(
        &mut self,
        bytes: &Bytes,
        offset: usize,
        oldest: u64,
        unsynced: Option<u64>,
    ) -> Result<usize, String> {
        let header = record::decode_frame_header(&bytes[offset.min(bytes.len())..], self.number)
            .ok_or_else(|| "there is no frame".to_owned())?;
        let start = offset + FRAME_HEADER_LEN;
        let end = start.saturating_add(header.body_len);
        if end > bytes.len() {
            return Err("a frame is longer than its segment".to_owned());
        }
        let mut records = Vec::new();
        let mut links = BTreeMap::new();
        let mut at = start;
        for _ in 0..header.record_count {
            let (record, len, link) = record::decode_record(&bytes.slice(at..end)).map_err(|malformed| malformed.0)?;
            let stored = self.groups.get(&record.group).map_or((oldest == 1).then_some(0), |known| known.link);
            let due = links.entry(record.group).or_insert(stored);
            let is_linked = due.is_none_or(|due| due == record.link);
            *due = is_linked.then_some(link);
            records.push((at, record, link, is_linked));
            at += len;
        }
        if at != end {
            return Err("a frame's length is wrong".to_owned());
        }
        if let Some(due) = *self.next_sequence
            && due != header.sequence
        {
            self.report_damage(offset, None, None, format!("found frame {}, expected frame {due}", header.sequence));
        }
        // In a recycled file, a sector that an unfinished write did not reach may still hold a whole old record.
        if records.iter().any(|(.., is_linked)| !is_linked)
            && unsynced.is_some_and(|unsynced| header.sequence >= unsynced)
            && find_later_frame(bytes, offset + 8, self.number).is_none()
        {
            return Err("a record breaks the hash chain".to_owned());
        }
        *self.next_sequence = Some(header.sequence + 1);
        self.report.frames += 1;
        for (at, record, link, is_linked) in records {
            self.report.records += 1;
            if let RecordBody::Purge(upto) = &record.body {
                let purged = self.report.purged.entry(record.group).or_default();
                *purged = upto.index.max(*purged);
            }
            let known = self.groups.entry(record.group).or_default();
            known.link = Some(link);
            let (index, due_index) = match &record.body {
                RecordBody::Entry(position, _) => (Some(position.index), known.next_index.replace(position.index + 1)),
                RecordBody::Truncate(last) => {
                    known.next_index = known.next_index.map(|_| last.map_or(0, |last| last.index + 1));
                    (None, None)
                }
                // A purge point beyond the last entry empties the log.
                RecordBody::Purge(upto) if known.next_index.is_none_or(|next| next <= upto.index) => {
                    known.next_index = None;
                    (None, None)
                }
                RecordBody::Committed(position) => {
                    known.has_commit_point = position.is_some();
                    (None, None)
                }
                RecordBody::Purge(_) | RecordBody::Vote(_) => (None, None),
            };
            if !is_linked {
                known.link = None;
                known.next_index = None;
                self.report_damage(at, Some(record.group), index, "the record breaks the hash chain");
            }
            if let (Some(index), Some(due)) = (index, due_index)
                && index != due
            {
                self.report_damage(at, Some(record.group), Some(index), format!("expected entry {due}"));
            }
        }
        Ok(end - offset)
    }
}

#[cfg(test)]
mod tests {
    use super::super::OpenError;
    use super::super::tests::{GROUP, OWNER, append, at, crash_image, end_of_frames, open, segment_files};
    use super::*;
    use tempfile::TempDir;

    /// A log of three frames with one entry each.
    struct Sample {
        crashed: TempDir,
        closed: TempDir,
        /// The offset of each frame, and the end of the last.
        starts: Vec<usize>,
    }

    async fn sample() -> Sample {
        let closed = tempfile::tempdir().unwrap();
        let (wal, _) = open(closed.path()).await.unwrap();
        let mut starts = vec![SEGMENT_HEADER_LEN as usize];
        for index in 0..3 {
            append(&wal.group(GROUP), index..index + 1, 100).await;
            starts.push(end_of_frames(&segment_files(closed.path())[0], 1));
        }
        let crashed = crash_image(closed.path());
        wal.close().await;
        Sample { crashed, closed, starts }
    }

    /// Changes every segment in a copy of the log, and checks that the verifier and recovery agree about damage.
    async fn verify_changed(log: &TempDir, is_damaged: bool, change: impl Fn(&mut Vec<u8>)) -> Report {
        let copy = crash_image(log.path());
        for file in segment_files(copy.path()) {
            let mut bytes = std::fs::read(&file).unwrap();
            change(&mut bytes);
            std::fs::write(file, bytes).unwrap();
        }
        let mut report = Report::default();
        verify(copy.path(), None, &mut report).unwrap();
        assert_eq!(report.findings.iter().any(|finding| finding.is_damage), is_damaged, "{report:?}");
        assert_eq!(report.has_torn_tail, !is_damaged, "{report:?}");
        match open(copy.path()).await.map(|(_, recovery)| recovery.trimmed) {
            Ok(Some(_)) if !is_damaged => {}
            Err(OpenError::Damaged { .. }) if is_damaged => {}
            other => panic!("recovery disagrees: {other:?}"),
        }
        report
    }

    #[tokio::test]
    async fn stale_record_is_damage_unless_its_frame_may_be_torn() {
        let Sample { crashed, closed, starts } = sample().await;
        for (log, frame, is_damaged) in [(&crashed, 2, false), (&crashed, 1, true), (&closed, 2, true)] {
            let first = starts[0] + FRAME_HEADER_LEN..starts[1];
            let stale = starts[frame] + FRAME_HEADER_LEN;
            let report = verify_changed(log, is_damaged, |bytes| bytes.copy_within(first.clone(), stale)).await;
            let place = if is_damaged { (stale, Some(GROUP)) } else { (starts[frame], None) };
            for finding in &report.findings {
                assert_eq!((finding.offset, finding.group), (Some(place.0 as u64), place.1), "{report:?}");
            }
        }
    }

    #[tokio::test]
    async fn file_that_ends_inside_unsynced_frame_is_damage() {
        let Sample { crashed, starts, .. } = sample().await;
        verify_changed(&crashed, true, |bytes| bytes.truncate(starts[3] - 8)).await;
    }

    #[tokio::test]
    async fn incomplete_frame_with_wrong_number_is_damage() {
        let Sample { crashed, starts, .. } = sample().await;
        let change = |bytes: &mut Vec<u8>| bytes.copy_within(starts[0]..starts[0] + FRAME_HEADER_LEN + 8, starts[3]);
        verify_changed(&crashed, true, change).await;
    }

    #[tokio::test]
    async fn empty_manifest_is_damage() {
        let log = sample().await.closed;
        std::fs::write(log.path().join(MANIFEST_NAME), "").unwrap();
        let mut report = Report::default();
        verify(log.path(), Some(OWNER), &mut report).unwrap();
        assert!(report.findings.iter().any(|it| it.is_damage && it.file == "wal/manifest"), "{report:?}");
    }

    #[tokio::test]
    async fn purged_log_that_lost_all_frames_is_damage() {
        let dir = tempfile::tempdir().unwrap();
        let (wal, _) = open(dir.path()).await.unwrap();
        for start in (0..1000).step_by(20) {
            append(&wal.group(GROUP), start..start + 20, 500).await;
            wal.group(GROUP).purge(at(start)).await.unwrap();
        }
        wal.close().await;
        assert!(!dir.path().join(segment::segment_name(1)).exists());
        verify_changed(&dir, true, |bytes| bytes[SEGMENT_HEADER_LEN as usize..].fill(0)).await;
    }
}
