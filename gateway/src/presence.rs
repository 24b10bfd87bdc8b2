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
const STRIPES: usize = 64;
/// The most people noted on a shelf. Those inside may be twice as many: they are the ones who matter.
const STRIPE_LEN_MAX: usize = 4_096;
/// After so many silent rounds a note is dropped.
const IDLE_ROUNDS_MAX: u8 = 4;
/// After so many rounds a ticket is read again, since its owner may have changed it through another gateway.
const TICKET_AGE_ROUNDS_MAX: u8 = 4;

/// The notes of a gateway.
pub(crate) struct Presence {
    stripes: [Mutex<BTreeMap<Key, PresenceEntry>>; STRIPES],
}

type Key = (ShowtimeId, UserId);

/// What is noted of somebody in one showtime. Rounds are counted from one report to the next.
#[derive(Debug, Clone, Copy, Default)]
struct PresenceEntry {
    /// Open streams.
    streams: u32,
    /// Rounds since the last request.
    idle_rounds: u8,
    ticket: KnownTicketState,
    /// Rounds since the ticket was read.
    ticket_age_rounds: u8,
}

/// What is known about somebody's ticket.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum KnownTicketState {
    #[default]
    Unknown,
    /// It waits at this place.
    Waiting(u64),
    /// It is called or shopping.
    Inside(TicketNumber),
    /// There is none, or it is over, or it has no place yet.
    Outside,
}

impl KnownTicketState {
    pub(crate) fn of(ticket: &TicketView) -> Self {
        match (ticket.state, ticket.place) {
            (TicketState::Called | TicketState::Shopping, _) => Self::Inside(ticket.number),
            (TicketState::Waiting, Some(place)) => Self::Waiting(place),
            _ => Self::Outside,
        }
    }
}

/// Somebody of whom this gateway has heard since its last report.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ActiveBuyer {
    pub(crate) user: UserId,
    pub(crate) ticket: KnownTicketState,
    /// Whether the ticket was read long ago.
    pub(crate) is_stale: bool,
}

impl Default for Presence {
    fn default() -> Self {
        Self { stripes: std::array::from_fn(|_| Mutex::default()) }
    }
}

impl Presence {
    /// The owner of this ticket has asked something, and this is how the ticket stands.
    pub(crate) fn record_ticket(&self, ticket: &TicketView) {
        self.update((ticket.showtime, ticket.user), Some(KnownTicketState::of(ticket)), |entry| entry.idle_rounds = 0);
    }

    /// Somebody has asked something about a showtime.
    pub(crate) fn record_request(&self, showtime: ShowtimeId, user: UserId) {
        self.update((showtime, user), None, |entry| entry.idle_rounds = 0);
    }

    /// Somebody has opened a stream of a showtime, and is here until the result is dropped.
    pub(crate) fn track_stream(self: &Arc<Self>, showtime: ShowtimeId, user: UserId) -> PresenceGuard {
        let key = (showtime, user);
        self.update(key, None, |entry| {
            entry.idle_rounds = 0;
            entry.streams += 1;
        });
        PresenceGuard { presence: Arc::clone(self), key }
    }

    /// Changes a note. If there is none, a new one is made, unless there are too many.
    fn update(&self, key: Key, ticket: Option<KnownTicketState>, change: impl FnOnce(&mut PresenceEntry)) {
        let mut stripe = self.stripe(key.1).lock();
        let len_max = if matches!(ticket, Some(KnownTicketState::Inside(_))) { 2 * STRIPE_LEN_MAX } else { STRIPE_LEN_MAX };
        if stripe.len() >= len_max && !stripe.contains_key(&key) {
            return;
        }
        let entry = stripe.entry(key).or_default();
        if let Some(ticket) = ticket {
            (entry.ticket, entry.ticket_age_rounds) = (ticket, 0);
        }
        change(entry);
    }

    fn stripe(&self, user: UserId) -> &Mutex<BTreeMap<Key, PresenceEntry>> {
        &self.stripes[(user.0 % STRIPES as u128) as usize]
    }

    /// Ends a round: gives who was heard in it, for each showtime about which anybody has asked lately.
    pub(crate) fn end_round(&self) -> BTreeMap<ShowtimeId, Vec<ActiveBuyer>> {
        let mut showtimes = BTreeMap::<_, Vec<ActiveBuyer>>::new();
        for stripe in &self.stripes {
            stripe.lock().retain(|&(showtime, user), entry| {
                let active = showtimes.entry(showtime).or_default();
                if entry.streams > 0 || entry.idle_rounds == 0 {
                    active.push(ActiveBuyer { user, ticket: entry.ticket, is_stale: entry.ticket_age_rounds >= TICKET_AGE_ROUNDS_MAX });
                }
                entry.idle_rounds = entry.idle_rounds.saturating_add(1);
                entry.ticket_age_rounds = entry.ticket_age_rounds.saturating_add(1);
                entry.streams > 0 || entry.idle_rounds <= IDLE_ROUNDS_MAX
            });
        }
        showtimes
    }

    /// The report of a round has failed: the next one includes these people.
    pub(crate) fn requeue(&self, showtime: ShowtimeId, active: &[ActiveBuyer]) {
        for somebody in active {
            self.record_request(showtime, somebody.user);
        }
    }

    /// How somebody's ticket stands, read for the report and not for its owner.
    pub(crate) fn set_ticket_state(&self, key: Key, ticket: KnownTicketState) {
        if let Some(entry) = self.stripe(key.1).lock().get_mut(&key) {
            (entry.ticket, entry.ticket_age_rounds) = (ticket, 0);
        }
    }
}

/// Somebody is here while this exists.
pub(crate) struct PresenceGuard {
    presence: Arc<Presence>,
    key: Key,
}

impl Drop for PresenceGuard {
    fn drop(&mut self) {
        if let Some(entry) = self.presence.stripe(self.key.1).lock().get_mut(&self.key) {
            entry.streams = entry.streams.saturating_sub(1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::GroupId;

    const SHOW: ShowtimeId = ShowtimeId::new(GroupId(1), 1);

    fn users(presence: &Presence) -> Option<Vec<u128>> {
        Some(presence.end_round().get(&SHOW)?.iter().map(|active| active.user.0).collect())
    }

    #[test]
    fn requests_are_reported_once_and_streams_while_open() {
        let presence = Arc::new(Presence::default());
        presence.record_request(SHOW, UserId(1));
        let stay = presence.track_stream(SHOW, UserId(2));
        assert_eq!(users(&presence), Some(vec![1, 2]));
        assert_eq!(users(&presence), Some(vec![2]));
        drop(stay);
        for _ in 0..3 {
            assert_eq!(users(&presence), Some(vec![]), "the gateway still listens");
        }
        assert_eq!(users(&presence), None, "nobody has asked for long");
    }

    #[test]
    fn admitted_buyers_are_tracked_when_the_table_is_full() {
        let presence = Presence::default();
        let len = |presence: &Presence| presence.stripes.iter().map(|stripe| stripe.lock().len()).sum::<usize>();
        for user in 0..300_000 {
            presence.record_request(SHOW, UserId(user));
        }
        assert_eq!(len(&presence), STRIPES * STRIPE_LEN_MAX);
        presence.update((SHOW, UserId(u128::MAX)), Some(KnownTicketState::Inside(TicketNumber(1))), |_| ());
        assert_eq!(len(&presence), STRIPES * STRIPE_LEN_MAX + 1);
    }
}
