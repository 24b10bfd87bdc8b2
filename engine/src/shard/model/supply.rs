//! Model of supply: what a queue may sell, recounted from the seats, holds and orders each time.

use super::show::ModelTicketState;
use super::{Model, count_places};
use crate::*;

/// Who wants places of a tour's date.
#[derive(Debug, Clone, Copy)]
pub(super) enum Claimant {
    /// The hold's round and its ticket there.
    Buyer(Option<ShowtimeId>, Option<TicketNumber>),
    Offer,
}

/// The places of a hold or of a paid order, which were taken in a round.
struct Purchase {
    date: ShowtimeId,
    ticket: Option<TicketNumber>,
    places: u64,
    is_sold: bool,
}

const UNLIMITED: u64 = u64::MAX;

impl Model {
    pub(super) fn reserves_accessible(&self, id: ShowtimeId) -> bool {
        self.shows[&id].accessible_until.is_some()
    }

    pub(super) fn update_accessible_release(&mut self, id: ShowtimeId) {
        let show = &self.shows[&id];
        let start = show.notifications.start.as_ref().map(|it| it.starts_at.0);
        let release = start.zip(show.accessible_hours);
        let release = release.map(|(start, hours)| Timestamp(start.saturating_sub(u64::from(hours) * 3_600_000)));
        self.show_mut(id).accessible_until = release.filter(|at| *at > self.now && self.level >= 7);
    }

    /// A sale from before level 7 begins to reserve its seats with its next event.
    pub(super) fn reserve_accessible_seats(&mut self, first_event: usize) {
        for id in Vec::from_iter(self.records[first_event..].iter().filter_map(|record| record.showtime)) {
            if self.shows.contains_key(&id) && !self.reserves_accessible(id) {
                self.update_accessible_release(id);
            }
        }
    }

    fn is_reserved(&self, id: ShowtimeId, seat: SeatId) -> bool {
        let flags = self.shows[&id].layout.seat_attributes[seat.0 as usize].flags;
        self.reserves_accessible(id) && flags & (SEAT_WHEELCHAIR | SEAT_COMPANION) != 0
    }

    fn seats_where(&self, id: ShowtimeId, is_wanted: impl Fn(SeatId) -> bool) -> u64 {
        (0..self.shows[&id].layout.seat_attributes.len() as u32).filter(|&seat| is_wanted(SeatId(seat))).count() as u64
    }

    fn reserved(&self, id: ShowtimeId, state: SeatState) -> u64 {
        self.seats_where(id, |seat| self.is_reserved(id, seat) && self.seat_state(id, seat) == state)
    }

    /// The seats and standing places that are held, sold or free.
    fn places_in(&self, id: ShowtimeId, state: SeatState) -> u64 {
        let show = &self.shows[&id];
        let holds = self.holds.values().filter(|hold| hold.showtime == id);
        let paid = self.orders.iter().filter(|order| order.showtime == id && order.state == OrderState::Completed);
        let held: u32 = holds.clone().map(|hold| count_places(&hold.places)).sum();
        let sold: u32 = paid.map(|order| count_places(&order.places)).sum();
        let areas = (0..show.seat_map.areas.len()).map(|area| self.area_size(id, AreaId(area as u16)).on_sale());
        let all = show.layout.seat_attributes.len() as u32 + areas.sum::<u32>();
        u64::from(match state {
            SeatState::Held => held,
            SeatState::Sold => sold,
            _ => all - held - sold - self.blocked_seats(id, false),
        })
    }

    fn blocked_seats(&self, id: ShowtimeId, needs_channel: bool) -> u32 {
        let is_held = |seat: &SeatId| self.holds.values().any(|it| it.showtime == id && it.places.seats.contains(seat));
        let blocks = self.shows[&id].blocks.iter().filter(|block| !needs_channel || block.channel.is_some());
        blocks.flat_map(|block| &block.seats).filter(|seat| !is_held(seat)).count() as u32
    }

    pub(super) fn has_free_places(&self, id: ShowtimeId) -> bool {
        self.places_in(id, SeatState::Available) > 0
    }

    fn ordinary(&self, id: ShowtimeId, state: SeatState) -> u64 {
        self.places_in(id, state) - self.reserved(id, state)
    }

    fn sells_only_by_code(&self, id: ShowtimeId) -> bool {
        !self.shows[&id].had_public_sale && !self.has_free_places(id)
    }

    /// The free places of a showtime for which a queue calls.
    fn callable_of(&self, id: ShowtimeId) -> u64 {
        if self.sells_only_by_code(id) {
            self.blocked_seats(id, true).into()
        } else {
            self.ordinary(id, SeatState::Available)
        }
    }

