//! The rules that all ways into a room's site share.

use crate::services::Room;
use url::Url;
use vestibule_engine::{TicketId, Timestamp};
use vestibule_room_guard::{ReturnUrl, Session, Signer};

pub(crate) fn unix_secs(at: Timestamp) -> u64 {
    at.0 / 1_000
}

/// The room's signer. `id` is the room's id as text.
pub(crate) fn signer<'a>(room: &'a Room, id: &'a str, now: Timestamp) -> Signer<'a> {
    Signer::new(id, &room.secret, room.previous_secret(now).map(|(secret, _)| secret))
}

/// Whether the room's list allows this URL, as a browser would resolve it.
pub(crate) fn allows(room: &Room, url: &ReturnUrl) -> bool {
    Url::parse(&url.to_string()).is_ok_and(|url| room.allows_return_to(&url))
}

pub(crate) fn has_ended(room: &Room, now: Timestamp) -> bool {
    room.record.ends_at() <= now
}

/// Whether new visitors are let through: the room is switched off, or it fails open and its queue
/// is unreachable or its run has ended.
pub(crate) fn lets_everybody_in(room: &Room, now: Timestamp) -> bool {
    !room.options.enabled || room.record.settings.fails_open && (room.state.is_none() || has_ended(room, now))
}

/// The session of a ticket that is admitted until `until`. It never ends before the ticket's own, because the queue
/// would send the visitor straight back.
pub(crate) fn session_of(room: &Room, ticket: TicketId, until: Timestamp, now: Timestamp) -> Session {
    let expires_at = until.0.div_ceil(1_000).max(unix_secs(now) + 2);
    Session::new(ticket.to_string(), expires_at, room.record.settings.binds_address)
}
