//! What has changed about a showtime since it went on sale.

use crate::{HoldId, Money, OrderId, Timestamp, TransferTerms, VenueDetails};
use serde::{Deserialize, Serialize};

/// The prices of a showtime over time, and whether it takes place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeTerms {
    /// Those for new holds, one for each category.
    pub prices: Vec<Money>,
    /// Those before, the oldest first.
    pub earlier: Vec<EarlierPrices>,
    /// Set if it was called off.
    pub cancellation: Option<Cancellation>,
    /// Whether nothing is free, and nothing held that could become free.
    pub is_sold_out: bool,
    /// Whether the seats of channels are held without a ticket, because nothing else is free.
    pub lets_codes_pass: bool,
    /// Set if buyers can pay by bank transfer.
    pub transfer: Option<TransferTerms>,
    /// Log time of the last change of this showtime.
    pub updated_at: Timestamp,
}

impl ShowtimeTerms {
    /// The prices of a hold, and of the order that is made of it.
    pub fn prices_of(&self, hold: HoldId) -> &[Money] {
        EarlierPrices::of(&self.earlier, hold).unwrap_or(&self.prices)
    }
}

/// Prices that have changed since.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EarlierPrices {
    /// The counter of the last hold that the group had made by then.
    pub last_hold: u64,
    /// One for each category.
    pub prices: Vec<Money>,
}

impl EarlierPrices {
    /// Those of a hold, unless it was made after the last change.
    pub(crate) fn of(all: &[Self], hold: HoldId) -> Option<&[Money]> {
        all.get(all.partition_point(|earlier| earlier.last_hold < hold.counter())).map(|earlier| &*earlier.prices)
    }
}

/// That a showtime was called off.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cancellation {
    /// When.
    pub at: Timestamp,
    /// Why, in the words of the organiser.
    pub reason: String,
}

/// How far the buyers of a showtime have got their money back. Each order that was paid counts once.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundProgress {
    /// Orders that still have their seats.
    pub waiting: u64,
    /// Those whose money is due, and of which no refund has failed.
    pub under_way: u64,
    /// Those whose last refund has failed. It is tried again.
    pub failed: u64,
    /// Those that have got everything back.
    pub refunded: u64,
    /// What has gone back.
    pub returned: Money,
    /// What has not.
    pub outstanding: Money,
    /// The first 100 of those that have failed, with what each is owed.
    pub failures: Vec<(OrderId, Money)>,
}

/// When and where a showtime takes place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeSchedule {
    /// When it begins.
    pub starts_at: Timestamp,
    /// Set if that is not the time with which it went on sale.
    pub moved: Option<Move>,
    /// Its venue.
    pub venue: VenueDetails,
}

/// That a showtime has another start.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Move {
    /// The start with which it went on sale. If it has gone back to that, the one that it had in between.
    pub from: Timestamp,
    /// When the last change was made.
    pub at: Timestamp,
    /// The last reason that the organiser gave. It may be empty.
    pub reason: String,
    /// The start before the last change.
    pub before: Timestamp,
}
