//! The ledger, and the payout lists of providers. Days are written as `2027-03-13`.

use super::{Money, OrderId, PaymentId, ShowtimeId};
use serde::Deserialize;
use time::OffsetDateTime;

/// Which part of the ledger to read.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct LedgerFilter {
    /// The first day. Default: the start of the month of `to`.
    pub from: Option<String>,
    /// The last day. Default: today.
    pub to: Option<String>,
    /// The time zone of the dates. Default: that of the organisation.
    pub time_zone: Option<String>,
    /// Only this payment method or account.
    pub way: Option<String>,
    /// The page size. Default: all entries. Files are never paged.
    pub limit: Option<u32>,
    /// The cursor from the previous page.
    pub cursor: Option<String>,
}

/// An organisation's ledger for a date range.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Ledger {
    /// The first day.
    pub from: String,
    /// The last day.
    pub to: String,
    /// The time zone of the dates.
    pub time_zone: String,
    /// The ledger entries, oldest first.
    pub items: Vec<LedgerLine>,
    /// Totals by currency and payment method.
    pub sums: Vec<LedgerSums>,
    /// The sums of the receipts and credit notes in the date range, by currency and rate.
    #[serde(default)]
    pub taxes: Vec<super::TaxSum>,
    /// The cursor of the next page, if there is one.
    #[serde(rename = "nextCursor")]
    pub next_cursor: Option<String>,
}

/// A ledger entry.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct LedgerLine {
    /// When the money moved.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// `payment`, `refund`, `bounce` (a refund was returned), `dispute`, `disputeWon`, `outsideRefund`, `reversal` (a
    /// counter-entry) or `offset`.
    pub kind: String,
    /// The payment method: a provider account's name, `transfer`, `cash` or `card terminal`.
    pub way: String,
    /// The amount, which is positive if the organisation received the money.
    pub amount: Money,
    /// Its order.
    pub order_id: OrderId,
    /// The order's showtime.
    pub showtime_id: ShowtimeId,
    /// Its transaction.
    pub payment_id: PaymentId,
    /// The provider's reference, or one entered by staff. May be empty.
    pub reference: String,
}

/// The money that an organisation holds for its buyers.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Balance {
    /// The organisation's time zone.
    pub time_zone: String,
    /// The organisation's currency. `None` if none is set and there is no showtime yet.
    pub currency: Option<String>,
    /// One item for each order and currency.
    pub debts: Vec<Debt>,
    /// The sums of the refunds due, for each currency.
    pub refund_due: Vec<Money>,
    /// The sums of the part payments, for each currency.
    pub unallocated: Vec<Money>,
    /// Up to 200 unresolved payments whose records were lost in a restore from a backup.
    pub unmatched_payments: Vec<UnmatchedPayment>,
    /// The cursor of the next page, if there is one.
    #[serde(rename = "nextCursor")]
    pub next_cursor: Option<String>,
    /// The orders with a shortfall, whether it is owed or written off.
    #[serde(default)]
    pub shortfalls: Vec<super::OrderBalance>,
}

/// Money that a provider took, although no order has a record of it.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct UnmatchedPayment {
    /// The id with which it is resolved.
    pub id: String,
    /// The number of the order that was paid. The order may not exist.
    pub order_number: String,
    /// The name of the provider account.
    pub account: String,
    /// The provider's id for the payment.
    pub reference: String,
    /// The amount.
    pub amount: Money,
    /// When the payment began.
    #[serde(with = "time::serde::rfc3339")]
    pub begun_at: OffsetDateTime,
}

/// What one order is owed in one currency.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Debt {
    /// The order.
    pub order_id: OrderId,
    /// The number on the order's tickets.
    pub order_number: String,
    /// The amount.
    pub amount: Money,
    /// `manual`, `automatic`, `disputed` or `unallocated`.
    pub status: String,
}

/// Totals for one currency.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct LedgerSums {
    /// The payment method or account. `None` for the overall total.
    pub way: Option<String>,
    /// The total paid. For a date range that covers all sales, this equals the sum of `captured` in the showtime
    /// reports.
    pub paid: Money,
    /// The total refunded. For a date range that covers all sales, this equals the sum of `refunded` in the showtime
    /// reports.
    pub refunded: Money,
    /// The amount lost to disputes and to refunds issued in the provider's dashboard. Not included in reports.
    pub withdrawn: Money,
    /// The amount that the organisation retains.
    pub net: Money,
}

/// A provider's payout list, compared with the ledger.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Payout {
    /// The lines of the payout list, in file order.
    pub items: Vec<PayoutLine>,
    /// Ledger entries that fall within the period of the payout list but are missing from the list.
    pub missing: Vec<LedgerLine>,
    /// Totals per currency, excluding the payout transfers themselves.
    pub sums: Vec<PayoutSums>,
}

/// A line of a payout list.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PayoutLine {
    /// The line number in the file.
    pub line: u64,
    /// The provider's label.
    pub label: String,
    /// The amount before the fee.
    pub gross: Money,
    /// The provider's fee.
    pub fee: Money,
    /// The result of the comparison with the ledger: `same`, `differs` or `unknown`. Fees and payouts have the result
    /// `account`.
    pub result: String,
    /// The matching ledger entry.
    pub ours: Option<LedgerLine>,
}

/// The sums of a payout list in one currency.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PayoutSums {
    /// Before fees.
    pub gross: Money,
    /// The provider's fees.
    pub fees: Money,
    /// After fees.
    pub net: Money,
}
