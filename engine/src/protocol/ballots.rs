//! A ballot is a round of a tour whose turns last for days and arrive by email. `docs/engine/tours.md` has the rules.

use crate::{Millis, Refusal, ShowtimeId, TicketState, TicketView, Timestamp, UserId};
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
    /// Whether the entrant has begun to use an invitation.
    pub has_claimed: bool,
    /// When the draw is scheduled.
    pub draw_at: Option<Timestamp>,
    /// When the last of the dates on sale stops selling, if all of them have an end.
    pub sale_ends_at: Option<Timestamp>,
    /// Whether any date is on sale.
    pub has_dates: bool,
    /// If every date is cancelled, the one that was cancelled last.
    pub last_cancelled: Option<ShowtimeId>,
}

/// A [`BallotEntry`] as release 0.6 reads it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormerBallotEntry {
    ticket: TicketView,
    account: UserId,
    turn: Millis,
    awaits_invitation: bool,
}

impl From<BallotEntry> for FormerBallotEntry {
    fn from(BallotEntry { ticket, account, turn, awaits_invitation, .. }: BallotEntry) -> Self {
        Self { ticket, account, turn, awaits_invitation }
    }
}

/// The entrants to whom staff write. It is decided for each entrant when their email is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum EntrantGroup {
    /// Everybody who has not withdrawn.
    Everybody,
    /// Those who have not been invited.
    Waiting,
    /// Those whose invitation is valid.
    Invited,
}

impl EntrantGroup {
    /// Whether an entrant belongs to the group now.
    pub const fn contains(self, entry: &BallotEntry) -> bool {
        match entry.ticket.state {
            TicketState::Prequeue | TicketState::Waiting | TicketState::Closed => !matches!(self, Self::Invited),
            TicketState::Called | TicketState::Shopping => !matches!(self, Self::Waiting),
            TicketState::Done | TicketState::Expired => matches!(self, Self::Everybody),
            // A winner who ends their turn has not withdrawn.
            TicketState::Left => entry.has_claimed && matches!(self, Self::Everybody),
        }
    }
}

/// An email from staff to a ballot's entrants.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EntrantMessage {
    /// The recipients.
    pub group: EntrantGroup,
    /// At most [`SUBJECT_LEN_MAX`](crate::SUBJECT_LEN_MAX) characters.
    pub subject: String,
    /// At most [`MESSAGE_LEN_MAX`](crate::MESSAGE_LEN_MAX) characters.
    pub text: String,
}

/// What a ballot's entrants are told, besides an invitation and the end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum BallotNews {
    /// The entry was received.
    Entered,
    /// The draw has this new time, or none.
    DrawMoved(Option<Timestamp>),
    /// This date was cancelled.
    DateCancelled(ShowtimeId),
    /// Staff have written the round's message with this index.
    Message(u32, EntrantGroup),
}
