//! All settings of the draft, how buyers will see them, and what is missing.

use super::context::Scene;
use super::step::Step;
use super::{prices, schedule, venue};
use crate::services::Gap;
use crate::pages::view_models::{moment, money};
use vestibule_web::views::{Missing, PricedGroup, ReviewStep};

pub(super) fn view(scene: &Scene) -> ReviewStep {
    let (outline, sale) = (&scene.outline, &scene.outline.sale);
    let zone = outline.zone_among(&scene.venues);
    let costs = outline.prices.values().copied();
    let span = costs.clone().min_by_key(|price| price.amount).zip(costs.max_by_key(|price| price.amount));
    let map = scene.layout.as_ref().map(|layout| &layout.map);
    let groups = map.into_iter().flat_map(|map| map.categories.iter().zip(venue::seats_by_category(map)));
    let groups = groups.map(|(category, seats)| PricedGroup {
        name: category.name.clone(),
        seats,
        price: outline.prices.get(&category.name).map(|&price| money(price)),
    });
    let gaps = outline.gaps(scene.known.is_none(), scene.layout.as_deref(), scene.now);
    ReviewStep {
        title: scene.known.clone().unwrap_or_else(|| outline.event.title.clone()),
        dates: outline.dates.iter().map(|&date| moment(date, zone)).collect(),
        house: venue::taken(scene),
        prices: span.map(|(lowest, highest)| [money(lowest), money(highest)]),
        groups: groups.collect(),
        total: prices::sold_out_total(scene).map(money),
        method: schedule::method_of(scene),
        joins_at: sale.prequeue_at.map(|at| moment(at, zone)),
        opens_at: sale.opens_at.map(|at| moment(at, zone)),
        closes_at: sale.closes_at.map(|at| moment(at, zone)),
        seats_max: sale.seats_per_buyer_max,
        pay_seconds: sale.hold_ttl.0 / 1_000,
        rate: sale.admission.rate_per_minute,
        inside: sale.admission.active_max,
        missing: gaps.iter().map(missing).collect(),
    }
}

fn missing(gap: &Gap) -> Missing {
    let what = match gap {
        Gap::Title => "title",
        Gap::Date => "date",
        Gap::Passed(_) => "passed",
        Gap::Venue => "house",
        Gap::Price(_) => "price",
        Gap::OpensLate => "opens_late",
        Gap::Ended => "ended",
    };
    let name = if let Gap::Price(category) = gap { Some(category.clone()) } else { None };
    Missing { what: what.to_owned(), step: Step::of_gap(gap).name().to_owned(), name }
}
