//! Where a ticket stands in its queue.

use vestibule_engine::{Method, ShowtimeView, TicketState, TicketView};
use vestibule_web::views::Place;

/// Whether the turn of a ticket is still to come, or is now.
pub(super) fn is_in_queue(ticket: &TicketView) -> bool {
    matches!(ticket.state, TicketState::Prequeue | TicketState::Waiting | TicketState::Called)
}

/// The place of a ticket, with the progress of the line from the newest status.
pub(super) fn queue_position(ticket: &TicketView, status: &ShowtimeView) -> Option<Place> {
    let place = ticket.place?;
    let called = status.cursor.min(place);
    let number = (status.method() == Method::Draw && ticket.number.0 <= status.entrants).then_some(ticket.number.0);
    Some(Place { place, ahead: turns_until(ticket, status)?.saturating_sub(1), called, number })
}

/// How many tickets are called until this one, which is included. Some may have left, so the ticket's own count is an
/// upper bound.
pub(super) fn turns_until(ticket: &TicketView, status: &ShowtimeView) -> Option<u64> {
    let places = ticket.place?.saturating_sub(status.cursor);
    Some(ticket.ahead.map_or(places, |ahead| ahead.min(places)))
}
