//! The ledger, bank statements and payout lists.

use crate::money::MoneyBody;
use crate::time::Time;
use serde::Serialize;
use utoipa::ToSchema;

/// The answer to `GET /ledger`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LedgerBody {
    /// The first day.
    pub from: String,
    /// The last day.
    pub to: String,
    pub time_zone: String,
    /// The oldest first.
    pub items: Vec<LedgerLineBody>,
    pub sums: Vec<LedgerSums>,
}

/// Money that has moved.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LedgerLineBody {
    pub at: Time,
    /// `payment`, `refund`, `bounce` (a refund came back), `dispute`, `disputeWon`, `outsideRefund` or `offset` (the counterpart of a
    /// refund that moves no money, since a dispute or an outside refund has moved it before).
    pub kind: &'static str,
    pub way: String,
    /// Above 0 if it came to the house.
    pub amount: MoneyBody,
    pub order_id: String,
    pub showtime_id: String,
    pub payment_id: String,
    /// The provider's, or what staff have typed. It may be empty.
    pub reference: String,
}

/// The sums of one currency.
#[derive(Debug, Serialize, ToSchema)]
pub struct LedgerSums {
    /// `null` for all ways together.
    pub way: Option<String>,
    /// Over all time, the sum of `captured` in the reports of the showtimes.
    pub paid: MoneyBody,
    /// Over all time, the sum of their `refunded`.
    pub refunded: MoneyBody,
    /// By disputes, and by refunds in the provider's own pages. Reports do not have these.
    pub withdrawn: MoneyBody,
    pub net: MoneyBody,
}

/// The answer to `POST /statements`.
#[derive(Debug, Serialize, ToSchema)]
pub struct StatementBody {
    /// The money that has arrived, in the order of the file.
    pub items: Vec<StatementLineBody>,
    /// How many lines are something else: money that has left, or is not booked yet.
    pub others: u64,
}

/// A line of a statement.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct StatementLineBody {
    pub line_id: String,
    pub day: String,
    pub amount: MoneyBody,
    pub payer: String,
    pub text: String,
    /// `paid`, `overpaid`, `part`, `toReturn` (the order was paid or has ended), or `bookedBefore`. Not booked are
    /// `unknown`, and `doubtful`: its order has a transfer that may be the same money.
    pub result: &'static str,
    pub order_id: Option<String>,
}

/// The answer to `POST /payouts`.
#[derive(Debug, Serialize, ToSchema)]
pub struct PayoutBody {
    /// In the order of the file.
    pub items: Vec<PayoutLineBody>,
    /// Lines of the ledger that the list lacks, between the first and the last that it has.
    pub missing: Vec<LedgerLineBody>,
    /// One for each currency. Payouts themselves do not count.
    pub sums: Vec<PayoutSums>,
}

/// A line of a payout list.
#[derive(Debug, Serialize, ToSchema)]
pub struct PayoutLineBody {
    /// Its line in the file.
    pub line: u64,
    pub label: String,
    pub gross: MoneyBody,
    pub fee: MoneyBody,
    /// `same`, `differs`, `unknown`, or `account` for fees and payouts.
    pub result: &'static str,
    /// Its line of the ledger.
    pub ours: Option<LedgerLineBody>,
}

/// The sums of a payout list in one currency.
#[derive(Debug, Serialize, ToSchema)]
pub struct PayoutSums {
    pub gross: MoneyBody,
    pub fees: MoneyBody,
    pub net: MoneyBody,
}
