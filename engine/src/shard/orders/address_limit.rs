//! Applies the per-buyer seat limit to each email address too: see [`CountAddresses`](crate::CountAddresses).

use crate::shard::Shard;
use crate::shard::holds::count;
use crate::shard::showtime::{Addresses, Showtime};
use crate::{OrderId, OrderState, OrderView, Refusal, ShowtimeId};
use std::collections::BTreeMap;

/// The number of an order's places that are sold or awaiting payment.
pub(in crate::shard) fn places_of(order: &OrderView) -> u32 {
    match order.state {
        OrderState::PendingPayment | OrderState::Completed => count(&order.places),
        OrderState::Canceled | OrderState::Expired | OrderState::RefundDue | OrderState::Refunded => 0,
    }
}

impl Shard {
    /// Counts a showtime's ordered places by normalised email address. Empty if no limit per address needs them.
    pub(in crate::shard) fn count_places_by_address(&self, showtime: &Showtime) -> Addresses {
        let mut addresses = Addresses::new();
        if showtime.tracks_addresses() {
            // The orders are only summed, so iteration order does not matter.
            let orders = showtime.buyers.values().flat_map(|buyer| &buyer.orders);
            for order in orders.filter_map(|order| self.orders.get(order.counter())) {
                for key in showtime.counted_keys(&order.email) {
                    let taken = addresses.entry(key).or_default();
                    *taken = taken.saturating_add(places_of(order));
                }
            }
            addresses.retain(|_, taken| *taken > 0);
        }
        addresses
    }

    /// Counts a replaced sale's places by address from now on. This reads its orders once.
    pub(in crate::shard) fn start_tracking_addresses(&mut self, id: ShowtimeId) {
        let Some(showtime) = self.showtimes.get(&id).filter(|it| !it.is_former_sale) else { return };
        let was_tracking = showtime.tracks_addresses();
        self.showtime_mut(id).is_former_sale = true;
        if !was_tracking {
            self.showtime_mut(id).addresses = self.count_places_by_address(&self.showtimes[&id]);
        }
    }

    /// The number of places that were ordered with an address in these sales.
    pub(in crate::shard) fn taken_by_address<'a>(&self, sales: impl Iterator<Item = &'a Showtime>, email: &str) -> u32 {
        let rules = self.state.rules();
        let sales = sales.filter(|sale| !sale.addresses.is_empty());
        let counts = sales.filter_map(|sale| sale.addresses.get(&sale.address_key(email, rules)));
        counts.copied().fold(0, u32::saturating_add)
    }

    /// Refuses more places for an address than the sale allows.
    pub(in crate::shard) fn check_address_limit(&self, id: ShowtimeId, email: &str, more: u32) -> Result<(), Refusal> {
        let showtime = self.showtime(id)?;
        self.check_tour_address_limit(showtime, email, more)?;
        if !showtime.counts_addresses() {
            return Ok(());
        }
        let taken = self.taken_by_address([showtime].into_iter().chain(self.former_sales(id)), email);
        let max = showtime.sale().seats_per_buyer_max;
        if taken.saturating_add(more) > max { Err(Refusal::AddressLimit { max, taken }) } else { Ok(()) }
    }

    /// Refuses to move an unpaid order to an address that has no room for its places.
    pub(in crate::shard) fn check_address_change(&self, order: &OrderView, email: &str) -> Result<(), Refusal> {
        let rules = self.state.rules();
        let is_limited = rules.limits_changed_addresses && order.state == OrderState::PendingPayment;
        let showtime = &self.showtimes[&order.showtime];
        let is_same = showtime.address_key(&order.email, rules) == showtime.address_key(email, rules);
        if !is_limited || order.user.is_counter_customer() || is_same {
            return Ok(());
        }
        self.check_address_limit(order.showtime, email, places_of(order))
    }

    /// Updates the place count for an order's email address. The order must exist.
    pub(in crate::shard) fn update_address_count(&mut self, order: OrderId, change: impl Fn(u32) -> u32) {
        let order = self.orders.get(order.counter()).expect("the caller found the order");
        let id = order.showtime;
        let email = &order.email;
        if !self.showtimes[&id].tracks_addresses() {
            return;
        }
        for mailbox in self.showtimes[&id].counted_keys(email) {
            let addresses = &mut self.showtime_mut(id).addresses;
            match change(addresses.get(&mailbox).copied().unwrap_or(0)) {
                0 => addresses.remove(&mailbox),
                taken => addresses.insert(mailbox, taken),
            };
        }
    }

    /// Moves the places of an order to another address.
    pub(in crate::shard) fn move_address(&mut self, id: OrderId, email: &str) {
        let places = places_of(self.order_mut(id));
        self.update_address_count(id, |taken| taken - places);
        let order = self.orders.get_mut(id.counter()).expect("the caller found the order");
        let organisation = self.showtimes[&order.showtime].organisation();
        self.identity.index_order(order, organisation, false);
        email.clone_into(&mut order.email);
        self.identity.index_order(order, organisation, true);
        self.update_address_count(id, |taken| taken + places);
    }

    /// Rebuilds the per-mailbox counts, and the indexes of notes and contacts, after the orders are loaded.
    pub(in crate::shard) fn load_addresses(&mut self) {
        self.load_note_index();
        self.notifications.load_contact_index();
        let former_sales = self.all_former_sales();
        for (id, showtime) in self.showtimes.iter_mut_for_load() {
            showtime.is_former_sale = former_sales.contains(&id);
        }
        let counted = self.showtimes.iter().filter(|(_, showtime)| showtime.tracks_addresses());
        let addresses: BTreeMap<ShowtimeId, Addresses> =
            counted.map(|(&id, showtime)| (id, self.count_places_by_address(showtime))).collect();
        for (id, showtime) in self.showtimes.iter_mut_for_load() {
            showtime.addresses = addresses.get(&id).cloned().unwrap_or_default();
        }
    }

    /// Checks the counts of a showtime.
    pub(in crate::shard) fn audit_addresses(&self, showtime: &Showtime) -> Result<(), String> {
        match showtime.addresses == self.count_places_by_address(showtime) {
            true => Ok(()),
            false => Err("the places of an address are counted wrong".into()),
        }
    }
}
