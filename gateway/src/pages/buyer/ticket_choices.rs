//! The checkout's choice of ticket types and promo code. The choice is kept in the buyer's cookie, and is priced each
//! time that the page is shown.

use crate::cache::Showtime;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::view_models::{line_item, line_sort_key, money, priced_items};
use crate::pages::shared::visit::Visit;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;
use vestibule_engine::{
    HoldId, LineId, Money, Places, PriceList, PromoEffect, Quote, QuotedLine, SEAT_COMPANION, SEAT_WHEELCHAIR,
    ShowtimeOptions, TicketAudience, TicketSelection, TicketType, TicketTypeId, Timestamp, TypeSettings,
};
use vestibule_web::views::{PRICING_REFUSALS, PlaceChoice, PricedItems, TicketChoices, TypeOption};

/// How long a page waits to find out whether it should mention reduced prices.
const MENTION_TIMEOUT: Duration = Duration::from_millis(250);

/// The problem's code, if the checkout explains it beside the ticket types and the promo code.
pub(super) fn pricing_refusal(problem: &Problem) -> Option<&'static str> {
    PRICING_REFUSALS.into_iter().find(|known| *known == problem.code().as_str())
}

impl Visit {
    /// Whether any buyer can choose a type that costs less than the full price.
    pub(super) async fn has_reduced_prices(&self, showtime: &Arc<Showtime>) -> bool {
        let Ok(Ok(options)) = timeout(MENTION_TIMEOUT, self.app.ctx.pricing_options(showtime)).await else {
            return false;
        };
        let terms = showtime.terms();
        let Ok(Ok(status)) = timeout(MENTION_TIMEOUT, showtime.status()).await else { return false };
        let is_reduced = |(it, id): (&TicketType, u8)| {
            let is_tier = status.sale.prices.tiers.iter().any(|tier| tier.id == TicketTypeId(id));
            let mut prices = it.prices.iter().zip(terms.prices.iter());
            let is_cheaper = prices.any(|(own, full)| own.is_some_and(|own| own < full.amount));
            !is_tier && is_cheaper && !it.is_retired && it.audience == TicketAudience::Anybody
        };
        options.types.iter().zip(1..=u8::MAX).any(is_reduced)
    }
}

/// The checkout's ticket types and promo code.
#[derive(Default)]
pub(super) struct PricedChoices {
    pub(super) choices: Option<TicketChoices>,
    /// The lines and their total, if a choice was priced.
    pub(super) quote: Option<(PricedItems, Money)>,
}

/// Whose places are priced.
#[derive(Clone, Copy)]
pub(super) enum PricedFor<'a> {
    Hold(HoldId),
    /// A new hold, after that of this checkout form has ended.
    Renewal(&'a Form),
}

