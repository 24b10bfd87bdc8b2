//! Reads a ZIP archive of CAMT or MT940 files, which banks write one per day.

use super::{BadFile, LINES_MAX, ParsedStatement, StatementError, camt, mt940};
use crate::bank::line_report::{LineKind, SkippedFile, SkippedLine};
use crate::bank::table::{self, one_line};
use std::collections::BTreeSet;
use std::io::{Cursor, Read};
use zip::ZipArchive;

const FILES_MAX: usize = 1_000;
/// The maximum decompressed size of all files together, in bytes.
const LEN_MAX: u64 = 32 << 20;
const NAME_LEN_MAX: usize = 120;
/// Workbooks are ZIP archives too, and have one of these files.
const WORKBOOK_FILES: [&str; 2] = ["[Content_Types].xml", "mimetype"];

pub(super) fn is_zip(file: &[u8]) -> bool {
    file.starts_with(b"PK\x03\x04")
}

/// Returns the lines of all statements in the archive. Its report names the other files, such as PDF copies.
pub(super) fn read(file: &[u8]) -> Result<ParsedStatement, StatementError> {
    let mut archive = ZipArchive::new(Cursor::new(file)).map_err(|_| BadFile::Archive)?;
    if archive.len() > FILES_MAX {
        return Err(BadFile::TooLong.into());
    }
    let mut all = ParsedStatement::default();
    let mut has_statement = false;
    let mut checksums = BTreeSet::new();
    let mut room = LEN_MAX;
    for index in 0..archive.len() {
        let member = archive.by_index(index).map_err(|_| BadFile::Archive)?;
        if member.is_dir() {
            continue;
        }
        let path = member.name().map_err(|_| BadFile::Archive)?;
        let is_csv = path.to_lowercase().ends_with(".csv");
        let name = one_line(&path, NAME_LEN_MAX);
        // The declared size may be false, so the limit applies to the bytes that are read.
        let mut bytes = Vec::new();
        let len = member.take(room + 1).read_to_end(&mut bytes).map_err(|_| BadFile::Archive)?;
        room = room.checked_sub(len as u64).ok_or(BadFile::TooLong)?;
        let entries = match table::decode(&bytes) {
            Ok(text) if camt::is_camt(&text) => camt::read(&text),
            Ok(text) if mt940::is_mt940(&text) => mt940::read(&text),
            _ => {
                all.report.skipped_files.push(SkippedFile { name, is_csv });
                continue;
            }
        };
        let entries = entries.map_err(|error| StatementError::InArchive { name: name.clone(), error })?;
        append(&mut all, entries.finish(), &name, &mut checksums);
        has_statement = true;
        if all.report.total > LINES_MAX {
            return Err(BadFile::TooLong.into());
        }
    }
    if has_statement {
        Ok(all)
    } else if all.report.skipped_files.iter().any(|it| WORKBOOK_FILES.contains(&&*it.name)) {
        Err(BadFile::Format.into())
    } else {
        Err(BadFile::NoStatement.into())
    }
}

/// Adds the statement in the file `name`. As with separate uploads, an entry that is in two files is read once.
fn append(all: &mut ParsedStatement, mut statement: ParsedStatement, name: &str, checksums: &mut BTreeSet<String>) {
    for entry in statement.entries {
        if checksums.insert(entry.checksum.clone()) {
            all.entries.push(entry);
        } else {
            let text = format!("{} {} {}", entry.day, entry.payer, entry.text);
            let line = SkippedLine::new(entry.line, LineKind::Repeated, &text);
            statement.report.skip(SkippedLine { orders: entry.orders, ..line });
        }
    }
    let mut report = statement.report;
    report.skipped.sort_by_key(|it| it.line);
    all.report.skipped.extend(report.skipped.into_iter().map(|it| SkippedLine { file: Some(name.to_owned()), ..it }));
    for (kind, count) in report.counts {
        all.report.count(kind, count);
    }
    all.report.total += report.total;
    all.has_balance_mismatch |= statement.has_balance_mismatch;
}
