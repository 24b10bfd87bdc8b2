//! The checkout's choice of ticket types and promo code. The choice is kept in the buyer's cookie, and is priced each
//! time that the page is shown.

use crate::cache::Showtime;
use crate::http::problem::Problem;
use crate::pages::shared::sale_schedule::open_tiers;
use crate::pages::shared::view_models::{line_item, line_sort_key, money, priced_items};
use crate::pages::shared::visit::Visit;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;
use vestibule_engine::{
    HoldView, LineId, Money, PromoEffect, Quote, QuotedLine, SEAT_COMPANION, SEAT_WHEELCHAIR, ShowtimeOptions,
    TicketAudience, TicketSelection, TicketType, TicketTypeId, Timestamp,
};
use vestibule_web::views::{PRICING_REFUSALS, PlaceChoice, TicketChoices, TypeOption};

/// How long a page waits to find out whether it should mention reduced prices.
const MENTION_TIMEOUT: Duration = Duration::from_millis(250);

/// The problem's code, if the checkout explains it beside the ticket types and the promo code.
pub(super) fn pricing_refusal(problem: &Problem) -> Option<&'static str> {
    PRICING_REFUSALS.into_iter().find(|known| *known == problem.code().as_str())
}

impl Visit {
    /// Notes whether any buyer can choose a type that costs less than the full price.
    pub(super) async fn mention_reduced_prices(&mut self, showtime: &Showtime) {
        let Ok(Ok(options)) = timeout(MENTION_TIMEOUT, self.app.ctx.pricing_options(showtime)).await else { return };
        let terms = showtime.terms();
        let Ok(Ok(limits)) = timeout(MENTION_TIMEOUT, showtime.options()).await else { return };
        let is_reduced = |(it, id): (&TicketType, u8)| {
            let is_tier = it.condition.is_empty() && limits.type_limits.contains_key(&TicketTypeId(id));
            let mut prices = it.prices.iter().zip(terms.prices.iter());
            let is_cheaper = prices.any(|(own, full)| own.is_some_and(|own| own < full.amount));
            !is_tier && is_cheaper && !it.is_retired && it.audience == TicketAudience::Anybody
        };
        if options.types.iter().zip(1..=u8::MAX).any(is_reduced) {
            self.details.pay.reduced.push(showtime.id().to_string());
        }
    }
}

/// Adds the fields and the priced lines to the checkout. Returns the total, if a choice was priced. `refused` is why the
/// order form was refused.
pub(super) async fn add_choices(
    visit: &mut Visit,
    showtime: &Showtime,
    hold: &HoldView,
    refused: Option<&Problem>,
) -> Option<Money> {
    visit.details.pay.is_consent_ticked =
        visit.saved_buyer.as_ref().is_some_and(|it| it.consent == Some(showtime.id()));
    // If this fails, the buyer can still pay the full price.
    let options = visit.app.ctx.pricing_options(showtime).await.ok()?;
    let saved = visit.saved_buyer.as_ref().and_then(|saved| saved.selection.clone());
    let mut selection = saved.filter(|(id, _)| *id == showtime.id()).map(|(_, it)| it).unwrap_or_default();
    let mut line_ids = hold.places.line_ids();
    selection.types.retain(|(line_id, _)| line_ids.contains(line_id));

    let mut choices = TicketChoices::default();
    choices.promo_code = selection.promo_code.clone().unwrap_or_default();
    choices.takes_code = options.has_promo_codes || selection.promo_code.is_some();
    choices.refusal = refused.and_then(pricing_refusal).filter(|refusal| *refusal == "amount_changed");
    let now = visit.app.ctx.clock.now();
    let mut limits = showtime.options().await.unwrap_or_default();
    // In a rush, a tier sells out faster than the cache expires.
    if !limits.type_limits.is_empty()
        && let Ok(current) = showtime.options_now().await
    {
        limits = Arc::new(current);
    }
    if drop_sold_out(&mut selection, &limits, now) {
        choices.refusal = Some("tier_sold_out");
    }
    preselect(&mut selection, showtime, hold, &options.types, &open_tiers(&options.types, &limits, now));
    selection.types.retain(|it| it.1 != TicketTypeId::FULL_PRICE);
    let quote = quote_accepted_part(visit, hold, selection.clone(), &mut choices).await;
    let promo = quote.as_ref().and_then(|quote| quote.promo.as_ref());
    choices.is_code_accepted = promo.is_some();

    let layout = &showtime.layout;
    let terms = showtime.terms();
    let is_wheelchair =
        |line_id: LineId| line_id.as_seat().is_some_and(|seat| layout.flags(seat) & SEAT_WHEELCHAIR != 0);
    let has_wheelchair = line_ids.iter().copied().any(is_wheelchair);
    let place_choice = |line_id: LineId| {
        let category = layout.category_of(line_id)?;
        let full = *terms.prices_of(hold.hold).get(usize::from(category.0))?;
        let option = |(it, number): (&TicketType, u8)| {
            let is_offered = match it.audience {
                _ if limits.tickets_left(TicketTypeId(number), now) == Some(0) => false,
                TicketAudience::Anybody => true,
                TicketAudience::PromoCode => {
                    promo.is_some_and(|promo| promo.effect == PromoEffect::Unlock(TicketTypeId(number)))
                }
                TicketAudience::Companion => has_wheelchair && !is_wheelchair(line_id),
                TicketAudience::Counter => false,
            };
            let amount = (*it.prices.get(usize::from(category.0))?).filter(|_| is_offered && !it.is_retired)?;
            Some(TypeOption::new(number, it.name.clone(), it.condition.clone(), money(Money { amount, ..full })))
        };
        let offered: Vec<TypeOption> = options.types.iter().zip(1..=u8::MAX).filter_map(option).collect();
        let chosen = selection.types.iter().find(|it| it.0 == line_id).map_or(0, |it| it.1.0);
        let item = line_item(layout, line_id, full).filter(|_| !offered.is_empty())?;
        Some(PlaceChoice::new(format!("type-{}", line_id.0), item, offered, chosen))
    };
    line_ids.sort_by_cached_key(|&line_id| line_sort_key(layout, line_id));
    choices.places = line_ids.into_iter().filter_map(place_choice).collect();
    visit.details.pay.choices = Some(choices).filter(|it| *it != TicketChoices::default());

    let quote = quote?;
    let line = |it: &QuotedLine| {
        let name = it.ticket_type.find_in(&options.types).map(|it| it.name.clone()).unwrap_or_default();
        (it.spot, Money { amount: it.price + it.discount, ..quote.total }, name)
    };
    let code = quote.promo.as_ref().filter(|_| quote.uses_promo).map(|promo| promo.code.clone());
    visit.details.pay.priced = Some(priced_items(layout, quote.lines.iter().map(line).collect(), quote.discount, code));
    Some(quote.total)
}

