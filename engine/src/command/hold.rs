//! Holds for buyers who present no queue ticket.

use crate::{HoldSeats, SeatChoice, ShowtimeId, TicketNumber, UserId};
use serde::{Deserialize, Serialize};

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
