//! Refusals: the deterministic reasons for rejecting a command.

mod features;

pub use features::*;

use crate::{AreaId, PaymentId, QueueState, SeatId, Timestamp};
use serde::{Deserialize, Serialize};

/// Why a command changed nothing. A refusal is replicated and the same on every node.
///
/// The list only grows at its end: refusals are stored by their position. If several reasons apply, the one with the
/// lowest [`precedence`](Self::precedence) is given.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Refusal {
    // The request itself.
    /// The request id was used before with another body.
    #[error("the request id was already used with a different body")]
    RequestIdReused,
    /// A part of the command is outside its documented bounds.
    #[error("{field} is out of bounds: {reason}")]
    OutOfBounds {
        /// The field, as the HTTP contract spells it.
        field: String,
        /// A description of the problem.
        reason: String,
    },

    // Missing entities.
    /// There is no such showtime in this group.
    #[error("there is no such showtime")]
    NoSuchShowtime,
    /// There is no such ticket, or it is somebody else's.
    #[error("there is no such ticket")]
    NoSuchTicket,
    /// There never was such a hold, or it is somebody else's.
    #[error("there is no such hold")]
    NoSuchHold,
    /// The hold has expired or was released, or its order has ended.
    #[error("the hold is no longer active")]
    HoldGone,
    /// There is no such order, or it is somebody else's.
    #[error("there is no such order")]
    NoSuchOrder,
    /// There is no such seat in the seat map.
    #[error("there is no seat number {}", .0.0)]
    NoSuchSeat(SeatId),
    /// There is no such area in the seat map.
    #[error("there is no area number {}", .0.0)]
    NoSuchArea(AreaId),
    /// There is no such organisation.
    #[error("there is no such organisation")]
    NoSuchOrganisation,
    /// There is no such venue.
    #[error("there is no such venue")]
    NoSuchVenue,
    /// There is no such event.
    #[error("there is no such event")]
    NoSuchEvent,
    /// There is no such waitlist entry, or it is somebody else's.
    #[error("there is no such waitlist entry")]
    NoSuchEntry,
    /// There is no such user.
    #[error("there is no such user")]
    NoSuchUser,
    /// There is no such node.
    #[error("there is no such node")]
    NoSuchNode,
    /// There is no such group.
    #[error("there is no such group")]
    NoSuchGroup,
    /// There is no such sink.
    #[error("there is no such sink")]
    NoSuchSink,

    // The state of the sale.
    /// The id is already in use with different content.
    #[error("the resource already exists with different content")]
    AlreadyExists,
    /// The record's version is not the expected one.
    #[error("version mismatch: the current version is {actual}, not {expected}")]
    VersionMismatch {
        /// The expected version.
        expected: u64,
        /// The current version.
        actual: u64,
    },
    /// There is no group that could take a showtime.
    #[error("no group is available to host the showtime")]
    NoGroups,
    /// The resource is still in use.
    #[error("the resource is still in use")]
    InUse,
    /// The sale lets nobody in.
    #[error("the sale is not admitting buyers")]
    SaleRejects,
    /// The sale has no queue: holding needs no ticket.
    #[error("the sale has no queue")]
    NoLine,
    /// The sale has no waitlist.
    #[error("the sale has no waitlist")]
    NoWaitlist,
    /// The queue's state does not allow the command.
    #[error("the queue is {state}")]
    WrongQueueState {
        /// The current state.
        state: QueueState,
        /// When it opens, if that is known.
        opens_at: Option<Timestamp>,
    },
    /// The planned public randomness is not known yet.
    #[error("the draw's randomness beacon is not available yet")]
    BeaconMissing,
    /// The queue takes no more tickets.
    #[error("the queue is full")]
    QueueFull,

    // The admission.
    /// The ticket is not called yet.
    #[error("the ticket has not been called yet: {ahead} ahead in the queue")]
    NotCalledYet {
        /// The number of queue positions ahead.
        ahead: u64,
    },
    /// The buyer has left the queue, finished buying or run out of time.
    #[error("the queue ticket is no longer valid")]
    TicketOver,
    /// Holding needs a ticket that was admitted and claimed.
    #[error("the ticket has not been admitted")]
    NotAdmitted,

    // The seats.
    /// The request exceeds the per-hold seat limit.
    #[error("the seat limit per hold is {max}")]
    TooManySeats {
        /// The seat limit per hold.
        max: u32,
    },
    /// The request would exceed the per-buyer limit on held and bought seats.
    #[error("the seat limit per buyer is {max}, with {taken} already held or bought")]
    BuyerLimit {
        /// The seat limit per buyer.
        max: u32,
        /// The number of seats already held or bought.
        taken: u32,
    },
    /// Lists exactly the requested seats that are unavailable to this buyer.
    #[error("{} of the seats are not available", .seats.len())]
    SeatsUnavailable {
        /// In order of seat id.
        seats: Vec<SeatId>,
    },
    /// The selection would leave these single seats isolated.
    #[error("the selection would leave {} single seats isolated", .seats.len())]
    LeavesOrphan {
        /// In order of seat id.
        seats: Vec<SeatId>,
    },
    /// No seats fit the request for the best seats.
    #[error("no free seats match the request")]
    NoSeatsFit,
    /// The standing area does not have enough places left.
    #[error("the area has {available} places left")]
    AreaFull {
        /// Places left.
        available: u32,
    },
    /// Free seats fit the request: the buyer can hold them and need not wait.
    #[error("free seats match the request: hold them instead of waiting")]
    SeatsFit,

    // Holds, orders and money.
    /// The hold has an order already.
    #[error("the hold has an order already")]
    HoldHasOrder,
    /// The hold cannot be extended any further.
    #[error("the hold cannot be extended any further")]
    HoldTotalReached,
    /// The order's state does not allow the command.
    #[error("the order is {state}")]
    WrongOrderState {
        /// The current state.
        state: crate::OrderState,
    },
    /// The payment id was already used for this order with a different amount or direction.
    #[error("the payment id was already used with different details")]
    PaymentIdReused,
    /// The refund exceeds the amount due or the amount paid.
    #[error("at most {due} can be refunded")]
    MoreThanDue {
        /// The most that can be refunded, in the currency of the refund.
        due: i64,
    },
    /// A capacity limit of the engine is reached.
    #[error("{what} are at their limit")]
    AtCapacity {
        /// The resource that is at its limit.
        what: String,
    },
    /// The sink fell too far behind. It has to register again, and to start from the whole state.
    #[error("the sink fell behind, and the events before {oldest} are gone")]
    SinkLapsed {
        /// The oldest event that is still there.
        oldest: crate::Sequence,
    },

    // The nodes.
    /// Too few nodes would stay active.
    #[error("too few active nodes: only {left} would remain")]
    TooFewNodes {
        /// The number of other active nodes.
        left: u32,
    },

    /// The hold is a waitlist offer, which must be ordered or released as a whole.
    #[error("the hold is a waitlist offer and must be accepted or declined in full")]
    HoldIsOffer,

    /// Another payment of the order was begun, and its result is not known yet.
    #[error("another payment of the order is under way")]
    PaymentInProgress {
        /// The payment.
        payment: PaymentId,
        /// When that payment began.
        begun_at: Timestamp,
    },

    /// The sign-in secret is unknown, used or expired.
    #[error("the sign-in credential is unknown, already used or expired")]
    NoSuchSignIn,

    /// The time to choose seats cannot be extended any further.
    #[error("the time to choose seats cannot be extended any further")]
    SessionTotalReached,

    /// The order would exceed the seat limit per email address.
    #[error("the seat limit per email address is {max}, with {taken} already ordered")]
    AddressLimit {
        /// The limit per address.
        max: u32,
        /// The number of places already ordered or bought.
        taken: u32,
    },

    /// The draw was announced for a later time, which buyers rely on.
    #[error("the draw was announced for a later time: to draw earlier, change the opening time")]
    DrawAnnounced {
        /// The announced opening time.
        opens_at: Timestamp,
    },

    /// The venue has another showtime at that time, which the command does not name.
    #[error("the venue has another show at that time")]
    VenueTaken,

    /// The showtime was cancelled.
    #[error("the show is cancelled")]
    ShowtimeCanceled,

    /// The sink is served by relays, and the caller does not hold its lease.
    #[error("the caller does not hold the sink's lease")]
    NotLeased,

    /// The delivery was never attempted, or has been evicted from the delivery log.
    #[error("there is no such delivery")]
    NoSuchDelivery,

    /// Authentication or authorisation failed.
    #[error("{0}")]
    Denied(crate::Denial),

    /// The pass cannot be transferred, returned or refunded.
    #[error("{0}")]
    Pass(crate::PassRefusal),

    /// Buyers wait in the queue and the showtime has not sold out, so a waitlist entry would overtake them.
    #[error("the waitlist opens once the showtime has sold out")]
    WaitlistNotOpen,

    /// The ticket types or the promo code cannot be ordered.
    #[error("{0}")]
    Pricing(crate::PricingRefusal),

    /// The sale cannot be voided, or the seats cannot be exchanged.
    #[error("{0}")]
    Counter(crate::CounterRefusal),

    /// The order has just had the same refund, so this request may be a retry.
    #[error("the same refund was made less than ten minutes ago")]
    DuplicateRefund,

    /// A field that the command would overwrite no longer has the value that the sender read.
    #[error("somebody else has changed this in the meantime")]
    EditConflict,

    /// The places would exceed the cap of the buyer's round.
    #[error("the round's cap leaves only {available} more places")]
    CapReached {
        /// How many more places the buyer can take on this date.
        available: u32,
    },

    /// The places are needed for the winners of a ballot whose invitations are still valid.
    #[error("the winners of a ballot leave only {available} more places")]
    SeatsPromised {
        /// How many more places the buyer can take on this date.
        available: u32,
    },
    /// The tour has barred this person, or the address, access code or login that they show.
    #[error("the organiser has excluded this buyer from the sale")]
    Excluded,
    /// The tour has no such exclusion, or its retention has ended.
    #[error("there is no such exclusion")]
    NoSuchExclusion,
    /// The place cannot get its turn back.
    #[error("{0}")]
    TurnNotRestorable(TurnObstacle),
}

