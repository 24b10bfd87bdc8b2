//! A ballot is a round of a tour whose turns last for days and arrive by email. `docs/engine/tours.md` has the rules.

use crate::{Millis, Refusal, TicketView, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// The longest turn of a ballot: seven days.
pub const BALLOT_TURN_MAX: Millis = Millis::from_secs(7 * 86_400);

pub(crate) fn check_ballot_turn(turn: Millis) -> Result<(), Refusal> {
    if (Millis::from_secs(1)..=BALLOT_TURN_MAX).contains(&turn) {
        return Ok(());
    }
    Err(Refusal::out_of_bounds("turnSeconds", "must be 1 second to 7 days"))
}

/// The deadline of a turn whose invitation leaves at `now`. A turn with less than half its time left begins again.
pub fn deadline_after_invitation(claim_by: Timestamp, turn: Millis, now: Timestamp) -> Timestamp {
    if claim_by < now + Millis(turn.0.div_ceil(2)) { now + turn } else { claim_by }
}

/// What became of an invitation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvitationResult {
    /// The mail server has accepted it, or the winner no longer needs it.
    Sent,
    /// It was refused for good, or the account has no address.
    Undeliverable,
}

/// The settings and counts of a ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BallotStatus {
    /// How long a winner has to choose a date and seats.
    pub turn: Millis,
    /// The winners who were called.
    pub invited: u64,
    /// The invitations that wait for a relay.
    pub unsent: u64,
    /// The invitations that were refused for good, or for which staff stopped waiting.
    pub undeliverable: u64,
    /// The orders that winners have paid.
    pub purchases: u64,
}

/// What a relay needs to write to an entrant.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BallotEntry {
    /// The entry.
    pub ticket: TicketView,
    /// The account that has the entrant's address.
    pub account: UserId,
    /// See [`BallotStatus::turn`].
    pub turn: Millis,
    /// Whether the ballot waits for this winner's invitation to be sent.
    pub awaits_invitation: bool,
}
