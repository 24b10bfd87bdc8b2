//! The waitlist: freed seats are offered to the best-ranked entry that they satisfy, before other buyers can take them.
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
//! one area, never a mixture. It never gets blocked seats, or more than the limits and the supply allow. Only a request for a
//! wheelchair space gets such a space or a companion seat, and only while the queue has nothing open. Such requests are
//! taken and served even if the sale's waitlist is off, because the queue calls nobody for reserved spaces.
//! An offer is a hold. Closing the queue ends waiting entries permanently, but offers stand.
//!
//! [`entry`] adds entries, [`ranking`] orders them, [`offers`] serves them, and [`endings`] removes them.

mod endings;
pub(crate) mod entry;
mod notices;
mod offers;
mod ranking;

use super::Shard;
use super::holds::count;
use super::seat_state::Counts;
use super::seat_state::layout::RESERVED;
use super::showtime::Showtime;
use super::waitlist_index::{Entry, MatchKey, SeatRequest, Waitlist};
use crate::group_state::Events;
use crate::{
    AreaId, BestSeats, CategoryId, EntryEnding, Event, LeaveWaitlist, Method, OfferId, Outcome, Places, QueueState,
    Refusal, Rules, SEATS_PER_HOLD_MAX, SeatId, SeatList, SeatState, ShowtimeId, Timestamp, UserId, WaitlistView,
};
use offers::{OFFERS_STEP, PAUSED_OFFERS_STEP};
use std::collections::{BTreeMap, BTreeSet};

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
        for &MatchKey { wish, taken, .. } in self.waitlist.waiting.keys().filter(|key| key.wants_ordinary_seats()) {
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

    /// Whether the state of the sale allows entries and offers. Only those for ordinary seats also need the waitlist to be on.
    fn allows_offers(&self) -> bool {
        self.sale().method != Method::Reject && matches!(self.queue.head.state, QueueState::Open | QueueState::Paused)
    }

    /// Whether freed ordinary seats go to the waitlist now.
    pub(super) fn is_waitlist_active(&self) -> bool {
        self.sale().waitlist && self.allows_offers()
    }

    /// Whether an entry waits that would get an offer if its seats were free.
    fn has_entries_to_serve(&self) -> bool {
        let waiting = if self.sale().waitlist { self.waitlist.len() } else { self.waitlist.wheelchair_requests() };
        waiting > 0 && self.allows_offers()
    }

    /// Whether a waiting entry would take a place of this category.
    pub(super) fn is_wanted(&self, category: CategoryId) -> bool {
        let mut keys = self.waitlist.waiting.keys().filter(|key| !key.is_wheelchair);
        self.is_waitlist_active() && keys.any(|key| key.wish.category.is_none_or(|wanted| wanted == category.0))
    }

    /// Free seats and places of a category, or of all.
    fn available(&self, category: Option<u16>) -> u32 {
        let of = |counts: &Counts| counts.of(SeatState::Available);
        match category {
            Some(category) => self.seats.counts.get(usize::from(category)).map_or(0, of),
            None => self.seats.counts.iter().fold(0, |sum: u32, counts| sum.saturating_add(of(counts))),
        }
    }

    fn best_request(&self, wish: SeatRequest) -> BestSeats {
        BestSeats {
            quantity: wish.quantity,
            category: wish.category.map(|category| self.seat_map.categories[usize::from(category)].name.clone()),
            section: None,
            accessible: false,
            companion: false,
            together: wish.together,
        }
    }

    /// Finds free seats or standing places that satisfy a request.
    fn satisfy(&self, wish: SeatRequest, rules: Rules) -> Option<Places> {
        if self.available(wish.category) < wish.quantity {
            return None;
        }
        if let Ok(seats) = self.best_seats(&self.best_request(wish), None, &[], rules) {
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
                let entry = self.remove_entry(args.entry.counter(), Some(EntryEnding::Left));
                events.push(entry.showtime, Event::WaitlistLeft { entry: args.entry, user: args.user });
                // The pending step may be unnecessary if this was the last entry.
                self.schedule_step(entry.showtime);
            }
        }
        Ok(Outcome::Done)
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
        let ending = if self.is_replaced(id) { EntryEnding::Replaced } else { EntryEnding::SaleEnded };
        for counter in ended {
            self.inform_if_cancelled(counter, events);
            let entry = self.remove_entry(counter, Some(ending));
            let offer = OfferId::new(self.state.group, counter);
            events.push(id, Event::WaitlistExpired { entry: offer, user: entry.user });
        }
    }

    /// Ends an offer whose hold was released or has expired.
    pub(super) fn end_offer(&mut self, offer: Option<OfferId>, ending: EntryEnding, events: &mut Events) {
        let Some(entry) = offer else { return };
        let Entry { showtime, user, .. } = self.remove_entry(entry.counter(), Some(ending));
        let is_expired = ending == EntryEnding::OfferExpired;
        events.push(
            showtime,
            if is_expired { Event::WaitlistExpired { entry, user } } else { Event::WaitlistLeft { entry, user } },
        );
    }

    /// Ends an offer whose hold was ordered.
    pub(super) fn accept_offer(&mut self, offer: Option<OfferId>, events: &mut Events) {
        let Some(entry) = offer else { return };
        let Entry { showtime, user, hold, .. } = self.remove_entry(entry.counter(), None);
        hold.into_iter().for_each(|hold| self.resume_entries_skipped_for(hold));
        if let Some(ranking) = self.ranking_of(showtime) {
            self.revoke_places(ranking.round, user);
        }
        events.push(showtime, Event::WaitlistAccepted { entry, user });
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
            ahead: entry
                .hold
                .is_none()
                .then(|| waitlist.ahead(entry.user, self.priority_of(id.counter()).is_wheelchair)),
            hold: entry.hold,
        })
    }

    /// Checks that no entry of these showtimes is waiting for seats that it could be offered.
    pub(super) fn audit_offers(&self, is_checked: impl Fn(&Showtime) -> bool) -> Result<(), String> {
        // While offers are due, entries may wait for seats that are free.
        let mut settled =
            self.showtimes.iter().map(|(_, it)| it).filter(|it| it.offers_due().is_none() && is_checked(it));
        match settled.find_map(|showtime| self.next_offer(showtime)) {
            Some((counter, _)) => Err(format!("entry {counter} of the waitlist waits for seats that are free")),
            None => Ok(()),
        }
    }

    /// Checks that entries and offers are consistent.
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
            waitlist.add(counter, entry, self.priority_of(counter), taken);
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
        }
        // A restore can change the supply outside a step, and the data must load all the same.
        self.audit_offers(|it| self.tour_of(it.id).is_none() && it.waitlist.wheelchair_requests() == 0)?;
        if waitlists.is_empty() { Ok(()) } else { Err("a waitlist without a showtime".into()) }
    }
}
