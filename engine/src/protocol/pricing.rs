//! Ticket types and promo codes, which buyers choose at checkout. All commands need level 4.
//! `docs/engine/pricing.md` has the rules.

use crate::{
    CategoryId, HoldId, LineId, Money, PlaceOrder, ShowtimeId, TaxRate, TaxTerms, TaxTotal, TicketTypeId, Timestamp,
    UserId,
};
use serde::{Deserialize, Serialize};

/// The maximum number of ticket types of a showtime, including retired ones.
pub const TICKET_TYPES_MAX: usize = 30;

/// The maximum length of a ticket type's name, in characters.
pub const TICKET_TYPE_NAME_LEN_MAX: usize = 60;

/// The maximum length of a ticket type's condition, in characters.
pub const TICKET_TYPE_CONDITION_LEN_MAX: usize = 120;

/// The maximum number of promo codes of a showtime, including ended ones.
pub const PROMO_CODES_MAX: usize = 1_000;

/// The maximum length of a promo code.
pub const PROMO_CODE_LEN_MAX: usize = 32;

/// Who may choose a ticket type online. Staff at the counter may choose any type that is not retired.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TicketAudience {
    /// Every buyer.
    Anybody,
    /// Buyers whose promo code unlocks the type.
    PromoCode,
    /// Nobody: the type is sold only at the counter.
    Counter,
    /// One companion for each wheelchair space in the order.
    Companion,
}

/// An alternative to the full price, such as a concession.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TicketType {
    /// The name, unique among the types that are not retired.
    pub name: String,
    /// What the holder must show at the door. It may be empty.
    pub condition: String,
    /// The price in each category, in minor units and seat map order. `None` where the type is not offered.
    pub prices: Vec<Option<i64>>,
    /// How many tickets of this type an online order may have.
    pub per_order_max: Option<u32>,
    /// Who may choose it.
    pub audience: TicketAudience,
    /// The tax rate, if it differs from the showtime's.
    pub tax_rate: Option<TaxRate>,
    /// Whether it is no longer sold. Types are never removed, because sold tickets refer to them.
    pub is_retired: bool,
}

/// What a promo code does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PromoEffect {
    /// Takes 1 to 100 percent off the order, rounded half up.
    Percent(u8),
    /// Takes an amount in minor units off the order, but no more than it costs.
    Amount(i64),
    /// Lets the buyer choose a ticket type.
    Unlock(TicketTypeId),
}

/// A promo code of one showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PromoCode {
    /// 3 to [`PROMO_CODE_LEN_MAX`] upper-case ASCII letters, digits and dashes: see [`normalise_promo_code`].
    pub code: String,
    /// The effect.
    pub effect: PromoEffect,
    /// How many orders may use it.
    pub uses_max: Option<u32>,
    /// When it ends.
    pub until: Option<Timestamp>,
}

/// Converts a code as it was typed to its stored form: upper case, without white space.
pub fn normalise_promo_code(typed: &str) -> String {
    typed.chars().filter(|letter| !letter.is_whitespace()).map(|letter| letter.to_ascii_uppercase()).collect()
}

/// The characters by which typed codes are compared: upper case, without spaces, dashes and invisible characters.
pub fn fold_code(typed: &str) -> impl Iterator<Item = char> {
    let is_dash = |it| {
        matches!(
            it,
            '-' | '\u{58a}' | '\u{5be}' | '\u{2010}'
                ..='\u{2015}'
                    | '\u{2043}'
                    | '\u{2212}'
                    | '\u{2e3a}'
                    | '\u{2e3b}'
                    | '\u{fe58}'
                    | '\u{fe63}'
                    | '\u{ff0d}'
        )
    };
    let is_invisible = |it| matches!(it, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}');
    typed
        .chars()
        .filter(move |&it| !(it.is_whitespace() || is_dash(it) || is_invisible(it)))
        .flat_map(char::to_uppercase)
}

/// A promo code and its number of uses.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PromoCodeView {
    /// The code.
    pub promo: PromoCode,
    /// The orders that use it. An order that ends unpaid or is voided gives its use back; a refunded one does not.
    pub uses: u32,
}

/// What a checkout needs to know about a showtime. It changes with [`Event::PricingChanged`](crate::Event).
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PricingOptions {
    /// The version of `types`; 0 before the first change.
    pub version: u64,
    /// The ticket types.
    pub types: Vec<TicketType>,
    /// Whether the showtime has any promo code.
    pub has_promo_codes: bool,
    /// The current tax terms, if receipts are issued.
    pub tax: Option<TaxTerms>,
}

/// The ticket types and the promo code that were chosen for a hold.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TicketSelection {
    /// The type of each place; the others have the full price. An area's standing places count from 0 within the hold.
    pub types: Vec<(LineId, TicketTypeId)>,
    /// The promo code, as it was typed.
    pub promo_code: Option<String>,
}

