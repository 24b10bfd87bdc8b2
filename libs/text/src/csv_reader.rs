//! Splits CSV text into records.

use csv::{ReaderBuilder, StringRecord};
use std::cmp::Reverse;

/// The delimiters that a file may have, most likely first.
pub const DELIMITERS: [u8; 4] = *b";,\t|";

/// A CSV text with its delimiter.
#[derive(Debug, Clone, Copy)]
pub struct Csv<'a> {
    text: &'a str,
    delimiter: u8,
}

/// A row of a [`Csv`]. Rows may have different numbers of cells.
#[derive(Debug)]
pub struct Record {
    /// The line number at which the record starts, counted from 1.
    pub line: usize,
    cells: StringRecord,
}

impl<'a> Csv<'a> {
    /// Chooses the first of [`DELIMITERS`] with the highest `score`, such as the number of known headings.
    /// Line numbers are correct only if the text [has line feeds](crate::Decoded::with_line_feeds).
    pub fn with_best_delimiter<S: Ord>(text: &'a str, score: impl Fn(Self) -> S) -> Self {
        let candidates = DELIMITERS.into_iter().map(|delimiter| Self { text, delimiter });
        candidates.min_by_key(|&csv| Reverse(score(csv))).expect("there are delimiters")
    }

    /// The byte between two cells.
    pub fn delimiter(self) -> u8 {
        self.delimiter
    }

    /// The records, including any header. Empty lines are skipped.
    pub fn records(self) -> impl Iterator<Item = Record> {
        let bytes = self.text.as_bytes();
        let reader =
            ReaderBuilder::new().delimiter(self.delimiter).has_headers(false).flexible(true).from_reader(bytes);
        // Reading cannot fail: the text is in memory and is UTF-8, and records may have any length.
        reader.into_records().map_while(Result::ok).map(move |cells| {
            // The position that the reader reports is before any empty lines that precede the record.
            let (line, at) = cells.position().map_or((1, 0), |it| (it.line() as usize, it.byte() as usize));
            let empty = bytes.get(at..).unwrap_or_default().iter().take_while(|&&byte| byte == b'\n').count();
            Record { line: line + empty, cells }
        })
    }
}

impl Record {
    /// A cell's trimmed text, or an empty string if the column does not exist.
    pub fn cell(&self, column: impl Into<Option<usize>>) -> &str {
        column.into().and_then(|at| self.cells.get(at)).map_or("", str::trim)
    }

    /// The trimmed text of each cell.
    pub fn cells(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(str::trim)
    }

    /// The number of cells, including empty ones.
    pub fn width(&self) -> usize {
        self.cells.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with_widest_header(text: &str) -> Csv<'_> {
        Csv::with_best_delimiter(text, |csv| csv.records().next().map(|header| header.width()))
    }

    #[test]
    fn highest_score_chooses_the_delimiter() {
        assert_eq!(with_widest_header("a|b|c;d").delimiter(), b'|');
    }

    #[test]
    fn most_likely_delimiter_wins_a_tie() {
        assert_eq!(with_widest_header("a,b;c").delimiter(), b';');
    }

    #[test]
    fn line_numbers_count_empty_lines_and_quoted_line_breaks() {
        let records = with_widest_header("\na;b\n\n\n\"c\nd\";e\nf").records();
        assert_eq!(records.map(|record| record.line).collect::<Vec<_>>(), [2, 5, 7]);
    }
}
