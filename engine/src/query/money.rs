//! Query types for payments, refunds and the ledger.

use crate::{
    DueRefund, Money, OrderId, OrderView, OrganisationId, PaymentHistory, PaymentId, ShowtimeId, Timestamp,
    TransactionKind,
};
use serde::{Deserialize, Serialize};

/// The maximum number of references in one query.
pub const REFERENCES_MAX: usize = 1_000;

/// An order with its full payment state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoneyView {
    /// The order.
    pub order: OrderView,
    /// Its transactions.
    #[doc(alias = "payment_history")]
    pub dealings: PaymentHistory,
    /// The pending payment and the time of its latest attempt.
    pub payment: Option<(PaymentId, Timestamp)>,
    /// The next refund.
    pub refund: Option<DueRefund>,
}

/// A filter for orders with a payment or refund in progress.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoneyFilter {
    /// Only payments and refunds that are due for polling by this time.
    pub due_at: Option<Timestamp>,
    /// Only the refunds of this organisation.
    pub owed_by: Option<OrganisationId>,
    /// The pagination cursor: only results after this order.
    pub after: Option<OrderId>,
}

/// Orders with a payment or refund in progress, in order of id. Each shows only what the filter asked for.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoneyPage {
    /// The orders, at most 50.
    pub orders: Vec<MoneyView>,
    /// The cursor for the next page, if any. It may be set even if this page is empty.
    pub next: Option<OrderId>,
    /// The number of orders in the group with a refund due.
    pub owing: u64,
}

/// A filter for ledger entries.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LedgerFilter {
    /// The organisation whose ledger is read.
    pub organisation: OrganisationId,
    /// The start of the period, inclusive.
    pub from: Timestamp,
    /// The end of the period, exclusive.
    pub until: Timestamp,
    /// The pagination cursor: only orders before this one.
    pub before: Option<OrderId>,
}

/// A ledger entry. Unknown text fields are empty.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LedgerLine {
    /// The time.
    pub at: Timestamp,
    /// The order.
    pub order: OrderId,
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The id of the transaction.
    pub id: PaymentId,
    /// The kind of transaction. A refund with a positive amount has bounced, and a dispute with a positive amount was
    /// won.
    pub kind: TransactionKind,
    /// The amount, positive if the organisation received it.
    pub amount: Money,
    /// The payment method or account.
    pub way: String,
    /// The provider's reference.
    pub reference: String,
    /// The provider's charge id.
    pub charge: String,
    /// The memo of the transaction.
    pub memo: String,
}
