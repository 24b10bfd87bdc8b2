//! Parses CSV files, detecting the encoding, the delimiter and the header row.

use super::error::{BadFile, Expected, LINES_MAX, StatementError};
use csv::StringRecord;
use encoding_rs::{Encoding, ISO_8859_15, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use vestibule_engine::Currency;

/// The maximum number of records before the header.
const PREAMBLE_LEN_MAX: usize = 50;
const COLUMNS_MAX: usize = 256;
/// The reader needs up to 24 bytes for each cell, even for an empty one.
const CELLS_MAX: usize = 128 * LINES_MAX;
const DELIMITERS: [u8; 4] = *b";,\t|";
/// The maximum length of a heading or cell that is shown to the user, in characters.
pub(super) const EXCERPT_LEN_MAX: usize = 60;

/// The header of a table, and the records below it that are not blank.
pub(super) struct Table {
    /// The records above the header.
    pub(super) preamble: Vec<Record>,
    /// One heading per column. They are empty if the file has no header.
    pub(super) headings: Vec<Heading>,
    pub(super) records: Vec<Record>,
}

/// A column heading.
pub(super) struct Heading {
    /// The name after [`normalise`], without any currency or bracketed remark.
    pub(super) name: String,
    /// The heading as written, for display.
    pub(super) label: String,
    pub(super) currency: Option<Currency>,
}

/// A row of a table.
pub(super) struct Record {
    /// The line number at which the record starts, counted from 1.
    pub(super) line: usize,
    cells: StringRecord,
}

impl Table {
    /// Parses a table. The header is the first record with the most `known` column names, and needs at least two.
    pub(super) fn read(text: &str, known: &[&[&str]]) -> Result<Self, BadFile> {
        check_size(text)?;
        let is_known = |cell: &&str| {
            let name = Heading::new(cell).name;
            known.iter().any(|names| names.contains(&name.as_str()))
        };
        let mut most = 1;
        let mut best = None;
        for delimiter in DELIMITERS {
            for (at, record) in records(text, delimiter).take(PREAMBLE_LEN_MAX + 1).enumerate() {
                let count = record.cells().take(COLUMNS_MAX).filter(is_known).count();
                if count > most {
                    most = count;
                    best = Some((delimiter, at));
                }
            }
        }
        let (delimiter, at) = best.ok_or(BadFile::Format)?;
        Self::split(text, delimiter, at, true)
    }

    /// Parses a table whose header is unknown or missing. Its body starts at the first of the widest records that
    /// satisfy `is_data`, and the record above is the header if it is about as wide.
    pub(super) fn read_by_content(text: &str, is_data: impl Fn(&Record) -> bool) -> Result<Self, BadFile> {
        check_size(text)?;
        let mut widest = 2;
        let mut best = None;
        for delimiter in DELIMITERS {
            let head: Vec<_> = records(text, delimiter).take(PREAMBLE_LEN_MAX + 2).collect();
            for (at, record) in head.iter().enumerate() {
                let width = record.cells.len();
                if width > widest && width <= COLUMNS_MAX && is_data(record) {
                    let is_header = |above: &usize| head[*above].cells.len() + 1 >= width && !is_data(&head[*above]);
                    let header = at.checked_sub(1).filter(is_header);
                    // A wider record further down is a damaged row of the same table.
                    if best.is_none_or(|(other, _, _)| other != delimiter) || header.is_some() {
                        widest = width;
                        best = Some((delimiter, header.unwrap_or(at), header.is_some()));
                    }
                }
            }
        }
        let (delimiter, at, has_header) = best.ok_or(BadFile::Format)?;
        Self::split(text, delimiter, at, has_header)
    }

    /// Splits the records at `start`, the index of the header or of the first row.
    fn split(text: &str, delimiter: u8, start: usize, has_header: bool) -> Result<Self, BadFile> {
        let mut rest = records(text, delimiter).peekable();
        let preamble = rest.by_ref().take(start).collect();
        let first = rest.peek().ok_or(BadFile::Format)?.cells().take(COLUMNS_MAX);
        let headings = first.map(|cell| Heading::new(if has_header { cell } else { "" })).collect();
        let rows = rest.skip(usize::from(has_header)).filter(|it| it.cells().any(|cell| !cell.is_empty()));
        let records: Vec<_> = rows.take(LINES_MAX + 1).collect();
        if records.len() > LINES_MAX {
            return Err(BadFile::TooLong);
        }
        Ok(Self { preamble, headings, records })
    }

    /// The error for a cell that does not have the `expected` form.
    pub(super) fn cell_error(&self, record: &Record, column: usize, expected: Expected) -> StatementError {
        StatementError::Cell {
            line: record.line,
            column: column + 1,
            heading: self.headings.get(column).map(|it| it.label.clone()).unwrap_or_default(),
            cell: one_line(record.cell(column), EXCERPT_LEN_MAX),
            expected,
        }
    }

    /// Returns the column for the first of `names` that is in the header.
    pub(super) fn column(&self, names: &[&str]) -> Option<usize> {
        self.columns(names).first().copied()
    }

    /// Returns the columns for all of `names` that are in the header.
    pub(super) fn columns(&self, names: &[&str]) -> Vec<usize> {
        names.iter().filter_map(|name| self.headings.iter().position(|heading| heading.name == *name)).collect()
    }

    /// Refuses a record with more cells than the header, which means that an unquoted delimiter shifted them.
    pub(super) fn require_unshifted(&self, record: &Record) -> Result<(), StatementError> {
        match record.cells().enumerate().skip(self.headings.len()).find(|(_, cell)| !cell.is_empty()) {
            Some((column, _)) => Err(self.cell_error(record, column, Expected::EndOfLine)),
            None => Ok(()),
        }
    }
}

impl Heading {
    fn new(cell: &str) -> Self {
        let (name, remark) = cell.split_once(['(', '[']).unwrap_or((cell, ""));
        let name = name.trim();
        let (name, currency) = match name.rsplit_once(' ').and_then(|(name, last)| Some((name, currency(last)?))) {
            Some((name, currency)) => (name.trim_end_matches(" in"), Some(currency)),
            None => (name, currency(remark.trim_end_matches([')', ']']).trim_start_matches("in "))),
        };
        Self { name: normalise(name), label: one_line(cell, EXCERPT_LEN_MAX), currency }
    }

    /// Whether the name contains any of `parts`.
    pub(super) fn mentions(&self, parts: &[&str]) -> bool {
        parts.iter().any(|part| self.name.contains(part))
    }
}

impl Record {
    /// Returns a cell's text, or an empty string if the column does not exist.
    pub(super) fn cell(&self, column: impl Into<Option<usize>>) -> &str {
        column.into().and_then(|at| self.cells.get(at)).map_or("", str::trim)
    }

    pub(super) fn cells(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(str::trim)
    }
}

/// The text of a file, with `\n` for each line end.
pub(super) fn decode(file: &[u8]) -> Result<String, BadFile> {
    // The magic numbers of ZIP (including XLSX), PDF and legacy XLS.
    if [&b"PK\x03\x04"[..], b"%PDF", b"\xd0\xcf\x11\xe0"].iter().any(|start| file.starts_with(start)) {
        return Err(BadFile::Format);
    }
    let (encoding, bom_len) = Encoding::for_bom(file).unwrap_or_else(|| match file {
        [_, 0, ..] => (UTF_16LE, 0),
        [0, _, ..] => (UTF_16BE, 0),
        _ if std::str::from_utf8(file).is_ok() => (UTF_8, 0),
        // This byte is the euro sign in Latin-9, which leaves unused the range in which Windows-1252 has its own.
        _ if file.contains(&0xa4) && !file.iter().any(|byte| (0x80..0xa0).contains(byte)) => (ISO_8859_15, 0),
        _ => (WINDOWS_1252, 0),
    });
    Ok(encoding.decode_without_bom_handling(&file[bom_len..]).0.replace("\r\n", "\n").replace('\r', "\n"))
}

/// Only the letters and digits of a text, in lower case.
pub(super) fn normalise(text: &str) -> String {
    text.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// Parses an upper-case currency code or an unambiguous currency symbol.
pub(super) fn currency(text: &str) -> Option<Currency> {
    match text {
        "€" | "EURO" => Currency::new("EUR"),
        "£" => Currency::new("GBP"),
        _ => iso_currency::Currency::from_code(text).and_then(|_| Currency::new(text)),
    }
}

/// Normalises text for display: one line, single spaces, and at most `len_max` characters.
pub(super) fn one_line(text: &str, len_max: usize) -> String {
    let is_bidi_control = |it| matches!(it, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let words = text.split(|it: char| it.is_whitespace() || it.is_control() || is_bidi_control(it));
    let letters = words.filter(|word| !word.is_empty()).flat_map(|word| " ".chars().chain(word.chars()));
    letters.skip(1).take(len_max).collect::<String>().trim_end().to_owned()
}

/// Refuses a text with more cells than any table has, before they take memory.
fn check_size(text: &str) -> Result<(), BadFile> {
    if DELIMITERS.iter().all(|&delimiter| text.matches(char::from(delimiter)).nth(CELLS_MAX).is_none()) {
        return Ok(());
    }
    Err(if text.lines().nth(LINES_MAX).is_some() { BadFile::TooLong } else { BadFile::Format })
}

fn records(text: &str, delimiter: u8) -> impl Iterator<Item = Record> {
    let bytes = text.as_bytes();
    let reader = csv::ReaderBuilder::new().delimiter(delimiter).has_headers(false).flexible(true).from_reader(bytes);
    // Reading cannot fail: the text is in memory and is UTF-8, and records may have any length.
    reader.into_records().map_while(Result::ok).map(move |cells| {
        // The position that the CSV reader reports is before any empty lines that precede the record.
        let (line, at) = cells.position().map_or((1, 0), |it| (it.line() as usize, it.byte() as usize));
        let empty = bytes.get(at..).unwrap_or_default().iter().take_while(|&&byte| byte == b'\n').count();
        Record { line: line + empty, cells }
    })
}
