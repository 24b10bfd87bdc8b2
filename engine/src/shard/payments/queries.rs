//! Payment queries: pending payments and refunds, and look-up by provider reference.

use crate::incremental::{QueryBudget, cost};
use crate::shard::Shard;
use crate::{
    BY_CASH, BY_TERMINAL, BY_TRANSFER, CancellationTasks, ERASED_ADDRESS, MoneyFilter, MoneyPage, MoneyView, OrderId,
    OrderState, OrderView, PaymentId, ProviderUse, REFERENCES_MAX, ShowtimeId, Timestamp, Transaction,
    TransactionKind as Kind, TransactionState,
};
use std::collections::BTreeSet;

/// The maximum number of orders per page of pending payments and refunds.
const PAGE_LEN: usize = 50;
/// The scan limit per page, applied separately to payments and refunds.
const SCANNED_MAX: usize = 1_000;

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
