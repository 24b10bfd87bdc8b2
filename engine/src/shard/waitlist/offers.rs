//! Makes offers: finds the best-ranked entry that free seats satisfy, and holds the seats for it.
//!
//! The index groups entries by what they ask for, so a search reads one entry of each group. It knows only a buyer's places
//! in one showtime. The other limits are checked when an entry's turn comes. An entry that fails them is either skipped
//! until one hold ends, which moves it to another group, or it ends. No entry is therefore examined twice in vain.

use super::FreeCapacity;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::showtime::Showtime;
use crate::shard::supply::Claimant;
use crate::shard::waitlist_index::{Entry, MatchKey, Priority, SeatRequest};
use crate::{EntryEnding, Event, ExactAddress, HoldId, Millis, OfferId, Places, Rules, ShowtimeId, Timestamp, TourId};
use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

/// The delay before the next step, when one step could not offer all free seats.
pub(super) const OFFERS_STEP: Millis = Millis(20);
/// How often a sale that a restore has paused checks whether it may make its offers.
pub(super) const PAUSED_OFFERS_STEP: Millis = Millis::from_secs(10);

/// What an entry's turn leads to.
enum Verdict {
    Offer,
    SkipFor(HoldId),
    OverLimit,
}

impl Showtime {
    /// Finds a wheelchair space with adjacent seats for the companions. A companion seat is preferred.
    fn find_wheelchair_space(&self, wish: SeatRequest, rules: Rules) -> Option<Places> {
        let search = |companion| {
            let best = crate::BestSeats { accessible: true, companion, ..self.best_request(wish) };
            self.best_seats(&best, None, &[], rules).ok()
        };
        let paired = if wish.quantity > 1 { search(true) } else { None };
        Some(Places { seats: paired.or_else(|| search(false))?.into(), areas: Vec::new() })
    }

    /// Whether an entry waits for ordinary seats, and some are free.
    fn may_offer_ordinary_seats(&self) -> bool {
        self.sale().waitlist && self.waitlist.len() > self.waitlist.wheelchair_requests() && self.stock().free > 0
    }

    /// Refreshes the free-seat cache of each category that could satisfy a waiting entry.
    fn refresh_free_seat_caches(&mut self) {
        let mut available: BTreeMap<Option<u16>, u32> = BTreeMap::new();
        let mut wanted = BTreeSet::new();
        let keys = self.waitlist.heads.iter().map(|head| head.key);
        for MatchKey { wish, taken, .. } in keys.filter(|key| !key.is_wheelchair) {
            let available = *available.entry(wish.category).or_insert_with(|| self.available(wish.category));
            if available >= wish.quantity && self.is_within_buyer_limit(taken, wish.quantity) {
                wanted.insert(wish.category);
            }
        }
        wanted.into_iter().for_each(|category| self.refresh_free_room(category));
    }
}

impl Shard {
    /// The number of ordinary places that caps and promises leave for an offer.
    pub(super) fn room_for_offer(&self, showtime: &Showtime) -> u64 {
        if self.state.rules().ranks_waitlists { self.offer_room(showtime) } else { u64::MAX }
    }

    /// Whether the queue has stopped calling, so that nobody can buy a wheelchair space in their turn.
    fn offers_wheelchair_spaces(&self, id: ShowtimeId) -> bool {
        let queue = self.queue_of(id);
        let is_drawn = self.tour_of(id).is_none_or(|tour| {
            self.next_round(tour).is_none() && self.ranking_of(id).is_some_and(|ranking| ranking.round == queue)
        });
        is_drawn && self.supply(self.queue(queue)).callable() == 0
    }

    /// The best-ranked entry that free seats satisfy within the supply.
    pub(super) fn next_offer(&self, showtime: &Showtime) -> Option<(u64, MatchKey)> {
        if !showtime.has_entries_to_serve() || !showtime.has_free_seats() {
            return None;
        }
        let room = if showtime.may_offer_ordinary_seats() { self.room_for_offer(showtime) } else { 0 };
        let has_spaces = showtime.waitlist.wheelchair_requests() > 0 && self.offers_wheelchair_spaces(showtime.id);
        // Entries with the same key are equally satisfiable, so check only the first. There may be many keys, so do the
        // cheapest check first: the counts, then a scan of the seats. The expensive seat search runs only if both pass.
        let mut available: BTreeMap<Option<u16>, u32> = BTreeMap::new();
        let mut capacities: BTreeMap<Option<u16>, FreeCapacity> = BTreeMap::new();
        let mut fits = |key: MatchKey| {
            let MatchKey { wish, taken, is_wheelchair, is_skipped } = key;
            let is_supplied = if is_wheelchair { has_spaces } else { u64::from(wish.quantity) <= room };
            if is_skipped || !is_supplied || !showtime.is_within_buyer_limit(taken, wish.quantity) {
                return false;
            }
            if *available.entry(wish.category).or_insert_with(|| showtime.available(wish.category)) < wish.quantity {
                return false;
            }
            if is_wheelchair {
                return showtime.find_wheelchair_space(wish, self.state.rules()).is_some_and(|places| {
                    self.check_supply(showtime, Claimant::Offer, &places, &Places::default()).is_ok()
                });
            }
            capacities.entry(wish.category).or_insert_with(|| showtime.free_capacity(wish.category)).can_satisfy(wish)
        };
        showtime.waitlist.heads.iter().find(|head| fits(head.key)).map(|head| (head.rank.counter, head.key))
    }

