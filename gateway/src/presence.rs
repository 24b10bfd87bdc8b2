//! Presence tracking: which buyers are active on this gateway.
//!
//! An admitted buyer who closes the page sends no signal, and would keep using capacity. Each gateway therefore records
//! requests and open streams, and reports them to the cluster at short intervals. The engine decides how to treat idle
//! buyers: see [`ReportPresence`](vestibule_engine::ReportPresence).
//!
//! ```text
//!   requests ─┐
//!             ├─▶ entries ─▶ report: one command per showtime with admitted buyers
//!   streams ──┘
//! ```
//!
//! If entries are lost, a buyer may briefly count as idle. This is harmless: their next request marks them active
//! again.

use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{ShowtimeId, TicketId, TicketNumber, TicketState, TicketView, UserId};

/// Entries are striped by user id to reduce lock contention.
const STRIPES: usize = 64;
/// The maximum number of entries per stripe. Called and admitted buyers matter most, so their limit is twice as high.
const STRIPE_LEN_MAX: usize = 4_096;
/// An entry is dropped after this many idle rounds.
const IDLE_ROUNDS_MAX: u8 = 4;
/// A ticket is read again after this many rounds, since its owner may have changed it through another gateway.
const TICKET_AGE_ROUNDS_MAX: u8 = 4;

/// The gateway's presence table.
pub(crate) struct Presence {
    stripes: [Mutex<BTreeMap<Key, PresenceEntry>>; STRIPES],
}

type Key = (ShowtimeId, UserId);

/// One buyer's activity in one showtime. A round is the interval between two reports.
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

/// The last known state of a buyer's queue ticket.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum KnownTicketState {
    #[default]
    Unknown,
    /// Waiting at this queue position.
    Waiting(u64),
    /// Called or shopping.
    Inside(TicketNumber),
    /// The ticket does not exist, has ended, or has no position yet.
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

/// A buyer who was active since the last report.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ActiveBuyer {
    pub(crate) user: UserId,
    pub(crate) ticket: KnownTicketState,
    /// Whether the ticket was read long ago.
    pub(crate) is_stale: bool,
}

impl ActiveBuyer {
    /// Whether this is a room's visitor, whom [`Presence::record_admitted`] has recorded.
    pub(crate) fn is_seen_by_proxy(&self) -> bool {
        matches!(self.ticket, KnownTicketState::Inside(number) if self.user == visitor_key(number))
    }
}

fn visitor_key(number: TicketNumber) -> UserId {
    UserId(u128::MAX - u128::from(number.0))
}

impl Default for Presence {
    fn default() -> Self {
        Self { stripes: std::array::from_fn(|_| Mutex::default()) }
    }
}

impl Presence {
    /// Records a request by the ticket's owner, and the ticket's state.
    pub(crate) fn record_ticket(&self, ticket: &TicketView) {
        self.update((ticket.queue.showtime(), ticket.user), Some(KnownTicketState::of(ticket)), |entry| {
            entry.idle_rounds = 0
        });
    }

    /// Records a request by a visitor who is known to be admitted. The user id is kept from outside sites, so the entry
    /// gets a key of its own.
    pub(crate) fn record_admitted(&self, ticket: TicketId) {
        let user = visitor_key(ticket.number);
        let state = Some(KnownTicketState::Inside(ticket.number));
        self.update((ticket.queue.showtime(), user), state, |entry| entry.idle_rounds = 0);
    }

    /// Records a user's request for a showtime.
    pub(crate) fn record_request(&self, showtime: ShowtimeId, user: UserId) {
        self.update((showtime, user), None, |entry| entry.idle_rounds = 0);
    }

    /// Records an open stream. The user counts as present until the guard is dropped.
    pub(crate) fn track_stream(self: &Arc<Self>, showtime: ShowtimeId, user: UserId) -> PresenceGuard {
        let key = (showtime, user);
        self.update(key, None, |entry| {
            entry.idle_rounds = 0;
            entry.streams += 1;
        });
        PresenceGuard { presence: Arc::clone(self), key }
    }

    /// Updates an entry, creating it unless the stripe is full.
    fn update(&self, key: Key, ticket: Option<KnownTicketState>, change: impl FnOnce(&mut PresenceEntry)) {
        let mut stripe = self.stripe(key.1).lock();
        let len_max =
            if matches!(ticket, Some(KnownTicketState::Inside(_))) { 2 * STRIPE_LEN_MAX } else { STRIPE_LEN_MAX };
        if stripe.len() >= len_max && !stripe.contains_key(&key) {
            return;
        }
        let entry = stripe.entry(key).or_default();
        if let Some(ticket) = ticket {
            entry.ticket = ticket;
            entry.ticket_age_rounds = 0;
        }
        change(entry);
    }

    fn stripe(&self, user: UserId) -> &Mutex<BTreeMap<Key, PresenceEntry>> {
        &self.stripes[(user.0 % STRIPES as u128) as usize]
    }

    /// Ends a round and returns its active buyers, for each showtime with recent requests.
    pub(crate) fn end_round(&self) -> BTreeMap<ShowtimeId, Vec<ActiveBuyer>> {
        let mut showtimes = BTreeMap::<_, Vec<ActiveBuyer>>::new();
        for stripe in &self.stripes {
            stripe.lock().retain(|&(showtime, user), entry| {
                let active = showtimes.entry(showtime).or_default();
                if entry.streams > 0 || entry.idle_rounds == 0 {
                    active.push(ActiveBuyer {
                        user,
                        ticket: entry.ticket,
                        is_stale: entry.ticket_age_rounds >= TICKET_AGE_ROUNDS_MAX,
                    });
                }
                entry.idle_rounds = entry.idle_rounds.saturating_add(1);
                entry.ticket_age_rounds = entry.ticket_age_rounds.saturating_add(1);
                entry.streams > 0 || entry.idle_rounds <= IDLE_ROUNDS_MAX
            });
        }
        showtimes
    }

    /// Carries the buyers of a failed report over to the next one.
    pub(crate) fn requeue(&self, showtime: ShowtimeId, active: &[ActiveBuyer]) {
        for somebody in active {
            self.record_request(showtime, somebody.user);
        }
    }

    /// Updates a ticket's state without counting as activity.
    pub(crate) fn set_ticket_state(&self, key: Key, ticket: KnownTicketState) {
        if let Some(entry) = self.stripe(key.1).lock().get_mut(&key) {
            entry.ticket = ticket;
            entry.ticket_age_rounds = 0;
        }
    }
}

/// Marks a user as present until dropped.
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
        assert_eq!(users(&presence), None, "reporting stops after a long time without requests");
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
