//! Asynchronous payments, bank transfers and the payment sandbox.

use crate::bodies::orders::{OrderBody, PaidBody};
use crate::ids::{OrderId, PaymentId};
use crate::money::{MoneyBody, MoneyInput};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The result of starting a payment.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(untagged)]
pub enum PaymentResult {
    // This variant must be tried first, because its JSON can also be read as a `PaidBody` with an unknown status.
    UnderWay(PaymentUnderWayBody),
    Paid(PaidBody),
}

/// The response to `POST /orders/{id}/payments` while the payment is in progress.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PaymentUnderWayBody {
    /// The payment id. `null` for a bank transfer, which gets an id only when the money arrives.
    pub payment_id: Option<PaymentId>,
    pub order_id: OrderId,
    pub status: PaymentProgress,
    /// The URL of the provider's payment page, if the status is `requiresAction`.
    // It is never omitted, which tells this body from a `PaidBody`.
    #[serde(deserialize_with = "Option::deserialize")]
    pub redirect_url: Option<String>,
    /// The bank transfer instructions, if the status is `awaitingTransfer`.
    pub transfer: Option<TransferBody>,
    pub amount: MoneyBody,
    pub order: OrderBody,
}

/// The step that a payment is waiting for: the buyer's action on the provider's page, a bank's confirmation, or an
/// incoming transfer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum PaymentProgress {
    RequiresAction,
    Pending,
    AwaitingTransfer,
    /// A value that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}

/// Instructions for a bank transfer, due by the order's `payBy`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TransferBody {
    pub account_holder: String,
    pub iban: String,
    pub bic: Option<String>,
    /// A creditor reference (ISO 11649).
    pub reference: String,
    /// The outstanding amount.
    pub amount: MoneyBody,
    /// The text of a QR code for banking apps (EPC, level M). Only for euros.
    pub code: Option<String>,
}

/// The response to `GET /orders/{id}/transactions`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct TransactionList {
    /// The transactions, oldest first.
    pub items: Vec<TransactionBody>,
    /// Set while the order waits for a transfer.
    pub transfer: Option<TransferBody>,
}

/// A payment, a refund or a dispute.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TransactionBody {
    pub payment_id: PaymentId,
    pub kind: Kind,
    pub state: State,
    /// The payment method: a provider account's name, `transfer`, `cash` or `offset`. An `offset` is a refund of money
    /// that a dispute or an external refund has already returned.
    pub way: String,
    pub amount: MoneyBody,
    pub begun_at: Time,
    /// When the money moved.
    pub moved_at: Option<Time>,
    /// The provider's reference. Visible only to organisers.
    pub reference: Option<String>,
}

/// The type of a transaction. An `outsideRefund` was issued in the provider's dashboard.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = TransactionKind)]
pub enum Kind {
    Payment,
    Refund,
    Dispute,
    OutsideRefund,
    /// A value that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}

/// The state of a transaction. `ended` means abandoned, expired, reversed or, for a dispute, won.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = TransactionState)]
pub enum State {
    Open,
    Pending,
    Done,
    Failed,
    Ended,
    /// A value that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}

/// The payment deadlines for a sale's bank transfers.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TransferTermsInput {
    #[schema(minimum = 1, maximum = 90)]
    pub days: u32,
    /// The final payment deadline for all orders. Bank transfer is offered until one day before this deadline.
    pub until: Time,
}

/// A sale's bank transfer terms. Both fields are `null` if transfers are not accepted.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct TransferTermsBody {
    pub days: Option<u32>,
    pub until: Option<Time>,
}

/// The body of `POST /orders/{id}/transfers`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ArrivedInput {
    pub amount: MoneyInput,
    /// The bank's booking date, such as `2027-01-31`. Default: the day of the unmatched credit that `lineId` names, or today.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub note: Option<String>,
    /// The id of the matching bank statement line. Prevents that line from being booked again. To book only a part
    /// of the line, send its `splitId`. With either id, a transfer of the same amount that was recorded by hand counts
    /// as this line. With the `unbookedId`, the line is always a further payment.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line_id: Option<String>,
}

/// The body of `POST /orders/{id}/own-refunds`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OwnRefundInput {
    pub amount: MoneyInput,
    pub way: OwnWay,
    /// The date of the refund, such as `2027-01-31`. Default: today.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
    /// The organisation's own reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub reference: Option<String>,
}

/// The body of `POST /orders/{id}/reversals`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ReversalInput {
    /// The bank transfer or manual refund, as listed in the order's transactions.
    pub payment_id: PaymentId,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 100)]
    pub reason: Option<String>,
    /// Whether the bank has recalled the transfer. The part that was already paid back then becomes a shortfall, which the
    /// buyer owes. Without this, such a reversal is refused. A recall counts today, and any other reversal of a
    /// transfer on the day of that transfer.
    #[serde(default)]
    pub recalled: bool,
}

/// The payment method of a manual refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum OwnWay {
    Transfer,
    Cash,
}

/// The options chosen on the sandbox's payment page.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SandboxInput {
    /// `pay`, `decline`, `later` (the bank answers after 20 seconds) or `cancel`.
    pub action: String,
    /// How provider webhooks are sent: `atOnce` (default), `late`, `twice`, `outOfOrder` or `never`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notices: Option<String>,
    /// The outcome of the payment's first refund: `arrive` (default), `hang`, `fail` or `bounce`. After the last two,
    /// the refund is left to staff.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refunds: Option<String>,
}

/// A sandbox payment.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SandboxBody {
    /// `pending`, `paid`, `failed` or `expired`. Only the first action submitted for a payment takes effect, and a
    /// finished payment cannot be reopened.
    pub status: String,
    /// The URL that the buyer's browser would be redirected to.
    pub return_url: String,
}
