//! Money that moves without a provider: transfers, bank statements, and refunds that a house pays itself.

use super::{Money, OrderId};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// A transfer that an order waits for, until its `pay_by`.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Transfer {
    /// Who gets the money.
    pub account_holder: String,
    /// Their account.
    pub iban: String,
    /// Their bank.
    pub bic: Option<String>,
    /// A creditor reference (ISO 11649).
    pub reference: String,
    /// What has not arrived yet.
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
    /// No order waits longer. From a day before, buyers are no longer offered a transfer.
    #[serde(with = "time::serde::rfc3339")]
    pub until: OffsetDateTime,
}

impl TransferOffer {
    /// Takes what is required, and leaves the rest out.
    pub fn new(days: u32, until: OffsetDateTime) -> Self {
        Self { days, until }
    }
}

/// Whether a sale takes transfers. If not, both are `None`.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct TransferTerms {
    /// How long an order waits for its transfer.
    pub days: Option<u32>,
    /// No order waits longer.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub until: Option<OffsetDateTime>,
}

/// `POST /orders/{id}/transfers`
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ArrivedTransfer {
    /// What has arrived.
    pub amount: Money,
    /// When the bank booked it, such as `2027-01-31`. Default: today.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
    /// For the books.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// Of the line of a statement that this is. Then that line is never booked again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line_id: Option<String>,
}

impl ArrivedTransfer {
    /// Takes what is required, and leaves the rest out.
    pub fn new(amount: Money) -> Self {
        Self { amount, day: None, note: None, line_id: None }
    }
}

/// `POST /orders/{id}/own-refunds`
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct OwnRefund {
    /// What was paid back.
    pub amount: Money,
    /// How.
    pub way: OwnWay,
    /// When, such as `2027-01-31`. Default: today.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
    /// The house's own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
}

impl OwnRefund {
    /// Takes what is required, and leaves the rest out.
    pub fn new(amount: Money, way: OwnWay) -> Self {
        Self { amount, way, day: None, reference: None }
    }
}

/// How a house pays money back itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum OwnWay {
    /// By bank transfer.
    Transfer,
    /// In cash.
    Cash,
}

/// What has become of a bank statement.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Statement {
    /// The money that has arrived, in the order of the file.
    pub items: Vec<StatementLine>,
    /// How many lines are something else: money that has left, or is not booked yet.
    pub others: u64,
}

/// A line of a bank statement.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct StatementLine {
    /// Its id, for [`ArrivedTransfer::line_id`].
    pub line_id: String,
    /// When the bank booked it.
    pub day: String,
    /// How much.
    pub amount: Money,
    /// Who sent it.
    pub payer: String,
    /// What they wrote.
    pub text: String,
    /// `paid`, `overpaid`, `part`, `toReturn` (the order was paid or has ended), or `bookedBefore`. Not booked are
    /// `unknown`, and `doubtful`: its order has a transfer that may be the same money.
    pub result: String,
    /// The order that it is for.
    pub order_id: Option<OrderId>,
}
