//! The queue of a showtime: its state, queue tickets, admission and the draw.

use crate::{BeaconPlan, ShowtimeId, TicketNumber, TicketState, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// Opens the queue now, regardless of its schedule. Idempotent. If the draw uses a randomness beacon, this only closes
/// the list of entrants, and the queue opens when the beacon value is recorded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// Undoes an early opening. The queue waits for its scheduled opening again or, without one, for the next
/// [`OpenQueue`]. Tickets keep their positions, and others may join. Called buyers can still claim, and admitted buyers
/// keep shopping. A draw is final, so a drawn queue stays open, as does one whose scheduled opening has passed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitOpening {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// The maximum number of tickets in one presence report.
pub const HEARD_MAX: usize = 10_000;

/// Reports the admitted buyers that a gateway has seen since its last report. While gateways report at least every 45
/// seconds, a buyer who holds nothing and has been idle for a minute stops counting against capacity. The buyer counts
/// again as soon as they are seen, even if that exceeds the capacity.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportPresence {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// At most [`HEARD_MAX`] tickets; send the rest in another report. Tickets of buyers who are not admitted are
    /// ignored. An empty list is a gateway heartbeat.
    pub heard: Vec<TicketNumber>,
}

/// Stops calling buyers. Those already admitted go on shopping.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PauseQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// Resumes calling buyers after a pause.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResumeQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// Closes the queue. From level 2 on, [`OpenQueue`] can open it again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CloseQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// Closes a waiting or open queue, unless a buyer has joined it, holds a seat or has placed an order. The showtime can
/// then be recreated in another group without affecting any buyer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CloseUnused {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// Shows a message to everybody in the queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetQueueMessage {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// At most 500 bytes; `None` clears it.
    pub text: Option<String>,
}

/// Issues a queue ticket, or returns the buyer's existing one. From level 2, a buyer whose ticket has ended gets a new
/// one. From level 3, a buyer who missed the call keeps the old ticket and position, and is called ahead of uncalled
/// buyers.
///
/// A signed-in buyer joins with [`IdentityCommand::Qualify`](crate::IdentityCommand::Qualify) instead, which also passes
/// the gate. The gateway sends that in `qualify_and_join`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The user who joins.
    pub user: UserId,
}

/// Leaves the queue. This ends the ticket's session and releases its holds that have no order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeaveQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The ticket's owner.
    pub user: UserId,
    /// The ticket.
    pub ticket: TicketNumber,
}

/// Starts the shopping session of a called ticket. Repeating the command returns the active session.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimAdmission {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The ticket's owner.
    pub user: UserId,
    /// The ticket.
    pub ticket: TicketNumber,
}

/// Extends an admitted buyer's session to `session_ttl` from now. A session can be extended as often as a hold: its
/// total length is limited to `session_ttl * hold_total_max / hold_ttl`. Returns
/// [`Outcome::Claimed`](crate::Outcome::Claimed).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExtendSession {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The ticket's owner.
    pub user: UserId,
    /// The ticket.
    pub ticket: TicketNumber,
}

/// Records the randomness beacon value for a draw whose entrants are fixed, and opens the queue. The caller must have
/// verified that the value is genuine.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordBeacon {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The round, as planned.
    pub round: u64,
    /// The randomness of that round, 1 to 256 bytes.
    pub randomness: Vec<u8>,
}

/// The current state of a queue ticket.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TicketView {
    /// The queue that issued it.
    pub queue: crate::QueueId,
    /// Its number.
    pub number: TicketNumber,
    /// The buyer.
    pub user: UserId,
    /// Its state.
    pub state: TicketState,
    /// The queue position, from 1; `None` before the opening.
    pub place: Option<u64>,
    /// The number of uncalled positions ahead; `None` before the opening.
    pub ahead: Option<u64>,
    /// The estimated wait in seconds, based on the recent admission rate. `None` unless the ticket is waiting in an
    /// open queue.
    pub eta_secs: Option<u64>,
    /// The claim deadline, while the ticket is called.
    pub claim_by: Option<Timestamp>,
    /// The session expiry, while the buyer is shopping.
    pub session_expires_at: Option<Timestamp>,
}

impl TicketView {
    /// The ticket's id.
    pub const fn id(&self) -> crate::TicketId {
        crate::TicketId { queue: self.queue, number: self.number }
    }
}

/// The draw data published so far.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawView {
    /// SHA-256 of the secret.
    pub commitment: [u8; 32],
    /// The full draw data, once the queue is open.
    pub bundle: Option<Box<DrawBundle>>,
}

/// The published draw: everything needed to verify every queue position independently.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawBundle {
    /// The number of tickets in the draw, which are numbered from 1.
    pub entrants: u64,
    /// SHA-256 of the secret, published at creation.
    pub commitment: [u8; 32],
    /// The secret.
    pub secret: [u8; 32],
    /// RFC 6962 root over the entrants.
    pub merkle_root: [u8; 32],
    /// The randomness beacon value, if the draw uses one.
    pub beacon: Option<Vec<u8>>,
    /// `SHA-256(secret ‖ merkle root ‖ beacon)`.
    pub seed: [u8; 32],
    /// Rounds of the shuffle.
    pub rounds: u8,
}

/// The entrants of a draw. Fixed before the randomness exists, and never changed afterwards.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entrants {
    /// The number of tickets in the draw, which are numbered from 1.
    pub count: u64,
    /// The RFC 6962 Merkle root of the entrants.
    pub merkle_root: [u8; 32],
}

/// When a draw closed, and whether it was moved to an earlier time than announced.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawTimes {
    /// When its entrants were fixed. `None` before that.
    pub closed_at: Option<Timestamp>,
    /// Set if a later opening had been announced. Buyers who relied on it may arrive too late.
    pub moved: Option<MovedOpening>,
}

/// An announced opening time that was brought forward or removed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct MovedOpening {
    /// The latest opening that was ever announced.
    pub from: Timestamp,
    /// When the opening was last moved.
    pub at: Timestamp,
}

/// The proof that a ticket takes part in a draw, checkable offline.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Inclusion {
    /// The ticket.
    pub number: TicketNumber,
    /// SHA-256 of its owner's subject, as used in the leaf.
    pub subject_hash: [u8; 32],
    /// RFC 6962 leaf hash.
    pub leaf: [u8; 32],
    /// RFC 6962 audit path, from the leaf up.
    pub proof: Vec<[u8; 32]>,
    /// RFC 6962 root.
    pub merkle_root: [u8; 32],
}

/// The randomness beacon round that a draw will use.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedBeacon {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The latest time at which the entrants are fixed. Randomness is not accepted until they are.
    pub opens_at: Option<Timestamp>,
    /// The beacon source and round.
    pub plan: BeaconPlan,
}

/// The proof that a ticket was in the draw: an [`Inclusion`] plus the resulting queue position.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receipt {
    /// The ticket.
    pub number: TicketNumber,
    /// SHA-256 of its owner's subject, as used in the leaf.
    pub subject_hash: [u8; 32],
    /// RFC 6962 leaf hash.
    pub leaf: [u8; 32],
    /// RFC 6962 audit path, from the leaf up.
    pub proof: Vec<[u8; 32]>,
    /// RFC 6962 root.
    pub merkle_root: [u8; 32],
    /// The queue position.
    pub place: u64,
}

/// The scheduled opening of a sale or a round.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Opening {
    /// When it opens.
    pub at: Timestamp,
    /// The showtime or round.
    pub showtime: ShowtimeId,
}
