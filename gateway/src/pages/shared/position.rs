//! The position of a ticket in its queue.

use vestibule_engine::{Method, ShowtimeView, TicketState, TicketView};
use vestibule_web::views::Place;

/// Whether a ticket is waiting or has just been called.
pub(crate) fn is_in_queue(ticket: &TicketView) -> bool {
    matches!(ticket.state, TicketState::Prequeue | TicketState::Waiting | TicketState::Called)
}

/// A ticket's queue position, with the queue's progress from the latest status.
pub(crate) fn queue_position(ticket: &TicketView, status: &ShowtimeView) -> Option<Place> {
    let place = ticket.place?;
    let called = status.cursor.min(place);
    let number = (status.method() == Method::Draw && ticket.number.0 <= status.entrants).then_some(ticket.number.0);
    Some(Place { place, ahead: turns_until(ticket, status)?.saturating_sub(1), called, number })
}

/// The number of tickets still to be called, up to and including this one. Some buyers may have left, so the ticket's
/// own count is an upper bound.
pub(crate) fn turns_until(ticket: &TicketView, status: &ShowtimeView) -> Option<u64> {
    let places = ticket.place?.saturating_sub(status.cursor);
    Some(ticket.ahead.map_or(places, |ahead| ahead.min(places)))
}
