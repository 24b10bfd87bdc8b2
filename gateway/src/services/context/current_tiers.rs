//! Gives the places of a hold that have no chosen ticket type the current tier.
//!
//! The engine prices such a place at the full price, so a command must name the tier. The tier can sell out before the
//! command arrives, and a retry can find other prices than the first attempt, or no hold.

use super::service::Context;
use super::user_orders::list_orders_of_user;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_hold};
use crate::common::idempotency::IdempotencyKey;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    HoldAnswer, HoldId, HoldView, LineId, Money, OrderId, PricingRefusal, Refusal, ShardAnswer, ShardQuery,
    TicketTypeId,
};

/// An attempt fails only if other buyers have used up a tier in the meantime.
const ATTEMPTS_MAX: u32 = 8;

/// One attempt to price or sell a hold.
pub(crate) struct TieredAttempt {
    /// The chosen types, followed by the tiers.
    pub(crate) types: Vec<(LineId, TicketTypeId)>,
    /// The sum of the places without a chosen type, if any of them has a tier.
    pub(crate) open_total: Option<Money>,
    pub(crate) key: IdempotencyKey,
}

/// The result of [`sell_at_current_tiers`].
pub(crate) enum TieredSale<T> {
    Sent(T),
    /// The request is a retry, and its hold has been ordered or has ended. The caller must look up what became of it.
    Repeated,
}

/// Calls `quote` with the `chosen` types and the current tiers. Access to the hold must already have been checked.
pub(crate) async fn quote_at_current_tiers<T, F: Future<Output = Result<T, ServiceError>>>(
    ctx: &Context,
    showtime: &Arc<Showtime>,
    hold: HoldId,
    chosen: &[(LineId, TicketTypeId)],
    quote: impl Fn(Vec<(LineId, TicketTypeId)>) -> F,
) -> Result<T, ServiceError> {
    let key = IdempotencyKey::new(None);
    match sell_at_current_tiers(ctx, showtime, hold, chosen, &key, |attempt| quote(attempt.types)).await? {
        TieredSale::Sent(quote) => Ok(quote),
        TieredSale::Repeated => Err(ServiceError::HoldGone),
    }
}

/// Calls `send` with the `chosen` types and the current tiers, and again if a tier has run out meanwhile. The
/// attempts have different keys, but a hold can be sold only once.
pub(crate) async fn sell_at_current_tiers<T, F: Future<Output = Result<T, ServiceError>>>(
    ctx: &Context,
    showtime: &Arc<Showtime>,
    hold: HoldId,
    chosen: &[(LineId, TicketTypeId)],
    key: &IdempotencyKey,
    send: impl Fn(TieredAttempt) -> F,
) -> Result<TieredSale<T>, ServiceError> {
    let as_chosen = || TieredAttempt { types: chosen.to_vec(), open_total: None, key: key.clone() };
    if showtime.status().await?.sale.prices.tiers.is_empty() {
        return send(as_chosen()).await.map(TieredSale::Sent);
    }
    let mut number = 1;
    loop {
        let live = find_live_hold(ctx, hold).await?;
        let Some(live) = live.filter(|it| it.order.is_none() && it.showtime == showtime.id()) else {
            // The first attempt had the request's own key, so the engine recognises a retry.
            return match send(as_chosen()).await {
                Err(ServiceError::Refused { refusal: Refusal::RequestIdReused, .. }) => Ok(TieredSale::Repeated),
                result => result.map(TieredSale::Sent),
            };
        };
        let mut attempt = as_chosen();
        add_tiers(&mut attempt, showtime, &live).await?;
        if number > 1 {
            attempt.key = key.step(&format!("{hold} attempt {number}"));
        }
        let tiers: Vec<TicketTypeId> = attempt.types[chosen.len()..].iter().map(|(_, tier)| *tier).collect();
        match send(attempt).await {
            Err(error) if number < ATTEMPTS_MAX && is_outdated(&error, &tiers) => number += 1,
            result => return result.map(TieredSale::Sent),
        }
    }
}

/// The order that was made of a hold. Fails with `HoldGone` if there is none.
pub(crate) async fn find_order_of_hold(ctx: &Context, hold: HoldId) -> Result<OrderId, ServiceError> {
    if let Some(order) = find_live_hold(ctx, hold).await?.and_then(|it| it.order) {
        return Ok(order);
    }
    let holder = ctx.cluster.holder(hold).await?.ok_or(ServiceError::HoldGone)?;
    let orders = list_orders_of_user(ctx, hold.group(), holder.user).await?;
    orders.iter().find(|it| it.hold == hold).map(|it| it.order).ok_or(ServiceError::HoldGone)
}

/// Fails with `HoldGone` unless these lines of an order have been exchanged.
pub(crate) async fn require_exchanged(ctx: &Context, order: OrderId, line_ids: &[LineId]) -> Result<(), ServiceError> {
    let lines = ctx.cluster.order_lines(order).await?.map(|it| it.lines).unwrap_or_default();
    let is_exchanged = |id: &LineId| lines.iter().any(|line| line.spot == *id && line.is_exchanged);
    if line_ids.iter().all(is_exchanged) { Ok(()) } else { Err(ServiceError::HoldGone) }
}

async fn find_live_hold(ctx: &Context, id: HoldId) -> Result<Option<Box<HoldView>>, ServiceError> {
    ctx.cache.check_group(id.group(), no_such_hold).await?;
    match ctx.cluster.ask_shard(id.group(), &ShardQuery::Hold(id), Consistency::Linearizable).await?.0 {
        ShardAnswer::Hold(HoldAnswer::Live(hold)) => Ok(Some(hold)),
        ShardAnswer::Hold(_) => Ok(None),
        _ => Err(ServiceError::internal("unexpected response to the hold query")),
    }
}

async fn add_tiers(attempt: &mut TieredAttempt, showtime: &Arc<Showtime>, hold: &HoldView) -> Result<(), ServiceError> {
    showtime.ensure_prices(hold.hold, &hold.places, hold.total).await;
    let prices = showtime.prices_now().await?;
    let open = showtime.price_places(&prices, &hold.places, Some(hold.hold), &attempt.types);
    for (line_id, price) in open.iter().filter(|(_, price)| price.ticket_type != TicketTypeId::FULL_PRICE) {
        attempt.types.push((*line_id, price.ticket_type));
    }
    if open.iter().any(|(_, price)| price.ticket_type != TicketTypeId::FULL_PRICE) {
        let amount = open.iter().map(|(_, price)| price.price.amount).sum();
        attempt.open_total = Some(Money { amount, ..hold.total });
    }
    Ok(())
}

/// Whether one of these tiers has run out, or an earlier attempt with this key had other tiers.
fn is_outdated(error: &ServiceError, tiers: &[TicketTypeId]) -> bool {
    let ServiceError::Refused { refusal, .. } = error else { return false };
    match refusal {
        Refusal::Pricing(PricingRefusal::TypeNotAvailable(id) | PricingRefusal::TypeLimit { ticket_type: id, .. }) => {
            tiers.contains(id)
        }
        Refusal::RequestIdReused => true,
        _ => false,
    }
}
