//! The waitlist: freed seats are offered to the first entry that they satisfy, before other buyers can take them.
//!
//! ```text
//!   waiting ──seats come free──▶ offered ──order──▶ accepted (gone)
//!      └──leave, close──▶ (gone)    └──release, expire──▶ (gone), the seats go to the next
//! ```
//!
//! While the queue is open or paused, no entry waits for seats that are free, because the step that frees a seat also
//! makes the offers. A new entry that free seats would satisfy is refused, because those seats are for the queue.
//!
//! If more seats are freed than one step can offer, later steps continue. Until they finish, the showtime's offers are
//! *due*, and seats that a waiting entry could get are withheld from other buyers.
//!
//! An entry names a quantity, an optional category, and whether the seats must be adjacent. It gets seats or places in
//! one area, never a mixture. It never gets wheelchair spaces, companion seats, blocked seats or more than the buyer's
//! limit. An offer is a hold. Closing the queue ends waiting entries permanently, but offers stand.

pub(crate) mod entry;
mod notices;

use super::Shard;
use super::deadlines::Due;
use super::holds::count;
use super::seat_state::Counts;
use super::seat_state::layout::RESERVED;
use super::showtime::Showtime;
use super::waitlist_index::{BuyerEntry, Entry, MatchKey, SeatRequest, Waitlist};
use crate::group_state::Events;
use crate::protocol::validation::check_text;
use crate::{
    AreaId, BestSeats, CategoryId, Event, JoinWaitlist, LeaveWaitlist, Method, Millis, OfferId, Outcome, Places,
    QueueState, Refusal, Rules, SEATS_PER_HOLD_MAX, SeatId, SeatList, SeatState, ShowtimeId, Timestamp, UserId,
    WaitlistView,
};
use std::collections::{BTreeMap, BTreeSet};

/// The delay before the next step, when one step could not offer all free seats.
const OFFERS_STEP: Millis = Millis(20);
/// How often a sale that a restore has paused checks whether it may make its offers.
const PAUSED_OFFERS_STEP: Millis = Millis::from_secs(10);

impl Entry {
    /// Refuses an entry that does not fit the limits or the seat map.
    pub(super) fn check(&self, showtime: &Showtime) -> Result<(), String> {
        let SeatRequest { quantity, category, .. } = self.wish;
        // Check only the global limit, because the sale's own limit may have been lowered after the entry was created.
        if !(1..=SEATS_PER_HOLD_MAX).contains(&quantity) {
            return Err(format!("it is for {quantity} seats"));
        }
        match category {
            Some(category) if usize::from(category) >= showtime.seat_map.categories.len() => {
                Err(format!("the venue has no category {category}"))
            }
            _ => Ok(()),
        }
    }
}

/// The free capacity of one category, or of all.
struct FreeCapacity {
    /// Free seats.
    seats: u32,
    /// The longest run of adjacent free seats.
    together: u32,
    /// The largest number of free places in one area.
    places: u32,
}

impl FreeCapacity {
    fn can_satisfy(&self, wish: SeatRequest) -> bool {
        let seats = if wish.together { self.together } else { self.seats };
        wish.quantity <= seats.max(self.places)
    }
}

impl Showtime {
    fn free_capacity(&self, category: Option<u16>) -> FreeCapacity {
        let (seats, together) = self.free_room(category);
        let areas = self.areas.iter().zip(&self.seat_map.areas);
        let fitting = areas.filter(|(_, area)| category.is_none_or(|category| area.category.0 == category));
        FreeCapacity { seats, together, places: fitting.map(|(counts, _)| counts.available()).max().unwrap_or(0) }
    }

    /// Categories whose free seats are reserved for the waitlist, because one step could not offer them all. `None`
    /// stands for all categories.
    pub(super) fn waitlist_reserved_categories(&self) -> BTreeSet<Option<u16>> {
        let mut promised = BTreeSet::new();
        if self.offers_due().is_none() || !self.is_waitlist_active() {
            return promised;
        }
        let mut rooms: BTreeMap<Option<u16>, FreeCapacity> = BTreeMap::new();
        for &MatchKey { wish, taken } in self.waitlist.waiting.keys() {
            if !promised.contains(&wish.category)
                && self.is_within_buyer_limit(taken, wish.quantity)
                && rooms.entry(wish.category).or_insert_with(|| self.free_capacity(wish.category)).can_satisfy(wish)
            {
                promised.insert(wish.category);
            }
        }
        promised
    }

