//! The ticket types and promo code that are chosen for a hold, and their price.

use crate::money::MoneyBody;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The ticket type of a seat, or of standing places. Send either `seat` or `area`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TicketChoice {
    /// A seat's label, such as `Stalls-C-12`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seat: Option<String>,
    /// The name of a standing area.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub area: Option<String>,
    /// The type's number. `0` is the full price. Default: the current tier.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<u8>,
    /// With `area`: how many of its places have this type. Default 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 100)]
    pub quantity: Option<u32>,
}

/// The body of `POST /holds/{id}/quote`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct QuoteInput {
    /// The ticket types. Other places get the current tier, or else the full price.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub tickets: Vec<TicketChoice>,
    /// A promo code. Case and spaces are ignored.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 100)]
    pub promo_code: Option<String>,
    /// Not needed: from cluster version 7, tiers always apply.
    #[serde(default)]
    pub apply_tiers: bool,
}

/// The price of a hold with ticket types and a promo code. A quote reserves no use of the code.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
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
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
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
