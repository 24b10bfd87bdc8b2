//! Seat availability, blocked seats and the sizes of areas.

use crate::{AreaId, CategoryId, Money, SeatId, Sequence, ShowtimeId};
use serde::{Deserialize, Serialize};

/// Blocks seats for everybody, or for everybody but one channel. Refused if any of them is held or sold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockSeats {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The seats, 1 to 10,000.
    pub seats: Vec<SeatId>,
    /// The reason, 1 to 200 bytes.
    pub reason: String,
    /// The sales channel that may still sell the seats, 1 to 100 bytes.
    pub channel: Option<String>,
}

/// Unblocks seats. Seats that are held through their channel stay held, and their block does not return when the hold
/// ends. Seats without a block stay unchanged. From level 3 on, this returns
/// [`Outcome::SeatsUnblocked`](crate::Outcome::SeatsUnblocked).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnblockSeats {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The seats, 1 to 10,000.
    pub seats: Vec<SeatId>,
}

/// Sets how long wheelchair spaces and companion seats are reserved for buyers who need them. The group only stores
/// this setting. The gateway enforces it, because the gateway has the start time and sees which buyers select seats
/// manually.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeepAccessible {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// How many hours before the showtime the reservation ends, at most 8,760. `None` disables the reservation.
    pub hours: Option<u32>,
}

/// Changes a standing area's capacity and blocked places for this showtime. The places on sale cannot drop below the
/// number held and sold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SizeArea {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The area.
    pub area: AreaId,
    /// The total capacity. `None` leaves it unchanged.
    pub capacity: Option<u32>,
    /// The number of blocked places. `None` leaves it unchanged.
    pub kept_back: Option<u32>,
}

/// Seats and places of one category.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CategoryCounts {
    /// The category.
    pub category: CategoryId,
    /// Its name.
    pub name: String,
    /// The unit price.
    pub price: Money,
    /// Free to be held.
    pub available: u32,
    /// In holds.
    pub held: u32,
    /// Sold.
    pub sold: u32,
    /// Blocked.
    pub blocked: u32,
}

/// The state of every seat and area.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatsView {
    /// The last event of the group when this was answered.
    pub sequence: Sequence,
    /// One byte per seat, indexed by [`SeatId`](crate::SeatId): 0 available, 1 held, 2 sold, 3 blocked.
    pub states: Vec<u8>,
    /// The counts of each standing area, in seat map order.
    pub areas: Vec<AreaCounts>,
}

/// Places of one area.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AreaCounts {
    /// The total capacity.
    pub capacity: u32,
    /// In holds.
    pub held: u32,
    /// Sold.
    pub sold: u32,
}

impl AreaCounts {
    /// Free to be held.
    pub fn available(&self) -> u32 {
        self.capacity.saturating_sub(self.held).saturating_sub(self.sold)
    }
}

/// The size of a standing area in one showtime.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AreaSize {
    /// The total capacity.
    pub capacity: u32,
    /// The number of blocked places.
    pub kept_back: u32,
}

impl AreaSize {
    /// The number of places that are available, held or sold.
    pub fn on_sale(self) -> u32 {
        self.capacity.saturating_sub(self.kept_back)
    }
}

/// Seats that were blocked together.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockView {
    /// The reason.
    pub reason: String,
    /// The name of the sales channel that may sell the seats.
    pub channel: Option<String>,
    /// The seats, in order, including those that are held through the channel.
    pub seats: Vec<SeatId>,
}