    fn purchases(&self, round: ShowtimeId) -> Vec<Purchase> {
        let held = self.holds.iter().map(|(id, it)| (id, it.showtime, it.ticket, &it.places, false));
        let paid = self.orders.iter().filter(|order| order.state == OrderState::Completed);
        let all = held.chain(paid.map(|it| (&it.hold, it.showtime, it.ticket, &it.places, true)));
        all.filter(|it| self.hold_rounds.get(it.0) == Some(&round))
            .map(|(_, date, ticket, places, is_sold)| Purchase {
                date,
                ticket,
                places: count_places(places).into(),
                is_sold,
            })
            .collect()
    }

    /// The places of a round that count against its cap, on one date or on all.
    pub(crate) fn taken_in_round(&self, round: ShowtimeId, date: Option<ShowtimeId>, counts_held: bool) -> u64 {
        let mut all = self.purchases(round);
        all.retain(|it| self.shows[&it.date].cancellation.is_none() && date.is_none_or(|date| date == it.date));
        all.iter().filter(|it| it.is_sold || counts_held).map(|it| it.places).sum()
    }

    pub(crate) fn cap_of(&self, round: ShowtimeId) -> Option<RoundCap> {
        self.shows[&round].cap
    }

    pub(super) fn store_cap(&mut self, round: ShowtimeId, cap: Option<RoundCap>) {
        self.show_mut(round).cap = cap;
    }

    /// The number of places that a cap of this percentage gives a round on a date.
    pub(crate) fn share_of(&self, date: ShowtimeId, percent: u8) -> u64 {
        let states = [SeatState::Available, SeatState::Held, SeatState::Sold];
        states.map(|state| self.places_in(date, state)).iter().sum::<u64>() * u64::from(percent) / 100
    }

    /// How many of the places that each date offers fit a round's cap.
    fn within_cap(
        &self,
        round: ShowtimeId,
        dates: &[ShowtimeId],
        counts_held: bool,
        offered: impl Fn(ShowtimeId) -> u64,
    ) -> u64 {
        let taken = |date| self.taken_in_round(round, date, counts_held);
        let all = dates.iter().map(|&date| offered(date));
        match self.cap_of(round) {
            None => all.sum(),
            Some(RoundCap::Tickets(tickets)) => all.sum::<u64>().min(u64::from(tickets).saturating_sub(taken(None))),
            Some(RoundCap::Percent(percent)) => {
                let left = dates.iter().map(|&date| self.share_of(date, percent).saturating_sub(taken(Some(date))));
                all.zip(left).map(|(offered, left)| offered.min(left)).sum()
            }
        }
    }

    /// The number of places that each live turn of a ballot has taken.
    fn places_of_winners(&self, round: ShowtimeId) -> Vec<u64> {
        if self.level < 7 || !self.ballots.contains_key(&round) {
            return Vec::new();
        }
        let purchases = self.purchases(round);
        let live = self.shows[&round].tickets.iter().zip(1..).filter(|(ticket, _)| ticket.is_admitted());
        let places =
            |number| purchases.iter().filter(|it| it.ticket == Some(TicketNumber(number))).map(|it| it.places).sum();
        // The earlier purchases of a restored turn count from its claim.
        live.map(|(ticket, number)| if matches!(ticket.at, ModelTicketState::Called(_)) { 0 } else { places(number) })
            .collect()
    }

    fn promised_by(&self, round: ShowtimeId) -> u64 {
        let limit = u64::from(self.tours[&round.tour().unwrap()].limit.seats_max.unwrap_or(1));
        self.places_of_winners(round).into_iter().map(|places| limit.saturating_sub(places)).sum()
    }

    /// The rounds to whose winners the live turns of this one must yield.
    fn rounds_ahead_of(&self, round: ShowtimeId) -> Vec<ShowtimeId> {
        let opening = |id: ShowtimeId| {
            let opened = self.records.iter().find(|it| it.showtime == Some(id) && it.event == Event::QueueOpened);
            (opened.map_or(u64::MAX, |record| record.at.0), id)
        };
        let mut rounds = self.rounds(round.tour().unwrap());
        rounds.retain(|&other| self.promised_by(other) > 0);
        rounds.retain(|&other| !self.ballots.contains_key(&round) || opening(other) < opening(round));
        rounds
    }

