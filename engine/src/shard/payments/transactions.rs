//! Storage for the orders' transactions, with an index by provider reference and the status polling schedule.

use crate::protocol::validation::{check_text, check_user_text};
use crate::shard::Shard;
use crate::storage::table::Table;
use crate::{
    MEMO_LEN_MAX, Money, OrderId, Outcome, PAYMENT_METHOD_LEN_MAX, PaymentHistory, PaymentId, PaymentOutcome, Refusal,
    Rules, Timestamp, Transaction, TransactionKind, TransactionState,
};
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;

/// All transaction data, by order counter.
#[derive(Debug, Default)]
pub(in crate::shard) struct Transactions {
    pub(in crate::shard) histories: Table<PaymentHistory>,
    /// The next poll times, with two keys per order: see [`poll_key`].
    pub(in crate::shard) polls: Table<Timestamp>,
    /// When each buyer is reminded of a bank transfer, unless the order has ended by then.
    pub(in crate::shard) reminders: Table<Timestamp>,
    /// The hash of each reference and charge, with the counter of its order. Derived.
    references: BTreeSet<(u64, u64)>,
    /// The counters of the orders that have a dispute, an offset or a refund made at the provider. Derived.
    pub(in crate::shard) withdrawals: BTreeSet<u64>,
}

/// The key of a poll time. Two keys per order suffice, because an order has at most one pending payment and one planned
/// refund.
fn poll_key(counter: u64, kind: TransactionKind) -> u64 {
    2 * counter + u64::from(kind == TransactionKind::Refund)
}

fn hash(reference: &str) -> u64 {
    Sha256::digest(reference).iter().take(8).fold(0, |hash, &byte| hash << 8 | u64::from(byte))
}

fn index_of(counter: u64, history: &PaymentHistory) -> impl Iterator<Item = (u64, u64)> {
    let names = history.transactions.iter().flat_map(|transaction| [&transaction.reference, &transaction.charge]);
    names.filter(|name| !name.is_empty()).map(move |name| (hash(name), counter))
}

fn has_withdrawal(history: &PaymentHistory) -> bool {
    history.transactions.iter().any(|it| {
        matches!(it.kind, TransactionKind::Dispute | TransactionKind::OutsideRefund)
            || it.payment_method == crate::BY_OFFSET
    })
}

/// Whether a transaction ended without moving money, so that it may be evicted.
fn is_evictable(transaction: &Transaction) -> bool {
    !transaction.is_under_way() && transaction.moved_at.is_none()
}

pub(in crate::shard) fn check_payment_method(payment_method: &str) -> Result<(), Refusal> {
    check_text("way", payment_method, 1, PAYMENT_METHOD_LEN_MAX)
}

pub(in crate::shard) fn check_memo(rules: Rules, memo: &str) -> Result<(), Refusal> {
    check_user_text(rules, "memo", memo, 0, MEMO_LEN_MAX)
}

pub(in crate::shard) fn transacted(transaction: Transaction) -> Outcome {
    Outcome::Transacted { transaction: Box::new(transaction) }
}

impl Transactions {
    pub(in crate::shard) fn of(&self, order: OrderId) -> Option<&PaymentHistory> {
        self.histories.get(order.counter())
    }

    pub(in crate::shard) fn get(&self, order: OrderId, id: PaymentId) -> Option<&Transaction> {
        self.of(order)?.get(id)
    }

    /// Updates an order's payment history and the reference index.
    pub(in crate::shard) fn change(&mut self, order: OrderId, change: impl FnOnce(&mut PaymentHistory)) {
        let counter = order.counter();
        let mut history = self.histories.remove(counter).unwrap_or_default();
        for entry in index_of(counter, &history) {
            self.references.remove(&entry);
        }
        change(&mut history);
        history.transactions.shrink_to_fit();
        self.references.extend(index_of(counter, &history));
        if has_withdrawal(&history) {
            self.withdrawals.insert(counter);
        }
        self.histories.insert(counter, history);
    }

    /// Deletes an order's payment history.
    pub(in crate::shard) fn remove(&mut self, order: OrderId) {
        self.withdrawals.remove(&order.counter());
        for entry in index_of(order.counter(), &self.histories.remove(order.counter()).unwrap_or_default()) {
            self.references.remove(&entry);
        }
    }

    /// The first transaction with this reference or charge, and the counter of its order. Reversed entries come last.
    pub(in crate::shard) fn referenced(&self, reference: &str) -> Option<(u64, PaymentId)> {
        let hash = hash(reference);
        let all = self.references.range((hash, 0)..=(hash, u64::MAX)).flat_map(|&(_, counter)| {
            let all = self.histories.get(counter).into_iter().flat_map(|history| &history.transactions);
            all.filter(|it| it.reference == reference || it.charge == reference).map(move |it| (counter, it))
        });
        all.clone().find(|(_, it)| !it.is_reversed()).or_else(|| { all }.next()).map(|(counter, it)| (counter, it.id))
    }

    /// When a gateway next polls the order's payment or refund, if a poll is scheduled.
    pub(in crate::shard) fn next_poll(&self, counter: u64, kind: TransactionKind) -> Option<Timestamp> {
        self.polls.get(poll_key(counter, kind)).copied()
    }

