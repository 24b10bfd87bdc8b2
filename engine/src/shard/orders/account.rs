//! `AmendOrder`, and what an order owes.
//!
//! A shortfall stays part of the order's `captured`, which therefore never falls below `refunded`. A payment that
//! settles it replaces it there.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::attributes::{DatedAmount, RefundRecord};
use crate::{
    AmendOrder, LineId, Money, OrderAccount, OrderAmendment, OrderId, OrderState, OrderView, OrganisationId, Outcome,
    PricingRefusal, Refusal, ReverseEntry, ShowtimeId, TransactionKind, WriteOff,
};
use serde::{Deserialize, Serialize};

const SHORTFALLS_LISTED_MAX: usize = 1_000;
const REFUNDS_RECORDED_MAX: usize = 100;

/// Money that was paid back before the bank recalled it, in minor units.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
pub(crate) struct Shortfall {
    pub(crate) open: i64,
    pub(crate) written_off: i64,
}

impl Shard {
    pub(crate) fn amend_order(&mut self, args: &AmendOrder, events: &mut Events) -> Result<Outcome, Refusal> {
        let order = args.order;
        match args.amendment {
            OrderAmendment::Recall(id, ref memo, pay_by) => {
                self.reverse_or_recall(&ReverseEntry { order, id, memo: memo.clone(), pay_by }, true, events)
            }
            OrderAmendment::PayAtCounter(clerk, payment, tender, amount) => {
                self.pay_at_counter(order, clerk, (payment, tender, amount), events)
            }
            OrderAmendment::Exchange(ref exchange, limit) => self.exchange_within_limit(exchange, limit, events),
            OrderAmendment::ExchangeWithReductionLimit(ref exchange, limit, reduced_max) => {
                self.check_reduction_limit(exchange, reduced_max)?;
                self.exchange_within_limit(exchange, limit, events)
            }
            OrderAmendment::RenewLinkAndCodes => self.reissue_tickets(order, events),
            OrderAmendment::WriteOff(expected) => self.write_off(order, expected),
            OrderAmendment::BillingAddress(ref billing, ref fields) => {
                self.set_invoice_address(order, billing, Some(fields))
            }
        }
    }

    fn write_off(&mut self, id: OrderId, expected: Money) -> Result<Outcome, Refusal> {
        let order = self.order(id)?;
        let Shortfall { open, written_off } = self.shortfall(id);
        if open == 0 {
            return Err(Refusal::out_of_bounds("amount", "the order has no shortfall"));
        }
        let actual = Money { amount: open, ..order.total };
        if expected != actual {
            return Err(PricingRefusal::AmountChanged(actual).into());
        }

        self.shortfalls.insert([id.counter()], Shortfall { open: 0, written_off: written_off + open });
        if self.state.rules().dates_write_offs {
            let at = self.state.now;
            self.attributes_mut(id).write_offs.push(DatedAmount { at, amount: open });
        }
        Ok(self.ordered(id))
    }

    /// An order's write-offs, oldest first. Those without a stored time count as one, at the order's first recall.
    pub(crate) fn write_offs(&self, order: &OrderView) -> Vec<WriteOff> {
        let total = self.shortfall(order.order).written_off;
        if total == 0 {
            return Vec::new();
        }
        let mut all = self.attributes_of(order.order).map(|it| it.write_offs.clone()).unwrap_or_default();
        let undated = all.iter().fold(total, |left, it| left.saturating_sub(it.amount));
        if undated > 0 {
            let transactions = self.transactions.of(order.order).into_iter().flat_map(|it| &it.transactions);
            let recalls = transactions.filter(|it| it.kind == TransactionKind::Payment).filter_map(|it| it.returned_at);
            all.insert(0, DatedAmount { at: recalls.min().unwrap_or(order.placed_at), amount: undated });
        }
        all.into_iter().map(|DatedAmount { at, amount }| WriteOff { order: order.order, at, amount }).collect()
    }

