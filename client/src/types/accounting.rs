//! Order balances, the limit for clerks, postal addresses and a showtime's own tax rate.

use super::{Money, OrderId};
use serde::{Deserialize, Serialize};

/// The amounts that an order owes.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OrderBalance {
    /// The order.
    pub order_id: OrderId,
    /// The rest of an unpaid order's total, plus the shortfall.
    pub outstanding: Money,
    /// Money that the buyer got back twice, through a refund and a recalled transfer, and still owes.
    pub shortfall: Money,
    /// The shortfall that was written off.
    pub written_off: Money,
}

/// How a customer pays an existing order at the counter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum CounterTender {
    /// In cash.
    Cash,
    /// By card terminal.
    Terminal,
}

/// The rules for refunds through the API.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RefundSettings {
    /// Always `true`: a refund that a retry could pay twice needs an `Idempotency-Key`.
    pub require_idempotency_key: bool,
}

/// The limit for staff without the scope `money`.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CounterSettings {
    /// How much they may pay out, waive and give away for one order, in whole currency units. `None` means four
    /// times the showtime's highest full price.
    pub limit: Option<u32>,
    /// How much ticket types and a promo code may take off one order, in whole currency units. `Some(None)` removes the
    /// limit, and `None` keeps it. A response without a limit has `None`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reduction_limit: Option<Option<u32>>,
}

/// A showtime's own tax rate.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ShowtimeTax {
    /// The rate in percent. `None` means the organisation's rate.
    pub rate: Option<String>,
    /// Why no VAT is charged. Rate 0 requires it.
    #[serde(default)]
    pub exemption_note: String,
}

/// A postal address in fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PostalAddress {
    /// The street and number, or the post office box.
    pub line1: String,
    /// The second line. May be empty.
    #[serde(default)]
    pub line2: String,
    /// The postal code. May be empty.
    #[serde(default)]
    pub postal_code: String,
    /// The town or city.
    pub city: String,
    /// The ISO 3166-1 alpha-2 code.
    pub country: String,
}

impl PostalAddress {
    /// Creates an address without a second line.
    pub fn new(line1: &str, postal_code: &str, city: &str, country: &str) -> Self {
        let [line1, postal_code, city, country] = [line1, postal_code, city, country].map(str::to_owned);
        Self { line1, line2: String::new(), postal_code, city, country }
    }
}

/// The work that cancelling a showtime leaves to staff.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CancellationTasks {
    /// The orders without an email address that have tickets or are owed money.
    pub unreachable_order_ids: Vec<OrderId>,
    /// The amount to pay out in cash.
    pub cash: Money,
    /// The amount to refund on the card terminal.
    pub terminal: Money,
    /// The amount to refund by bank transfer.
    pub transfer: Money,
}