/// `refused` is why the order form was refused.
pub(super) async fn price_choices(
    visit: &Visit,
    showtime: &Arc<Showtime>,
    places: &Places,
    priced_for: PricedFor<'_>,
    refused: Option<&Problem>,
) -> Option<PricedChoices> {
    let hold = if let PricedFor::Hold(hold) = priced_for { Some(hold) } else { None };
    // If this fails, the buyer can still pay the full price.
    let options = visit.app.ctx.pricing_options(showtime).await.ok()?;
    let saved = visit.saved_buyer.as_ref().and_then(|saved| saved.selection.clone());
    let mut selection = saved.filter(|(id, _)| *id == showtime.id()).map(|(_, it)| it).unwrap_or_default();
    let mut line_ids = places.line_ids();
    selection.types.retain(|(line_id, _)| line_ids.contains(line_id));

    let mut choices = TicketChoices {
        promo_code: selection.promo_code.clone().unwrap_or_default(),
        takes_code: options.has_promo_codes || selection.promo_code.is_some(),
        refusal: refused.and_then(pricing_refusal).filter(|refusal| *refusal == "amount_changed"),
        ..TicketChoices::default()
    };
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
    let status = showtime.status().await.ok()?;
    let is_over =
        |line_id: &LineId| showtime.layout.category_of(*line_id).is_some_and(|it| status.sale.ended.contains(&it));
    if line_ids.iter().any(is_over) || refused.is_some_and(Problem::is_entry_ended) {
        choices.refusal = Some("day_ended");
    }
    let types = TypeSettings::list(&options.types, &limits, &status.sale.tier_choices);
    let prices = PriceList::new(&status.view.availability, &types, &limits, now);
    preselect_companions(&mut selection, showtime, places, hold, &options.types, &prices);
    let others = showtime.price_places(&prices, places, hold, &selection.types);
    selection.types.extend(others.into_iter().map(|(line_id, it)| (line_id, it.ticket_type)));
    selection.types.retain(|it| it.1 != TicketTypeId::FULL_PRICE);
    let terms = showtime.terms();
    let full_prices = hold.map_or(&*terms.prices, |hold| terms.prices_of(hold));
    let quote = match priced_for {
        PricedFor::Hold(hold) => quote_accepted_part(visit, hold, selection.clone(), &mut choices).await,
        PricedFor::Renewal(form) => estimate(showtime, &line_ids, &selection, &options.types, full_prices, form),
    };
    let promo = quote.as_ref().and_then(|quote| quote.promo.as_ref());
    choices.is_code_accepted = promo.is_some();

    let layout = &showtime.layout;
    let is_wheelchair =
        |line_id: LineId| line_id.as_seat().is_some_and(|seat| layout.flags(seat) & SEAT_WHEELCHAIR != 0);
    let has_wheelchair = line_ids.iter().copied().any(is_wheelchair);
    let place_choice = |line_id: LineId| {
        let category = layout.category_of(line_id)?;
        let full = *full_prices.get(usize::from(category.0))?;
        let chosen = selection.types.iter().find(|it| it.0 == line_id).map_or(TicketTypeId::FULL_PRICE, |it| it.1);
        let is_tier = |id: TicketTypeId| prices.tiers.iter().any(|tier| tier.id == id);
        let is_concession = chosen != TicketTypeId::FULL_PRICE && !is_tier(chosen);
        let tier = if is_concession { prices.categories.get(usize::from(category.0))?.ticket_type } else { chosen };
        let option = |(it, number): (&TicketType, u8)| {
            let is_offered = match it.audience {
                _ if is_tier(TicketTypeId(number)) => number == tier.0,
                _ if limits.tickets_left(TicketTypeId(number), now) == Some(0) => false,
                TicketAudience::Anybody => true,
                // Without a hold the code cannot be checked, but the choice must last until there is one.
                TicketAudience::PromoCode if hold.is_none() => number == chosen.0,
                TicketAudience::PromoCode => {
                    promo.is_some_and(|promo| promo.effect == PromoEffect::Unlock(TicketTypeId(number)))
                }
                TicketAudience::Companion => has_wheelchair && !is_wheelchair(line_id),
                TicketAudience::Counter => false,
            };
            let amount = (*it.prices.get(usize::from(category.0))?).filter(|_| is_offered && !it.is_retired)?;
            Some(TypeOption {
                number,
                name: it.name.clone(),
                condition: it.condition.clone(),
                price: money(Money { amount, ..full }),
            })
        };
        let offered: Vec<TypeOption> = options.types.iter().zip(1..=u8::MAX).filter_map(option).collect();
        let item = line_item(layout, line_id, full).filter(|_| !offered.is_empty())?;
        let mut choice = PlaceChoice::new(format!("type-{}", line_id.0), item, offered, chosen.0);
        choice.tier = tier.0;
        Some(choice)
    };
    line_ids.sort_by_cached_key(|&line_id| line_sort_key(layout, line_id));
    choices.places = line_ids.into_iter().filter_map(place_choice).collect();
    let choices = Some(choices).filter(|it| *it != TicketChoices::default());

    let Some(quote) = quote else { return Some(PricedChoices { choices, quote: None }) };
    let line = |it: &QuotedLine| {
        let name = it.ticket_type.find_in(&options.types).map(|it| it.name.clone()).unwrap_or_default();
        (it.line_id, Money { amount: it.price + it.discount, ..quote.total }, name)
    };
    let code = quote.promo.as_ref().map(|promo| promo.code.clone()).or(selection.promo_code);
    let code = if quote.uses_promo { code } else { None };
    let priced = priced_items(layout, quote.lines.iter().map(line).collect(), quote.discount, code);
    Some(PricedChoices { choices, quote: Some((priced, quote.total)) })
}

