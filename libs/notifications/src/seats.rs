//! Seat names and sort order on tickets.

use vestibule_engine::{SEAT_COMPANION, SEAT_WHEELCHAIR, Seat, SeatId, SeatIndex, SeatMap};
use vestibule_web::views::{SeatKind, SeatName};

/// Returns the section name, the row name and the seat.
fn find<'a>(map: &'a SeatMap, index: &SeatIndex, seat: SeatId) -> Option<(&'a str, &'a str, &'a Seat)> {
    let span = index.row_of(seat)?;
    let section = map.sections.get(span.section as usize)?;
    let row = section.rows.get(span.row as usize)?;
    Some((&section.name, &row.name, row.seats.get(seat.0.checked_sub(span.first.0)? as usize)?))
}

/// Section, row and number of a seat. A row may have no name.
pub fn name_of(map: &SeatMap, index: &SeatIndex, seat: SeatId) -> Option<SeatName> {
    let (section, row, seat) = find(map, index, seat)?;
    let row = if row.is_empty() { "–" } else { row };
    Some(SeatName { section: section.to_owned(), row: row.to_owned(), seat: seat.number.clone() })
}

/// Whether the seat is a wheelchair space or a companion seat.
pub fn kind_of(map: &SeatMap, index: &SeatIndex, seat: SeatId) -> Option<SeatKind> {
    match find(map, index, seat)?.2.flags {
        flags if flags & SEAT_WHEELCHAIR != 0 => Some(SeatKind::Wheelchair),
        flags if flags & SEAT_COMPANION != 0 => Some(SeatKind::Companion),
        _ => None,
    }
}

/// The sort key for seat lists: wheelchair spaces, companion seats, then by row and seat number, regardless of the
/// row's numbering direction.
pub fn listed_at(map: &SeatMap, index: &SeatIndex, seat: SeatId) -> impl Ord + use<> {
    let kind = kind_of(map, index, seat);
    let number = name_of(map, index, seat).map(|name| (name.seat.len(), name.seat));
    (kind.is_none(), kind, index.row_of(seat).map(|span| span.first), number)
}
