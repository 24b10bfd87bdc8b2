//! The supply of a tour's rounds, recounted seat by seat. No hold, offer or late payment exceeds a cap, or takes a seat
//! that an invited winner needs, and the replicas report the same supply.
//!
//! In the simulator, a tour has only numbered seats, none is blocked, no hold changes, and the limit is fixed.

use super::ranks::Ranks;
use super::{Lines, is_inside};
use crate::checkers::inventory::accessible_seats;
use crate::checkers::replica::Replica;
use crate::checkers::{accepted_command, applied_changes};
use crate::moment::Moment;
use crate::player::CommandResult;
use std::collections::BTreeMap;
use vestibule_engine::{
    Event, GetPublicStatus, OrderId, Outcome, Places, QueueState, Refusal, RoundCap, SeatId, ShardCommand,
    ShowtimeChange, ShowtimeId, TicketNumber, TicketState, Timestamp, TourChange, TourLimit, UserId,
};

const HOUR_MILLIS: u64 = 3_600_000;

#[derive(Default)]
pub(super) struct Tour {
    pub(super) limit: u64,
    caps: BTreeMap<ShowtimeId, RoundCap>,
    dates: BTreeMap<ShowtimeId, Date>,
    /// The held and sold seats, by date.
    pub(super) seats: BTreeMap<(ShowtimeId, SeatId), Taker>,
    pub(super) orders: BTreeMap<OrderId, Taker>,
    /// `None` if the tour was created before waitlists followed the draw.
    pub(super) ranks: Option<Ranks>,
}

#[derive(Default)]
struct Date {
    seats: u32,
    /// The positions of the wheelchair spaces and companion seats.
    accessible: Vec<usize>,
    accessible_hours: Option<u32>,
    starts_at: Option<Timestamp>,
    is_cancelled: bool,
}

/// Who has a seat, and through which round.
#[derive(Debug, Clone, Copy)]
pub(super) struct Taker {
    pub(super) user: UserId,
    pub(super) round: Option<ShowtimeId>,
    /// `None` for a waitlist's offer.
    pub(super) ticket: Option<TicketNumber>,
    pub(super) stage: SeatStage,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum SeatStage {
    Basket,
    Ordered,
    Sold,
}

impl Tour {
    /// The seats of a round's buyers on one date, or on all that take place.
    fn taken_in(&self, round: ShowtimeId, only: Option<ShowtimeId>) -> impl Iterator<Item = &Taker> {
        let counts = move |date: &ShowtimeId| only.is_none_or(|id| id == *date) && !self.dates[date].is_cancelled;
        let seats = self.seats.iter().filter(move |((date, _), taker)| taker.round == Some(round) && counts(date));
        seats.map(|(_, taker)| taker)
    }

    /// The most that a round may have on a date, if its cap is a percentage.
    fn share(&self, round: ShowtimeId, date: ShowtimeId) -> Option<u64> {
        let RoundCap::Percent(percent) = self.caps.get(&round)? else { return None };
        Some(u64::from(self.dates[&date].seats) * u64::from(*percent) / 100)
    }

    /// The most that a round may have on all dates, if its cap is a number.
    fn tickets_max(&self, round: ShowtimeId) -> Option<u64> {
        let RoundCap::Tickets(tickets) = self.caps.get(&round)? else { return None };
        Some(u64::from(*tickets))
    }

    fn check_cap(&self, round: ShowtimeId, date: ShowtimeId) -> Result<(), String> {
        for (max, only) in [(self.share(round, date), Some(date)), (self.tickets_max(round), None)] {
            let taken = self.taken_in(round, only).count() as u64;
            if let Some(max) = max.filter(|max| taken > *max) {
                return Err(format!("{round} has {taken} seats, but its cap allows {max}"));
            }
        }
        Ok(())
    }

