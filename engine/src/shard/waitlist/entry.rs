//! `EnterWaitlist`, `RequestWheelchairSpace` and `SetWaitlistTerms`: when a waitlist takes entries, where offers are sent, and
//! how long they stand.

use crate::group_state::Events;
use crate::incremental::{QueryBudget, cost};
use crate::protocol::validation::check_text;
use crate::shard::Shard;
use crate::shard::notifications::check_contact;
use crate::shard::showtime::Showtime;
use crate::shard::waitlist_index::{Entry, Priority, SeatRequest};
use crate::storage::stored_map::StoredMap;
use crate::storage::table::Table;
use crate::{
    CategoryId, Contact, EnterWaitlist, EntryEnding, Event, ExactAddress, HoldId, JoinWaitlist, Method, Millis,
    OFFER_TTL_MAX, OfferId, Outcome, Refusal, SeatState, SetWaitlistTerms, Shortage, ShowtimeId, Timestamp, UserId,
    WaitlistChoices, WaitlistDemand, WaitlistEntry, WaitlistOffers, WaitlistStatus, WaitlistTerms,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// An entry that has ended. It does not say what the entry asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::shard) struct EndedEntry {
    pub(super) showtime: ShowtimeId,
    pub(super) user: UserId,
    pub(super) ending: EntryEnding,
    pub(super) erase_at: Timestamp,
}

/// The command by which a buyer joins a waitlist.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::shard) enum EntryKind {
    /// `JoinWaitlist`, which does not wait for the showtime to sell out.
    Immediate,
    Ordinary,
    Wheelchair,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::shard) struct GivenContact {
    pub(in crate::shard) given_at: Timestamp,
    pub(in crate::shard) contact: Contact,
}

/// An entry whose contact has an email address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct AddressedEntry {
    address: ExactAddress,
    counter: u64,
}

/// An entry that is skipped until a hold ends or changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct SkippedEntry {
    hold: HoldId,
    counter: u64,
}

#[derive(Debug, Default)]
pub(in crate::shard) struct WaitlistRecords {
    pub(in crate::shard) settings: StoredMap<[u64; 1], Settings>,
    /// Contacts with the time at which they were stored, by entry counter.
    pub(in crate::shard) contacts: Table<GivenContact>,
    /// Derived from the contacts.
    by_address: BTreeSet<AddressedEntry>,
    /// By entry counter.
    pub(in crate::shard) priorities: Table<Priority>,
    /// Derived from the priorities.
    skipped: BTreeSet<SkippedEntry>,
    /// When a place last bought tickets or had an offer, by round and ticket number.
    pub(in crate::shard) used_places: StoredMap<[u64; 2], Timestamp>,
    /// The ended entries that still have a contact, by entry counter.
    pub(in crate::shard) ended: Table<EndedEntry>,
}

#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
pub(in crate::shard) struct Settings {
    terms: Option<WaitlistTerms>,
    /// Whether a buyer has entered while the showtime was sold out. Offers hold seats, which must not close the waitlist.
    has_sold_out: bool,
}

fn address_key(counter: u64, contact: &Contact) -> Option<AddressedEntry> {
    contact.email.as_deref().map(|email| AddressedEntry { address: ExactAddress::of(email), counter })
}

impl WaitlistRecords {
    fn settings_of(&self, id: ShowtimeId) -> Settings {
        self.settings.get(&[id.0]).copied().unwrap_or_default()
    }

    pub(super) fn store_contact(&mut self, counter: u64, given: GivenContact) {
        self.by_address.extend(address_key(counter, &given.contact));
        self.contacts.insert(counter, given);
    }

    pub(super) fn remove_contact(&mut self, counter: u64) -> Option<GivenContact> {
        let given = self.contacts.remove(counter)?;
        if let Some(key) = address_key(counter, &given.contact) {
            self.by_address.remove(&key);
        }
        Some(given)
    }

    /// The counters of the entries, live or ended, whose contacts have this address.
    pub(super) fn counters_of(&self, address: ExactAddress) -> impl Iterator<Item = u64> {
        let key = |counter| AddressedEntry { address, counter };
        self.by_address.range(key(0)..=key(u64::MAX)).map(|it| it.counter)
    }

