//! An archive of successful payments and refunds that their orders no longer list, and of bounced refunds.
//!
//! Every success is kept for ever, so that a duplicate report from the provider is not booked twice. An order lists
//! only its latest successes, because the whole order is included in every reply and its page is written whole. Older
//! successes are stored here, by id.
//!
//! A refund stored here as failed has bounced: it succeeded, and then the bank returned the money. A bounce is final,
//! whereas a refund that only its order lists as failed may still succeed. The order also lists a bounced refund if it
//! has room. A reversed entry is stored like a bounced refund.

use crate::shard::Shard;
use crate::storage::table::Table;
use crate::{OrderId, OrderView, PaymentId, PaymentOutcome, PaymentView};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The maximum number of failed payments and refunds that an order stores.
pub(in crate::shard) const FAILURES_MAX: usize = 100;

/// An archived payment or refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::shard) struct OlderPayment {
    pub(in crate::shard) order: OrderId,
    pub(in crate::shard) payment: PaymentView,
}

/// All older payments and refunds, numbered from 1 in insertion order and indexed by order id.
#[derive(Debug, Default)]
pub(in crate::shard) struct OlderPayments {
    pub(in crate::shard) table: Table<OlderPayment>,
    /// An index of the archived entries by order. Derived.
    of_orders: BTreeMap<OrderId, OrderIndex>,
}

/// The index of one order's archived entries.
#[derive(Debug, Default)]
struct OrderIndex {
    numbers: BTreeMap<PaymentId, u64>,
    /// The number of refunds.
    refunds: u64,
    /// The number of bounced refunds.
    bounced: u64,
}

impl OlderPayments {
    fn number(&self, order: OrderId, payment: PaymentId) -> Option<u64> {
        self.of_orders.get(&order)?.numbers.get(&payment).copied()
    }

    fn get(&self, order: OrderId, payment: PaymentId) -> Option<&PaymentView> {
        Some(&self.table.get(self.number(order, payment)?)?.payment)
    }

    /// Records that a refund of this table has bounced.
    fn bounce(&mut self, order: OrderId, refund: &PaymentView) {
        let number = self.number(order, refund.payment).expect("the caller found it");
        self.table.get_mut(number).expect("the number was taken from this table").payment = refund.clone();
        self.of_orders.get_mut(&order).expect("the caller found it").bounced += 1;
    }

    fn push(&mut self, order: OrderId, payment: PaymentView) {
        let number = self.table.iter_before(u64::MAX).next().map_or(1, |(last, _)| last + 1);
        assert_eq!(self.number(order, payment.payment), None, "{} of {order} is here already", payment.payment);
        let older = OlderPayment { order, payment };
        self.add_to_index(number, &older);
        self.table.insert(number, older);
    }

    /// Deletes the entries of an order.
    pub(in crate::shard) fn remove(&mut self, order: OrderId) {
        for number in self.of_orders.remove(&order).into_iter().flat_map(|of_order| of_order.numbers.into_values()) {
            self.table.remove(number);
        }
    }

    /// Adds an entry to the index.
    fn add_to_index(&mut self, number: u64, older: &OlderPayment) {
        let of_order = self.of_orders.entry(older.order).or_default();
        of_order.numbers.insert(older.payment.payment, number);
        of_order.refunds += u64::from(older.payment.refund);
        of_order.bounced += u64::from(older.payment.outcome == PaymentOutcome::Failed);
    }

    /// Whether this refund is known to have bounced.
    fn has_bounced(&self, order: OrderId, refund: PaymentId) -> bool {
        self.get(order, refund).is_some_and(|older| older.outcome == PaymentOutcome::Failed)
    }

    /// The number of an order's older payments or, if `refund` is set, older refunds.
    fn count(&self, order: OrderId, refund: bool) -> u64 {
        let Some(of_order) = self.of_orders.get(&order) else { return 0 };
        if refund { of_order.refunds } else { of_order.numbers.len() as u64 - of_order.refunds }
    }

    /// The older payments and refunds of an order.
    pub(in crate::shard) fn of(&self, order: OrderId) -> impl Iterator<Item = &PaymentView> {
        let numbers = self.of_orders.get(&order).into_iter().flat_map(|of_order| of_order.numbers.values());
        numbers.filter_map(|&number| self.table.get(number)).map(|older| &older.payment)
    }

    /// Rebuilds the index.
    pub(in crate::shard) fn finish_load(&mut self) {
        let table = std::mem::take(&mut self.table);
        table.iter().for_each(|(number, older)| self.add_to_index(number, older));
        self.table = table;
    }

