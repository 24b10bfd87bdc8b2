//! The cells of a CSV or XLSX file, or of rows pasted from a spreadsheet, for lists other than a venue's seats.

use crate::columns::{Columns, Field, SeatTitle};
use crate::line::{Appearance, COLUMNS_MAX, Cell, INEXACT_MIN, Line};
use crate::line_counts::{LineCounts, SkipReason};
use std::fmt;
use vestibule_text::StrayQuote;

/// The rows of a table that are neither blank nor hidden.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Table {
    /// The rows, including any title and header.
    pub rows: Vec<TableRow>,
    /// The file's other lines. The counts add up once the caller has counted each row, unless there were too many rows.
    pub lines: LineCounts,
    /// What else a workbook contains.
    pub unread: UnreadParts,
}

/// The parts of a workbook that have values, but are not read.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct UnreadParts {
    /// The names of the other visible sheets.
    pub sheets: Vec<String>,
    /// The names of the hidden sheets.
    pub hidden_sheets: Vec<String>,
    /// The letters of the hidden columns.
    pub hidden_columns: Vec<String>,
}

/// Why a file is no [`Table`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TableError {
    /// A quotation mark would merge lines.
    StrayQuote(StrayQuote),
    /// Any other reason, in English.
    Unreadable(String),
}

impl From<String> for TableError {
    fn from(reason: String) -> Self {
        Self::Unreadable(reason)
    }
}

impl fmt::Display for TableError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::StrayQuote(quote) => quote.fmt(f),
            Self::Unreadable(reason) => f.write_str(reason),
        }
    }
}

/// A row of a [`Table`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TableRow {
    /// The line number that an editor or spreadsheet shows.
    pub line: u64,
    /// The texts of the cells, up to the last one that is not empty.
    pub cells: Vec<String>,
    /// The columns whose cells look different in the sheet.
    pub appearances: Vec<(usize, Appearance)>,
}

/// The indexes of the columns that name seats.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SeatColumns {
    /// The column of sections, if there is one.
    pub section: Option<usize>,
    /// The column of rows, if there is one.
    pub row: Option<usize>,
    /// The column of seat numbers.
    pub seats: usize,
}

impl Table {
    /// `total` is the number of lines in the file.
    pub(crate) fn of_lines<E: From<String>>(
        mut lines: impl Iterator<Item = Result<Line, E>>,
        total: u64,
        rows_max: usize,
    ) -> Result<Self, E> {
        let mut table = Self { lines: LineCounts::new(total), ..Self::default() };
        while table.rows.len() < rows_max {
            let Some(line) = lines.next().transpose()? else {
                table.lines.pass_end();
                break;
            };
            table.lines.pass(&line);
            match TableRow::of_line(&line) {
                _ if line.is_hidden => table.lines.skip(SkipReason::Hidden, line.number),
                Some(row) => table.rows.push(row),
                None if line.has_more_columns => {
                    return Err(format!("line {}: only the first {COLUMNS_MAX} columns are read", line.number).into());
                }
                None => table.lines.skip(SkipReason::Blank, line.number),
            }
        }
        Ok(table)
    }
}

impl TableRow {
    fn of_line(line: &Line) -> Option<Self> {
        let (last, _) = line.filled().last()?;
        let text = |cell: &Cell| match cell {
            Cell::Number(number) if *number >= INEXACT_MIN => format!("{number:E}").replace('E', "E+"),
            _ => cell.text().into_owned(),
        };
        let cells = line.cells[..=last].iter().map(text).collect();
        Some(Self { line: line.number, cells, appearances: line.appearances.clone() })
    }

    /// The text in a column, which is empty if the row ends before it.
    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    /// The columns that this row titles, if it is the header of a seat list without levels, in which one column names
    /// all seats of a line.
    pub fn seat_columns(&self) -> Option<SeatColumns> {
        let line = Line { cells: self.cells.iter().map(|cell| Cell::of_text(cell)).collect(), ..Line::default() };
        let columns = Columns::find(&line, &[])?;
        let has_others = columns.at(Field::Level).is_some() || columns.has_span_end();
        if columns.recognised_count() < 2 || has_others || columns.seat_title() != SeatTitle::Plain {
            return None;
        }
        let at = |field| columns.at(field).map(|column| column.at);
        Some(SeatColumns { section: at(Field::Section), row: at(Field::Row), seats: at(Field::Seat)? })
    }
}