    /// The counter of the oldest entry that is skipped for a hold.
    pub(super) fn first_skipped_for(&self, hold: HoldId) -> Option<u64> {
        let key = |counter| SkippedEntry { hold, counter };
        self.skipped.range(key(0)..=key(u64::MAX)).next().map(|it| it.counter)
    }

    pub(super) fn store_priority(&mut self, counter: u64, priority: Priority) {
        if let Some(before) = self.priorities.get(counter).copied() {
            self.priorities.remove(counter);
            if let Some(hold) = before.skipped_for {
                self.skipped.remove(&SkippedEntry { hold, counter });
            }
        }
        if priority != Priority::default() {
            self.priorities.insert(counter, priority);
            self.skipped.extend(priority.skipped_for.map(|hold| SkippedEntry { hold, counter }));
        }
    }

    pub(in crate::shard) fn finish_load(&mut self) {
        self.by_address = self.contacts.iter().filter_map(|(counter, it)| address_key(counter, &it.contact)).collect();
        let skipped = |(counter, it): (u64, &Priority)| Some(SkippedEntry { hold: it.skipped_for?, counter });
        self.skipped = self.priorities.iter().filter_map(skipped).collect();
    }
}

impl Shard {
    pub(in crate::shard) fn set_waitlist_terms(&mut self, args: &SetWaitlistTerms) -> Result<Outcome, Refusal> {
        self.check_waitlist_terms(args)?;

        let settings = Settings { terms: Some(args.terms), ..self.waitlist_records.settings_of(args.showtime) };
        self.waitlist_records.settings.insert([args.showtime.0], settings);
        Ok(Outcome::Done)
    }

    pub(in crate::shard) fn check_waitlist_terms(&self, args: &SetWaitlistTerms) -> Result<(), Refusal> {
        if args.terms.offer_ttl > OFFER_TTL_MAX {
            return Err(Refusal::out_of_bounds("offerTtl", "it is longer than seven days"));
        }
        self.seated_showtime(args.showtime)?;
        Ok(())
    }

    /// Whether the queue can sell no more of a showtime, unless tickets are refunded.
    fn is_exhausted(&self, showtime: &Showtime) -> bool {
        if !self.state.rules().ranks_waitlists {
            return showtime.seats.counts.iter().all(|it| it.of(SeatState::Available) + it.of(SeatState::Held) == 0);
        }
        let supply = self.supply(showtime);
        supply.is_sold_out() || supply.shortage == Some(Shortage::CapReached)
    }

    /// Whether a new entry would not overtake the queue unfairly.
    fn is_waitlist_open(&self, showtime: &Showtime) -> bool {
        let settings = self.waitlist_records.settings_of(showtime.id);
        self.queue(self.queue_of(showtime.id)).queue.waiting() == 0
            || settings.has_sold_out
            || settings.terms.is_some_and(|terms| terms.is_open)
            || self.is_exhausted(showtime)
    }

    /// The queue whose buyers may ask for a wheelchair space of a showtime.
    fn queue_of_wheelchair_users<'a>(&'a self, showtime: &'a Showtime) -> Option<&'a Showtime> {
        self.tour_of(showtime.id).map_or(Some(showtime), |tour| self.last_round(tour))
    }

    /// Refuses a new entry of this kind from this buyer.
    fn check_may_join(&self, showtime: &Showtime, user: UserId, kind: EntryKind) -> Result<(), Refusal> {
        let id = showtime.id;
        if showtime.sale().method == Method::Reject {
            return Err(Refusal::SaleRejects);
        }
        if !showtime.sale().waitlist && kind != EntryKind::Wheelchair {
            return Err(Refusal::NoWaitlist);
        }
        if !showtime.allows_offers() {
            return Err(self.wrong_queue_state(id));
        }
        let queue = if kind == EntryKind::Wheelchair {
            self.queue_of_wheelchair_users(showtime).ok_or(Refusal::WaitlistNotOpen)?
        } else if (kind == EntryKind::Immediate || self.is_waitlist_open(showtime)) && self.has_last_round_opened(id) {
            self.queue(self.queue_of(id))
        } else {
            return Err(Refusal::WaitlistNotOpen);
        };
        if !queue.has_active_ticket(user) {
            self.check_gate(queue.id.own_queue(), user)?;
        }
        self.require_single_position(user, |other| showtime.waitlist.has(other))?;
        let needs_place = kind == EntryKind::Wheelchair && queue.sale().method != Method::Passthrough;
        if needs_place && !self.has_place_in(queue.id.own_queue(), user) { Err(Refusal::NotAdmitted) } else { Ok(()) }
    }

