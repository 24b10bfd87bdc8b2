//! The prices of an order's places. Ticket types, promo codes and exchanges give an order's lines their own prices.

use super::orders::OrderWithShowtime;
use super::service::Context;
use crate::common::error::ServiceError;
use futures::future::BoxFuture;
use std::collections::BTreeMap;
use vestibule_cluster::Consistency;
use vestibule_engine::{LineId, LineState, OrderId, OrderLine, OrderLines, Places, TicketType, order_part};

impl Context {
    /// The lines of those orders whose prices may differ from their holds' list prices. Afterwards, the list prices of
    /// all others are cached. An order at the full price needs no query. Access must already have been checked.
    pub(crate) fn get_priced_lines<'a>(
        &'a self,
        orders: &'a [OrderWithShowtime],
    ) -> BoxFuture<'a, Result<BTreeMap<OrderId, OrderLines>, ServiceError>> {
        Box::pin(async move {
            let mut uncertain = Vec::new();
            for loaded in orders {
                if !has_list_prices(loaded).await {
                    uncertain.push(loaded.order.order);
                }
            }
            let found = self.read_priced_lines(uncertain).await?;
            for OrderWithShowtime { order, showtime, .. } in orders {
                if !found.contains_key(&order.order) {
                    showtime.ensure_prices(order.hold, &order.places, order.total).await;
                }
            }
            Ok(found)
        })
    }

    /// Like [`get_priced_lines`](Self::get_priced_lines), for one order.
    pub(crate) async fn priced_lines_of(&self, loaded: &OrderWithShowtime) -> Result<Option<OrderLines>, ServiceError> {
        Ok(self.get_priced_lines(std::slice::from_ref(loaded)).await?.remove(&loaded.order.order))
    }

    /// Like [`Self::get_priced_lines`], but also for orders whose ticket types cost as much as the full price.
    pub(crate) async fn read_priced_lines(
        &self,
        ids: Vec<OrderId>,
    ) -> Result<BTreeMap<OrderId, OrderLines>, ServiceError> {
        let found = self.cluster.orders(ids, order_part::PricedLines, Consistency::Linearizable).await?;
        Ok(found.into_iter().filter_map(|(id, lines)| Some((id, *lines?))).collect())
    }
}

impl OrderWithShowtime {
    /// Like [`Context::priced_lines_of`], given the order's [`PricedLines`](order_part::PricedLines).
    pub(crate) async fn resolve_prices(&self, priced: Option<Box<OrderLines>>) -> Option<OrderLines> {
        if let Some(lines) = priced
            && !has_list_prices(self).await
        {
            return Some(*lines);
        }
        self.showtime.ensure_prices(self.order.hold, &self.order.places, self.order.total).await;
        None
    }
}

/// Whether each place is known to cost its list price. A matching total is not enough if money has moved since the
/// sale, or if a dearer ticket type can make up for a cheaper one.
async fn has_list_prices(OrderWithShowtime { order, showtime, .. }: &OrderWithShowtime) -> bool {
    let has_moved = order.captured.amount > order.total.amount || order.refund_due.amount + order.refunded.amount > 0;
    if has_moved || showtime.list_price_of(order.hold, &order.places) != order.total.amount {
        return false;
    }
    if order.places.line_ids().len() == 1 {
        return true;
    }
    let Ok(options) = showtime.pricing_options().await else { return false };
    let terms = showtime.terms();
    let listed = terms.prices_of(order.hold);
    let is_dearer = |it: &TicketType| it.prices.iter().zip(listed).any(|(own, full)| *own > Some(full.amount));
    !options.types.iter().any(is_dearer)
}

/// The lines of the places that an order has. A replayed response can name places whose lines are void by now.
pub(crate) fn current_lines<'a>(places: &Places, all: &'a OrderLines) -> Vec<&'a OrderLine> {
    let seats = places.seats.iter().filter_map(|&seat| all.lines.iter().find(|it| it.line_id == LineId::seat(seat)));
    let mut lines: Vec<&OrderLine> = seats.collect();
    for &(area, quantity) in &places.areas {
        let mut standing: Vec<&OrderLine> =
            all.lines.iter().filter(|it| it.line_id.as_standing().is_some_and(|(other, _)| other == area)).collect();
        standing.sort_by_key(|line| line.state == LineState::Void);
        lines.extend(standing.into_iter().take(quantity as usize));
    }
    lines
}
