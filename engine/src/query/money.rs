//! Query types for payments, refunds and the ledger.

use crate::{
    DueRefund, Money, OrderId, OrderView, OrganisationId, PaymentHistory, PaymentId, ShowtimeId, Timestamp,
    TransactionKind,
};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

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

impl MoneyView {
    /// A hash of the order's money, for [`ParkRefund`](crate::ParkRefund).
    pub fn fingerprint(&self) -> u64 {
        let money = (&self.order.payments, self.order.refund_due, &self.dealings, self.refund);
        Sha256::digest(crate::codec::encode(&money)).iter().take(8).fold(0, |hash, &byte| hash << 8 | u64::from(byte))
    }
}

/// The pending payments or the planned refunds of one showtime, ordered by the time of their next poll.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PollQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// Whether the queue holds refunds.
    pub is_refund: bool,
}

/// A group's queues in which a poll is due.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PollQueues {
    /// The queues.
    pub due: Vec<PollQueue>,
    /// The number of orders in the group with a refund due, including parked refunds.
    pub owing: u64,
}

/// A position in a [`PollQueue`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PollCursor {
    pub(crate) due_at: Timestamp,
    pub(crate) order: OrderId,
}

/// The orders of a [`PollQueue`] whose poll is due, longest overdue first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PollPage {
    /// The orders, at most 50.
    pub orders: Vec<MoneyView>,
    /// The cursor for the next page, if this one is full.
    pub next: Option<PollCursor>,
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
    /// won. A counter-entry has the kind and id of the entry that it reverses, and the opposite sign.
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
