//! Ticket types and promo codes.

use super::Money;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use time::OffsetDateTime;

/// Who may choose a ticket type online.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum TicketAudience {
    /// Every buyer.
    #[default]
    Anybody,
    /// Buyers whose promo code unlocks the type.
    PromoCode,
    /// Nobody: the type is sold only at the counter.
    Counter,
    /// One companion for each wheelchair space in the order.
    Companion,
    /// A value that this version does not know.
    #[serde(other)]
    Unknown,
}

/// The settings of a ticket type.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TicketTypeSettings {
    /// The name.
    pub name: String,
    /// What the holder must show at the door. It may be empty.
    pub condition: String,
    /// The prices by category name. The type is not offered in other categories.
    pub prices: BTreeMap<String, Money>,
    /// How many tickets of this type an online order may have.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_per_order: Option<u32>,
    /// Who may choose it.
    pub audience: TicketAudience,
    /// The tax rate in percent, such as `8.875`, if it differs from the organisation's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tax_rate: Option<String>,
    /// Whether it is no longer sold.
    pub retired: bool,
    /// How many can be ordered in total.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quota: Option<u32>,
    /// When its sale ends.
    #[serde(default, with = "time::serde::rfc3339::option", skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<OffsetDateTime>,
    /// Whether the shop gives every buyer this price while it lasts. If `None`, that is so for a type that has a quota or
    /// an end, and no condition.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tier: Option<bool>,
}

impl TicketTypeSettings {
    /// A type that anybody may choose.
    pub fn new(name: impl Into<String>, prices: BTreeMap<String, Money>) -> Self {
        Self { name: name.into(), prices, ..Self::default() }
    }
}

/// An alternative to the full price, such as a concession.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TicketType {
    /// Its number within the showtime, from 1. The full price is 0.
    pub ticket_type: u16,
    /// Its settings.
    #[serde(flatten)]
    pub settings: TicketTypeSettings,
    /// How many can still be ordered, if there is a quota or its sale has ended.
    pub remaining: Option<u32>,
}

/// A showtime's ticket types.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct TicketTypes {
    /// Incremented on each change.
    pub version: u64,
    /// All types, including retired ones.
    pub items: Vec<TicketType>,
}

/// The settings of a promo code. Set exactly one of `percent_off`, `amount_off` and `unlocks_ticket_type`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PromoCodeSettings {
    /// 3 to 32 letters, digits and dashes.
    pub code: String,
    /// The discount in percent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub percent_off: Option<u16>,
    /// The discount for the whole order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount_off: Option<Money>,
    /// The number of a ticket type that buyers with this code may choose.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unlocks_ticket_type: Option<u16>,
    /// How many orders may use it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_uses: Option<u32>,
    /// When it ends.
    #[serde(default, with = "time::serde::rfc3339::option", skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<OffsetDateTime>,
    /// How many tickets of an order get the discount or the unlocked type.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_tickets: Option<u32>,
    /// The numbers of the ticket types that get no discount. 0 is the full price.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub excluded_ticket_types: Vec<u16>,
}

impl PromoCodeSettings {
    /// A code without an effect, a limit or an end.
    pub fn new(code: impl Into<String>) -> Self {
        Self { code: code.into(), ..Self::default() }
    }
}

/// A promo code of one showtime.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PromoCode {
    /// Its settings.
    #[serde(flatten)]
    pub settings: PromoCodeSettings,
    /// The orders that use it.
    pub uses: u32,
}

/// A showtime's promo codes.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PromoCodes {
    /// All codes, in alphabetical order.
    pub items: Vec<PromoCode>,
}
