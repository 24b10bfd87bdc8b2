//! The supply of a tour's rounds.
//!
//! ```text
//!   room(date) = min(free(date), the round's share of the date − taken(round, date))
//!   promised   = for each earlier ballot: its live turns × the limit − the places of those winners
//!   open       = min(Σ room, Σ free − promised, the round's cap − Σ taken)
//! ```
//!
//! A ballot with a share of each date may have room on only some dates, so its promise also keeps places on those.

use crate::shard::Shard;
use crate::shard::showtime::Stock;
use crate::{QueueId, RoundCap, Shortage, ShowtimeId, Supply, Timestamp, TourId};

/// The places that the live turns of one ballot may still take.
#[derive(Debug, Clone, Copy)]
pub(super) struct Promise {
    ballot: QueueId,
    places: u64,
}

/// The promises of a tour's ballots.
pub(super) fn promises(shard: &Shard, tour: TourId) -> impl Iterator<Item = Promise> {
    let ballots = shard.state.rules().checks_supply.then(|| shard.ballots_of(tour)).into_iter().flatten();
    let all = ballots.map(move |ballot| {
        // A tour can drop its limit once the ballot has closed. Each winner then keeps one place.
        let limit = shard.ticket_limit(tour).unwrap_or(1);
        Promise { ballot, places: shard.queue(ballot).queue.places_promised(limit) }
    });
    all.filter(|promise| promise.places > 0)
}

/// How many more places one buyer may take on one date.
#[derive(Debug, Clone, Copy)]
pub(super) struct Allowance {
    /// The places of any kind that the round's cap allows.
    pub(super) within_cap: u64,
    /// The part of those that the round's own winners do not need.
    pub(super) unpromised_in_cap: u64,
    /// The free ordinary places that no winner needs.
    pub(super) unpromised: u64,
}

impl Allowance {
    pub(super) fn ordinary(&self) -> u64 {
        self.within_cap.min(self.unpromised_in_cap).min(self.unpromised)
    }
}

#[derive(Debug, Clone, Copy)]
struct Date {
    id: ShowtimeId,
    stock: Stock,
}

/// What is left of a round's cap. Without a cap, every number is `u64::MAX`.
struct CapLeft<'a> {
    shard: &'a Shard,
    round: QueueId,
    cap: Option<RoundCap>,
    counts_held: bool,
}

impl CapLeft<'_> {
    fn used(&self, date: Option<ShowtimeId>) -> u64 {
        let taken = self.shard.tours.round_places.taken(self.round, date);
        if self.counts_held { taken.held + taken.sold } else { taken.sold }
    }

    fn on(&self, date: &Date) -> u64 {
        let Some(RoundCap::Percent(percent)) = self.cap else { return u64::MAX };
        (date.stock.unblocked() * u64::from(percent) / 100).saturating_sub(self.used(Some(date.id)))
    }

    fn in_all(&self) -> u64 {
        let Some(RoundCap::Tickets(tickets)) = self.cap else { return u64::MAX };
        u64::from(tickets).saturating_sub(self.used(None))
    }

    /// How many of the places that each date offers the round may take.
    fn room<'d>(&self, dates: impl Iterator<Item = &'d Date>, offered: impl Fn(&Date) -> u64) -> u64 {
        dates.map(|date| offered(date).min(self.on(date))).sum::<u64>().min(self.in_all())
    }
}

/// A promise of a ballot that has a share of each date.
struct Share<'a> {
    cap: CapLeft<'a>,
    promised: u64,
    /// The sum of the ballot's room on all dates.
    room: u64,
}

/// The free places that other buyers must leave to some winners.
struct Kept<'a> {
    total: u64,
    shares: Vec<Share<'a>>,
}

impl Kept<'_> {
    /// The free places of a date, without those that winners would not find on any other.
    fn spare_on(&self, date: &Date) -> u64 {
        let needed = self.shares.iter().map(|share| {
            let here = date.stock.callable().min(share.cap.on(date));
            share.promised.saturating_sub(share.room - here).min(here)
        });
        date.stock.callable().saturating_sub(needed.sum())
    }
}

/// The stock of a tour's dates on sale, and the promises on it.
pub(super) struct TourStock<'a> {
    shard: &'a Shard,
    dates: Vec<Date>,
    /// The sum of [`Stock::callable`].
    free: u64,
    promises: Vec<Promise>,
}

impl<'a> TourStock<'a> {
    pub(super) fn new(shard: &'a Shard, tour: TourId) -> Self {
        let dates: Vec<_> = shard.dates_on_sale(tour).map(|date| Date { id: date.id, stock: date.stock() }).collect();
        let free = dates.iter().map(|date| date.stock.callable()).sum();
        Self { shard, dates, free, promises: promises(shard, tour).collect() }
    }

