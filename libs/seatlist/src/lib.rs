//! Turns seat lists, as box offices keep them, into the plan of a venue.
//!
//! ```text
//!   CSV ── text ──┐
//!                 ├─ lines ─▶ columns ─▶ listing ─▶ a plan, prices, and all that is doubtful
//!   XLSX ─ workbook ┘                    (places, prices: what stands in a cell)
//! ```
//!
//! [`read`] takes the bytes of a file. People write the same thing in many ways, so each kind of cell has a file of its
//! own that says what is understood. What can be read in two ways is never guessed: it becomes a problem that names the
//! line and the column. `docs/operations/houses.md` tells organisers the rest.

mod columns;
mod compat;
mod line;
mod parser;
mod seat_names;
mod prices;
mod csv_file;
mod workbook;

pub use parser::{CategoryPrice, SEATS_MAX, SeatList};
pub use prices::{Price, PriceError, whole_number};

#[doc(hidden)]
pub use crate::compat::root::*;

use parser::SeatListParser;
use vestibule_engine::plan::Answers;

/// Reads a seat list. Problems are part of the answer.
pub fn read(file: &[u8]) -> SeatList {
    read_answered(file, &Answers::new())
}

/// The same with answers to its [questions](SeatList::questions).
pub fn read_answered(file: &[u8], answers: &Answers) -> SeatList {
    let listing = SeatListParser::new(answers.clone());
    let read = if is_workbook(file) { workbook::read(file, listing) } else { csv_file::read(file, listing) };
    read.unwrap_or_else(|reason| SeatListParser::refused(&reason))
}

/// Whether these are the bytes of a workbook, or of another packed file.
pub fn is_workbook(file: &[u8]) -> bool {
    // The second one begins old workbooks, and those with a password.
    file.starts_with(b"PK") || file.starts_with(&[0xd0, 0xcf, 0x11, 0xe0])
}

#[cfg(test)]
mod tests;
