//! The prices of order lines. An order has its own line prices once it has a ticket type, a promo code, a receipt or an
//! exchange. Until then, its lines cost the list prices of its hold.

use super::{StoredLine, StoredLines};
use crate::shard::Shard;
use crate::shard::attributes::PromoRule;
use crate::shard::holds::apply_place_changes;
use crate::{
    CounterRefusal, LineId, LineState, Money, OrderId, OrderState, OrderView, PassHolder, Places, Quote, QuotedLine,
    Refusal, TicketTypeId,
};
use serde::{Deserialize, Serialize};

/// What a line was sold for, in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LinePrice {
    pub(crate) ticket_type: TicketTypeId,
    /// The price after the discount.
    pub(crate) price: i64,
    pub(crate) discount: i64,
    /// Whether the price was refunded while the pass stayed valid.
    pub(crate) is_refunded: bool,
}

impl From<&QuotedLine> for LinePrice {
    fn from(line: &QuotedLine) -> Self {
        Self { ticket_type: line.ticket_type, price: line.price, discount: line.discount, is_refunded: false }
    }
}

/// An order's promo code.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct PromoUse {
    pub(crate) code: String,
    /// Whether the order counts among the code's uses.
    pub(crate) is_counted: bool,
}

impl StoredLines {
    /// Whether the lines have their own prices. Either all do, or none.
    pub(super) fn is_priced(&self) -> bool {
        self.lines.first().is_some_and(|line| line.price.is_some())
    }
}

impl Shard {
    fn priced_lines(&self, id: OrderId) -> Option<&StoredLines> {
        self.passes.lines.get(id.counter()).filter(|all| all.is_priced())
    }

    pub(crate) fn has_line_prices(&self, id: OrderId) -> bool {
        self.priced_lines(id).is_some()
    }

    pub(super) fn line_price(&self, order: &OrderView, all: &StoredLines, line: &StoredLine) -> LinePrice {
        line.price.unwrap_or_else(|| {
            let showtime = &self.showtimes[&order.showtime];
            let price = showtime.prices_of(order.hold)[usize::from(showtime.category_of(line.id).0)].amount;
            let is_refunded = self.line_state(order, all, line) == LineState::RefundedButKept;
            LinePrice { price, is_refunded, ..LinePrice::default() }
        })
    }

    /// The lines that are not void, with their prices.
    pub(crate) fn line_prices(&self, order: &OrderView) -> Vec<(LineId, LinePrice)> {
        let all = self.lines_of(order);
        all.lines.iter().filter(|it| !it.is_void).map(|it| (it.id, self.line_price(order, &all, it))).collect()
    }

    /// The stored prices of all lines that no exchange has replaced, including refunded ones.
    pub(crate) fn unexchanged_prices(&self, id: OrderId) -> impl Iterator<Item = (LineId, LinePrice)> {
        let lines = self.priced_lines(id).into_iter().flat_map(|all| &all.lines);
        lines.filter(|it| !it.is_exchanged).filter_map(|it| Some((it.id, it.price?)))
    }

    /// The price of all places that an order has. The sum saturates, so that an audit detects corrupt rows.
    pub(crate) fn price_of_order(&self, order: &OrderView) -> Money {
        let Some(all) = self.priced_lines(order.order) else {
            return self.showtimes[&order.showtime].price_of(order.hold, &order.places);
        };
        let prices = all.lines.iter().filter(|line| !line.is_void).filter_map(|line| line.price);
        Money { amount: prices.fold(0, |sum, it| sum.saturating_add(it.price)), ..order.total }
    }

    /// Gives an order's lines their own prices, unless they have them.
    pub(crate) fn store_line_prices(&mut self, id: OrderId) {
        if self.has_line_prices(id) {
            return;
        }
        let order = self.order(id).expect("the caller found the order");
        let all = self.lines_of(order);
        let prices: Vec<LinePrice> = all.lines.iter().map(|line| self.line_price(order, &all, line)).collect();
        self.lines_mut(id).lines.iter_mut().zip(prices).for_each(|(line, price)| line.price = Some(price));
    }

    /// Stores the lines of an order that was just placed, and counts the use of its promo code.
    pub(crate) fn store_quote(&mut self, id: OrderId, quote: &Quote) {
        let all = self.lines_mut(id);
        all.lines.iter_mut().zip(&quote.lines).for_each(|(line, quoted)| line.price = Some(quoted.into()));
        let used = if quote.uses_promo { quote.promo.as_ref() } else { None };
        all.promo = used.map(|promo| PromoUse { code: promo.code.clone(), is_counted: false });
        self.count_promo_use(id, true);
        self.pricing.changed_orders.push(id.counter());
        if let Some(promo) = used
            && self.state.rules().reprices_exchanges
        {
            let limits = self.promo_limits(self.order(id).expect("the order was just placed").showtime, &promo.code);
            self.attributes_mut(id).promo_rule = Some(PromoRule { effect: promo.effect, limits });
        }
    }

