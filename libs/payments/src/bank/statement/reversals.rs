//! Finds the credits that a debit in the same statement takes back.

use super::{Entry, EntryKind};
use crate::bank::table::normalise;
use std::collections::BTreeMap;
use vestibule_engine::{Money, OrderId};

/// What a debit and the credit that it takes back have in common.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    OrdersAndAmount(Vec<OrderId>, Money),
    Order(OrderId),
    PayerAndAmount(String, Money),
    Amount(Money),
}

/// Marks each credit that is followed by a debit with the same references and amount.
///
/// A line that the bank calls a reversal may have another amount, because of charges, or lack the reference. All the
/// credits that it could belong to are then marked.
pub(super) fn mark_reversed_credits(entries: &mut [Entry]) {
    // Files may list the newest line first, and give no time of day.
    let mut by_day: Vec<usize> = (0..entries.len()).collect();
    by_day.sort_by_key(|&at| (entries[at].day, entries[at].amount.amount < 0));
    let mut credits = BTreeMap::<Key, Vec<usize>>::new();
    for at in by_day {
        let entry = &entries[at];
        let amount = Money { amount: entry.amount.amount.abs(), ..entry.amount };
        let exact = Key::OrdersAndAmount(entry.orders.clone(), amount);
        let payer = normalise(&entry.payer);
        let by_order = entry.orders.iter().copied().map(Key::Order);
        if entry.kind == EntryKind::Credit {
            for key in by_order.chain([exact, Key::PayerAndAmount(payer, amount), Key::Amount(amount)]) {
                credits.entry(key).or_default().push(at);
            }
            continue;
        }
        if entry.amount.amount > 0 {
            continue;
        }
        let is_open = |at: &usize| entries[*at].kind == EntryKind::Credit;
        let same = credits.get_mut(&exact).filter(|_| !entry.orders.is_empty());
        let latest = same.and_then(|same| std::iter::from_fn(|| same.pop()).find(is_open));
        let keys = match (latest, entry.kind) {
            (None, EntryKind::Reversal) if !entry.orders.is_empty() => by_order.collect(),
            (None, EntryKind::Reversal) => {
                let by_payer = Key::PayerAndAmount(payer.clone(), amount);
                // The bank may name itself as the other party.
                if payer.is_empty() || !credits.contains_key(&by_payer) {
                    vec![Key::Amount(amount)]
                } else {
                    vec![by_payer, Key::PayerAndAmount(String::new(), amount)]
                }
            }
            // A returned payment plus the bank's fee exceeds its credit, which a refund never does.
            (None, _) => {
                let exceeds = |key: &Key| {
                    let received =
                        credits.get(key).into_iter().flatten().map(|&at| i128::from(entries[at].amount.amount));
                    received.sum::<i128>() < i128::from(amount.amount)
                };
                by_order.filter(|_| entry.orders.len() == 1).filter(exceeds).collect()
            }
            _ => Vec::new(),
        };
        for at in keys.iter().filter_map(|key| credits.remove(key)).flatten().chain(latest) {
            entries[at].kind = EntryKind::ReversedCredit;
        }
    }
}
