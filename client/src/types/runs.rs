//! Settings across dates, sale phases, entry windows and plan corrections.

use super::{EntryRules, EntryRulesChange, Money};
use crate::ShowtimeId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use time::OffsetDateTime;

/// The differences on some of an event's dates, and what has become of its latest change of many dates.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Differences {
    /// The settings that differ.
    pub items: Vec<SettingDifference>,
    /// The cursor of the next dates, if there are more.
    pub next_cursor: Option<String>,
    /// Whether settings are still being applied.
    pub running: bool,
    /// How many dates did not get all settings.
    pub omitted_count: u64,
    /// Up to 50 of them.
    pub omitted_showtime_ids: Vec<ShowtimeId>,
}

/// A setting in which another date differs.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SettingDifference {
    /// Such as `returns` or `price:Stalls`.
    pub setting: String,
    /// The version of the setting across all dates.
    pub version: String,
    /// The other date.
    pub showtime_id: ShowtimeId,
    /// Its value, for people to read.
    pub current: String,
    /// The value that it would get.
    pub new: String,
    /// A warning, or why it cannot be applied.
    pub conflict: Option<String>,
    /// False if the conflict prevents the change.
    pub possible: bool,
}

/// A scheduled change of a sale. Settings that are `None` stay as they are.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewPhase {
    /// The name that buyers see.
    pub name: String,
    /// When it begins.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// Who may buy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entry: Option<EntryRulesChange>,
    /// The full prices that change, by category.
    pub prices: BTreeMap<String, Money>,
    /// The limit per buyer and per hold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_seats_per_buyer: Option<u32>,
    /// The admission rate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rate_per_minute: Option<u32>,
}

impl NewPhase {
    /// A phase that changes nothing yet.
    pub fn new(name: impl Into<String>, starts_at: OffsetDateTime) -> Self {
        Self {
            name: name.into(),
            starts_at,
            entry: None,
            prices: BTreeMap::new(),
            max_seats_per_buyer: None,
            rate_per_minute: None,
        }
    }
}

/// An upcoming phase of a sale.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SalePhase {
    /// The name that buyers see.
    pub name: String,
    /// When it begins.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// Who may buy.
    pub entry: Option<EntryRules>,
    /// The full prices that change, by category.
    pub prices: BTreeMap<String, Money>,
    /// The limit per buyer and per hold.
    pub max_seats_per_buyer: Option<u32>,
    /// The admission rate.
    pub rate_per_minute: Option<u32>,
}

/// The phases of a sale.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SalePhases {
    /// The name of the current phase, which may be empty.
    pub current_name: String,
    /// The others, earliest first.
    pub upcoming: Vec<SalePhase>,
}

/// A period in which tickets of some categories are valid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct EntryWindow {
    /// The first instant.
    #[serde(with = "time::serde::rfc3339")]
    pub from: OffsetDateTime,
    /// The end, which is excluded.
    #[serde(with = "time::serde::rfc3339")]
    pub until: OffsetDateTime,
    /// The names of the categories.
    pub categories: Vec<String>,
}

impl EntryWindow {
    /// Creates a window.
    pub fn new(from: OffsetDateTime, until: OffsetDateTime, categories: Vec<String>) -> Self {
        Self { from, until, categories }
    }
}

/// When a showtime ends, and when its tickets are valid.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct EntryWindows {
    /// The end.
    #[serde(with = "time::serde::rfc3339")]
    pub ends_at: OffsetDateTime,
    /// The windows. A category that is in none is valid at any time.
    pub items: Vec<EntryWindow>,
}

/// An entry window in a door's offline list.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OfflineWindow {
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// The first instant.
    #[serde(with = "time::serde::rfc3339")]
    pub from: OffsetDateTime,
    /// The end, which is excluded.
    #[serde(with = "time::serde::rfc3339")]
    pub until: OffsetDateTime,
    /// The first and last spot of each range that is valid in it.
    pub spots: Vec<Vec<u32>>,
    /// Whether the list already counts its guests as outside.
    pub ended: bool,
}

/// Either `seats` with `remove`, `seats` with `category` or `accessibility`, or `add` with `category`.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PlanCorrection {
    /// The ids of existing seats.
    pub seats: Vec<String>,
    /// Whether to remove them.
    pub remove: bool,
    /// New seats.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub add: Option<AddedSeats>,
    /// The category that the seats get.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Replaces their marks: `wheelchair`, `companion`, `restrictedView` and `stepFree`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub accessibility: Option<Vec<String>>,
}

/// New seats in an existing section.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AddedSeats {
    /// The section.
    pub section: String,
    /// The row, which may be new.
    pub row: String,
    /// Up to 100 seat numbers.
    pub numbers: Vec<String>,
}
