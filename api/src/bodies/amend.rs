//! Rescheduling, repricing and cancelling a showtime that is on sale.

use crate::ids::{OrderId, ShowtimeId};
use crate::money::{MoneyBody, MoneyInput, Prices};
use crate::serde_helpers::each_once;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `POST /showtimes/{id}/cancel`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CancelInput {
    /// The reason, shown to buyers.
    #[schema(min_length = 1, max_length = 200)]
    pub reason: String,
}

/// The body of `POST /showtimes/{id}/move`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schema(as = MoveInput)]
pub struct RescheduleInput {
    pub starts_at: Time,
    /// The reason, shown to buyers.
    #[serde(default)]
    #[schema(max_length = 200)]
    pub reason: String,
    /// Allows the showtime to start within an hour of another showtime at the same venue.
    #[serde(default)]
    pub alongside: bool,
    /// Whether tickets that were scanned admit again. By default they do if the new start is more than six hours after
    /// both the old start and the present.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reset_check_ins: Option<bool>,
}

/// The body of `PATCH /showtimes/{id}/prices`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PricesInput {
    /// The new prices, keyed by category name. Omitted categories keep their prices.
    #[serde(deserialize_with = "each_once")]
    #[schema(value_type = BTreeMap<String, MoneyInput>)]
    pub prices: Prices<MoneyInput>,
}

/// The cancellation of a showtime.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CancellationBody {
    pub at: Time,
    pub reason: String,
}

/// The rescheduling of a showtime.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MovedBody {
    /// The previous start time.
    pub from: Time,
    /// When the showtime was rescheduled.
    pub at: Time,
    pub reason: String,
}

/// Refund progress for a showtime. Each paid order counts once.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RepaymentBody {
    /// Orders that still have their seats.
    pub waiting: u64,
    /// Orders with a refund due.
    pub under_way: u64,
    /// Orders whose last refund failed. These refunds are retried with backoff.
    pub failed: u64,
    /// Fully refunded orders.
    pub refunded: u64,
    /// The amount refunded.
    pub returned: MoneyBody,
    /// The amount not yet refunded.
    pub outstanding: MoneyBody,
    /// The first 100 orders with a failed refund.
    pub failures: Vec<FailedRefundBody>,
}

/// An order whose refund has failed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FailedRefundBody {
    pub order_id: OrderId,
    pub due: MoneyBody,
}

/// The response to `GET /jobs`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct JobList {
    /// The oldest first.
    pub items: Vec<JobBody>,
}

/// A change that is stored, but not yet fully applied.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct JobBody {
    /// `publish`, `reschedule`, `cancel`, `relocate`, `tax`, `statement`, `settings`, `plan`, `erase` or `other`.
    pub kind: String,
    pub created_at: Time,
    /// Empty if the job concerns the whole organisation. With `progress`, these are the dates that remain.
    pub showtime_ids: Vec<ShowtimeId>,
    /// Only a change of many dates has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub progress: Option<JobProgressBody>,
}

/// How many dates a job has changed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct JobProgressBody {
    pub done: usize,
    pub total: usize,
}
