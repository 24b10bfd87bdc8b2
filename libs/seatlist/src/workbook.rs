//! Reads XLSX workbooks.

use crate::columns::Columns;
use crate::line::{COLUMNS_MAX, Cell, Line};
use crate::parser::{HEADER_SEARCH_LINES, SeatList, SeatListParser};
use crate::table::Table;
use calamine::{DataRef, Reader, SheetType, SheetVisible, Xlsx};
use std::collections::BTreeMap;
use std::io::{Cursor, Read, copy, sink};
use std::panic::{AssertUnwindSafe, catch_unwind};
use zip::ZipArchive;

/// The maximum decompressed size of the sheets, in bytes. A list of 100,000 seats needs about half.
const SHEETS_LEN_MAX: u64 = 64 << 20;
/// The maximum decompressed size of the other parts, whose strings are kept in memory.
const OTHERS_LEN_MAX: u64 = SHEETS_LEN_MAX / 4;
/// The maximum number of files in the archive.
const FILES_MAX: usize = 1_000;
/// The maximum number of sheets examined.
const SHEETS_MAX: usize = 100;
const NO_WORKBOOK: &str = "is not a readable XLSX workbook: save it as XLSX or CSV, without a password";

type Workbook<'a> = Xlsx<Cursor<&'a [u8]>>;

pub(crate) fn read(file: &[u8], parser: SeatListParser) -> Result<SeatList, String> {
    with_workbook(file, |workbook| read_sheets(workbook, parser))
}

/// Reads the first `rows_max` rows of the first sheet that is not empty.
pub(crate) fn read_table(file: &[u8], rows_max: usize) -> Result<Table, String> {
    with_workbook(file, |workbook| {
        let mut table = Table::default();
        for name in visible_sheets(workbook) {
            if table.rows.is_empty() {
                table = Table::of_lines(lines(workbook, &name)?, rows_max)?;
            } else if !Table::of_lines(lines(workbook, &name)?, 1)?.rows.is_empty() {
                table.unread_sheets.push(name);
            }
        }
        Ok(table)
    })
}

