//! Splits CSV text into records.

use crate::stray_quote::{RawRecord, StrayQuote};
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
    /// The line number at which it ends. A quoted cell may have line breaks.
    pub last_line: usize,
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

    /// The records, including any header. Empty lines are skipped. A record that a stray quotation mark has merged with
    /// the lines below it is an error.
    pub fn records(self) -> impl Iterator<Item = Result<Record, StrayQuote>> {
        // The reader would skip a byte-order mark, but count it in its positions.
        let text = self.text.trim_start_matches('\u{feff}');
        let mut builder = ReaderBuilder::new();
        let mut reader =
            builder.delimiter(self.delimiter).has_headers(false).flexible(true).from_reader(text.as_bytes());
        let mut previous_width = 0;
        std::iter::from_fn(move || {
            let start = reader.position().clone();
            let mut cells = StringRecord::new();
            // Reading cannot fail: the text is in memory and is UTF-8, and records may have any length.
            if !reader.read_record(&mut cells).ok()? {
                return None;
            }
            let consumed = text.get(start.byte() as usize..reader.position().byte() as usize).unwrap_or_default();
            // The reader's position is before any empty lines that precede the record.
            let own = consumed.trim_start_matches(['\r', '\n']);
            let line = start.line() as usize + consumed[..consumed.len() - own.len()].matches('\n').count();
            let widths = [cells.len(), std::mem::replace(&mut previous_width, cells.len())];
            if !own.contains('"') {
                return Some(Ok(Record { line, last_line: line, cells }));
            }
            let raw = RawRecord { text: own, line, delimiter: self.delimiter.into(), widths };
            let last_line = line + own.trim_end_matches('\n').matches('\n').count();
            Some(raw.check_quotes().map(|()| Record { line, last_line, cells }))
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
        Csv::with_best_delimiter(text, |csv| csv.records().flatten().next().map(|header| header.width()))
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
        assert_eq!(lines("\na;b\n\n\n\"c\nd\";e\nf"), Ok(vec![(2, 2), (5, 6), (7, 7)]));
    }

    /// The first and last line of each record.
    fn lines(text: &str) -> Result<Vec<(usize, usize)>, StrayQuote> {
        with_widest_header(text).records().map(|record| record.map(|it| (it.line, it.last_line))).collect()
    }

    #[test]
    fn quotation_that_is_never_closed_is_refused() {
        for text in ["a,b\n\nc,\"d\ne,f\n", "a,b\n\nc,\"d", "a,b\n\n\"", "a,b\n\nc,\"d\"\"\n", "a,b\n\"c\nd\",\"e\nf"] {
            assert_eq!(lines(text), Err(StrayQuote { line: 3, closed_in: None }), "{text}");
        }
    }

    #[test]
    fn quotation_that_another_stray_mark_closes_is_refused() {
        for rows in [
            "1,\"Ann,x\n2,Bob,x\n3,\"Cem,x",
            "1,\"Ann,x\n2,Bob,x\n3,\"Cem, Dr\",x",
            "1,\"Ann,x\n2,Bob,x\n3,Cem\",x",
            "1,Ann,\"x\n2,Bob,x\n3\",Cem,x",
            "1,Ann,\"\n\n3,Cem,\"",
        ] {
            let text = format!("a,b,c\n{rows}\n4,Dora,x\n");
            assert_eq!(lines(&text), Err(StrayQuote { line: 2, closed_in: Some(4) }), "{rows}");
        }
    }

    #[test]
    fn quoted_line_breaks_and_marks_inside_a_cell_are_read() {
        for (row, last) in [
            ("1,Ann,\"Flat 2, Main Street\nLondon, UK\"", 3),
            ("1,\"say \"\"hi\"\",\n\nthen go\" ,x", 4),
            ("1,12\" step,x", 2),
            ("1,\"Ann\" Example,\"\"", 2),
        ] {
            assert_eq!(lines(&format!("a,b,c\n{row}\n")), Ok(vec![(1, 1), (2, last)]), "{row}");
        }
    }
}