    fn ended_categories(&self, id: ShowtimeId) -> Vec<CategoryId> {
        self.attributes.get(&id).into_iter().flat_map(|it| &it.ended_days.categories).copied().collect()
    }

    /// Refuses a request that no refund could satisfy.
    fn check_may_be_offered(&self, showtime: &Showtime, wish: SeatRequest, kind: EntryKind) -> Result<(), Refusal> {
        if kind == EntryKind::Wheelchair && showtime.seats.layout().with_space.is_empty() {
            return Err(Refusal::out_of_bounds("wheelchair", "the venue has no wheelchair spaces"));
        }
        let ended = self.ended_categories(showtime.id);
        let has_ended = match wish.category {
            Some(category) => ended.contains(&CategoryId(category)),
            None => !ended.is_empty() && ended.len() == showtime.seat_map.categories.len(),
        };
        if has_ended && self.state.rules().ranks_waitlists {
            return Err(Refusal::out_of_bounds("category", "its last entry day has ended"));
        }
        Ok(())
    }

    /// Adds an entry, or confirms an existing one. `email` is the address to which its offer will go.
    pub(in crate::shard) fn join_waitlist(
        &mut self,
        args: &JoinWaitlist,
        kind: EntryKind,
        email: Option<&str>,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_text("category", args.category.as_deref().unwrap_or_default(), 0, 400)?;
        let &JoinWaitlist { showtime: id, user, quantity, .. } = args;
        let rules = self.state.rules();
        let showtime = self.seated_showtime(id)?;
        let sale = showtime.sale();
        if !(1..=sale.seats_per_hold_max).contains(&quantity) {
            let reason = format!("{quantity} is not between 1 and {}", sale.seats_per_hold_max);
            return Err(Refusal::out_of_bounds("quantity", reason));
        }
        let category = showtime.category_named("category", args.category.as_deref())?;
        let is_wheelchair = kind == EntryKind::Wheelchair;
        let wish = SeatRequest { quantity, category, together: args.together || is_wheelchair };
        self.check_may_be_offered(showtime, wish, kind)?;
        self.require_not_barred(id, user)?;
        if let Some(email) = email {
            self.require_email_not_barred(id, email)?;
        }
        if let Some(counter) = showtime.waitlist.entry_of(user) {
            let is_same = self.entries.get(counter).is_some_and(|entry| entry.wish == wish)
                && self.priority_of(counter).is_wheelchair == is_wheelchair;
            let ahead = showtime.waitlist.ahead(user, is_wheelchair);
            let entry = OfferId::new(self.state.group, counter);
            return if is_same { Ok(Outcome::Waitlisted { entry, ahead }) } else { Err(Refusal::AlreadyExists) };
        }
        self.check_may_join(showtime, user, kind)?;
        self.check_buyer_limit(showtime, user, quantity, 0)?;
        // While offers are pending, free seats are reserved for the waitlist, so the buyer cannot hold them directly.
        if !is_wheelchair
            && showtime.offers_due().is_none()
            && u64::from(quantity) <= self.room_for_offer(showtime)
            && showtime.satisfy(wish, rules).is_some()
        {
            return Err(Refusal::SeatsFit);
        }
        if let Some(email) = email
            && rules.ranks_waitlists
        {
            self.check_address_limit(id, email, quantity)?;
        }
        if showtime.waitlist.len() >= self.state.bounds.waitlist_len_max {
            return Err(Refusal::AtCapacity { what: "entries of the waitlist".into() });
        }

        self.counters.offer += 1;
        self.counters_dirty = true;
        let counter = self.counters.offer;
        let entry = Entry { showtime: id, user, wish, hold: None };
        let priority = Priority { is_wheelchair, place: self.place_for_entry(id, user), skipped_for: None };
        self.waitlist_records.store_priority(counter, priority);
        let showtime = self.showtime_mut(id);
        showtime.waitlist.add(counter, &entry, priority, showtime.taken_by(user));
        let ahead = showtime.waitlist.ahead(user, is_wheelchair);
        self.entries.insert(counter, entry);
        let entry = OfferId::new(self.state.group, counter);
        events.push(id, Event::WaitlistJoined { entry, user });
        Ok(Outcome::Waitlisted { entry, ahead })
    }

