//! Finds the header of a seat list among its first lines.

use crate::columns::{Columns, Field};
use crate::line::{Cell, Line};
use crate::seat_names;
use vestibule_engine::{NAME_LEN_MAX, check_text};

/// The number of lines searched for the header.
pub(crate) const HEADER_SEARCH_LINES: usize = 50;

/// The index of the header and its columns. The error says what the file lacks.
pub(crate) fn find_header(lines: &[Line]) -> Result<(usize, Columns), String> {
    let headers = lines.iter().enumerate().filter_map(|(at, line)| Some((at, Columns::find(line, &lines[at + 1..])?)));
    // “Seats” alone may be the list's title, so prefer a line with more recognised columns.
    headers.min_by_key(|(at, columns)| (columns.recognised_count() < 2, lines[*at].is_hidden)).ok_or_else(
        || match lines.iter().find(|line| Columns::of(line, &[]).field_count() > 1) {
            Some(line) => format!(
                "line {}: no column has the seat numbers: title one “Seat”, or two “First seat” and “Last seat”",
                line.number
            ),
            None => {
                "the header line is missing: add one like “Section; Row; Seat; Category; Price” above the seats".into()
            }
        },
    )
}

/// The text of a line above the header, if it can be the venue's name.
pub(crate) fn title(line: &Line) -> Option<&String> {
    let text = line.filled().find_map(|(_, cell)| if let Cell::Text(text) = cell { Some(text) } else { None })?;
    (!text.starts_with("sep=") && check_text(text, NAME_LEN_MAX).is_ok()).then_some(text)
}

/// Whether a line above the header has seats, as it does after a list was sorted together with its header.
pub(crate) fn looks_like_seats(line: &Line, columns: &Columns) -> bool {
    let seat = columns.text(line, Field::Seat);
    let has_row = columns.at(Field::Row).is_none() || !columns.text(line, Field::Row).is_empty();
    let is_numbered = |seats: seat_names::Seats| !seats.are_ambiguous && !seats.numbers.concat().contains(' ');
    seat_names::standing_capacity(&seat).is_some()
        || has_row && seat.contains(char::is_numeric) && seat_names::seats(&seat).is_ok_and(is_numbered)
}
