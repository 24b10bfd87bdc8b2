//! The results of successful commands.

use crate::{
    BlockView, EventId, HoldView, OfferId, OrderView, OrganisationId, PassKey, PaymentId, Role, Sale, SeatId,
    ShowtimeId, ShowtimeRecord, TicketView, Timestamp, TokenKey, Transaction, UserId, VenueId,
};
use serde::{Deserialize, Serialize};

/// The result of a successful command, for both state machines. New variants go at the end.
///
/// Large fields are boxed, because a reply is moved several times on its way to the caller.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// Done, with nothing to report.
    Done,
    /// The showtime is on sale in this group.
    ShowtimeCreated {
        /// The showtime.
        showtime: ShowtimeId,
        /// SHA-256 of the draw's secret.
        commitment: [u8; 32],
    },
    /// The settings in force from now on.
    SaleUpdated {
        /// The complete settings.
        sale: Box<Sale>,
    },
    /// The buyer is in the queue.
    Queued {
        /// The ticket.
        ticket: Box<TicketView>,
        /// Whether the ticket is new.
        joined: bool,
    },
    /// The buyer was admitted.
    Claimed {
        /// The ticket, now in the shopping state.
        ticket: Box<TicketView>,
        /// The expiry time.
        expires_at: Timestamp,
    },
    /// Seats were held, or a hold was extended.
    Held {
        /// The hold.
        hold: Box<HoldView>,
    },
    /// The order in its current state.
    Ordered {
        /// The order.
        order: Box<OrderView>,
    },
    /// The buyer is on the waitlist.
    Waitlisted {
        /// The entry.
        entry: OfferId,
        /// The number of entries ahead of this one.
        ahead: u64,
    },
    /// The payment or refund was recorded before, and this changed nothing.
    PaymentKnown {
        /// The payment.
        payment: PaymentId,
        /// The order in its current state.
        order: Box<OrderView>,
    },
    /// The token keys in force.
    TokenKeys {
        /// Starts at 1, incremented on every change.
        version: u64,
        /// All token keys.
        keys: Vec<TokenKey>,
    },
    /// The organisation was created.
    OrganisationCreated {
        /// Its id.
        organisation: OrganisationId,
    },
    /// The venue was created.
    VenueCreated {
        /// Its id.
        venue: VenueId,
        /// The version of its seat map.
        version: u32,
    },
    /// The event was created or changed.
    EventStored {
        /// Its id.
        event: EventId,
        /// Its version now.
        version: u64,
    },
    /// The showtime is scheduled, or activated.
    ShowtimeStored {
        /// The showtime record. The showtime id encodes the group.
        showtime: Box<ShowtimeRecord>,
    },
    /// An organisation, venue, user, node or placement is stored.
    Stored {
        /// Its version.
        version: u64,
    },
    /// The user was created.
    UserCreated {
        /// The user's id. A retry returns the id from the first attempt.
        user: UserId,
    },
    /// The pass keys.
    PassKeys {
        /// All pass keys, ordered by number.
        keys: Vec<PassKey>,
    },
    /// Somebody has signed in.
    SignedIn {
        /// The user.
        user: UserId,
        /// The role.
        role: Role,
        /// The organisation.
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
        /// The showtime records. The first is the showtime that the draft became.
        showtimes: Vec<ShowtimeRecord>,
    },
    /// Some of the seats are blocked.
    SeatsBlocked {
        /// The seats skipped because they are held or sold, ordered by id.
        taken: Vec<SeatId>,
    },
    /// The seats are not blocked any more.
    SeatsUnblocked {
        /// The previous blocks, each with the seats removed from it.
        blocks: Vec<BlockView>,
    },
    /// A payment, a refund or a dispute.
    Transacted {
        /// The current state of the transaction.
        transaction: Box<Transaction>,
    },
    /// The caller holds the sink's lease.
    Leased {
        /// The expiry time and the position to resume from.
        lease: Box<crate::Lease>,
    },
    /// Another relay holds the sink's lease.
    Busy {
        /// When that lease expires, unless renewed.
        until: Timestamp,
    },
    /// Deliveries are dead-lettered.
    Parked {
        /// For each lane, whether there was capacity to store it.
        parked: Vec<bool>,
    },
    /// Dead-lettered deliveries are retried or dropped.
    DeadLettersResolved {
        /// How many lanes were retried, or how many messages dropped.
        count: u64,
        /// Whether repeating the command would process more.
        has_more: bool,
    },
    /// The scans are decided.
    Scanned {
        /// One result for each scan, in order.
        results: Vec<crate::ScanResult>,
    },
    /// A pass transfer was sent, accepted or taken back.
    PassTransfer {
        /// The transfer in its current state.
        transfer: Box<crate::PassTransfer>,
    },
    /// A job's changes are applied, except for the refused ones.
    ChangesApplied {
        /// The index of each refused change, with the reason.
        refused: Vec<(u32, crate::Refusal)>,
    },
    /// A tour has its id and its group.
    TourCreated {
        /// The tour.
        tour: crate::TourId,
    },
    /// An exclusion is stored, and its first step is due.
    ExclusionBegun {
        /// Its number.
        exclusion: crate::ExclusionNumber,
    },
}
