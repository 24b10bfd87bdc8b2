//! Reads which cells of a sheet are hidden, merged or computed.
//!
//! calamine does not report hidden rows and columns, and gives either a cell's style or its formula, but not both.

use super::package::{Package, attribute, broken};
use crate::line::COLUMNS_MAX;
use quick_xml::events::BytesStart;
use std::collections::{BTreeMap, BTreeSet};

/// The number of rows in Excel's grid.
const ROWS_MAX: u32 = 1 << 20;

/// A cell's row and column, counted from 0.
pub(super) type Position = (u32, u32);

/// The layout of a sheet. Sets of columns have one bit for each of the first [`COLUMNS_MAX`].
#[derive(Default)]
pub(super) struct Layout {
    /// The number of the last row with a value or a formula.
    pub(super) row_count: u32,
    /// The rows that are hidden by hand, by a filter or in a collapsed group.
    pub(super) hidden_rows: BTreeSet<u32>,
    /// The last cell of each merged range, by its first.
    pub(super) merged: BTreeMap<Position, Position>,
    hidden_columns: u64,
    filled_columns: u64,
    /// The columns with a formula, by row.
    formulas: BTreeMap<u32, u64>,
}

/// The reader's place in a sheet. Rows and cells without a reference follow the previous one.
#[derive(Default)]
struct Cursor {
    is_in_data: bool,
    cell: Position,
    next_row: u32,
    next_cell: Position,
}

impl Layout {
    pub(super) fn read(package: &mut Package<'_>, sheet: &str) -> Result<Self, String> {
        let mut layout = Self::default();
        let mut cursor = Cursor::default();
        package.scan_sheet(sheet, |element, depth| {
            layout.note(element, depth, &mut cursor).ok_or_else(|| broken("a cell reference is invalid"))
        })?;
        Ok(layout)
    }

    pub(super) fn is_column_hidden(&self, column: u32) -> bool {
        self.hidden_columns & bit(column) != 0
    }

    pub(super) fn has_formula(&self, (row, column): Position) -> bool {
        self.formulas.get(&row).is_some_and(|columns| columns & bit(column) != 0)
    }

    /// The letters of the hidden columns that are not empty.
    pub(super) fn hidden_column_names(&self) -> Vec<String> {
        let letter = |at: u8| char::from(b'A' + at);
        let name = |at: u8| (at / 26).checked_sub(1).into_iter().chain([at % 26]).map(letter).collect();
        let columns = self.hidden_columns & self.filled_columns;
        (0..COLUMNS_MAX as u8).filter(|&at| columns & bit(at.into()) != 0).map(name).collect()
    }

    /// Returns `None` if the element has an invalid reference.
    fn note(&mut self, element: &BytesStart<'_>, depth: usize, cursor: &mut Cursor) -> Option<()> {
        match (depth, element.local_name().as_ref(), cursor.is_in_data) {
            (1, name, _) => cursor.is_in_data = name == "sheetData",
            (2, "col", false) if is_hidden(element, "width") => {
                let first: u32 = attribute(element, "min")?.parse().ok()?;
                let last: u32 = attribute(element, "max")?.parse().ok()?;
                (first.saturating_sub(1)..last.min(COLUMNS_MAX as u32)).for_each(|at| self.hidden_columns |= bit(at));
            }
            (2, "mergeCell", false) => {
                let range = attribute(element, "ref").unwrap_or_default();
                if let Some((first, last)) = range.split_once(':') {
                    self.merged.extend(position(first).zip(position(last)));
                }
            }
            (2, "row", true) => {
                let row = attribute(element, "r").map_or(Some(cursor.next_row), |number| row_index(&number))?;
                cursor.next_row = row + 1;
                cursor.next_cell = (row, 0);
                if row < ROWS_MAX && is_hidden(element, "ht") {
                    self.hidden_rows.insert(row);
                }
            }
            (3, "c", true) => {
                cursor.cell = attribute(element, "r").map_or(Some(cursor.next_cell), |name| position(&name))?;
                cursor.next_cell.1 = cursor.cell.1.checked_add(1)?;
            }
            (4, name @ ("v" | "is" | "f"), true) => {
                let (row, column) = cursor.cell;
                if row >= ROWS_MAX {
                    return None;
                }
                self.row_count = self.row_count.max(row + 1);
                self.filled_columns |= bit(column);
                if name == "f" {
                    *self.formulas.entry(row).or_default() |= bit(column);
                }
            }
            _ => {}
        }
        Some(())
    }
}

fn bit(column: u32) -> u64 {
    const { assert!(COLUMNS_MAX == u64::BITS as usize) };
    1_u64.checked_shl(column).unwrap_or(0)
}

/// Whether a row or column is hidden, or has no height or width.
fn is_hidden(element: &BytesStart<'_>, size: &str) -> bool {
    matches!(attribute(element, "hidden").as_deref(), Some("1" | "true"))
        || attribute(element, size).is_some_and(|size| size.parse() == Ok(0.0_f64))
}

fn row_index(number: &str) -> Option<u32> {
    number.parse::<u32>().ok()?.checked_sub(1).filter(|row| *row < ROWS_MAX)
}

/// Parses a reference such as `B12`.
fn position(name: &str) -> Option<Position> {
    let (letters, number) = name.split_at(name.find(|letter: char| letter.is_ascii_digit())?);
    let mut digits = letters.bytes().filter(u8::is_ascii_alphabetic).map(|it| it.to_ascii_uppercase() - b'A' + 1);
    let column = digits.try_fold(0_u32, |column, digit| column.checked_mul(26)?.checked_add(digit.into()))?;
    Some((row_index(number)?, column.checked_sub(1)?))
}