impl From<crate::PricingRefusal> for Refusal {
    fn from(refusal: crate::PricingRefusal) -> Self {
        Self::Pricing(refusal)
    }
}

impl From<crate::CounterRefusal> for Refusal {
    fn from(refusal: crate::CounterRefusal) -> Self {
        Self::Counter(refusal)
    }
}

impl From<crate::PassRefusal> for Refusal {
    fn from(refusal: crate::PassRefusal) -> Self {
        Self::Pass(refusal)
    }
}

impl Refusal {
    /// A field outside its bounds.
    pub fn out_of_bounds(field: impl Into<String>, reason: impl Into<String>) -> Self {
        Self::OutOfBounds { field: field.into(), reason: reason.into() }
    }

    /// The refusal's precedence: if several apply, the lowest number wins. Gaps leave room for new refusals; the
    /// numbers have no other meaning.
    ///
    /// There is one exception. A limit that depends on a referenced entity (a sale's settings, a seat map's categories)
    /// can be checked only once that entity is found, so it comes right after the not-found refusals. Each state
    /// machine's `tests/precedence.rs` checks this for every command.
    pub fn precedence(&self) -> u16 {
        match self {
            // The request itself.
            Self::RequestIdReused => 1000,
            Self::OutOfBounds { .. } => 1010,
            // Missing entities.
            Self::NoSuchShowtime => 2000,
            Self::NoSuchTicket => 2010,
            Self::NoSuchHold => 2020,
            Self::HoldGone => 2030,
            Self::NoSuchOrder => 2040,
            // The first refund may have taken the seats that its retry names.
            Self::DuplicateRefund => 2045,
            Self::NoSuchSeat(_) => 2050,
            Self::NoSuchArea(_) => 2060,
            Self::NoSuchOrganisation => 2070,
            Self::NoSuchVenue => 2080,
            Self::NoSuchEvent => 2090,
            Self::NoSuchEntry => 2100,
            Self::NoSuchExclusion => 2105,
            Self::NoSuchUser => 2110,
            Self::NoSuchNode => 2120,
            Self::NoSuchGroup => 2130,
            Self::NoSuchSink => 2140,
            Self::NoSuchSignIn => 2150,
            Self::NoSuchDelivery => 2160,
            // An excluded buyer is told so, whatever else would stop them.
            Self::Excluded => 2500,
            // Precedes all refusals about a sink's state.
            Self::NotLeased => 2900,
            // The state of the sale.
            Self::AlreadyExists => 3000,
            Self::VersionMismatch { .. } => 3010,
            Self::EditConflict => 3012,
            Self::VenueTaken => 3015,
            Self::NoGroups => 3020,
            Self::InUse => 3030,
            Self::TooFewNodes { .. } => 3035,
            Self::ShowtimeCanceled => 3037,
            Self::SaleRejects => 3040,
            Self::NoLine => 3050,
            Self::NoWaitlist => 3060,
            Self::WrongQueueState { .. } => 3070,
            Self::DrawAnnounced { .. } => 3075,
            Self::WaitlistNotOpen => 3077,
            Self::BeaconMissing => 3080,
            Self::QueueFull => 3090,
            Self::Denied(_) => 3095,
            // The admission.
            Self::NotCalledYet { .. } => 4000,
            Self::TicketOver => 4010,
            Self::NotAdmitted => 4020,
            Self::TurnNotRestorable(_) => 4030,
            // The seats.
            Self::TooManySeats { .. } => 5000,
            Self::BuyerLimit { .. } => 5010,
            Self::SeatsUnavailable { .. } => 5020,
            Self::LeavesOrphan { .. } => 5030,
            Self::NoSeatsFit => 5040,
            Self::AreaFull { .. } => 5050,
            Self::CapReached { .. } => 5054,
            Self::SeatsPromised { .. } => 5056,
            Self::SeatsFit => 5060,
            // Holds, orders and money.
            Self::HoldHasOrder => 6000,
            Self::HoldIsOffer => 6005,
            Self::AddressLimit { .. } => 6007,
            Self::Pricing(crate::PricingRefusal::AmountChanged(_)) => 6023,
            Self::Pricing(_) => 6008,
            Self::HoldTotalReached => 6010,
            Self::SessionTotalReached => 6015,
            Self::WrongOrderState { .. } => 6020,
            Self::Pass(_) => 6021,
            Self::Counter(crate::CounterRefusal::DifferenceUnpaid) => 6024,
            Self::Counter(_) => 6022,
            Self::PaymentInProgress { .. } => 6025,
            Self::PaymentIdReused => 6030,
            Self::MoreThanDue { .. } => 6040,
            Self::AtCapacity { .. } => 6050,
            Self::SinkLapsed { .. } => 6060,
        }
    }
}

impl From<Denial> for Refusal {
    fn from(denial: Denial) -> Self {
        Self::Denied(denial)
    }
}
