//! The status of a cluster's restore from a backup.

use crate::{Money, OrderId, Timestamp, fingerprint};
use serde::{Deserialize, Serialize};

/// The latest restore of a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreStatus {
    /// The backup includes everything that was acknowledged before this time.
    pub complete_until: Timestamp,
    /// The time of the newest command in the backup.
    pub last_command_at: Timestamp,
    /// Whether gateways hold refunds back.
    pub are_refunds_paused: bool,
    /// Whether relays hold emails, text messages and push notifications back.
    pub is_email_paused: bool,
}

impl RestoreStatus {
    /// The status directly after a restore, with everything paused.
    pub fn new(complete_until: Timestamp, last_command_at: Timestamp) -> Self {
        Self { complete_until, last_command_at, are_refunds_paused: true, is_email_paused: true }
    }
}

/// An activity that a restore pauses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PausedActivity {
    /// Refunds through payment providers.
    Refunds,
    /// Emails, text messages and push notifications.
    Email,
}

/// Money that a provider took for an order, although no order has a record of the payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnmatchedPayment {
    /// The name of the provider account.
    pub account: String,
    /// The provider's id for the payment.
    pub reference: String,
    /// The order that the provider names. It may not exist.
    pub order: OrderId,
    /// The amount paid.
    pub amount: Money,
    /// When the payment began.
    pub begun_at: Timestamp,
}

impl UnmatchedPayment {
    /// The version that recording a payment returns the first time.
    pub const NEW: u64 = 0;
    /// The version that recording a payment returns if it is recorded already.
    pub(crate) const STILL_OPEN: u64 = 1;
    /// The version that recording a payment returns if staff have dealt with it.
    pub const RESOLVED: u64 = 2;

    /// The payment's id, derived from its account and reference.
    pub fn id(&self) -> u64 {
        fingerprint(&[self.account.as_bytes(), self.reference.as_bytes()]) as u64
    }
}
