//! Everything that one buyer has in a showtime.

use crate::{HoldId, OrderId, OrderView, ShowtimeId};
use serde::{Deserialize, Serialize};

/// A buyer's holds and orders in one showtime.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BuyerView {
    /// Seats and places held and bought, with those in replaced sales.
    pub taken: u32,
    /// Live holds, in order.
    pub holds: Vec<HoldId>,
    /// Orders, in order.
    pub orders: Vec<OrderId>,
}

/// A buyer's orders and active showtimes across a group.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BuyerHoldings {
    /// Orders, sorted by showtime and id: the last 20 per showtime, and at most 200 in total.
    pub orders: Vec<OrderView>,
    /// Showtimes in which the buyer has a hold or an active queue ticket.
    pub places: Vec<ShowtimeId>,
}
