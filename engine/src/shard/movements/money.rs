//! The ledger: the money movements of an order, an organisation or a showtime.

use crate::incremental::{QueryBudget, cost};
use crate::shard::Shard;
use crate::{
    BY_OFFSET, BY_WRITE_OFF, LedgerFilter, LedgerLine, Money, MoneyMovement, OrderId, OrderView, PaymentId,
    PaymentOutcome, QueryStep, ShardAnswer, ShowtimeId, Transaction, TransactionKind as Kind,
};
use std::collections::BTreeSet;

/// A ledger page ends after the order that brings it to this many lines.
const LINES_MAX: usize = 2_000;

/// The state of an incremental scan for one ledger page.
struct LedgerScan {
    filter: LedgerFilter,
    showtimes: BTreeSet<ShowtimeId>,
    /// Only orders before this one are still to be read.
    before: u64,
    scanned: usize,
    movements: Vec<MoneyMovement>,
    answer: fn(Vec<MoneyMovement>, Option<OrderId>) -> ShardAnswer,
}

impl Shard {
    pub(in crate::shard) fn movement_page(&self, filter: LedgerFilter) -> QueryStep<Self> {
        self.scan_ledger(filter, ShardAnswer::Movements)
    }

    /// The page for a gateway of 0.6.0, which adds the second line of each offset itself.
    pub(in crate::shard) fn ledger(&self, filter: LedgerFilter) -> QueryStep<Self> {
        self.scan_ledger(filter, |movements, next| {
            let lines = movements.into_iter().map(|it| it.line);
            let lines = lines.filter(|line| line.kind != Kind::OutsideRefund || line.payment_method != BY_OFFSET);
            ShardAnswer::Ledger { lines: lines.collect(), next }
        })
    }

    fn scan_ledger(
        &self,
        filter: LedgerFilter,
        answer: fn(Vec<MoneyMovement>, Option<OrderId>) -> ShardAnswer,
    ) -> QueryStep<Self> {
        let showtimes: BTreeSet<ShowtimeId> = self.showtimes.of_organisation(filter.organisation).collect();
        let before = if showtimes.is_empty() { 0 } else { filter.before.map_or(u64::MAX, |order| order.counter()) };
        self.read_ledger(LedgerScan { filter, showtimes, before, scanned: 0, movements: Vec::new(), answer })
    }

    fn read_ledger(&self, mut reading: LedgerScan) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        let mut next = None;
        for (counter, order) in self.orders.iter_before(reading.before) {
            if reading.scanned == self.state.bounds.orders_scanned_max || reading.movements.len() >= LINES_MAX {
                next = Some(OrderId::new(self.state.group, reading.before));
                break;
            }
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.read_ledger(reading)));
            }
            reading.scanned += 1;
            reading.before = counter;
            budget.spend(self.orders.read_cost(counter));
            if reading.showtimes.contains(&order.showtime) {
                let movements = self.money_movements(order);
                let span = reading.filter.from..reading.filter.until;
                budget.spend(cost::COPY * movements.len());
                reading.movements.extend(movements.into_iter().filter(|it| span.contains(&it.line.at)));
            }
        }
        QueryStep::Answer((reading.answer)(reading.movements, next))
    }

    /// Adds to `sum` what a showtime's orders from the counter `from` on have lost to disputes and refunds at the provider.
    pub(in crate::shard) fn withdrawn(&self, id: ShowtimeId, from: u64, mut sum: i64) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        for &counter in self.transactions.withdrawals.range(from..) {
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.withdrawn(id, counter, sum)));
            }
            budget.spend(2 * self.orders.read_cost(counter) + cost::COPY);
            let Some(order) = self.orders.get(counter).filter(|order| order.showtime == id) else { continue };
            for MoneyMovement { line, .. } in self.money_movements(order) {
                if line.is_withdrawal() && line.amount.currency == order.total.currency {
                    sum = sum.saturating_sub(line.amount.amount);
                }
            }
        }
        QueryStep::Answer(ShardAnswer::Withdrawn(sum))
    }

    /// The money movements of an order. A reversed entry or a bounced refund has two, because a movement never changes.
    pub(super) fn money_movements(&self, order: &OrderView) -> Vec<MoneyMovement> {
        let movement = |of: &Transaction, at, recorded_at, sign: i64| MoneyMovement {
            recorded_at,
            line: LedgerLine {
                at,
                order: order.order,
                showtime: order.showtime,
                id: of.id,
                kind: of.kind,
                amount: Money { amount: sign * of.amount.amount, ..of.amount },
                payment_method: of.payment_method.clone(),
                reference: of.reference.clone(),
                charge: of.charge.clone(),
                memo: of.memo.clone(),
            },
        };
        let sign = |kind| if kind == Kind::Payment { 1 } else { -1 };
        let transactions =
            self.transactions.of(order.order).map_or(&[][..], |payment_history| &payment_history.transactions);
        let mut all = Vec::new();
        for payment in self.older_payments.of(order.order).chain(&order.payments) {
            let kind = if payment.refund { Kind::Refund } else { Kind::Payment };
            // A transaction opened later under the same id has no ledger line, so it does not represent this payment.
            let has_transaction =
                transactions.iter().any(|it| (it.id, it.kind) == (payment.payment, kind) && it.moved_at.is_some());
            if payment.outcome == PaymentOutcome::Succeeded && !has_transaction {
                let bare = Transaction::new(payment.payment, kind, "", payment.amount, payment.at);
                all.push(movement(&bare, payment.at, payment.at, sign(kind)));
            }
        }
        for transaction in transactions {
            if let Some(at) = transaction.moved_at {
                all.push(movement(transaction, at, at.max(transaction.begun_at), sign(transaction.kind)));
            }
            if let Some(at) = transaction.returned_at {
                let recorded_at = match self.known_payment(order, transaction.id) {
                    Some((_, reversal)) if transaction.is_reversed() => reversal.at,
                    _ => at,
                };
                all.push(movement(transaction, at, recorded_at, -sign(transaction.kind)));
            }
        }
        // An offset moves no money: it reclassifies an earlier withdrawal as a refund.
        let mut offsets: Vec<_> = all.iter().filter(|it| it.line.payment_method == BY_OFFSET).cloned().collect();
        for MoneyMovement { line, .. } in &mut offsets {
            line.kind = Kind::OutsideRefund;
            line.amount.amount = -line.amount.amount;
        }
        all.extend(offsets);
        // A write-off moves no money, so its two lines cancel out.
        for (write_off, number) in self.write_offs(order).into_iter().zip(1..) {
            let amount = Money { amount: write_off.amount, ..order.total };
            for kind in [Kind::Payment, Kind::OutsideRefund] {
                let entry = Transaction::new(PaymentId(number), kind, BY_WRITE_OFF, amount, write_off.at);
                all.push(movement(&entry, write_off.at, write_off.at, sign(kind)));
            }
        }
        all.retain(|it| it.line.amount.amount != 0);
        all
    }
}
