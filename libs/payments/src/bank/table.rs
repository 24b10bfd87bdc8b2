//! Finds the header and the rows of a table in a CSV file.

use super::error::{BadFile, Expected, LINES_MAX, StatementError};
use std::cmp::Reverse;
use vestibule_engine::Currency;
use vestibule_text::{Csv, DELIMITERS, Record};

/// The maximum number of records before the header.
const PREAMBLE_LEN_MAX: usize = 50;
const COLUMNS_MAX: usize = 256;
/// The reader needs up to 24 bytes for each cell, even for an empty one.
const CELLS_MAX: usize = 128 * LINES_MAX;
/// The maximum length of a heading or cell that is shown to the user, in characters.
pub(super) const EXCERPT_LEN_MAX: usize = 60;
/// The labels of a row of totals, in normalised form.
#[rustfmt::skip]
const TOTALS: &[&str] = &[
    "total", "totals", "subtotal", "grandtotal", "sum", "summe", "gesamt", "gesamtsumme", "zwischensumme", "totaal",
    "totale", "balance", "saldo",
];

/// The header of a table, and the records below it that are not blank.
pub(super) struct Table {
    /// The records above the header.
    pub(super) preamble: Vec<Record>,
    /// The header, and its repetitions further down.
    pub(super) headers: Vec<Record>,
    /// One heading per column. They are empty if the file has no header.
    pub(super) headings: Vec<Heading>,
    pub(super) records: Vec<Record>,
    pub(super) delimiter: u8,
    /// The number of lines in the file.
    pub(super) line_count: usize,
}

/// A column heading.
pub(super) struct Heading {
    /// The name after [`normalise`], without any currency or bracketed remark.
    pub(super) name: String,
    /// The heading as written, for display.
    pub(super) label: String,
    pub(super) currency: Option<Currency>,
}

/// The place where a table begins, and how well it fits.
struct Start {
    /// The index of the header, or else of the first row.
    at: usize,
    has_header: bool,
    /// The highest score chooses the delimiter.
    score: usize,
}

impl Table {
    /// Parses a table. The header is the first record with the most `known` column names, and needs at least two.
    pub(super) fn read(text: &str, known: &[&[&str]]) -> Result<Self, BadFile> {
        let is_known = |cell: &&str| {
            let name = Heading::new(cell).name;
            known.iter().any(|names| names.contains(&name.as_str()))
        };
        Self::split(text, |csv| {
            let head = csv.records().take(PREAMBLE_LEN_MAX + 1).flatten();
            let counts = head.map(|record| record.cells().take(COLUMNS_MAX).filter(is_known).count());
            let (at, score) = counts.enumerate().min_by_key(|&(_, count)| Reverse(count))?;
            (score >= 2).then_some(Start { at, has_header: true, score })
        })
    }

    /// Parses a table whose header is unknown or missing. Its body starts at the first of the widest records that
    /// satisfy `is_data`, and the record above is the header if it is about as wide.
    pub(super) fn read_by_content(text: &str, is_data: impl Fn(&Record) -> bool) -> Result<Self, BadFile> {
        Self::split(text, |csv| {
            let head: Vec<_> = csv.records().take(PREAMBLE_LEN_MAX + 2).flatten().collect();
            let mut best = None::<Start>;
            for (at, record) in head.iter().enumerate() {
                let width = record.width();
                let widest = best.as_ref().map_or(2, |start| start.score);
                if width > widest && width <= COLUMNS_MAX && is_data(record) {
                    let is_header = |above: &usize| head[*above].width() + 1 >= width && !is_data(&head[*above]);
                    let header = at.checked_sub(1).filter(is_header);
                    // A wider record further down is a damaged row of the same table.
                    if best.is_none() || header.is_some() {
                        best = Some(Start { at: header.unwrap_or(at), has_header: header.is_some(), score: width });
                    }
                }
            }
            best
        })
    }

    /// Splits the records at the best start that any delimiter gives.
    fn split(text: &str, find_start: impl Fn(Csv<'_>) -> Option<Start>) -> Result<Self, BadFile> {
        check_size(text)?;
        let csv = Csv::with_best_delimiter(text, |csv| find_start(csv).map(|start| start.score));
        let Start { at, has_header, .. } = find_start(csv).ok_or(BadFile::Format)?;
        let mut rest = csv.records();
        let preamble = rest.by_ref().take(at).collect::<Result<_, _>>()?;
        let first = rest.next().ok_or(BadFile::Format)??;
        let labels = first.cells().take(COLUMNS_MAX).map(|cell| if has_header { cell } else { "" });
        let mut table = Self {
            preamble,
            headers: Vec::new(),
            headings: labels.map(Heading::new).collect(),
            records: Vec::new(),
            delimiter: csv.delimiter(),
            line_count: text.lines().count(),
        };
        if has_header {
            table.headers.push(first);
        } else {
            table.records.push(first);
        }
        for record in rest {
            let record = record?;
            if table.headers.first().is_some_and(|header| header.cells().eq(record.cells())) {
                table.headers.push(record);
            } else if !is_blank(&record) {
                table.records.push(record);
            }
            if table.records.len() > LINES_MAX || table.headers.len() > LINES_MAX {
                return Err(BadFile::TooLong);
            }
        }
        Ok(table)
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

pub(super) fn is_blank(record: &Record) -> bool {
    record.cells().all(str::is_empty)
}

/// Whether a record starts with a label such as `Total`.
pub(super) fn is_labelled_total(record: &Record) -> bool {
    record.cells().find(|cell| !cell.is_empty()).is_some_and(|cell| TOTALS.contains(&&*Heading::new(cell).name))
}

/// Names the quotation mark that has swallowed the table, if that is why none was found in `text`.
pub(super) fn explain_missing_table(text: &str, error: BadFile) -> BadFile {
    if error != BadFile::Format || text.contains('\0') || check_size(text).is_err() {
        return error;
    }
    let csv = Csv::with_best_delimiter(text, |csv| text.matches(char::from(csv.delimiter())).count());
    csv.records().take(PREAMBLE_LEN_MAX + 2).find_map(Result::err).map_or(error, BadFile::Quote)
}

/// The text of a file, with `\n` for each line end.
pub(super) fn decode(file: &[u8]) -> Result<String, BadFile> {
    // The magic numbers of ZIP (including XLSX), PDF and legacy XLS.
    if [&b"PK\x03\x04"[..], b"%PDF", b"\xd0\xcf\x11\xe0"].iter().any(|start| file.starts_with(start)) {
        return Err(BadFile::Format);
    }
    Ok(vestibule_text::decode(file).with_line_feeds())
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
