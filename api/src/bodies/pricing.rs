//! Ticket types, promo codes and tax rates.

use crate::money::{MoneyBody, MoneyInput, Prices};
use crate::serde_helpers::each_once;
use crate::time::Time;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use std::fmt;
use std::str::FromStr;
use utoipa::ToSchema;

/// A tax rate in percent, from 0 to 100 with up to three decimals, such as `19` or `8.875`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, ToSchema)]
#[schema(value_type = String)]
// The number is in thousandths of a percent.
pub struct TaxPercent(pub u32);

impl TaxPercent {
    /// 100 %.
    pub const MAX: Self = Self(100_000);
}

impl fmt::Display for TaxPercent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let rate = self.0;
        f.write_str(format!("{}.{:03}", rate / 1_000, rate % 1_000).trim_end_matches('0').trim_end_matches('.'))
    }
}

impl FromStr for TaxPercent {
    type Err = &'static str;

    /// Accepts a point or a comma before the decimals.
    fn from_str(text: &str) -> Result<Self, &'static str> {
        let text = text.trim();
        let (whole, decimals) = text.split_once(['.', ',']).unwrap_or((text, "0"));
        let is_number = |part: &str| (1..=3).contains(&part.len()) && part.bytes().all(|digit| digit.is_ascii_digit());
        let rate = format!("{whole}{decimals:0<3}").parse().ok().map(Self);
        rate.filter(|rate| is_number(whole) && is_number(decimals) && *rate <= Self::MAX)
            .ok_or("expected a percentage from 0 to 100 with up to three decimals, such as 19 or 8.875")
    }
}

impl Serialize for TaxPercent {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for TaxPercent {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(de::Error::custom)
    }
}

/// Who may choose a ticket type online: anybody, buyers whose promo code unlocks it, nobody (`counter`), or one
/// companion for each wheelchair space in the order.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum TicketAudienceName {
    #[default]
    Anybody,
    PromoCode,
    Counter,
    Companion,
}

impl TicketAudienceName {
    /// The name in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Anybody => "anybody",
            Self::PromoCode => "promoCode",
            Self::Counter => "counter",
            Self::Companion => "companion",
        }
    }
}

/// An alternative to the full price, such as a concession.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TicketTypeBody {
    /// The type's number within its showtime, from 1. The full price is 0.
    pub ticket_type: u8,
    pub name: String,
    /// What the holder must show at the door. It may be empty.
    pub condition: String,
    /// The prices by category name. The type is not offered in other categories.
    #[schema(value_type = BTreeMap<String, MoneyBody>)]
    pub prices: Prices<MoneyBody>,
    /// How many tickets of this type an online order may have.
    pub max_per_order: Option<u32>,
    #[schema(value_type = TicketAudienceName)]
    pub audience: String,
    /// `null` if the organisation's rate applies.
    pub tax_rate: Option<TaxPercent>,
    /// Whether the type is no longer sold.
    pub retired: bool,
    /// How many tickets of this type paid and pending orders may have together.
    pub quota: Option<u32>,
    /// When its sale ends.
    pub ends_at: Option<Time>,
    /// Whether the type is a tier, if that was set.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub tier: Option<bool>,
    /// How many can still be ordered, if there is a quota or the sale has ended.
    pub remaining: Option<u32>,
}

/// A showtime's ticket types.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct TicketTypeList {
    /// Incremented on each change.
    pub version: u64,
    pub items: Vec<TicketTypeBody>,
}

/// A ticket type in a request.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TicketTypeInput {
    #[schema(min_length = 1, max_length = 60)]
    pub name: String,
    /// What the holder must show at the door.
    #[serde(default)]
    #[schema(max_length = 120)]
    pub condition: String,
    /// The prices by category name. The type is not offered in other categories.
    #[serde(deserialize_with = "each_once")]
    #[schema(value_type = BTreeMap<String, MoneyInput>)]
    pub prices: Prices<MoneyInput>,
    /// How many tickets of this type an online order may have.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1)]
    pub max_per_order: Option<u32>,
    #[serde(default)]
    pub audience: TicketAudienceName,
    /// The rate, if it differs from the organisation's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tax_rate: Option<TaxPercent>,
    /// Stops selling the type.
    #[serde(default)]
    pub retired: bool,
    /// How many tickets of this type paid and pending orders may have together.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quota: Option<u32>,
    /// When its sale ends.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<Time>,
    /// Whether the shop gives every buyer this price while it lasts. If omitted, that is so for a type that has a quota
    /// or an end, and no condition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tier: Option<bool>,
}

/// The body of `POST /showtimes/{showtime}/ticket-types`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TicketTypesInput {
    /// The version that was read with the list that this one replaces.
    pub version: u64,
    /// All types. A type's position is its number, to which tickets refer: never reorder types, and retire one
    /// instead of removing it.
    #[schema(max_items = 30)]
    pub items: Vec<TicketTypeInput>,
}

/// The body of `POST /showtimes/{showtime}/promo-codes`. It has exactly one of `percentOff`, `amountOff` and
/// `unlocksTicketType`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PromoCodeInput {
    /// Letters from A to Z, digits and dashes. Case and white space are ignored.
    #[schema(min_length = 3, max_length = 32)]
    pub code: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 100)]
    pub percent_off: Option<u8>,
    /// The discount for the whole order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount_off: Option<MoneyInput>,
    /// The number of a ticket type that buyers with this code may choose.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unlocks_ticket_type: Option<u8>,
    /// How many orders may use the code.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1)]
    pub max_uses: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<Time>,
    /// How many tickets of an order get the discount or the unlocked type. A discount goes to the dearest ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_tickets: Option<u32>,
    /// The ticket types that get no discount. 0 is the full price.
    #[schema(value_type = Vec<u32>, max_items = 31)]
    #[serde(default)]
    pub excluded_ticket_types: Vec<u8>,
}

/// A promo code of one showtime.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PromoCodeBody {
    pub code: String,
    pub percent_off: Option<u8>,
    pub amount_off: Option<MoneyBody>,
    pub unlocks_ticket_type: Option<u8>,
    pub max_uses: Option<u32>,
    pub ends_at: Option<Time>,
    /// The orders that use the code. An order that ends unpaid or is voided gives its use back; a refunded one does not.
    /// In a tour created with release 0.7.0 or later, this counts the code's orders on all dates.
    pub uses: u32,
    /// How many tickets of an order get the discount or the unlocked type. A discount goes to the dearest ones.
    pub max_tickets: Option<u32>,
    /// The ticket types that get no discount. 0 is the full price.
    #[schema(value_type = Vec<u32>, max_items = 31)]
    pub excluded_ticket_types: Vec<u8>,
}

/// A showtime's promo codes, in alphabetical order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PromoCodeList {
    pub items: Vec<PromoCodeBody>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tax_rates_are_exact_decimals() {
        for (text, rate) in [("0", 0), ("10", 10_000), ("8.875", 8_875), ("5.5", 5_500), ("100", 100_000)] {
            assert_eq!(text.parse(), Ok(TaxPercent(rate)));
            assert_eq!(TaxPercent(rate).to_string(), text);
        }
        assert_eq!(" 7,70 ".parse(), Ok(TaxPercent(7_700)));
        for text in ["", ".5", "5.", "-1", "+1", "1e1", "100.001", "1.2345", "1.2.3", "19 %"] {
            assert!(text.parse::<TaxPercent>().is_err(), "{text}");
        }
    }
}
