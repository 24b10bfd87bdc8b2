//! Blocked seats and standing places, and channel access codes.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use time::OffsetDateTime;

/// A request to block seats.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewBlock {
    /// The seat ids.
    pub seats: Vec<String>,
    /// The reason for the block.
    pub reason: String,
    /// The channel to reserve the seats for. Buyers with its access code can hold them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Blocks the available seats and reports the others. By default, a held or sold seat fails the call.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub only_free: bool,
}

impl NewBlock {
    /// Creates a request with only the required fields.
    pub fn new(seats: Vec<String>, reason: impl Into<String>) -> Self {
        Self { seats, reason: reason.into(), channel: None, only_free: false }
    }
}

/// Seats that are blocked for the same reason.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Block {
    /// The reason for the block.
    pub reason: String,
    /// The channel that the seats are reserved for.
    pub channel: Option<String>,
    /// The seat ids.
    pub seats: Vec<String>,
}

/// The seats that a call blocked or unblocked.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct ChangedSeats {
    /// The seat ids.
    pub seats: Vec<String>,
    /// Seats left unchanged because they are held or sold.
    #[serde(default)]
    pub taken: Vec<String>,
    /// Seats that were already blocked, with their previous reason.
    #[serde(default)]
    pub moved: BTreeMap<String, String>,
}

/// An access code for a channel.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ChannelCode {
    /// The code.
    pub code: String,
    /// The channel.
    pub channel: String,
    /// When the code expires.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
    /// A link to the showtime's page that includes the code.
    pub url: String,
}

/// The inventory of a standing area in one showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AreaPlaces {
    /// The name of the area.
    pub area: String,
    /// The sum of blocked, available, held and sold places.
    pub capacity: u32,
    /// The number of blocked places.
    pub kept_back: u32,
    /// The number of available places.
    pub available: u32,
    /// The number of held places.
    pub held: u32,
    /// The number of sold places.
    pub sold: u32,
}

/// A partial update of an area in one showtime. `None` leaves a field unchanged.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AreaChange {
    /// The name of the area.
    pub area: String,
    /// The total number of places. Must cover those that are held, sold or blocked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub capacity: Option<u32>,
    /// The number of blocked places.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kept_back: Option<u32>,
}

impl AreaChange {
    /// Creates a request with only the required fields.
    pub fn new(area: impl Into<String>) -> Self {
        Self { area: area.into(), capacity: None, kept_back: None }
    }
}
