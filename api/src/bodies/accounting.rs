//! What orders owe, the limit for clerks, postal addresses and a showtime's own tax rate.

use super::cash_up::CounterRefundMethod;
use super::pricing::TaxPercent;
use crate::ids::OrderId;
use crate::money::{MoneyBody, MoneyInput};
use crate::serde_helpers::clearable;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// What an order owes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrderBalanceBody {
    pub order_id: OrderId,
    /// The rest of an unpaid order's total, plus the shortfall.
    pub outstanding: MoneyBody,
    /// Money that the buyer got back twice, through a refund and a recalled transfer, and still owes.
    pub shortfall: MoneyBody,
    pub written_off: MoneyBody,
}

/// The payment of an existing order at the counter.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CounterPaymentInput {
    /// The whole outstanding amount, before any cash rounding.
    pub amount: MoneyInput,
    pub method: CounterRefundMethod,
}

/// The write-off of a shortfall.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct WriteOffInput {
    /// The whole shortfall.
    pub amount: MoneyInput,
    #[schema(min_length = 1, max_length = 200)]
    pub reason: String,
}

/// The rules for refunds through the API.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RefundSettings {
    /// Always `true`: a refund that a retry could pay twice needs an `Idempotency-Key`.
    pub require_idempotency_key: bool,
}

/// What staff without the scope `money` may do at the counter.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CounterSettings {
    /// How much they may pay out, waive and give away for one order, in whole units of its currency. `null` means four
    /// times the showtime's highest full price.
    #[schema(required, maximum = 100_000_000)]
    pub limit: Option<u32>,
    /// How much ticket types and a promo code may take off one order, in whole units of its currency. Tiers do not count.
    /// `null` means no limit.
    #[schema(maximum = 100_000_000)]
    pub reduction_limit: Option<u32>,
}

/// A change to the limits at the counter. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CounterSettingsPatch {
    /// How much staff without the scope `money` may pay out, waive and give away for one order, in whole units of its
    /// currency. `null` means four times the showtime's highest full price.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u32>, maximum = 100_000_000)]
    pub limit: Option<Option<u32>>,
    /// How much ticket types and a promo code may take off one order, in whole units of its currency. Tiers do not count.
    /// `null` means no limit.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u32>, maximum = 100_000_000)]
    pub reduction_limit: Option<Option<u32>>,
}

/// A showtime's own tax rate.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ShowtimeTax {
    /// `null` means the organisation's rate. Ticket types with a rate of their own keep it.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required)]
    pub rate: Option<TaxPercent>,
    /// Why no VAT is charged. Rate 0 requires it.
    #[serde(default)]
    #[schema(max_length = 200)]
    pub exemption_note: String,
}

/// A change to a showtime's own tax rate. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ShowtimeTaxPatch {
    /// `null` means the organisation's rate, and removes the note. Ticket types with a rate of their own keep it.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<TaxPercent>)]
    pub rate: Option<Option<TaxPercent>>,
    /// Why no VAT is charged. Rate 0 requires it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub exemption_note: Option<String>,
}

/// A postal address in fields.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PostalAddressBody {
    #[schema(min_length = 1, max_length = 100)]
    pub line1: String,
    #[serde(default)]
    #[schema(max_length = 100)]
    pub line2: String,
    #[serde(default)]
    #[schema(max_length = 100)]
    pub postal_code: String,
    #[schema(min_length = 1, max_length = 100)]
    pub city: String,
    /// An ISO 3166-1 alpha-2 code, such as `DE`.
    pub country: String,
}

/// What cancelling a showtime leaves to staff.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CancellationTasksBody {
    /// The orders without an email address that have tickets or are owed money.
    pub unreachable_order_ids: Vec<OrderId>,
    /// To be paid out in cash.
    pub cash: MoneyBody,
    /// To be refunded on the card terminal.
    pub terminal: MoneyBody,
    /// To be refunded by bank transfer.
    pub transfer: MoneyBody,
}
