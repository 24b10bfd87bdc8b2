//! Which seats of a showtime are free.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// The state of a seat.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum SeatState {
    /// Free to be held.
    Available,
    /// In somebody's hold.
    Held,
    /// Sold.
    Sold,
    /// Taken off sale.
    Blocked,
}

/// The seats of a showtime, or what changed since a sequence.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Seats {
    /// The last event that it reflects: pass it as `since` next time.
    pub sequence: u64,
    /// How many seats are in each state.
    pub counts: Counts,
    /// By seat id.
    pub states: BTreeMap<String, SeatState>,
    /// General-admission areas.
    #[serde(default)]
    pub areas: Value,
}

/// How many seats are in each state.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Counts {
    /// Free to be held.
    pub available: u64,
    /// In holds.
    pub held: u64,
    /// Sold.
    pub sold: u64,
    /// Taken off sale.
    pub blocked: u64,
}
