//! Bank statement imports.

use super::imports::ImportReportBody;
use crate::ids::{OrderId, PaymentId};
use crate::money::MoneyBody;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The response to `POST /statements`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = StatementBody)]
pub struct StatementImportBody {
    /// Incoming payments, in file order.
    pub items: Vec<StatementCreditBody>,
    /// Debits and reversals that reference one of your orders. They are never booked.
    pub debits: Vec<StatementDebitBody>,
    /// The number of outgoing payments, reversals and pending payments.
    pub others: u64,
    /// What became of each line of the file.
    #[serde(default)]
    pub lines: ImportReportBody,
    /// Whether the lines of a CAMT or MT940 statement do not lead from its opening to its closing balance.
    pub balance_mismatch: bool,
    /// Whether the results are only predicted.
    pub dry_run: bool,
}

/// An incoming payment of a statement.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = StatementLineBody)]
pub struct StatementCreditBody {
    pub line_id: String,
    /// A `lineId` with which `confirmTransfer` books parts of the line for several orders, up to its amount.
    pub split_id: String,
    pub day: String,
    pub amount: MoneyBody,
    pub payer: String,
    pub payer_iban: Option<String>,
    pub text: String,
    /// The import result. The line was booked if this is `paid`, `overpaid`, `part`, `toReturn` (the order was already
    /// paid or has ended) or `bookedBefore`. It was not booked if this is `unknown` or `doubtful`.
    pub result: String,
    /// Why a line needs review: `currency` (the assumed one is not the order's), `date`
    /// (ambiguous or impossible), `split` (not the sum that its orders await), `batch` (a total of several payments),
    /// `duplicate` (possibly recorded already), `reversed` (a later line takes it back) or `undone` (you reversed it).
    pub reason: Option<String>,
    /// The part of `amount` that is not booked, if the result is `unknown` or `doubtful`.
    pub unbooked_amount: Option<MoneyBody>,
    /// A `lineId` with which `confirmTransfer` books `unbookedAmount` as a further payment, even if the order has an
    /// equal one.
    pub unbooked_id: Option<String>,
    /// The first of `orderIds`, unless the result is `unknown`.
    pub order_id: Option<OrderId>,
    /// The orders that the line references or was booked for.
    pub order_ids: Vec<OrderId>,
    /// The transfers that this import recorded. Reverse them to undo it.
    pub transfers: Vec<StatementTransferBody>,
    /// The transfers that earlier attempts to import this statement booked. To undo the import, reverse these too.
    pub earlier_transfers: Vec<StatementTransferBody>,
}

/// A transfer recorded from a statement line.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct StatementTransferBody {
    pub order_id: OrderId,
    pub payment_id: PaymentId,
    pub amount: MoneyBody,
}

/// A debit or reversal of a statement, beside an order that it references.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct StatementDebitBody {
    pub day: String,
    /// Negative, unless the line reverses a debit.
    pub amount: MoneyBody,
    pub text: String,
    pub order_id: OrderId,
    /// `reversible` (it may take back a recorded transfer), `refund` (it equals a refund of the order) or `unmatched`.
    pub result: String,
    /// The transfer to reverse, if the result is `reversible`.
    pub payment_id: Option<PaymentId>,
}
