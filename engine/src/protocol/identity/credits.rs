//! Credits of bank statements that no order has received in full.

use crate::{Money, OrderId, PaymentId};
use serde::{Deserialize, Serialize};

/// The maximum number of credits in one command, query or answer.
pub const CREDITS_BATCH_MAX: usize = 200;
/// The maximum number of orders, and of recalled transfers, that a credit stores.
pub const CREDIT_ORDERS_MAX: usize = 20;

/// A credit of a bank statement that was not booked in full.
///
/// It does not store how much was booked. The shards know that, and the gateway subtracts it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnmatchedCredit {
    /// The id of the statement line.
    pub line: u128,
    /// Identifies the statement whose import added the credit. 0 if a reversal did.
    pub statement: u64,
    /// The bank's booking date as a decimal number, such as `20270131`.
    pub day: u32,
    /// The whole amount of the line.
    pub amount: Money,
    /// Whether a part of the credit awaits a decision.
    pub is_open: bool,
    /// The amount that staff have paid back to the payer.
    pub returned: i64,
    /// The amount that staff have dismissed.
    pub dismissed: i64,
    /// The transfers from this line that the bank has taken back.
    pub recalled: Vec<RecalledTransfer>,
    /// The orders that the line references.
    pub orders: Vec<OrderId>,
    /// Why the line was not booked, in the gateway's words. At most 40 bytes, and empty if no order was found.
    pub reason: String,
    /// Whether the statement named no currency.
    pub is_currency_assumed: bool,
    /// Whether `details` were erased: by staff, with an order, or after the retention period.
    pub is_erased: bool,
    /// The personal data. It is stored only while the credit is open and not erased.
    pub details: Option<CreditDetails>,
}

/// The personal data of a statement line.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreditDetails {
    /// The payer's name, of at most 800 bytes.
    pub payer: String,
    /// The payer's IBAN.
    pub iban: Option<String>,
    /// The remittance text, of at most 1,200 bytes.
    pub text: String,
}

/// A booked transfer that the bank has taken back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecalledTransfer {
    /// The transfer's id in its order.
    pub payment: PaymentId,
    /// Its amount, in the credit's currency.
    pub amount: i64,
}

/// A page of an organisation's open or closed credits, ordered by day and line.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreditPage {
    /// The credits.
    pub credits: Vec<UnmatchedCredit>,
    /// Whether further credits follow.
    pub has_more: bool,
    /// The number of credits on all pages.
    pub total: u64,
}
