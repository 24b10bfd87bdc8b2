//! Segment files: their names, their headers, and the spare files that they are made from.

use super::stamp::{self, BadStamp, Owner};
use crate::seams::{Disk, DiskFile};
use std::io;
use std::sync::Arc;

/// Frames start after the header, which has a page of its own.
pub(crate) const SEGMENT_HEADER_LEN: u64 = 4096;
const MAGIC: [u8; 8] = *b"VSTBWALS";
const NAME_SUFFIX: &str = ".wal";
/// A file that will become the next segment: zeroed, or a segment that was dropped.
pub(crate) const SPARE_NAME: &str = "spare";
/// The suffix of a segment that was dropped, and waits to become the spare.
const RECYCLED_SUFFIX: &str = ".used";
/// The maximum number of recycled files. Segments are dropped several at a time, and replacing a deleted file means
/// zeroing a new one.
const RECYCLED_MAX: usize = 8;
/// A segment that is being created without a spare. It is renamed when it has its full length.
const SEGMENT_DRAFT_NAME: &str = "segment.draft";
/// The suffix of a file that is being created.
const DRAFT_SUFFIX: &str = ".draft";

pub(crate) fn segment_name(number: u64) -> String {
    format!("{number:016x}{NAME_SUFFIX}")
}

pub(crate) fn parse_segment_name(name: &str) -> Option<u64> {
    let digits = name.strip_suffix(NAME_SUFFIX)?;
    (digits.len() == 16).then(|| u64::from_str_radix(digits, 16).ok())?
}

pub(crate) fn encode_header(number: u64, owner: Owner) -> Vec<u8> {
    stamp::encode(MAGIC, owner, &[number])
}

/// Checks the header of a segment in the manifest.
pub(crate) fn check_header(bytes: &[u8], number: u64, owner: Owner) -> Result<(), BadHeader> {
    let [found] = stamp::decode(MAGIC, owner, bytes).map_err(BadHeader::Stamp)?;
    if found == number { Ok(()) } else { Err(BadHeader::Number(found)) }
}

/// Why a segment's header is wrong.
pub(crate) enum BadHeader {
    /// The header is corrupt or names another owner.
    Stamp(BadStamp),
    /// The header belongs to the segment with this number.
    Number(u64),
}

/// An open segment.
#[derive(Clone)]
pub(crate) struct Segment {
    pub(crate) number: u64,
    pub(crate) file: Arc<dyn DiskFile>,
}

/// Creates segment `number` from the spare file, or else from a new one, and syncs it with its header.
pub(crate) async fn create_segment(disk: &dyn Disk, number: u64, owner: Owner, len: u64) -> io::Result<Segment> {
    let name = segment_name(number);
    let names = disk.list().await?;
    let is_there = |wanted: &str| names.iter().any(|name| name == wanted);
    let spare = if is_there(SPARE_NAME) { Some(disk.open(SPARE_NAME).await?) } else { None };
    let file = match spare {
        Some(spare) if spare.size().await? == len => {
            disk.rename(SPARE_NAME, &name).await?;
            // Open it by its new name: the spare may have been replaced since its length was checked.
            disk.open(&name).await?
        }
        // There is no spare, or it was made when segments had another length.
        _ => {
            if is_there(SEGMENT_DRAFT_NAME) {
                disk.remove(SEGMENT_DRAFT_NAME).await?;
            }
            let file = disk.create(SEGMENT_DRAFT_NAME, len).await?;
            file.sync_data().await?;
            disk.rename(SEGMENT_DRAFT_NAME, &name).await?;
            file
        }
    };
    file.write_at(0, &encode_header(number, owner)).await?;
    file.sync_data().await?;
    disk.sync_directory().await?;
    Ok(Segment { number, file })
}

/// Removes a segment from the log. Its file is recycled if there is no spare file or `has_ample_space` is set.
pub(crate) async fn drop_segment(disk: &dyn Disk, number: u64, has_ample_space: bool) -> io::Result<()> {
    let name = segment_name(number);
    let names = disk.list().await?;
    if !names.iter().any(|name| name == SPARE_NAME) {
        disk.rename(&name, SPARE_NAME).await
    } else if has_ample_space && names.iter().filter(|name| name.ends_with(RECYCLED_SUFFIX)).count() < RECYCLED_MAX {
        disk.rename(&name, &format!("{number:016x}{RECYCLED_SUFFIX}")).await
    } else {
        disk.remove(&name).await
    }
}

/// The names of the segments that were dropped and kept.
pub(crate) async fn recycled_files(disk: &dyn Disk) -> io::Result<Vec<String>> {
    Ok(disk.list().await?.into_iter().filter(|name| name.ends_with(RECYCLED_SUFFIX)).collect())
}

/// Ensures that a spare file of this length exists, recycling an old segment if possible.
pub(crate) async fn ensure_spare(disk: &dyn Disk, len: u64) -> io::Result<()> {
    if has_file(disk, SPARE_NAME, len).await? {
        return Ok(());
    }
    for used in recycled_files(disk).await? {
        if has_file(disk, &used, len).await? {
            disk.rename(&used, SPARE_NAME).await?;
            return disk.sync_directory().await;
        }
        disk.remove(&used).await?;
    }
    ensure_file(disk, SPARE_NAME, len).await
}

/// Whether a file with this name and length exists.
pub(crate) async fn has_file(disk: &dyn Disk, name: &str, len: u64) -> io::Result<bool> {
    if !disk.list().await?.iter().any(|there| there == name) {
        return Ok(false);
    }
    match disk.open(name).await {
        Ok(file) => Ok(file.size().await? == len),
        // The syncer has just turned the file into a segment.
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(false),
        Err(error) => Err(error),
    }
}

/// Ensures that a zeroed file with this name and length exists. Fails if the disk has no room for it.
pub(crate) async fn ensure_file(disk: &dyn Disk, name: &str, len: u64) -> io::Result<()> {
    if has_file(disk, name, len).await? {
        return Ok(());
    }
    let draft = format!("{name}{DRAFT_SUFFIX}");
    if disk.list().await?.contains(&draft) {
        disk.remove(&draft).await?;
    }
    disk.create(&draft, len).await?.sync_data().await?;
    disk.rename(&draft, name).await?;
    disk.sync_directory().await
}
