//! Sale eligibility (gates), and the shard commands and queries for accounts, guest merging and data erasure.

use crate::{
    Account, AccountChange, AddressKey, AddressRecord, AddressStep, ExactAddress, Fingerprint, Growth, HoldId, OrderId,
    OrderView, OrganisationId, Registration, ShowtimeId, TicketId, TicketView, Timestamp, UserId,
};
use serde::{Deserialize, Serialize};

/// The placeholder for an erased email address on an order.
pub const ERASED_ADDRESS: &str = "erased@invalid";
/// The maximum number of invitation codes in one command.
pub const CODES_AT_ONCE_MAX: usize = 10_000;
/// The maximum length of a shared code, in characters.
pub const SHARED_CODE_LEN_MAX: usize = 40;

/// The buyers who are eligible for a sale.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum SaleAudience {
    /// Everybody, including guests.
    #[default]
    Anybody,
    /// Accounts with a confirmed address.
    Confirmed,
    /// Buyers with one of the sale's invitation codes.
    Invited,
    /// Accounts with a login at the provider of this name.
    Provider(String),
    /// Buyers authenticated by the organisation's own shop.
    Shop,
}

/// The requirements for joining a sale's queue or, without a queue, for holding seats.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gate {
    /// The eligible buyers.
    pub admits: SaleAudience,
    /// Whether a proof of work is required.
    pub needs_work: bool,
}

/// A gate, with its invitation codes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GateView {
    /// The requirements.
    pub gate: Gate,
    /// How many codes there are.
    pub codes: u64,
    /// How many of them were used.
    pub codes_used: u64,
    /// Incremented on every change of the gate. Buyers who passed an earlier version must qualify again.
    pub version: u64,
}

/// An access code that admits any number of buyers, such as the readers of a newsletter.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SharedCode {
    /// The code as the organiser typed it. It is published, so it is no secret.
    pub text: String,
    /// The fingerprint that [`Credentials::code`] must have.
    pub fingerprint: Fingerprint,
    /// How many orders its buyers may place. An order that ends unpaid gives its use back.
    pub orders_max: Option<u32>,
}

/// A sale's shared code and its use.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SharedCodeView {
    /// The code, if the sale has one.
    pub code: Option<SharedCode>,
    /// The orders that count against the limit, including those of earlier shared codes.
    pub orders: u32,
}

/// What the holder of a personal access code has in a sale, and in the sales that share its codes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccessCodeView {
    /// Whether a buyer has entered the code.
    pub is_entered: bool,
    /// A queue ticket that is active, or keeps its position after a missed call.
    pub ticket: Option<TicketView>,
    /// Whether the holder has a hold without an order.
    pub has_hold: bool,
    /// Whether the holder is on the waitlist.
    pub is_on_waitlist: bool,
    /// The orders that were not cancelled, oldest first.
    pub orders: Vec<OrderId>,
}

impl AccessCodeView {
    /// Whether the code is tied to its holder. Otherwise it moves to the next buyer who enters it.
    pub fn is_in_use(&self) -> bool {
        self.ticket.is_some() || self.has_hold || self.is_on_waitlist || !self.orders.is_empty()
    }
}

/// A buyer's credentials, as established by a gateway.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Credentials {
    /// The confirmed email address.
    pub address: Option<AddressKey>,
    /// The external logins.
    pub logins: Vec<crate::Login>,
    /// The organisation whose shop authenticated the buyer.
    pub shop: Option<OrganisationId>,
    /// The fingerprint of the invitation code entered.
    pub code: Option<Fingerprint>,
    /// Whether the buyer completed the proof of work.
    pub has_worked: bool,
}

/// How much personal data of a past showtime is erased. Each level includes the previous ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ErasureLevel {
    /// Invitation codes, and the record of who passed the gate.
    Entries,
    /// Names and addresses on unpaid orders.
    Unpaid,
    /// Names and addresses on all orders.
    All,
}

