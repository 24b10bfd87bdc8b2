//! The settings of a sale.

use super::times;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// The settings of a sale, also used for partial updates. Fields that are `None` are not sent.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
#[expect(missing_docs, reason = "the settings are documented where they are decided, in the engine's `Sale`")]
pub struct Sale {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub prequeue_at: Option<OffsetDateTime>,
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub closes_at: Option<OffsetDateTime>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admission: Option<AdmissionSettings>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hold_seconds: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hold_total_seconds: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment_seconds: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_seats_per_hold: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_seats_per_buyer: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub prevent_orphans: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waitlist: Option<bool>,
}

/// The admission rate and limits of a queue.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
#[expect(missing_docs, reason = "the settings are documented where they are decided, in the engine's `Admission`")]
pub struct AdmissionSettings {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate_per_minute: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_active: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub claim_seconds: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub session_seconds: Option<u64>,
}

/// All settings of a sale.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SaleSettings {
    /// How buyers are admitted.
    pub method: SaleMethod,
    /// When buyers can start joining.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub prequeue_at: Option<OffsetDateTime>,
    /// When the queue opens.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    /// When the sale closes.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub closes_at: Option<OffsetDateTime>,
    /// The queue's admission rate and limits.
    pub admission: AdmissionSettings,
    /// How long a hold keeps its seats.
    pub hold_seconds: u64,
    /// The maximum lifetime of a hold, including extensions.
    pub hold_total_seconds: u64,
    /// How long an order waits for its payment.
    pub payment_seconds: u64,
    /// The maximum number of seats in one hold.
    pub max_seats_per_hold: u32,
    /// The maximum number of held and sold seats per buyer.
    pub max_seats_per_buyer: u32,
    /// Whether to reject a selection that would leave a single isolated seat.
    pub prevent_orphans: bool,
    /// Whether the sale has a waitlist.
    pub waitlist: bool,
    /// The public randomness beacon for the draw.
    pub beacon: Option<Beacon>,
    /// Until this many hours before the show, wheelchair spaces and companion seats are only for people who need them.
    /// `None` if anybody may take them, or if the venue has none.
    pub accessible_opens_hours: Option<u32>,
    /// Whether `max_seats_per_buyer` also applies across all orders with the same email address.
    #[serde(default)]
    pub limit_by_address: bool,
}

/// A partial update of [`SaleSettings`]. `None` is not sent, and `Some(None)` clears a setting.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SaleChange {
    /// How buyers are admitted. Cannot change once the queue has opened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<SaleMethod>,
    /// When buyers can start joining. If cleared, they can join a draw immediately, and any other queue when it opens.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "times::write_or_clear")]
    pub prequeue_at: Option<Option<OffsetDateTime>>,
    /// When the queue opens. If cleared, an organiser opens it manually.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "times::write_or_clear")]
    pub opens_at: Option<Option<OffsetDateTime>>,
    /// When the sale closes. If cleared, an organiser closes it manually.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "times::write_or_clear")]
    pub closes_at: Option<Option<OffsetDateTime>>,
    /// The queue's admission rate and limits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admission: Option<AdmissionSettings>,
    /// How long a hold keeps its seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hold_seconds: Option<u64>,
    /// The maximum lifetime of a hold, including extensions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hold_total_seconds: Option<u64>,
    /// How long an order waits for its payment.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment_seconds: Option<u64>,
    /// The maximum number of seats in one hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_seats_per_hold: Option<u32>,
    /// The maximum number of held and sold seats per buyer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_seats_per_buyer: Option<u32>,
    /// Whether to reject a selection that would leave a single isolated seat.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub prevent_orphans: Option<bool>,
    /// Whether released seats are offered to a waitlist.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waitlist: Option<bool>,
    /// Public randomness for a draw. It needs `opens_at`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub beacon: Option<Option<NewBeacon>>,
    /// Until this many hours before the show, wheelchair spaces and companion seats are reserved for people who need
    /// them. If this is cleared, anybody may take them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accessible_opens_hours: Option<Option<u32>>,
    /// Whether `max_seats_per_buyer` also applies across all orders with the same email address.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit_by_address: Option<bool>,
}

/// How buyers are admitted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum SaleMethod {
    /// Through a queue ordered by a random draw.
    Draw,
    /// Through a queue in join order.
    Fifo,
    /// Without a queue.
    Passthrough,
    /// All buyers are rejected.
    Reject,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}

/// The public randomness that goes into a draw.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Beacon {
    /// The randomness beacon.
    pub source: String,
    /// The beacon round that the draw uses.
    pub round: u64,
}

/// The public randomness to use for a draw.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct NewBeacon {
    /// `drand`, a drand chain (`drand:quicknet`), or a human-readable name of another source.
    pub source: String,
    /// The beacon round to use. For drand, `None` selects the first round after the opening.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub round: Option<u64>,
}

impl NewBeacon {
    /// Creates a request with only the required fields.
    pub fn new(source: impl Into<String>) -> Self {
        Self { source: source.into(), round: None }
    }
}
