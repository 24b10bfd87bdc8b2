//! Chooses the reader for a file's format.

use crate::parser::{SeatList, SeatListParser};
use crate::table::{Table, TableError};
use crate::{csv_file, workbook};
use vestibule_engine::plan::Answers;

/// Parses a seat list. Problems are reported in the result.
pub fn read(file: &[u8]) -> SeatList {
    read_answered(file, &Answers::new())
}

/// Like [`read`], with answers to the list's [questions](SeatList::questions).
pub fn read_answered(file: &[u8], answers: &Answers) -> SeatList {
    let listing = SeatListParser::new(answers.clone());
    let read = if is_workbook(file) { workbook::read(file, listing) } else { csv_file::read(file, listing) };
    read.unwrap_or_else(|reason| SeatListParser::refused(&reason))
}

/// Whether the bytes are a workbook or another ZIP archive.
pub fn is_workbook(file: &[u8]) -> bool {
    // The second signature is that of legacy and password-protected workbooks.
    file.starts_with(b"PK") || file.starts_with(&[0xd0, 0xcf, 0x11, 0xe0])
}

impl Table {
    /// Reads the first `rows_max` rows, detecting the format, the encoding and the delimiter.
    pub fn read(file: &[u8], rows_max: usize) -> Result<Self, TableError> {
        Self::read_titled(file, rows_max, |_| false)
    }

    /// Like [`Self::read`], but prefers a sheet that has a cell with such a title in its first rows.
    pub fn read_titled(file: &[u8], rows_max: usize, is_title: fn(&str) -> bool) -> Result<Self, TableError> {
        if is_workbook_archive(file) {
            Ok(workbook::read_table(file, rows_max, is_title)?)
        } else {
            csv_file::read_table(file, rows_max)
        }
    }
}

/// Unlike a seat list's header, the first cell of any other table may begin with the “PK” of a ZIP archive.
fn is_workbook_archive(file: &[u8]) -> bool {
    is_workbook(file) && (!file.starts_with(b"PK") || file.starts_with(b"PK\x03\x04"))
}
