//! Conversions for [`bodies::pricing`](crate::bodies::pricing).

use crate::bodies::pricing::{PromoCodeBody, PromoCodeList, TaxPercent, TicketAudienceName, TicketTypeBody};
use crate::time::Time;
use vestibule_engine::{Currency, Money, PromoCodeView, PromoEffect, SeatMap, TaxRate, TicketAudience, TicketType};

impl From<TaxRate> for TaxPercent {
    fn from(rate: TaxRate) -> Self {
        Self(rate.0)
    }
}

impl From<TaxPercent> for TaxRate {
    fn from(percent: TaxPercent) -> Self {
        Self(percent.0)
    }
}

impl From<TicketAudience> for TicketAudienceName {
    fn from(audience: TicketAudience) -> Self {
        match audience {
            TicketAudience::Anybody => Self::Anybody,
            TicketAudience::PromoCode => Self::PromoCode,
            TicketAudience::Counter => Self::Counter,
            TicketAudience::Companion => Self::Companion,
        }
    }
}

impl From<TicketAudienceName> for TicketAudience {
    fn from(name: TicketAudienceName) -> Self {
        match name {
            TicketAudienceName::Anybody => Self::Anybody,
            TicketAudienceName::PromoCode => Self::PromoCode,
            TicketAudienceName::Counter => Self::Counter,
            TicketAudienceName::Companion => Self::Companion,
        }
    }
}

impl TicketTypeBody {
    /// All of a showtime's types, including retired ones and those that buyers cannot choose.
    pub fn list(types: &[TicketType], map: &SeatMap, currency: Currency) -> Vec<Self> {
        let body = |(it, ticket_type): (&TicketType, u8)| Self {
            ticket_type,
            name: it.name.clone(),
            condition: it.condition.clone(),
            prices: (map.categories.iter().zip(&it.prices))
                .filter_map(|(category, &amount)| {
                    Some((category.name.clone(), Money { amount: amount?, currency }.into()))
                })
                .collect(),
            max_per_order: it.per_order_max,
            audience: TicketAudienceName::from(it.audience).as_str().to_owned(),
            tax_rate: it.tax_rate.map(TaxPercent::from),
            retired: it.is_retired,
            quota: None,
            ends_at: None,
            tier: None,
            remaining: None,
        };
        types.iter().zip(1..=u8::MAX).map(body).collect()
    }
}

impl PromoCodeBody {
    pub fn new(view: &PromoCodeView, currency: Currency) -> Self {
        let (percent_off, amount_off, unlocks_ticket_type) = match view.promo.effect {
            PromoEffect::Percent(percent) => (Some(percent), None, None),
            PromoEffect::Amount(amount) => (None, Some(Money { amount, currency }.into()), None),
            PromoEffect::Unlock(ticket_type) => (None, None, Some(ticket_type.0)),
        };
        let code = view.promo.code.clone();
        let max_uses = view.promo.uses_max;
        let ends_at = view.promo.until.map(Time::from);
        Self {
            code,
            percent_off,
            amount_off,
            unlocks_ticket_type,
            max_uses,
            ends_at,
            uses: view.uses,
            max_tickets: None,
            excluded_ticket_types: Vec::new(),
        }
    }
}

impl PromoCodeList {
    pub fn new(codes: &[PromoCodeView], currency: Currency) -> Self {
        Self { items: codes.iter().map(|view| PromoCodeBody::new(view, currency)).collect() }
    }
}
