//! Holds: seats that are reserved for a buyer for a short time.

use crate::{AreaId, HoldId, Money, OrderId, Places, SeatId, ShowtimeId, TicketNumber, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// The seats that a buyer requests. Either all of them are held, or none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SeatChoice {
    /// Specific seats, in any order. Duplicates count once.
    Named(Vec<SeatId>),
    /// The best available.
    Best(BestSeats),
    /// Unnumbered standing places.
    Area {
        /// The area.
        area: AreaId,
        /// How many places, at least 1.
        quantity: u32,
    },
}

/// A request for the best available seats.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BestSeats {
    /// The number of seats, at least 1.
    pub quantity: u32,
    /// Restricts the search to the category with this name.
    pub category: Option<String>,
    /// Restricts the search to the section with this name.
    pub section: Option<String>,
    /// Whether to include at least one wheelchair space. The search skips wheelchair spaces and companion seats unless
    /// this or `companion` is set. Buyers can still select them manually.
    pub accessible: bool,
    /// Whether to include a wheelchair space and an adjacent companion seat, with no aisle between them. Implies
    /// `accessible` and requires at least 2 seats. The remaining seats may be of any kind.
    pub companion: bool,
    /// Whether the seats must be adjacent in one row.
    pub together: bool,
}

/// Holds seats for a buyer. Returns [`Outcome::Held`](crate::Outcome::Held).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldSeats {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The user.
    pub user: UserId,
    /// The admitted ticket. Ignored if the sale has no queue.
    pub ticket: Option<TicketNumber>,
    /// The name of a sales channel whose reserved seats may also be held.
    pub channel: Option<String>,
    /// The requested seats.
    pub choice: SeatChoice,
}

/// Like [`HoldSeats`], with the user's latest queue ticket if there is one. Browsers send no admission token, and this
/// command spares their gateway a linearizable read of the ticket.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldWithLatestTicket {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The user.
    pub user: UserId,
    /// The name of a sales channel whose reserved seats may also be held.
    pub channel: Option<String>,
    /// The requested seats.
    pub choice: SeatChoice,
}

impl HoldWithLatestTicket {
    /// The same request with a known ticket.
    pub fn with_ticket(self, ticket: Option<TicketNumber>) -> HoldSeats {
        let Self { showtime, user, channel, choice } = self;
        HoldSeats { showtime, user, ticket, channel, choice }
    }
}

/// Atomically changes the seats and standing places of a hold that has no order. The hold keeps its id and deadline.
/// Returns [`Outcome::Held`](crate::Outcome::Held).
///
/// The result must satisfy the same rules as a new hold: the per-hold limit, the per-buyer limit and orphan seat
/// prevention. A change that only removes places is allowed even if the limits have since been lowered.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeHold {
    /// The hold.
    pub hold: HoldId,
    /// The hold's owner.
    pub user: UserId,
    /// The places to add, using the hold's sales channel. The buyer must be admitted, as for a new hold.
    pub add: Option<SeatChoice>,
    /// The places to release. The hold must not end up empty. A best-seat search in `add` may choose these seats again.
    pub remove: Option<SeatChoice>,
}

/// Extends a hold: it ends `hold_ttl` from now, but no later than `hold_total_max` after it was made.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExtendHold {
    /// The hold.
    pub hold: HoldId,
    /// The hold's owner.
    pub user: UserId,
}

/// Releases a hold. A hold with an order is released by cancelling the order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseHold {
    /// The hold.
    pub hold: HoldId,
    /// The hold's owner.
    pub user: UserId,
}

/// The result of looking up a hold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum HoldAnswer {
    /// The hold is active.
    Live(Box<HoldView>),
    /// The hold has ended.
    Gone,
    /// The hold never existed.
    Unknown,
}

/// A hold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldView {
    /// Its id.
    pub hold: HoldId,
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The buyer.
    pub user: UserId,
    /// The seats and standing places.
    pub places: Places,
    /// The total price.
    pub total: Money,
    /// The expiry time.
    pub expires_at: Timestamp,
    /// Its order, if one was placed.
    pub order: Option<OrderId>,
}

/// The buyer of a hold, live or ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Holder {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The buyer.
    pub user: UserId,
}
