//! Changes to a showtime after it went on sale: prices, cancellation and rescheduling.

use crate::{HoldId, Money, OrderId, Timestamp, TransferTerms, VenueDetails};
use serde::{Deserialize, Serialize};

/// A showtime's price history, cancellation status and payment terms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeTerms {
    /// The prices for new holds, one per category.
    pub prices: Vec<Money>,
    /// Earlier prices, oldest first.
    pub earlier: Vec<EarlierPrices>,
    /// Set if the showtime was cancelled.
    pub cancellation: Option<Cancellation>,
    /// Whether no seats or standing places are available or held.
    pub is_sold_out: bool,
    /// Whether channel seats can be held without a queue ticket, because no other seats are free.
    pub lets_codes_pass: bool,
    /// Set if buyers can pay by bank transfer.
    pub transfer: Option<TransferTerms>,
    /// Log time of the last change of this showtime.
    pub updated_at: Timestamp,
}

impl ShowtimeTerms {
    /// The prices that apply to a hold and its order.
    pub fn prices_of(&self, hold: HoldId) -> &[Money] {
        EarlierPrices::of(&self.earlier, hold).unwrap_or(&self.prices)
    }
}

/// A superseded price list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EarlierPrices {
    /// The counter of the group's last hold before the prices changed.
    pub last_hold: u64,
    /// One for each category.
    pub prices: Vec<Money>,
}

impl EarlierPrices {
    /// The prices of a hold, or `None` if it was created after the last change.
    pub(crate) fn of(all: &[Self], hold: HoldId) -> Option<&[Money]> {
        all.get(all.partition_point(|earlier| earlier.last_hold < hold.counter())).map(|earlier| &*earlier.prices)
    }
}

/// The cancellation of a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cancellation {
    /// The time.
    pub at: Timestamp,
    /// The organiser's reason.
    pub reason: String,
}

/// The refund progress of a showtime. Each paid order counts once.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundProgress {
    /// Orders that still have their seats.
    pub waiting: u64,
    /// Orders with a refund due and no failed attempt.
    pub under_way: u64,
    /// Orders whose last refund failed and will be retried.
    pub failed: u64,
    /// Fully refunded orders.
    pub refunded: u64,
    /// The amount refunded.
    pub returned: Money,
    /// The amount not yet refunded.
    pub outstanding: Money,
    /// The first 100 orders with a failed refund, and the amount owed on each.
    pub failures: Vec<(OrderId, Money)>,
}

/// When and where a showtime takes place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeSchedule {
    /// The start time.
    pub starts_at: Timestamp,
    /// Set if the showtime was rescheduled.
    pub moved: Option<Move>,
    /// Its venue.
    pub venue: VenueDetails,
}

/// The rescheduling of a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Move {
    /// The original start time or, if the showtime was moved back to that, the interim start time.
    pub from: Timestamp,
    /// When the last change was made.
    pub at: Timestamp,
    /// The last reason that the organiser gave. It may be empty.
    pub reason: String,
    /// The start before the last change.
    pub before: Timestamp,
}
