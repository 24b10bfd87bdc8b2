//! What gateways and bookkeepers ask about money.

use crate::{
    PaymentHistory, DueRefund, Money, OrderId, OrderView, OrganisationId, PaymentId, ShowtimeId, Timestamp, TransactionKind,
};
use serde::{Deserialize, Serialize};

/// The most references in one query.
pub const REFERENCES_MAX: usize = 1_000;

/// An order, and all that is known of its money.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoneyView {
    /// The order.
    pub order: OrderView,
    /// Its transactions.
    pub dealings: PaymentHistory,
    /// The payment whose result is not known yet, and when it was last begun.
    pub payment: Option<(PaymentId, Timestamp)>,
    /// The next refund.
    pub refund: Option<DueRefund>,
}

/// Which orders with a payment or refund under way are wanted.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoneyFilter {
    /// Only payments and refunds about which a gateway should have asked by then.
    pub due_at: Option<Timestamp>,
    /// Only the refunds of this organisation.
    pub owed_by: Option<OrganisationId>,
    /// Only after this order: where the last page ended.
    pub after: Option<OrderId>,
}

/// Orders with a payment or refund under way, in order of id. Each shows only what the filter asked for.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoneyPage {
    /// At most 50.
    pub orders: Vec<MoneyView>,
    /// After which order the next page begins, if there is one. An empty page can have a next one too.
    pub next: Option<OrderId>,
    /// How many orders of the group owe money.
    pub owing: u64,
}

/// Which lines of the ledger are wanted.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LedgerFilter {
    /// Of this organisation.
    pub organisation: OrganisationId,
    /// From this time on.
    pub from: Timestamp,
    /// And before this one.
    pub until: Timestamp,
    /// Only of orders before this one: where the last page ended.
    pub before: Option<OrderId>,
}

/// Money that has moved. A text that is not known is empty.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LedgerLine {
    /// When.
    pub at: Timestamp,
    /// For which order.
    pub order: OrderId,
    /// Of which showtime.
    pub showtime: ShowtimeId,
    /// The id of the transaction.
    pub id: PaymentId,
    /// What it is. A refund above 0 has bounced, and a dispute above 0 was won.
    pub kind: TransactionKind,
    /// Above 0 if it came to the house.
    pub amount: Money,
    /// Which way it took.
    pub way: String,
    /// What the provider calls it.
    pub reference: String,
    /// What the provider calls the money that it took.
    pub charge: String,
    /// The memo of the transaction.
    pub memo: String,
}