    /// The free places of a date that the winners of these rounds can do without, because they have room elsewhere.
    fn spare_on(&self, date: ShowtimeId, ahead: &[ShowtimeId]) -> u64 {
        let mut others = self.dates_on_sale(date.tour().unwrap());
        others.retain(|&other| other != date);
        let needed =
            ahead.iter().filter(|&&round| matches!(self.cap_of(round), Some(RoundCap::Percent(_)))).map(|&round| {
                let room = |dates: &[ShowtimeId]| self.within_cap(round, dates, true, |date| self.callable_of(date));
                self.promised_by(round).saturating_sub(room(&others)).min(room(&[date]))
            });
        self.callable_of(date).saturating_sub(needed.sum())
    }

    fn unpromised(&self, tour: TourId, ahead: &[ShowtimeId]) -> u64 {
        let free: u64 = self.dates_on_sale(tour).into_iter().map(|date| self.callable_of(date)).sum();
        free.saturating_sub(ahead.iter().map(|&round| self.promised_by(round)).sum())
    }

    fn callable_in(&self, round: ShowtimeId, dates: &[ShowtimeId]) -> u64 {
        let ahead = self.rounds_ahead_of(round);
        let room = self.within_cap(round, dates, true, |date| self.spare_on(date, &ahead));
        room.min(self.unpromised(round.tour().unwrap(), &ahead))
    }

    /// The number of places for which a queue calls buyers.
    pub(crate) fn callable(&self, id: ShowtimeId) -> u64 {
        match self.tour_of(id) {
            Some(tour) if id.is_round() => self.callable_in(id, &self.dates_on_sale(tour)),
            _ => self.callable_of(id),
        }
    }

    pub(crate) fn shortfall_of_tour(&self, tour: TourId) -> u64 {
        let missing = |round| {
            let winners = self.places_of_winners(round);
            if winners.is_empty() {
                return 0;
            }
            let open = self.callable(round);
            if matches!(winners[..], [places] if places + open > 0) {
                0
            } else {
                self.promised_by(round).saturating_sub(open)
            }
        };
        self.rounds(tour).into_iter().map(missing).sum()
    }

    pub(crate) fn supply(&self, id: ShowtimeId) -> Supply {
        match self.tour_of(id) {
            Some(tour) if id.is_round() => self.round_supply(id, &self.dates_on_sale(tour), None),
            Some(tour) if self.shows[&id].state == QueueState::Open => self.date_supply(self.current_round(tour), id),
            _ => {
                let open = self.ordinary(id, SeatState::Available);
                let supply = Supply {
                    open,
                    held: self.ordinary(id, SeatState::Held),
                    reserved: self.reserved(id, SeatState::Available),
                    for_codes: self.callable_of(id) - open,
                    sold: self.places_in(id, SeatState::Sold),
                    ..Supply::default()
                };
                Supply { shortage: self.shortage(&supply, &[id]), ..supply }
            }
        }
    }

    pub(crate) fn date_supply(&self, round: ShowtimeId, date: ShowtimeId) -> Supply {
        self.round_supply(round, &[date], Some(date))
    }

    fn round_supply(&self, round: ShowtimeId, dates: &[ShowtimeId], only: Option<ShowtimeId>) -> Supply {
        let free = |date| self.ordinary(date, SeatState::Available);
        let callable = self.callable_in(round, dates);
        let without_promises = self.within_cap(round, dates, true, free);
        let unsold = self.within_cap(round, dates, false, |date| free(date) + self.ordinary(date, SeatState::Held));
        let open = callable.min(without_promises);
        let supply = Supply {
            open,
            held: unsold - without_promises,
            promised: without_promises - open,
            reserved: dates.iter().map(|&date| self.reserved(date, SeatState::Available)).sum(),
            for_codes: callable - open,
            sold: self.taken_in_round(round, only, false),
            shortfall: self.shortfall_of_tour(round.tour().unwrap()),
            shortage: None,
        };
        Supply { shortage: self.shortage(&supply, dates), ..supply }
    }

    fn shortage(&self, supply: &Supply, dates: &[ShowtimeId]) -> Option<Shortage> {
        let has_unsold = |count: fn(&Self, ShowtimeId, SeatState) -> u64| {
            dates.iter().any(|&date| count(self, date, SeatState::Available) + count(self, date, SeatState::Held) > 0)
        };
        Some(match () {
            () if supply.open > 0 => return None,
            () if dates.is_empty() => Shortage::NoDates,
            () if supply.promised > 0 => Shortage::Promised,
            () if supply.held > 0 => Shortage::InBaskets,
            () if has_unsold(Self::ordinary) => Shortage::CapReached,
            () if has_unsold(Self::reserved) => Shortage::OnlyAccessible,
            () => Shortage::SoldOut,
        })
    }

