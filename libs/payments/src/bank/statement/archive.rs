//! Reads a ZIP archive of CAMT or MT940 files, which banks write one per day.

use super::{BadFile, LINES_MAX, ParsedStatement, camt, mt940};
use crate::bank::table;
use std::collections::BTreeSet;
use std::io::{Cursor, Read};
use zip::ZipArchive;

const FILES_MAX: usize = 1_000;
/// The maximum decompressed size of all files together, in bytes.
const LEN_MAX: u64 = 32 << 20;

pub(super) fn is_zip(file: &[u8]) -> bool {
    file.starts_with(b"PK\x03\x04")
}

/// Returns the lines of all statements in the archive. Other files, such as PDF copies, are ignored.
pub(super) fn read(file: &[u8]) -> Result<ParsedStatement, BadFile> {
    let mut archive = ZipArchive::new(Cursor::new(file)).map_err(|_| BadFile::Format)?;
    if archive.len() > FILES_MAX {
        return Err(BadFile::TooLong);
    }
    let mut all = None::<ParsedStatement>;
    let mut checksums = BTreeSet::new();
    let mut room = LEN_MAX;
    for index in 0..archive.len() {
        // The declared size may be false, so the limit applies to the bytes that are read.
        let member = archive.by_index(index).map_err(|_| BadFile::Format)?;
        let mut bytes = Vec::new();
        let len = member.take(room + 1).read_to_end(&mut bytes).map_err(|_| BadFile::Format)?;
        room = room.checked_sub(len as u64).ok_or(BadFile::TooLong)?;
        let statement = match table::decode(&bytes) {
            Ok(text) if camt::is_camt(&text) => camt::read(&text)?.finish(),
            Ok(text) if mt940::is_mt940(&text) => mt940::read(&text)?.finish(),
            _ => continue,
        };
        let all = all.get_or_insert_default();
        // As with separate uploads, a line that is in two files counts once.
        all.entries.extend(statement.entries.into_iter().filter(|entry| checksums.insert(entry.checksum.clone())));
        all.skipped += statement.skipped;
        all.has_balance_mismatch |= statement.has_balance_mismatch;
        if all.entries.len() + all.skipped > LINES_MAX {
            return Err(BadFile::TooLong);
        }
    }
    all.ok_or(BadFile::Format)
}
