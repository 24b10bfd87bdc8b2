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
    /// Its id. A transfer gets one when it arrives.
    pub payment_id: Option<PaymentId>,
    /// The order that it is for.
    pub order_id: OrderId,
    /// The step that the payment is waiting for.
    pub status: PaymentProgress,
    /// With `RequiresAction`: where the buyer pays.
    pub redirect_url: Option<String>,
    /// With `AwaitingTransfer`: the bank transfer instructions.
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
    /// The oldest first.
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
    /// The name of the account at a provider, `transfer` or `cash`.
    pub way: String,
    /// The amount.
    pub amount: Money,
    /// When it began.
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
    /// It has begun.
    Open,
    /// It waits for a bank.
    Pending,
    /// The money has moved.
    Done,
    /// It has failed.
    Failed,
    /// Abandoned, expired or, for a dispute, won.
    Ended,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}
