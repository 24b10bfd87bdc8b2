//! Payments that take their time, and the transactions of an order.

use super::{Money, OrderDetails, OrderId, PaymentDetails, PaymentId, Transfer};
use serde::Deserialize;
use time::OffsetDateTime;

/// How a payment stands.
#[derive(Debug, Clone)]
pub enum PaymentStage {
    /// Its outcome is open.
    UnderWay(Box<PaymentUnderWay>),
    /// It has succeeded or failed. Money that came too late for the seats goes back, so look at the order too.
    Over(Box<PaymentDetails>),
}

/// A payment whose outcome is open.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PaymentUnderWay {
    /// Its id. A transfer gets one when it arrives.
    pub payment_id: Option<PaymentId>,
    /// The order that it is for.
    pub order_id: OrderId,
    /// What it waits for.
    pub status: PaymentProgress,
    /// With `RequiresAction`: where the buyer pays.
    pub redirect_url: Option<String>,
    /// With `AwaitingTransfer`: what the buyer has to send.
    pub transfer: Option<Transfer>,
    /// How much.
    pub amount: Money,
    /// The order as it is now.
    pub order: OrderDetails,
}

impl PaymentUnderWay {
    /// The reference for [`play_sandbox`](crate::Client::play_sandbox), if the buyer is sent to the sandbox.
    pub fn sandbox_reference(&self) -> Option<&str> {
        Some(self.redirect_url.as_deref()?.rsplit_once("/sandbox/")?.1)
    }
}

/// What a payment waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum PaymentProgress {
    /// The buyer, at the provider's page.
    RequiresAction,
    /// A bank.
    Pending,
    /// A transfer.
    AwaitingTransfer,
    /// One that this client does not know.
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
    /// What it is.
    pub kind: TransactionKind,
    /// How far it is.
    pub state: TransactionState,
    /// The name of the account at a provider, `transfer` or `cash`.
    pub way: String,
    /// How much.
    pub amount: Money,
    /// When it began.
    #[serde(with = "time::serde::rfc3339")]
    pub begun_at: OffsetDateTime,
    /// When the money moved.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub moved_at: Option<OffsetDateTime>,
    /// What the provider calls it. Only organisers are told.
    pub reference: Option<String>,
}

/// What a transaction is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum TransactionKind {
    /// The buyer pays.
    Payment,
    /// The house pays back.
    Refund,
    /// The buyer's bank takes money back.
    Dispute,
    /// A refund that was made in the provider's own pages.
    OutsideRefund,
    /// One that this client does not know.
    #[serde(other)]
    Unknown,
}

/// How far a transaction is.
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
    /// It was given up or has expired, or is a dispute that was won.
    Ended,
    /// One that this client does not know.
    #[serde(other)]
    Unknown,
}
