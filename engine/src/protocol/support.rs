//! Support: what happened to a person's places in a tour, and giving a turn back. It needs level 7.

use crate::{
    ExactAddress, ExclusionNotice, OrderId, Signals, TicketId, TicketNumber, TicketState, TicketView, Timestamp,
    TurnObstacle, UserId,
};
use serde::{Deserialize, Serialize};

/// The maximum number of people whom one [`GetParticipants`](crate::GetParticipants) describes. It ignores any more.
pub const PARTICIPANTS_PER_ANSWER_MAX: usize = 50;
/// The maximum number of entries in one answer to [`GetBallotEntrants`](crate::GetBallotEntrants).
pub const ENTRANTS_PER_ANSWER_MAX: u32 = 500;
/// How many of one id's tickets in a round are found, the latest first.
pub const PLACE_HISTORY_LEN_MAX: usize = 64;
/// How often staff can give one place its turn back.
pub const RESTORED_TURNS_MAX: usize = 10;

/// Something by which staff know a person.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PersonKey {
    /// An account or a guest.
    User(UserId),
    /// A place.
    Ticket(TicketId),
    /// An order.
    Order(OrderId),
    /// The address of an order, of a queue contact or of a waitlist entry. Only a gateway can find an account's.
    Address(ExactAddress),
}

/// Why a place has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PlaceEnding {
    /// It was given up before its call. Signing in with a better place and losing an access code also do that.
    GivenUp,
    /// It was given up during its turn.
    TurnGivenUp,
    /// Its call was not claimed in time.
    MissedCall,
    /// The time to choose seats ran out.
    TimedOut,
    /// Its turn ended with a purchase.
    Bought,
    /// An exclusion ended it.
    Excluded,
    /// Its round closed for good before calling it.
    RoundEnded,
}

/// A turn that was given back after the queue had passed its place. It is stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoredTurn {
    /// When it was given back.
    pub at: Timestamp,
    /// Whether a readmission gave it back, and not support.
    pub is_readmission: bool,
}

/// What is known about one place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlaceRecord {
    /// Its state and position.
    pub ticket: TicketView,
    /// The start of the minute in which the queue reached its position. `None` before that, and for calls below level 7.
    pub reached_at: Option<Timestamp>,
    /// Whether seats were held in its turn.
    pub has_chosen_seats: bool,
    /// `None` while it waits or has its turn.
    pub ending: Option<PlaceEnding>,
    /// Oldest first.
    pub restored_turns: Vec<RestoredTurn>,
    /// `None` if staff can give its turn back now.
    pub obstacle: Option<TurnObstacle>,
    /// Its signals.
    pub signals: Signals,
}

/// What a person has and had in a tour.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Participant {
    /// The account, or else the guest.
    pub user: UserId,
    /// The places of all their ids, by round and then by number. Only the last [`PLACE_HISTORY_LEN_MAX`] are listed.
    pub places: Vec<PlaceRecord>,
    /// The orders of all their ids on all dates, oldest first.
    pub orders: Vec<OrderId>,
    /// The exclusion that bars them, or else the latest that did.
    pub exclusion: Option<ExclusionNotice>,
}

/// One entry in the list of a ballot's entrants.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BallotEntrant {
    /// The entry's number.
    pub number: TicketNumber,
    /// The account that has the entrant's address.
    pub account: UserId,
    /// See [`TicketView::state`].
    pub state: TicketState,
    /// See [`TicketView::place`].
    pub place: Option<u64>,
    /// Whether the entrant is barred.
    pub is_excluded: bool,
}