    fn set_cap(&mut self, round: ShowtimeId, cap: Option<RoundCap>) {
        self.caps.remove(&round);
        self.caps.extend(cap.map(|cap| (round, cap)));
    }
}

/// A tour at one instant.
pub(super) struct Recount<'a> {
    lines: &'a Lines,
    tour: &'a Tour,
    /// The round that may be a ballot.
    first_round: ShowtimeId,
    checks_supply: bool,
}

impl Recount<'_> {
    fn dates_on_sale(&self) -> impl Iterator<Item = ShowtimeId> {
        self.tour.dates.keys().copied().filter(|date| self.lines.dates_on_sale.contains(date))
    }

    /// A date's free seats, without the reserved ones.
    fn free(&self, id: ShowtimeId) -> u64 {
        let date = &self.tour.dates[&id];
        let now = self.lines.times.get(&id.group()).copied().unwrap_or_default();
        let terms = date.starts_at.zip(date.accessible_hours);
        let is_early = terms.is_some_and(|(start, hours)| now.0 + u64::from(hours) * HOUR_MILLIS < start.0);
        let is_reserved =
            |seat: &SeatId| self.checks_supply && is_early && date.accessible.contains(&(seat.0 as usize));
        let free = (0..date.seats).map(SeatId).filter(|seat| !self.tour.seats.contains_key(&(id, *seat)));
        free.filter(|seat| !is_reserved(seat)).count() as u64
    }

    /// The free seats of a date that fit a round's share.
    fn room(&self, round: ShowtimeId, date: ShowtimeId) -> u64 {
        let taken = self.tour.taken_in(round, Some(date)).count() as u64;
        self.tour.share(round, date).map_or(u64::MAX, |share| share.saturating_sub(taken)).min(self.free(date))
    }

    /// The tickets whose invitations are valid.
    fn winners(&self) -> impl Iterator<Item = (TicketNumber, TicketState)> {
        let ballot = self.lines.lines.get(&self.first_round).filter(|line| self.checks_supply && line.ballot.is_some());
        let tickets = ballot.into_iter().flat_map(|line| line.tickets.iter().zip(1..));
        tickets
            .filter(|(ticket, _)| is_inside(ticket.state))
            .map(|(ticket, number)| (TicketNumber(number), ticket.state))
    }

    fn is_choosing_winner(&self, round: Option<ShowtimeId>, ticket: Option<TicketNumber>) -> bool {
        round == Some(self.first_round)
            && self.winners().any(|(number, state)| Some(number) == ticket && state == TicketState::Shopping)
    }

    /// The seats that the winners may still take. Those from before a turn was given back count once it is claimed.
    fn promised(&self) -> u64 {
        let wanted = |(number, state)| {
            if state == TicketState::Called {
                return self.tour.limit;
            }
            let is_theirs = |taker: &&Taker| taker.round == Some(self.first_round) && taker.ticket == Some(number);
            self.tour.limit.saturating_sub(self.tour.seats.values().filter(is_theirs).count() as u64)
        };
        self.winners().map(wanted).sum()
    }

    /// The seats of a date that the winners need, because their share of the other dates is too small.
    fn needed_on(&self, date: ShowtimeId) -> u64 {
        if self.tour.share(self.first_round, date).is_none() {
            return 0;
        }
        let others = self.dates_on_sale().filter(|other| *other != date);
        let elsewhere: u64 = others.map(|other| self.room(self.first_round, other)).sum();
        self.promised().saturating_sub(elsewhere).min(self.room(self.first_round, date))
    }

    /// The seats that a round's buyers may take.
    pub(super) fn open(&self, round: ShowtimeId) -> u64 {
        let is_later = round != self.first_round;
        let kept = |seats: u64| if is_later { seats } else { 0 };
        let room = |date| self.room(round, date).min(self.free(date) - kept(self.needed_on(date)));
        let room: u64 = self.dates_on_sale().map(room).sum();
        let free: u64 = self.dates_on_sale().map(|date| self.free(date)).sum();
        let taken = self.tour.taken_in(round, None).count() as u64;
        let within_cap = self.tour.tickets_max(round).map_or(u64::MAX, |max| max.saturating_sub(taken));
        room.min(free.saturating_sub(kept(self.promised()))).min(within_cap)
    }
}