    /// One date, or all of them.
    fn dates(&self, only: Option<ShowtimeId>) -> impl Iterator<Item = &Date> {
        self.dates.iter().filter(move |date| only.is_none_or(|id| id == date.id))
    }

    fn cap_left(&self, round: QueueId) -> CapLeft<'a> {
        CapLeft { shard: self.shard, round, cap: self.shard.cap_of(round), counts_held: true }
    }

    fn kept(&self, applies: impl Fn(QueueId) -> bool) -> Kept<'a> {
        let mut kept = Kept { total: 0, shares: Vec::new() };
        for promise in self.promises.iter().filter(|promise| applies(promise.ballot)) {
            kept.total = kept.total.saturating_add(promise.places);
            let cap = self.cap_left(promise.ballot);
            if matches!(cap.cap, Some(RoundCap::Percent(_))) {
                let room = cap.room(self.dates(None), |date| date.stock.callable());
                kept.shares.push(Share { cap, promised: promise.places, room });
            }
        }
        kept
    }

    /// The places that are kept from a round's live turns. A ballot yields only to those that opened before it.
    fn kept_from(&self, round: QueueId) -> Kept<'a> {
        let opening = |id| (self.shard.queue(id).queue.calls.as_ref().map_or(Timestamp(u64::MAX), |it| it.since), id);
        self.kept(|ballot| self.shard.ballot(round.showtime()).is_none() || opening(ballot) < opening(round))
    }

    /// See [`Supply::callable`].
    pub(super) fn callable(&self, round: QueueId, only: Option<ShowtimeId>) -> u64 {
        let kept = self.kept_from(round);
        let room = self.cap_left(round).room(self.dates(only), |date| kept.spare_on(date));
        room.min(self.free.saturating_sub(kept.total))
    }

    /// A round's supply on one date, or on all.
    pub(super) fn supply(&self, round: QueueId, only: Option<ShowtimeId>) -> Supply {
        let stock: Stock = self.dates(only).map(|date| date.stock).sum();
        let cap = self.cap_left(round);
        let callable = self.callable(round, only);
        let open = callable.min(cap.room(self.dates(only), |date| date.stock.free));
        let promised = cap.room(self.dates(only), |date| date.stock.free) - open;
        let unsold =
            CapLeft { counts_held: false, ..cap }.room(self.dates(only), |date| date.stock.free + date.stock.held);
        let held = unsold - open - promised;
        let shortage = match () {
            () if open > 0 => None,
            () if self.dates.is_empty() => Some(Shortage::NoDates),
            () if promised > 0 => Some(Shortage::Promised),
            () if held > 0 => Some(Shortage::InBaskets),
            () if stock.free + stock.held > 0 => Some(Shortage::CapReached),
            () => stock.supply().shortage,
        };
        Supply {
            open,
            held,
            promised,
            reserved: stock.reserved_free,
            for_codes: callable - open,
            sold: self.shard.tours.round_places.taken(round, only).sold,
            shortfall: self.shortfall(),
            shortage,
        }
    }

    fn shortfall(&self) -> u64 {
        let missing = |promise: &Promise| {
            let queue = &self.shard.queue(promise.ballot).queue;
            let open = self.callable(promise.ballot, None);
            // A ballot invites one winner for its last places, although they are fewer than the limit.
            let is_served = queue.head.active == 1 && (open > 0 || !queue.winner_places.is_empty());
            if is_served { 0 } else { promise.places.saturating_sub(open) }
        };
        self.promises.iter().map(missing).fold(0, u64::saturating_add)
    }

    /// What a buyer of this round may take on a date. Only a live turn can use the promise of its own ballot.
    pub(super) fn allowance(&self, date: ShowtimeId, round: Option<QueueId>, has_turn: bool) -> Allowance {
        let kept = match round {
            Some(round) if has_turn => self.kept_from(round),
            _ => self.kept(|_| true),
        };
        let spare: u64 = self.dates(Some(date)).map(|date| kept.spare_on(date)).sum();
        let unpromised = spare.min(self.free.saturating_sub(kept.total));
        let mut allowance = Allowance { within_cap: u64::MAX, unpromised_in_cap: u64::MAX, unpromised };
        if let Some(round) = round
            && self.shard.cap_of(round).is_some()
        {
            allowance.within_cap = self.cap_left(round).room(self.dates(Some(date)), |_| u64::MAX);
            if !has_turn && let Some(own) = self.promises.iter().find(|promise| promise.ballot == round) {
                allowance.unpromised_in_cap = self.callable(round, None).saturating_sub(own.places);
            }
        }
        allowance
    }
}
