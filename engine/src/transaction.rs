//! What is known of a payment, a refund or a dispute besides its outcome: which way the money takes, and what others call it.
//!
//! ```text
//!   Open ◀──▶ Pending ──▶ Done ──bounced, or a dispute was won──▶ Failed, Ended
//!     └──────────┴──────▶ Failed, Ended
//! ```

use crate::{Money, PaymentId, Timestamp};
use serde::{Deserialize, Serialize};

#[doc(hidden)]
pub use crate::compat::transaction::*;

/// The way of money that buyers and the house send by bank transfer.
pub const BY_TRANSFER: &str = "transfer";
/// The longest name of a way, in bytes.
pub const WAY_LEN_MAX: usize = 40;
/// The longest reference, in bytes.
pub const REFERENCE_LEN_MAX: usize = 255;
/// The longest address of a payment page, in bytes.
pub const URL_LEN_MAX: usize = 2_000;
/// The longest memo, in characters.
pub const MEMO_LEN_MAX: usize = 200;
/// The most days for which an order waits for a transfer.
pub const TRANSFER_DAYS_MAX: u32 = 90;

/// A payment, a refund or a dispute. A text that is not known is empty.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Transaction {
    /// Its id, under which its outcome is recorded.
    pub id: PaymentId,
    /// What it is.
    pub kind: TransactionKind,
    /// How far it is.
    pub state: TransactionState,
    /// The name of the account at a provider, or how the house moves the money itself.
    pub way: String,
    /// What was asked for, and once it is done, what has moved.
    pub amount: Money,
    /// The payment from which the money goes back.
    pub of: Option<PaymentId>,
    /// When it was opened. Asking the provider again does not change it.
    pub begun_at: Timestamp,
    /// When the money moved.
    pub moved_at: Option<Timestamp>,
    /// When it came back to the house: a refund bounced, or a dispute was won.
    pub returned_at: Option<Timestamp>,
    /// What the provider calls it. For a transfer: the checksum of its line in a statement.
    pub reference: String,
    /// What the provider calls the money that it took, if that has another name.
    pub charge: String,
    /// Where the buyer pays, as long as the payment is under way.
    pub url: String,
    /// What staff have typed, or the state of the sandbox.
    pub memo: String,
}

impl Transaction {
    /// One that is open, and of which nothing else is known.
    pub fn new(id: PaymentId, kind: TransactionKind, way: &str, amount: Money, begun_at: Timestamp) -> Self {
        let (state, way) = (TransactionState::Open, way.to_owned());
        let (of, moved_at, returned_at, reference, charge, url, memo) = Default::default();
        Self { id, kind, state, way, amount, of, begun_at, moved_at, returned_at, reference, charge, url, memo }
    }

    /// Whether its outcome is not known yet.
    pub fn is_under_way(&self) -> bool {
        matches!(self.state, TransactionState::Open | TransactionState::Pending)
    }
}

/// What a transaction is. New variants go at the end: they are stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum TransactionKind {
    /// The buyer pays.
    Payment,
    /// Money that the order owes goes back.
    Refund,
    /// The buyer's bank takes money back. The order stays as it is.
    Dispute,
    /// Somebody has made a refund in the provider's own pages. The order stays as it is.
    OutsideRefund,
}

/// How far a transaction is. New variants go at the end: they are stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransactionState {
    /// The provider is being asked, or the buyer is at its page.
    Open,
    /// The provider or a bank has it, and will tell the outcome later.
    Pending,
    /// The money has moved.
    Done,
    /// It was declined, or it bounced.
    Failed,
    /// It was given up, cancelled, or has expired. A dispute that has ended was won.
    Ended,
}

/// What is known of an order's money besides its sums.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PaymentHistory {
    /// The oldest first. Attempts that moved no money make room for new ones.
    pub transactions: Vec<Transaction>,
    /// Whether the order was cancelled. Its state no longer shows that once it owes money.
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
    /// So many days, 1 to [`TRANSFER_DAYS_MAX`].
    pub days: u32,
    /// But no longer than this.
    pub until: Timestamp,
}

impl TransferTerms {
    /// Until when an order waits whose buyer chooses a transfer now.
    pub fn deadline(self, now: Timestamp) -> Timestamp {
        self.until.min(now + crate::Millis::from_secs(u64::from(self.days) * 86_400))
    }
}
