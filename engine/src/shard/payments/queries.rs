//! Payment queries: pending payments and refunds, look-up by provider reference, and the ledger.

use crate::incremental::{QueryBudget, cost};
use crate::shard::Shard;
use crate::{
    BY_CASH, BY_TERMINAL, BY_TRANSFER, BY_WRITE_OFF, CancellationTasks, ERASED_ADDRESS, LedgerFilter, LedgerLine,
    Money, MoneyFilter, MoneyPage, MoneyView, OrderId, OrderState, OrderView, PaymentId, PaymentOutcome, ProviderUse,
    QueryStep, REFERENCES_MAX, ShardAnswer, ShowtimeId, Timestamp, Transaction, TransactionKind as Kind,
    TransactionState,
};
use std::collections::BTreeSet;

/// The maximum number of orders per page of pending payments and refunds.
const PAGE_LEN: usize = 50;
/// The scan limit per page, applied separately to payments and refunds.
const SCANNED_MAX: usize = 1_000;
/// A ledger page ends after the order that brings it to this many lines.
const LINES_MAX: usize = 2_000;

/// The state of an incremental scan for one ledger page.
struct LedgerScan {
    filter: LedgerFilter,
    showtimes: BTreeSet<ShowtimeId>,
    /// Only orders before this one are still to be read.
    before: u64,
    scanned: usize,
    lines: Vec<LedgerLine>,
}

impl Shard {
    pub(in crate::shard) fn money_view(&self, order: &OrderView) -> MoneyView {
        let counter = order.order.counter();
        MoneyView {
            order: order.clone(),
            payment_history: self.transactions.of(order.order).cloned().unwrap_or_default(),
            payment: self.pending_payments.get(counter).map(|begun| (begun.payment, begun.begun_at)),
            refund: self.due_refunds.get(counter).copied(),
        }
    }

    pub(in crate::shard) fn money_due(&self, filter: &MoneyFilter) -> MoneyPage {
        let first = filter.after.map_or(0, |order| order.counter().saturating_add(1));
        let begun = self.pending_payments.iter_from(first).map(|(counter, _)| counter).take(SCANNED_MAX + 1);
        let owing = self.due_refunds.iter_from(first).map(|(counter, _)| counter).take(SCANNED_MAX + 1);
        let counters: BTreeSet<u64> = begun.chain(owing).collect();
        let has_come = |at: Option<Timestamp>| filter.due_at.zip(at).is_none_or(|(now, at)| at <= now);
        let mut page = MoneyPage { owing: self.due_refunds.len(), ..MoneyPage::default() };
        for (scanned, &counter) in counters.iter().enumerate() {
            if scanned == SCANNED_MAX || page.orders.len() == PAGE_LEN {
                page.next = Some(OrderId::new(self.state.group, counter - 1));
                break;
            }
            let Some(order) = self.orders.get(counter) else { continue };
            let is_theirs = |organisation| self.showtimes.is_of_organisation(order.showtime, organisation);
            let has_payment = filter.owed_by.is_none()
                && self.pending_payments.get(counter).is_some()
                && has_come(self.transactions.next_poll(counter, Kind::Payment));
            let has_refund = filter.owed_by.is_none_or(is_theirs)
                && self.due_refunds.get(counter).is_some_and(|planned| has_come(Some(planned.from)))
                && has_come(self.transactions.next_poll(counter, Kind::Refund));
            if has_payment || has_refund {
                let view = self.money_view(order);
                let payment = if has_payment { view.payment } else { None };
                let refund = if has_refund { view.refund } else { None };
                page.orders.push(MoneyView { payment, refund, ..view });
            }
        }
        page
    }

    pub(in crate::shard) fn resolve_references(&self, references: &[String]) -> Vec<Option<(OrderId, PaymentId)>> {
        let found = references.iter().take(REFERENCES_MAX).map(|reference| self.transactions.referenced(reference));
        found.map(|found| found.map(|(counter, id)| (OrderId::new(self.state.group, counter), id))).collect()
    }

    pub(in crate::shard) fn ledger(&self, filter: LedgerFilter) -> QueryStep<Self> {
        let showtimes: BTreeSet<ShowtimeId> = self.showtimes.of_organisation(filter.organisation).collect();
        let before = if showtimes.is_empty() { 0 } else { filter.before.map_or(u64::MAX, |order| order.counter()) };
        self.read_ledger(LedgerScan { filter, showtimes, before, scanned: 0, lines: Vec::new() })
    }

