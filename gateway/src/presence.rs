//! Presence: of whom this gateway hears.
//!
//! Whoever closes the page inside says nothing, and would keep room from those who wait. So every gateway notes who
//! asks or has a stream open, and tells the cluster in short intervals. The engine decides what follows from silence:
//! see [`ReportPresence`](vestibule_engine::ReportPresence).
//!
//! ```text
//!   requests ─▶ saw, heard ─┐
//!                           ├─▶ notes ─▶ report: one command for each showtime in which somebody is inside
//!   streams ──▶ stay ───────┘
//! ```
//!
//! If notes are lost, somebody may count as gone for a moment. That costs them nothing: their next request brings them
//! back.

use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{ShowtimeId, TicketNumber, TicketState, TicketView, UserId};

/// People are noted on so many shelves, by their id, so that requests do not wait for each other.
const SHELVES: usize = 64;
/// The most people noted on a shelf. Those inside may be twice as many: they are the ones who matter.
const SHELF_LEN_MAX: usize = 4_096;
/// After so many silent rounds a note is dropped.
const SILENT_ROUNDS_MAX: u8 = 4;
/// After so many rounds a ticket is read again, since its owner may have changed it through another gateway.
const KNOWN_ROUNDS_MAX: u8 = 4;

/// The notes of a gateway.
pub(crate) struct Presence {
    shelves: [Mutex<BTreeMap<Key, Note>>; SHELVES],
}

type Key = (ShowtimeId, UserId);

/// What is noted of somebody in one showtime. Rounds are counted from one report to the next.
#[derive(Debug, Clone, Copy, Default)]
struct Note {
    /// Open streams.
    streams: u32,
    /// Rounds since the last request.
    silent_rounds: u8,
    ticket: Whereabouts,
    /// Rounds since the ticket was read.
    known_rounds: u8,
}

/// What is known about somebody's ticket.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Whereabouts {
    #[default]
    Nothing,
    /// It waits at this place.
    Waits(u64),
    /// It is called or shopping.
    Inside(TicketNumber),
    /// There is none, or it is over, or it has no place yet.
    Outside,
}

impl Whereabouts {
    pub(crate) fn of(ticket: &TicketView) -> Self {
        match (ticket.state, ticket.place) {
            (TicketState::Called | TicketState::Shopping, _) => Self::Inside(ticket.number),
            (TicketState::Waiting, Some(place)) => Self::Waits(place),
            _ => Self::Outside,
        }
    }
}

/// Somebody of whom this gateway has heard since its last report.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Heard {
    pub(crate) user: UserId,
    pub(crate) ticket: Whereabouts,
    /// Whether the ticket was read long ago.
    pub(crate) is_old: bool,
}

impl Default for Presence {
    fn default() -> Self {
        Self { shelves: std::array::from_fn(|_| Mutex::default()) }
    }
}

impl Presence {
    /// The owner of this ticket has asked something, and this is how the ticket stands.
    pub(crate) fn saw(&self, ticket: &TicketView) {
        self.note((ticket.showtime, ticket.user), Some(Whereabouts::of(ticket)), |note| note.silent_rounds = 0);
    }

    /// Somebody has asked something about a showtime.
    pub(crate) fn heard(&self, showtime: ShowtimeId, user: UserId) {
        self.note((showtime, user), None, |note| note.silent_rounds = 0);
    }

    /// Somebody has opened a stream of a showtime, and is here until the result is dropped.
    pub(crate) fn stay(self: &Arc<Self>, showtime: ShowtimeId, user: UserId) -> Stay {
        let key = (showtime, user);
        self.note(key, None, |note| {
            note.silent_rounds = 0;
            note.streams += 1;
        });
        Stay { presence: Arc::clone(self), key }
    }