    /// Sets, moves or removes the deadline of the next offers.
    fn set_offers_due(&mut self, id: ShowtimeId, at: Option<Timestamp>) {
        self.showtime_mut(id).set_offers_due(at);
        self.deadlines.replace(None, at, Due::Offers(id));
    }

    /// Makes the offers left over from the previous step. The caller has already removed the deadline.
    pub(in crate::shard) fn resume_offers(&mut self, id: ShowtimeId) {
        self.set_offers_due(id, None);
        self.freed.insert(id);
    }

    /// Makes the current step look at the waitlists of a tour that it could rank or serve.
    pub(super) fn review_waitlists_of(&mut self, tour: TourId) {
        let dates = self.dates_to_serve(tour);
        self.freed.extend(dates);
    }

    /// Every hold of a tour comes here, so the supply is computed at most once, and not for each date.
    pub(in crate::shard) fn dates_to_serve(&self, tour: TourId) -> Vec<ShowtimeId> {
        let last_round = LazyCell::new(|| self.round_to_rank_by(tour.first_round()));
        let has_nothing_open =
            LazyCell::new(|| self.supply(&self.showtimes[&self.current_round(tour)]).callable() == 0);
        let dates = self.showtimes.unclosed(tour.date_ids()).filter(|date| {
            date.has_entries_to_serve()
                && (self.pending_ranking(date.id, *last_round).is_some()
                    || date.may_offer_ordinary_seats()
                    || date.waitlist.wheelchair_requests() > 0 && date.has_free_seats() && *has_nothing_open)
        });
        dates.map(|date| date.id).collect()
    }

    /// Notes the waitlists that these events may serve without freeing a seat there. A tour's dates share their caps and
    /// limits, and taking the last ordinary seat releases the wheelchair spaces.
    fn review_waitlists_after(&mut self, events: &[(Option<ShowtimeId>, Event)]) {
        if self.entries.len() == 0 || !self.state.rules().ranks_waitlists {
            return;
        }
        let changes = events.iter().filter(|(_, event)| !matches!(event, Event::QueueJoined { .. }));
        let mut last = None;
        for id in changes.filter_map(|&(showtime, _)| showtime) {
            if last.replace(id) == Some(id) {
                continue;
            }
            let offers_spaces = |it: &Showtime| it.waitlist.wheelchair_requests() > 0 && it.stock().callable() == 0;
            if let Some(tour) = self.tour_of(id) {
                self.review_waitlists_of(tour);
            } else if self.showtimes.unclosed(id..=id).any(offers_spaces) {
                self.freed.insert(id);
            }
        }
    }

    /// Offers free seats to waiting entries in order of rank, up to the per-step limit.
    pub(in crate::shard) fn make_offers(&mut self, events: &mut Events) {
        let mut reviewed = 0;
        loop {
            self.review_waitlists_after(&events.0[reviewed..]);
            reviewed = events.0.len();
            let Some(id) = self.freed.pop_first() else { return };
            self.block_removed_seats(id, events);
            self.withhold_ended_places(id, events);
            if self.showtimes.get(&id).is_some_and(|it| it.has_entries_to_serve() && it.offers_due().is_none()) {
                self.serve_waitlist(id, events);
            }
        }
    }

