//! Prices a selection of ticket types and a promo code. Queries and commands share this code, so they always agree.

use crate::protocol::validation::check_text;
use crate::shard::Shard;
use crate::shard::holds::Hold;
use crate::shard::showtime::Showtime;
use crate::{
    HoldId, LineId, Money, PricingRefusal, PromoEffect, PromoLimits, Quote, QuoteRequest, QuotedLine, Refusal,
    SEAT_WHEELCHAIR, SEATS_PER_HOLD_MAX, TicketAudience, TicketSelection, TicketType, TicketTypeId, allocate,
};
use std::collections::BTreeSet;

/// Whose rules apply to a selection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PricedFor {
    Buyer,
    /// Staff judge who is entitled to a type, so audiences and limits do not apply.
    Counter,
}

/// Checks the bounds that do not depend on the hold.
pub(crate) fn check_selection(types: &[(LineId, TicketTypeId)], promo_code: Option<&str>) -> Result<(), Refusal> {
    if types.len() > SEATS_PER_HOLD_MAX as usize {
        return Err(Refusal::out_of_bounds("tickets", format!("{} are more than {SEATS_PER_HOLD_MAX}", types.len())));
    }
    if types.iter().map(|it| it.0).collect::<BTreeSet<_>>().len() != types.len() {
        return Err(Refusal::out_of_bounds("tickets", "a place is named twice"));
    }
    promo_code.into_iter().try_for_each(|code| check_text("promoCode", code, 1, 100))
}

/// Replaces a quote's discount, and spreads it over the lines by their undiscounted prices. A negative discount raises
/// the prices instead. The discount must not exceed the undiscounted total.
pub(crate) fn set_discount(quote: &mut Quote, discount: i64) {
    let listed: Vec<i64> = quote.lines.iter().map(|line| line.price + line.discount).collect();
    let shares = allocate(discount.abs(), &listed);
    for ((line, listed), share) in quote.lines.iter_mut().zip(&listed).zip(shares) {
        if discount < 0 {
            line.price = listed + share;
            line.discount = 0;
        } else {
            line.price = listed - share;
            line.discount = share;
        }
    }
    quote.total.amount = listed.iter().sum::<i64>() - discount;
    quote.discount.amount = discount.max(0);
}

/// Discounts the tickets that a promo code applies to. The quote must have no discount yet.
pub(crate) fn apply_promo(quote: &mut Quote, effect: PromoEffect, limits: &PromoLimits) {
    let mut lines: Vec<_> =
        quote.lines.iter_mut().filter(|it| !limits.excluded_types.contains(&it.ticket_type)).collect();
    if let Some(max) = limits.tickets_max {
        lines.sort_by_key(|it| -it.price);
        lines.truncate(max as usize);
    }
    let listed: Vec<i64> = lines.iter().map(|it| it.price).collect();
    let discount = effect.discount_on(listed.iter().sum());
    for (line, share) in lines.into_iter().zip(allocate(discount, &listed)) {
        line.price -= share;
        line.discount = share;
    }
    quote.total.amount -= discount;
    quote.discount.amount = discount;
}

impl Shard {
    pub(crate) fn answer_quote(&self, request: &QuoteRequest) -> Result<Quote, Refusal> {
        check_selection(&request.selection.types, request.selection.promo_code.as_deref())?;
        let hold = self.hold_of(request.hold, request.user)?;
        self.showtime(hold.showtime)?.require_not_cancelled()?;
        if hold.order.is_some() {
            return Err(Refusal::HoldHasOrder);
        }
        let priced_for = if request.user.is_counter_customer() { PricedFor::Counter } else { PricedFor::Buyer };
        let quote = self.quote(request.hold, hold, &request.selection, priced_for)?;
        self.check_type_limits(hold.showtime, &quote, &[])?;
        Ok(quote)
    }

