//! The live figures of a sale, for the dashboards and the lists.

use super::{Moment, Money};
use serde::Serialize;

/// The statistics of a sale.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SaleStatsView {
    pub state: SaleState,
    /// The planned opening, if the queue has not opened.
    pub opens_at: Option<Moment>,
    /// Seats and places sold.
    pub sold: u64,
    /// Seats and places held by buyers who have not paid.
    pub held: u64,
    /// Seats and places that are not for sale.
    pub blocked: u64,
    /// All seats and places.
    pub seats: u64,
    /// The seats and places that the queue can still sell, including those that are held.
    pub unsold: u64,
    /// Money that was paid, minus refunds.
    pub paid: Money,
    /// Disputes and refunds made at the provider, which `paid` does not deduct.
    pub chargebacks: Money,
    pub orders: u64,
    /// The queue's statistics. `None` without a queue.
    pub line: Option<QueueStatsView>,
}

/// The state of a sale, for organisers.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SaleState {
    /// The sale has not opened yet.
    #[default]
    Soon,
    /// Seats are on sale.
    Selling,
    Paused,
    /// No seats are available.
    SoldOut,
    /// The sale has ended.
    Closed,
}

/// The statistics of a queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct QueueStatsView {
    /// Buyers waiting in the queue.
    pub waiting: u64,
    /// Buyers who left the queue.
    pub left: u64,
    /// The admission rate limit per minute.
    pub rate_max: u32,
    /// Buyers who are called or admitted.
    pub inside: u64,
    /// The limit on concurrent buyers.
    pub inside_max: u32,
}
