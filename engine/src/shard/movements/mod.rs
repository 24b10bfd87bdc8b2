//! The [movements](crate::OrderMovements) of orders.
//!
//! Money movements are read from the transactions. Sale changes are stored from level 7, but only once something happens to an
//! order besides one payment in full. Until then they are [inferred](inferred), and the first change stores that inference.

mod balance;
mod inferred;
mod money;

use crate::protocol::movements::SALE_CHANGES_MAX;
use crate::shard::Shard;
use crate::{OrderId, OrderMovements, OrderView, SaleCause, Timestamp, TransactionKind, TransactionState};
use balance::Balance;

impl Shard {
    pub(super) fn order_movements(&self, order: &OrderView) -> OrderMovements {
        let stored = self.sale_changes.get(order.order.counter()).cloned();
        OrderMovements {
            money: self.money_movements(order),
            sales: stored.unwrap_or_else(|| self.infer_sale_changes(order)),
            promo_code: self.promo_use(order.order).map(|it| it.code.clone()),
        }
    }

    /// Whether an order has never had money, so that a payment in full needs no stored change.
    pub(super) fn is_untouched(&self, order: &OrderView) -> bool {
        order.captured.amount == 0
            && self.older_payments.of(order.order).next().is_none()
            && self.sale_changes.get(order.order.counter()).is_none()
    }

    /// Stores the sale changes that are only inferred so far. Call it before the order changes.
    pub(super) fn begin_sale_change(&mut self, id: OrderId) {
        if !self.state.rules().dates_movements || self.sale_changes.get(id.counter()).is_some() {
            return;
        }
        let inferred = self.infer_sale_changes(self.order(id).expect("the caller found the order"));
        if !inferred.is_empty() {
            self.sale_changes.insert(id.counter(), inferred);
        }
    }

    /// Stores how an order has changed since [`begin_sale_change`](Self::begin_sale_change), with the booking time `at`.
    pub(super) fn book_sale_change(&mut self, id: OrderId, cause: SaleCause, at: Timestamp) {
        if !self.state.rules().dates_movements {
            return;
        }
        let mut change = self.sale_balance(self.order(id).expect("the caller found the order"));
        self.sale_changes.get(id.counter()).into_iter().flatten().for_each(|earlier| change.subtract(earlier));
        if !matches!(cause, SaleCause::Exchange(_)) {
            change.ignore_regrouping();
        }
        if change == Balance::default() {
            return;
        }
        let mut all = self.sale_changes.remove(id.counter()).unwrap_or_default();
        if all.len() >= SALE_CHANGES_MAX
            && let Some(last) = all.pop()
        {
            change.add(&last);
        }
        all.reserve_exact(1);
        all.push(change.into_change(cause, at, self.state.now));
        self.sale_changes.insert(id.counter(), all);
    }

    /// When the latest of an order's payments arrived. A sale counts no earlier, in whatever order its instalments are imported.
    pub(super) fn last_payment_at(&self, id: OrderId) -> Timestamp {
        let transactions = self.transactions.of(id).into_iter().flat_map(|it| &it.transactions);
        let paid = transactions.filter(|it| it.kind == TransactionKind::Payment && it.state == TransactionState::Done);
        paid.filter_map(|it| it.moved_at).max().unwrap_or_default()
    }

    /// Lets the tax of an order's documents from the index `from` on count at the booking time `at`.
    pub(super) fn backdate_documents(&mut self, id: OrderId, from: usize, at: Timestamp) {
        if at < self.state.now && self.state.rules().freezes_documents {
            for index in from..self.receipts.of(id).len() {
                self.attributes_mut(id).booked_at.insert(index as u32, at);
            }
        }
    }

    /// Verifies that each order's sale changes add up to the order as it is.
    pub(super) fn audit_sale_changes(&self) -> Result<(), String> {
        for (counter, changes) in self.sale_changes.iter() {
            let order =
                self.orders.get(counter).ok_or_else(|| format!("order {counter} has sale changes and is missing"))?;
            let mut rest = self.sale_balance(order);
            changes.iter().for_each(|change| rest.subtract(change));
            rest.ignore_regrouping();
            if rest != Balance::default() {
                return Err(format!("the sale changes of {} leave {rest:?}", order.order));
            }
        }
        Ok(())
    }
}
