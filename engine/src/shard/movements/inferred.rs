//! Infers the sale changes of an order that has none stored.
//!
//! That is exact for an order with one payment and no change. For an order that changed below level 7 the sums are exact, and
//! the days come from its payments, notes and counter entries. The seats of its exchanges count as sold from the start.

use super::balance::Balance;
use crate::shard::Shard;
use crate::{
    BY_WRITE_OFF, CounterEntryKind, LineId, LineState, MoneyMovement, OrderChanged, OrderLine, OrderState, OrderView,
    SaleCause, SaleChange, Timestamp, TransactionKind,
};
use std::cmp::Reverse;

/// A refund that was granted, in minor units.
struct Grant {
    amount: i64,
    /// `None` if the order did not record them.
    lines: Option<Vec<LineId>>,
}

/// The index of the payment that last brought the sum of `payments` up to `price`.
fn completing_payment(payments: &[&MoneyMovement], price: i64) -> Option<usize> {
    let mut paid = 0_i64;
    let mut completing = None;
    for (index, payment) in payments.iter().enumerate() {
        let was_short = paid < price;
        paid = paid.saturating_add(payment.line.amount.amount);
        if was_short && paid >= price {
            completing = Some(index);
        }
    }
    completing
}

fn caused_by(payment: &MoneyMovement, change: Balance) -> SaleChange {
    let id = payment.line.id;
    let cause = if payment.is_counter_entry() { SaleCause::Reversal(id) } else { SaleCause::Payment(Some(id)) };
    change.into_change(cause, payment.line.at, payment.recorded_at)
}

impl Shard {
    pub(super) fn infer_sale_changes(&self, order: &OrderView) -> Vec<SaleChange> {
        let mut money = self.money_movements(order);
        money.retain(|it| it.line.amount.currency == order.total.currency && it.line.payment_method != BY_WRITE_OFF);
        money.sort_by_key(|it| it.recorded_at);
        let payments: Vec<_> = money.iter().filter(|it| it.line.kind == TransactionKind::Payment).collect();
        let mut rest = self.sale_balance(order);
        let completing = completing_payment(&payments, order.total.amount);
        let sale = completing.and_then(|index| payments.get(index));
        let sold_at = sale.map_or(order.placed_at, |it| it.recorded_at);

        let mut later = self.infer_exchanges(order);
        later.iter().for_each(|change| rest.subtract(change));
        let refunds = self.infer_refunds(order, &money, rest.kept, sold_at);
        refunds.iter().for_each(|change| rest.subtract(change));
        later.extend(refunds);
        if let Some(recall) = payments.iter().rfind(|it| it.is_counter_entry())
            && rest.shortfall != 0
        {
            let mut debt = Balance::default();
            debt.shortfall = std::mem::take(&mut rest.shortfall);
            later.push(caused_by(recall, debt));
        }
        later.sort_by_key(|change| change.recorded_at);

        let part_payments = if order.state == OrderState::PendingPayment {
            payments.len()
        } else if rest == Balance::default() {
            0
        } else {
            completing.unwrap_or(0)
        };
        let mut changes = Vec::new();
        for payment in payments.iter().take(part_payments) {
            let mut part = Balance::default();
            part.unallocated = payment.line.amount.amount;
            rest.unallocated = rest.unallocated.saturating_sub(part.unallocated);
            changes.push(caused_by(payment, part));
        }
        if rest != Balance::default() {
            changes.push(match sale {
                Some(payment) => caused_by(payment, rest),
                None => rest.into_change(SaleCause::Payment(None), sold_at, sold_at),
            });
        }
        changes.extend(later);
        changes
    }

    /// The exchanges that cost the buyer more.
    fn infer_exchanges(&self, order: &OrderView) -> Vec<SaleChange> {
        let entries = self.counter.entries_of(order.order).iter();
        let paid = entries.filter(|it| it.kind == CounterEntryKind::Exchange && it.amount.amount > 0);
        paid.map(|it| {
            Balance::of_kept(it.amount.amount).into_change(SaleCause::Exchange(Some(it.payment)), it.at, it.at)
        })
        .collect()
    }

    /// The refunds that explain the order's void lines, and the difference between its total and the money that it has `kept`.
    fn infer_refunds(
        &self,
        order: &OrderView,
        money: &[MoneyMovement],
        kept: i64,
        sold_at: Timestamp,
    ) -> Vec<SaleChange> {
        let is_sold = order.state == OrderState::Completed;
        let mut returned: Vec<OrderLine> = self.order_lines(order.order).map(|it| it.lines).unwrap_or_default();
        returned.retain(|line| line.state == LineState::Void && !line.is_exchanged);
        returned.sort_by_key(|line| Reverse(line.price.amount));
        let noted = self.notes.get(order.order.counter()).into_iter().flatten().filter_map(|note| match note.change {
            OrderChanged::Refunded { amount, .. } => Some((amount.amount, note.at)),
            _ => None,
        });
        let noted: Vec<(i64, Timestamp)> = noted.collect();
        let paid_out = money.iter().filter(|it| it.line.kind == TransactionKind::Refund && !it.is_counter_entry());
        let mut dates = noted.clone();
        dates.extend(paid_out.map(|it| (-it.line.amount.amount, it.line.at)));
        let last_at = dates.iter().map(|it| it.1).max().unwrap_or(sold_at);

        let records = self.attributes_of(order.order).map_or(&[][..], |it| &it.refunds);
        let mut grants: Vec<Grant> =
            records.iter().map(|it| Grant { amount: it.amount, lines: Some(it.lines.clone()) }).collect();
        if grants.is_empty() {
            grants.extend(noted.iter().map(|it| Grant { amount: it.0, lines: None }));
        }
        let value: i64 = returned.iter().map(|line| line.price.amount).fold(0, i64::saturating_add);
        let sold_for = if is_sold || order.places == crate::Places::default() { order.total.amount } else { value };
        let granted = grants.iter().map(|it| it.amount).fold(kept, i64::saturating_add);
        if granted < sold_for && (is_sold || !returned.is_empty()) || grants.is_empty() && !returned.is_empty() {
            grants.push(Grant { amount: (sold_for - granted).max(0), lines: None });
        }

        let last = grants.len().saturating_sub(1);
        let mut changes = Vec::new();
        for (index, grant) in grants.into_iter().enumerate() {
            let mut change = Balance::of_kept(-grant.amount);
            let mut unassigned = grant.amount;
            returned.retain(|line| {
                let is_covered = match &grant.lines {
                    Some(lines) => lines.contains(&line.line_id),
                    None => line.price.amount <= unassigned,
                };
                if is_covered || index == last {
                    unassigned -= line.price.amount;
                    change.add_line(line, -1);
                }
                !is_covered
            });
            let dated = dates.iter().position(|it| it.0 == grant.amount);
            let at = dated.map_or(last_at, |found| dates.remove(found).1);
            changes.push(change.into_change(SaleCause::Refund, at, at));
        }
        changes
    }
}
