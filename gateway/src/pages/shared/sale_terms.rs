//! The phase and the prices on the pages that follow the public status. `sale-terms.js` shows their later changes.

use super::view_models::{money, secs_until};
use crate::cache::Status;
use vestibule_api::since::history_name;
use vestibule_engine::{Money, TierState, Timestamp};
use vestibule_web::views::{BandPrice, LiveTerms, Moment, NextPhase, PriceGroup, PriceStep};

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
) -> LiveTerms {
    let next = status.sale.phases.first().map(|phase| NextPhase {
        name: phase.name.clone(),
        starts_at: local(phase.starts_at),
        starts_in: joining_at.map(|now| secs_until(phase.starts_at, now)),
        changes_entry: phase.gate.is_some(),
    });
    let mut terms = LiveTerms {
        version: status.terms_version,
        phase: status.sale.phase_name.clone(),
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
    terms
}

/// Every tier, then the full price, then each announced change of it.
fn price_steps(status: &Status, local: impl Fn(Timestamp) -> Moment) -> Vec<PriceStep> {
    let bands = &status.view.availability;
    let named = |prices: &[Option<Money>]| -> Vec<_> {
        let all = bands.iter().zip(prices);
        all.filter_map(|(band, price)| Some(BandPrice { band: band.name.clone(), price: money((*price)?) })).collect()
    };
    let mut steps = Vec::new();
    for tier in &status.sale.prices.tiers {
        let at = if tier.state == TierState::OnSale { tier.until.map(&local) } else { None };
        steps.push(PriceStep { kind: tier.state.as_str(), name: tier.name.clone(), at, prices: named(&tier.prices) });
    }
    if !steps.is_empty() {
        let full: Vec<_> = bands.iter().map(|band| Some(band.price)).collect();
        steps.push(PriceStep { kind: "full", name: String::new(), at: None, prices: named(&full) });
    }
    for phase in status.sale.phases.iter().filter(|phase| !phase.prices.is_empty()) {
        let prices = named(&phase.prices_by_category(bands));
        steps.push(PriceStep { kind: "upcoming", name: phase.name.clone(), at: Some(local(phase.starts_at)), prices });
    }
    steps
}
