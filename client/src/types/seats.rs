//! Seat availability for a showtime.

use super::ShowtimeId;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// The state of a seat.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum SeatState {
    /// Available for sale.
    Available,
    /// Held by a buyer.
    Held,
    /// Sold.
    Sold,
    /// Taken off sale.
    Blocked,
}

/// Seat availability, as a full snapshot or as the changes since a sequence.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Seats {
    /// The last event included. Pass it as `since` in the next call.
    pub sequence: u64,
    /// How many seats are in each state.
    pub counts: Counts,
    /// Seat states, keyed by seat id.
    pub states: BTreeMap<String, SeatState>,
    /// General-admission areas.
    #[serde(default)]
    pub areas: Value,
}

/// How many seats are in each state.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Counts {
    /// The number of available seats.
    pub available: u64,
    /// The number of held seats.
    pub held: u64,
    /// The number of sold seats.
    pub sold: u64,
    /// The number of blocked seats.
    pub blocked: u64,
}

/// A seat snapshot or delta with all fields of the API response.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SeatsDetails {
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// Identifies the event history that `sequence` refers to.
    pub history: String,
    /// The last event included.
    pub sequence: u64,
    /// If set, only changes after this event are listed. `None` for a full snapshot.
    pub since: Option<u64>,
    /// How many seats are in each state.
    pub counts: Counts,
    /// Seat states, keyed by seat id.
    pub states: BTreeMap<String, SeatState>,
    /// Availability, keyed by area name.
    pub areas: BTreeMap<String, AreaCounts>,
}

impl SeatsDetails {
    /// The `since` cursor for the next call.
    pub fn next_since(&self) -> String {
        format!("{}-{}", self.history, self.sequence)
    }
}

/// How many places of an area are in each state.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct AreaCounts {
    /// The total number of places.
    pub capacity: u32,
    /// The number of available places.
    pub available: u32,
    /// The number of held places.
    pub held: u32,
    /// The number of sold places.
    pub sold: u32,
}

/// A message of the live seat feed: a snapshot, or the changes since the last message.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SeatUpdate {
    /// With `sequence`, the position from which to resume: `{history}-{sequence}`.
    pub history: String,
    /// The number of the last event included.
    pub sequence: u64,
    /// The event after which the changes begin. `None` for a snapshot.
    pub since: Option<u64>,
    /// The version of the seat map that the seat indices refer to.
    pub seat_map_version: u32,
    /// How many seats are in each state.
    pub counts: Counts,
    /// In a snapshot: base64 with two bits per seat, lowest bits first.
    pub states: Option<String>,
    /// In a delta: the indices of the changed seats, by their new state.
    pub changes: Option<BTreeMap<String, Vec<u32>>>,
    /// The standing areas by name. A delta lists only those that changed.
    pub areas: BTreeMap<String, AreaCounts>,
}
