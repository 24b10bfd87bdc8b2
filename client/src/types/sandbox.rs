//! The sandbox: a payment provider that moves no money, and misbehaves on request.

use serde::{Deserialize, Serialize};

/// What is chosen on the page of the sandbox.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct SandboxChoice {
    /// What the buyer does.
    pub action: SandboxAction,
    /// How the notices of the payment come. Default: at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notices: Option<SandboxNotices>,
    /// What becomes of its first refund. Default: it arrives.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refunds: Option<SandboxRefunds>,
}

impl SandboxChoice {
    /// Takes what is required, and leaves the rest out.
    pub fn new(action: SandboxAction) -> Self {
        Self { action, notices: None, refunds: None }
    }
}

/// What a buyer does on the page.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum SandboxAction {
    /// Pays.
    Pay,
    /// Is declined.
    Decline,
    /// Pays, and the bank answers 20 seconds later.
    Later,
    /// Gives the payment up.
    Cancel,
}

/// How the notices of a payment come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum SandboxNotices {
    /// One, at once.
    AtOnce,
    /// One, 8 seconds late.
    Late,
    /// Two at once.
    Twice,
    /// One about its refunds first, and that of the payment 8 seconds later.
    OutOfOrder,
    /// None.
    Never,
}

/// What becomes of the first refund of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum SandboxRefunds {
    /// It is done at once.
    Arrive,
    /// It is pending for two minutes.
    Hang,
    /// It fails.
    Fail,
    /// It is done, and comes back 20 seconds later.
    Bounce,
}

/// A payment of the sandbox.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SandboxPayment {
    /// `pending`, `paid`, `failed` or `expired`.
    pub status: String,
    /// Where the buyer's browser would go now.
    pub return_url: String,
}