/// Asks for the price of a selection: [`ShardAnswer::Quote`](crate::ShardAnswer::Quote). The hold of a
/// [counter customer](UserId::counter_customer) is priced by the counter's rules.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuoteRequest {
    /// The hold.
    pub hold: HoldId,
    /// The hold's owner.
    pub user: UserId,
    /// The selection.
    pub selection: TicketSelection,
}

/// The price of one place.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuotedLine {
    /// The place.
    pub line_id: LineId,
    /// Its category.
    pub category: CategoryId,
    /// Its type.
    pub ticket_type: TicketTypeId,
    /// The price to pay, after the discount, in minor units.
    pub price: i64,
    /// Its share of the discount, in minor units.
    pub discount: i64,
}

/// The price of a selection.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quote {
    /// The lines, ordered by id.
    pub lines: Vec<QuotedLine>,
    /// The sum of their prices.
    pub total: Money,
    /// The sum of their discounts.
    pub discount: Money,
    /// The promo code, which is valid.
    pub promo: Option<PromoCode>,
    /// Whether an order would use the code: it lowers the price, or a line has the type that it unlocks.
    pub uses_promo: bool,
}

/// Replaces a showtime's ticket types. Idempotent. Orders keep their prices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetTicketTypes {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The [version](PricingOptions::version) that the caller has read. A type's position is its id, so two changes of
    /// one version must not both succeed.
    pub version: u64,
    /// All types, at least as many as before and at most [`TICKET_TYPES_MAX`].
    pub types: Vec<TicketType>,
}

/// Creates or changes a promo code, and keeps its uses. To end a code, set `until`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutPromoCode {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The code.
    pub promo: PromoCode,
}

/// Places an order with ticket types or a promo code. Returns [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlacePricedOrder {
    /// The order.
    pub order: PlaceOrder,
    /// The buyer's name.
    pub name: Option<String>,
    /// A shop's own reference.
    pub reference: Option<String>,
    /// The selection.
    pub selection: TicketSelection,
    /// The total that the buyer saw.
    pub expected_total: Money,
}

/// The sold tickets of one type and category. Amounts are in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TypeSales {
    /// The number of tickets.
    pub quantity: u64,
    /// The sum of their prices.
    pub revenue: i64,
    /// The sum of their discounts.
    pub discount: i64,
}

/// A showtime's sold tickets, broken down. Refunded and exchanged tickets are left out.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SalesBreakdown {
    /// By ticket type and category.
    pub by_type: std::collections::BTreeMap<(TicketTypeId, CategoryId), TypeSales>,
    /// By promo code.
    pub by_promo_code: std::collections::BTreeMap<String, TypeSales>,
    /// The part that was sold at the counter.
    pub at_counter: TypeSales,
    /// The sums of all receipts and credit notes, ordered by rate.
    pub taxes: Vec<TaxTotal>,
}

/// Splits `amount` in proportion to `weights`, by largest remainder and with ties going to the earlier share. The shares
/// add up to `amount`, and none exceeds its weight unless `amount` exceeds their sum. If all weights are 0, they count
/// as equal. No argument may be negative.
///
/// ```
/// assert_eq!(vestibule_engine::allocate(100, &[500, 500, 500]), [34, 33, 33]);
/// ```
pub fn allocate(amount: i64, weights: &[i64]) -> Vec<i64> {
    let are_equal = weights.iter().all(|&weight| weight == 0);
    let weights = weights.iter().map(|&weight| if are_equal { 1 } else { i128::from(weight) });
    let sum: i128 = weights.clone().sum();
    let exact: Vec<i128> = weights.map(|weight| weight * i128::from(amount)).collect();
    let mut shares: Vec<i64> = exact.iter().map(|exact| (exact / sum) as i64).collect();
    let mut order: Vec<usize> = (0..shares.len()).collect();
    order.sort_by_key(|&index| std::cmp::Reverse(exact[index] % sum));
    let left = amount - shares.iter().sum::<i64>();
    order.into_iter().take(left as usize).for_each(|index| shares[index] += 1);
    shares
}

impl TicketTypeId {
    /// This type in a showtime's list. `None` for the full price.
    pub fn find_in(self, types: &[TicketType]) -> Option<&TicketType> {
        types.get(usize::from(self.0).checked_sub(1)?)
    }
}

impl PromoEffect {
    /// The discount on tickets that cost `subtotal` together.
    pub(crate) fn discount_on(self, subtotal: i64) -> i64 {
        match self {
            Self::Percent(percent) => ((i128::from(subtotal) * i128::from(percent) + 50) / 100) as i64,
            Self::Amount(amount) => amount.min(subtotal),
            Self::Unlock(_) => 0,
        }
    }
}