    /// Whether a seat is reserved for the waitlist.
    pub(super) fn is_reserved_for_waitlist(&self, promised: &BTreeSet<Option<u16>>, seat: SeatId) -> bool {
        includes_category(promised, self.seats.category(seat) as u16)
            && self.seats.state(seat) == SeatState::Available
            && self.seats.flags(seat) & RESERVED == 0
    }

    /// Places of an area that are free and not reserved for the waitlist.
    pub(super) fn free_places(&self, area: AreaId) -> u32 {
        let area = usize::from(area.0);
        let is_promised = includes_category(&self.waitlist_reserved_categories(), self.seat_map.areas[area].category.0);
        if is_promised { 0 } else { self.areas[area].available() }
    }

    /// Whether freed seats go to the waitlist now.
    pub(super) fn is_waitlist_active(&self) -> bool {
        self.sale().waitlist
            && self.sale().method != Method::Reject
            && matches!(self.queue.head.state, QueueState::Open | QueueState::Paused)
    }

    /// Whether a waiting entry would take a place of this category.
    pub(super) fn is_wanted(&self, category: CategoryId) -> bool {
        self.is_waitlist_active()
            && self.waitlist.waiting.keys().any(|key| key.wish.category.is_none_or(|wanted| wanted == category.0))
    }

    /// Free seats and places of a category, or of all.
    fn available(&self, category: Option<u16>) -> u32 {
        let of = |counts: &Counts| counts.of(SeatState::Available);
        match category {
            Some(category) => self.seats.counts.get(usize::from(category)).map_or(0, of),
            None => self.seats.counts.iter().fold(0, |sum: u32, counts| sum.saturating_add(of(counts))),
        }
    }

    /// Finds free seats or standing places that satisfy a request.
    fn satisfy(&self, wish: SeatRequest, rules: Rules) -> Option<Places> {
        if self.available(wish.category) < wish.quantity {
            return None;
        }
        let best = BestSeats {
            quantity: wish.quantity,
            category: wish.category.map(|category| self.seat_map.categories[usize::from(category)].name.clone()),
            section: None,
            accessible: false,
            companion: false,
            together: wish.together,
        };
        if let Ok(seats) = self.best_seats(&best, None, &[], rules) {
            return Some(Places { seats: seats.into(), areas: Vec::new() });
        }
        let areas = self.areas.iter().zip(&self.seat_map.areas).zip(0..);
        let mut fitting = areas.filter(|((counts, area), _)| {
            counts.available() >= wish.quantity && wish.category.is_none_or(|category| area.category.0 == category)
        });
        fitting.next().map(|(_, area)| Places { seats: SeatList::new(), areas: vec![(AreaId(area), wish.quantity)] })
    }

    /// Whether a buyer who has `taken` places may have `quantity` more.
    fn is_within_buyer_limit(&self, taken: u32, quantity: u32) -> bool {
        quantity <= self.sale().seats_per_hold_max && taken.saturating_add(quantity) <= self.sale().seats_per_buyer_max
    }

    /// Seats and places that a buyer has, held and bought.
    pub(super) fn taken_by(&self, user: UserId) -> u32 {
        self.buyers.get(&user).map_or(0, |buyer| buyer.taken)
    }
}

/// Whether a category is among these, where `None` stands for all.
fn includes_category(categories: &BTreeSet<Option<u16>>, category: u16) -> bool {
    categories.contains(&None) || categories.contains(&Some(category))
}

