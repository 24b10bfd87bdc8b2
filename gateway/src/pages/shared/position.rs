//! The position of a ticket in its queue.

use crate::cache::Status;
use vestibule_engine::{CLOSELY_COUNTED_MAX, Method, Millis, QueueState, TicketView, Timestamp};
use vestibule_web::views::Place;

/// How long buyers are told that a sale which was closed manually may reopen.
const REOPENS_WITHIN: Millis = Millis(60 * 60_000);

/// A ticket's queue position, with the queue's progress from the latest status.
pub(crate) fn queue_position(ticket: &TicketView, status: &Status) -> Option<Place> {
    let view = &status.view;
    let place = ticket.place?;
    let called = view.cursor.min(place);
    let number = (view.method() == Method::Draw && ticket.number.0 <= view.entrants).then_some(ticket.number.0);
    Some(Place { place, ahead: people_ahead(ticket, status)?, called, number })
}

/// An upper bound on the people who will be called before this ticket. The ticket may be older than the status.
pub(crate) fn people_ahead(ticket: &TicketView, status: &Status) -> Option<u64> {
    let queue = &status.sale.queue;
    let place = ticket.place?;
    let when_read = ticket.ahead.map(|turns| turns.saturating_sub(1));
    if place <= queue.cursor {
        // The buyer has rejoined after a missed call, and waits only for others who did. Such a ticket is not cached.
        return Some(when_read.unwrap_or(0));
    }
    Some(queue.ahead_of(place).min(when_read.unwrap_or(u64::MAX)) + queue.returned)
}

/// Whether pages must say "up to" before this count.
pub(crate) fn is_rough_count(ahead: u64) -> bool {
    ahead >= CLOSELY_COUNTED_MAX
}

/// Whether the sale was recently closed manually. That may have been a mistake, so waiting buyers must notice if it
/// reopens.
pub(crate) fn is_recently_closed(status: &Status, now: Timestamp) -> bool {
    let view = &status.view;
    let is_by_hand = view.sale.closes_at.is_none_or(|at| at > now);
    let is_final = status.is_past_round() || status.is_superseded(status.queue());
    view.state == QueueState::Closed && is_by_hand && !is_final && now - view.updated_at < REOPENS_WITHIN
}
