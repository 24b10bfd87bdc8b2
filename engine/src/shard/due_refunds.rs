//! The next refund of each order that owes money. One refund at a time is planned, and its id and amount stay the same
//! until its result is known. So any gateway can ask the payment provider for it, again and again, and the provider
//! pays once.
//!
//! ```text
//!   owes ──▶ planned ──succeeded──▶ (the next one, if it still owes)
//!               ▲│
//!               └┴──failed: a new id, and a while later
//! ```

use super::Shard;
use super::order::{AMOUNT_MAX, due_in, owes};
use crate::{DueRefund, Money, MoneyUnderWay, OrderId, OrderView, PaymentId, PaymentOutcome, TransactionKind};
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;

/// The most orders in one answer.
const PAGE_MAX: usize = 100;
/// The pause after the first failure of a refund, in milliseconds. Each further failure makes it four times as long.
const RETRY_MIN: u64 = 5_000;
/// The longest such pause.
const RETRY_MAX: u64 = 24 * 60 * 60 * 1_000;

/// The pause after this many failures.
pub(super) fn retry_backoff(failures: u32) -> u64 {
    match failures.checked_sub(1) {
        Some(more) => RETRY_MIN.saturating_mul(4_u64.saturating_pow(more)).min(RETRY_MAX),
        None => 0,
    }
}

/// The next money to refund: all that is due in one currency, its own first, up to the most that one refund may have.
fn next_due(order: &OrderView) -> Option<Money> {
    let currencies = std::iter::once(&order.total).chain(order.foreign.iter().map(|foreign| &foreign.captured));
    let due = currencies.map(|money| Money { amount: due_in(order, money.currency).min(AMOUNT_MAX), ..*money });
    { due }.find(|due| due.amount > 0)
}

impl Shard {
    /// Plans the next refund, after a change in what an order owes. `ended` is the refund that has just ended, if one
    /// has. A planned refund stays, unless it has ended or its amount is no longer due.
    pub(super) fn plan_refund(&mut self, id: OrderId, ended: Option<(PaymentId, PaymentOutcome)>) {
        if !self.state.rules().plans_refunds {
            return;
        }
        let order = self.orders.get(id.counter()).expect("the caller found the order");
        let mut failures = 0;
        if let Some(planned) = self.due_refunds.get(id.counter()) {
            match ended.filter(|(refund, _)| *refund == planned.refund) {
                Some((_, PaymentOutcome::Failed)) => failures = planned.failures.saturating_add(1),
                Some((_, PaymentOutcome::Succeeded)) => {}
                None if planned.amount.amount <= due_in(order, planned.amount.currency) => return,
                None => {}
            }
        }
        let next = next_due(order);
        self.drop_planned_refund(id);
        if let Some(amount) = next {
            let from = self.state.now + crate::Millis(retry_backoff(failures));
            let refund = refund_id(id, self.state.journal.last_sequence(), amount, failures);
            self.due_refunds.insert(id.counter(), DueRefund { refund, amount, from, failures });
        }
    }

    pub(super) fn drop_planned_refund(&mut self, id: OrderId) {
        self.due_refunds.remove(id.counter());
        self.transactions.set_next_poll(id, TransactionKind::Refund, None);
    }

    /// Plans refunds for all money that became due before the group planned any.
    pub(super) fn plan_all_refunds(&mut self) {
        let owing: Vec<OrderId> =
            self.orders.iter().filter(|(_, order)| owes(order)).map(|(_, order)| order.order).collect();
        owing.into_iter().for_each(|order| self.plan_refund(order, None));
    }

    pub(super) fn payments_under_way(&self, after: Option<OrderId>, limit: u32) -> Vec<MoneyUnderWay> {
        let first = after.map_or(0, |order| order.counter().saturating_add(1));
        let limit = PAGE_MAX.min(limit as usize);
        let begun = self.pending_payments.iter_from(first).map(|(counter, _)| counter).take(limit);
        let owing = self.due_refunds.iter_from(first).map(|(counter, _)| counter).take(limit);
        let counters: BTreeSet<u64> = begun.chain(owing).collect();
        let view = |counter| {
            Some(MoneyUnderWay {
                order: self.orders.get(counter)?.clone(),
                payment: self.pending_payments.get(counter).map(|begun| (begun.payment, begun.begun_at)),
                refund: self.due_refunds.get(counter).copied(),
            })
        };
        counters.into_iter().take(limit).filter_map(view).collect()
    }
}

/// The id of a refund. It differs from that of the last one, because there was an event or one more failure since.
pub(super) fn refund_id(order: OrderId, sequence: u64, amount: Money, failures: u32) -> PaymentId {
    let mut digest = Sha256::new_with_prefix("refund");
    digest.update(order.0.to_be_bytes());
    digest.update(sequence.to_be_bytes());
    digest.update(amount.amount.to_be_bytes());
    digest.update(failures.to_be_bytes());
    let digest = digest.finalize();
    PaymentId(digest.iter().take(8).fold(0, |id, &byte| id << 8 | u64::from(byte)))
}
