//! Commands that track external transactions: provider payments, refunds, disputes and bank transfers.

use crate::{
    Money, OrderId, PaymentId, ShowtimeId, Timestamp, TransactionKind, TransactionState, TransferTerms, UserId,
};
use serde::{Deserialize, Serialize};

/// Like [`BeginPayment`](crate::BeginPayment), but also stores a [`Transaction`](crate::Transaction) for the lifetime
/// of the order. Returns [`Outcome::Transacted`](crate::Outcome::Transacted).
///
/// A payment that ended with a provider reference stays ended. One abandoned without a reference is reopened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenPayment {
    /// The order.
    pub order: OrderId,
    /// The order's owner.
    pub user: UserId,
    /// The id under which the payment will be recorded.
    pub payment: PaymentId,
    /// The payment account: 1 to [`WAY_LEN_MAX`](crate::WAY_LEN_MAX) bytes.
    pub way: String,
}

/// Records that all or part of an order's planned refund is about to be requested from the provider. Staff can then no
/// longer record it as refunded manually. Returns [`Outcome::Transacted`](crate::Outcome::Transacted), with the
/// original values if the refund is already open.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenRefund {
    /// The order.
    pub order: OrderId,
    /// The id of its planned refund.
    pub refund: PaymentId,
    /// The payment to refund. `None` lets the provider choose.
    pub of: Option<PaymentId>,
    /// The payment account.
    pub way: String,
    /// The amount, at most that of the planned refund.
    pub amount: Money,
}

/// Records a provider's interim details about a payment or refund. Text fields are write-once. Has no effect if the
/// reference differs from the stored one. Returns [`Outcome::Transacted`](crate::Outcome::Transacted).
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoteTransaction {
    /// The order.
    pub order: OrderId,
    /// The transaction.
    pub id: PaymentId,
    /// The provider's reference. Stored only while the transaction is in progress.
    pub reference: String,
    /// The provider's charge id.
    pub charge: String,
    /// The URL of the payment page.
    pub url: String,
    /// `Open`, `Pending`, or `Ended` (no longer payable). A refund can end only without a reference, when the provider
    /// leaves it to the organisation.
    pub state: Option<TransactionState>,
    /// When a gateway should next poll the provider.
    pub look_at: Option<Timestamp>,
}

/// Compare-and-swap on a transaction's memo. Returns [`Outcome::Transacted`](crate::Outcome::Transacted) whether or not
/// the memo matched `from`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SwapMemo {
    /// The order.
    pub order: OrderId,
    /// The transaction.
    pub id: PaymentId,
    /// The expected current memo.
    pub from: String,
    /// The new memo, at most [`MEMO_LEN_MAX`](crate::MEMO_LEN_MAX) characters.
    pub to: String,
}

/// Records an externally initiated withdrawal: a dispute, or a refund made in the provider's dashboard. Its state only
/// advances, so reports may arrive in any order. Returns [`Outcome::Transacted`](crate::Outcome::Transacted).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoteWithdrawal {
    /// The order.
    pub order: OrderId,
    /// The withdrawal's id, identical in every report about it.
    pub id: PaymentId,
    /// The payment.
    pub of: PaymentId,
    /// `Dispute` or `OutsideRefund`.
    pub kind: TransactionKind,
    /// `Pending`, `Done` or `Ended`.
    pub state: TransactionState,
    /// The amount.
    pub amount: Money,
    /// The provider's reference.
    pub reference: String,
}

/// Takes a lease to poll the provider about an order's pending payment or planned refund, so that only one gateway
/// polls. Refused with [`InUse`](crate::Refusal::InUse) until the previous lease expires, and when there is nothing
/// left to poll.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TakeLook {
    /// The order.
    pub order: OrderId,
    /// The payment or refund.
    pub id: PaymentId,
    /// When the lease expires and the next poll is due.
    pub until: Timestamp,
}

/// Enables or disables payment by bank transfer for a showtime. Orders already awaiting a transfer keep their deadline.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OfferTransfer {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// How long orders await a transfer. `None` disables transfers.
    pub terms: Option<TransferTerms>,
}

/// Extends an unpaid order's deadline to the sale's bank transfer period. The buyer's session ends as after a purchase,
/// which frees a slot for the next buyer in the queue. Idempotent. Returns
/// [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitTransfer {
    /// The order.
    pub order: OrderId,
    /// The order's owner.
    pub user: UserId,
    /// The latest deadline, regardless of the terms: the start of the showtime.
    pub latest: Timestamp,
}

/// Records a transfer into the organisation's bank account. Unlike other payments, transfers accumulate: once the
/// order's credit covers its total, the seats are sold. Returns the same outcome as
/// [`RecordPayment`](crate::RecordPayment).
///
/// A statement line whose amount staff have already confirmed manually is matched to that payment and not booked again.
/// A line whose entry was [reversed](ReverseEntry) can be booked again under a new payment id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordTransfer {
    /// The order.
    pub order: OrderId,
    /// The payment.
    pub payment: PaymentId,
    /// The amount, at least 1.
    pub amount: Money,
    /// When the bank booked the transfer. A future time is clamped to now.
    pub at: Timestamp,
    /// The checksum of the bank statement line. Empty for a manual confirmation, which is refused if the order is
    /// already paid.
    pub line: String,
    /// The payer, or a note entered by staff.
    pub memo: String,
}

/// Records a refund that the organisation paid manually. Refused while a provider refund of the order is pending, and
/// for a day after an unanswered refund request. Returns the same outcome as [`RecordRefund`](crate::RecordRefund).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordOwnRefund {
    /// The order.
    pub order: OrderId,
    /// The refund.
    pub refund: PaymentId,
    /// The amount, at most what is due.
    pub amount: Money,
    /// The payment method.
    pub way: String,
    /// When the refund was paid. A future time is clamped to now.
    pub at: Timestamp,
    /// The organisation's own reference.
    pub memo: String,
}

/// Like [`AwaitTransfer`], but the caller sets the deadline, so that it can be the end of a working day. The last date
/// of the sale's terms still applies.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitTransferUntil {
    /// The order.
    pub order: OrderId,
    /// The order's owner.
    pub user: UserId,
    /// The deadline.
    pub pay_by: Timestamp,
}

/// Moves the deadline of an order that awaits a bank transfer. A time in the past expires the order. Returns
/// [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetTransferDeadline {
    /// The order.
    pub order: OrderId,
    /// The new deadline.
    pub pay_by: Timestamp,
}

/// Cancels a bank transfer or a manual refund with a counter-entry. An order that is no longer paid in full loses its
/// tickets and awaits its transfer again. Refused with [`MoreThanDue`](crate::Refusal::MoreThanDue) if the transfer has
/// been paid back. Returns [`Outcome::Ordered`](crate::Outcome::Ordered), or
/// [`Outcome::PaymentKnown`](crate::Outcome::PaymentKnown) if the entry is already reversed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReverseEntry {
    /// The order.
    pub order: OrderId,
    /// The transfer or refund.
    pub id: PaymentId,
    /// The entry's new memo, which should give the reason.
    pub memo: String,
    /// The deadline if the order awaits its transfer again. A time in the past expires the order.
    pub pay_by: Timestamp,
}

/// Stops the polling of an order's planned refund, because it waits for staff or for a dispute. Any change to the
/// order's money resumes the polling. Refused with [`InUse`](crate::Refusal::InUse) if the order has changed since it
/// was read, or has no planned refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParkRefund {
    /// The order.
    pub order: OrderId,
    /// The [fingerprint](crate::MoneyView::fingerprint) of the order as it was read.
    pub seen: u64,
}
