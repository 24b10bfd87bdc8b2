//! The ledger and payout lists.

use super::accounting::OrderBalanceBody;
use super::imports::ImportReportBody;
use super::receipts::TaxSumBody;
use crate::ids::{OrderId, PaymentId, ShowtimeId};
use crate::money::MoneyBody;
use crate::serde_helpers::clearable;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The response to `GET /ledger`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LedgerBody {
    /// The first day.
    pub from: String,
    /// The last day.
    pub to: String,
    pub time_zone: String,
    /// The ledger entries, oldest first.
    pub items: Vec<LedgerLineBody>,
    pub sums: Vec<LedgerSums>,
    /// The sums of the receipts and credit notes that were issued in the date range, whatever `way` is.
    pub taxes: Vec<TaxSumBody>,
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// A ledger entry.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LedgerLineBody {
    /// The booking time. A bank transfer counts on the bank's day, and so does its counter-entry unless the bank recalled it.
    pub at: Time,
    /// When the line was entered or imported. Only the ledger has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub recorded_at: Option<Time>,
    /// `payment`, `refund`, `bounce` (a refund was returned), `dispute`, `disputeWon`, `outsideRefund`, `reversal` (a
    /// counter-entry for a transfer or a manual refund), `offset` (balances a refund that moves no money, because a
    /// dispute or an external refund already returned it), `writeOff` (the loss of a shortfall) or `shortfall` (balances
    /// a write-off, which moves no money).
    pub kind: String,
    pub way: String,
    /// The amount, which is positive if the organisation received the money.
    pub amount: MoneyBody,
    pub order_id: OrderId,
    pub showtime_id: ShowtimeId,
    pub payment_id: PaymentId,
    /// The provider's reference, or one entered by staff. May be empty.
    pub reference: String,
}

/// Totals for one currency.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LedgerSums {
    /// The payment method or account. `null` for the overall total.
    pub way: Option<String>,
    /// `received` plus `writtenOff`. For a date range that covers all sales, this equals the sum of `captured` in the
    /// showtime reports.
    pub paid: MoneyBody,
    /// The total refunded. For a date range that covers all sales, this equals the sum of `refunded` in the showtime
    /// reports.
    pub refunded: MoneyBody,
    /// `chargebacks` plus `writtenOff`.
    pub withdrawn: MoneyBody,
    pub net: MoneyBody,
    /// The money that arrived, less reversed transfers.
    pub received: MoneyBody,
    /// The amount lost to disputes and to refunds issued in the provider's dashboard. Reports do not include it.
    pub chargebacks: MoneyBody,
    /// The shortfalls that staff wrote off. A write-off moves no money.
    pub written_off: MoneyBody,
}

/// The response to `GET /ledger/balance`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BalanceBody {
    /// The organisation's time zone.
    pub time_zone: String,
    /// The organisation's currency. `null` if none is set and there is no showtime yet.
    pub currency: Option<String>,
    /// One item for each order and currency.
    pub debts: Vec<DebtBody>,
    /// The sums of the refunds due, for each currency.
    pub refund_due: Vec<MoneyBody>,
    /// The sums of the part payments, for each currency.
    pub unallocated: Vec<MoneyBody>,
    /// Up to 200 unresolved payments whose records were lost in a restore from a backup.
    pub unmatched_payments: Vec<UnmatchedPaymentBody>,
    /// The orders with a shortfall, whether it is owed or written off.
    pub shortfalls: Vec<OrderBalanceBody>,
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// Money that a provider took, although no order has a record of it. Refund it in the provider's dashboard.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct UnmatchedPaymentBody {
    pub id: String,
    /// The number of the order that was paid. The order may not exist.
    pub order_number: String,
    /// The name of the provider account.
    pub account: String,
    /// The provider's id for the payment.
    pub reference: String,
    pub amount: MoneyBody,
    pub begun_at: Time,
}

/// The body of `POST /ledger/unmatched-payments/resolve`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ResolutionInput {
    /// The `id` of the unmatched payment.
    pub id: String,
}

/// What one order is owed in one currency.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DebtBody {
    pub order_id: OrderId,
    /// The number on the order's tickets, such as `4-0267`.
    pub order_number: String,
    pub amount: MoneyBody,
    /// `manual` (you must pay it), `automatic` (the provider sends it), `disputed` (do not pay it) or `unallocated`
    /// (a part payment of an order that awaits the rest).
    pub status: String,
}

/// The response to `POST /payouts`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PayoutBody {
    /// The lines of the payout list, in file order.
    pub items: Vec<PayoutLineBody>,
    /// Ledger entries that fall within the period of the payout list but are missing from the list.
    pub missing: Vec<LedgerLineBody>,
    /// Totals per currency, excluding the payout transfers themselves.
    pub sums: Vec<PayoutSums>,
    /// Whether a Stripe report has neither fees nor net amounts. The net sums then still include the payments' fees.
    #[serde(default)]
    pub fees_missing: bool,
    /// What became of each line of the file.
    #[serde(default)]
    pub lines: ImportReportBody,
}

/// A line of a payout list.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PayoutLineBody {
    /// The line number in the file.
    pub line: u64,
    pub label: String,
    pub gross: MoneyBody,
    pub fee: MoneyBody,
    /// The result of the comparison with the ledger: `same`, `differs` or `unknown`. Fees and payouts have the result
    /// `account`.
    pub result: String,
    /// The matching ledger entry.
    pub ours: Option<LedgerLineBody>,
}

/// The sums of a payout list in one currency.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PayoutSums {
    pub gross: MoneyBody,
    pub fees: MoneyBody,
    pub net: MoneyBody,
}
