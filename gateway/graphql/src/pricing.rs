//! The schema's types for ticket types, phases and quotes. Their comments are the schema's descriptions.

use crate::types::{DateTime, Entry, Money};
use async_graphql::{Enum, SimpleObject};
use serde::{Deserialize, Deserializer};
use std::collections::BTreeMap;

/// The price of a category.
#[derive(SimpleObject)]
pub(crate) struct CategoryPrice {
    category: String,
    price: Money,
}

/// GraphQL has no maps, so the JSON API's prices by category become a list.
fn price_list<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<CategoryPrice>, D::Error> {
    let prices = BTreeMap::<String, Money>::deserialize(deserializer)?;
    Ok(prices.into_iter().map(|(category, price)| CategoryPrice { category, price }).collect())
}

/// A showtime's ticket types.
#[derive(SimpleObject, Deserialize)]
pub(crate) struct TicketTypeList {
    items: Vec<TicketType>,
}

/// An alternative to the full price, such as a concession.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct TicketType {
    /// The type's number within its showtime, from 1. The full price is 0.
    ticket_type: u8,
    name: String,
    /// What the holder must show at the door. It may be empty.
    condition: String,
    /// The type is not offered in other categories.
    #[serde(deserialize_with = "price_list")]
    prices: Vec<CategoryPrice>,
    /// How many tickets of this type an online order may have.
    max_per_order: Option<u32>,
    audience: TicketAudience,
    /// Whether the type is no longer sold.
    retired: bool,
    /// How many tickets of this type paid and pending orders may have together.
    quota: Option<u32>,
    /// When its sale ends.
    ends_at: Option<DateTime>,
    /// Whether the type is a tier, if that was set.
    tier: Option<bool>,
    /// How many can still be ordered, if there is a quota or the sale has ended.
    remaining: Option<u32>,
}

/// Who may choose a ticket type online.
#[derive(Enum, Deserialize, Clone, Copy, PartialEq, Eq)]
#[serde(rename_all = "camelCase")]
pub(crate) enum TicketAudience {
    Anybody,
    /// Buyers whose promo code unlocks it.
    PromoCode,
    /// Nobody: only the box office sells it.
    Counter,
    /// One companion for each wheelchair space in the order.
    Companion,
}

/// The phases of a sale.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Phases {
    /// The name of the current phase. It may be empty.
    current_name: String,
    upcoming: Vec<Phase>,
}

/// A scheduled change of a sale. Settings that are `null` stay as they are.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Phase {
    name: String,
    starts_at: DateTime,
    entry: Option<Entry>,
    /// The prices that change.
    #[serde(deserialize_with = "price_list")]
    prices: Vec<CategoryPrice>,
    max_seats_per_buyer: Option<u32>,
    /// How many buyers are called per minute.
    rate_per_minute: Option<u32>,
}

/// What an order of a hold would cost.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Quote {
    /// One line for each seat and standing place.
    tickets: Vec<QuotedTicket>,
    /// The amount to pay.
    total: Money,
    /// The amount that has been taken off.
    discount: Money,
    /// The promo code, if an order would use it.
    promo_code: Option<String>,
}

/// The price of a seat or standing place.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct QuotedTicket {
    /// The seat's label, or `null` for a standing place.
    seat: Option<String>,
    /// The area's name, or `null` for a seat.
    area: Option<String>,
    category: String,
    /// The type's number. 0 is the full price.
    ticket_type: u8,
    /// The price after the discount.
    price: Money,
    /// This ticket's share of the discount.
    discount: Money,
}