    /// Prices a selection that has passed [`check_selection`].
    pub(crate) fn quote(
        &self,
        id: HoldId,
        hold: &Hold,
        selection: &TicketSelection,
        priced_for: PricedFor,
    ) -> Result<Quote, PricingRefusal> {
        let showtime = &self.showtimes[&hold.showtime];
        let types = self.pricing.types_of(hold.showtime);
        let line_ids = hold.places.line_ids();
        if let Some(&(line_id, _)) = selection.types.iter().find(|it| line_ids.binary_search(&it.0).is_err()) {
            return Err(PricingRefusal::PlaceNotHeld(line_id));
        }
        let promo =
            selection.promo_code.as_deref().map(|code| self.usable_promo_code(hold.showtime, code)).transpose()?;
        let effect = promo.map(|promo| promo.effect);
        let chosen = self.add_tiers(id, hold, &selection.types);
        let price_line = |&line_id: &LineId| {
            let category = showtime.category_of(line_id);
            let ticket_type = chosen.get(&line_id).copied().unwrap_or_default();
            let is_allowed = |it: &&TicketType| match it.audience {
                _ if it.is_retired => false,
                _ if priced_for == PricedFor::Counter => true,
                TicketAudience::Anybody | TicketAudience::Companion => true,
                TicketAudience::PromoCode => effect == Some(PromoEffect::Unlock(ticket_type)),
                TicketAudience::Counter => false,
            };
            let price = match ticket_type {
                TicketTypeId::FULL_PRICE => Some(showtime.prices_of(id)[usize::from(category.0)].amount),
                _ => ticket_type.find_in(types).filter(is_allowed).and_then(|it| it.prices[usize::from(category.0)]),
            };
            let price = price.ok_or(PricingRefusal::TypeNotAvailable(ticket_type))?;
            Ok(QuotedLine { line_id, category, ticket_type, price, discount: 0 })
        };
        let lines: Vec<QuotedLine> = line_ids.iter().map(price_line).collect::<Result<_, PricingRefusal>>()?;
        if priced_for == PricedFor::Buyer {
            check_limits(showtime, types, &lines)?;
        }

        let total = Money { amount: lines.iter().map(|line| line.price).sum(), ..hold.total };
        let mut quote =
            Quote { lines, total, discount: Money::zero(total.currency), promo: promo.cloned(), uses_promo: false };
        if let Some(promo) = promo {
            let limits = self.promo_limits(hold.showtime, &promo.code);
            let unlocked = quote.lines.iter().filter(|it| promo.effect == PromoEffect::Unlock(it.ticket_type)).count();
            if let (PromoEffect::Unlock(ticket_type), Some(max)) = (promo.effect, limits.tickets_max)
                && unlocked > max as usize
            {
                return Err(PricingRefusal::TypeLimit { ticket_type, max });
            }
            apply_promo(&mut quote, promo.effect, &limits);
            quote.uses_promo = quote.discount.amount > 0 || unlocked > 0;
        }
        Ok(quote)
    }
}

/// Checks each type's limit per order, and that every companion has a wheelchair space.
fn check_limits(showtime: &Showtime, types: &[TicketType], lines: &[QuotedLine]) -> Result<(), PricingRefusal> {
    for (it, ticket_type) in types.iter().zip((1..).map(TicketTypeId)) {
        let count = lines.iter().filter(|line| line.ticket_type == ticket_type).count();
        if let Some(max) = it.per_order_max.filter(|&max| count > max as usize) {
            return Err(PricingRefusal::TypeLimit { ticket_type, max });
        }
    }
    let is_wheelchair = |line: &&QuotedLine| {
        line.line_id.as_seat().is_some_and(|seat| showtime.seats.flags(seat) & SEAT_WHEELCHAIR != 0)
    };
    let is_companion =
        |line: &&QuotedLine| line.ticket_type.find_in(types).is_some_and(|it| it.audience == TicketAudience::Companion);
    let mut companions = lines.iter().filter(is_companion);
    if companions.clone().count() > lines.iter().filter(is_wheelchair).count()
        || companions.any(|it| is_wheelchair(&it))
    {
        return Err(PricingRefusal::CompanionNeedsWheelchairSpace);
    }
    Ok(())
}
