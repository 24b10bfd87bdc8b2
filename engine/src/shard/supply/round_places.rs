//! The places that each round's buyers hold and have bought. The counters are derived from the holds and orders.

use crate::shard::Shard;
use crate::shard::queue::WinnerPlaces;
use crate::shard::showtime::count;
use crate::{HoldId, OrderId, OrderState, QueueId, SeatState, ShowtimeId, TicketId, TicketNumber};
use std::collections::BTreeMap;

/// The places of a round's buyers.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(in crate::shard) struct Taken {
    pub(in crate::shard) held: u64,
    pub(in crate::shard) sold: u64,
}

impl Taken {
    /// `None` for a state in which no buyer has a place.
    const fn in_state(&mut self, state: SeatState) -> Option<&mut u64> {
        match state {
            SeatState::Held => Some(&mut self.held),
            SeatState::Sold => Some(&mut self.sold),
            SeatState::Available | SeatState::Blocked => None,
        }
    }
}

/// The places by round and date, without those of cancelled dates.
#[derive(Debug, Default, PartialEq, Eq)]
pub(in crate::shard) struct RoundPlaces(BTreeMap<(QueueId, ShowtimeId), Taken>);

impl RoundPlaces {
    /// A round's places on one date, or on all.
    pub(in crate::shard) fn taken(&self, round: QueueId, date: Option<ShowtimeId>) -> Taken {
        let dates = (round, date.unwrap_or(ShowtimeId(0)))..=(round, date.unwrap_or(ShowtimeId(u64::MAX)));
        let add = |sum: Taken, (_, it): (_, &Taken)| Taken { held: sum.held + it.held, sold: sum.sold + it.sold };
        self.0.range(dates).fold(Taken::default(), add)
    }

    fn move_places(&mut self, round: QueueId, date: ShowtimeId, from: SeatState, to: SeatState, places: u32) {
        let taken = self.0.entry((round, date)).or_default();
        if let Some(count) = taken.in_state(from) {
            *count -= u64::from(places);
        }
        if let Some(count) = taken.in_state(to) {
            *count += u64::from(places);
        }
        if *taken == Taken::default() {
            self.0.remove(&(round, date));
        }
    }

    pub(in crate::shard) fn forget_date(&mut self, date: ShowtimeId) {
        if date.tour().is_some() {
            self.0.retain(|&(_, other), _| other != date);
        }
    }
}

/// The hold through which places were taken. It may have ended in an order.
#[derive(Debug, Clone, Copy)]
struct Origin {
    hold: HoldId,
    date: ShowtimeId,
    ticket: Option<TicketNumber>,
}

impl Shard {
    /// Counts places of a live hold that change their state.
    pub(in crate::shard) fn count_hold_places(&mut self, id: HoldId, from: SeatState, to: SeatState, places: u32) {
        if !self.tours.all.is_empty() {
            let hold = self.live_hold(id).expect("the caller found the hold");
            self.count_places(Origin { hold: id, date: hold.showtime, ticket: hold.ticket }, from, to, places);
        }
    }

    /// Counts the places of a hold that has just ended without a purchase.
    pub(in crate::shard) fn count_freed_places(
        &mut self,
        hold: HoldId,
        date: ShowtimeId,
        ticket: Option<TicketNumber>,
        places: u32,
    ) {
        self.count_places(Origin { hold, date, ticket }, SeatState::Held, SeatState::Available, places);
    }

    /// Counts places of an order that change their state without a live hold.
    pub(in crate::shard) fn count_order_places(&mut self, id: OrderId, from: SeatState, to: SeatState, places: u32) {
        let order = self.order(id).expect("the caller found the order");
        self.count_places(Origin { hold: order.hold, date: order.showtime, ticket: order.ticket }, from, to, places);
    }

    /// Counts a waitlist's new offer against the cap of the current round.
    pub(in crate::shard) fn count_offer(&mut self, id: HoldId) {
        let hold = self.live_hold(id).expect("the caller made the hold");
        let places = count(&hold.places);
        if let Some(tour) = self.tour_of_date(hold.showtime)
            && self.state.rules().checks_supply
        {
            self.tours.hold_rounds.insert(id.counter(), self.current_round(tour).own_queue());
            self.count_hold_places(id, SeatState::Available, SeatState::Held, places);
        }
    }