impl Shard {
    /// Adds an entry. Unless `is_open`, only an existing entry is confirmed.
    pub(super) fn join_waitlist(
        &mut self,
        args: &JoinWaitlist,
        is_open: bool,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_text("category", args.category.as_deref().unwrap_or_default(), 0, 400)?;
        let showtime = self.seated_showtime(args.showtime)?;
        let sale = showtime.sale();
        if !(1..=sale.seats_per_hold_max).contains(&args.quantity) {
            let reason = format!("{} is not between 1 and {}", args.quantity, sale.seats_per_hold_max);
            return Err(Refusal::out_of_bounds("quantity", reason));
        }
        let category = showtime.category_named("category", args.category.as_deref())?;
        let wish = SeatRequest { quantity: args.quantity, category, together: args.together };
        if let Some(&BuyerEntry { counter, wish: before, .. }) = showtime.waitlist.by_user.get(&args.user) {
            let is_same = before == wish;
            let ahead = showtime.waitlist.ahead(counter);
            let entry = OfferId::new(self.state.group, counter);
            return if is_same { Ok(Outcome::Waitlisted { entry, ahead }) } else { Err(Refusal::AlreadyExists) };
        }
        if sale.method == Method::Reject {
            return Err(Refusal::SaleRejects);
        }
        if !sale.waitlist {
            return Err(Refusal::NoWaitlist);
        }
        if !showtime.is_waitlist_active() {
            return Err(self.wrong_queue_state(args.showtime));
        }
        if !is_open || !self.has_last_round_opened(args.showtime) {
            return Err(Refusal::WaitlistNotOpen);
        }
        let queue = self.queue_of(args.showtime);
        if !self.queue(queue).has_active_ticket(args.user) {
            self.check_gate(queue, args.user)?;
        }
        self.require_single_position(args.user, |other| showtime.waitlist.has(other))?;
        self.check_buyer_limit(showtime, args.user, args.quantity, 0)?;
        // While offers are pending, free seats are reserved for the waitlist, so the buyer cannot hold them directly.
        if showtime.offers_due().is_none() && showtime.satisfy(wish, self.state.rules()).is_some() {
            return Err(Refusal::SeatsFit);
        }
        if showtime.waitlist.len() >= self.state.bounds.waitlist_len_max {
            return Err(Refusal::AtCapacity { what: "entries of the waitlist".into() });
        }

        self.counters.offer += 1;
        self.counters_dirty = true;
        let counter = self.counters.offer;
        let entry = Entry { showtime: args.showtime, user: args.user, wish, hold: None };
        let showtime = self.showtime_mut(args.showtime);
        showtime.waitlist.add(counter, &entry, showtime.taken_by(args.user));
        let ahead = showtime.waitlist.ahead(counter);
        self.entries.insert(counter, entry);
        let entry = OfferId::new(self.state.group, counter);
        events.push(args.showtime, Event::WaitlistJoined { entry, user: args.user });
        Ok(Outcome::Waitlisted { entry, ahead })
    }

    pub(super) fn leave_waitlist(&mut self, args: &LeaveWaitlist, events: &mut Events) -> Result<Outcome, Refusal> {
        if args.entry.group() != self.state.group {
            return Err(Refusal::NoSuchEntry);
        }
        let entry = self.entries.get(args.entry.counter());
        let entry = entry.filter(|entry| entry.user == args.user).ok_or(Refusal::NoSuchEntry)?;

        match entry.hold {
            // Releasing the hold removes the entry as well.
            Some(hold) => self.release_unordered_hold(hold, events),
            None => {
                let entry = self.remove_entry(args.entry.counter());
                events.push(entry.showtime, Event::WaitlistLeft { entry: args.entry, user: args.user });
                // The pending step may be unnecessary if this was the last entry.
                self.schedule_step(entry.showtime);
            }
        }
        Ok(Outcome::Done)
    }

    fn remove_entry(&mut self, counter: u64) -> Entry {
        let entry = self.entries.remove(counter).expect("the caller found the entry");
        self.showtime_mut(entry.showtime).waitlist.remove(entry.user);
        self.waitlist_records.remove_contact(counter);
        entry
    }

    /// Until when the entries of a closed sale wait for it to reopen.
    pub(super) fn waitlist_kept_until(&self, id: ShowtimeId) -> Option<Timestamp> {
        self.attributes.get(&id).filter(|it| it.keeps_waitlist && !it.is_replaced)?;
        self.showtimes.get(&id)?.require_not_cancelled().ok()?;
        self.notifications.start_of(id)
    }

    /// Ends one batch of waiting entries, because a closed queue makes no more offers. Later steps end the rest.
    pub(super) fn expire_waiting_entries(&mut self, id: ShowtimeId, events: &mut Events) {
        let now = self.state.now;
        let count = self.state.bounds.ended_per_step;
        if self.waitlist_kept_until(id) > Some(now) {
            return;
        }
        let showtime = self.showtime_mut(id);
        let ended = showtime.waitlist.first(count);
        if ended.is_empty() {
            return;
        }
        showtime.queue.record_step(now);
        for counter in ended {
            self.inform_if_cancelled(counter, events);
            let entry = self.remove_entry(counter);
            let offer = OfferId::new(self.state.group, counter);
            events.push(id, Event::WaitlistExpired { entry: offer, user: entry.user });
        }
    }

