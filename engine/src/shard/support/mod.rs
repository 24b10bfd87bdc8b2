//! What happened to the places of a tour's rounds. [`turns`] ends and restores places, and [`queries`] describes them.

mod queries;
mod turns;

use super::Shard;
use super::showtime::Showtime;
use crate::storage::packed_map::PackedMap;
use crate::storage::stored_map::StoredMap;
use crate::{
    OrderId, PLACE_HISTORY_LEN_MAX, QueueId, RestoredTurn, ShowtimeId, TicketId, TicketNumber, Timestamp, TourId,
    UserId,
};

const MINUTE_MS: u64 = 60_000;

#[derive(Debug, Default)]
pub(super) struct PlaceHistory {
    /// The start of each minute in which a round's cursor moved, keyed by round and the first position that it reached then.
    pub(super) call_minutes: StoredMap<[u64; 2], Timestamp>,
    /// The previous ticket of a buyer who joined a round again, keyed by round, zero and the new ticket's number.
    pub(super) earlier_tickets: PackedMap<TicketNumber>,
    /// Oldest first, keyed by round, zero and ticket number.
    pub(super) restored_turns: PackedMap<Vec<RestoredTurn>>,
}

fn key(ticket: TicketId) -> [u64; 3] {
    [ticket.queue.row_key(), 0, ticket.number.0]
}

impl PlaceHistory {
    /// The last recorded minute in which a round's cursor was at or before a position.
    fn call_minute(&self, round: QueueId, place: u64) -> Option<Timestamp> {
        self.call_minutes.range([round.row_key(), 0]..=[round.row_key(), place]).next_back().map(|(_, &minute)| minute)
    }

    fn restored_turns_of(&self, ticket: TicketId) -> Vec<RestoredTurn> {
        self.restored_turns.get(&key(ticket)).unwrap_or_default()
    }

    /// Deletes the rows of a rehearsed round.
    pub(super) fn purge(&mut self, round: ShowtimeId) {
        for key in Vec::from_iter(self.call_minutes.with_prefix(&[round.0]).map(|(&key, _)| key)) {
            self.call_minutes.remove(key);
        }
        for key in Vec::from_iter(self.earlier_tickets.keys_of(round.0)) {
            self.earlier_tickets.remove(key);
        }
        for key in Vec::from_iter(self.restored_turns.keys_of(round.0)) {
            self.restored_turns.remove(key);
        }
    }

    pub(super) fn memory_bytes(&self) -> usize {
        self.call_minutes.memory_bytes(|_| 0) + self.earlier_tickets.memory_bytes() + self.restored_turns.memory_bytes()
    }
}

impl Shard {
    /// A showtime, if it is the round of a tour.
    pub(super) fn find_round(&self, id: ShowtimeId) -> Option<&Showtime> {
        self.tour_of_round(id)?;
        self.showtimes.get(&id)
    }

    /// The owner of a ticket, if it exists in a round of this tour.
    fn owner_in_tour(&self, tour: TourId, ticket: TicketId) -> Option<UserId> {
        if ticket.queue.tour() != Some(tour) {
            return None;
        }
        self.find_round(ticket.queue.showtime())?.queue.owner(ticket.number)
    }

    fn keeps_place_history(&self, id: ShowtimeId) -> bool {
        self.tour_of_round(id).is_some() && self.state.rules().records_place_history
    }

    /// Records that a queue has just called the positions from this one on.
    pub(super) fn record_call_minute(&mut self, id: ShowtimeId, from: u64) {
        let minute = Timestamp(self.state.now.0 / MINUTE_MS * MINUTE_MS);
        if self.keeps_place_history(id) && self.place_history.call_minute(id.own_queue(), from) != Some(minute) {
            self.place_history.call_minutes.insert([id.0, from], minute);
        }
    }

    /// Records which ticket a buyer had before this new one.
    pub(super) fn record_earlier_ticket(&mut self, ticket: TicketId, earlier: TicketNumber) {
        if self.keeps_place_history(ticket.queue.showtime()) {
            self.place_history.earlier_tickets.insert(key(ticket), &earlier);
        }
    }

    /// The tickets of one id in a round, the latest first, and at most [`PLACE_HISTORY_LEN_MAX`].
    fn places_of_id(&self, round: QueueId, id: UserId) -> impl Iterator<Item = TicketId> {
        let ticket = move |number| TicketId { queue: round, number };
        let latest = self.queue(round).queue.latest_ticket_of(id).map(ticket);
        let earlier = move |later: &TicketId| self.place_history.earlier_tickets.get(&key(*later)).map(ticket);
        std::iter::successors(latest, earlier).take(PLACE_HISTORY_LEN_MAX)
    }

    /// Those tickets of each of a person's ids.
    pub(super) fn places_in_round(&self, round: QueueId, user: UserId) -> impl Iterator<Item = TicketId> {
        self.identity.linked_ids(user).flat_map(move |id| self.places_of_id(round, id))
    }

    /// A person's ticket in the last round that they joined. If several of their ids have one, it is the latest.
    pub(super) fn latest_place(&self, tour: TourId, user: UserId) -> Option<TicketId> {
        self.showtimes.range(tour.round_ids()).rev().find_map(|round| {
            let number = self.identity.linked_ids(user).filter_map(|id| round.queue.ticket_of(id)).max()?;
            Some(TicketId { queue: round.queue_id(), number })
        })
    }

    /// The orders of all of a person's ids on all dates, ascending.
    pub(super) fn orders_in_tour(&self, tour: TourId, user: UserId) -> Vec<OrderId> {
        let mut orders = Vec::new();
        for date in self.showtimes.range(tour.date_ids()) {
            let buyers = self.identity.linked_ids(user).filter_map(|id| date.buyers.get(&id));
            orders.extend(buyers.flat_map(|buyer| buyer.orders.iter().copied()));
        }
        orders.sort_unstable();
        orders
    }

    /// Verifies that the history names only positions and tickets that a round has.
    pub(super) fn audit_place_history(&self) -> Result<(), String> {
        let PlaceHistory { call_minutes, earlier_tickets, restored_turns } = &self.place_history;
        let queue_of = |round| self.find_round(ShowtimeId(round)).map(|round| &round.queue);
        let owner_of = |round, number| queue_of(round)?.owner(TicketNumber(number));
        for &[round, place] in call_minutes.keys() {
            if queue_of(round).is_none_or(|queue| place > queue.head.cursor) {
                return Err(format!("{} has a time for position {place}, which it has not called", ShowtimeId(round)));
            }
        }
        for ([round, _, number], earlier) in earlier_tickets.iter_from([0; 3]) {
            let owner = owner_of(round, number);
            if owner.is_none() || earlier.0 >= number || owner_of(round, earlier.0) != owner {
                return Err(format!("ticket {number} of {} does not follow ticket {earlier}", ShowtimeId(round)));
            }
        }
        match restored_turns.keys().find(|&[round, _, number]| owner_of(round, number).is_none()) {
            Some([round, _, number]) => {
                Err(format!("ticket {number} of {} was restored and is missing", ShowtimeId(round)))
            }
            None => Ok(()),
        }
    }
}