    /// Counts all the places of a ticket whose session has just begun, if it is a ballot's.
    pub(in crate::shard) fn recount_winner_places(&mut self, ticket: TicketId) {
        if self.ballot(ticket.queue.showtime()).is_none() {
            return;
        }
        let round = self.queue(ticket.queue);
        let owner = round.queue.owner(ticket.number).expect("the caller found the ticket");
        let orders = self.buyer_view(round, owner).orders.into_iter().filter_map(|id| self.order(id).ok());
        let paid = orders.filter(|it| it.state == OrderState::Completed && self.ticket_of_order(it) == Some(ticket));
        let held = self.holds_of_ticket(ticket).map(|(_, hold)| count(&hold.places));
        let places = paid.map(|order| count(&order.places)).chain(held).fold(0, u32::saturating_add);
        self.showtime_mut(ticket.queue.showtime()).queue.winner_places.change(ticket.number, |_| places);
    }

    fn count_places(&mut self, origin: Origin, from: SeatState, to: SeatState, places: u32) {
        let Some(round) = self.round_of(origin) else { return };
        if self.counts_for_caps(origin.date) {
            self.tours.round_places.move_places(round, origin.date, from, to, places);
        }
        if let Some(ticket) = self.live_winner(round, origin) {
            let winners = &mut self.showtime_mut(round.showtime()).queue.winner_places;
            match (from, to) {
                (SeatState::Available, _) => winners.change(ticket, |before| before + places),
                (_, SeatState::Available) => winners.change(ticket, |before| before - places),
                _ => {}
            }
        }
    }

    fn round_of(&self, origin: Origin) -> Option<QueueId> {
        origin.date.tour()?;
        self.tours.hold_rounds.get(origin.hold.counter()).copied()
    }

    fn counts_for_caps(&self, date: ShowtimeId) -> bool {
        self.showtimes.get(&date).is_some_and(|date| !date.is_cancelled())
    }

    fn live_winner(&self, round: QueueId, origin: Origin) -> Option<TicketNumber> {
        self.ballot(round.showtime())?;
        origin.ticket.filter(|&number| self.queue(round).queue.is_shopping(number))
    }

    fn recount_round_places(&self) -> (RoundPlaces, BTreeMap<QueueId, WinnerPlaces>) {
        let mut rounds = RoundPlaces::default();
        let mut winners: BTreeMap<QueueId, WinnerPlaces> = BTreeMap::new();
        if self.tours.all.is_empty() {
            return (rounds, winners);
        }
        let mut add = |origin: Origin, state, places: u32| {
            let Some(round) = self.round_of(origin) else { return };
            if self.counts_for_caps(origin.date) {
                rounds.move_places(round, origin.date, SeatState::Available, state, places);
            }
            if let Some(ticket) = self.live_winner(round, origin) {
                winners.entry(round).or_default().change(ticket, |before| before.saturating_add(places));
            }
        };
        for (counter, hold) in self.holds.iter() {
            let origin = Origin { hold: self.hold_id(counter), date: hold.showtime, ticket: hold.ticket };
            add(origin, SeatState::Held, count(&hold.places));
        }
        for (_, order) in self.orders.iter().filter(|(_, order)| order.state == OrderState::Completed) {
            let origin = Origin { hold: order.hold, date: order.showtime, ticket: order.ticket };
            add(origin, SeatState::Sold, count(&order.places));
        }
        (rounds, winners)
    }

    /// Rebuilds the counters. The caller has audited the tours.
    pub(in crate::shard) fn load_round_places(&mut self) {
        let (rounds, mut winners) = self.recount_round_places();
        self.tours.round_places = rounds;
        for (id, showtime) in self.showtimes.iter_mut_for_load() {
            showtime.queue.winner_places = winners.remove(&id.own_queue()).unwrap_or_default();
        }
    }

    pub(in crate::shard) fn audit_round_places(&self) -> Result<(), String> {
        let (rounds, mut winners) = self.recount_round_places();
        if rounds != self.tours.round_places {
            return Err("the places of a round are counted wrong".into());
        }
        for ballot in self.tours.ballots.keys().map(|id| id.own_queue()) {
            if winners.remove(&ballot).unwrap_or_default() != self.queue(ballot).queue.winner_places {
                return Err(format!("the places of the winners of {ballot} are counted wrong"));
            }
        }
        Ok(())
    }
}
