//! Bank statement imports, and the credits that they leave unmatched.

use super::imports::ImportReportBody;
use crate::ids::{OrderId, PaymentId};
use crate::money::{MoneyBody, MoneyInput};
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
    /// What staff did with a line that is `unknown` or `doubtful`, so that it needs no decision: `returned`,
    /// `dismissed` or `recalled` (by the bank).
    pub resolution: Option<String>,
    /// Whether the line was new to this statement. To undo the import, reverse its transfers, and then `delete` the
    /// unmatched credits of these lines.
    #[serde(default)]
    pub is_new: bool,
    /// The part of `amount` that is not booked, if the result is `unknown` or `doubtful` and there is no `resolution`.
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

/// The response to `GET /unmatched-credits`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct UnmatchedCreditList {
    /// Oldest first.
    pub items: Vec<UnmatchedCreditBody>,
    /// The number of credits on all pages.
    pub total: u64,
    pub next_cursor: Option<String>,
}

/// A credit of an imported statement that was not booked in full.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct UnmatchedCreditBody {
    pub line_id: String,
    /// `open`, or how the credit was closed: `returned`, `dismissed` or `recalled` (by the bank).
    pub status: String,
    /// The bank's booking date.
    pub day: String,
    /// The whole amount of the line.
    pub amount: MoneyBody,
    /// The part that is neither booked, returned, dismissed nor recalled.
    pub unbooked_amount: MoneyBody,
    /// The `lineId` with which `confirmTransfer` books all or a part of `unbookedAmount`, while the credit is open.
    pub unbooked_id: Option<String>,
    pub returned_amount: MoneyBody,
    pub dismissed_amount: MoneyBody,
    /// `null` once the credit is closed or erased, like `payerIban` and `text`.
    pub payer: Option<String>,
    pub payer_iban: Option<String>,
    pub text: Option<String>,
    /// Why the line was not booked, as in the import's result. `null` if it references no order.
    pub reason: Option<String>,
    /// The orders that the line references.
    pub order_ids: Vec<OrderId>,
}

/// The body of `POST /unmatched-credits/actions`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CreditActionInput {
    pub action: CreditAction,
    #[schema(min_items = 1, max_items = 200)]
    pub credits: Vec<CreditSelectionInput>,
}

/// An action on unmatched credits.
///
/// `return` records that you have paid the unbooked amount back, and `dismiss` that it is not for an order. Both close
/// the credit and delete its payer and text. `reopen` takes that decision back. `erase` deletes only the payer and
/// text, for good. `delete` removes the whole credit, so that another import of its statement lists it again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum CreditAction {
    Return,
    Dismiss,
    Reopen,
    Erase,
    Delete,
}

/// A credit to act on.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CreditSelectionInput {
    pub line_id: String,
    /// The unbooked amount that you saw. `return` and `dismiss` are refused if it has changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unbooked_amount: Option<MoneyInput>,
}
