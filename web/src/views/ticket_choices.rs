//! Ticket types and promo codes at checkout and on the order page.

use super::{HoldItem, Money};
use serde::Serialize;

/// The problem codes that the checkout explains beside its ticket types and promo code.
pub const PRICING_REFUSALS: [&str; 8] = [
    "promo_code_unknown",
    "promo_code_expired",
    "promo_code_used_up",
    "too_many_tries",
    "ticket_type_not_available",
    "ticket_type_limit",
    "wheelchair_space_required",
    "amount_changed",
];

/// The lines of a quote or an order, if they do not simply cost the list prices.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PricedItems {
    pub lines: Vec<PricedLine>,
    /// The discount, unless it is zero.
    pub discount: Option<Money>,
    /// The promo code that is used.
    pub promo_code: Option<String>,
}

/// The checkout's fields for ticket types and a promo code.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct TicketChoices {
    /// The places that have a choice of types.
    pub places: Vec<PlaceChoice>,
    /// Whether the promo code field is shown.
    pub takes_code: bool,
    /// The promo code, as it was typed.
    pub promo_code: String,
    /// Whether that code is valid.
    pub is_code_accepted: bool,
    /// Why the code was refused: one of [`PRICING_REFUSALS`].
    pub code_refusal: Option<&'static str>,
    /// Why the types or the total were refused: one of [`PRICING_REFUSALS`].
    pub refusal: Option<&'static str>,
    /// The limit of a type that was chosen too often.
    pub max: u32,
}

/// The choice of a type for one place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlaceChoice {
    pub field: String,
    /// The place, with its full price.
    pub item: HoldItem,
    /// The alternatives to the full price.
    pub options: Vec<TypeOption>,
    pub chosen: u8,
    /// The number of the tier that takes the place of the full price, or 0.
    pub tier: u8,
}

impl PlaceChoice {
    /// A choice between the full price of `item` and `options`.
    pub const fn new(field: String, item: HoldItem, options: Vec<TypeOption>, chosen: u8) -> Self {
        Self { field, item, options, chosen, tier: 0 }
    }
}

/// A ticket type that a buyer can choose.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TypeOption {
    pub number: u8,
    pub name: String,
    /// What the holder must show at the door. It may be empty.
    pub condition: String,
    /// Its price for this place.
    pub price: Money,
}

/// A place with its price before the discount.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PricedLine {
    pub item: HoldItem,
    /// Empty for the full price.
    pub type_name: String,
}