    /// Ends an offer whose hold has ended. `to_event` builds the event.
    pub(super) fn end_offer(
        &mut self,
        offer: Option<OfferId>,
        to_event: impl FnOnce(OfferId, UserId) -> Event,
        events: &mut Events,
    ) {
        if let Some(id) = offer {
            let entry = self.remove_entry(id.counter());
            events.push(entry.showtime, to_event(id, entry.user));
        }
    }

    /// The first entry that free seats satisfy.
    fn next_offer(showtime: &Showtime) -> Option<(u64, SeatRequest)> {
        if !showtime.is_waitlist_active() {
            return None;
        }
        // Entries with the same key are equally satisfiable, so check only the first. There may be many keys, so do the
        // cheapest check first: the counts, then a scan of the seats. The expensive seat search runs only if both pass.
        let mut available: BTreeMap<Option<u16>, u32> = BTreeMap::new();
        let mut rooms: BTreeMap<Option<u16>, FreeCapacity> = BTreeMap::new();
        showtime.waitlist.heads.iter().find_map(|&(counter, MatchKey { wish, taken })| {
            let available = *available.entry(wish.category).or_insert_with(|| showtime.available(wish.category));
            if available < wish.quantity || !showtime.is_within_buyer_limit(taken, wish.quantity) {
                return None;
            }
            let room = rooms.entry(wish.category).or_insert_with(|| showtime.free_capacity(wish.category));
            if !room.can_satisfy(wish) {
                return None;
            }
            Some((counter, wish))
        })
    }

    /// Refreshes the free-seat cache of each category that could satisfy a waiting entry.
    fn refresh_free_seat_caches(showtime: &mut Showtime) {
        let mut available: BTreeMap<Option<u16>, u32> = BTreeMap::new();
        let mut wanted = BTreeSet::new();
        for &(_, MatchKey { wish, taken }) in &showtime.waitlist.heads {
            let available = *available.entry(wish.category).or_insert_with(|| showtime.available(wish.category));
            if available >= wish.quantity && showtime.is_within_buyer_limit(taken, wish.quantity) {
                wanted.insert(wish.category);
            }
        }
        wanted.into_iter().for_each(|category| showtime.refresh_free_room(category));
    }

    /// Sets, moves or removes the deadline of the next offers.
    fn set_offers_due(&mut self, id: ShowtimeId, at: Option<Timestamp>) {
        self.showtime_mut(id).set_offers_due(at);
        self.deadlines.replace(None, at, Due::Offers(id));
    }

    /// Makes the offers left over from the previous step. The caller has already removed the deadline.
    pub(super) fn resume_offers(&mut self, id: ShowtimeId) {
        self.set_offers_due(id, None);
        self.freed.insert(id);
    }

    /// Offers free seats to waiting entries, first come, first served, up to the per-step limit.
    pub(super) fn make_offers(&mut self, events: &mut Events) {
        while let Some(id) = self.freed.pop_first() {
            self.block_removed_seats(id, events);
            self.withhold_ended_places(id, events);
            let offers = |showtime: &Showtime| showtime.is_waitlist_active() && showtime.waitlist.len() > 0;
            if !self.showtimes.get(&id).is_some_and(|showtime| offers(showtime) && showtime.offers_due().is_none()) {
                continue;
            }
            loop {
                let is_last = self.offers_left == 0;
                let showtime = self.showtime_mut(id);
                Self::refresh_free_seat_caches(showtime);
                let Some((counter, wish)) = Self::next_offer(showtime) else { break };
                if self.is_paused_by_restore(id) {
                    self.set_offers_due(id, Some(self.state.now + PAUSED_OFFERS_STEP));
                    break;
                }
                if is_last {
                    self.set_offers_due(id, Some(self.state.now + OFFERS_STEP));
                    break;
                }
                self.offers_left -= 1;
                let offer = OfferId::new(self.state.group, counter);
                let user = self.entries.get(counter).expect("the entry was just found").user;
                // The waitlist index counts places per user id. End the entry if the buyer would exceed the limit
                // across all of their ids, or across the dates of a tour.
                if self.check_buyer_limit(&self.showtimes[&id], user, wish.quantity, 0).is_err() {
                    self.remove_entry(counter);
                    events.push(id, Event::WaitlistExpired { entry: offer, user });
                    continue;
                }
                let rules = self.state.rules();
                let showtime = self.showtime_mut(id);
                showtime.cache_best_runs(wish.quantity, rules);
                let places = showtime.satisfy(wish, rules).expect("the entry was chosen because it fits");
                let ttl = self.offer_ttl(id);
                let hold = self.create_hold(id, user, None, places.clone(), ttl, events);
                self.holds.get_mut(hold.counter()).expect("the entry was just inserted").offer = Some(offer);
                self.entries.get_mut(counter).expect("the entry was just found").hold = Some(hold);
                self.showtime_mut(id).waitlist.stop_waiting(user);
                let expires_at = self.state.now + ttl;
                events.push(id, Event::WaitlistOffered { entry: offer, user, hold, places, expires_at });
            }
        }
    }

