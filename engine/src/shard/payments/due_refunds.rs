//! Refund scheduling, with retries and exponential backoff.
//!
//! An order that owes money has one planned refund at a time, whose id and amount stay fixed until its result is known.
//! The id serves as an idempotency key: any gateway can retry the request, and the provider pays only once.
//!
//! ```text
//!   owes ──▶ planned ──succeeded──▶ (the next refund, if more is owed)
//!               ▲│
//!               └┴──failed: a new id, after a backoff
//! ```

use crate::shard::Shard;
use crate::shard::orders::{AMOUNT_MAX, due_in, has_refund_due};
use crate::{DueRefund, Money, MoneyUnderWay, OrderId, OrderView, PaymentId, PaymentOutcome, TransactionKind};
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;

/// The maximum number of orders per page.
const PAGE_MAX: usize = 100;
/// The backoff after a refund's first failure, in milliseconds. Each further failure quadruples it.
const RETRY_MIN: u64 = 5_000;
/// The maximum backoff, in milliseconds.
const RETRY_MAX: u64 = 24 * 60 * 60 * 1_000;

/// The backoff after `failures` failures, in milliseconds.
pub(in crate::shard) fn retry_backoff(failures: u32) -> u64 {
    match failures.checked_sub(1) {
        Some(more) => RETRY_MIN.saturating_mul(4_u64.saturating_pow(more)).min(RETRY_MAX),
        None => 0,
    }
}

/// The next amount to refund: everything due in one currency, capped at the per-refund maximum. The order's own
/// currency comes first.
fn next_due(order: &OrderView) -> Option<Money> {
    let currencies = std::iter::once(&order.total).chain(order.foreign.iter().map(|foreign| &foreign.captured));
    let due = currencies.map(|money| Money { amount: due_in(order, money.currency).min(AMOUNT_MAX), ..*money });
    { due }.find(|due| due.amount > 0)
}

impl Shard {
    /// Plans an order's next refund after the amount due changes. `ended` is the refund that just finished, if any. An
    /// existing planned refund is kept unless it has finished or its amount is no longer due.
    pub(in crate::shard) fn plan_refund(&mut self, id: OrderId, ended: Option<(PaymentId, PaymentOutcome)>) {
        if !self.state.rules().plans_refunds {
            return;
        }
        self.unpark_refund(id);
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
            self.index_poll(id, true);
        }
    }

    pub(in crate::shard) fn drop_planned_refund(&mut self, id: OrderId) {
        self.due_refunds.remove(id.counter());
        self.schedule_poll(id, TransactionKind::Refund, None);
    }

    /// Plans refunds for amounts that became due before the group's level supported planned refunds.
    pub(in crate::shard) fn plan_all_refunds(&mut self) {
        let owing: Vec<OrderId> =
            self.orders.iter().filter(|(_, order)| has_refund_due(order)).map(|(_, order)| order.order).collect();
        owing.into_iter().for_each(|order| self.plan_refund(order, None));
    }

    pub(in crate::shard) fn payments_under_way(&self, after: Option<OrderId>, limit: u32) -> Vec<MoneyUnderWay> {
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

/// Derives a refund id. It differs from the previous id because the event sequence or the failure count has advanced.
pub(in crate::shard) fn refund_id(order: OrderId, sequence: u64, amount: Money, failures: u32) -> PaymentId {
    let mut digest = Sha256::new_with_prefix("refund");
    digest.update(order.0.to_be_bytes());
    digest.update(sequence.to_be_bytes());
    digest.update(amount.amount.to_be_bytes());
    digest.update(failures.to_be_bytes());
    let digest = digest.finalize();
    PaymentId(digest.iter().take(8).fold(0, |id, &byte| id << 8 | u64::from(byte)))
}

#[cfg(test)]
mod tests {
    /// The model uses the same function, so the random tests cannot check it.
    #[test]
    fn backoff_quadruples_from_five_seconds_up_to_a_day() {
        let backoffs = [0, 1, 2, 3, u32::MAX].map(super::retry_backoff);
        assert_eq!(backoffs, [0, 5_000, 20_000, 80_000, 86_400_000]);
    }
}