    pub(super) fn claimant_of(&self, hold: HoldId, ticket: Option<TicketNumber>) -> Claimant {
        Claimant::Buyer(self.hold_rounds.get(&hold).copied(), ticket)
    }

    /// The places that fit the cap, the part of them that the round's own winners leave, and the unpromised free places.
    fn allowance(&self, date: ShowtimeId, claimant: Claimant) -> [u64; 3] {
        let Some(tour) = self.tour_of(date) else { return [UNLIMITED; 3] };
        let (round, ticket) = match claimant {
            Claimant::Buyer(round, ticket) => (round, ticket),
            Claimant::Offer => (Some(self.current_round(tour)), None),
        };
        let mut promising = self.rounds(tour);
        promising.retain(|&round| self.promised_by(round) > 0);
        let capped = round.filter(|&round| self.cap_of(round).is_some());
        if capped.is_none() && promising.is_empty() {
            return [UNLIMITED; 3];
        }
        let is_shopping = |(round, number): &(ShowtimeId, TicketNumber)| {
            matches!(self.shows[round].tickets[number.0 as usize - 1].at, ModelTicketState::Shopping(_))
        };
        let ahead = round.zip(ticket).filter(is_shopping).map_or(promising, |(round, _)| self.rounds_ahead_of(round));
        let mut dates = self.dates_on_sale(tour);
        dates.retain(|&other| other == date);
        let spare: u64 = dates.iter().map(|&date| self.spare_on(date, &ahead)).sum();
        let own = capped.filter(|round| ahead.contains(round));
        [
            capped.map_or(UNLIMITED, |round| self.within_cap(round, &dates, true, |_| UNLIMITED)),
            own.map_or(UNLIMITED, |round| self.callable(round).saturating_sub(self.promised_by(round))),
            spare.min(self.unpromised(tour, &ahead)),
        ]
    }

    pub(super) fn offer_room(&self, date: ShowtimeId) -> u64 {
        self.allowance(date, Claimant::Offer).into_iter().min().unwrap()
    }

    pub(super) fn check_supply(
        &self,
        date: ShowtimeId,
        claimant: Claimant,
        added: &Places,
        removed: &Places,
    ) -> Result<(), Refusal> {
        let [within_cap, unpromised_in_cap, unpromised] = self.allowance(date, claimant);
        let is_callable = |seat: &SeatId| match self.shows[&date].block_of(*seat) {
            Some(_) => self.sells_only_by_code(date),
            None => !self.is_reserved(date, *seat),
        };
        let callable =
            |places: &Places| count_places(places) - places.seats.iter().filter(|it| !is_callable(it)).count() as u32;
        let more = u64::from(count_places(added).saturating_sub(count_places(removed)));
        let available = within_cap.min(unpromised_in_cap).min(unpromised) as u32;
        if more > within_cap {
            return Err(Refusal::CapReached { available });
        }
        if more > unpromised_in_cap || u64::from(callable(added).saturating_sub(callable(removed))) > unpromised {
            return Err(Refusal::SeatsPromised { available });
        }
        Ok(())
    }

    pub(super) fn count_offer(&mut self, hold: HoldId) {
        if let Some(tour) = self.tour_of(self.holds[&hold].showtime)
            && self.level >= 7
        {
            self.hold_rounds.insert(hold, self.current_round(tour));
        }
    }

    /// Whether a showtime's places count against the limits of its tour.
    pub(crate) fn counts_in_tour(&self, id: ShowtimeId) -> bool {
        self.level < 7 || self.shows[&id].cancellation.is_none()
    }

    /// Releases the next batch of a cancelled showtime's baskets.
    pub(super) fn release_baskets(&mut self, id: ShowtimeId) {
        let baskets = self.baskets(id);
        let (batch, rest) = baskets.split_at(baskets.len().min(self.bounds.refunded_per_step as usize));
        batch.iter().for_each(|&hold| self.release_hold(hold));
        self.show_mut(id).baskets_due = (!rest.is_empty()).then_some(self.now + Millis(20));
    }

    /// The holds that are neither ordered nor offers.
    pub(super) fn baskets(&self, id: ShowtimeId) -> Vec<HoldId> {
        let is_offer = |hold: HoldId| self.entries.iter().any(|entry| entry.hold == Some(hold));
        let all = self.holds.iter().filter(|(hold, it)| it.showtime == id && it.order.is_none() && !is_offer(**hold));
        all.map(|(hold, _)| *hold).collect()
    }
}
