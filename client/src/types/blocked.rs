//! Seats and places that are kept from the sale, and the codes that open them.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use time::OffsetDateTime;

/// Seats to keep back.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewBlock {
    /// Their ids.
    pub seats: Vec<String>,
    /// Why they are kept back.
    pub reason: String,
    /// For whom they are kept: those with a code of this channel can hold them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Keeps back what is free, and names the rest. Otherwise a seat that somebody has makes the call fail.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub only_free: bool,
}

impl NewBlock {
    /// Takes what is required, and leaves the rest out.
    pub fn new(seats: Vec<String>, reason: impl Into<String>) -> Self {
        Self { seats, reason: reason.into(), channel: None, only_free: false }
    }
}

/// Seats that are kept back for one reason.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Block {
    /// Why they are kept back.
    pub reason: String,
    /// For whom they are kept.
    pub channel: Option<String>,
    /// Their ids.
    pub seats: Vec<String>,
}

/// The seats that a call kept back or put on sale.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct ChangedSeats {
    /// Their ids.
    pub seats: Vec<String>,
    /// Seats that stay as they are, because somebody has them.
    #[serde(default)]
    pub taken: Vec<String>,
    /// Seats that were kept back for something else, with the reason that they had.
    #[serde(default)]
    pub moved: BTreeMap<String, String>,
}

/// A code that opens the seats of a channel.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ChannelCode {
    /// The code.
    pub code: String,
    /// The channel.
    pub channel: String,
    /// When it expires.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
    /// The page of the showtime, with the code in it.
    pub url: String,
}

/// The places of an area in one showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AreaPlaces {
    /// The name of the area.
    pub area: String,
    /// The sum of the other four.
    pub capacity: u32,
    /// Not on sale.
    pub kept_back: u32,
    /// Free to be held.
    pub available: u32,
    /// In holds.
    pub held: u32,
    /// Sold.
    pub sold: u32,
}

/// A change to an area in one showtime. What is `None` stays as it is.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AreaChange {
    /// The name of the area.
    pub area: String,
    /// All its places: at least those that are held, sold and kept back.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub capacity: Option<u32>,
    /// Places that are not on sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kept_back: Option<u32>,
}

impl AreaChange {
    /// Takes what is required, and leaves the rest out.
    pub fn new(area: impl Into<String>) -> Self {
        Self { area: area.into(), capacity: None, kept_back: None }
    }
}
