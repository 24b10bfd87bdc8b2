//! The waitlist: a buyer's entry, and the organiser's settings and demand.

use super::{Contact, EntryId, HoldId, ShowtimeId};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// The seats that a buyer waits for, and where to send the offer.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct NewWaitlistEntry {
    /// The number of seats or standing places.
    pub quantity: u32,
    /// Accepts only this price category.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Accepts only adjacent seats.
    pub together: bool,
    /// Where to send the offer.
    #[serde(flatten)]
    pub contact: Contact,
}

impl NewWaitlistEntry {
    /// A request for any seats, without contact details.
    pub fn new(quantity: u32) -> Self {
        Self { quantity, category: None, together: false, contact: Contact::default() }
    }
}

/// A buyer's entry on a waitlist.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct WaitlistEntry {
    /// Its id.
    pub entry_id: EntryId,
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// Whether it waits or has an offer.
    pub state: WaitlistEntryState,
    /// The position among the waiting entries, from 1. Seats go to the first entry that they satisfy.
    pub position: Option<u64>,
    /// The number of seats or standing places.
    pub quantity: u32,
    /// The required price category.
    pub category: Option<String>,
    /// Whether the seats must be adjacent.
    pub together: bool,
    /// The hold with the offered seats. Order it to accept the offer.
    pub hold_id: Option<HoldId>,
    /// When the offer passes to the next entry.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub offer_expires_at: Option<OffsetDateTime>,
    /// Where the offer is sent.
    #[serde(flatten)]
    pub contact: Contact,
}

/// The state of a waitlist entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum WaitlistEntryState {
    /// The entry waits for seats.
    Waiting,
    /// Seats are held for the entry.
    Offered,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}

/// A waitlist's settings and demand.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Waitlist {
    /// The sale's `waitlist` setting.
    pub enabled: bool,
    /// Whether buyers can join now.
    pub accepting: bool,
    /// How long a new offer stands.
    pub offer_seconds: u64,
    /// Whether buyers can join before the showtime has sold out, although they overtake the queue.
    pub open_early: bool,
    /// The number of entries that wait.
    pub waiting: u64,
    /// The number of entries that have an offer.
    pub offered: u64,
    /// The waiting entries, grouped by request.
    pub demand: Vec<WaitlistDemand>,
}

/// The waiting entries that have the same request.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct WaitlistDemand {
    /// The price category; `None` for any.
    pub category: Option<String>,
    /// The seats that each entry wants.
    pub quantity: u32,
    /// Whether the seats must be adjacent.
    pub together: bool,
    /// The number of entries.
    pub entries: u64,
}

/// A change to a waitlist's settings. `None` fields are unchanged.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct WaitlistChange {
    /// How long a new offer stands, at most seven days.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub offer_seconds: Option<u64>,
    /// Accepts entries before the showtime has sold out, although they overtake the queue.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub open_early: Option<bool>,
}