    /// Shortfalls are rare, so this reads all of the group's.
    pub(crate) fn write_offs_of_showtime(&self, id: ShowtimeId) -> Vec<WriteOff> {
        let written_off = self.shortfalls.iter().filter(|(_, it)| it.written_off > 0);
        let orders = written_off.filter_map(|(&[counter], _)| self.orders.get(counter));
        orders.filter(|order| order.showtime == id).flat_map(|order| self.write_offs(order)).collect()
    }

    pub(crate) fn shortfall(&self, id: OrderId) -> Shortfall {
        self.shortfalls.get(&[id.counter()]).copied().unwrap_or_default()
    }

    pub(crate) fn outstanding(&self, order: &OrderView) -> Money {
        let unpaid =
            if order.state == OrderState::PendingPayment { order.total.amount - order.refund_due.amount } else { 0 };
        Money { amount: unpaid.max(0) + self.shortfall(order.order).open, ..order.total }
    }

    /// Settles the shortfall with money that has just become due for refund. Returns the part that stays due.
    pub(crate) fn offset_shortfall(&mut self, id: OrderId, due: Money) -> Money {
        let offset = self.shortfall(id).open.min(due.amount);
        if offset <= 0 || self.order_mut(id).total.currency != due.currency {
            return due;
        }
        self.shortfalls.get_or_default([id.counter()]).open -= offset;
        self.undo_capture(id, Money { amount: offset, ..due });
        Money { amount: due.amount - offset, ..due }
    }

    /// Records which lines a refund has taken back. A cancellation's single refund of everything needs no record.
    pub(crate) fn record_refunded_lines(&mut self, id: OrderId, amount: i64, lines: Vec<LineId>) {
        let count = self.attributes_of(id).map_or(0, |it| it.refunds.len());
        let is_partial = count > 0 || self.order(id).is_ok_and(|it| it.state == OrderState::Completed);
        if self.state.rules().keeps_order_accounts && is_partial && count < REFUNDS_RECORDED_MAX {
            self.attributes_mut(id).refunds.push(RefundRecord { amount, lines });
        }
    }

    /// Below level 6, an order keeps its marketing consent when it is given to somebody else.
    fn had_another_address(&self, order: &OrderView) -> bool {
        self.order_notes(order.order).iter().any(|note| {
            matches!(&note.change, crate::OrderChanged::Readdressed { from } if !from.eq_ignore_ascii_case(&order.email))
        })
    }

    pub(crate) fn order_account(&self, id: OrderId) -> Option<OrderAccount> {
        let order = self.order(id).ok()?;
        let shortfall = self.shortfall(id);
        let [shortfall, written_off] =
            [shortfall.open, shortfall.written_off].map(|amount| Money { amount, ..order.total });
        let attributes = self.attributes_of(id);
        let given_away = attributes.map(|it| it.given_away.clone()).unwrap_or_default();
        let refunds = attributes.iter().flat_map(|it| &it.refunds).map(|it| (it.amount, it.lines.clone())).collect();
        let mut consent = attributes.and_then(|it| it.consent.as_ref());
        if consent.is_some() && self.had_another_address(order) {
            consent = None;
        }
        Some(OrderAccount {
            consent: consent.map(|it| (it.given_at, it.text.clone())),
            cancelled_places: self.attributes_of(id).and_then(|it| it.cancelled_places.clone()),
            order: id,
            outstanding: self.outstanding(order),
            shortfall,
            written_off,
            given_away,
            refunds,
            returned: self.attributes_of(id).map_or(0, |it| it.returned),
            retained: self.attributes_of(id).map(|it| it.retained.clone()).unwrap_or_default(),
        })
    }

    pub(crate) fn shortfalls_of(&self, organisation: OrganisationId) -> Vec<OrderAccount> {
        let settled = self.shortfalls.iter().filter(|(_, it)| it.open == 0 && it.written_off > 0);
        let orders = self
            .shortfalls
            .iter()
            .filter(|(_, it)| it.open > 0)
            .chain(settled)
            .filter_map(|(key, _)| self.orders.get(key[0]));
        let own = orders.filter(|order| self.showtimes.is_of_organisation(order.showtime, organisation));
        own.filter_map(|order| self.order_account(order.order)).take(SHORTFALLS_LISTED_MAX).collect()
    }
}