    fn read_ledger(&self, mut reading: LedgerScan) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        let mut next = None;
        for (counter, order) in self.orders.iter_before(reading.before) {
            if reading.scanned == self.state.bounds.orders_scanned_max || reading.lines.len() >= LINES_MAX {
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
                let lines = self.ledger_lines_of(order);
                let span = reading.filter.from..reading.filter.until;
                budget.spend(cost::COPY * lines.len());
                reading.lines.extend(lines.into_iter().filter(|line| span.contains(&line.at)));
            }
        }
        QueryStep::Answer(ShardAnswer::Ledger { lines: reading.lines, next })
    }

    /// The ledger lines of an order. A bounced refund has two lines, so that a past day's totals never change.
    fn ledger_lines_of(&self, order: &OrderView) -> Vec<LedgerLine> {
        let line = |of: &Transaction, at, sign: i64| LedgerLine {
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
        };
        let sign = |kind| if kind == Kind::Payment { 1 } else { -1 };
        let transactions =
            self.transactions.of(order.order).map_or(&[][..], |payment_history| &payment_history.transactions);
        let mut lines = Vec::new();
        for payment in self.older_payments.of(order.order).chain(&order.payments) {
            let kind = if payment.refund { Kind::Refund } else { Kind::Payment };
            // A transaction opened later under the same id has no ledger line, so it does not represent this payment.
            let has_transaction =
                transactions.iter().any(|it| (it.id, it.kind) == (payment.payment, kind) && it.moved_at.is_some());
            if payment.outcome == PaymentOutcome::Succeeded && !has_transaction {
                let bare = Transaction::new(payment.payment, kind, "", payment.amount, payment.at);
                lines.push(line(&bare, payment.at, sign(kind)));
            }
        }
        for transaction in transactions {
            lines.extend(transaction.moved_at.map(|at| line(transaction, at, sign(transaction.kind))));
            lines.extend(transaction.returned_at.map(|at| line(transaction, at, -sign(transaction.kind))));
        }
        // A write-off moves no money, so its two lines cancel out.
        for (write_off, number) in self.write_offs(order).into_iter().zip(1..) {
            let amount = Money { amount: write_off.amount, ..order.total };
            for kind in [Kind::Payment, Kind::OutsideRefund] {
                let entry = Transaction::new(PaymentId(number), kind, BY_WRITE_OFF, amount, write_off.at);
                lines.push(line(&entry, write_off.at, sign(kind)));
            }
        }
        lines.retain(|line| line.amount.amount != 0);
        lines
    }

    pub(in crate::shard) fn provider_use(&self, since: Timestamp, before: u64) -> ProviderUse {
        let mut page = ProviderUse::default();
        let mut budget = QueryBudget::new(&self.state.bounds);
        for (counter, order) in self.orders.iter_before(before).take_while(|(_, it)| it.placed_at >= since) {
            let history = if order.showtime.is_rehearsal() { None } else { self.transactions.of(order.order) };
            for it in history.into_iter().flat_map(|it| &it.transactions) {
                match (it.kind, it.state) {
                    (Kind::Payment, TransactionState::Done) if order.captured.amount > order.refunded.amount => {
                        page.methods.extend([it.payment_method.clone()])
                    }
                    (Kind::Dispute, TransactionState::Pending | TransactionState::Done) => {
                        page.disputed.push(order.order)
                    }
                    _ => {}
                }
            }
            budget.spend(2 * self.orders.read_cost(counter) + cost::COPY);
            if budget.is_spent() {
                page.next = Some(counter);
                break;
            }
        }
        page
    }

    pub(in crate::shard) fn cancellation_tasks(&self, id: ShowtimeId, from: u64) -> CancellationTasks {
        let mut page = CancellationTasks::default();
        let mut budget = QueryBudget::new(&self.state.bounds);
        let counters =
            self.showtimes.get(&id).and_then(|it| it.orders.get(usize::try_from(from).ok()?..)).unwrap_or_default();
        for (order, read) in counters.iter().filter_map(|&it| self.orders.get(it)).zip(1..) {
            if order.email == ERASED_ADDRESS
                && matches!(order.state, OrderState::PendingPayment | OrderState::Completed | OrderState::RefundDue)
            {
                page.unreachable.push(order.order);
            }
            let all = self.transactions.of(order.order).into_iter().flat_map(|it| &it.transactions);
            let done =
                all.filter(|it| it.state == TransactionState::Done && it.amount.currency == order.total.currency);
            let signed = |it: &Transaction| if it.kind == Kind::Payment { it.amount.amount } else { -it.amount.amount };
            let taken = [BY_CASH, BY_TERMINAL, BY_TRANSFER]
                .map(|method| done.clone().filter(|it| it.payment_method == method).map(signed).sum::<i64>());
            let mut left = taken.iter().sum::<i64>().min(order.captured.amount - order.refunded.amount);
            for (sum, taken) in page.payouts.iter_mut().zip(taken) {
                let share = taken.min(left).max(0);
                *sum = sum.saturating_add(share);
                left -= share;
            }
            budget.spend(2 * self.orders.read_cost(order.order.counter()));
            if budget.is_spent() {
                page.next = Some(from + read);
                break;
            }
        }
        page
    }
}