    pub(crate) fn promo_use(&self, id: OrderId) -> Option<&PromoUse> {
        self.passes.lines.get(id.counter())?.promo.as_ref()
    }

    pub(crate) fn mark_promo_use(&mut self, id: OrderId, is_counted: bool) {
        self.lines_mut(id).promo.iter_mut().for_each(|it| it.is_counted = is_counted);
    }

    pub(crate) fn promo_uses(&self) -> impl Iterator<Item = (&OrderView, &PromoUse)> {
        self.passes.lines.iter().filter_map(|(counter, all)| Some((self.orders.get(counter)?, all.promo.as_ref()?)))
    }

    /// The lines that a refund of `places` covers, if the order has line prices. `exact` names them.
    pub(crate) fn lines_to_refund(
        &self,
        id: OrderId,
        places: &Places,
        exact: Option<&[LineId]>,
    ) -> Option<Vec<(LineId, LinePrice)>> {
        let all = self.priced_lines(id)?;
        let line_ids = self.choose_lines(self.order(id).ok()?, all, places, exact);
        Some(line_ids.into_iter().filter_map(|it| Some((it, all.line(it)?.price?))).collect())
    }

    pub(crate) fn mark_refunded_but_kept(&mut self, id: OrderId, line_ids: &[LineId]) {
        let all = self.lines_mut(id);
        line_ids
            .iter()
            .for_each(|&line_id| all.line_mut(line_id).price.iter_mut().for_each(|it| it.is_refunded = true));
    }

    /// Whether an exchange has changed the order's lines, so that they need not add up to its total.
    pub(crate) fn has_exchanged_lines(&self, id: OrderId) -> bool {
        self.priced_lines(id).is_some_and(|all| all.lines.iter().any(|line| line.exchanges > 0))
    }

    /// The number of an order's lines, including void ones.
    pub(crate) fn line_count(&self, order: &OrderView) -> usize {
        self.lines_of(order).lines.len()
    }

    /// Checks that the buyer still has these passes, unused.
    pub(crate) fn check_unused(&self, order: &OrderView, line_ids: &[LineId]) -> Result<(), Refusal> {
        let all = self.lines_of(order);
        for &line_id in line_ids {
            self.check_disposable(order, &all, line_id, PassHolder::Buyer)?;
            self.check_no_conflict(order, line_id)?;
        }
        Ok(())
    }

    /// Checks that a completed order can exchange the lines `old` for the places `new`. Returns the old lines' prices.
    pub(crate) fn check_exchange(
        &self,
        order: &OrderView,
        old: &[LineId],
        new: &Places,
    ) -> Result<Vec<(LineId, LinePrice)>, Refusal> {
        debug_assert_eq!(order.state, OrderState::Completed);
        self.check_unused(order, old)?;
        let mut prices = self.line_prices(order);
        prices.retain(|(line_id, _)| old.contains(line_id));
        if prices.iter().any(|(_, price)| price.is_refunded) {
            return Err(CounterRefusal::TicketRefunded.into());
        }
        let all = self.lines_of(order);
        if new.seats.iter().filter_map(|&seat| all.line(LineId::seat(seat))).any(|line| !line.is_exchanged) {
            return Err(CounterRefusal::SeatRefundedBefore.into());
        }
        Ok(prices)
    }

    /// Adds the new lines of an exchange, and marks the lines `old`, which the caller then voids. Returns the new lines'
    /// ids. A seat that returns to the order gets the next generation, so that its earlier code stays invalid.
    pub(crate) fn add_exchanged_lines(&mut self, id: OrderId, old: &[LineId], new: &[QuotedLine]) -> Vec<LineId> {
        self.store_line_prices(id);
        let all = self.lines_mut(id);
        let mut added = Vec::new();
        let mut returned = Vec::new();
        for &line_id in old {
            let line = all.line_mut(line_id);
            line.is_exchanged = true;
            line.exchanges += 1;
        }
        for quoted in new {
            let line_id = quoted.line_id.as_standing().map_or(quoted.line_id, |(area, _)| {
                let is_there = |line: &&StoredLine| line.id.as_standing().is_some_and(|it| it.0 == area);
                LineId::standing(area, all.lines.iter().filter(is_there).count() as u16)
            });
            match all.lines.binary_search_by_key(&line_id, |line| line.id) {
                Ok(_) => returned.push(line_id),
                Err(index) => all.lines.insert(index, StoredLine::new(line_id, false)),
            }
            let line = all.line_mut(line_id);
            line.is_void = false;
            line.is_exchanged = false;
            line.price = Some(quoted.into());
            added.push(line_id);
        }
        if !returned.is_empty() {
            let before = self.refunded.remove(id.counter()).unwrap_or_default();
            let after = apply_place_changes(&before, &Places::default(), &returned.into_iter().collect());
            self.refunded.insert(id.counter(), after);
        }
        added
    }
}
