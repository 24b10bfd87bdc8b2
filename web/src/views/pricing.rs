//! The organiser's ticket types and promo codes.

use super::{Forms, Moment, Money, PageView, PriceBand, Show};
use serde::Serialize;

/// A performance's ticket types and promo codes, or the form for one of them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PricingPage {
    pub bands: Vec<PriceBand>,
    /// The ISO 4217 currency code.
    pub currency: String,
    /// The types, in the order of their numbers.
    pub types: Vec<TicketTypeRow>,
    /// The codes, in alphabetical order.
    pub codes: Vec<PromoCodeRow>,
    /// The open form: `type`, `code`, or empty for none.
    pub editor: &'static str,
    /// The number of the type, or the code, that the form changes. Empty for a new one.
    pub edited: String,
    /// The number of the event's other upcoming performances.
    pub other_dates: u64,
    pub show: Show,
    pub forms: Forms,
    /// The ticket types that cost more than the full price.
    pub dearer_types: Vec<String>,
    /// Whether the uses of a code count on all dates of the tour.
    pub shares_uses: bool,
}

impl PageView for PricingPage {
    fn template(&self) -> &'static str {
        "organiser/pricing.html"
    }
}

/// A ticket type in the organiser's list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct TicketTypeRow {
    pub name: String,
    /// What the holder must show at the door.
    pub condition: String,
    /// The price in each band, where it is offered.
    pub prices: Vec<Option<Money>>,
    /// Who may choose it: `anybody`, `code`, `counter` or `companion`.
    pub audience: &'static str,
    pub per_order_max: Option<u32>,
    /// Its own tax rate.
    pub tax_percent: Option<String>,
    /// Whether it is no longer sold.
    pub is_retired: bool,
    pub quota: Option<u32>,
    pub quota_used: u32,
    /// The end of its sale.
    pub until: Option<Moment>,
}

/// A promo code in the organiser's list. It has one of `percent`, `amount` and `unlocks`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PromoCodeRow {
    pub code: String,
    /// The discount in percent.
    pub percent: Option<u8>,
    /// The discount per order.
    pub amount: Option<Money>,
    /// The name of the ticket type that it unlocks.
    pub unlocks: Option<String>,
    /// The orders that use it.
    pub uses: u32,
    /// How many orders may use it.
    pub uses_max: Option<u32>,
    /// When it ends.
    pub until: Option<Moment>,
    /// Whether that time has passed.
    pub has_ended: bool,
}
