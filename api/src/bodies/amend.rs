//! Correcting a showtime that is on sale, and calling it off.

use crate::serde_helpers::each_once;
use crate::money::{MoneyBody, MoneyInput, Prices};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::RefundProgress;

/// The body of `POST /showtimes/{id}/cancel`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CancelInput {
    /// Buyers read it.
    #[schema(min_length = 1, max_length = 200)]
    pub reason: String,
}

/// The body of `POST /showtimes/{id}/move`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct MoveInput {
    pub starts_at: Time,
    /// Buyers read it.
    #[serde(default)]
    #[schema(max_length = 200)]
    pub reason: String,
    /// With `true` it may begin less than an hour before or after another show of its venue.
    #[serde(default)]
    pub alongside: bool,
}

/// The body of `PATCH /showtimes/{id}/prices`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PricesInput {
    /// By the names of the venue's categories. Others keep their prices.
    #[serde(deserialize_with = "each_once")]
    #[schema(value_type = BTreeMap<String, MoneyInput>)]
    pub prices: Prices<MoneyInput>,
}

/// That a showtime was called off.
#[derive(Debug, Serialize, ToSchema)]
pub struct CancellationBody {
    pub at: Time,
    pub reason: String,
}

/// That a showtime has another start than it had.
#[derive(Debug, Serialize, ToSchema)]
pub struct MovedBody {
    /// Its start before.
    pub from: Time,
    /// When it was moved.
    pub at: Time,
    pub reason: String,
}

/// How far the buyers of a showtime have got their money back. Each order that was paid counts once.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RepaymentBody {
    /// Orders that still have their seats.
    waiting: u64,
    /// Those whose money is due.
    under_way: u64,
    /// Those whose last refund has failed. It is tried again, after ever longer pauses.
    failed: u64,
    /// Those that have got everything back.
    refunded: u64,
    /// What has gone back.
    returned: MoneyBody,
    /// What has not.
    outstanding: MoneyBody,
    /// The first 100 of those that have failed.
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
        let (returned, outstanding) = (returned.into(), outstanding.into());
        Self { waiting, under_way, failed, refunded, returned, outstanding, failures: failures.collect() }
    }
}