    pub(super) fn waitlist_view(&self, id: OfferId) -> Option<WaitlistView> {
        if id.group() != self.state.group {
            return None;
        }
        let entry = self.entries.get(id.counter())?;
        let waitlist = &self.showtimes.get(&entry.showtime)?.waitlist;
        Some(WaitlistView {
            entry: id,
            showtime: entry.showtime,
            user: entry.user,
            quantity: entry.wish.quantity,
            category: entry.wish.category.map(CategoryId),
            together: entry.wish.together,
            ahead: entry.hold.is_none().then(|| waitlist.ahead(id.counter())),
            hold: entry.hold,
        })
    }

    /// Checks that entries and offers are consistent, and that no entry is waiting for seats that are free.
    pub(super) fn audit_waitlists(&self) -> Result<(), String> {
        let mut waitlists: BTreeMap<ShowtimeId, Waitlist> = BTreeMap::new();
        for (counter, entry) in self.entries.iter() {
            if counter == 0 || counter > self.counters.offer {
                return Err(format!("entry {counter} of the waitlist was never made"));
            }
            if let Some(showtime) = self.showtimes.get(&entry.showtime) {
                entry.check(showtime).map_err(|reason| format!("entry {counter} of the waitlist: {reason}"))?;
            }
            let waitlist = waitlists.entry(entry.showtime).or_default();
            if waitlist.by_user.contains_key(&entry.user) {
                return Err(format!("{} waits twice", entry.user));
            }
            let taken = self.showtimes.get(&entry.showtime).map_or(0, |showtime| showtime.taken_by(entry.user));
            waitlist.add(counter, entry, taken);
            let offer = OfferId::new(self.state.group, counter);
            if let Some(id) = entry.hold {
                let hold = self.live_hold(id).filter(|hold| hold.offer == Some(offer));
                let fits = |hold: &&super::Hold| hold.user == entry.user && count(&hold.places) == entry.wish.quantity;
                if hold.filter(fits).is_none_or(|hold| hold.order.is_some()) {
                    return Err(format!("{offer} and its hold contradict each other"));
                }
            }
        }
        for (counter, hold) in self.holds.iter() {
            let id = self.hold_id(counter);
            let entry = hold.offer.map(|offer| self.entries.get(offer.counter()).and_then(|entry| entry.hold));
            if entry.is_some_and(|hold| hold != Some(id)) {
                return Err(format!("the entry that {id} was offered to is gone"));
            }
        }
        for (id, showtime) in self.showtimes.iter() {
            if waitlists.remove(id).unwrap_or_default() != showtime.waitlist {
                return Err(format!("the waitlist of {id} does not match its entries"));
            }
            if let Some(at) = showtime.offers_due() {
                // Since the last step made offers, the queue may have closed, the organiser may have disabled the
                // waitlist, and all waiting buyers may have left.
                let state = showtime.queue.head.state;
                let is_ahead =
                    matches!(state, QueueState::Scheduled | QueueState::Prequeue) && showtime.queue.calls.is_none();
                let step = if self.is_paused_by_restore(*id) { PAUSED_OFFERS_STEP } else { OFFERS_STEP };
                if at > self.state.now + step || is_ahead || self.counters.offer == 0 {
                    return Err(format!("offers of {id} are due, and no step can have left any"));
                }
            }
            // While offers are due, entries may wait for seats that are free.
            if showtime.offers_due().is_none()
                && let Some((counter, _)) = Self::next_offer(showtime)
            {
                return Err(format!("entry {counter} of the waitlist waits for seats that are free"));
            }
        }
        if waitlists.is_empty() { Ok(()) } else { Err("a waitlist without a showtime".into()) }
    }
}
