//! Sales statistics.

use crate::{CategoryCounts, CategoryId, Millis, Money, OrderState, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Statistics for the organiser.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The counts of each category, in seat map order.
    pub categories: Vec<CategoryCounts>,
    /// The revenue from sold places, per category.
    pub revenue: Vec<Money>,
    /// How many orders are in each state.
    pub orders: BTreeMap<OrderState, u64>,
    /// Money taken.
    pub captured: Money,
    /// Money due for refund.
    pub refund_due: Money,
    /// Money refunded.
    pub refunded: Money,
    /// Live holds.
    pub holds: u64,
    /// The queue.
    pub queue: QueueReport,
}

/// Queue statistics.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct QueueReport {
    /// Tickets issued.
    pub joined: u64,
    /// Queue positions called.
    pub called: u64,
    /// Tickets claimed.
    pub claimed: u64,
    /// Sessions that ended with a purchase.
    pub done: u64,
    /// Tickets given up.
    pub left: u64,
    /// Tickets not claimed in time.
    pub missed: u64,
    /// Sessions that ran out.
    pub expired: u64,
}

/// A showtime's sales, grouped by order date.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SalesView {
    /// Sales, sorted by day, channel and category.
    pub sold: Vec<SoldOnDay>,
    /// Refunds, sorted by day and channel.
    pub returned: Vec<ReturnedOnDay>,
}

/// The amount refunded or due for refund, for one order date and sales channel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReturnedOnDay {
    /// The index into the query's `days`.
    pub day: u32,
    /// The channel, by name.
    pub channel: Option<String>,
    /// The amount.
    pub amount: Money,
}

/// The places sold for one order date, sales channel and category. Returned places are excluded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SoldOnDay {
    /// The index into the query's `days`.
    pub day: u32,
    /// The channel, by name.
    pub channel: Option<String>,
    /// The category.
    pub category: CategoryId,
    /// How many seats and places.
    pub quantity: u64,
}

/// A showtime's conversion funnel and sales velocity.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Demand {
    /// The funnel, which counts every queue ticket once. `None` for a sale without a queue.
    pub line: Option<Funnel>,
    /// Buyers who ordered without a queue ticket and have not paid.
    pub direct_unpaid: FunnelStage,
    /// Buyers who ordered without a queue ticket and paid.
    pub direct_paid: u64,
    /// Seats and places that are free, held or sold. Blocked ones do not count.
    pub for_sale: u64,
    /// The number of seats and standing places sold. This and the following counts exclude refunded ones.
    pub sold: u64,
    /// When the sale opened, or if that is not known, when the first places were ordered.
    pub opened_at: Option<Timestamp>,
    /// Places ordered within each of [`Demand::SPANS`] after the opening.
    pub sold_within: [u64; 3],
    /// When sales reached each of [`Demand::PERCENTS`] of the places for sale, by order time.
    pub reached_at: [Option<Timestamp>; 4],
    /// Money taken, in minor units.
    pub gross: i64,
    /// Money refunded or due for refund, in minor units.
    pub returned: i64,
}

impl Demand {
    /// The periods for `sold_within`: ten minutes, an hour and a day.
    pub const SPANS: [Millis; 3] = [Millis(600_000), Millis(3_600_000), Millis(86_400_000)];
    /// The milestones for `reached_at`, as percentages of the places for sale.
    pub const PERCENTS: [u64; 4] = [25, 50, 90, 100];
}

/// The tickets of a queue, each at the furthest stage that it has reached.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Funnel {
    /// Buyers who have not been called.
    pub queued: FunnelStage,
    /// Buyers who were called but have not claimed admission.
    pub called: FunnelStage,
    /// Buyers who were admitted but have not held seats.
    pub entered: FunnelStage,
    /// Buyers who held seats but placed no order. `None` if the sale predates tracking of this stage; such buyers count
    /// as `entered`.
    pub chose: Option<FunnelStage>,
    /// Buyers who ordered but have not paid.
    pub ordered: FunnelStage,
    /// Buyers who paid, including those refunded later.
    pub paid: u64,
}

/// The buyers who reached a funnel stage but not the next.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FunnelStage {
    /// Buyers who can still proceed.
    pub still: u64,
    /// Buyers who left or timed out.
    pub gave_up: u64,
}
