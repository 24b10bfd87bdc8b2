//! Payments, refunds, disputes and bank transfers, and the ledger.

use crate::{
    AreaId, Money, OrderId, OrderView, OrganisationId, PaymentHistory, PaymentId, PaymentOutcome, SeatId, ShowtimeId,
    Timestamp, TransactionKind, TransactionState, TransferTerms, UserId,
};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

/// Records that an order is about to be charged. No other payment of the order can begin until the result is known, so
/// concurrent attempts charge the buyer once. Only [`RecordPayment`] or [`GiveUpPayment`] ends the payment. The payment
/// stays in progress after the order ends, because money may have been taken and the provider must be queried.
///
/// Repeating the command for a payment in progress resets its start time. For a payment already recorded, it returns
/// [`Outcome::PaymentKnown`](crate::Outcome::PaymentKnown). Use a new request id each time, because a cached reply may
/// be stale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeginPayment {
    /// The order.
    pub order: OrderId,
    /// The order's owner.
    pub user: UserId,
    /// The id under which the payment will be recorded.
    pub payment: PaymentId,
}

/// Abandons a payment that certainly charged nothing. Has no effect if the payment is not in progress or has a provider
/// reference: the buyer may still be on the payment page, so only the provider can end it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GiveUpPayment {
    /// The order.
    pub order: OrderId,
    /// The payment.
    pub payment: PaymentId,
}

/// Records a payment's outcome as reported by the provider. Reports may be duplicated or arrive out of order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordPayment {
    /// The order.
    pub order: OrderId,
    /// The payment.
    pub payment: PaymentId,
    /// The outcome.
    pub outcome: PaymentOutcome,
    /// The amount charged or attempted, 0 to 10^15 minor units.
    pub amount: Money,
}

/// Takes back sold seats. Their price becomes due for refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundOrder {
    /// The order.
    pub order: OrderId,
    /// The seats to refund. `None` refunds the whole order.
    pub seats: Option<Vec<SeatId>>,
    /// The reason, at most 200 bytes.
    pub reason: String,
}

/// The part of a paid order to refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum OrderPart {
    /// The whole order.
    Whole,
    /// 1 to 1,000 of the order's seats. Duplicates count once.
    Seats(Vec<SeatId>),
    /// Unnumbered standing places.
    Area {
        /// The area.
        area: AreaId,
        /// The number of standing places, at least 1.
        quantity: u32,
    },
    /// An amount without any seats: at least 1, and at most the amount paid and not yet refunded.
    Amount(Money),
}

/// Makes part of an order, or an arbitrary amount, due for refund. Total refunds never exceed the amount paid, so an
/// earlier refund can reduce a later one. [`RefundOrder`] is the special case that also releases the seats.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundPart {
    /// The order.
    pub order: OrderId,
    /// The part to refund.
    pub part: OrderPart,
    /// Whether the buyer keeps the seats and standing places. [`OrderPart::Amount`] never releases any.
    pub keeps_places: bool,
    /// The reason, at most 200 bytes.
    pub reason: String,
}

/// A refund from a caller without an idempotency key. It is refused with
/// [`DuplicateRefund`](crate::Refusal::DuplicateRefund) if an equal command succeeded within [`Self::WINDOW`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundOnce {
    /// The refund.
    pub refund: RefundPart,
}

impl RefundOnce {
    /// How long an equal command counts as a retry.
    pub const WINDOW: crate::Millis = crate::Millis::from_secs(10 * 60);

    /// Creates the command.
    pub const fn new(refund: RefundPart) -> Self {
        Self { refund }
    }
}

/// Records a refund's outcome as reported by the provider. A successful refund can fail later if the buyer's bank
/// returns the money. The amount then becomes due again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordRefund {
    /// The order.
    pub order: OrderId,
    /// The refund.
    pub refund: PaymentId,
    /// The outcome.
    pub outcome: PaymentOutcome,
    /// How much was refunded, or was to be refunded. 1 to 10^15 minor units.
    pub amount: Money,
}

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
    /// The payment account: 1 to [`PAYMENT_METHOD_LEN_MAX`](crate::PAYMENT_METHOD_LEN_MAX) bytes.
    pub payment_method: String,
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
    pub payment_method: String,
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
    pub poll_at: Option<Timestamp>,
}

/// Compare-and-swap on a transaction's memo. Returns [`Outcome::Transacted`](crate::Outcome::Transacted) whether or not
/// the memo matched `from`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CompareAndSwapMemo {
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
pub struct AcquirePollLease {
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
    pub payment_method: String,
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
///
/// From level 7, the counter-entry of a bank transfer counts on the day of that transfer.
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

/// An order with a payment or refund in progress.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoneyUnderWay {
    /// The order.
    pub order: OrderView,
    /// The pending payment and the time of its latest attempt.
    pub payment: Option<(PaymentId, Timestamp)>,
    /// The next refund.
    pub refund: Option<DueRefund>,
}

/// The next refund of an order. Its id and amount are fixed until its result is known, so requesting it from the
/// provider is idempotent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct DueRefund {
    /// Its id.
    pub refund: PaymentId,
    /// The amount: everything due in one currency, up to the limit per refund.
    pub amount: Money,
    /// The earliest time to request the refund.
    pub from: Timestamp,
    /// How many attempts before this one have failed.
    pub failures: u32,
}

/// The maximum number of references in one query.
pub const REFERENCES_MAX: usize = 1_000;

/// An order with its full payment state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoneyView {
    /// The order.
    pub order: OrderView,
    /// Its transactions.
    pub payment_history: PaymentHistory,
    /// The pending payment and the time of its latest attempt.
    pub payment: Option<(PaymentId, Timestamp)>,
    /// The next refund.
    pub refund: Option<DueRefund>,
}

impl MoneyView {
    /// A hash of the order's money, for [`ParkRefund`](crate::ParkRefund).
    pub fn fingerprint(&self) -> u64 {
        let money = (&self.order.payments, self.order.refund_due, &self.payment_history, self.refund);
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
    pub payment_method: String,
    /// The provider's reference.
    pub reference: String,
    /// The provider's charge id.
    pub charge: String,
    /// The memo of the transaction.
    pub memo: String,
}

impl LedgerLine {
    /// Whether the line belongs to a dispute, or to a refund that was made at the provider.
    pub fn is_withdrawal(&self) -> bool {
        matches!(self.kind, TransactionKind::Dispute | TransactionKind::OutsideRefund)
            && self.payment_method != crate::BY_WRITE_OFF
    }
}