    /// Verifies that entries are indexed, and are successes or bounced refunds. Each entry's
    /// order must exist and must have replaced the entry with `listed_max` newer successes.
    pub(in crate::shard) fn audit(
        &self,
        orders: &Table<OrderView>,
        listed_max: usize,
        is_reversed: impl Fn(OrderId, PaymentId) -> bool,
    ) -> Result<(), String> {
        for (number, older) in self.table.iter() {
            let OlderPayment { order, payment } = older;
            if self.number(*order, payment.payment) != Some(number) {
                return Err(format!("older payment {number} is not where it should be"));
            }
            let has_bounced = payment.outcome == PaymentOutcome::Failed;
            if has_bounced && !payment.refund && !is_reversed(*order, payment.payment) {
                return Err(format!("older payment {number} is a failure"));
            }
            let named = orders.get(order.counter()).filter(|found| found.order == *order).map(|order| &order.payments);
            let Some(named) = named else { return Err(format!("{order} has older payments and is missing")) };
            // The order may list fewer successes if some of its refunds have since bounced.
            let is_short = self.of_orders[order].bounced == 0 && successes(named).count() != listed_max;
            let is_named = |other: &PaymentView| other.payment == payment.payment && !(has_bounced && other == payment);
            if is_short || named.iter().any(is_named) {
                return Err(format!("{order} lists an older payment, or lacks a newer one"));
            }
        }
        let mut found = 0;
        let mut refunds = 0;
        let mut bounced = 0;
        for of_order in self.of_orders.values() {
            found += of_order.numbers.len() as u64;
            refunds += of_order.refunds;
            bounced += of_order.bounced;
        }
        let count =
            |is: fn(&PaymentView) -> bool| self.table.iter().filter(|(_, older)| is(&older.payment)).count() as u64;
        let counted = (count(|payment| payment.refund), count(|payment| payment.outcome == PaymentOutcome::Failed));
        if found != self.table.len() || (refunds, bounced) != counted {
            return Err(format!("{found} older payments are found, {refunds} of them refunds, {bounced} bounced"));
        }
        Ok(())
    }
}

/// The successes among the payments that an order lists, with their indexes.
fn successes(payments: &[PaymentView]) -> impl Iterator<Item = (usize, &PaymentView)> {
    payments.iter().enumerate().filter(|(_, payment)| payment.outcome == PaymentOutcome::Succeeded)
}

/// Whether the order's failure limit is reached. Further failures get the usual reply but are not stored, so duplicates
/// have no effect. Evicting the oldest failure instead would make its duplicate look new.
pub(in crate::shard) fn is_at_failure_limit(order: &OrderView) -> bool {
    failures(&order.payments) >= FAILURES_MAX
}

/// How many failures an order lists.
pub(in crate::shard) fn failures(payments: &[PaymentView]) -> usize {
    payments.iter().filter(|payment| payment.outcome == PaymentOutcome::Failed).count()
}

/// Refuses an order that lists more successes than it may.
pub(in crate::shard) fn check_listed(order: &OrderView, listed_max: usize) -> Result<(), String> {
    if successes(&order.payments).count() > listed_max { Err("it names too many payments".into()) } else { Ok(()) }
}

impl Shard {
    /// Looks up a payment or refund by id. Also returns its index in the order's payment list, if it is listed.
    pub(in crate::shard) fn known_payment<'a>(
        &'a self,
        order: &'a OrderView,
        id: PaymentId,
    ) -> Option<(Option<usize>, &'a PaymentView)> {
        let named = order.payments.iter().position(|payment| payment.payment == id);
        match named {
            Some(index) => Some((named, &order.payments[index])),
            None => Some((None, self.older_payments.get(order.order, id)?)),
        }
    }

    /// Whether a refund succeeded and then failed, or an entry was reversed. Both are final.
    pub(in crate::shard) fn has_bounced(&self, order: OrderId, refund: PaymentId) -> bool {
        self.older_payments.has_bounced(order, refund)
    }

    /// Records that a successful refund has bounced, or that an entry was reversed. It is archived permanently, and
    /// stays in the order's list unless the failure limit is reached.
    pub(in crate::shard) fn record_bounce(&mut self, id: OrderId, known: Option<usize>, refund: PaymentView) {
        let Some(index) = known else { return self.older_payments.bounce(id, &refund) };
        let order = self.order_mut(id);
        if failures(&order.payments) >= FAILURES_MAX {
            order.payments.remove(index);
        } else {
            order.payments[index] = refund.clone();
        }
        self.older_payments.push(id, refund);
    }

    /// Whether the order has reached its limit of successful payments or, if `refund` is set, refunds.
    pub(in crate::shard) fn is_at_success_limit(&self, order: &OrderView, refund: bool) -> bool {
        let named = successes(&order.payments).filter(|(_, payment)| payment.refund == refund).count() as u64;
        named + self.older_payments.count(order.order, refund) >= self.state.bounds.successes_max
    }

    /// Appends a payment to the order's list, replacing an earlier result with the same id. If the list then has too
    /// many successes, the oldest is archived.
    pub(in crate::shard) fn append_payment(&mut self, id: OrderId, known: Option<usize>, payment: PaymentView) {
        let listed_max = self.state.bounds.payments_listed_max;
        let order = self.order_mut(id);
        if let Some(index) = known {
            order.payments.remove(index);
        }
        order.payments.push(payment);
        let mut named = successes(&order.payments);
        let oldest = named.next().map(|(index, _)| index);
        let is_full = named.count() >= listed_max;
        if let Some(index) = oldest
            && is_full
        {
            let payment = order.payments.remove(index);
            self.older_payments.push(id, payment);
        }
    }
}
