//! Bank statement imports.

use crate::money::MoneyBody;
use serde::Serialize;
use utoipa::ToSchema;

/// The response to `POST /statements`.
#[derive(Debug, Default, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = StatementBody)]
pub struct StatementImportBody {
    /// Incoming payments, in file order.
    pub items: Vec<StatementCreditBody>,
    /// Debits and reversals that reference one of your orders. They are never booked.
    pub debits: Vec<StatementDebitBody>,
    /// The number of other lines: outgoing or pending transactions.
    pub others: u64,
    /// Whether the lines of a CAMT or MT940 statement do not lead from its opening to its closing balance.
    pub balance_mismatch: bool,
    /// Whether the results are only predicted.
    pub dry_run: bool,
}

/// An incoming payment of a statement.
#[derive(Debug, Serialize, ToSchema)]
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
    pub result: &'static str,
    /// Why a line needs review: `currency` (the assumed one is not the order's), `date`
    /// (ambiguous or impossible), `split` (not the sum that its orders await), `batch` (a total of several payments),
    /// `duplicate` (possibly recorded already), `reversed` (a later line takes it back) or `undone` (you reversed it).
    pub reason: Option<&'static str>,
    /// The first of `orderIds`, unless the result is `unknown`.
    pub order_id: Option<String>,
    /// The orders that the line references or was booked for.
    pub order_ids: Vec<String>,
    /// The transfers that this import recorded. Reverse them to undo it.
    pub transfers: Vec<StatementTransferBody>,
    /// The transfers that earlier attempts to import this statement booked. To undo the import, reverse these too.
    pub earlier_transfers: Vec<StatementTransferBody>,
}

/// A transfer recorded from a statement line.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct StatementTransferBody {
    pub order_id: String,
    pub payment_id: String,
    pub amount: MoneyBody,
}

/// A debit or reversal of a statement, beside an order that it references.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct StatementDebitBody {
    pub day: String,
    /// Negative, unless the line reverses a debit.
    pub amount: MoneyBody,
    pub text: String,
    pub order_id: String,
    /// `reversible` (it may take back a recorded transfer), `refund` (it equals a refund of the order) or `unmatched`.
    pub result: &'static str,
    /// The transfer to reverse, if the result is `reversible`.
    pub payment_id: Option<String>,
}

impl StatementCreditBody {
    /// Creates a line whose other fields are empty.
    pub fn new(day: String, amount: MoneyBody, result: &'static str) -> Self {
        Self {
            line_id: Default::default(),
            split_id: Default::default(),
            day,
            amount,
            payer: Default::default(),
            payer_iban: Default::default(),
            text: Default::default(),
            result,
            reason: Default::default(),
            order_id: Default::default(),
            order_ids: Default::default(),
            transfers: Default::default(),
            earlier_transfers: Vec::new(),
        }
    }

    pub fn add_transfer(&mut self, order_id: String, payment_id: String, amount: MoneyBody) {
        self.transfers.push(StatementTransferBody { order_id, payment_id, amount });
    }

    /// Adds a transfer of an earlier attempt.
    pub fn add_earlier_transfer(&mut self, order_id: String, payment_id: String, amount: MoneyBody) {
        self.earlier_transfers.push(StatementTransferBody { order_id, payment_id, amount });
    }
}

impl StatementDebitBody {
    /// Creates a line whose other fields are empty.
    pub fn new(day: String, amount: MoneyBody, result: &'static str) -> Self {
        Self { day, amount, text: String::new(), order_id: String::new(), result, payment_id: None }
    }
}
