//! What a command achieved.

use crate::{
    BlockView, EventId, HoldView, OfferId, OrderView, OrganisationId, PassKey, PaymentId, Role, Sale, SeatId,
    ShowtimeId, ShowtimeRecord, TicketView, Timestamp, TokenKey, Transaction, UserId, VenueId,
};
use serde::{Deserialize, Serialize};

/// What a command achieved, for its caller. One list for both machines; new variants go at its end.
///
/// Large parts are boxed, because a reply is moved several times on its way to the caller.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// Done, with nothing to report.
    Done,
    /// The showtime is on sale in this group.
    ShowtimeCreated {
        /// Which.
        showtime: ShowtimeId,
        /// SHA-256 of the draw's secret.
        commitment: [u8; 32],
    },
    /// The settings in force from now on.
    SaleUpdated {
        /// All of them.
        sale: Box<Sale>,
    },
    /// In line.
    Queued {
        /// The ticket.
        ticket: Box<TicketView>,
        /// Whether it was made just now; otherwise the buyer had it before.
        joined: bool,
    },
    /// Admitted.
    Claimed {
        /// The ticket, shopping.
        ticket: Box<TicketView>,
        /// Until when.
        expires_at: Timestamp,
    },
    /// The seats are held. Extending a hold answers this too.
    Held {
        /// The hold.
        hold: Box<HoldView>,
    },
    /// The order as it now is.
    Ordered {
        /// The order.
        order: Box<OrderView>,
    },
    /// On the waitlist.
    Waitlisted {
        /// The entry.
        entry: OfferId,
        /// How many entries are before it.
        ahead: u64,
    },
    /// The payment or refund was recorded before, and this changed nothing.
    PaymentKnown {
        /// Which.
        payment: PaymentId,
        /// The order as it now is.
        order: Box<OrderView>,
    },
    /// The token keys in force.
    TokenKeys {
        /// 1 for the first, one more at every change.
        version: u64,
        /// All of them.
        keys: Vec<TokenKey>,
    },
    /// The organisation is made.
    OrganisationCreated {
        /// Its id.
        organisation: OrganisationId,
    },
    /// The venue is made.
    VenueCreated {
        /// Its id.
        venue: VenueId,
        /// The version of its seat map.
        version: u32,
    },
    /// The event is made or changed.
    EventStored {
        /// Its id.
        event: EventId,
        /// Its version now.
        version: u64,
    },
    /// The showtime is scheduled, or activated.
    ShowtimeStored {
        /// The record, with its group inside its id.
        showtime: Box<ShowtimeRecord>,
    },
    /// An organisation, venue, user, node or placement is stored.
    Stored {
        /// Its version.
        version: u64,
    },
    /// The user is made.
    UserCreated {
        /// Its id. For a retry, that of the first attempt.
        user: UserId,
    },
    /// The pass keys.
    PassKeys {
        /// All of them, in order of number.
        keys: Vec<PassKey>,
    },
    /// Somebody has signed in.
    SignedIn {
        /// Who.
        user: UserId,
        /// In which role.
        role: Role,
        /// In which organisation.
        organisation: Option<OrganisationId>,
    },
    /// The draft is stored.
    DraftStored {
        /// Its id, which its showtime will have.
        draft: ShowtimeId,
        /// Its version now.
        version: u64,
    },
    /// The showtimes of a draft are scheduled.
    DraftPublished {
        /// Their records, the one with the id of the draft first.
        showtimes: Vec<ShowtimeRecord>,
    },
    /// Some of the seats are blocked.
    SeatsBlocked {
        /// The others, in order of id: they are held or sold.
        taken: Vec<SeatId>,
    },
    /// The seats are not blocked any more.
    SeatsUnblocked {
        /// How they were blocked, each with those of the seats that it had.
        blocks: Vec<BlockView>,
    },
    /// A payment, a refund or a dispute.
    Transacted {
        /// As it is now.
        transaction: Box<Transaction>,
    },
    /// The sink is the caller's.
    Leased {
        /// Until when, and where to go on.
        lease: Box<crate::Lease>,
    },
    /// Another relay has the sink.
    Busy {
        /// Until then, unless it renews its lease.
        until: Timestamp,
    },
    /// Deliveries are parked.
    Parked {
        /// For each lane in turn, whether there was room.
        parked: Vec<bool>,
    },
    /// Parked deliveries are retried or dropped.
    Mended {
        /// How many lanes were retried, or how many parcels dropped.
        count: u64,
        /// Whether the same command would find more.
        has_more: bool,
    },
}
