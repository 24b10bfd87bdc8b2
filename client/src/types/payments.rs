//! Asynchronous payments, and the transactions of an order.

use super::{Money, OrderDetails, OrderId, PaymentDetails, PaymentId, Transfer};
use serde::Deserialize;
use time::OffsetDateTime;

/// Whether a payment is in progress or finished.
#[derive(Debug, Clone)]
pub enum PaymentStage {
    /// The payment is in progress.
    UnderWay(Box<PaymentUnderWay>),
    /// The payment succeeded or failed. Check the order too: a payment that arrives too late for the seats is refunded.
    Over(Box<PaymentDetails>),
}

/// A payment in progress.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PaymentUnderWay {
    /// The payment id. A bank transfer gets an id only when the money arrives.
    pub payment_id: Option<PaymentId>,
    /// The order being paid.
    pub order_id: OrderId,
    /// The step that the payment is waiting for.
    pub status: PaymentProgress,
    /// The URL of the provider's payment page, if the status is `RequiresAction`.
    pub redirect_url: Option<String>,
    /// The bank transfer instructions, if the status is `AwaitingTransfer`.
    pub transfer: Option<Transfer>,
    /// The amount.
    pub amount: Money,
    /// The updated order.
    pub order: OrderDetails,
}

impl PaymentUnderWay {
    /// The reference for [`play_sandbox`](crate::Client::play_sandbox), if the buyer is sent to the sandbox.
    pub fn sandbox_reference(&self) -> Option<&str> {
        Some(self.redirect_url.as_deref()?.rsplit_once("/sandbox/")?.1)
    }
}

/// The step that a payment is waiting for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum PaymentProgress {
    /// The buyer must pay on the provider's page.
    RequiresAction,
    /// A bank must confirm the payment.
    Pending,
    /// A bank transfer must arrive.
    AwaitingTransfer,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}

/// The payments, refunds and disputes of an order, including those that are under way.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Transactions {
    /// The transactions, oldest first.
    pub items: Vec<Transaction>,
    /// Set while the order waits for a transfer.
    pub transfer: Option<Transfer>,
}

/// A payment, a refund or a dispute.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Transaction {
    /// Its id.
    pub payment_id: PaymentId,
    /// The transaction's type.
    pub kind: TransactionKind,
    /// The transaction's state.
    pub state: TransactionState,
    /// The payment method: a provider account's name, `transfer`, `cash` or `offset`.
    pub way: String,
    /// The amount.
    pub amount: Money,
    /// When the transaction started.
    #[serde(with = "time::serde::rfc3339")]
    pub begun_at: OffsetDateTime,
    /// When the money moved.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub moved_at: Option<OffsetDateTime>,
    /// The provider's reference. Visible only to organisers.
    pub reference: Option<String>,
}

/// The type of a transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum TransactionKind {
    /// A payment by the buyer.
    Payment,
    /// A refund by the organisation.
    Refund,
    /// A chargeback by the buyer's bank.
    Dispute,
    /// A refund issued in the provider's dashboard.
    OutsideRefund,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}

/// The state of a transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum TransactionState {
    /// The transaction has started.
    Open,
    /// The transaction is awaiting a bank's confirmation.
    Pending,
    /// The money has moved.
    Done,
    /// The transaction failed.
    Failed,
    /// Abandoned, expired or, for a dispute, won.
    Ended,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}
