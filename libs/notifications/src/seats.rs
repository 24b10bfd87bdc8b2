//! Seat names, marks and sort order on tickets.

use vestibule_engine::{SEAT_COMPANION, SEAT_RESTRICTED_VIEW, SEAT_WHEELCHAIR, Seat, SeatId, SeatIndex, SeatMap};
use vestibule_web::views::{SeatMark, SeatName};

/// Returns the section name, the row name and the seat.
fn find<'a>(map: &'a SeatMap, index: &SeatIndex, seat: SeatId) -> Option<(&'a str, &'a str, &'a Seat)> {
    let span = index.row_of(seat)?;
    let section = map.sections.get(span.section as usize)?;
    let row = section.rows.get(span.row as usize)?;
    Some((&section.name, &row.name, row.seats.get(seat.0.checked_sub(span.first.0)? as usize)?))
}

/// Section, row, number and marks of a seat. A row may have no name.
pub fn name_of(map: &SeatMap, index: &SeatIndex, seat: SeatId) -> Option<SeatName> {
    let (section, row, seat) = find(map, index, seat)?;
    let row = if row.is_empty() { "–" } else { row };
    Some(SeatName {
        section: section.to_owned(),
        row: row.to_owned(),
        seat: seat.number.clone(),
        marks: marks_of(seat.flags),
    })
}

/// The marks of a seat with these `SEAT_…` flags. Every page, email and ticket takes them from here.
pub fn marks_of(flags: u8) -> Vec<SeatMark> {
    let restricted = (flags & SEAT_RESTRICTED_VIEW != 0).then_some(SeatMark::Restricted);
    accessibility_mark(flags).into_iter().chain(restricted).collect()
}

fn accessibility_mark(flags: u8) -> Option<SeatMark> {
    if flags & SEAT_WHEELCHAIR != 0 {
        return Some(SeatMark::Wheelchair);
    }
    (flags & SEAT_COMPANION != 0).then_some(SeatMark::Companion)
}

/// The sort key for seat lists: wheelchair spaces, companion seats, then by row and seat number, regardless of the
/// row's numbering direction.
pub fn listed_at(map: &SeatMap, index: &SeatIndex, seat: SeatId) -> impl Ord + use<> {
    let kind = find(map, index, seat).and_then(|(_, _, seat)| accessibility_mark(seat.flags));
    let number = name_of(map, index, seat).map(|name| (name.seat.len(), name.seat));
    (kind.is_none(), kind, index.row_of(seat).map(|span| span.first), number)
}
