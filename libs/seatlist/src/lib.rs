//! Imports a box office's seat list (CSV or XLSX) as a venue's seating plan.
//!
//! ```text
//!   CSV ── csv_file ──┐
//!                     ├─ lines ─▶ columns ─▶ parser ─▶ plan, prices, problems and warnings
//!   XLSX ─ workbook ──┘                      (seat_names and prices parse single cells)
//! ```
//!
//! [`read`] takes a file's bytes. Notations vary widely, so each kind of cell has a module that defines the accepted
//! forms. Ambiguous input is never guessed: it is reported with its line and column. The guide for organisers is
//! `docs/organise/seats.md`.
//!
//! Other lists share these readers: [`Table`] has the cells of any such file, and [`seat_numbers`] parses the notation.

mod columns;
mod csv_file;
mod line;
mod parser;
mod prices;
mod seat_names;
mod table;
mod ticket_types;
mod workbook;

pub use parser::{CategoryPrice, SEATS_MAX, SeatList};
pub use prices::{Price, PriceError, whole_number};
pub use seat_names::{is_plausible_seat_number, seat_numbers};
pub use table::{SeatColumns, Table, TableRow};
pub use ticket_types::ListedTicketType;

use parser::SeatListParser;
use vestibule_engine::plan::Answers;

/// Parses a seat list. Problems are reported in the result.
pub fn read(file: &[u8]) -> SeatList {
    read_answered(file, &Answers::new())
}

/// Like [`read`], with answers to the list's [questions](SeatList::questions).
pub fn read_answered(file: &[u8], answers: &Answers) -> SeatList {
    let listing = SeatListParser::new(answers.clone());
    let read = if is_workbook(file) { workbook::read(file, listing) } else { csv_file::read(file, listing) };
    read.unwrap_or_else(|reason| SeatListParser::refused(&reason))
}

/// Whether the bytes are a workbook or another ZIP archive.
pub fn is_workbook(file: &[u8]) -> bool {
    // The second signature is that of legacy and password-protected workbooks.
    file.starts_with(b"PK") || file.starts_with(&[0xd0, 0xcf, 0x11, 0xe0])
}

#[cfg(test)]
mod tests;