    fn serve_waitlist(&mut self, id: ShowtimeId, events: &mut Events) {
        if !self.rank_entries(id) {
            return self.set_offers_due(id, Some(self.state.now + OFFERS_STEP));
        }
        loop {
            self.showtime_mut(id).refresh_free_seat_caches();
            let Some((counter, key)) = self.next_offer(&self.showtimes[&id]) else { return };
            if self.is_paused_by_restore(id) {
                return self.set_offers_due(id, Some(self.state.now + PAUSED_OFFERS_STEP));
            }
            if self.offers_left == 0 {
                return self.set_offers_due(id, Some(self.state.now + OFFERS_STEP));
            }
            self.offers_left -= 1;
            match self.verdict_on(counter) {
                Verdict::Offer => self.make_offer(counter, key, events),
                Verdict::SkipFor(hold) => {
                    self.set_priority(counter, Priority { skipped_for: Some(hold), ..self.priority_of(counter) });
                }
                Verdict::OverLimit => {
                    let user = self.remove_entry(counter, Some(EntryEnding::OverLimit)).user;
                    events.push(id, Event::WaitlistExpired { entry: OfferId::new(self.state.group, counter), user });
                }
            }
        }
    }

    /// Checks the limits that span a buyer's ids, the dates of a tour, and the orders of an address.
    fn verdict_on(&self, counter: u64) -> Verdict {
        let &Entry { showtime: id, user, wish, .. } = self.entries.get(counter).expect("the caller found the entry");
        let fits_buyer = self.check_buyer_limit(&self.showtimes[&id], user, wish.quantity, 0).is_ok();
        if !self.state.rules().ranks_waitlists {
            return if fits_buyer { Verdict::Offer } else { Verdict::OverLimit };
        }
        let sales = self.showtimes.range(self.tour_of(id).map_or(id..=id, TourId::date_ids));
        let buyers = sales.flat_map(|sale| self.identity.linked_ids(user).filter_map(move |it| sale.buyers.get(&it)));
        let holds: BTreeSet<HoldId> = buyers.flat_map(|buyer| buyer.holds.iter()).collect();
        if let Some(&offer) = holds.iter().find(|&&hold| self.live_hold(hold).is_some_and(|it| it.offer.is_some())) {
            return Verdict::SkipFor(offer);
        }
        let email = self.waitlist_records.contacts.get(counter).and_then(|it| it.contact.email.as_deref());
        let fits_address = |more| email.is_none_or(|email| self.check_address_limit(id, email, more).is_ok());
        if !fits_buyer || !fits_address(wish.quantity) {
            // A basket or an unpaid order may yet be given up.
            return holds.first().map_or(Verdict::OverLimit, |&hold| Verdict::SkipFor(hold));
        }
        // An offer does not count against its address until it is ordered.
        let of_address = email.into_iter().flat_map(|email| self.waitlist_records.counters_of(ExactAddress::of(email)));
        let others = of_address.filter_map(|other| self.entries.get(other)).filter(|it| it.showtime.is_same_sale(id));
        let offers: BTreeMap<HoldId, u32> = others.filter_map(|it| Some((it.hold?, it.wish.quantity))).collect();
        match offers.first_key_value() {
            Some((&offer, _)) if !fits_address(wish.quantity + offers.values().sum::<u32>()) => Verdict::SkipFor(offer),
            _ => Verdict::Offer,
        }
    }

    fn make_offer(&mut self, counter: u64, MatchKey { wish, is_wheelchair, .. }: MatchKey, events: &mut Events) {
        let &Entry { showtime: id, user, .. } = self.entries.get(counter).expect("the caller found the entry");
        let offer = OfferId::new(self.state.group, counter);
        let rules = self.state.rules();
        let showtime = self.showtime_mut(id);
        showtime.cache_best_runs(wish.quantity, rules);
        let places =
            if is_wheelchair { showtime.find_wheelchair_space(wish, rules) } else { showtime.satisfy(wish, rules) };
        let places = places.expect("the entry was chosen because it fits");
        let ttl = self.offer_ttl(id);
        let hold = self.create_hold(id, user, None, places.clone(), ttl, events);
        self.holds.get_mut(hold.counter()).expect("the entry was just inserted").offer = Some(offer);
        self.count_offer(hold);
        self.entries.get_mut(counter).expect("the entry was just found").hold = Some(hold);
        self.showtime_mut(id).waitlist.stop_waiting(user);
        self.use_place_for_offer(counter);
        let expires_at = self.state.now + ttl;
        events.push(id, Event::WaitlistOffered { entry: offer, user, hold, places, expires_at });
    }

    /// Gives the entries that were skipped for a hold their turn again. Call this when the hold ends or changes.
    pub(in crate::shard) fn resume_entries_skipped_for(&mut self, hold: HoldId) {
        while let Some(counter) = self.waitlist_records.first_skipped_for(hold) {
            self.set_priority(counter, Priority { skipped_for: None, ..self.priority_of(counter) });
            self.freed.extend(self.entries.get(counter).map(|entry| entry.showtime));
        }
    }
}