/// A shard command for accounts, sale eligibility or personal data.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum IdentityCommand {
    /// Creates an account.
    Register(Registration),
    /// Changes an account.
    Change(UserId, AccountChange),
    /// Changes an address record.
    Address(AddressKey, AddressStep),
    /// Sets the gate of a sale. Queued buyers keep their positions.
    SetGate(ShowtimeId, Gate),
    /// Adds the fingerprints of invitation codes. Existing codes are unchanged.
    AddCodes(ShowtimeId, Vec<Fingerprint>),
    /// Checks a buyer against the gate. Each code, email address and login qualifies only one person.
    Qualify {
        /// The sale.
        showtime: ShowtimeId,
        /// The user.
        user: UserId,
        /// The buyer's credentials.
        credentials: Credentials,
        /// Whether to join the queue immediately. The outcome is then that of [`JoinQueue`](crate::JoinQueue).
        joins: bool,
    },
    /// Merges a guest into the account they signed in to. Queue tickets, holds and orders keep their ids, so that draws
    /// stay verifiable and links keep working. The per-buyer limit covers both identities. If both have a ticket in the
    /// same queue, the later ticket is dropped unless it has been called.
    Adopt {
        /// The guest.
        former: UserId,
        /// The account.
        heir: UserId,
        /// The showtimes in which the guest has activity: see [`GetTraces`](crate::GetTraces).
        showtimes: Vec<ShowtimeId>,
    },
    /// Erases the name and address from an organisation's orders placed with this address up to the given time. Orders
    /// with outstanding payments or refunds are skipped. Returns [`crate::Outcome::DeadLettersResolved`] with the count and
    /// whether any remain.
    Erase(OrganisationId, ExactAddress, Timestamp),
    /// Erases one batch of a past showtime's personal data, starting at this order index. Returns
    /// [`crate::Outcome::DeadLettersResolved`] with the next index and whether to continue.
    Forget(ShowtimeId, ErasureLevel, u64),
    /// Removes unused invitation codes. Used and unknown codes are skipped. Requires level 4.
    WithdrawCodes(ShowtimeId, Vec<Fingerprint>),
    /// Has a relay email a notice, in the home group of the recipient's address. Ticket links count against the
    /// address's three emails an hour, even if the list is empty and nothing is sent. Requires level 4.
    Notify(AddressKey, crate::AccountNotice),
    /// Makes an invitation code unused again. Its holder must qualify anew, and loses their place, their waitlist entry
    /// and their holds without an order, unless the sale is open to them anyway. Orders stay. Requires level 6.
    ReleaseCode(ShowtimeId, Fingerprint),
    /// Like `ReleaseCode`, and removes the code. Requires level 6.
    RevokeCode(ShowtimeId, Fingerprint),
    /// Sets or removes the shared code. Buyers who entered an earlier one count as having entered this one, and cannot
    /// order while the sale needs a code and has no shared one. Requires level 6.
    SetSharedCode(ShowtimeId, Option<SharedCode>),
    /// Withdraws a closed account from all ballots of the shard, and lets another account enter with its address.
    /// Idempotent. Requires level 7.
    WithdrawEntries(UserId),
}

impl IdentityCommand {
    pub(crate) fn is_level_7(&self) -> bool {
        matches!(
            self,
            Self::Notify(_, crate::AccountNotice::KeysNeedReview(_) | crate::AccountNotice::RoomEnded(..))
                | Self::Change(_, AccountChange::PatchPreferences(_))
                | Self::WithdrawEntries(_)
        )
    }

    pub(crate) fn is_level_6(&self) -> bool {
        matches!(self, Self::ReleaseCode(..) | Self::RevokeCode(..) | Self::SetSharedCode(..))
    }

    pub(crate) fn is_level_5(&self) -> bool {
        matches!(self, Self::Notify(_, crate::AccountNotice::BankAccountChanged(..)))
    }

    /// Whether the command requires level 4.
    pub(crate) fn is_level_4(&self) -> bool {
        matches!(
            self,
            Self::WithdrawCodes(..)
                | Self::Notify(..)
                | Self::Change(_, AccountChange::SetCredentialId(_) | AccountChange::ResetFactors)
        )
    }

    pub(crate) fn growth(&self) -> Option<Growth> {
        matches!(self, Self::Register(_) | Self::AddCodes(..) | Self::Qualify { .. }).then_some(Growth::Line)
    }
}

/// The resource that a request refers to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ResourceId {
    /// A showtime.
    Showtime(ShowtimeId),
    /// A queue ticket.
    Ticket(TicketId),
    /// A hold.
    Hold(HoldId),
    /// An order.
    Order(OrderId),
}

/// The answer to a [`IdentityQuery`](crate::IdentityQuery).
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum IdentityAnswer {
    /// The account, unless it has expired.
    Account(Option<Box<Account>>),
    /// The record, which is empty for an unknown address.
    Address(AddressRecord),
    /// The gate. The default admits everybody.
    Gate(GateView),
    /// The owning user id.
    Acting(UserId),
    /// The showtimes, in order.
    Traces(Vec<ShowtimeId>),
    /// The orders, each with its link generation.
    Orders(Vec<(OrderView, u8)>),
    /// The showtimes, each with its organisation (if listed in the query) and its erasure level.
    Unforgotten(Vec<(ShowtimeId, Option<OrganisationId>, Option<ErasureLevel>)>),
    /// The unused codes in ascending order, and the fingerprint at which the next scan starts.
    UnusedCodes(Vec<Fingerprint>, Option<Fingerprint>),
    /// The details, which are empty for an unknown account.
    AccountDetails(crate::AccountDetails),
    /// The code's use, unless the sale has no such code.
    AccessCode(Option<Box<AccessCodeView>>),
    /// The shared code.
    SharedCode(SharedCodeView),
    /// For each account in turn, its confirmed address.
    ConfirmedAddresses(Vec<Option<String>>),
}
