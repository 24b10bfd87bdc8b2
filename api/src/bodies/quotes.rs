//! The ticket types and promo code that are chosen for a hold, and their price.

use crate::bodies::seating::Seating;
use crate::money::MoneyBody;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{Money, Quote, QuotedLine};

/// The ticket type of a seat, or of standing places. Send either `seat` or `area`.
#[derive(Debug, Clone, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TicketChoice {
    /// A seat's label, such as `Stalls-C-12`.
    pub seat: Option<String>,
    /// The name of a standing area.
    pub area: Option<String>,
    /// The type's number. `0` is the full price. Default: the current tier.
    pub ticket_type: Option<u8>,
    /// With `area`: how many of its places have this type. Default 1.
    #[schema(minimum = 1, maximum = 100)]
    pub quantity: Option<u32>,
}

/// The body of `POST /holds/{id}/quote`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct QuoteInput {
    /// The ticket types. Other places get the current tier, or else the full price.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub tickets: Vec<TicketChoice>,
    /// A promo code. Case and spaces are ignored.
    #[schema(min_length = 1, max_length = 100)]
    pub promo_code: Option<String>,
    /// Not needed: from cluster version 7, tiers always apply.
    #[serde(default)]
    pub apply_tiers: bool,
}

/// The price of a hold with ticket types and a promo code. A quote reserves no use of the code.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct QuoteBody {
    /// One line for each seat and standing place.
    pub tickets: Vec<QuotedTicketBody>,
    /// The amount to pay.
    pub total: MoneyBody,
    /// The amount that has been taken off.
    pub discount: MoneyBody,
    /// The promo code, if an order would use it.
    pub promo_code: Option<String>,
    /// The total in cash, if the currency's smallest coin requires rounding. Only at the counter.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub cash_total: Option<MoneyBody>,
}

/// The price of a seat or standing place.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct QuotedTicketBody {
    /// The seat's label, or `null` for a standing place.
    pub seat: Option<String>,
    /// The area's name, or `null` for a seat.
    pub area: Option<String>,
    pub category: String,
    /// The type's number. `0` is the full price.
    pub ticket_type: u8,
    /// The price after the discount.
    pub price: MoneyBody,
    /// This ticket's share of the discount.
    pub discount: MoneyBody,
}

impl QuoteBody {
    /// Describes a quote. The prices of `seating` are not used.
    pub fn new(quote: &Quote, seating: Seating<'_>) -> Self {
        let money = |amount| Money { amount, ..quote.total }.into();
        let ticket = |line: &QuotedLine| QuotedTicketBody {
            seat: line.line_id.as_seat().and_then(|seat| seating.index.label(seat)).map(str::to_owned),
            area: line.line_id.as_standing().and_then(|(area, _)| seating.map.area(area)).map(|area| area.name.clone()),
            category: seating.map.category(line.category).map(|it| it.name.clone()).unwrap_or_default(),
            ticket_type: line.ticket_type.0,
            price: money(line.price),
            discount: money(line.discount),
        };
        Self {
            tickets: quote.lines.iter().map(ticket).collect(),
            total: quote.total.into(),
            cash_total: None,
            discount: quote.discount.into(),
            promo_code: quote.promo.as_ref().filter(|_| quote.uses_promo).map(|promo| promo.code.clone()),
        }
    }
}
