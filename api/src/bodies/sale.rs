//! The settings of a sale.

use crate::serde_helpers::{clearable, some};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{Admission, Method, Millis, Sale, SalePatch};

/// The complete settings of a sale.
#[derive(Debug, Serialize, ToSchema)]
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
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AdmissionBody {
    pub rate_per_minute: u32,
    pub max_active: u32,
    pub claim_seconds: u64,
    pub session_seconds: u64,
}

/// Public randomness that goes into a draw.
#[derive(Debug, Serialize, ToSchema)]
pub struct BeaconBody {
    pub source: String,
    pub round: u64,
}

impl From<&Admission> for AdmissionBody {
    fn from(admission: &Admission) -> Self {
        Self {
            rate_per_minute: admission.rate_per_minute,
            max_active: admission.active_max,
            claim_seconds: admission.claim_ttl.0 / 1_000,
            session_seconds: admission.session_ttl.0 / 1_000,
        }
    }
}

impl SaleBody {
    /// `accessible_opens_hours` is a separate argument because it is not stored in `Sale`.
    pub fn new(sale: &Sale, accessible_opens_hours: Option<u32>) -> Self {
        Self {
            method: sale.method.to_string(),
            prequeue_at: sale.prequeue_at.map(Time),
            opens_at: sale.opens_at.map(Time),
            closes_at: sale.closes_at.map(Time),
            admission: AdmissionBody::from(&sale.admission),
            hold_seconds: sale.hold_ttl.0 / 1_000,
            hold_total_seconds: sale.hold_total_max.0 / 1_000,
            payment_seconds: sale.payment_ttl.0 / 1_000,
            max_seats_per_hold: sale.seats_per_hold_max,
            max_seats_per_buyer: sale.seats_per_buyer_max,
            prevent_orphans: sale.prevent_orphans,
            waitlist: sale.waitlist,
            beacon: sale.beacon.as_ref().map(|b| BeaconBody { source: b.source.clone(), round: b.round }),
            accessible_opens_hours,
            limit_by_address: None,
        }
    }

    /// Sets the per-email limit flag, which is not stored in `Sale`.
    pub fn limited_by_address(self, limit_by_address: bool) -> Self {
        Self { limit_by_address: Some(limit_by_address), ..self }
    }
}

/// A partial update of a sale's settings. `null` clears a time or the beacon; for other fields it is rejected.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SaleInput {
    /// How buyers are admitted. Cannot change once the queue has opened. Default `fifo`.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false)]
    pub method: Option<SaleMethod>,
    /// When buyers can start joining. If `null`, they can join a draw immediately, and any other queue when it opens.
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<Time>)]
    pub prequeue_at: Option<Option<Time>>,
    /// When the queue opens. If `null`, open it manually with `POST …/queue/open`.
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<Time>)]
    pub opens_at: Option<Option<Time>>,
    /// When the sale closes. If `null`, close it manually with `POST …/queue/close`.
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<Time>)]
    pub closes_at: Option<Option<Time>>,
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false)]
    pub admission: Option<AdmissionInput>,
    /// How long a hold keeps its seats. Default 300.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false, minimum = 1, maximum = 86400)]
    pub hold_seconds: Option<u64>,
    /// The maximum lifetime of a hold, including extensions. At least `holdSeconds`. Default 900.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false, minimum = 1, maximum = 86400)]
    pub hold_total_seconds: Option<u64>,
    /// How long an order waits for its payment. Default 600.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false, minimum = 1, maximum = 604800)]
    pub payment_seconds: Option<u64>,
    /// The maximum number of seats in one hold. Default 6.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false, minimum = 1, maximum = 100)]
    pub max_seats_per_hold: Option<u32>,
    /// The maximum number of held and sold seats per buyer for this showtime. Default 6.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false, minimum = 1, maximum = 10000)]
    pub max_seats_per_buyer: Option<u32>,
    /// Rejects a selection that would leave a single isolated seat. Default `false`.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false)]
    pub prevent_orphans: Option<bool>,
    /// Offers released seats to a waitlist before the queue. Default `false`.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false)]
    pub waitlist: Option<bool>,
    /// The public randomness beacon for a draw, or `null` for none. Requires `opensAt`.
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<RoundInput>)]
    pub beacon: Option<Option<RoundInput>>,
    /// Until this many hours before the show, wheelchair spaces and companion seats are reserved for people who need
    /// them. `null`: anybody may take them at any time.
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<u32>, maximum = 8760)]
    pub accessible_opens_hours: Option<Option<u32>>,
    /// Whether `maxSeatsPerBuyer` also applies across all orders with the same email address. Default `true`.
    /// A shop that orders for all its customers under one address must turn it off.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false)]
    pub limit_by_address: Option<bool>,
}

impl SaleInput {
    /// Converts to the engine's patch. Omits the beacon, whose round also depends on the opening time, and the settings
    /// that are stored separately.
    pub fn settings(&self) -> SalePatch {
        let time = |time: Option<Option<Time>>| time.map(|time| time.map(|time| time.0));
        let span = |secs: Option<u64>| secs.map(Millis::from_secs);
        let admission = self.admission.unwrap_or_default();
        SalePatch {
            method: self.method.map(|method| match method {
                SaleMethod::Draw => Method::Draw,
                SaleMethod::Fifo => Method::Fifo,
                SaleMethod::Passthrough => Method::Passthrough,
                SaleMethod::Reject => Method::Reject,
            }),
            prequeue_at: time(self.prequeue_at),
            opens_at: time(self.opens_at),
            closes_at: time(self.closes_at),
            rate_per_minute: admission.rate_per_minute,
            active_max: admission.max_active,
            claim_ttl: span(admission.claim_seconds),
            session_ttl: span(admission.session_seconds),
            hold_ttl: span(self.hold_seconds),
            hold_total_max: span(self.hold_total_seconds),
            payment_ttl: span(self.payment_seconds),
            seats_per_hold_max: self.max_seats_per_hold,
            seats_per_buyer_max: self.max_seats_per_buyer,
            prevent_orphans: self.prevent_orphans,
            waitlist: self.waitlist,
            beacon: None,
        }
    }
}

/// The admission rate of a queue and its limit on concurrent buyers.
#[derive(Debug, Clone, Copy, Default, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AdmissionInput {
    /// The maximum number of buyers called per minute. Default 600.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false, minimum = 1, maximum = 60000000)]
    pub rate_per_minute: Option<u32>,
    /// The maximum number of buyers who are called or choosing seats at the same time. Default 500.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false, minimum = 1, maximum = 10000000)]
    pub max_active: Option<u32>,
    /// How long a called buyer has to claim the queue ticket. Default 120.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false, minimum = 1, maximum = 86400)]
    pub claim_seconds: Option<u64>,
    /// How long a buyer has to choose seats after claiming. Default 600.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false, minimum = 1, maximum = 86400)]
    pub session_seconds: Option<u64>,
}

/// How buyers are admitted: by random draw, in join order, without a queue, or not at all.
#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum SaleMethod {
    Draw,
    Fifo,
    Passthrough,
    Reject,
}

/// The public randomness of a sale, as an organiser sends it.
#[derive(Debug, Clone, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = BeaconInput)]
pub struct RoundInput {
    /// `drand`, a drand chain (`drand:quicknet`), or a human-readable name of another source.
    #[schema(min_length = 1, max_length = 200)]
    pub source: String,
    /// The beacon round to use. For drand, the default is the first round after the opening. Required for other
    /// sources.
    #[serde(default)]
    pub round: Option<u64>,
}
