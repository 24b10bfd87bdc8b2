//! The buyers of a tour with a tout, and what a gateway would see of them.

use std::ops::Range;
use vestibule_engine::{AddressKey, CardHash, Credentials, JoinRound, ShardCommand, ShowtimeId, Signals, UserId};

/// The start of a range of user ids that no other client uses.
const FIRST_BUYER: u128 = 930_000;

/// The tout's accounts that shop. An exclusion refunds in order of id, so their orders are in its first step.
pub(super) const TOUTS: Range<u8> = 0..4;
/// A fan whose signals are those of the tout.
pub(super) const NEIGHBOUR: u8 = 4;
pub(super) const FANS: Range<u8> = 5..9;
/// The buyers of the presale, each of whom has the code with their number.
pub(super) const INVITED: Range<u8> = TOUTS.start..FANS.end;
/// The tout's new identities, which come from elsewhere. Each keeps something of his first account.
pub(super) const NEWCOMERS: Range<u8> = 9..13;
/// A fan like the neighbour, who joins after staff have previewed the group.
pub(super) const LATECOMER: u8 = 13;
/// The tout's accounts that only take places. They are more than one step of an exclusion handles.
pub(super) const CROWD: Range<u8> = 14..50;

pub(super) fn user_id(number: u8) -> UserId {
    UserId(FIRST_BUYER + u128::from(number))
}

#[derive(Clone)]
pub(super) struct Buyer {
    pub(super) number: u8,
    pub(super) user: UserId,
    /// The address of their orders.
    pub(super) email: String,
    pub(super) credentials: Credentials,
    pub(super) card: CardHash,
    signals: Signals,
}

impl Buyer {
    pub(super) fn new(number: u8, has_ballot: bool) -> Self {
        let own = Self::unrelated(number, has_ballot);
        let tout = Self::unrelated(TOUTS.start, has_ballot);
        match number {
            NEIGHBOUR | LATECOMER => Self { signals: tout.signals, ..own },
            _ if TOUTS.contains(&number) || CROWD.contains(&number) => {
                Self { signals: tout.signals, card: tout.card, ..own }
            }
            _ if number == NEWCOMERS.start => Self { credentials: tout.credentials, ..own },
            _ if number == NEWCOMERS.start + 1 => Self { email: tout.email, ..own },
            _ if NEWCOMERS.contains(&number) => Self { card: tout.card, ..own },
            _ => own,
        }
    }

    /// A buyer who shares nothing with another.
    fn unrelated(number: u8, has_ballot: bool) -> Self {
        let email = format!("buyer{number}@example.org");
        let code = (!has_ballot && INVITED.contains(&number)).then_some(u128::from(number));
        let credentials = Credentials { address: Some(AddressKey::of_inbox(&email)), code, ..Credentials::default() };
        // A signal of zeros would be missing.
        let mark = number + 1;
        let signals = Signals { network: [mark; 6], mail_domain: [mark; 6], label: [b'0' + number, 0, 0, 0] };
        Self { number, user: user_id(number), email, credentials, card: CardHash(u64::from(mark)), signals }
    }

    pub(super) fn join(&self, round: ShowtimeId, is_signed_in: bool) -> ShardCommand {
        let credentials = is_signed_in.then(|| self.credentials.clone());
        let request = JoinRound { showtime: round, user: self.user, credentials, signals: self.signals };
        ShardCommand::JoinRound(Box::new(request))
    }
}