    pub(in crate::shard) fn enter_waitlist(
        &mut self,
        args: &EnterWaitlist,
        kind: EntryKind,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        args.contact.as_ref().map_or(Ok(()), check_contact)?;
        let id = args.request.showtime;
        let user = args.request.user;
        let email = args.contact.as_ref().and_then(|contact| contact.email.as_deref());
        if email.is_some_and(|email| self.has_other_entry(id, user, ExactAddress::of(email))) {
            return Err(Refusal::AlreadyExists);
        }
        let outcome = self.join_waitlist(&args.request, kind, email, events)?;

        let showtime = &self.showtimes[&id];
        let counter = showtime.waitlist.by_user[&user].rank.counter;
        // A presale that reaches its cap must not open the list for the last round.
        let is_exhausted =
            self.is_exhausted(showtime) && (!self.state.rules().ranks_waitlists || self.has_last_round_opened(id));
        let records = &mut self.waitlist_records;
        if is_exhausted && !records.settings_of(id).has_sold_out {
            records.settings.insert([id.0], Settings { has_sold_out: true, ..records.settings_of(id) });
        }
        records.remove_contact(counter);
        if let Some(contact) = &args.contact {
            records.store_contact(counter, GivenContact { given_at: self.state.now, contact: contact.clone() });
        }
        Ok(outcome)
    }

    /// Whether another buyer's entry for the showtime has this address. Each unused duplicate would block a seat.
    fn has_other_entry(&self, id: ShowtimeId, user: UserId, address: ExactAddress) -> bool {
        let counters = self.waitlist_records.counters_of(address);
        counters.filter_map(|it| self.entries.get(it)).any(|entry| entry.showtime == id && entry.user != user)
    }

    /// How long an offer made now stands.
    pub(in crate::shard) fn offer_ttl(&self, id: ShowtimeId) -> Millis {
        let sale = self.showtimes[&id].sale();
        let wanted = self.waitlist_records.settings_of(id).terms.unwrap_or_default().offer_ttl;
        let until_closing = sale.closes_at.map_or(wanted, |at| Millis(at.0.saturating_sub(self.state.now.0)));
        wanted.min(until_closing).max(sale.hold_ttl)
    }

    pub(in crate::shard) fn waitlist_entry(&self, id: OfferId) -> Option<WaitlistEntry> {
        let view = self.waitlist_view(id)?;
        let contact = self.waitlist_records.contacts.get(id.counter()).map(|it| it.contact.clone());
        let hold = view.hold.and_then(|hold| self.live_hold(hold));
        let (offered_at, offer_expires_at) = hold.map(|hold| (hold.held_at, hold.expires_at)).unzip();
        Some(WaitlistEntry { view, contact, offered_at, offer_expires_at })
    }

    /// The entry of a buyer, or of a guest id that was merged into the buyer's account.
    pub(in crate::shard) fn waitlist_entry_of(&self, id: ShowtimeId, user: UserId) -> Option<WaitlistEntry> {
        let by_user = &self.showtimes.get(&id)?.waitlist.by_user;
        let found = self.identity.with_merged_guests(user).find_map(|user| by_user.get(&user))?;
        self.waitlist_entry(OfferId::new(self.state.group, found.rank.counter))
    }

