//! The waitlist's commands and views. The sale's `waitlist` setting switches the waitlist on.

use crate::{CategoryId, Contact, HoldId, Millis, OfferId, PassTransfer, ShowtimeId, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// The longest time for which an offer can stand.
pub const OFFER_TTL_MAX: Millis = Millis::from_secs(7 * 24 * 60 * 60);

/// How long the email address of an ended entry is kept for the email about that.
pub const ENDED_ENTRY_RETENTION: Millis = Millis::from_secs(7 * 24 * 60 * 60);

/// The organiser's settings of a waitlist.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitlistTerms {
    /// How long an offer stands, at most [`OFFER_TTL_MAX`]. An offer ends when the sale closes, but always lasts as long
    /// as an ordinary hold.
    pub offer_ttl: Millis,
    /// Whether buyers may enter before the showtime has sold out, although others wait in the queue.
    pub is_open: bool,
}

/// Changes a waitlist's settings. Offers that stand keep their deadlines.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetWaitlistTerms {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The settings.
    pub terms: WaitlistTerms,
}

/// Joins a waitlist and stores where to send the offer. The contact ends with the entry, except as in
/// [`EndedWaitlistEntry`]. Repeating the same request replaces the contact. An email address has one entry per showtime. Returns
/// [`Outcome::Waitlisted`](crate::Outcome::Waitlisted).
///
/// While buyers wait in the queue, it is refused with [`WaitlistNotOpen`](crate::Refusal::WaitlistNotOpen) until the
/// showtime has sold out, because offers take precedence over the queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EnterWaitlist {
    /// The buyer and the seats wanted.
    pub request: JoinWaitlist,
    /// Where to send the offer; `None` if the buyer wants no notification. `place_code` is not used.
    pub contact: Option<Contact>,
}

/// A waitlist entry that waits or has an offer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitlistEntry {
    /// The request, and the position or the offered hold.
    pub view: WaitlistView,
    /// Where to send the offer; `None` if the buyer gave no contact.
    pub contact: Option<Contact>,
    /// When the offer was made.
    pub offered_at: Option<Timestamp>,
    /// When the offer ends.
    pub offer_expires_at: Option<Timestamp>,
}

/// The waiting entries that have the same request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitlistDemand {
    /// The category; `None` for any.
    pub category: Option<CategoryId>,
    /// The seats that each entry wants.
    pub quantity: u32,
    /// Whether the seats must be adjacent.
    pub together: bool,
    /// The number of entries.
    pub entries: u64,
}

/// A waitlist's settings and demand.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitlistStatus {
    /// The settings; `None` if the organiser has set none.
    pub terms: Option<WaitlistTerms>,
    /// Whether the waitlist takes entries now. A request that free seats satisfy is still refused.
    pub is_accepting: bool,
    /// Entries that wait.
    pub waiting: u64,
    /// Entries that have an offer.
    pub offered: u64,
    /// The waiting entries by request, without those for wheelchair spaces.
    pub demand: Vec<WaitlistDemand>,
}

/// One page of a group's standing offers.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitlistOffers {
    /// The entries that have an offer. A page may be empty although more follow.
    pub entries: Vec<WaitlistEntry>,
    /// The `after` of the next page.
    pub next: Option<OfferId>,
}

/// What a group stores about an email address. Each list has at most 200 items.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddressRecords {
    /// Orders, newest first, each with its link generation.
    pub orders: Vec<(crate::OrderView, u8)>,
    /// Waitlist entries.
    pub entries: Vec<WaitlistEntry>,
    /// Transfers to the address.
    pub transfers: Vec<ReceivedTransfer>,
    /// The organisations that store the address in an order's history, as a queue contact or with an ended entry.
    pub mentioned_by: Vec<crate::OrganisationId>,
    /// The addresses of orders that differ from this one at most by a subaddress, each with the order's organisation.
    pub subaddresses: Vec<(crate::OrganisationId, String)>,
}

/// A transfer with its order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceivedTransfer {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The order.
    pub order: crate::OrderId,
    /// The transfer.
    pub transfer: PassTransfer,
    /// Whether the recipient has the pass or can accept it. Cancelling the showtime does not change this.
    pub is_current: bool,
}

/// Joins the waitlist for seats or standing places that become available. An offer of standing places comes from a
/// single area. Wheelchair spaces and companion seats are offered only on
/// [request](crate::ShardCommand::RequestWheelchairSpace).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinWaitlist {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The user who waits.
    pub user: UserId,
    /// The number of seats or standing places, from 1 to the per-hold limit.
    pub quantity: u32,
    /// Restricts offers to the category with this name.
    pub category: Option<String>,
    /// Whether the seats must be adjacent.
    pub together: bool,
}

/// Leaves the waitlist, declining any pending offer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeaveWaitlist {
    /// The entry.
    pub entry: OfferId,
    /// The entry's owner.
    pub user: UserId,
}

/// An entry of a waitlist.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitlistView {
    /// Its id.
    pub entry: OfferId,
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The buyer.
    pub user: UserId,
    /// How many seats.
    pub quantity: u32,
    /// The required category, if any.
    pub category: Option<CategoryId>,
    /// Whether the seats must be adjacent.
    pub together: bool,
    /// The number of entries ahead of this one that ask for the same kind of seat. `None` while the entry has an offer.
    pub ahead: Option<u64>,
    /// The hold offered to the buyer.
    pub hold: Option<HoldId>,
}

/// What decides an entry's turn, besides its arrival.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitlistRank {
    /// Whether the entry asks for a wheelchair space. Its other seats are for companions.
    pub is_wheelchair: bool,
    /// The place in a tour's last round by which a waiting entry ranks. Entries without one come last.
    pub place: Option<u64>,
    /// Whether the entry has no position yet, because the last round is still to open.
    pub awaits_draw: bool,
    /// Whether the entry is skipped until its buyer has decided on another offer, a basket or an unpaid order.
    pub is_skipped: bool,
}

/// What buyers can ask a waitlist for.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitlistChoices {
    /// Whether a buyer with a place in the queue, or in a tour's last round, can ask for a wheelchair space now.
    pub takes_wheelchair_requests: bool,
    /// The number of such requests that wait.
    pub wheelchair_requests: u64,
    /// The categories whose last entry day has ended.
    pub ended_categories: Vec<CategoryId>,
}

/// Why an entry has ended without an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum EntryEnding {
    /// The buyer left the list or declined the offer.
    Left,
    /// The offer was not ordered in time.
    OfferExpired,
    /// The sale has closed.
    SaleEnded,
    /// Another sale has replaced this one.
    Replaced,
    /// The showtime was cancelled.
    Canceled,
    /// With the tickets that the buyer or the address has bought, an offer would exceed the limit.
    OverLimit,
    /// Staff took the buyer's access code away.
    Revoked,
    /// Staff excluded the buyer from the tour.
    Excluded,
}

/// What is left of an entry with an email address for [`ENDED_ENTRY_RETENTION`] after its end.
///
/// Nothing is left if the offer was ordered, the address was erased, or
/// [`WaitlistInformed`](crate::Event::WaitlistInformed) has reported the cancellation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndedWaitlistEntry {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The buyer.
    pub user: UserId,
    /// Why the entry has ended.
    pub ending: EntryEnding,
    /// The language and the email address.
    pub contact: Contact,
}
