//! `PlaceReferencedOrder` and `SetReturnUrl`, and the index that finds orders by buyer or external reference.

pub(crate) mod order_changes;

use super::Shard;
use super::orders::place_named_order::check_name;
use crate::group_state::Events;
use crate::protocol::validation::{check_email, check_user_text};
use crate::storage::table::Table;
use crate::{
    EXTERNAL_REFERENCE_LEN_MAX, OrderId, OrderKey, OrderView, Outcome, PlaceReferencedOrder, RETURN_URL_LEN_MAX,
    Refusal, Rules, SetReturnUrl, ShopData, UserId, fingerprint,
};
use std::collections::BTreeSet;

#[derive(Debug, Default)]
pub(super) struct ShopRecords {
    /// By order counter.
    pub(super) data: Table<ShopData>,
    /// The hash of each order's buyer and of its reference, with the order counter. Derived.
    keys: BTreeSet<(u64, u64)>,
}

fn hash_of_user(user: UserId) -> u64 {
    (user.0 >> 64) as u64 ^ user.0 as u64
}

fn hash_of_reference(reference: &str) -> u64 {
    fingerprint(&[reference.as_bytes()]) as u64
}

/// Checks a single line of text, which must not be empty.
pub(super) fn check_line(rules: Rules, field: &str, text: &str, len_max: usize) -> Result<(), Refusal> {
    check_user_text(rules, field, text, 1, len_max)?;
    match text.contains(char::is_control) {
        true => Err(Refusal::out_of_bounds(field, "it has a control character")),
        false => Ok(()),
    }
}

impl ShopRecords {
    pub(super) fn index_buyer(&mut self, order: &OrderView) {
        self.keys.insert((hash_of_user(order.user), order.order.counter()));
    }

    /// Attaches a reference to an order that was just placed.
    pub(super) fn set_reference(&mut self, order: OrderId, reference: &str) {
        self.data.insert(order.counter(), ShopData { reference: Some(reference.to_owned()), return_url: None });
        self.keys.insert((hash_of_reference(reference), order.counter()));
    }

    pub(super) fn reference_of(&self, order: OrderId) -> Option<&str> {
        self.data.get(order.counter())?.reference.as_deref()
    }

    pub(super) fn erase(&mut self, order: OrderId) {
        if let Some(reference) = self.data.remove(order.counter()).and_then(|data| data.reference) {
            self.keys.remove(&(hash_of_reference(&reference), order.counter()));
        }
    }

    pub(super) fn remove(&mut self, order: &OrderView) {
        self.erase(order.order);
        self.keys.remove(&(hash_of_user(order.user), order.order.counter()));
    }

    /// The counters below `before` of the orders that may have this key, the highest first. `None` for an empty key.
    pub(super) fn candidates(&self, key: &OrderKey, before: u64) -> Option<impl Iterator<Item = u64> + use<'_>> {
        let hash = key.reference.as_deref().map(hash_of_reference).or(key.user.map(hash_of_user))?;
        Some(self.keys.range((hash, 0)..(hash, before)).rev().map(|entry| entry.1))
    }

    pub(super) fn has_key(&self, order: &OrderView, key: &OrderKey) -> bool {
        key.user.is_none_or(|user| user == order.user)
            && key.reference.as_deref().is_none_or(|reference| self.reference_of(order.order) == Some(reference))
    }
}

impl Shard {
    pub(crate) fn place_referenced_order(
        &mut self,
        args: &PlaceReferencedOrder,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_email(&args.order.email)?;
        args.name.iter().try_for_each(|name| check_name(self.state.rules(), name))?;
        check_line(self.state.rules(), "externalReference", &args.reference, EXTERNAL_REFERENCE_LEN_MAX)?;

        let outcome = self.place_order(&args.order, events)?;
        let counter = self.counters.order;
        if let Some(name) = &args.name {
            self.names.insert(counter, name.clone());
        }
        self.shops.set_reference(OrderId::new(self.state.group, counter), &args.reference);
        Ok(outcome)
    }

    pub(crate) fn set_return_url(&mut self, args: &SetReturnUrl) -> Result<Outcome, Refusal> {
        check_line(self.state.rules(), "returnUrl", &args.url, RETURN_URL_LEN_MAX)?;
        self.order(args.order)?;

        let counter = args.order.counter();
        let before = self.shops.data.remove(counter).unwrap_or_default();
        self.shops.data.insert(counter, ShopData { return_url: Some((args.payment, args.url.clone())), ..before });
        Ok(Outcome::Done)
    }

    pub(super) fn shop_data(&self, id: OrderId) -> Option<&ShopData> {
        if id.group() == self.state.group { self.shops.data.get(id.counter()) } else { None }
    }

    fn compute_order_keys(&self) -> Result<BTreeSet<(u64, u64)>, String> {
        let mut keys: BTreeSet<_> = self.orders.iter().map(|(counter, it)| (hash_of_user(it.user), counter)).collect();
        for (counter, data) in self.shops.data.iter() {
            self.orders.get(counter).ok_or_else(|| format!("order {counter} has a shop's data and is missing"))?;
            keys.extend(data.reference.as_deref().map(|reference| (hash_of_reference(reference), counter)));
        }
        Ok(keys)
    }

    pub(super) fn load_order_keys(&mut self) -> Result<(), String> {
        self.shops.keys = self.compute_order_keys()?;
        Ok(())
    }

    pub(super) fn audit_order_keys(&self) -> Result<(), String> {
        match self.shops.keys == self.compute_order_keys()? {
            true => Ok(()),
            false => Err("the index of buyers and references is wrong".into()),
        }
    }
}