/// What the places would cost in a new hold. Only the engine can apply a promo code, and only to a hold. So the discount is
/// the one that `form` showed, as long as it leads to the same total. `None` if nothing was chosen.
fn estimate(
    showtime: &Showtime,
    line_ids: &[LineId],
    selection: &TicketSelection,
    types: &[TicketType],
    full_prices: &[Money],
    form: &Form,
) -> Option<Quote> {
    if *selection == TicketSelection::default() {
        return None;
    }
    let line = |&line_id: &LineId| {
        let category = showtime.layout.category_of(line_id)?;
        let band = usize::from(category.0);
        let full = (TicketTypeId::FULL_PRICE, full_prices.get(band)?.amount);
        let chosen = selection.types.iter().find(|it| it.0 == line_id).and_then(|&(_, id)| {
            let on_sale = id.find_in(types).filter(|it| !it.is_retired)?;
            Some((id, (*on_sale.prices.get(band)?)?))
        });
        let (ticket_type, price) = chosen.unwrap_or(full);
        Some(QuotedLine { line_id, category, ticket_type, price, discount: 0 })
    };
    let lines: Vec<_> = line_ids.iter().map(line).collect::<Option<_>>()?;
    let listed = lines.iter().map(|it| it.price).fold(0, i64::saturating_add);
    let is_unchanged = |shown: &i64| (0..=listed).contains(shown) && form.parsed("total") == Some(listed - shown);
    let discount = match selection.promo_code {
        Some(_) => form.parsed("discount").filter(is_unchanged).unwrap_or(0),
        None => 0,
    };
    let currency = showtime.info.currency;
    Some(Quote {
        lines,
        total: Money { amount: listed - discount, currency },
        discount: Money { amount: discount, currency },
        promo: None,
        uses_promo: discount > 0,
    })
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

/// Gives one place for each wheelchair space a companion's type, unless the place costs less anyway.
fn preselect_companions(
    selection: &mut TicketSelection,
    showtime: &Showtime,
    places: &Places,
    hold: Option<HoldId>,
    types: &[TicketType],
    prices: &PriceList,
) {
    let has = |line_id: LineId, flag| line_id.as_seat().is_some_and(|seat| showtime.layout.flags(seat) & flag != 0);
    let is_companion = |it: &TicketType| it.audience == TicketAudience::Companion && !it.is_retired;
    let spaces = places.line_ids().into_iter().filter(|&it| has(it, SEAT_WHEELCHAIR)).count();
    let mut open = showtime.price_places(prices, places, hold, &selection.types);
    open.retain(|&(line_id, _)| !has(line_id, SEAT_WHEELCHAIR));
    open.sort_by_key(|&(line_id, _)| !has(line_id, SEAT_COMPANION));
    for (line_id, otherwise) in open {
        let chosen = || selection.types.iter().map(|(_, id)| *id);
        if chosen().filter(|id| id.find_in(types).is_some_and(is_companion)).count() >= spaces {
            return;
        }
        let Some(band) = showtime.layout.category_of(line_id) else { continue };
        let offers = (1..=u8::MAX).map(TicketTypeId).zip(types).filter_map(|(id, it)| {
            let has_room = it.per_order_max.is_none_or(|max| chosen().filter(|it| *it == id).count() < max as usize);
            let amount = (*it.prices.get(usize::from(band.0))?)?;
            (is_companion(it) && has_room && amount < otherwise.price.amount).then_some((amount, id))
        });
        let cheapest = offers.min();
        selection.types.extend(cheapest.map(|(_, id)| (line_id, id)));
    }
}

/// Prices the selection without a code or types that are refused, and notes why they were. `None` if nothing is left, or
/// if the quote fails. An order with the same fields is then refused unless it costs the total that the page shows.
async fn quote_accepted_part(
    visit: &Visit,
    hold: HoldId,
    mut selection: TicketSelection,
    choices: &mut TicketChoices,
) -> Option<Quote> {
    // Each round that does not return removes the code or the types.
    while selection != TicketSelection::default() {
        let problem = match visit.app.checkout.quote_hold(visit.caller?, hold, selection.clone()).await {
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
