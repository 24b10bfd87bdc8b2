//! Reads XLSX workbooks as a spreadsheet shows them.

mod layout;
mod number_format;
mod package;
mod rows;

use crate::columns::Columns;
use crate::header::HEADER_SEARCH_LINES;
use crate::line::Line;
use crate::parser::{SeatList, SeatListParser};
use crate::table::{Table, UnreadParts};
use calamine::{DataRef, Reader, Sheet, SheetType, SheetVisible, Xlsx};
use layout::Layout;
use package::{NO_WORKBOOK, Package, broken};
use rows::Rows;
use std::io::Cursor;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// Excel's limit on a sheet's name, in characters.
const SHEET_NAME_LEN_MAX: usize = 31;

/// How much a sheet looks like the wanted list.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    None,
    Rows,
    Header,
}

struct Workbook<'a> {
    cells: Xlsx<Cursor<&'a [u8]>>,
    package: Package<'a>,
}

/// Reads the first visible sheet that has the header of a seat list.
pub(crate) fn read(file: &[u8], mut parser: SeatListParser) -> Result<SeatList, String> {
    with_workbook(file, |workbook| {
        let (name, layout) = workbook.choose_sheet(|rows| {
            let mut headers = rows.take(HEADER_SEARCH_LINES).flatten().filter_map(|line| Columns::find(&line, &[]));
            if headers.any(|columns| columns.recognised_count() > 1) { Fit::Header } else { Fit::None }
        })?;
        parser.note_unread_parts(&shortened(&name), workbook.unread_parts(&name, &layout));
        parser.read(workbook.rows(&name, &layout)?, layout.row_count.into())
    })
}

/// Reads the first `rows_max` rows of the first visible sheet that has such a title, or else that shows any rows.
pub(crate) fn read_table(file: &[u8], rows_max: usize, is_title: fn(&str) -> bool) -> Result<Table, String> {
    with_workbook(file, |workbook| {
        let (name, layout) = workbook.choose_sheet(|rows| {
            let shown = rows.filter(|line| !line.as_ref().is_ok_and(|it| it.is_hidden)).take(HEADER_SEARCH_LINES);
            let has_title = |line: Line| line.filled().any(|(_, cell)| is_title(&cell.text()));
            shown.map(|line| if line.is_ok_and(has_title) { Fit::Header } else { Fit::Rows }).max().unwrap_or(Fit::None)
        })?;
        let unread = workbook.unread_parts(&name, &layout);
        Ok(Table { unread, ..Table::of_lines(workbook.rows(&name, &layout)?, layout.row_count.into(), rows_max)? })
    })
}

fn with_workbook<T>(file: &[u8], read: impl FnOnce(&mut Workbook<'_>) -> Result<T, String>) -> Result<T, String> {
    let open_and_read = || {
        let package = Package::open(file)?;
        let cells = Xlsx::new(Cursor::new(file)).map_err(|_| NO_WORKBOOK)?;
        read(&mut Workbook { cells, package })
    };
    // The library may panic on a broken file, which must not end the program.
    catch_unwind(AssertUnwindSafe(open_and_read)).unwrap_or_else(|_| Err("the workbook is broken".to_owned()))
}

impl<'file> Workbook<'file> {
    fn sheets(&self) -> Vec<Sheet> {
        self.cells.sheets_metadata().iter().filter(|sheet| sheet.typ == SheetType::WorkSheet).cloned().collect()
    }

    /// The first visible sheet among those that fit best.
    fn choose_sheet(&mut self, fit_of: impl Fn(Rows<'_, '_>) -> Fit) -> Result<(String, Layout), String> {
        let mut chosen = None;
        let mut best = None;
        for Sheet { name, .. } in self.sheets().into_iter().filter(|sheet| sheet.visible == SheetVisible::Visible) {
            let layout = Layout::read(&mut self.package, &name)?;
            let fit = Some(fit_of(self.rows(&name, &layout)?));
            if fit > best {
                best = fit;
                chosen = Some((name, layout));
            }
            if best == Some(Fit::Header) {
                break;
            }
        }
        chosen.ok_or_else(|| "the workbook has no sheet".to_owned())
    }

    fn rows<'a>(&'a mut self, sheet: &str, layout: &'a Layout) -> Result<Rows<'a, 'file>, String> {
        Ok(Rows::new(self.cells.worksheet_cells_reader(sheet).map_err(broken)?, layout))
    }

    fn unread_parts(&mut self, chosen: &str, layout: &Layout) -> UnreadParts {
        let mut unread = UnreadParts { hidden_columns: layout.hidden_column_names(), ..UnreadParts::default() };
        for Sheet { name, visible, .. } in self.sheets() {
            if name != chosen && !self.is_empty(&name) {
                let names =
                    if visible == SheetVisible::Visible { &mut unread.sheets } else { &mut unread.hidden_sheets };
                names.push(shortened(&name));
            }
        }
        unread
    }

    /// Whether a sheet is known to have no values.
    fn is_empty(&mut self, sheet: &str) -> bool {
        let Ok(mut cells) = self.cells.worksheet_cells_reader(sheet) else { return false };
        let mut all = std::iter::from_fn(|| cells.next_cell().transpose());
        all.all(|cell| cell.is_ok_and(|it| *it.get_value() == DataRef::Empty))
    }
}

fn shortened(sheet: &str) -> String {
    sheet.chars().take(SHEET_NAME_LEN_MAX).collect()
}
