//! The waitlist: a buyer's entry, and the organiser's settings and demand.

use crate::ids::{EntryId, HoldId, ShowtimeId};
use crate::serde_helpers::some;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The seats that a buyer waits for, and where to send the offer. Each channel works only if the operator has
/// configured it. A buyer without contact details must poll the entry.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WaitlistInput {
    /// The number of seats or standing places. An offer is always for all of them.
    #[schema(minimum = 1, maximum = 100)]
    pub quantity: u32,
    /// Accepts only this price category.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Accepts only adjacent seats.
    #[serde(default)]
    pub together: bool,
    /// Asks for one wheelchair space. `quantity` counts it and the adjacent seats for companions.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub wheelchair: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 254)]
    pub email: Option<String>,
    /// The phone number for SMS, including the country code: `+447700900123`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 40)]
    pub phone: Option<String>,
    /// The device token for the operator's push notification service.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500)]
    pub push: Option<String>,
}

/// Whether an entry waits or has an offer.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum WaitlistEntryState {
    Waiting,
    Offered,
    /// A value that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}

/// A buyer's entry on a waitlist.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct WaitlistEntryBody {
    pub entry_id: EntryId,
    pub showtime_id: ShowtimeId,
    pub state: WaitlistEntryState,
    /// The position among the entries that wait for the same kind of seat, from 1. Seats go to the first entry that they
    /// satisfy, so a later entry can be served sooner. In a tour, a new entry with a better place goes ahead.
    /// `null` once seats are offered, and for a wheelchair request until the tour's last round has opened.
    pub position: Option<u64>,
    pub quantity: u32,
    pub category: Option<String>,
    pub together: bool,
    /// Whether the entry asks for a wheelchair space.
    #[serde(default)]
    pub wheelchair: bool,
    /// Whether the entry is skipped until its buyer has decided on another offer, a basket or an unpaid order.
    #[serde(default)]
    pub skipped: bool,
    /// The hold with the offered seats. Order it to accept the offer.
    pub hold_id: Option<HoldId>,
    /// When the offer passes to the next entry.
    pub offer_expires_at: Option<Time>,
    pub email: Option<String>,
    pub phone: Option<String>,
    pub push: Option<String>,
}

/// The body of `PATCH /showtimes/{showtime}/waitlist`. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct WaitlistChange {
    /// How long a new offer stands. Default 12 hours. An offer ends when the sale closes, but always lasts as long as
    /// an ordinary hold.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 604800)]
    pub offer_seconds: Option<u64>,
    /// Accepts entries before the showtime has sold out, although they overtake the queue. Default `false`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub open_early: Option<bool>,
}

/// A waitlist's settings and demand.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct WaitlistBody {
    /// The sale's `waitlist` setting.
    pub enabled: bool,
    /// Whether buyers can join now.
    pub accepting: bool,
    pub offer_seconds: u64,
    pub open_early: bool,
    /// The number of entries that wait.
    pub waiting: u64,
    /// The number of entries that have an offer.
    pub offered: u64,
    /// The number of waiting entries that ask for a wheelchair space.
    #[serde(default)]
    pub wheelchair_requests: u64,
    /// The other waiting entries, grouped by request.
    pub demand: Vec<WaitlistDemandBody>,
}

/// The waiting entries that have the same request.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct WaitlistDemandBody {
    /// `null` for any category.
    pub category: Option<String>,
    /// The seats that each entry wants.
    pub quantity: u32,
    pub together: bool,
    pub entries: u64,
}
