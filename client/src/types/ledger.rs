//! The ledger, and the payout lists of providers. Days are written as `2027-03-13`.

use super::{Money, OrderId, PaymentId, ShowtimeId};
use serde::Deserialize;
use time::OffsetDateTime;

/// Which part of the ledger to read.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct LedgerFilter {
    /// The first day. Default: the first of the last day's month.
    pub from: Option<String>,
    /// The last day. Default: today.
    pub to: Option<String>,
    /// In which days are counted. Default: that of the first venue.
    pub time_zone: Option<String>,
    /// Only this way of payment.
    pub way: Option<String>,
}

/// All money of an organisation that moved in a span of days.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Ledger {
    /// The first day.
    pub from: String,
    /// The last day.
    pub to: String,
    /// In which days are counted.
    pub time_zone: String,
    /// The oldest first.
    pub items: Vec<LedgerLine>,
    /// By currency and way.
    pub sums: Vec<LedgerSums>,
}

/// Money that has moved.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct LedgerLine {
    /// When.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// `payment`, `refund`, `bounce` (a refund came back), `dispute`, `disputeWon` or `outsideRefund`.
    pub kind: String,
    /// The name of the account at a provider, `transfer` or `cash`.
    pub way: String,
    /// Above 0 if it came to the house.
    pub amount: Money,
    /// Its order.
    pub order_id: OrderId,
    /// The showtime of that.
    pub showtime_id: ShowtimeId,
    /// Its transaction.
    pub payment_id: PaymentId,
    /// The provider's, or what staff have typed. It may be empty.
    pub reference: String,
}

/// The sums of one currency.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct LedgerSums {
    /// `None` for all ways together.
    pub way: Option<String>,
    /// Over all time, the sum of `captured` in the reports of the showtimes.
    pub paid: Money,
    /// Over all time, the sum of their `refunded`.
    pub refunded: Money,
    /// By disputes, and by refunds in the provider's own pages. Reports do not have these.
    pub withdrawn: Money,
    /// What the house keeps.
    pub net: Money,
}

/// A provider's payout list, compared with the ledger.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Payout {
    /// In the order of the file.
    pub items: Vec<PayoutLine>,
    /// Lines of the ledger that the list lacks, between the first and the last that it has.
    pub missing: Vec<LedgerLine>,
    /// One for each currency. Payouts themselves do not count.
    pub sums: Vec<PayoutSums>,
}

/// A line of a payout list.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PayoutLine {
    /// Its line in the file.
    pub line: u64,
    /// What the provider calls it.
    pub label: String,
    /// The amount before the fee.
    pub gross: Money,
    /// What the provider keeps.
    pub fee: Money,
    /// `same`, `differs`, `unknown`, or `account` for fees and payouts.
    pub result: String,
    /// Its line of the ledger.
    pub ours: Option<LedgerLine>,
}

/// The sums of a payout list in one currency.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PayoutSums {
    /// Before fees.
    pub gross: Money,
    /// What the provider keeps.
    pub fees: Money,
    /// After fees.
    pub net: Money,
}
