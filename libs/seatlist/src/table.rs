//! The cells of a CSV or XLSX file, or of rows pasted from a spreadsheet, for lists other than a venue's seats.

use crate::columns::{Columns, Field};
use crate::line::{Cell, Line};

/// A spreadsheet keeps 15 digits of a number, so it has changed any number from this one on.
const INEXACT_MIN: f64 = 1e15;

/// The rows of a table that are not blank.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Table {
    /// The rows, including any title and header.
    pub rows: Vec<TableRow>,
    /// The names of a workbook's further sheets that are not empty.
    pub unread_sheets: Vec<String>,
}

/// A row of a [`Table`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TableRow {
    /// The line number that an editor or spreadsheet shows.
    pub line: u64,
    /// The texts of the cells, up to the last one that is not empty.
    pub cells: Vec<String>,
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
    pub(crate) fn of_lines(lines: impl Iterator<Item = Result<Line, String>>, rows_max: usize) -> Result<Self, String> {
        let rows = lines.filter_map(|line| line.map(|line| TableRow::of_line(&line)).transpose());
        Ok(Self { rows: rows.take(rows_max).collect::<Result<_, _>>()?, unread_sheets: Vec::new() })
    }
}

impl TableRow {
    fn of_line(line: &Line) -> Option<Self> {
        let (last, _) = line.filled().last()?;
        let text = |cell: &Cell| match cell {
            Cell::Number(number) if *number >= INEXACT_MIN => format!("{number:E}").replace('E', "E+"),
            _ => cell.text().into_owned(),
        };
        Some(Self { line: line.number, cells: line.cells[..=last].iter().map(text).collect() })
    }

    /// The text in a column, which is empty if the row ends before it.
    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    /// The columns that this row titles, if it is the header of a seat list without levels.
    pub fn seat_columns(&self) -> Option<SeatColumns> {
        let line = Line { number: self.line, cells: self.cells.iter().map(|cell| Cell::of_text(cell)).collect() };
        let columns = Columns::find(&line, &[])?;
        if columns.recognised_count() < 2 || columns.at(Field::Level).is_some() {
            return None;
        }
        let at = |field| columns.at(field).map(|column| column.at);
        Some(SeatColumns { section: at(Field::Section), row: at(Field::Row), seats: at(Field::Seat)? })
    }
}
