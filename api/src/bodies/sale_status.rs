//! The fields of the public status that count the people who wait, and give the terms of the sale.

use super::pass_terms::PassTermsBody;
use super::teams::EntryBody;
use crate::money::MoneyBody;
use crate::time::Time;
use serde::Serialize;
use utoipa::ToSchema;
use vestibule_engine::{Money, SalePhase, SaleStatus, ShowtimeView, Tier};

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct SaleFields {
    /// The people who wait to be called, without those who have left.
    waiting: u64,
    /// Those of them who missed their call and have rejoined. They are called before everybody else.
    returned: u64,
    /// At most 70 pairs of a position and the exact number of people between it and `cursor`. Empty unless people have
    /// left. For any other position, count on from the previous pair, but stay below the next one.
    #[schema(value_type = Vec<Vec<u64>>)]
    ahead_at: Vec<[u64; 2]>,
    /// Who may join now.
    entry: EntryBody,
    /// The name of the current phase.
    phase: Option<String>,
    /// Earliest first.
    upcoming_phases: Vec<StatusPhase>,
    /// The prices below the full one that every buyer gets while they last, cheapest first.
    tiers: Vec<StatusTier>,
    /// The most places that one hold can have.
    max_seats_per_hold: u32,
    /// Present if transfers are limited, codes are withheld or the door checks names.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pass_terms: Option<PassTermsBody>,
    /// An opaque value that changes with prices, phases, tiers and the entry rule.
    terms_version: String,
}

/// A scheduled change of a sale.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct StatusPhase {
    name: String,
    starts_at: Time,
    /// `null` if the rule stays as it is.
    entry: Option<EntryBody>,
    /// The full prices that change.
    prices: Vec<StatusPrice>,
}

/// A price that every buyer gets until its quota is used or its time is up.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct StatusTier {
    name: String,
    /// `on_sale`, `sold_out` or `ended`.
    state: &'static str,
    ends_at: Option<Time>,
    prices: Vec<StatusPrice>,
}

/// The price of a category.
#[derive(Debug, Serialize, ToSchema)]
struct StatusPrice {
    category: String,
    price: MoneyBody,
}

impl SaleFields {
    pub(super) fn new(view: &ShowtimeView, sale: &SaleStatus, terms_version: u32) -> Self {
        Self {
            waiting: sale.queue.waiting,
            returned: sale.queue.returned,
            ahead_at: sale.queue.marks.iter().map(|mark| [mark.position, mark.ahead]).collect(),
            entry: sale.gate.clone().into(),
            phase: Some(sale.phase_name.clone()).filter(|name| !name.is_empty()),
            upcoming_phases: sale.phases.iter().map(|phase| StatusPhase::new(view, phase)).collect(),
            tiers: sale.prices.tiers.iter().map(|tier| StatusTier::new(view, tier)).collect(),
            max_seats_per_hold: view.sale.seats_per_hold_max,
            pass_terms: PassTermsBody::if_restrictive(sale.pass_rules),
            terms_version: terms_version.to_string(),
        }
    }
}

impl StatusPhase {
    fn new(view: &ShowtimeView, phase: &SalePhase) -> Self {
        Self {
            name: phase.name.clone(),
            starts_at: Time(phase.starts_at),
            entry: phase.gate.clone().map(EntryBody::from),
            prices: named_prices(view, &phase.prices_by_category(&view.availability)),
        }
    }
}

impl StatusTier {
    fn new(view: &ShowtimeView, tier: &Tier) -> Self {
        Self {
            name: tier.name.clone(),
            state: tier.state.as_str(),
            ends_at: tier.until.map(Time),
            prices: named_prices(view, &tier.prices),
        }
    }
}

fn named_prices(view: &ShowtimeView, prices: &[Option<Money>]) -> Vec<StatusPrice> {
    let all = view.availability.iter().zip(prices);
    all.filter_map(|(counts, price)| Some(StatusPrice { category: counts.name.clone(), price: (*price)?.into() }))
        .collect()
}