    /// The entries whose contacts have this address, with the time at which each contact was stored.
    pub(in crate::shard) fn entries_of_address(
        &self,
        address: ExactAddress,
    ) -> impl Iterator<Item = (Timestamp, WaitlistEntry)> {
        let counters = self.waitlist_records.counters_of(address);
        counters.filter_map(|counter| {
            let entry = self.waitlist_entry(OfferId::new(self.state.group, counter))?;
            Some((self.waitlist_records.contacts.get(counter)?.given_at, entry))
        })
    }

    pub(in crate::shard) fn waitlist_offers(&self, after: Option<OfferId>) -> WaitlistOffers {
        let mut page = WaitlistOffers::default();
        let mut budget = QueryBudget::new(&self.state.bounds);
        for (counter, entry) in self.entries.iter_from(after.map_or(0, |id| id.counter().saturating_add(1))) {
            let id = OfferId::new(self.state.group, counter);
            page.entries.extend(entry.hold.and_then(|_| self.waitlist_entry(id)));
            budget.spend(if entry.hold.is_some() { 8 * cost::COPY } else { cost::READ });
            if budget.is_spent() {
                page.next = Some(id);
                break;
            }
        }
        page
    }

    pub(in crate::shard) fn waitlist_status(&self, id: ShowtimeId) -> Option<WaitlistStatus> {
        let showtime = self.showtimes.get(&id)?;
        let mut by_request = BTreeMap::new();
        for (key, entries) in showtime.waitlist.waiting.iter().filter(|(key, _)| !key.is_wheelchair) {
            *by_request.entry((key.wish.category, key.wish.quantity, key.wish.together)).or_default() +=
                entries.len() as u64;
        }
        let demand = by_request.into_iter().map(|((category, quantity, together), entries)| WaitlistDemand {
            category: category.map(CategoryId),
            quantity,
            together,
            entries,
        });
        Some(WaitlistStatus {
            terms: self.waitlist_terms(id),
            is_accepting: showtime.is_waitlist_active()
                && self.is_waitlist_open(showtime)
                && self.has_last_round_opened(id),
            waiting: showtime.waitlist.len() as u64,
            offered: (showtime.waitlist.by_user.len() - showtime.waitlist.len()) as u64,
            demand: demand.collect(),
        })
    }

    pub(in crate::shard) fn waitlist_choices(&self, id: ShowtimeId) -> Option<WaitlistChoices> {
        let showtime = self.seated_showtime(id).ok()?;
        Some(WaitlistChoices {
            takes_wheelchair_requests: self.state.rules().ranks_waitlists
                && showtime.allows_offers()
                && !showtime.seats.layout().with_space.is_empty()
                && self.queue_of_wheelchair_users(showtime).is_some(),
            wheelchair_requests: showtime.waitlist.wheelchair_requests() as u64,
            ended_categories: self.ended_categories(id),
        })
    }

    pub(in crate::shard) fn waitlist_terms(&self, id: ShowtimeId) -> Option<WaitlistTerms> {
        self.waitlist_records.settings_of(id).terms
    }

    /// Verifies that settings, priorities and contacts belong to existing showtimes and entries.
    pub(in crate::shard) fn audit_waitlist_records(&self) -> Result<(), String> {
        let WaitlistRecords { settings, contacts, priorities, skipped, ended, .. } = &self.waitlist_records;
        if let Some([id]) = settings.keys().find(|key| self.showtime(ShowtimeId(key[0])).is_err()) {
            return Err(format!("{} has waitlist settings and is missing", ShowtimeId(*id)));
        }
        if let Some((counter, _)) = priorities.iter().find(|(counter, _)| self.entries.get(*counter).is_none()) {
            return Err(format!("entry {counter} of the waitlist has a priority and is missing"));
        }
        if let Some(SkippedEntry { hold, counter }) = skipped.iter().find(|it| self.live_hold(it.hold).is_none()) {
            return Err(format!("entry {counter} of the waitlist is skipped for {hold}, which has ended"));
        }
        match contacts.iter().find(|&(it, _)| self.entries.get(it).is_none() && ended.get(it).is_none()) {
            Some((counter, _)) => Err(format!("entry {counter} of the waitlist has a contact and is missing")),
            None => Ok(()),
        }
    }
}