    /// Only [`Shard::schedule_poll`] calls this, because it also updates the index.
    pub(in crate::shard) fn set_next_poll(&mut self, order: OrderId, kind: TransactionKind, at: Option<Timestamp>) {
        let number = poll_key(order.counter(), kind);
        self.polls.remove(number);
        if let Some(at) = at {
            self.polls.insert(number, at);
        }
    }

    /// See [`Table::compress_below`].
    pub(in crate::shard) fn compress_below(&mut self, counter: u64) -> bool {
        self.histories.compress_below(counter)
    }

    /// Rebuilds the indexes.
    pub(in crate::shard) fn finish_load(&mut self) {
        self.references = self.index();
        self.withdrawals = self.histories.iter().filter(|it| has_withdrawal(it.1)).map(|it| it.0).collect();
    }

    fn index(&self) -> BTreeSet<(u64, u64)> {
        self.histories.iter().flat_map(|(counter, history)| index_of(counter, history)).collect()
    }
}

impl Shard {
    /// Looks up a transaction. Refuses an unknown order or id.
    pub(in crate::shard) fn transaction(&self, order: OrderId, id: PaymentId) -> Result<&Transaction, Refusal> {
        self.order(order)?;
        self.transactions
            .get(order, id)
            .ok_or_else(|| Refusal::out_of_bounds("id", "the order has no such transaction"))
    }

    /// Refuses a new transaction if the order is at its limit and none can be evicted.
    pub(in crate::shard) fn check_transaction_limit(&self, order: OrderId, id: PaymentId) -> Result<(), Refusal> {
        let all = self.transactions.of(order).map_or(&[][..], |history| &history.transactions);
        let has_room =
            all.len() < self.state.bounds.transactions_max || all.iter().any(|it| it.id == id || is_evictable(it));
        if has_room { Ok(()) } else { Err(Refusal::AtCapacity { what: "transactions of the order".into() }) }
    }

    /// Inserts or replaces a transaction. The caller has checked the per-order limit.
    pub(in crate::shard) fn put_transaction(&mut self, order: OrderId, mut transaction: Transaction) -> Transaction {
        if !transaction.is_under_way() {
            transaction.url = String::new();
        }
        let stored = transaction.clone();
        let len_max = self.state.bounds.transactions_max;
        self.transactions.change(order, |PaymentHistory { transactions: all, .. }| {
            if let Some(known) = all.iter_mut().find(|known| known.id == stored.id) {
                return *known = stored;
            }
            if all.len() >= len_max
                && let Some(spent) = all.iter().position(is_evictable)
            {
                all.remove(spent);
            }
            all.push(stored);
        });
        transaction
    }

    /// Records the outcome on the transaction of a payment or refund, if that transaction exists.
    pub(in crate::shard) fn close_transaction(
        &mut self,
        order: OrderId,
        (id, kind): (PaymentId, TransactionKind),
        outcome: PaymentOutcome,
        amount: Money,
    ) {
        let Some(known) = self.transactions.get(order, id).filter(|known| known.kind == kind).cloned() else { return };
        let now = Some(self.state.now);
        let closed = match outcome {
            PaymentOutcome::Succeeded => Transaction { state: TransactionState::Done, amount, moved_at: now, ..known },
            PaymentOutcome::Failed => {
                Transaction { state: TransactionState::Failed, returned_at: known.moved_at.and(now), ..known }
            }
        };
        self.put_transaction(order, closed);
    }

    /// The transaction of an order's planned refund, if it is pending at a provider.
    pub(in crate::shard) fn open_refund_of(&self, order: OrderId) -> Option<&Transaction> {
        let planned = self.due_refunds.get(order.counter())?;
        self.transactions.get(order, planned.refund).filter(|transaction| transaction.is_under_way())
    }

    /// Verifies that transactions and poll times refer to existing records, and that the reference index is complete.
    pub(in crate::shard) fn audit_transactions(&self) -> Result<(), String> {
        for (counter, PaymentHistory { transactions, .. }) in self.transactions.histories.iter() {
            let ids: BTreeSet<PaymentId> = transactions.iter().map(|transaction| transaction.id).collect();
            if self.orders.get(counter).is_none() || ids.len() != transactions.len() {
                return Err(format!("order {counter} is missing but has transactions, or has a duplicate transaction"));
            }
            let begun = self.pending_payments.get(counter).map(|begun| begun.payment);
            let is_lost =
                |it: &Transaction| it.kind == TransactionKind::Payment && it.is_under_way() && begun != Some(it.id);
            if transactions.iter().any(is_lost) {
                return Err(format!("a payment of order {counter} is open, but its status would never be polled"));
            }
        }
        for (number, _) in self.transactions.polls.iter() {
            let counter = number / 2;
            let is_refund = number % 2 == 1;
            if !if is_refund {
                self.due_refunds.get(counter).is_some()
            } else {
                self.pending_payments.get(counter).is_some()
            } {
                return Err(format!("order {counter} has a scheduled poll but no pending payment or refund"));
            }
        }
        if let Some((counter, _)) = self.transactions.reminders.iter().find(|it| self.orders.get(it.0).is_none()) {
            return Err(format!("order {counter} has a reminder and is missing"));
        }
        if self.transactions.references != self.transactions.index() {
            return Err("the index of references does not match the transactions".into());
        }
        Ok(())
    }
}
