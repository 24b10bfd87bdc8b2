//! Reads CSV and similar files, detecting the encoding and the delimiter.

use crate::columns::Columns;
use crate::line::{COLUMNS_MAX, Cell, Line};
use crate::parser::{HEADER_SEARCH_LINES, SeatList, SeatListParser};
use crate::table::Table;
use csv::{ReaderBuilder, StringRecord};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

/// Candidate delimiters, most likely first.
const DELIMITERS: [u8; 4] = *b";,\t|";
/// A longer cell indicates an unbalanced quotation mark.
const CELL_LEN_MAX: usize = 10_000;
/// The reader keeps all cells of a line, and needs up to 16 bytes for each.
const LINE_LEN_MAX: usize = 1 << 20;

pub(crate) fn read(file: &[u8], mut parser: SeatListParser) -> Result<SeatList, String> {
    let encoding = encoding(file);
    let text = decode(file, encoding)?;
    let header = |delimiter| {
        let lines = lines(&text, delimiter).take(HEADER_SEARCH_LINES).filter_map(Result::ok);
        lines
            .filter_map(|line| Columns::find(&line, &[]))
            .map(|columns| columns.recognised_count())
            .max()
            .unwrap_or_default()
    };
    // On a tie, the earliest delimiter in the list wins.
    let delimiter = DELIMITERS.into_iter().rev().max_by_key(|&delimiter| header(delimiter)).unwrap_or(b';');
    let foreign = text.split(|letter: char| !letter.is_alphanumeric()).find(|word| !word.is_ascii());
    if let Some(word) = foreign.filter(|_| encoding == WINDOWS_1252) {
        let word: String = word.chars().take(40).collect();
        parser.warn_about_file(&format!(
            "is not UTF-8, and was read as a Western European file: “{word}” is one of its words. If that is wrong, save it as UTF-8"
        ));
    }
    parser.read(lines(&text, delimiter))
}

/// Reads the first `rows_max` rows of a file with any header. The delimiter is the one that splits the most lines.
pub(crate) fn read_table(file: &[u8], rows_max: usize) -> Result<Table, String> {
    let text = decode(file, encoding(file))?;
    let split_count = |&delimiter: &u8| {
        let lines = lines(&text, delimiter).take(HEADER_SEARCH_LINES).filter_map(Result::ok);
        lines.filter(|line| line.cells.len() > 1).count()
    };
    // On a tie, the last one wins. Names often contain a comma, but never a tab.
    let delimiter = b"|,;\t".iter().copied().max_by_key(split_count).unwrap_or(b'\t');
    Table::of_lines(lines(&text, delimiter), rows_max)
}

/// The file's text with `\n` for each line ending, so that line numbers are correct.
fn decode(file: &[u8], encoding: &'static Encoding) -> Result<String, String> {
    let (text, _, _) = encoding.decode(file);
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    match text.lines().position(|line| line.len() > LINE_LEN_MAX) {
        Some(index) => Err(format!("line {}: it has more than {LINE_LEN_MAX} bytes", index + 1)),
        None => Ok(text),
    }
}

/// Detects the encoding from the byte-order mark or the positions of zero bytes. Otherwise uses UTF-8 if valid, or else
/// Windows-1252.
fn encoding(file: &[u8]) -> &'static Encoding {
    if let Some((encoding, _)) = Encoding::for_bom(file) {
        return encoding;
    }
    let start = &file[..file.len().min(1_000)];
    let zeros = |parity: usize| start.iter().skip(parity).step_by(2).filter(|&&byte| byte == 0).count();
    match (zeros(0), zeros(1)) {
        (0, odd) if odd * 4 > start.len() => UTF_16LE,
        (even, 0) if even * 4 > start.len() => UTF_16BE,
        _ if std::str::from_utf8(file).is_ok() => UTF_8,
        _ => WINDOWS_1252,
    }
}

/// The lines of a text whose lines end with `\n`.
fn lines(text: &str, delimiter: u8) -> impl Iterator<Item = Result<Line, String>> {
    let mut reader =
        ReaderBuilder::new().delimiter(delimiter).has_headers(false).flexible(true).from_reader(text.as_bytes());
    let mut record = StringRecord::new();
    std::iter::from_fn(move || match reader.read_record(&mut record) {
        Ok(false) => None,
        Ok(true) => {
            let number = record.position().map_or(0, |start| {
                // The record's reported position is before any blank lines that precede it.
                let rest = text.as_bytes().iter().skip(start.byte() as usize);
                start.line() + rest.take_while(|&&byte| byte == b'\n').count() as u64
            });
            if record.iter().any(|cell| cell.len() > CELL_LEN_MAX) {
                return Some(Err(format!(
                    "line {number}: a cell has more than {CELL_LEN_MAX} bytes; look for a single quotation mark"
                )));
            }
            Some(Ok(Line { number, cells: record.iter().take(COLUMNS_MAX).map(Cell::of_text).collect() }))
        }
        Err(error) => Some(Err(error.to_string())),
    })
}
