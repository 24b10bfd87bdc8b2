//! Finds orders by email address: by their current address in any spelling, by an address in their history, and by the
//! address without its subaddress.

use super::IdentityState;
use crate::email_address::is_plain;
use crate::shard::Shard;
use crate::{ERASED_ADDRESS, ExactAddress, OrderChanged, OrderNote, OrderView, OrganisationId, without_subaddress};
use std::collections::BTreeSet;

/// The maximum number of records of each kind that a query reads.
const READ_MAX: usize = 200;

/// Order counters by truncated address hash and truncated organisation id. A match must be checked against the order.
#[derive(Debug, Default)]
pub(super) struct OrderIndex(BTreeSet<(u32, u32, u64)>);

impl OrderIndex {
    /// Adds or removes an order. Returns whether the index changed.
    fn set(&mut self, address: ExactAddress, organisation: OrganisationId, counter: u64, is_indexed: bool) -> bool {
        let entry = (address.0 as u32, organisation.0 as u32, counter);
        if is_indexed { self.0.insert(entry) } else { self.0.remove(&entry) }
    }

    fn entries(&self, address: ExactAddress) -> impl Iterator<Item = &(u32, u32, u64)> {
        self.0.range((address.0 as u32, 0, 0)..=(address.0 as u32, u32::MAX, u64::MAX))
    }

    /// The counters of all organisations.
    fn all(&self, address: ExactAddress) -> impl Iterator<Item = u64> {
        self.entries(address).map(|entry| entry.2)
    }

    /// The counters of one organisation, in ascending order.
    pub(super) fn of(&self, address: ExactAddress, organisation: OrganisationId) -> impl Iterator<Item = u64> {
        let entry = |counter| (address.0 as u32, organisation.0 as u32, counter);
        self.0.range(entry(0)..=entry(u64::MAX)).map(|entry| entry.2)
    }
}

/// The indexes of orders by email address. Derived.
#[derive(Debug, Default)]
pub(super) struct AddressIndex {
    /// All orders, by their address as it is stored.
    pub(super) stored: OrderIndex,
    /// The orders whose address a release stored in another form, by its canonical form.
    pub(super) canonical: OrderIndex,
    /// Orders by the addresses in their notes.
    pub(super) mentioned: OrderIndex,
    /// The orders whose address has a subaddress, by the address without it.
    subaddressed: OrderIndex,
}

/// Whether `address` is the hash of `email` as it is stored or in canonical form. Tombstones may have either.
pub(super) fn is_address(email: &str, address: ExactAddress) -> bool {
    ExactAddress::of(email) == address || ExactAddress::of_spelling(email) == address
}

/// The hash of the address that a note names.
pub(super) fn address_in(note: &OrderNote) -> Option<ExactAddress> {
    match &note.change {
        OrderChanged::Readdressed { from: email }
        | OrderChanged::Resent { to: email }
        | OrderChanged::Bounced { address: email, .. } => (email != ERASED_ADDRESS).then(|| ExactAddress::of(email)),
        OrderChanged::Refunded { .. } | OrderChanged::Renamed { .. } | OrderChanged::PaymentBarred { .. } => None,
    }
}

fn base_address(email: &str) -> Option<ExactAddress> {
    without_subaddress(email).as_deref().map(ExactAddress::of)
}

impl IdentityState {
    /// Adds an order to the indexes of its current address, or removes it.
    pub(crate) fn index_order(&mut self, order: &OrderView, organisation: OrganisationId, is_indexed: bool) {
        if order.email == ERASED_ADDRESS {
            return;
        }
        let index = &mut self.addresses;
        let counter = order.order.counter();
        let stored = ExactAddress::of_spelling(&order.email);
        let changed = u64::from(index.stored.set(stored, organisation, counter, is_indexed));
        let count = self.orders_with_email.entry(order.showtime).or_default();
        *count = if is_indexed { *count + changed } else { *count - changed };
        if !is_plain(&order.email) {
            index.canonical.set(ExactAddress::of(&order.email), organisation, counter, is_indexed);
        }
        if let Some(base) = base_address(&order.email) {
            index.subaddressed.set(base, organisation, counter, is_indexed);
        }
    }
}

impl Shard {
    fn organisation_of_order(&self, counter: u64) -> Option<OrganisationId> {
        Some(self.showtimes.get(&self.orders.get(counter)?.showtime)?.organisation())
    }

    /// Adds an order to the index of the addresses in its notes, or removes it.
    pub(in crate::shard) fn index_notes(&mut self, counter: u64, notes: &[OrderNote], is_indexed: bool) {
        for address in notes.iter().filter_map(address_in) {
            if let Some(organisation) = self.organisation_of_order(counter) {
                self.identity.addresses.mentioned.set(address, organisation, counter, is_indexed);
            }
        }
    }

    pub(in crate::shard) fn load_note_index(&mut self) {
        let mut index = OrderIndex::default();
        for (counter, notes) in self.notes.iter() {
            for address in notes.iter().filter_map(address_in) {
                if let Some(organisation) = self.organisation_of_order(counter) {
                    index.set(address, organisation, counter, true);
                }
            }
        }
        self.identity.addresses.mentioned = index;
    }

    /// Whether the notes of an order name this address.
    pub(super) fn has_mention(&self, counter: u64, address: ExactAddress) -> bool {
        self.notes.get(counter).is_some_and(|notes| notes.iter().any(|note| address_in(note) == Some(address)))
    }

    /// The orders with this email address, newest first.
    pub(in crate::shard) fn orders_of_address(&self, address: ExactAddress) -> impl Iterator<Item = &OrderView> {
        let index = &self.identity.addresses;
        let counters: BTreeSet<u64> = index.stored.all(address).chain(index.canonical.all(address)).collect();
        let orders = counters.into_iter().rev().filter_map(|counter| self.orders.get(counter));
        orders.filter(move |order| is_address(&order.email, address))
    }

    /// See [`AddressRecords::mentioned_by`](crate::AddressRecords::mentioned_by).
    pub(in crate::shard) fn organisations_mentioning(&self, address: ExactAddress) -> Vec<OrganisationId> {
        let mut all = BTreeSet::new();
        let mut last = None;
        // The entries are sorted by organisation, so one match is read for each.
        for &(_, organisation, counter) in self.identity.addresses.mentioned.entries(address) {
            if last != Some(organisation) && self.has_mention(counter, address) {
                all.extend(self.organisation_of_order(counter));
                last = Some(organisation);
            }
        }
        let ids =
            self.contacts_of_address(address).map(|(showtime, _)| showtime).chain(self.ended_waitlists_of(address));
        let showtimes = ids.filter_map(|showtime| self.showtimes.get(&showtime));
        all.extend(showtimes.map(|showtime| showtime.organisation()));
        all.into_iter().collect()
    }

    /// See [`AddressRecords::subaddresses`](crate::AddressRecords::subaddresses).
    pub(in crate::shard) fn subaddresses_of(&self, address: ExactAddress) -> Vec<(OrganisationId, String)> {
        let tagged = self.identity.addresses.subaddressed.all(address).take(READ_MAX);
        let tagged = tagged.filter_map(|counter| self.orders.get(counter));
        let tagged = tagged.filter(|order| base_address(&order.email) == Some(address));
        let orders = tagged.chain(self.orders_of_address(address).take(READ_MAX));
        let all: BTreeSet<_> = orders.map(|it| (self.showtimes[&it.showtime].organisation(), &it.email)).collect();
        all.into_iter().map(|(organisation, email)| (organisation, email.clone())).collect()
    }
}
