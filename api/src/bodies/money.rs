//! Payments that take their time, transfers, and the sandbox.

use crate::bodies::orders::OrderBody;
use crate::money::{MoneyBody, MoneyInput};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{Transaction, TransactionKind, TransactionState};

/// The answer to `POST /orders/{id}/payments` while the outcome is open.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PaymentUnderWayBody {
    /// `null` for a transfer, which gets its id when it arrives.
    pub payment_id: Option<String>,
    pub order_id: String,
    pub status: PaymentProgress,
    /// With `requiresAction`: where the buyer pays.
    pub redirect_url: Option<String>,
    /// With `awaitingTransfer`: what the buyer has to send.
    pub transfer: Option<TransferBody>,
    pub amount: MoneyBody,
    pub order: OrderBody,
}

/// What a payment waits for: the buyer at the provider's page, a bank, or a transfer.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum PaymentProgress {
    RequiresAction,
    Pending,
    AwaitingTransfer,
}

/// A transfer that an order waits for, until its `payBy`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TransferBody {
    pub account_holder: String,
    pub iban: String,
    pub bic: Option<String>,
    /// A creditor reference (ISO 11649).
    pub reference: String,
    /// What has not arrived yet.
    pub amount: MoneyBody,
    /// The text of a QR code for banking apps (EPC, level M). Only for euros.
    pub code: Option<String>,
}

/// The answer to `GET /orders/{id}/transactions`.
#[derive(Debug, Serialize, ToSchema)]
pub struct TransactionList {
    /// The oldest first.
    pub items: Vec<TransactionBody>,
    /// Set while the order waits for a transfer.
    pub transfer: Option<TransferBody>,
}

/// A payment, a refund or a dispute.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TransactionBody {
    pub payment_id: String,
    pub kind: Kind,
    pub state: State,
    /// The name of the account at a provider, `transfer`, `cash`, or `offset` for a refund of money that was taken back before.
    pub way: String,
    pub amount: MoneyBody,
    pub begun_at: Time,
    /// When the money moved.
    pub moved_at: Option<Time>,
    /// What the provider calls it. Only organisers are told.
    pub reference: Option<String>,
}

/// What a transaction is. An `outsideRefund` was made in the provider's own pages.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = TransactionKind)]
pub enum Kind {
    Payment,
    Refund,
    Dispute,
    OutsideRefund,
}

/// How far a transaction is. One that has `ended` was given up or has expired, or is a dispute that was won.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = TransactionState)]
pub enum State {
    Open,
    Pending,
    Done,
    Failed,
    Ended,
}

impl TransactionBody {
    pub fn new(transaction: &Transaction, include_reference: bool) -> Self {
        Self {
            payment_id: transaction.id.to_string(),
            kind: match transaction.kind {
                TransactionKind::Payment => Kind::Payment,
                TransactionKind::Refund => Kind::Refund,
                TransactionKind::Dispute => Kind::Dispute,
                TransactionKind::OutsideRefund => Kind::OutsideRefund,
            },
            state: match transaction.state {
                TransactionState::Open => State::Open,
                TransactionState::Pending => State::Pending,
                TransactionState::Done => State::Done,
                TransactionState::Failed => State::Failed,
                TransactionState::Ended => State::Ended,
            },
            way: transaction.way.clone(),
            amount: transaction.amount.into(),
            begun_at: Time(transaction.begun_at),
            moved_at: transaction.moved_at.map(Time),
            reference: Some(transaction.reference.clone()).filter(|it| include_reference && !it.is_empty()),
        }
    }
}

/// How long the orders of a sale wait for a transfer.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TransferTermsInput {
    #[schema(minimum = 1, maximum = 90)]
    pub days: u32,
    /// No order waits longer. From a day before, buyers are no longer offered a transfer.
    pub until: Time,
}

/// Whether a sale takes transfers. If not, both are `null`.
#[derive(Debug, Serialize, ToSchema)]
pub struct TransferTermsBody {
    pub days: Option<u32>,
    pub until: Option<Time>,
}

/// The body of `POST /orders/{id}/transfers`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ArrivedInput {
    pub amount: MoneyInput,
    /// When the bank booked it, such as `2027-01-31`. Default: today.
    pub day: Option<String>,
    #[schema(max_length = 200)]
    pub note: Option<String>,
    /// Of the line of a statement that this is. Then that line is never booked again.
    pub line_id: Option<String>,
}

/// The body of `POST /orders/{id}/own-refunds`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OwnRefundInput {
    pub amount: MoneyInput,
    pub way: OwnWay,
    /// When it was paid, such as `2027-01-31`. Default: today.
    pub day: Option<String>,
    /// The house's own.
    #[schema(max_length = 200)]
    pub reference: Option<String>,
}

/// How a house pays money back itself.
#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum OwnWay {
    Transfer,
    Cash,
}

/// What is chosen on the page of the sandbox.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SandboxInput {
    /// `pay`, `decline`, `later` (the bank answers after 20 seconds) or `cancel`.
    pub action: String,
    /// `atOnce` (default), `late`, `twice`, `outOfOrder` or `never`.
    pub notices: Option<String>,
    /// What becomes of its first refund: `arrive` (default), `hang`, `fail` or `bounce`.
    pub refunds: Option<String>,
}

/// A payment of the sandbox.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SandboxBody {
    /// `pending`, `paid`, `failed` or `expired`. The first choice counts, and a payment that was ended stays so.
    pub status: &'static str,
    /// Where the buyer's browser would go now.
    pub return_url: String,
}
