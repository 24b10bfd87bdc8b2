//! The phase and the prices on the pages that follow the public status. `sale-terms.js` shows their later changes.

use super::view_models::{money, secs_until};
use crate::cache::Status;
use vestibule_api::since::history_name;
use vestibule_engine::{Money, TierState, Timestamp};
use vestibule_web::views::{BandPrice, LiveTerms, Moment, NextPhase, PriceGroup, PriceStep, PriceStepKind};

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
    let mut terms = LiveTerms::default();
    terms.version = status.terms_version;
    terms.phase.clone_from(&status.sale.phase_name);
    terms.next = status.sale.phases.first().map(|phase| {
        let starts_in = joining_at.map(|now| secs_until(phase.starts_at, now));
        NextPhase::new(phase.name.clone(), local(phase.starts_at), starts_in)
    });
    terms.steps = price_steps(status, local);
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
    let named = |prices: &[Option<Money>]| -> Vec<BandPrice> {
        let all = bands.iter().zip(prices);
        all.filter_map(|(band, price)| Some(BandPrice::new(band.name.clone(), money((*price)?)))).collect()
    };
    let mut steps = Vec::new();
    for tier in &status.sale.prices.tiers {
        let (kind, until) = match tier.state {
            TierState::OnSale => (PriceStepKind::OnSale, tier.until.map(&local)),
            TierState::SoldOut => (PriceStepKind::SoldOut, None),
            _ => (PriceStepKind::Ended, None),
        };
        steps.push(PriceStep::new(kind, tier.name.clone(), until, named(&tier.prices)));
    }
    if !steps.is_empty() {
        let full: Vec<_> = bands.iter().map(|band| Some(band.price)).collect();
        steps.push(PriceStep::new(PriceStepKind::Full, String::new(), None, named(&full)));
    }
    for phase in status.sale.phases.iter().filter(|phase| !phase.prices.is_empty()) {
        let prices = named(&phase.prices_by_category(bands));
        steps.push(PriceStep::new(PriceStepKind::Upcoming, phase.name.clone(), Some(local(phase.starts_at)), prices));
    }
    steps
}
