//! Seat availability for a showtime.

use crate::ids::ShowtimeId;
use crate::words::{Hex, SeatState};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// Seat availability by seat label. This type is only the schema: the body is serialised by hand, because it is large
/// and changes often.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SeatsBody {
    pub showtime_id: ShowtimeId,
    /// Identifies the event history that `sequence` refers to.
    #[schema(value_type = Hex)]
    pub history: String,
    /// The sequence number of the last event included.
    pub sequence: u64,
    /// If set, the body contains only changes after this event. `null` for a full snapshot.
    pub since: Option<u64>,
    pub counts: SeatCounts,
    /// Seat states, keyed by seat label. If `since` is set, only changed seats are listed.
    pub states: BTreeMap<String, SeatState>,
    /// Availability, keyed by area name. If `since` is set, only changed areas are listed.
    pub areas: BTreeMap<String, AreaStates>,
}

/// Seat availability by numeric seat id, as a full snapshot or a delta.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CompactSeats {
    pub showtime_id: ShowtimeId,
    /// The seat map version that the seat ids refer to.
    pub seat_map_version: u32,
    /// Identifies the event history that `sequence` refers to.
    #[schema(value_type = Hex)]
    pub history: String,
    /// The sequence number of the last event included.
    pub sequence: u64,
    /// If set, the body contains only changes after this event. `null` for a full snapshot.
    pub since: Option<u64>,
    pub counts: SeatCounts,
    /// The states of all seats, two bits per seat, in base64.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub states: Option<String>,
    /// In a delta: the ids of the changed seats, by their new state.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub changes: Option<BTreeMap<String, Vec<u32>>>,
    /// In the live stream's deltas: the `termsVersion` of the queue's status. When it changes, read the prices from there.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub terms_version: Option<String>,
    /// Availability, keyed by area name. If `since` is set, only changed areas are listed.
    pub areas: BTreeMap<String, AreaStates>,
}

/// How many seats are in each state.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SeatCounts {
    pub available: u32,
    pub held: u32,
    pub sold: u32,
    pub blocked: u32,
}

/// How many places of an area are in each state.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[schema(as = AreaCounts)]
pub struct AreaStates {
    pub capacity: u32,
    pub available: u32,
    pub held: u32,
    pub sold: u32,
}
