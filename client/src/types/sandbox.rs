//! The sandbox: a fake payment provider that can simulate failures.

use serde::{Deserialize, Serialize};

/// The options chosen on the sandbox's payment page.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct SandboxChoice {
    /// The buyer's action.
    pub action: SandboxAction,
    /// How the provider webhooks are sent. Default: immediately.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notices: Option<SandboxNotices>,
    /// The outcome of the payment's first refund. Default: success.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refunds: Option<SandboxRefunds>,
}

impl SandboxChoice {
    /// Creates a request with only the required fields.
    pub fn new(action: SandboxAction) -> Self {
        Self { action, notices: None, refunds: None }
    }
}

/// A buyer's action on the sandbox page.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum SandboxAction {
    /// Pays.
    Pay,
    /// The payment is declined.
    Decline,
    /// Pays, and the bank confirms 20 seconds later.
    Later,
    /// Cancels the payment.
    Cancel,
}

/// How the sandbox sends a payment's provider webhooks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum SandboxNotices {
    /// One webhook, immediately.
    AtOnce,
    /// One webhook, 8 seconds late.
    Late,
    /// Two webhooks, immediately.
    Twice,
    /// A refund webhook first, and the payment webhook 8 seconds later.
    OutOfOrder,
    /// No webhook.
    Never,
}

/// The outcome of a payment's first refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum SandboxRefunds {
    /// Succeeds immediately.
    Arrive,
    /// Stays pending for two minutes.
    Hang,
    /// Fails.
    Fail,
    /// Succeeds, then bounces 20 seconds later.
    Bounce,
}

/// A sandbox payment.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SandboxPayment {
    /// `pending`, `paid`, `failed` or `expired`.
    pub status: String,
    /// The URL that the buyer's browser would be redirected to.
    pub return_url: String,
}
