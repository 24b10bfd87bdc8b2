//! What shards are told and asked about people.

use super::{Account, AccountChange, AddressKey, AddressRecord, AddressStep, Registration, fingerprint};
use crate::{Growth, HoldId, OrderId, OrderView, OrganisationId, ShowtimeId, TicketId, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// What stands in an order in place of an address that was erased.
pub const ERASED_ADDRESS: &str = "erased@invalid";
/// The most invitation codes in one command.
pub const CODES_AT_ONCE_MAX: usize = 10_000;

/// Who may take part in a sale.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum SaleAudience {
    /// Guests too.
    #[default]
    Anybody,
    /// Accounts with a confirmed address.
    Confirmed,
    /// Those who have one of its invitation codes.
    Invited,
    /// Accounts with a login at the provider of this name.
    Provider(String),
    /// Those for whom the shop of the house vouches.
    Shop,
}

/// What a sale asks of those who join its line or, if it has none, hold seats.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gate {
    /// Who they must be.
    pub admits: SaleAudience,
    /// Whether their device must do some work first.
    pub needs_work: bool,
}

/// A gate, with its invitation codes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct GateView {
    /// What it asks.
    pub gate: Gate,
    /// How many codes there are.
    pub codes: u64,
    /// How many of them were used.
    pub codes_used: u64,
    /// One more at each change of the gate. Who has passed an earlier one has to pass again.
    pub version: u64,
}

/// What a gateway knows of somebody.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Credentials {
    /// Their confirmed mailbox.
    pub address: Option<AddressKey>,
    /// Their logins.
    pub logins: Vec<super::Login>,
    /// The house whose shop vouches for them.
    pub shop: Option<OrganisationId>,
    /// The fingerprint of the invitation code that they have typed.
    pub code: Option<u128>,
    /// Whether their device has done the work.
    pub has_worked: bool,
}

/// One address on orders, whatever the case of its ASCII letters. Unlike an [`AddressKey`] it tells `ann+a@` from `ann@`:
/// some hosts give those to two people.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ExactAddress(pub u128);

impl ExactAddress {
    /// That of an address.
    pub fn of(email: &str) -> Self {
        Self(fingerprint(&[b"address", email.to_ascii_lowercase().as_bytes()]))
    }
}

/// How much of a past showtime is forgotten. Each includes those before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ErasureLevel {
    /// Its codes, and who has passed its gate.
    Entries,
    /// Names and addresses on orders for which nobody paid.
    Unpaid,
    /// Those on all orders.
    All,
}

/// A command to a shard that is about people.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PeopleCommand {
    /// Makes an account.
    Register(Registration),
    /// Changes one.
    Change(UserId, AccountChange),
    /// Changes what is known of an address.
    Address(AddressKey, AddressStep),
    /// Sets the gate of a sale. Who has a place keeps it.
    SetGate(ShowtimeId, Gate),
    /// Adds the fingerprints of invitation codes. Those that it has stay as they are.
    AddCodes(ShowtimeId, Vec<u128>),
    /// Lets somebody pass the gate. Each code, mailbox and login lets one person pass.
    Qualify {
        /// Of which sale.
        showtime: ShowtimeId,
        /// Who.
        user: UserId,
        /// What they have shown.
        credentials: Credentials,
        /// Whether they join its line at once. The answer is then that of [`JoinQueue`](crate::JoinQueue).
        joins: bool,
    },
    /// Makes one person of a guest and the account to which they have signed in. Places, holds and orders keep their ids,
    /// so that draws stay provable and links go on working. The limit counts them together, and of two places in one line
    /// the later is given up, unless it has been called.
    Adopt {
        /// The guest.
        former: UserId,
        /// The account.
        heir: UserId,
        /// Where the guest has something: see [`PeopleQuery::Traces`].
        showtimes: Vec<ShowtimeId>,
    },
    /// Takes name and address out of the orders that a house got from an address until then. Orders whose money still has to
    /// move are left. Answers [`Mended`](crate::Outcome::Mended): how many, and whether some are left.
    Erase(OrganisationId, ExactAddress, Timestamp),
    /// Forgets some of a past showtime, from this index of its orders on. Answers [`Mended`](crate::Outcome::Mended): the next
    /// index, and whether to go on.
    Forget(ShowtimeId, ErasureLevel, u64),
}

impl PeopleCommand {
    pub(crate) fn growth(&self) -> Option<Growth> {
        matches!(self, Self::Register(_) | Self::AddCodes(..) | Self::Qualify { .. }).then_some(Growth::Line)
    }
}

/// What a request is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ResourceId {
    /// A showtime.
    Showtime(ShowtimeId),
    /// A place in line.
    Ticket(TicketId),
    /// A hold.
    Hold(HoldId),
    /// An order.
    Order(OrderId),
}

/// A query to a shard that is about people.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PeopleQuery {
    /// An account.
    Account(UserId),
    /// What is known of an address.
    Address(AddressKey),
    /// The gate of a sale.
    Gate(ShowtimeId),
    /// The id under which an account has something: its own, or that of a former self.
    Acting(UserId, ResourceId),
    /// The showtimes in which somebody has or had something: the newest 200.
    Traces(UserId),
    /// The newest 200 orders with an address.
    Orders(ExactAddress),
    /// The showtimes that have a gate or belong to one of these houses, unless all of them is forgotten.
    Unforgotten(Vec<OrganisationId>),
}

/// The answer to a [`PeopleQuery`].
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PeopleAnswer {
    /// The account, unless it has ended.
    Account(Option<Box<Account>>),
    /// Empty if nothing is known.
    Address(AddressRecord),
    /// Open to anybody if none was set.
    Gate(GateView),
    /// The id.
    Acting(UserId),
    /// In order.
    Traces(Vec<ShowtimeId>),
    /// Each with the generation of its link.
    Orders(Vec<(OrderView, u8)>),
    /// Each with its house if that was asked for, and with what is forgotten of it.
    Unforgotten(Vec<(ShowtimeId, Option<OrganisationId>, Option<ErasureLevel>)>),
}
