//! Transactions: the state, payment method and provider references of a payment, refund or dispute.
//!
//! ```text
//!   Open ◀──▶ Pending ──▶ Done ──bounced, or a dispute was won──▶ Failed, Ended
//!     └──────────┴──────▶ Failed, Ended
//! ```
//!
//! A transaction keeps the payment account's name and the provider's reference for as long as its order exists. It
//! contains no secret. An open payment blocks other payments even after the order has ended, because the money may
//! still be captured.

use crate::{Money, PaymentId, Timestamp};
use serde::{Deserialize, Serialize};

/// The payment method name for bank transfers between buyers and the organisation.
pub const BY_TRANSFER: &str = "transfer";
/// The payment method name of a write-off's two ledger lines: one settles the shortfall, and the other is the loss. No
/// provider account can have this name.
pub const BY_WRITE_OFF: &str = "write off";
/// The payment method name of a refund that moves no money, because a dispute or a refund in the provider's dashboard has
/// already returned it.
pub const BY_OFFSET: &str = "offset";
/// The maximum length of a payment method or account name, in bytes.
pub const PAYMENT_METHOD_LEN_MAX: usize = 40;
/// The maximum length of a reference, in bytes.
pub const REFERENCE_LEN_MAX: usize = 255;
/// The maximum length of a payment page URL, in bytes.
pub const URL_LEN_MAX: usize = 2_000;
/// The maximum length of a memo, in characters.
pub const MEMO_LEN_MAX: usize = 200;
/// The maximum number of days that an order waits for a bank transfer.
pub const TRANSFER_DAYS_MAX: u32 = 90;
/// How often a provider may refuse a refund before it is left to staff. The attempts span about a day.
pub const REFUND_ATTEMPTS_MAX: u32 = 8;

/// A payment, refund or dispute. Text fields are empty if unknown.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transaction {
    /// The transaction id, under which the outcome is recorded.
    pub id: PaymentId,
    /// The kind of transaction.
    pub kind: TransactionKind,
    /// The current state.
    pub state: TransactionState,
    /// The name of the provider account, or the organisation's manual payment method.
    pub payment_method: String,
    /// The requested amount or, once the transaction is done, the actual amount.
    pub amount: Money,
    /// The original payment of a refund or dispute.
    pub of: Option<PaymentId>,
    /// When the transaction was opened. Retries do not change this.
    pub begun_at: Timestamp,
    /// When the money moved.
    pub moved_at: Option<Timestamp>,
    /// When the money returned to the organisation, because a refund bounced or a dispute was won, or the booking
    /// time of the entry's reversal.
    pub returned_at: Option<Timestamp>,
    /// The provider's id for the transaction. For a bank transfer, the checksum of its line in the bank statement.
    pub reference: String,
    /// The provider's id for the captured charge, if it differs from `reference`.
    pub charge: String,
    /// The URL of the payment page, while the payment is pending.
    pub url: String,
    /// A note entered by staff, the provider's reason for a failed refund, or the sandbox provider's state.
    pub memo: String,
}

impl Transaction {
    /// Creates an open transaction with all optional fields empty.
    pub fn new(id: PaymentId, kind: TransactionKind, payment_method: &str, amount: Money, begun_at: Timestamp) -> Self {
        let state = TransactionState::Open;
        let payment_method = payment_method.to_owned();
        Self {
            id,
            kind,
            state,
            payment_method,
            amount,
            of: Default::default(),
            begun_at,
            moved_at: Default::default(),
            returned_at: Default::default(),
            reference: Default::default(),
            charge: Default::default(),
            url: Default::default(),
            memo: Default::default(),
        }
    }

    /// Whether the transaction is still awaiting its outcome.
    pub fn is_under_way(&self) -> bool {
        matches!(self.state, TransactionState::Open | TransactionState::Pending)
    }

    /// Whether this is a bank transfer, or a refund that no provider knows.
    pub fn is_manual(&self) -> bool {
        match self.kind {
            TransactionKind::Payment => self.payment_method == BY_TRANSFER,
            TransactionKind::Refund => self.of.is_none() && self.reference.is_empty(),
            TransactionKind::Dispute | TransactionKind::OutsideRefund => false,
        }
    }

    /// Whether this is a bank transfer or manual refund that a [counter-entry](crate::ReverseEntry) has cancelled.
    pub fn is_reversed(&self) -> bool {
        matches!(self.kind, TransactionKind::Payment | TransactionKind::Refund)
            && self.state == TransactionState::Ended
            && self.returned_at.is_some()
    }
}

/// The kind of a transaction. Variants are stored by position, so add new ones at the end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum TransactionKind {
    /// The buyer pays.
    Payment,
    /// A refund of money that the order owes.
    Refund,
    /// A chargeback by the buyer's bank. The order is unchanged.
    Dispute,
    /// A refund made in the provider's dashboard. The order is unchanged.
    OutsideRefund,
}

/// The state of a transaction. Variants are stored by position, so add new ones at the end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransactionState {
    /// A request to the provider is in progress, or the buyer is on the provider's payment page.
    Open,
    /// The provider or a bank is processing the transaction and will report the outcome later.
    Pending,
    /// The money has moved.
    Done,
    /// The transaction was declined or has bounced.
    Failed,
    /// Abandoned, cancelled, expired or reversed. For a dispute, this means that it was won.
    Ended,
}

/// An order's transactions and payment flags.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentHistory {
    /// The transactions, oldest first. At the limit, attempts that moved no money are evicted.
    pub transactions: Vec<Transaction>,
    /// Whether the order was cancelled. The order's state no longer shows the cancellation once a refund is due.
    pub was_canceled: bool,
    /// Whether the buyer has chosen to pay by transfer.
    pub awaits_transfer: bool,
}

impl PaymentHistory {
    /// The transaction with this id.
    pub fn get(&self, id: PaymentId) -> Option<&Transaction> {
        self.transactions.iter().find(|transaction| transaction.id == id)
    }
}

/// How long orders of a sale wait for a bank transfer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransferTerms {
    /// The payment period in days, 1 to [`TRANSFER_DAYS_MAX`].
    pub days: u32,
    /// The latest payment deadline, regardless of `days`.
    pub until: Timestamp,
}

impl TransferTerms {
    /// The payment deadline for a buyer who chooses a bank transfer at `now`.
    pub fn deadline(self, now: Timestamp) -> Timestamp {
        self.until.min(now + crate::Millis::from_secs(u64::from(self.days) * 86_400))
    }
}