impl Lines {
    /// The tour of a round or a date.
    pub(super) fn recount(&self, id: ShowtimeId) -> Option<Recount<'_>> {
        let tour = id.tour()?;
        let checks_supply = self.levels.rules(id.group()).checks_supply;
        Some(Recount { lines: self, tour: self.tours.get(&tour)?, first_round: tour.first_round(), checks_supply })
    }

    pub(super) fn tour_mut(&mut self, id: ShowtimeId) -> Option<&mut Tour> {
        self.tours.get_mut(&id.tour()?)
    }

    /// Records the changes that a command makes to a tour before its events.
    pub(super) fn begin_tour_command(&mut self, reported: &CommandResult) {
        for (id, change) in applied_changes(reported) {
            let Some(date) = self.tour_mut(id).and_then(|tour| tour.dates.get_mut(&id)) else { continue };
            match *change {
                ShowtimeChange::AccessibleHours(hours) => date.accessible_hours = Some(hours),
                ShowtimeChange::Start(at, _) => date.starts_at = Some(at),
                _ => {}
            }
        }
        match accepted_command(reported) {
            Some(ShardCommand::CreateShowtime(request)) => {
                let Some(tour) = self.tour_mut(request.showtime) else { return };
                let accessible = accessible_seats(&request.seat_map);
                let seats = request.seat_map.seat_count() as u32;
                tour.dates.entry(request.showtime).or_insert(Date { seats, accessible, ..Date::default() });
            }
            Some(ShardCommand::ChangeTour(request)) => {
                let has_ranks = self.levels.rules(request.tour.group()).ranks_waitlists;
                let created = |limit: &TourLimit| Tour {
                    limit: limit.seats_max.map_or(u64::MAX, u64::from),
                    ranks: has_ranks.then(Ranks::default),
                    ..Tour::default()
                };
                let tour = self.tours.entry(request.tour);
                match (&request.change, &reported.reply.result) {
                    (TourChange::Create(_, limit, _), _) => _ = tour.or_insert_with(|| created(limit)),
                    (TourChange::CreateCapped(_, limit, rounds), _) => {
                        let caps =
                            rounds.iter().zip(0..).filter_map(|(it, at)| Some((request.tour.round(at), it.cap?)));
                        tour.or_insert_with(|| Tour { caps: caps.collect(), ..created(limit) });
                    }
                    (TourChange::AddCappedRound(new), Ok(Outcome::ShowtimeCreated { showtime, .. })) => {
                        tour.and_modify(|tour| tour.set_cap(*showtime, new.cap));
                    }
                    (TourChange::SetCap(round, cap), _) => {
                        tour.and_modify(|tour| tour.set_cap(round.showtime(), *cap));
                    }
                    _ => {}
                }
            }
            _ => {}
        }
    }

    /// Follows the seats of a tour's date.
    pub(super) fn count_seats(&mut self, date: ShowtimeId, event: &Event) -> Result<(), String> {
        let Some(tour) = date.tour().and_then(|tour| self.tours.get_mut(&tour)) else { return Ok(()) };
        match event {
            Event::SeatsHeld { hold, user, places, .. } => {
                let turn = self.tickets.get(hold).copied().flatten();
                let round = match turn {
                    Some(turn) => Some(turn.queue.showtime()),
                    None if self.levels.rules(date.group()).checks_supply => self.calling_round(date),
                    None => None,
                };
                let ticket = turn.map(|turn| turn.number);
                return self.take(date, places, Taker { user: *user, round, ticket, stage: SeatStage::Basket });
            }
            Event::OrderPlaced { order, places, .. } => {
                for &seat in &places.seats {
                    let taker = tour.seats.get_mut(&(date, seat)).ok_or("the order's seats are not held")?;
                    taker.stage = SeatStage::Ordered;
                    tour.orders.insert(*order, *taker);
                }
            }
            Event::SeatsPurchased { order, places } => {
                let taker = tour.orders.get(order).ok_or("the order was never placed")?;
                let taker = Taker { stage: SeatStage::Sold, ..*taker };
                let is_late = places.seats.iter().any(|&seat| !tour.seats.contains_key(&(date, seat)));
                if is_late {
                    return self.take(date, places, taker);
                }
                tour.seats.extend(places.seats.iter().map(|&seat| ((date, seat), taker)));
            }
            Event::HoldReleased { places, .. }
            | Event::HoldExpired { places, .. }
            | Event::SeatsReleased { places, .. } => {
                let is_cancelled = tour.dates.get(&date).is_some_and(|date| date.is_cancelled);
                for &seat in &places.seats {
                    let taker = tour.seats.remove(&(date, seat));
                    let was_basket = taker.is_some_and(|it| it.stage == SeatStage::Basket && it.ticket.is_some());
                    if is_cancelled && was_basket && matches!(event, Event::HoldReleased { .. }) {
                        self.moments.push(Moment::BasketCancelled);
                    }
                }
            }
            Event::ShowtimeCanceled { .. } => {
                tour.dates.entry(date).and_modify(|date| date.is_cancelled = true);
            }
            _ => {}
        }
        Ok(())
    }

    /// Gives free seats to a buyer.
    fn take(&mut self, date: ShowtimeId, places: &Places, taker: Taker) -> Result<(), String> {
        let before = self.recount(date).map_or(0, |recount| recount.open(recount.first_round));
        let tour = self.tour_mut(date).ok_or("the tour is unknown")?;
        tour.seats.extend(places.seats.iter().map(|&seat| ((date, seat), taker)));

        let recount = self.recount(date).ok_or("the tour is unknown")?;
        if let Some(round) = taker.round {
            recount.tour.check_cap(round, date)?;
        }
        let left = recount.open(recount.first_round);
        let promised = recount.promised();
        // A cancellation or a lowered cap may have left too few seats already.
        if left < promised.min(before) && !recount.is_choosing_winner(taker.round, taker.ticket) {
            return Err(format!("{} leaves {left} seats for winners who may buy {promised}", taker.user));
        }
        Ok(())
    }

    /// A winner is never refused seats because of the other winners.
    pub(super) fn check_shortage(&mut self, command: &ShardCommand, refusal: &Refusal) -> Result<(), String> {
        let is_promised = matches!(refusal, Refusal::SeatsPromised { .. });
        self.moments.push(if is_promised { Moment::SeatsPromised } else { Moment::CapReached });
        match self.shopper(command) {
            Some((round, user, ticket))
                if is_promised && self.recount(round).is_some_and(|it| it.is_choosing_winner(Some(round), ticket)) =>
            {
                Err(format!("{user} has a valid invitation, but was refused: {refusal}"))
            }
            _ => Ok(()),
        }
    }

    /// Compares the supply that a replica reports for a round with the recount.
    pub(super) fn check_supply(&self, round: ShowtimeId, replica: &dyn Replica) -> Result<(), String> {
        let Some(recount) = self.recount(round) else { return Ok(()) };
        let Some(status) = replica.ask(GetPublicStatus(round, Timestamp(0)))? else {
            // A removed round has no status.
            let is_closed = self.lines[&round].state == QueueState::Closed;
            return if is_closed { Ok(()) } else { Err("the round has no status".to_owned()) };
        };
        let supply = status.sale.supply;
        let open = recount.open(round);
        let sold = recount.tour.taken_in(round, None).filter(|taker| taker.stage == SeatStage::Sold).count() as u64;
        if supply.open != open || supply.sold != sold {
            return Err(format!("the supply is {supply:?}, but the log has {open} open and {sold} sold seats"));
        }
        Ok(())
    }
}
