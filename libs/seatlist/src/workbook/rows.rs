//! Turns the cells of a sheet into lines, as the sheet shows them.

use super::layout::{Layout, Position};
use super::number_format::NumberFormat;
use super::package::{SHEETS_LEN_MAX, TOO_LARGE, broken};
use crate::line::{Appearance, COLUMNS_MAX, Cell, Line};
use calamine::{DataRef, XlsxCellReader};
use std::collections::BTreeMap;
use std::io::Cursor;

/// The rows of a sheet that are not empty. The value of merged cells is repeated in each of their lines, and hidden
/// columns are empty.
pub(super) struct Rows<'a, 'file> {
    cells: XlsxCellReader<'a, Cursor<&'file [u8]>>,
    layout: &'a Layout,
    /// The first cell of the next row.
    next: Option<ShownCell>,
    /// Maps each column to the last row and the value of its current merged cell.
    held: BTreeMap<u32, (u32, Cell)>,
    /// The parsed formats, by style.
    formats: BTreeMap<usize, NumberFormat>,
    /// The bytes of text that may still follow. Any number of cells can show one shared string.
    room: usize,
    is_over: bool,
}

struct ShownCell {
    position: Position,
    value: Cell,
    appearance: Option<Appearance>,
    is_struck_out: bool,
}

impl<'a, 'file> Rows<'a, 'file> {
    pub(super) fn new(cells: XlsxCellReader<'a, Cursor<&'file [u8]>>, layout: &'a Layout) -> Self {
        let room = SHEETS_LEN_MAX as usize;
        Self { cells, layout, next: None, held: BTreeMap::new(), formats: BTreeMap::new(), room, is_over: false }
    }

    /// The next cell that is not empty.
    fn read_cell(&mut self) -> Result<Option<ShownCell>, String> {
        while !self.is_over {
            let Some((cell, style_id)) = self.cells.next_cell_with_style_id().map_err(broken)? else { break };
            let position = cell.get_position();
            let style = self.cells.styles().get(style_id);
            let code = style.and_then(|it| it.number_format.as_ref()).map_or("", |it| &it.format_code);
            let format = self.formats.entry(style_id).or_insert_with(|| NumberFormat::parse(code));
            let (value, appearance) = match cell.get_value() {
                DataRef::Empty if self.layout.has_formula(position) => (Cell::Formula, None),
                value => shown(value, format),
            };
            let len = if let DataRef::SharedString(text) = cell.get_value() { text.len() } else { 0 };
            let is_struck_out = style.and_then(|it| it.font.as_ref()).is_some_and(|font| font.strikethrough);
            self.room = self.room.checked_sub(len.max(value.text_len())).ok_or(TOO_LARGE)?;
            if value != Cell::Empty {
                return Ok(Some(ShownCell { position, value, appearance, is_struck_out }));
            }
        }
        self.is_over = true;
        Ok(None)
    }

    fn read_row(&mut self) -> Result<Option<Line>, String> {
        let Some(first) = self.next.take().map_or_else(|| self.read_cell(), |cell| Ok(Some(cell)))? else {
            return Ok(None);
        };
        let row = first.position.0;
        let mut line = Line { number: u64::from(row) + 1, ..Line::default() };
        self.place(first, &mut line);
        while let Some(cell) = self.read_cell()? {
            if cell.position.0 < row {
                return Err(broken("its rows are out of order"));
            }
            if cell.position.0 > row {
                self.next = Some(cell);
                break;
            }
            self.place(cell, &mut line);
        }
        let has_only_hidden_cells = line.cells.is_empty() && !line.has_more_columns;
        line.is_hidden = has_only_hidden_cells || self.layout.hidden_rows.contains(&row);
        self.held.retain(|_, (last, _)| *last >= row);
        for (&column, (_, value)) in &self.held {
            if *line.cell(column as usize) == Cell::Empty {
                self.room = self.room.checked_sub(value.text_len()).ok_or(TOO_LARGE)?;
                line.set(column as usize, value.clone());
            }
        }
        Ok(Some(line))
    }

    fn place(&mut self, ShownCell { position, value, appearance, is_struck_out }: ShownCell, line: &mut Line) {
        let (last_row, last_column) = self.layout.merged.get(&position).copied().unwrap_or(position);
        // A merged cell is visible as long as one of its columns is.
        let Some(column) = (position.1..=last_column.max(position.1)).find(|at| !self.layout.is_column_hidden(*at))
        else {
            return;
        };
        if column as usize >= COLUMNS_MAX {
            line.has_more_columns = true;
            return;
        }
        if last_row > position.0 {
            self.held.insert(column, (last_row, value.clone()));
        }
        let appearances = appearance.into_iter().chain(is_struck_out.then_some(Appearance::StruckOut));
        line.appearances.retain(|(at, _)| *at != column as usize);
        line.appearances.extend(appearances.map(|it| (column as usize, it)));
        line.set(column as usize, value);
    }
}

impl Iterator for Rows<'_, '_> {
    type Item = Result<Line, String>;

    fn next(&mut self) -> Option<Self::Item> {
        let row = self.read_row();
        self.is_over |= row.is_err();
        row.transpose()
    }
}

fn shown(value: &DataRef<'_>, format: &NumberFormat) -> (Cell, Option<Appearance>) {
    let date = |text| (Cell::Date(text), Some(Appearance::Decorated));
    match value {
        DataRef::Empty => (Cell::Empty, None),
        DataRef::Int(number) => format.show_number(*number as f64),
        DataRef::Float(number) => format.show_number(*number),
        DataRef::String(text) => format.show_text(text),
        DataRef::SharedString(text) => format.show_text(text),
        DataRef::Bool(truth) => (Cell::Text(truth.to_string()), None),
        DataRef::DateTime(time) => {
            let (year, month, day, ..) = time.to_ymd_hms_milli();
            date(format!("{year}-{month:02}-{day:02}"))
        }
        DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => date(text.clone()),
        DataRef::Error(error) => (Cell::Text(error.to_string()), None),
    }
}
