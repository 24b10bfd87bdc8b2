//! The phase and the prices on the pages that follow the public status. `sale-terms.js` shows their later changes.

use super::view_models::{money, secs_until};
use crate::cache::Status;
use serde::Serialize;
use vestibule_api::since::history_name;
use vestibule_engine::{Money, TierState, Timestamp};
use vestibule_web::views::{self, Moment, PriceGroup, SerialisedView};

/// The terms that can change while a visitor waits.
#[derive(Default, Serialize)]
struct LiveTerms<'a> {
    /// The status's `termsVersion`.
    version: u32,
    /// The name of the current phase, which may be empty.
    phase: &'a str,
    next: Option<NextPhase<'a>>,
    /// The prices in the order in which they apply. Empty if they will not change.
    steps: Vec<PriceStep<'a>>,
    /// The time in Unix seconds. Only a visitor who has yet to join gets it, and the two fields below.
    now_secs: Option<u64>,
    history: String,
    sequence: u64,
}

#[derive(Serialize)]
struct NextPhase<'a> {
    name: &'a str,
    starts_at: Moment,
    /// The seconds of a countdown.
    starts_in: Option<u64>,
    changes_entry: bool,
}

/// A tier, the full price, or an announced change of the full price.
#[derive(Serialize)]
struct PriceStep<'a> {
    /// A tier's state, `full` or `upcoming`.
    kind: &'static str,
    name: &'a str,
    /// The end of a tier that is on sale, or the start of an upcoming price.
    at: Option<Moment>,
    prices: Vec<BandPrice<'a>>,
}

#[derive(Serialize)]
struct BandPrice<'a> {
    band: &'a str,
    price: views::Money,
}

/// The price bands, with what checkout would ask now.
pub(crate) fn current_prices(status: &Status) -> Vec<PriceGroup> {
    let all = status.view.availability.iter().zip(&status.sale.prices.categories);
    all.map(|(counts, now)| PriceGroup {
        name: counts.name.clone(),
        price: Some(money(now.price)),
        left: Some(counts.available.into()),
    })
    .collect()
}

/// `joining_at` is the current time for a visitor who has yet to join. Only they get a countdown to the next phase.
pub(crate) fn sale_terms(
    status: &Status,
    joining_at: Option<Timestamp>,
    local: impl Fn(Timestamp) -> Moment,
) -> SerialisedView {
    let next = status.sale.phases.first().map(|phase| NextPhase {
        name: &phase.name,
        starts_at: local(phase.starts_at),
        starts_in: joining_at.map(|now| secs_until(phase.starts_at, now)),
        changes_entry: phase.gate.is_some(),
    });
    let mut terms = LiveTerms {
        version: status.terms_version,
        phase: &status.sale.phase_name,
        next,
        steps: price_steps(status, local),
        ..LiveTerms::default()
    };
    if let Some(now) = joining_at {
        // Whole seconds let many visitors share one rendered page.
        terms.now_secs = Some(now.0 / 1_000);
        terms.history = history_name(status.history);
        terms.sequence = status.view.sequence;
    }
    SerialisedView::part(&terms)
}

/// Every tier, then the full price, then each announced change of it.
fn price_steps(status: &Status, local: impl Fn(Timestamp) -> Moment) -> Vec<PriceStep<'_>> {
    let bands = &status.view.availability;
    let named = |prices: &[Option<Money>]| -> Vec<_> {
        let all = bands.iter().zip(prices);
        all.filter_map(|(band, price)| Some(BandPrice { band: &band.name, price: money((*price)?) })).collect()
    };
    let mut steps = Vec::new();
    for tier in &status.sale.prices.tiers {
        let at = if tier.state == TierState::OnSale { tier.until.map(&local) } else { None };
        steps.push(PriceStep { kind: tier.state.as_str(), name: &tier.name, at, prices: named(&tier.prices) });
    }
    if !steps.is_empty() {
        let full: Vec<_> = bands.iter().map(|band| Some(band.price)).collect();
        steps.push(PriceStep { kind: "full", name: "", at: None, prices: named(&full) });
    }
    for phase in status.sale.phases.iter().filter(|phase| !phase.prices.is_empty()) {
        let prices = named(&phase.prices_by_category(bands));
        steps.push(PriceStep { kind: "upcoming", name: &phase.name, at: Some(local(phase.starts_at)), prices });
    }
    steps
}
