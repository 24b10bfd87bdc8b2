//! The commands with which gateways and staff keep track of money that others move.

use crate::{
    Money, OrderId, PaymentId, ShowtimeId, Timestamp, TransactionKind, TransactionState, TransferTerms, UserId,
};
use serde::{Deserialize, Serialize};

/// Does what [`BeginPayment`](crate::BeginPayment) does, and keeps a [`Transaction`](crate::Transaction) as long as the
/// order. Answers [`Outcome::Transacted`](crate::Outcome::Transacted).
///
/// A payment that has ended with a reference stays ended. One that was given up without a reference is opened anew.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenPayment {
    /// Which order.
    pub order: OrderId,
    /// Whose order.
    pub user: UserId,
    /// The payment, as it will be recorded.
    pub payment: PaymentId,
    /// Who is asked for the money: 1 to [`WAY_LEN_MAX`](crate::WAY_LEN_MAX) bytes.
    pub way: String,
}

/// Says that the provider is about to be asked for the planned refund of an order, or for a part of it. From now on staff
/// cannot book it as paid by the house. Answers [`Outcome::Transacted`](crate::Outcome::Transacted); if it is open already,
/// with what the first command said.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenRefund {
    /// Which order.
    pub order: OrderId,
    /// The id of its planned refund.
    pub refund: PaymentId,
    /// The payment from which the money goes back, unless the provider chooses.
    pub of: Option<PaymentId>,
    /// Who is asked.
    pub way: String,
    /// At most what is planned.
    pub amount: Money,
}

/// Notes what a provider has said of a payment or refund, short of its outcome. Texts are kept as they were first noted.
/// With another reference than the one that is known, it changes nothing. Answers
/// [`Outcome::Transacted`](crate::Outcome::Transacted).
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoteTransaction {
    /// Of which order.
    pub order: OrderId,
    /// Which transaction.
    pub id: PaymentId,
    /// What the provider calls it. It is noted only while the transaction is under way.
    pub reference: String,
    /// What the provider calls the money that it took.
    pub charge: String,
    /// Where the buyer pays.
    pub url: String,
    /// `Open`, `Pending`, or `Ended`: nobody can pay it any more. A refund ends only without a reference, if the provider
    /// leaves it to the house.
    pub state: Option<TransactionState>,
    /// When a gateway should ask again.
    pub look_at: Option<Timestamp>,
}

/// Replaces the memo of a transaction, if it is still `from`. Answers [`Outcome::Transacted`](crate::Outcome::Transacted)
/// either way.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SwapMemo {
    /// Of which order.
    pub order: OrderId,
    /// Which transaction.
    pub id: PaymentId,
    /// The memo that was read.
    pub from: String,
    /// At most [`MEMO_LEN_MAX`](crate::MEMO_LEN_MAX) characters.
    pub to: String,
}

/// Notes money that left a payment without us: a dispute, or a refund in the provider's own pages. Its state only moves
/// on, so reports may come in any order. Answers [`Outcome::Transacted`](crate::Outcome::Transacted).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoteWithdrawal {
    /// Of which order.
    pub order: OrderId,
    /// The same for each report about it.
    pub id: PaymentId,
    /// The payment.
    pub of: PaymentId,
    /// `Dispute` or `OutsideRefund`.
    pub kind: TransactionKind,
    /// `Pending`, `Done` or `Ended`.
    pub state: TransactionState,
    /// How much.
    pub amount: Money,
    /// What the provider calls it.
    pub reference: String,
}

/// Takes the turn to ask a provider about the payment under way or the planned refund of an order, so that only one
/// gateway does. Refused with [`InUse`](crate::Refusal::InUse) before the time that the last one named, and when there is
/// nothing to ask about any more.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TakeLook {
    /// Of which order.
    pub order: OrderId,
    /// Which payment or refund.
    pub id: PaymentId,
    /// When the next turn is.
    pub until: Timestamp,
}

/// Lets the buyers of a showtime pay by bank transfer, or no longer. Orders that wait for one keep their deadline.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OfferTransfer {
    /// Which showtime.
    pub showtime: ShowtimeId,
    /// How long orders wait.
    pub terms: Option<TransferTerms>,
}

/// Keeps an unpaid order open as long as its sale waits for a transfer. The buyer's turn ends as after a purchase, so the
/// room goes to the next in line. Repeated, it changes nothing. Answers [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitTransfer {
    /// Which order.
    pub order: OrderId,
    /// Whose order.
    pub user: UserId,
    /// It waits no longer than this, whatever the terms say: the start of the show.
    pub latest: Timestamp,
}

/// Records money that has arrived in the house's bank account. Unlike other payments, transfers add up: as soon as the
/// order owes its total, that money buys its seats. Answers as [`RecordPayment`](crate::RecordPayment) does.
///
/// A line of a statement whose amount staff have confirmed by hand before is that payment, and is not booked again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordTransfer {
    /// For which order.
    pub order: OrderId,
    /// Which payment.
    pub payment: PaymentId,
    /// How much, at least 1.
    pub amount: Money,
    /// When the bank booked it. A time that is still to come counts as now.
    pub at: Timestamp,
    /// The checksum of its line in a statement. Empty if staff confirm it by hand, which a paid order refuses.
    pub line: String,
    /// Who paid, or what staff have typed.
    pub memo: String,
}

/// Records money that the house has paid back itself. Refused while a provider has a refund of the order pending, and for
/// a day after one was asked for without an answer. Answers as [`RecordRefund`](crate::RecordRefund) does.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordOwnRefund {
    /// Of which order.
    pub order: OrderId,
    /// Which refund.
    pub refund: PaymentId,
    /// How much, at most what is due.
    pub amount: Money,
    /// How it was paid.
    pub way: String,
    /// When. A time that is still to come counts as now.
    pub at: Timestamp,
    /// The house's own reference.
    pub memo: String,
}
