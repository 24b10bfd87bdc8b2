//! What a place costs now. Every page that names a price reads it from a [`PriceList`].

use crate::{CategoryCounts, CategoryId, LineId, Money, ShowtimeOptions, TicketTypeId, Timestamp, TypeSettings};
use serde::{Deserialize, Serialize};

/// The prices of a showtime at one instant.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PriceList {
    /// The categories, in seat map order.
    pub categories: Vec<CategoryPrice>,
    /// The tiers, cheapest first, including those that are over.
    pub tiers: Vec<Tier>,
}

/// What the next place of a category costs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CategoryPrice {
    /// The price that checkout asks.
    pub price: Money,
    /// The tier that has this price, or the full price.
    pub ticket_type: TicketTypeId,
}

/// A price below the full one, which every buyer gets until its quota is used or its time is up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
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
    /// How many of its tickets one order can have now. `None` if there is no limit.
    pub tickets_max: Option<u32>,
}

/// Whether a tier can be bought.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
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
    pub fn new(counts: &[CategoryCounts], types: &[TypeSettings], options: &ShowtimeOptions, now: Timestamp) -> Self {
        let numbered = (1..=u8::MAX).map(TicketTypeId).zip(types);
        let mut tiers: Vec<Tier> = numbered.filter_map(|(id, it)| Tier::new(id, it, counts, options, now)).collect();
        tiers.sort_by_key(|tier| tier.prices.iter().flatten().map(|price| price.amount).min());

        let mut list = Self { categories: Vec::new(), tiers };
        list.categories = counts.iter().map(|it| list.next_price(it.category, it.price, &[])).collect();
        list
    }

    /// What one more place costs in an order whose other places have the `chosen` types. `full` is the place's full
    /// price, which a hold keeps from the time when it was made.
    pub fn next_price(&self, category: CategoryId, full: Money, chosen: &[TicketTypeId]) -> CategoryPrice {
        let has_room = |tier: &&Tier| {
            let count = chosen.iter().filter(|id| **id == tier.id).count();
            tier.tickets_max.is_none_or(|max| count < max as usize)
        };
        let offers = self.tiers.iter().filter(has_room).filter_map(|tier| {
            let price = (*tier.prices.get(usize::from(category.0))?)?;
            Some(CategoryPrice { price, ticket_type: tier.id })
        });
        let full = CategoryPrice { price: full, ticket_type: TicketTypeId::FULL_PRICE };
        offers.chain([full]).min_by_key(|offer| (offer.price.amount, offer.ticket_type)).unwrap_or(full)
    }

    /// What the places of one order cost, apart from those whose types the buyer has `chosen`. `full` has the full price
    /// of each category.
    pub fn price_places(
        &self,
        places: impl IntoIterator<Item = (LineId, CategoryId)>,
        full: &[Money],
        chosen: &[(LineId, TicketTypeId)],
    ) -> Vec<(LineId, CategoryPrice)> {
        let mut types: Vec<_> = chosen.iter().map(|(_, ticket_type)| *ticket_type).collect();
        let mut prices = Vec::new();
        for (line_id, category) in places {
            let Some(&full) = full.get(usize::from(category.0)) else { continue };
            if chosen.iter().all(|(other, _)| *other != line_id) {
                let price = self.next_price(category, full, &types);
                types.push(price.ticket_type);
                prices.push((line_id, price));
            }
        }
        prices
    }

    /// The lowest and the highest price of the categories that have a free place or, if none has, of all.
    pub fn range(&self, counts: &[CategoryCounts]) -> Option<[Money; 2]> {
        let is_any_free = counts.iter().any(|it| it.available > 0);
        let on_sale = counts.iter().zip(&self.categories).filter(|(counts, _)| counts.available > 0 || !is_any_free);
        let prices = on_sale.map(|(_, it)| it.price);
        Some([prices.clone().min_by_key(|it| it.amount)?, prices.max_by_key(|it| it.amount)?])
    }
}

impl Tier {
    /// `None` unless the type is a tier, and is below the full price somewhere.
    fn new(
        id: TicketTypeId,
        settings: &TypeSettings,
        counts: &[CategoryCounts],
        options: &ShowtimeOptions,
        now: Timestamp,
    ) -> Option<Self> {
        let ticket_type = &settings.ticket_type;
        if ticket_type.is_retired || !settings.is_tier() {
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
        let until = settings.limits.until;
        let left = options.tickets_left(id, now);
        let state = match left {
            _ if until.is_some_and(|until| until <= now) => TierState::Ended,
            Some(0) => TierState::SoldOut,
            _ => TierState::OnSale,
        };
        let tickets_max = left.into_iter().chain(ticket_type.per_order_max).min();
        Some(Self { id, name: ticket_type.name.clone(), prices, until, state, tickets_max })
    }
}