fn with_workbook<T>(file: &[u8], read: impl FnOnce(&mut Workbook<'_>) -> Result<T, String>) -> Result<T, String> {
    check_size(file)?;
    let open_and_read = || read(&mut Xlsx::new(Cursor::new(file)).map_err(|_| NO_WORKBOOK.to_owned())?);
    // The library may panic on a broken file, which must not end the program.
    catch_unwind(AssertUnwindSafe(open_and_read)).unwrap_or_else(|_| Err("the workbook is broken".to_owned()))
}

/// Guards against ZIP bombs by decompressing and discarding everything, because declared sizes may be false.
fn check_size(file: &[u8]) -> Result<(), String> {
    let mut package = ZipArchive::new(Cursor::new(file)).map_err(|_| NO_WORKBOOK.to_owned())?;
    if package.len() > FILES_MAX {
        return Err(format!("the workbook has more than {FILES_MAX} parts"));
    }
    let mut sheets = SHEETS_LEN_MAX;
    let mut others = OTHERS_LEN_MAX;
    for number in 0..package.len() {
        let mut part = package.by_index(number).map_err(|error| format!("the workbook is broken: {error}"))?;
        let name = part.name().map(|name| name.to_lowercase()).unwrap_or_default();
        // Parts may have any name, so all of them count.
        let room = if name.contains("worksheets/") || name.contains("media/") { &mut sheets } else { &mut others };
        let len = copy(&mut part.by_ref().take(*room + 1), &mut sink());
        let len = len.map_err(|error| format!("the workbook is broken: {error}"))?;
        *room = room.checked_sub(len).ok_or("the workbook is too large once it is unpacked")?;
    }
    Ok(())
}

fn visible_sheets(workbook: &Workbook<'_>) -> Vec<String> {
    let is_read =
        |sheet: &&calamine::Sheet| sheet.typ == SheetType::WorkSheet && sheet.visible == SheetVisible::Visible;
    workbook.sheets_metadata().iter().filter(is_read).take(SHEETS_MAX).map(|sheet| sheet.name.clone()).collect()
}

fn read_sheets(workbook: &mut Workbook<'_>, mut parser: SeatListParser) -> Result<SeatList, String> {
    let names = visible_sheets(workbook);
    let mut with_header = Vec::new();
    for name in &names {
        let lines = lines(workbook, name)?.take(HEADER_SEARCH_LINES).filter_map(Result::ok);
        if lines.filter_map(|line| Columns::find(&line, &[])).any(|columns| columns.recognised_count() > 1) {
            with_header.push(name);
        }
    }
    if let [first, others @ ..] = &with_header[..]
        && !others.is_empty()
    {
        let others = others.iter().map(|name| format!("“{name}”")).collect::<Vec<_>>().join(", ");
        parser.warn_about_file(&format!("only the sheet “{first}” is read, and not {others}"));
    }
    let Some(name) = with_header.first().copied().or(names.first()) else {
        return Err("the workbook has no sheet".to_owned());
    };
    parser.read(lines(workbook, name)?)
}

/// The lines of a sheet that are not empty. The value of merged cells is repeated in each of their lines.
fn lines(workbook: &mut Workbook<'_>, sheet: &str) -> Result<impl Iterator<Item = Result<Line, String>>, String> {
    let broken = |error: calamine::XlsxError| format!("the workbook is broken: {error}");
    let merged = workbook.merge_cells_by_sheet_name(sheet).map_err(broken)?;
    let ends: BTreeMap<(u32, u32), u32> = merged.iter().map(|cells| (cells.start, cells.end.0)).collect();
    let mut cells = workbook.worksheet_cells_reader(sheet).map_err(broken)?;
    let mut next = None;
    let mut is_over = false;
    // Maps each column to the last line and the value of its current merged cell.
    let mut held: BTreeMap<u32, (u32, Cell)> = BTreeMap::new();
    Ok(std::iter::from_fn(move || {
        let mut line: Option<(u32, Vec<Cell>)> = None;
        while !is_over {
            let cell = match next.take().map_or_else(|| cells.next_cell_with_formula_metadata(), |cell| Ok(Some(cell)))
            {
                Ok(Some(cell)) => cell,
                Ok(None) => {
                    is_over = true;
                    break;
                }
                Err(error) => {
                    is_over = true;
                    return Some(Err(broken(error)));
                }
            };
            let (row, column) = cell.pos;
            let (current, found) = line.get_or_insert_with(|| (row, Vec::new()));
            if *current != row {
                next = Some(cell);
                break;
            }
            let is_unsaved = cell.formula.is_some() && cell.value == DataRef::Empty;
            let value = if is_unsaved { Cell::Formula } else { value(&cell.value) };
            if column as usize >= COLUMNS_MAX || value == Cell::Empty {
                continue;
            }
            if let Some(&end) = ends.get(&(row, column)) {
                held.insert(column, (end, value.clone()));
            }
            found.resize(found.len().max(column as usize + 1), Cell::Empty);
            found[column as usize] = value;
        }
        let (row, mut cells) = line?;
        held.retain(|_, (end, _)| *end >= row);
        for (&column, (_, value)) in &held {
            cells.resize(cells.len().max(column as usize + 1), Cell::Empty);
            if cells[column as usize] == Cell::Empty {
                cells[column as usize] = value.clone();
            }
        }
        Some(Ok(Line { number: u64::from(row) + 1, cells }))
    }))
}

fn value(value: &DataRef<'_>) -> Cell {
    match value {
        DataRef::Empty => Cell::Empty,
        DataRef::Int(number) => Cell::Number(*number as f64),
        DataRef::Float(number) => Cell::Number(*number),
        DataRef::String(text) => Cell::of_text(text),
        DataRef::SharedString(text) => Cell::of_text(text),
        DataRef::Bool(truth) => Cell::Text(truth.to_string()),
        DataRef::DateTime(date) => {
            let (year, month, day, ..) = date.to_ymd_hms_milli();
            Cell::Date(format!("{year}-{month:02}-{day:02}"))
        }
        DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => Cell::Date(text.clone()),
        DataRef::Error(error) => Cell::Text(error.to_string()),
    }
}
