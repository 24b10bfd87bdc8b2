//! Counter sales and seat exchanges.

use super::{HoldId, Money, PassId, Quote, TicketChoice};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// A counter hold with its ticket types and promo code.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CounterBasket {
    /// The hold.
    pub hold_id: HoldId,
    /// The ticket types. Other places get the current tier, or else the full price.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub tickets: Vec<TicketChoice>,
    /// A promo code. Complimentary tickets take none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub promo_code: Option<String>,
}

impl CounterBasket {
    /// A hold at the current price.
    pub fn new(hold_id: HoldId) -> Self {
        Self { hold_id, tickets: Vec::new(), promo_code: None }
    }
}

/// How a counter sale is paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum CounterSaleMethod {
    /// Cash.
    Cash,
    /// The organiser's card terminal.
    Terminal,
    /// A later bank transfer.
    Invoice,
}

/// `POST /showtimes/{id}/counter-sales`
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CounterSale {
    /// The hold and its ticket types.
    #[serde(flatten)]
    pub basket: CounterBasket,
    /// The quoted total.
    pub expected_total: Money,
    /// How it is paid.
    pub method: CounterSaleMethod,
    /// The deadline of an invoice, instead of the default.
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub pay_by: Option<OffsetDateTime>,
    /// The address that the tickets are sent to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The customer's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

impl CounterSale {
    /// Creates a request with only the required fields.
    pub fn new(basket: CounterBasket, expected_total: Money, method: CounterSaleMethod) -> Self {
        Self { basket, expected_total, method, pay_by: None, email: None, name: None }
    }
}

/// `POST /showtimes/{id}/complimentary-sales`
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ComplimentarySale {
    /// The hold and its ticket types.
    #[serde(flatten)]
    pub basket: CounterBasket,
    /// The quoted total, which is waived.
    pub expected_total: Money,
    /// Why the tickets are free.
    pub reason: String,
    /// The address that the tickets are sent to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The guest's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

impl ComplimentarySale {
    /// Creates a request with only the required fields.
    pub fn new(basket: CounterBasket, expected_total: Money, reason: impl Into<String>) -> Self {
        Self { basket, expected_total, reason: reason.into(), email: None, name: None }
    }
}

/// Passes of an order, and the counter hold whose places replace them.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Exchange {
    /// The passes to void.
    pub pass_ids: Vec<PassId>,
    /// The hold.
    pub hold_id: HoldId,
    /// The types of the new tickets. Other places keep the type of the ticket that they replace, if it is on sale.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub tickets: Vec<TicketChoice>,
    /// Why money is waived or paid out, for the audit log. A quote ignores it.
    #[serde(skip)]
    pub reason: Option<String>,
}

impl Exchange {
    /// An exchange for tickets of the same types.
    pub fn new(pass_ids: Vec<PassId>, hold_id: HoldId) -> Self {
        Self { pass_ids, hold_id, tickets: Vec::new(), reason: None }
    }
}

/// The price of an exchange.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExchangeQuote {
    /// The new tickets.
    pub quote: Quote,
    /// The price of the old tickets.
    pub old_total: Money,
    /// Positive if the customer owes it, negative if the customer gets it back.
    pub difference: Money,
    /// The difference in cash, if it is rounded.
    pub cash_difference: Option<Money>,
}

/// What happens to the difference of an exchange.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum ExchangeSettlement {
    /// It is taken or paid out in cash.
    Cash,
    /// It is taken or paid out at the card terminal.
    Terminal,
    /// It becomes due like any refund. It must not be positive.
    Refund,
    /// No money moves.
    Waive,
}
