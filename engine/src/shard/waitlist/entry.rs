//! `EnterWaitlist` and `SetWaitlistTerms`: when a waitlist takes entries, where offers are sent, and how long they stand.
//! The offers themselves are made in `waitlist`.

use crate::group_state::Events;
use crate::incremental::{QueryBudget, cost};
use crate::shard::Shard;
use crate::shard::notifications::check_contact;
use crate::storage::stored_map::StoredMap;
use crate::storage::table::Table;
use crate::{
    CategoryId, Contact, EnterWaitlist, ExactAddress, Millis, OFFER_TTL_MAX, OfferId, Outcome, Refusal,
    SetWaitlistTerms, ShowtimeId, Timestamp, UserId, WaitlistDemand, WaitlistEntry, WaitlistOffers, WaitlistStatus,
    WaitlistTerms,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::shard) struct GivenContact {
    pub(in crate::shard) given_at: Timestamp,
    pub(in crate::shard) contact: Contact,
}

#[derive(Debug, Default)]
pub(in crate::shard) struct WaitlistRecords {
    pub(in crate::shard) settings: StoredMap<[u64; 1], Settings>,
    /// Contacts with the time at which they were stored, by entry counter.
    pub(in crate::shard) contacts: Table<GivenContact>,
    /// The hash of each contact's address, with the entry counter. Derived from the contacts.
    by_address: BTreeSet<(u128, u64)>,
}

#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
pub(in crate::shard) struct Settings {
    terms: Option<WaitlistTerms>,
    /// Whether a buyer has entered while the showtime was sold out. Offers hold seats, which must not close the waitlist.
    has_sold_out: bool,
}

fn address_key(counter: u64, contact: &Contact) -> Option<(u128, u64)> {
    contact.email.as_deref().map(|email| (ExactAddress::of(email).0, counter))
}

impl WaitlistRecords {
    fn settings_of(&self, id: ShowtimeId) -> Settings {
        self.settings.get(&[id.0]).copied().unwrap_or_default()
    }

    pub(in crate::shard) fn remove_contact(&mut self, counter: u64) {
        if let Some(key) = self.contacts.remove(counter).and_then(|it| address_key(counter, &it.contact)) {
            self.by_address.remove(&key);
        }
    }

    pub(in crate::shard) fn finish_load(&mut self) {
        self.by_address = self.contacts.iter().filter_map(|(counter, it)| address_key(counter, &it.contact)).collect();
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

    /// Whether a new entry would not overtake the queue unfairly. The showtime must exist.
    fn is_waitlist_open(&self, id: ShowtimeId) -> bool {
        let showtime = &self.showtimes[&id];
        let settings = self.waitlist_records.settings_of(id);
        self.queue(self.queue_of(id)).queue.waiting() == 0
            || showtime.is_sold_out()
            || settings.has_sold_out
            || settings.terms.is_some_and(|terms| terms.is_open)
    }

    pub(in crate::shard) fn enter_waitlist(
        &mut self,
        args: &EnterWaitlist,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        args.contact.as_ref().map_or(Ok(()), check_contact)?;
        let id = args.request.showtime;
        let user = args.request.user;
        let address = args.contact.as_ref().and_then(|contact| contact.email.as_deref()).map(ExactAddress::of);
        if address.is_some_and(|address| self.has_other_entry(id, user, address)) {
            return Err(Refusal::AlreadyExists);
        }
        let is_open = self.showtime(id).is_ok() && self.is_waitlist_open(id);
        let outcome = self.join_waitlist(&args.request, is_open, events)?;

        let showtime = &self.showtimes[&id];
        let records = &mut self.waitlist_records;
        let counter = showtime.waitlist.by_user[&user].counter;
        if showtime.is_sold_out() && !records.settings_of(id).has_sold_out {
            records.settings.insert([id.0], Settings { has_sold_out: true, ..records.settings_of(id) });
        }
        records.remove_contact(counter);
        if let Some(contact) = &args.contact {
            records.by_address.extend(address_key(counter, contact));
            records.contacts.insert(counter, GivenContact { given_at: self.state.now, contact: contact.clone() });
        }
        Ok(outcome)
    }

    /// Whether another buyer's entry for the showtime has this address. Each unused duplicate would block a seat.
    fn has_other_entry(&self, id: ShowtimeId, user: UserId, address: ExactAddress) -> bool {
        let counters = self.waitlist_records.by_address.range((address.0, 0)..=(address.0, u64::MAX));
        counters.filter_map(|it| self.entries.get(it.1)).any(|entry| entry.showtime == id && entry.user != user)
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
        self.waitlist_entry(OfferId::new(self.state.group, found.counter))
    }

    /// The entries whose contacts have this address, with the time at which each contact was stored.
    pub(in crate::shard) fn entries_of_address(
        &self,
        address: ExactAddress,
    ) -> impl Iterator<Item = (Timestamp, WaitlistEntry)> {
        let counters = self.waitlist_records.by_address.range((address.0, 0)..=(address.0, u64::MAX)).map(|it| it.1);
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
        for (key, entries) in &showtime.waitlist.waiting {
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
            is_accepting: showtime.is_waitlist_active() && self.is_waitlist_open(id) && self.has_last_round_opened(id),
            waiting: showtime.waitlist.len() as u64,
            offered: (showtime.waitlist.by_user.len() - showtime.waitlist.len()) as u64,
            demand: demand.collect(),
        })
    }

    pub(in crate::shard) fn waitlist_terms(&self, id: ShowtimeId) -> Option<WaitlistTerms> {
        self.waitlist_records.settings_of(id).terms
    }

    /// Verifies that settings and contacts belong to existing showtimes and entries.
    pub(in crate::shard) fn audit_waitlist_records(&self) -> Result<(), String> {
        let WaitlistRecords { settings, contacts, .. } = &self.waitlist_records;
        if let Some([id]) = settings.keys().find(|key| self.showtime(ShowtimeId(key[0])).is_err()) {
            return Err(format!("{} has waitlist settings and is missing", ShowtimeId(*id)));
        }
        match contacts.iter().find(|(counter, _)| self.entries.get(*counter).is_none()) {
            Some((counter, _)) => Err(format!("entry {counter} of the waitlist has a contact and is missing")),
            None => Ok(()),
        }
    }
}
