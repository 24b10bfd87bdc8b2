//! Reads the lines of CSV and similar files.

use crate::columns::Columns;
use crate::header::HEADER_SEARCH_LINES;
use crate::line::{COLUMNS_MAX, Cell, Line};
use crate::parser::{SeatList, SeatListParser};
use crate::table::{Table, TableError};
use vestibule_text::{Csv, Decoded, decode};

/// The maximum length of a cell, in bytes.
const CELL_LEN_MAX: usize = 10_000;
/// The reader keeps all cells of a line, and needs up to 24 bytes for each.
const LINE_LEN_MAX: usize = 1 << 20;

/// Reads a seat list. The delimiter is the one that gives the most known headings.
pub(crate) fn read(file: &[u8], mut parser: SeatListParser) -> Result<SeatList, String> {
    let decoded = decode(file);
    let text = checked_text(&decoded)?;
    let csv = Csv::with_best_delimiter(&text, |csv| {
        let headers = first_lines(csv).map(|line| Columns::of(&line, &[]));
        let best = headers.map(|columns| (columns.has_places(), columns.recognised_count())).max();
        let best = best.filter(|&(has_places, count)| has_places || count > 1);
        // A stray quotation mark may have swallowed the header.
        (best, best.is_none() && csv.records().take(HEADER_SEARCH_LINES).any(|record| record.is_err()))
    });
    if decoded.is_windows_1252
        && let Some(word) = text.split(|letter: char| !letter.is_alphanumeric()).find(|word| !word.is_ascii())
    {
        let word: String = word.chars().take(40).collect();
        parser.warn_about_file(&format!(
            "is not UTF-8, and was read as a Western European file: “{word}” is one of its words. If that is wrong, save it as UTF-8"
        ));
    }
    parser.read(lines(csv).map(|line| line.map_err(|error| error.to_string())), text.lines().count() as u64)
}

/// Reads the first `rows_max` rows of a file with any header. The delimiter is the one that splits the most lines.
pub(crate) fn read_table(file: &[u8], rows_max: usize) -> Result<Table, TableError> {
    let text = checked_text(&decode(file))?;
    let csv = Csv::with_best_delimiter(&text, |csv| {
        let split_count = first_lines(csv).filter(|line| line.cells.len() > 1).count();
        // The tab wins a tie, because names often contain a comma, but never a tab.
        (split_count, csv.delimiter() == b'\t')
    });
    Table::of_lines(lines(csv), text.lines().count() as u64, rows_max)
}

/// The file's text, unless one of its lines is too long.
fn checked_text(decoded: &Decoded<'_>) -> Result<String, String> {
    let text = decoded.with_line_feeds();
    match text.lines().position(|line| line.len() > LINE_LEN_MAX) {
        Some(index) => Err(format!("line {}: it has more than {LINE_LEN_MAX} bytes", index + 1)),
        None => Ok(text),
    }
}

/// The readable lines among those that may be the header.
fn first_lines(csv: Csv<'_>) -> impl Iterator<Item = Line> {
    lines(csv).take(HEADER_SEARCH_LINES).filter_map(Result::ok)
}

fn lines(csv: Csv<'_>) -> impl Iterator<Item = Result<Line, TableError>> {
    csv.records().map(|record| {
        let record = record.map_err(TableError::StrayQuote)?;
        let number = record.line as u64;
        if record.cells().any(|cell| cell.len() > CELL_LEN_MAX) {
            let reason =
                format!("line {number}: a cell has more than {CELL_LEN_MAX} bytes; look for a single quotation mark");
            return Err(reason.into());
        }
        Ok(Line {
            number,
            cells: record.cells().take(COLUMNS_MAX).map(Cell::of_text).collect(),
            line_breaks: (record.last_line - record.line) as u64,
            has_more_columns: record.cells().skip(COLUMNS_MAX).any(|cell| !cell.is_empty()),
            ..Line::default()
        })
    })
}
