//! Model of shortfalls, payments at the counter, repriced exchanges and corrected invoices.

use super::Model;
use super::money::has_refund_due;
use super::pricing::{set_total, split};
use super::validation::bounds;
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Clone, Default)]
pub(crate) struct ModelAccounts {
    pub(super) shortfalls: BTreeMap<OrderId, i64>,
    write_offs: Vec<WriteOff>,
    /// What the lines of an exchange would have cost without a waiver.
    pub(super) unwaived_prices: BTreeMap<(OrderId, LineId), i64>,
    pub(super) promo_effects: BTreeMap<OrderId, PromoEffect>,
    pub(super) promo_shares: BTreeMap<(OrderId, LineId), i64>,
    /// The name and condition of sold tickets whose type has changed since.
    pub(super) sold_types: BTreeMap<(OrderId, LineId), TicketType>,
    /// By document number.
    pub(super) paid_at: BTreeMap<String, Timestamp>,
    /// Every successful `RefundOnce`, with its time.
    pub(super) refunds_without_key: Vec<(RefundPart, Timestamp)>,
}

impl Model {
    pub(super) fn amend_order(
        &mut self,
        &AmendOrder { order, ref amendment }: &AmendOrder,
    ) -> Result<Outcome, Refusal> {
        match amendment.clone() {
            OrderAmendment::Recall(id, memo, pay_by) => {
                self.reverse_entry(&ReverseEntry { order, id, memo, pay_by }, true)
            }
            OrderAmendment::PayAtCounter(clerk, payment, tender, amount) => {
                self.pay_at_counter(order, clerk, (payment, tender, amount))
            }
            OrderAmendment::BillingAddress(billing, _) => {
                self.execute(&ShardCommand::SetBillingAddress(SetBillingAddress { order, billing }))
            }
            OrderAmendment::RenewLinkAndCodes => {
                let outcome = self.execute(&ShardCommand::RenewLink(RenewLink { order }))?;
                let view = self.orders[self.order_index(order)?].clone();
                self.reissue_codes(&view);
                if self.level >= 7 && view.email != ERASED_ADDRESS {
                    let _ = self.execute(&ShardCommand::ResendTickets(ResendTickets { order }));
                }
                Ok(outcome)
            }
            OrderAmendment::Exchange(..) | OrderAmendment::ExchangeWithReductionLimit(..) => {
                unreachable!("random runs send none of these")
            }
            OrderAmendment::WriteOff(expected) => {
                let total = self.orders[self.order_index(order)?].total;
                match (Money { amount: self.shortfall(order), ..total }) {
                    Money { amount: 0, .. } => return Err(bounds("amount", "the order has no shortfall")),
                    open if open != expected => return Err(PricingRefusal::AmountChanged(open).into()),
                    _ => self.books.shortfalls.remove(&order),
                };
                self.record_write_off(order, expected.amount);
                Ok(self.ordered(order))
            }
        }
    }

    fn record_write_off(&mut self, order: OrderId, amount: i64) {
        self.books.write_offs.push(WriteOff { order, at: self.now, amount });
    }

    pub(crate) fn write_offs(&self, order: OrderId) -> Vec<WriteOff> {
        self.books.write_offs.iter().filter(|it| it.order == order).copied().collect()
    }

    /// The total of the new lines of an exchange, once the waivers of the old lines are taken into account.
    pub(super) fn total_after_waivers(&self, order: OrderId, old: &[OrderLine], total: i64) -> i64 {
        let without_waiver = |it: &OrderLine| {
            let share = *self.books.promo_shares.get(&(order, it.line_id)).unwrap_or(&it.discount.amount);
            let stored = self.books.unwaived_prices.get(&(order, it.line_id)).copied();
            stored.unwrap_or(it.price.amount + (it.discount.amount - share).max(0))
        };
        let paid: i64 = old.iter().map(|it| it.price.amount).sum();
        let worth: i64 = old.iter().map(without_waiver).sum();
        let surcharge = (total - paid.max(worth)).max(0);
        let refund = (paid.min(worth) - total).max(0);
        paid + surcharge - refund
    }

    pub(crate) fn shortfall(&self, id: OrderId) -> i64 {
        self.books.shortfalls.get(&id).copied().unwrap_or(0)
    }

    pub(crate) fn outstanding(&self, order: &OrderView) -> Money {
        let unpaid = (order.total.amount - order.refund_due.amount).max(0)
            * i64::from(order.state == OrderState::PendingPayment);
        Money { amount: unpaid + self.shortfall(order.order), ..order.total }
    }