/// Removes the choices for which no tickets are left, and returns whether there were any.
fn drop_sold_out(selection: &mut TicketSelection, limits: &ShowtimeOptions, now: Timestamp) -> bool {
    let before = selection.types.len();
    let mut counts = BTreeMap::new();
    selection.types.retain(|&(_, id)| {
        let count = counts.entry(id).and_modify(|it| *it += 1).or_insert(1);
        limits.tickets_left(id, now).is_none_or(|left| *count <= left)
    });
    selection.types.len() < before
}

/// Gives each place without a choice the cheapest type that the buyer is entitled to: an open tier or a companion's.
fn preselect(
    selection: &mut TicketSelection,
    showtime: &Showtime,
    hold: &HoldView,
    types: &[TicketType],
    tiers: &[(TicketTypeId, &TicketType, u32)],
) {
    let terms = showtime.terms();
    let mut line_ids = hold.places.line_ids();
    let has = |line_id: &LineId, flag| line_id.as_seat().is_some_and(|seat| showtime.layout.flags(seat) & flag != 0);
    let is_companion = |it: &TicketType| it.audience == TicketAudience::Companion && !it.is_retired;
    let spaces = line_ids.iter().filter(|it| has(it, SEAT_WHEELCHAIR)).count();
    line_ids.retain(|line_id| selection.types.iter().all(|it| it.0 != *line_id));
    line_ids.sort_by_key(|it| !has(it, SEAT_COMPANION));
    for line_id in line_ids {
        let Some(band) = showtime.layout.category_of(line_id).map(|it| usize::from(it.0)) else { continue };
        let companions = selection.types.iter().filter(|it| it.1.find_in(types).is_some_and(is_companion)).count();
        let may_accompany = companions < spaces && !has(&line_id, SEAT_WHEELCHAIR);
        let own = (1..=u8::MAX)
            .zip(types)
            .filter(|it| may_accompany && is_companion(it.1))
            .map(|(id, it)| (TicketTypeId(id), it, u32::MAX));
        let open = own.chain(tiers.iter().copied()).filter(|&(id, it, left)| {
            selection.types.iter().filter(|it| it.1 == id).count() < left.min(it.per_order_max.unwrap_or(left)) as usize
        });
        let cheapest = open.filter_map(|(id, it, _)| Some(((*it.prices.get(band)?)?, id))).min();
        let full = terms.prices_of(hold.hold).get(band).map_or(0, |it| it.amount);
        selection.types.extend(cheapest.filter(|it| it.0 < full).map(|it| (line_id, it.1)));
    }
}

/// Prices the selection without a code or types that are refused, and notes why they were. `None` if nothing is left, or
/// if the quote fails. An order with the same fields is then refused unless it costs the total that the page shows.
async fn quote_accepted_part(
    visit: &Visit,
    hold: &HoldView,
    mut selection: TicketSelection,
    choices: &mut TicketChoices,
) -> Option<Quote> {
    // Each round that does not return removes the code or the types.
    while selection != TicketSelection::default() {
        let problem = match visit.app.checkout.quote_hold(visit.caller?, hold.hold, selection.clone()).await {
            Ok(quote) => return Some(quote),
            Err(error) => Problem::from(error),
        };
        let refusal = pricing_refusal(&problem)?;
        if refusal.starts_with("promo_code") || refusal == "too_many_tries" {
            choices.code_refusal = Some(refusal);
            selection.promo_code.take()?;
        } else {
            let max = problem.member("max").and_then(|max| max.as_u64()).unwrap_or_default();
            choices.refusal = Some(refusal);
            choices.max = max as u32;
            selection.types.pop()?;
            selection.types.clear();
        }
    }
    None
}
