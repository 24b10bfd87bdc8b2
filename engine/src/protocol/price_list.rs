//! What a place costs now. Every page that names a price reads it from a [`PriceList`].

use crate::{CategoryCounts, Money, ShowtimeOptions, TicketAudience, TicketType, TicketTypeId, Timestamp};
use serde::{Deserialize, Serialize};

/// The prices of a showtime at one instant.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PriceList {
    /// The categories, in seat map order.
    pub categories: Vec<CategoryPrice>,
    /// The tiers, cheapest first, including those that are over.
    pub tiers: Vec<Tier>,
}

/// What the next place of a category costs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CategoryPrice {
    /// The price that checkout asks.
    pub price: Money,
    /// The tier that has this price, or the full price.
    pub ticket_type: TicketTypeId,
}

/// A price below the full one, which every buyer gets until its quota is used or its time is up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Tier {
    /// The ticket type.
    pub id: TicketTypeId,
    /// Its name.
    pub name: String,
    /// The price in each category. `None` where the tier is not offered, or is not below the full price.
    pub prices: Vec<Option<Money>>,
    /// When its sale ends.
    pub until: Option<Timestamp>,
    /// Whether it can be bought.
    pub state: TierState,
}

/// Whether a tier can be bought.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum TierState {
    /// It can.
    OnSale,
    /// Its quota is used.
    SoldOut,
    /// Its time is up.
    Ended,
}

impl TierState {
    /// The name in the API.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::OnSale => "on_sale",
            Self::SoldOut => "sold_out",
            Self::Ended => "ended",
        }
    }
}

impl PriceList {
    /// The prices at `now`.
    pub fn new(counts: &[CategoryCounts], types: &[TicketType], options: &ShowtimeOptions, now: Timestamp) -> Self {
        let limited =
            options.type_limits.keys().filter_map(|&id| Tier::new(id, id.find_in(types)?, counts, options, now));
        let mut tiers: Vec<Tier> = limited.collect();
        tiers.sort_by_key(|tier| tier.prices.iter().flatten().map(|price| price.amount).min());

        let price_of = |(index, category): (usize, &CategoryCounts)| {
            let open = tiers.iter().filter(|tier| tier.state == TierState::OnSale);
            let offers =
                open.filter_map(|tier| Some(CategoryPrice { price: tier.prices[index]?, ticket_type: tier.id }));
            let full = CategoryPrice { price: category.price, ticket_type: TicketTypeId::FULL_PRICE };
            offers.min_by_key(|offer| (offer.price.amount, offer.ticket_type)).unwrap_or(full)
        };
        Self { categories: counts.iter().enumerate().map(price_of).collect(), tiers }
    }
}

impl Tier {
    /// `None` unless the type is a tier, and is below the full price somewhere.
    fn new(
        id: TicketTypeId,
        ticket_type: &TicketType,
        counts: &[CategoryCounts],
        options: &ShowtimeOptions,
        now: Timestamp,
    ) -> Option<Self> {
        if ticket_type.is_retired
            || ticket_type.audience != TicketAudience::Anybody
            || !ticket_type.condition.is_empty()
        {
            return None;
        }
        let price_in = |(index, category): (usize, &CategoryCounts)| {
            let amount = (*ticket_type.prices.get(index)?)?;
            (amount < category.price.amount).then_some(Money { amount, ..category.price })
        };
        let prices: Vec<_> = counts.iter().enumerate().map(price_in).collect();
        if prices.iter().all(Option::is_none) {
            return None;
        }
        let until = options.type_limits.get(&id)?.until;
        let state = match options.tickets_left(id, now) {
            _ if until.is_some_and(|until| until <= now) => TierState::Ended,
            Some(0) => TierState::SoldOut,
            _ => TierState::OnSale,
        };
        Some(Self { id, name: ticket_type.name.clone(), prices, until, state })
    }
}
