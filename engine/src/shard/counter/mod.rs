//! The counter: `sales` holds, sells and voids, `void_payment` undoes a reservation's payment, `exchange` swaps seats, and
//! `reductions` values ticket types and promo codes. This module keeps the entries of the cash-up, and pays out refunds.

mod exchange;
mod reductions;
mod sales;
mod void_payment;

use super::Shard;
use crate::group_state::Events;
use crate::incremental::{QueryBudget, cost};
use crate::storage::memory::vec_bytes;
use crate::storage::table::Table;
use crate::{
    BlockView, COUNTER_ENTRIES_MAX, CounterAccount, CounterCursor, CounterEntry, CounterEntryKind, CounterFilter,
    CounterHistory, CounterMethod, CounterPage, HoldId, Money, OrderId, OrderView, OrganisationId, Outcome, PaymentId,
    PaymentOutcome, Quote, RecordOwnRefund, RecordPayment, RefundAtCounter, Refusal, Tender, Transaction,
    TransactionKind, TransactionState, UserId,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::Bound;

type EntryIndex = BTreeSet<(OrganisationId, CounterCursor)>;

#[derive(Debug, Default)]
pub(super) struct Counter {
    /// By order counter.
    pub(super) records: Table<CounterRecord>,
    /// All entries, by organisation and time. Derived.
    index: EntryIndex,
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct CounterRecord {
    entries: Vec<CounterEntry>,
    /// The reason for complimentary tickets.
    reason: String,
    /// The blocks that the sale lifted, and that voiding it restores.
    lifted: Vec<BlockView>,
}

impl CounterRecord {
    pub(super) fn heap_bytes(&self) -> usize {
        vec_bytes(&self.entries) + self.reason.len() + vec_bytes(&self.lifted)
    }
}

/// The part of a [`CounterEntry`] that its command decides.
#[derive(Clone, Copy)]
struct NewEntry {
    clerk: UserId,
    kind: CounterEntryKind,
    method: CounterMethod,
    amount: Money,
    tickets: i32,
    payment: PaymentId,
}

fn negated(money: Money) -> Money {
    Money { amount: -money.amount, ..money }
}

impl Counter {
    pub(super) fn entries_of(&self, order: OrderId) -> &[CounterEntry] {
        self.records.get(order.counter()).map_or(&[], |record| &record.entries)
    }

    pub(super) fn has_reason(&self, order: OrderId) -> bool {
        self.records.get(order.counter()).is_some_and(|record| !record.reason.is_empty())
    }

    pub(super) fn erase_reason(&mut self, order: OrderId) {
        self.records.get_mut(order.counter()).into_iter().for_each(|record| record.reason.clear());
    }

    pub(super) fn remove(&mut self, order: OrderId, organisation: OrganisationId) {
        for (entry, index) in self.records.remove(order.counter()).into_iter().flat_map(|it| it.entries).zip(0..) {
            self.index.remove(&(organisation, CounterCursor { at: entry.at, order: order.counter(), index }));
        }
    }
}

impl Shard {
    pub(super) fn refund_at_counter(
        &mut self,
        args: &RefundAtCounter,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let RefundAtCounter { order, clerk, refund_id: payment, amount, tender, .. } = *args;
        let refund = self.own_refund(order, payment, amount, tender, &args.memo);
        if let Some(known) = self.check_own_refund(&refund)? {
            return Ok(known);
        }
        self.check_entry_limit(order)?;

        let outcome = self.record_own_refund(&refund, events)?;
        let kind = CounterEntryKind::Refund;
        let method = CounterMethod::Tender(tender);
        self.append_entry(order, NewEntry { clerk, kind, method, amount: negated(amount), tickets: 0, payment });
        Ok(outcome)
    }

    /// Takes everything that an order owes.
    pub(super) fn pay_at_counter(
        &mut self,
        id: OrderId,
        clerk: UserId,
        (payment, tender, amount): (PaymentId, Tender, Money),
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let order = self.order(id)?;
        let outstanding = self.outstanding(order);
        if outstanding.amount == 0 {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        super::pricing::require_amount(amount, outstanding)?;
        if order.state == crate::OrderState::PendingPayment {
            self.require_not_withheld(order.showtime, &order.places)?;
        }
        let at_provider = self.pending_payments.get(id.counter()).map(|it| (it.payment, it.begun_at));
        if let Some((payment, begun_at)) = at_provider.or(self.open_refund_of(id).map(|it| (it.id, it.begun_at))) {
            return Err(Refusal::PaymentInProgress { payment, begun_at });
        }
        self.check_new_transaction(order, payment, false)?;
        self.check_entry_limit(id)?;

        // Only this first step can still be refused.
        self.book_payment(
            &RecordPayment { order: id, payment, outcome: PaymentOutcome::Succeeded, amount },
            None,
            true,
            self.state.now,
            events,
        )?;
        self.put_counter_payment(id, payment, amount, tender);
        let method = CounterMethod::Tender(tender);
        self.append_entry(id, NewEntry { clerk, kind: CounterEntryKind::Sale, method, amount, tickets: 0, payment });
        Ok(self.ordered(id))
    }

    /// The full price of a quote's tickets that have a free type.
    fn value_of_free_types(&self, hold: HoldId, quote: &Quote) -> i64 {
        let Some(held) = self.live_hold(hold) else { return 0 };
        let prices = self.showtimes[&held.showtime].prices_of(hold);
        quote
            .lines
            .iter()
            .filter(|it| it.price + it.discount == 0)
            .map(|it| prices[usize::from(it.category.0)].amount)
            .sum()
    }

    fn record_given_away(&mut self, id: OrderId, payment: PaymentId, amount: i64) {
        if amount > 0 && self.state.rules().keeps_order_accounts {
            *self.attributes_mut(id).given_away.entry(payment).or_default() += amount;
        }
    }

    /// Cancels the cash-up entry of a refund that was reversed, if it was paid out at the counter.
    pub(super) fn reverse_counter_entry(&mut self, order: OrderId, refund: PaymentId) {
        let is_payout = |it: &&CounterEntry| {
            it.payment == refund && matches!(it.method, CounterMethod::Tender(_)) && it.amount.amount < 0
        };
        if let Some(&CounterEntry { clerk, method, amount, .. }) = self.counter.entries_of(order).iter().find(is_payout)
        {
            let kind = CounterEntryKind::Reversal;
            let amount = negated(amount);
            self.append_entry(order, NewEntry { clerk, kind, method, amount, tickets: 0, payment: refund });
        }
    }

    fn own_refund(&self, order: OrderId, refund: PaymentId, amount: Money, by: Tender, memo: &str) -> RecordOwnRefund {
        RecordOwnRefund {
            order,
            refund,
            amount,
            payment_method: by.payment_method().to_owned(),
            memo: memo.to_owned(),
            at: self.state.now,
        }
    }

    fn check_entry_limit(&self, order: OrderId) -> Result<(), Refusal> {
        match self.counter.entries_of(order).len() < COUNTER_ENTRIES_MAX {
            true => Ok(()),
            false => Err(Refusal::AtCapacity { what: "counter entries of the order".into() }),
        }
    }

    /// Checks that an order can record a payment or payout under a new id, whatever it owes now.
    fn check_new_transaction(&self, order: &OrderView, id: PaymentId, is_refund: bool) -> Result<(), Refusal> {
        if is_refund {
            self.check_no_provider_refund(order.order)?;
        }
        let is_pending = self.pending_payments.get(order.order.counter()).is_some_and(|begun| begun.payment == id);
        let is_entered = self.counter.entries_of(order.order).iter().any(|entry| entry.payment == id);
        let is_known = self.known_payment(order, id).is_some() || self.transactions.get(order.order, id).is_some();
        if is_pending || is_entered || is_known {
            return Err(Refusal::PaymentIdReused);
        }
        if self.is_at_success_limit(order, is_refund) {
            let what = if is_refund { "refunds of the order" } else { "payments of the order" };
            return Err(Refusal::AtCapacity { what: what.into() });
        }
        self.check_transaction_limit(order.order, id)
    }

    /// Stores the transaction of a payment that was taken at the counter.
    fn put_counter_payment(&mut self, order: OrderId, id: PaymentId, amount: Money, tender: Tender) {
        let taken = Transaction::new(id, TransactionKind::Payment, tender.payment_method(), amount, self.state.now);
        let moved_at = Some(self.state.now);
        self.put_transaction(order, Transaction { state: TransactionState::Done, moved_at, ..taken });
    }

    /// Pays out a refund that has just become due. The caller has run [`Self::check_new_transaction`].
    fn pay_out(&mut self, order: OrderId, id: PaymentId, amount: Money, tender: Tender, events: &mut Events) {
        let refund = self.own_refund(order, id, amount, tender, "");
        self.record_own_refund(&refund, events).expect("the amount is due, and the id is new");
    }

    fn append_entry(&mut self, order: OrderId, entry: NewEntry) -> &mut CounterRecord {
        let NewEntry { clerk, kind, method, amount, tickets, payment } = entry;
        let showtime = self.order(order).expect("the caller found the order").showtime;
        let at = self.state.now;
        let cursor = CounterCursor { at, order: order.counter(), index: self.counter.entries_of(order).len() as u32 };
        let cash_before = self.cash_of_order(order);
        if method == CounterMethod::Tender(Tender::Cash) && cash_before != 0 {
            self.attributes_mut(order).entry_details.entry(cursor.index).or_default().cash_before = cash_before;
        }
        self.counter.index.insert((self.showtimes[&showtime].organisation(), cursor));
        if cursor.index == 0 {
            self.counter.records.insert(cursor.order, CounterRecord::default());
        }
        let record = self.counter.records.get_mut(cursor.order).expect("the record was just inserted");
        record.entries.push(CounterEntry { at, clerk, order, showtime, kind, method, amount, tickets, payment });
        record
    }

    /// See [`CounterAccount::cash`].
    fn cash_of_order(&self, order: OrderId) -> i64 {
        if !self.state.rules().details_counter_entries {
            return 0;
        }
        let entries = self.counter.entries_of(order).iter();
        let cash = entries.filter(|it| it.method == CounterMethod::Tender(Tender::Cash));
        cash.fold(0, |sum, it| sum.saturating_add(it.amount.amount))
    }

    pub(super) fn counter_account(&self, id: OrderId) -> Option<CounterAccount> {
        self.order(id).ok()?;
        let record = self.counter.records.get(id.counter())?;
        let details = self.attributes_of(id).into_iter().flat_map(|it| &it.entry_details);
        let entries = details.filter_map(|(&index, &details)| {
            let entry = record.entries.get(index as usize)?;
            Some(((entry.payment, entry.kind), details))
        });
        Some(CounterAccount { order: id, cash: self.cash_of_order(id), entries: entries.collect() })
    }

    pub(super) fn counter_history(&self, order: &OrderView) -> CounterHistory {
        let Some(record) = self.counter.records.get(order.order.counter()) else { return CounterHistory::default() };
        let voidable = match self.last_payment_entry(order.order) {
            Some(payment) => self.check_payment_void(order, payment).map(|()| payment),
            None => self.check_void(order),
        };
        let voidable_until = voidable.ok().map(|entry| entry.at + crate::VOID_PERIOD);
        CounterHistory { entries: record.entries.clone(), reason: record.reason.clone(), voidable_until }
    }

    /// One page of the cash-up. It ends with the query's first step.
    pub(super) fn counter_page(&self, filter: &CounterFilter) -> CounterPage {
        let first = CounterCursor { at: filter.from, order: 0, index: 0 };
        let start = Bound::Excluded((filter.organisation, filter.after.map_or(first, |after| after.max(first))));
        let mut page = CounterPage::default();
        let mut budget = QueryBudget::new(&self.state.bounds);
        let all = self.counter.index.range((start, Bound::Unbounded));
        for &(_, cursor) in all.take_while(|it| it.0 == filter.organisation && it.1.at < filter.until) {
            let record = self.counter.records.get(cursor.order);
            page.entries.extend(record.and_then(|it| it.entries.get(cursor.index as usize)).cloned());
            budget.spend(self.counter.records.read_cost(cursor.order) + cost::COPY);
            if budget.is_spent() {
                page.next = Some(cursor);
                break;
            }
        }
        page
    }

    /// Rebuilds the index, and verifies that each entry of cash or card matches a transaction of its order.
    fn compute_counter_index(&self) -> Result<EntryIndex, String> {
        let mut index = EntryIndex::new();
        for (counter, record) in self.counter.records.iter() {
            let order = match self.orders.get(counter) {
                Some(order) if !record.entries.is_empty() => order,
                _ => return Err(format!("the counter record of order {counter} has no order or entry")),
            };
            let showtime = &self.showtimes[&order.showtime];
            if !record.lifted.iter().flat_map(|block| &block.seats).all(|&seat| showtime.seats.contains(seat)) {
                return Err(format!("{} lifted the block of an unknown seat", order.order));
            }
            for (entry, number) in record.entries.iter().zip(0..) {
                let is_booked = match entry.method {
                    CounterMethod::Tender(tender) if entry.amount.amount != 0 => {
                        let booked = self.transactions.get(order.order, entry.payment);
                        let amount = entry.amount.amount.checked_abs();
                        booked.is_some_and(|it| {
                            it.payment_method == tender.payment_method() && Some(it.amount.amount) == amount
                        })
                    }
                    _ => true,
                };
                if !is_booked || (entry.order, entry.showtime) != (order.order, order.showtime) {
                    return Err(format!("a counter entry does not match the transactions of {}", order.order));
                }
                index.insert((showtime.organisation(), CounterCursor { at: entry.at, order: counter, index: number }));
            }
        }
        Ok(index)
    }

    pub(super) fn load_counter_index(&mut self) -> Result<(), String> {
        self.counter.index = self.compute_counter_index()?;
        Ok(())
    }

    pub(super) fn audit_counter(&self) -> Result<(), String> {
        match self.counter.index == self.compute_counter_index()? {
            true => Ok(()),
            false => Err("the index of counter entries is wrong".into()),
        }
    }
}
