//! Rescheduling, repricing and cancelling a showtime that is on sale.

use crate::money::{MoneyBody, MoneyInput, Prices};
use crate::serde_helpers::each_once;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{RefundProgress, ShowtimeId, Timestamp};

/// The body of `POST /showtimes/{id}/cancel`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CancelInput {
    /// The reason, shown to buyers.
    #[schema(min_length = 1, max_length = 200)]
    pub reason: String,
}

/// [`RescheduleInput`] without its later fields.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct MoveInput {
    pub starts_at: Time,
    /// The reason, shown to buyers.
    #[serde(default)]
    #[schema(max_length = 200)]
    pub reason: String,
    /// Allows the showtime to start within an hour of another showtime at the same venue.
    #[serde(default)]
    pub alongside: bool,
}

/// The body of `POST /showtimes/{id}/move`.
#[derive(Debug, Deserialize, ToSchema)]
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
    pub reset_check_ins: Option<bool>,
}

/// The body of `PATCH /showtimes/{id}/prices`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PricesInput {
    /// The new prices, keyed by category name. Omitted categories keep their prices.
    #[serde(deserialize_with = "each_once")]
    #[schema(value_type = BTreeMap<String, MoneyInput>)]
    pub prices: Prices<MoneyInput>,
}

/// The cancellation of a showtime.
#[derive(Debug, Serialize, ToSchema)]
pub struct CancellationBody {
    pub at: Time,
    pub reason: String,
}

/// The rescheduling of a showtime.
#[derive(Debug, Serialize, ToSchema)]
pub struct MovedBody {
    /// The previous start time.
    pub from: Time,
    /// When the showtime was rescheduled.
    pub at: Time,
    pub reason: String,
}

/// Refund progress for a showtime. Each paid order counts once.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RepaymentBody {
    /// Orders that still have their seats.
    waiting: u64,
    /// Orders with a refund due.
    under_way: u64,
    /// Orders whose last refund failed. These refunds are retried with backoff.
    failed: u64,
    /// Fully refunded orders.
    refunded: u64,
    /// The amount refunded.
    returned: MoneyBody,
    /// The amount not yet refunded.
    outstanding: MoneyBody,
    /// The first 100 orders with a failed refund.
    failures: Vec<FailedRefundBody>,
}

/// An order whose refund has failed.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FailedRefundBody {
    order_id: String,
    due: MoneyBody,
}

impl RepaymentBody {
    pub fn new(repayment: &RefundProgress) -> Self {
        let &RefundProgress { waiting, under_way, failed, refunded, returned, outstanding, ref failures } = repayment;
        let failures = failures.iter().map(|&(id, due)| FailedRefundBody { order_id: id.to_string(), due: due.into() });
        let returned = returned.into();
        let outstanding = outstanding.into();
        Self { waiting, under_way, failed, refunded, returned, outstanding, failures: failures.collect() }
    }
}

/// The response to `GET /jobs`.
#[derive(Debug, Default, Serialize, ToSchema)]
pub struct JobList {
    /// The oldest first.
    items: Vec<JobBody>,
}

/// A change that is stored, but not yet fully applied.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct JobBody {
    /// `publish`, `reschedule`, `cancel`, `relocate`, `tax`, `statement`, `settings`, `plan`, `erase` or `other`.
    kind: &'static str,
    created_at: Time,
    /// Empty if the job concerns the whole organisation. With `progress`, these are the dates that remain.
    showtime_ids: Vec<String>,
    /// Only a change of many dates has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    progress: Option<JobProgressBody>,
}

/// How many dates a job has changed.
#[derive(Debug, Serialize, ToSchema)]
struct JobProgressBody {
    done: usize,
    total: usize,
}

impl JobList {
    /// Appends a job.
    pub fn add(&mut self, kind: &'static str, created_at: Timestamp, showtimes: &[ShowtimeId]) {
        self.items.push(JobBody {
            kind,
            created_at: Time(created_at),
            showtime_ids: showtimes.iter().map(ToString::to_string).collect(),
            progress: None,
        });
    }

    /// Sets the progress of the job that was appended last.
    pub fn set_progress(&mut self, done: usize, total: usize) {
        if let Some(job) = self.items.last_mut() {
            job.progress = Some(JobProgressBody { done, total });
        }
    }
}
