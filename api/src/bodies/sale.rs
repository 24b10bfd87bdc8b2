//! The settings of a sale.

use crate::serde_helpers::{clearable, some};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The complete settings of a sale.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SaleBody {
    #[schema(value_type = SaleMethod)]
    pub method: String,
    pub prequeue_at: Option<Time>,
    pub opens_at: Option<Time>,
    pub closes_at: Option<Time>,
    pub admission: AdmissionBody,
    pub hold_seconds: u64,
    pub hold_total_seconds: u64,
    pub payment_seconds: u64,
    pub max_seats_per_hold: u32,
    pub max_seats_per_buyer: u32,
    pub prevent_orphans: bool,
    pub waitlist: bool,
    pub beacon: Option<BeaconBody>,
    pub accessible_opens_hours: Option<u32>,
    /// Whether `maxSeatsPerBuyer` also applies per email address. A tour's round has no limit of its own.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub limit_by_address: Option<bool>,
}

/// The admission rate and limits of a queue.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AdmissionBody {
    pub rate_per_minute: u32,
    pub max_active: u32,
    pub claim_seconds: u64,
    pub session_seconds: u64,
}

/// Public randomness that goes into a draw.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct BeaconBody {
    pub source: String,
    pub round: u64,
}

/// A partial update of a sale's settings. `null` clears a time or the beacon; for other fields it is rejected.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SaleInput {
    /// How buyers are admitted. Cannot change once the queue has opened. Default `fifo`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub method: Option<SaleMethod>,
    /// When buyers can start joining. If `null`, they can join a draw immediately, and any other queue when it opens.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Time>)]
    pub prequeue_at: Option<Option<Time>>,
    /// When the queue opens. If `null`, open it manually with `POST …/queue/open`.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Time>)]
    pub opens_at: Option<Option<Time>>,
    /// When the sale closes. If `null`, close it manually with `POST …/queue/close`.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Time>)]
    pub closes_at: Option<Option<Time>>,
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub admission: Option<AdmissionInput>,
    /// How long a hold keeps its seats. Default 300.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 86400)]
    pub hold_seconds: Option<u64>,
    /// The maximum lifetime of a hold, including extensions. At least `holdSeconds`. A new sale's default is eleven times
    /// `holdSeconds`, up to a day.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 86400)]
    pub hold_total_seconds: Option<u64>,
    /// How long an order waits for its payment. Default 600.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 604800)]
    pub payment_seconds: Option<u64>,
    /// The maximum number of seats in one hold. A new sale's default is 6, or a higher `maxSeatsPerBuyer` up to 100.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 100)]
    pub max_seats_per_hold: Option<u32>,
    /// The maximum number of held and sold seats per buyer for this showtime. Default 6.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 10000)]
    pub max_seats_per_buyer: Option<u32>,
    /// Rejects a selection that would leave a single isolated seat. Default `false`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub prevent_orphans: Option<bool>,
    /// Offers released seats to a waitlist before the queue. Default `false`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub waitlist: Option<bool>,
    /// The public randomness beacon for a draw, or `null` for none. Requires `opensAt`.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<RoundInput>)]
    pub beacon: Option<Option<RoundInput>>,
    /// Until this many hours before the show, wheelchair spaces and companion seats are reserved for people who need
    /// them. `null`: anybody may take them at any time.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u32>, maximum = 8760)]
    pub accessible_opens_hours: Option<Option<u32>>,
    /// Whether `maxSeatsPerBuyer` also applies across all orders with the same email address. Default `true`.
    /// A shop that orders for all its customers under one address must turn it off.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub limit_by_address: Option<bool>,
}

/// The admission rate of a queue and its limit on concurrent buyers.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AdmissionInput {
    /// The maximum number of buyers called per minute. Default 600.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 60000000)]
    pub rate_per_minute: Option<u32>,
    /// The maximum number of buyers who are called or choosing seats at the same time. Default 500.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 10000000)]
    pub max_active: Option<u32>,
    /// How long a called buyer has to claim the queue ticket. Default 120.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 86400)]
    pub claim_seconds: Option<u64>,
    /// How long a buyer has to choose seats after claiming. Default 600.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 86400)]
    pub session_seconds: Option<u64>,
}

/// How buyers are admitted: by random draw, in join order, without a queue, or not at all.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum SaleMethod {
    Draw,
    Fifo,
    Passthrough,
    Reject,
}

/// The public randomness of a sale, as an organiser sends it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = BeaconInput)]
pub struct RoundInput {
    /// `drand`, a drand chain (`drand:quicknet`), or a human-readable name of another source.
    #[schema(min_length = 1, max_length = 200)]
    pub source: String,
    /// The beacon round to use. For drand, the default is the first round after the opening. Required for other
    /// sources.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub round: Option<u64>,
}
