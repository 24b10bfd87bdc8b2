//! Imports a box office's seat list (CSV or XLSX) as a venue's seating plan.
//!
//! ```text
//!   CSV ── csv_file ──┐
//!                     ├─ lines ─▶ columns ─▶ parser ─▶ plan, prices, problems and warnings
//!   XLSX ─ workbook ──┘                      (seat_names and prices parse single cells)
//! ```
//!
//! [`read`] takes a file's bytes. Notations vary widely, so each kind of cell has a module that defines the accepted
//! forms. Ambiguous input is never guessed: it is reported with its line and column. [`LineCounts`] accounts for every
//! line of the file. The guide for organisers is `docs/organise/seats.md`.
//!
//! Other lists share these readers: [`Table`] has the cells of any such file, and [`seat_numbers`] parses the notation.

mod columns;
mod csv_file;
mod differences;
mod formats;
mod header;
mod line;
mod line_counts;
mod line_kind;
mod parser;
mod prices;
mod seat_counts;
mod seat_names;
mod table;
mod ticket_types;
mod totals;
mod workbook;

pub use formats::{is_workbook, read, read_answered};
pub use line::Appearance;
pub use line_counts::{LineCounts, LineSet, SkipReason};
pub use parser::{CategoryPrice, SEATS_MAX, SeatList};
pub use prices::{Price, PriceError, whole_number};
pub use seat_names::{is_plausible_seat_number, seat_numbers};
pub use table::{SeatColumns, Table, TableError, TableRow, UnreadParts};
pub use ticket_types::ListedTicketType;

#[cfg(test)]
mod tests;
