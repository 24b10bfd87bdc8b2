//! The review step: a summary of the draft as buyers will see it, and any missing values.

use super::context::PlannerContext;
use super::step::Step;
use super::{prices, schedule, venue};
use crate::pages::shared::view_models::{moment, money};
use crate::services::{PublishBlocker, has_time_for_transfers};
use vestibule_web::views::{Missing, Moment, PricedGroup, ReviewStep};

pub(super) fn view(context: &PlannerContext) -> ReviewStep {
    let outline = &context.outline;
    let sale = &context.outline.sale;
    let zone = outline.effective_time_zone(&context.venues);
    let map = context.layout.as_ref().map(|layout| &layout.corrected_map);
    let full_prices = outline.prices.values().copied();
    let opens_at = sale.opens_at.unwrap_or_default().max(context.now);
    let tiers = outline.ticket_types.iter().filter(|it| it.is_tier_on_sale(opens_at));
    let tier_prices = tiers.flat_map(|it| it.prices.values().copied());
    let lowest = full_prices.clone().chain(tier_prices).min_by_key(|price| price.amount);
    let span = lowest.zip(full_prices.max_by_key(|price| price.amount));
    let groups = map.into_iter().flat_map(|map| map.categories.iter().zip(venue::seats_by_category(map)));
    let groups = groups.map(|(category, seats)| PricedGroup {
        name: category.name.clone(),
        seats,
        price: outline.prices.get(&category.name).map(|&price| money(price)),
    });
    let gaps = outline.publish_blockers(context.existing_title.is_none(), context.layout.as_deref(), context.now);
    ReviewStep {
        title: context.existing_title.clone().unwrap_or_else(|| outline.event.title.clone()),
        dates: outline.dates.iter().map(|&date| moment(date, zone)).collect(),
        venue: venue::selected_venue(context),
        prices: span.map(|(lowest, highest)| [money(lowest), money(highest)]),
        groups: groups.collect(),
        total: prices::sold_out_total(context).map(money),
        method: schedule::method_of(context),
        joins_at: sale.prequeue_at.map(|at| moment(at, zone)),
        opens_at: sale.opens_at.map(|at| moment(at, zone)),
        closes_at: sale.closes_at.map(|at| moment(at, zone)),
        seats_max: sale.seats_per_buyer_max,
        pay_seconds: sale.hold_ttl.0 / 1_000,
        rate: sale.admission.rate_per_minute,
        inside: sale.admission.active_max,
        missing: gaps.iter().map(missing).collect(),
        ticket_types: super::ticket_types::rows(context, None),
        has_draw: context.outline.sale.lots_until().is_some(),
        opens_late: context.outline.sale.opens_at.is_some_and(|at| at <= context.now),
        planned_ends: planned_ends(context),
        dates_without_transfers: dates_without_transfers(context) as u64,
        // `render_page` adds the facts that need further queries.
        ..ReviewStep::default()
    }
}

/// How many dates are too soon for a bank transfer.
pub(super) fn dates_without_transfers(context: &PlannerContext) -> usize {
    context.outline.dates.iter().filter(|&&date| !has_time_for_transfers(date, context.now)).count()
}

fn planned_ends(context: &PlannerContext) -> Vec<Moment> {
    let Some(running_time) = context.outline.running_time() else { return Vec::new() };
    let zone = context.outline.effective_time_zone(&context.venues);
    context.outline.dates.iter().map(|&at| moment(running_time.end(at, &context.clock().zone()), zone)).collect()
}

fn missing(gap: &PublishBlocker) -> Missing {
    let what = match gap {
        PublishBlocker::MissingTitle => "title",
        PublishBlocker::MissingDate => "date",
        PublishBlocker::DateInPast(_) => "passed",
        PublishBlocker::MissingVenue => "house",
        PublishBlocker::MissingPrice(_) => "price",
        PublishBlocker::OpensLate => "opens_late",
        PublishBlocker::SaleEnded => "ended",
    };
    let name = if let PublishBlocker::MissingPrice(category) = gap { Some(category.clone()) } else { None };
    Missing { what: what.to_owned(), step: Step::of_gap(gap).name().to_owned(), name }
}
