//! Payments without a provider: bank transfers and manual refunds.

use super::Money;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// Instructions for a bank transfer, due by the order's `pay_by`.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Transfer {
    /// The payee.
    pub account_holder: String,
    /// The payee's IBAN.
    pub iban: String,
    /// The payee's BIC.
    pub bic: Option<String>,
    /// A creditor reference (ISO 11649).
    pub reference: String,
    /// The outstanding amount.
    pub amount: Money,
    /// The text of a QR code for banking apps (EPC, level M). Only for euros.
    pub code: Option<String>,
}

/// `POST /showtimes/{id}/transfer`
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct TransferOffer {
    /// How long an order waits for its transfer: 1 to 90 days.
    pub days: u32,
    /// The final payment deadline for all orders. Bank transfer is offered until one day before this deadline.
    #[serde(with = "time::serde::rfc3339")]
    pub until: OffsetDateTime,
}

impl TransferOffer {
    /// Creates a request with the required fields.
    pub fn new(days: u32, until: OffsetDateTime) -> Self {
        Self { days, until }
    }
}

/// A sale's bank transfer terms. Both fields are `None` if transfers are not accepted.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct TransferTerms {
    /// How long an order waits for its transfer.
    pub days: Option<u32>,
    /// The final deadline for all orders.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub until: Option<OffsetDateTime>,
}

/// `POST /orders/{id}/transfers`
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ArrivedTransfer {
    /// The amount received.
    pub amount: Money,
    /// The bank's booking date, such as `2027-01-31`. Default: today.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
    /// A note for accounting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// The id of the matching bank statement line. Prevents that line from being booked again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line_id: Option<String>,
}

impl ArrivedTransfer {
    /// Creates a request with only the required fields.
    pub fn new(amount: Money) -> Self {
        Self { amount, day: None, note: None, line_id: None }
    }
}

/// `POST /orders/{id}/own-refunds`
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct OwnRefund {
    /// The amount refunded.
    pub amount: Money,
    /// The payment method.
    pub way: OwnWay,
    /// The date of the refund, such as `2027-01-31`. Default: today.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
    /// The organisation's own reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
}

impl OwnRefund {
    /// Creates a request with only the required fields.
    pub fn new(amount: Money, payment_method: OwnWay) -> Self {
        Self { amount, way: payment_method, day: None, reference: None }
    }
}

/// The payment method of a manual refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum OwnWay {
    /// By bank transfer.
    Transfer,
    /// In cash.
    Cash,
}