    /// Returns the part of `due` that the shortfall leaves.
    pub(super) fn offset_shortfall(&mut self, index: usize, mut due: Money) -> Money {
        let order = &mut self.orders[index];
        if let Some(open) =
            self.books.shortfalls.get_mut(&order.order).filter(|it| **it > 0 && due.currency == order.total.currency)
        {
            let offset = due.amount.min(*open);
            for amount in [open, &mut due.amount, &mut order.captured.amount, &mut order.refund_due.amount] {
                *amount -= offset;
            }
            if order.state == OrderState::RefundDue && !has_refund_due(order) {
                order.state = match () {
                    () if order.refunded.amount > 0 || order.places == Places::default() => OrderState::Refunded,
                    () if self.payment_history[&order.order].was_canceled => OrderState::Canceled,
                    () => OrderState::Expired,
                };
            }
        }
        due
    }

    pub(super) fn reprice(&self, order: &OrderView, old: &[OrderLine], others: &[OrderLine], new: &mut Quote) {
        let id = order.order;
        let full = new.total.amount;
        if self.counter.entries.iter().any(|it| it.order == id && it.method == CounterMethod::Complimentary) {
            return set_total(new, 0);
        }
        let Some(code) = self.pricing.order_codes.get(&id) else { return };
        let share = |it: &OrderLine| *self.books.promo_shares.get(&(id, it.line_id)).unwrap_or(&it.discount.amount);
        let used = others.iter().filter(|it| !it.is_exchanged).map(share).sum::<i64>();
        let stored = self.books.promo_effects.get(&id);
        let off = |price: i64| match *stored.unwrap_or(&self.pricing.codes[&(order.showtime, code.clone())].effect) {
            PromoEffect::Percent(percent) => price - (price * (100 - i64::from(percent)) + 49) / 100,
            PromoEffect::Amount(amount) => (amount - used).clamp(0, price),
            PromoEffect::Unlock(_) => 0,
        };
        let listed = old.iter().map(|it| it.price.amount + it.discount.amount).sum::<i64>();
        let got = old.iter().map(share).sum::<i64>();
        let was_edited = stored.is_none() && (off(listed) - got).abs() > old.len() as i64;
        let cap =
            if was_edited { (i128::from(full) * i128::from(got) / i128::from(listed.max(1))) as i64 } else { full };
        set_total(new, full - off(full).min(cap));
    }

    pub(super) fn reissue_invoice(&mut self, id: OrderId) {
        let issued: Vec<TaxReceipt> = self.receipts_of(id).into_iter().cloned().collect();
        let all = || issued.iter().flat_map(|it| &it.lines);
        let mut lines = Vec::new();
        for (rate, gross) in self.gross_by_rate(id).into_iter().filter(|it| it.1 > 0) {
            let net = |key: &(Option<LineId>, &String)| {
                all()
                    .filter(|it| it.rate == rate && (it.line_id, &it.type_name) == *key)
                    .map(|it| it.gross)
                    .sum::<i64>()
            };
            let tickets: BTreeSet<_> = all().map(|it| (it.line_id, &it.type_name)).filter(|key| net(key) > 0).collect();
            let shares = split(gross, &tickets.iter().map(net).collect::<Vec<_>>());
            lines.extend(tickets.iter().zip(shares).map(|(it, gross)| ReceiptLine {
                line_id: it.0,
                type_name: it.1.clone(),
                gross,
                rate,
            }));
        }
        let mut corrects = Vec::new();
        let mut left = BTreeSet::from_iter(lines.iter().map(|it| (it.line_id, it.rate)));
        for sale in issued.iter().rev().filter(|it| it.kind == ReceiptKind::Sale) {
            if sale.lines.iter().filter(|it| left.remove(&(it.line_id, it.rate))).count() > 0 {
                corrects.insert(0, sale.number.clone());
            }
        }
        for (kind, sign) in [(ReceiptKind::CreditNote, -1), (ReceiptKind::Sale, 1)] {
            if lines.is_empty() {
                break;
            }
            self.append_receipt(
                id,
                kind,
                lines.iter().map(|it| ReceiptLine { gross: sign * it.gross, ..it.clone() }).collect(),
                corrects.clone(),
            );
        }
    }

    pub(super) fn tell_recipients(&mut self, order: &OrderView, event: impl Fn(u32) -> Event) {
        let transfers: Vec<u32> =
            self.live_line_ids(order).into_iter().flat_map(|it| self.recipients(order.order, it)).collect();
        transfers.into_iter().for_each(|transfer| self.emit_for(order.showtime, event(transfer)));
    }
}
