//! Tells the lines with seats from the others.

use crate::columns::{Columns, Field};
use crate::line::{Cell, Line};
use crate::totals::{KnownNames, Totals};

/// What a line contains.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum LineKind {
    Blank,
    /// Any line above the header.
    Title,
    Header,
    Totals(Totals),
    /// A formula without a result, in this column.
    UnsavedFormula(usize),
    /// Only this text, which names a section if seats follow it.
    Heading(String),
    Seats,
}

impl LineKind {
    /// `header` is the header's line number.
    pub(crate) fn of(line: &Line, header: u64, columns: &Columns, known: &KnownNames) -> Self {
        let mut filled = line.filled();
        let Some((at, first)) = filled.next() else { return Self::Blank };
        if line.number < header {
            return Self::Title;
        }
        if line.number == header || columns.at(Field::Seat).is_some_and(|it| line.cell(it.at).text() == it.title) {
            return Self::Header;
        }
        if let Some(totals) = known.totals(line, columns) {
            return Self::Totals(totals);
        }
        if let Some((at, _)) = line.filled().find(|(_, cell)| **cell == Cell::Formula) {
            return Self::UnsavedFormula(at);
        }
        let is_in_section = columns.at(Field::Section).is_none_or(|column| column.at == at);
        let is_seat = columns.at(Field::Seat).is_some_and(|column| column.at == at);
        match first {
            Cell::Text(name) if filled.next().is_none() && is_in_section && !is_seat => Self::Heading(name.clone()),
            _ => Self::Seats,
        }
    }
}
