//! The ticket types and promo code that are chosen for a hold, and their price.

use super::Money;
use serde::{Deserialize, Serialize};

/// The ticket type of a seat, or of standing places.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TicketChoice {
    /// The seat's label.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seat: Option<String>,
    /// The name of a standing area.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub area: Option<String>,
    /// The type's number. 0 is the full price.
    pub ticket_type: u16,
    /// How many places of the area have this type.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quantity: Option<u32>,
}

impl TicketChoice {
    /// Chooses a type for a seat.
    pub fn seat(label: impl Into<String>, ticket_type: u16) -> Self {
        Self { seat: Some(label.into()), area: None, ticket_type, quantity: None }
    }

    /// Chooses a type for some of an area's places.
    pub fn area(name: impl Into<String>, quantity: u32, ticket_type: u16) -> Self {
        Self { seat: None, area: Some(name.into()), ticket_type, quantity: Some(quantity) }
    }
}

/// The price of a hold with ticket types and a promo code.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Quote {
    /// One line for each seat and standing place.
    pub tickets: Vec<QuotedTicket>,
    /// The amount to pay.
    pub total: Money,
    /// The amount that has been taken off.
    pub discount: Money,
    /// The promo code, if an order would use it.
    pub promo_code: Option<String>,
    /// The total in cash at the counter, if it is rounded.
    pub cash_total: Option<Money>,
}

/// The price of a seat or standing place.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct QuotedTicket {
    /// The seat's label.
    pub seat: Option<String>,
    /// The area of a standing place.
    pub area: Option<String>,
    /// The price category.
    pub category: String,
    /// The type's number. 0 is the full price.
    pub ticket_type: u16,
    /// The price after the discount.
    pub price: Money,
    /// This ticket's share of the discount.
    pub discount: Money,
}