    /// Changes a note. If there is none, a new one is made, unless there are too many.
    fn note(&self, key: Key, ticket: Option<Whereabouts>, change: impl FnOnce(&mut Note)) {
        let mut shelf = self.shelf(key.1).lock();
        let len_max = if matches!(ticket, Some(Whereabouts::Inside(_))) { 2 * SHELF_LEN_MAX } else { SHELF_LEN_MAX };
        if shelf.len() >= len_max && !shelf.contains_key(&key) {
            return;
        }
        let note = shelf.entry(key).or_default();
        if let Some(ticket) = ticket {
            (note.ticket, note.known_rounds) = (ticket, 0);
        }
        change(note);
    }

    fn shelf(&self, user: UserId) -> &Mutex<BTreeMap<Key, Note>> {
        &self.shelves[(user.0 % SHELVES as u128) as usize]
    }

    /// Ends a round: gives who was heard in it, for each showtime about which anybody has asked lately.
    pub(crate) fn end_round(&self) -> BTreeMap<ShowtimeId, Vec<Heard>> {
        let mut showtimes = BTreeMap::<_, Vec<Heard>>::new();
        for shelf in &self.shelves {
            shelf.lock().retain(|&(showtime, user), note| {
                let heard = showtimes.entry(showtime).or_default();
                if note.streams > 0 || note.silent_rounds == 0 {
                    heard.push(Heard { user, ticket: note.ticket, is_old: note.known_rounds >= KNOWN_ROUNDS_MAX });
                }
                note.silent_rounds = note.silent_rounds.saturating_add(1);
                note.known_rounds = note.known_rounds.saturating_add(1);
                note.streams > 0 || note.silent_rounds <= SILENT_ROUNDS_MAX
            });
        }
        showtimes
    }

    /// The report of a round has failed: the next one includes these people.
    pub(crate) fn tell_again(&self, showtime: ShowtimeId, heard: &[Heard]) {
        for somebody in heard {
            self.heard(showtime, somebody.user);
        }
    }

    /// How somebody's ticket stands, read for the report and not for its owner.
    pub(crate) fn learn(&self, key: Key, ticket: Whereabouts) {
        if let Some(note) = self.shelf(key.1).lock().get_mut(&key) {
            (note.ticket, note.known_rounds) = (ticket, 0);
        }
    }
}

/// Somebody is here while this exists.
pub(crate) struct Stay {
    presence: Arc<Presence>,
    key: Key,
}

impl Drop for Stay {
    fn drop(&mut self) {
        if let Some(note) = self.presence.shelf(self.key.1).lock().get_mut(&self.key) {
            note.streams = note.streams.saturating_sub(1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::GroupId;

    const SHOW: ShowtimeId = ShowtimeId::new(GroupId(1), 1);

    fn users(presence: &Presence) -> Option<Vec<u128>> {
        Some(presence.end_round().get(&SHOW)?.iter().map(|heard| heard.user.0).collect())
    }

    #[test]
    fn a_request_is_told_once_and_a_stream_as_long_as_it_is_open() {
        let presence = Arc::new(Presence::default());
        presence.heard(SHOW, UserId(1));
        let stay = presence.stay(SHOW, UserId(2));
        assert_eq!(users(&presence), Some(vec![1, 2]));
        assert_eq!(users(&presence), Some(vec![2]));
        drop(stay);
        for _ in 0..3 {
            assert_eq!(users(&presence), Some(vec![]), "the gateway still listens");
        }
        assert_eq!(users(&presence), None, "nobody has asked for long");
    }

    #[test]
    fn those_inside_are_noted_first() {
        let presence = Presence::default();
        let len = |presence: &Presence| presence.shelves.iter().map(|shelf| shelf.lock().len()).sum::<usize>();
        for user in 0..300_000 {
            presence.heard(SHOW, UserId(user));
        }
        assert_eq!(len(&presence), SHELVES * SHELF_LEN_MAX);
        presence.note((SHOW, UserId(u128::MAX)), Some(Whereabouts::Inside(TicketNumber(1))), |_| ());
        assert_eq!(len(&presence), SHELVES * SHELF_LEN_MAX + 1);
    }
}
