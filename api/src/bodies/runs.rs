//! Runs, presales and festivals: settings for several dates, sale phases, entry windows and corrections of a venue.

use super::teams::{EntryBody, EntryInput};
use crate::ids::ShowtimeId;
use crate::money::{MoneyBody, MoneyInput, Prices};
use crate::serde_helpers::{clearable, each_once};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// A rule by which a draft's dates repeat.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RepeatInput {
    /// The days of the week, from 1 for Monday to 7 for Sunday, for all times of day that `times` lacks. It is required
    /// without `times`. If it is omitted, those dates repeat on their own weekday.
    #[serde(default)]
    #[schema(max_items = 7)]
    pub weekdays: Vec<u8>,
    /// The times of day that have their own weekdays.
    #[serde(default)]
    pub times: Vec<WeeklyTimeInput>,
    /// The last day, in the venue's time zone.
    #[schema(format = Date)]
    pub last_day: String,
}

/// The weekdays of one time of day.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct WeeklyTimeInput {
    /// The local time of one of the draft's dates, such as `19:30`.
    pub time: String,
    /// From 1 for Monday to 7 for Sunday.
    #[schema(min_items = 1, max_items = 7)]
    pub weekdays: Vec<u8>,
}

/// The settings in which other dates differ.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DifferenceList {
    pub items: Vec<DifferenceBody>,
    /// Whether settings are still being applied to dates of this event. `GET /jobs` has the progress.
    pub running: bool,
    /// How many dates did not get all settings of the event's latest change of many dates.
    pub omitted_count: usize,
    /// Up to 50 of them.
    pub omitted_showtime_ids: Vec<ShowtimeId>,
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// One setting of one other date.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DifferenceBody {
    /// Such as `returns`, `price:Stalls` or `code:FRIENDS`.
    pub setting: String,
    /// The version of the setting across all dates of this page.
    pub version: String,
    pub showtime_id: ShowtimeId,
    /// The value on that date, for people to read. It is empty if the date lacks the setting.
    pub current: String,
    /// The value that it would get.
    pub new: String,
    /// `dearer` (a type costs more than the full price), `code` (it exists with other terms), `invitations` (the date needs
    /// its own codes), `taken` (seats are not free), `band`, `type`, `currency`, `uses`, `sold`, `full`, `late` or `replaced`.
    pub conflict: Option<String>,
    /// False if the conflict prevents the change.
    pub possible: bool,
}

/// The settings to apply, and the dates that get them.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CopySettingsInput {
    /// The `version` of each `setting`, from the list of differences.
    pub settings: BTreeMap<String, String>,
    /// Dates from that page of differences. It must be empty with `allDates`.
    #[schema(max_items = 999)]
    pub showtime_ids: Vec<ShowtimeId>,
    /// Applies the settings to all other current dates of the event, including those on other pages.
    #[serde(default)]
    pub all_dates: bool,
}

/// The phases of a sale. The current phase has the sale's own settings.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PhasesInput {
    #[serde(default)]
    #[schema(max_length = 60)]
    pub current_name: String,
    #[schema(max_items = 10)]
    pub upcoming: Vec<PhaseInput>,
}

/// A scheduled change of a sale. Absent settings stay as they are.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PhaseInput {
    #[schema(min_length = 1, max_length = 60)]
    pub name: String,
    pub starts_at: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entry: Option<EntryInput>,
    #[serde(default, deserialize_with = "each_once")]
    #[schema(value_type = BTreeMap<String, MoneyInput>)]
    pub prices: Prices<MoneyInput>,
    /// It also becomes the limit per hold, up to 100.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 10_000)]
    pub max_seats_per_buyer: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 60_000_000)]
    pub rate_per_minute: Option<u32>,
}

/// The phases of a sale.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PhasesBody {
    pub current_name: String,
    pub upcoming: Vec<PhaseBody>,
}

/// A scheduled change of a sale.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PhaseBody {
    pub name: String,
    pub starts_at: Time,
    pub entry: Option<EntryBody>,
    pub prices: BTreeMap<String, MoneyBody>,
    pub max_seats_per_buyer: Option<u32>,
    pub rate_per_minute: Option<u32>,
}

/// All entry windows of a showtime.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct EntryWindowsInput {
    #[schema(max_items = 31)]
    pub items: Vec<EntryWindowInput>,
}

/// A period in which tickets of some categories are valid. Windows must not overlap.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct EntryWindowInput {
    pub from: Time,
    pub until: Time,
    #[schema(min_items = 1)]
    pub categories: Vec<String>,
}

/// When a showtime ends, and when its tickets are valid. A category that is in no window is valid at any time.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EntryWindowList {
    /// The start plus the event's `lengthMinutes` or, without those, six hours.
    pub ends_at: Time,
    pub items: Vec<EntryWindowBody>,
}

/// A period in which tickets of some categories are valid.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EntryWindowBody {
    pub from: Time,
    pub until: Time,
    pub categories: Vec<String>,
}

/// An entry window. A spot that is in no window of its showtime is valid at any time.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OfflineWindowBody {
    pub showtime_id: ShowtimeId,
    pub from: Time,
    pub until: Time,
    /// The first and the last spot of each range that is valid in it.
    pub spots: Vec<Vec<u32>>,
    /// Whether the list already counts its guests as outside. If not, do so for all guests once it has ended.
    pub ended: bool,
}

/// A correction of a plan: `seats` with `remove`, `seats` with `category` or `accessibility`, or `add` with `category`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CorrectionInput {
    /// The ids of existing seats.
    #[serde(default)]
    pub seats: Vec<String>,
    #[serde(default)]
    pub remove: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub add: Option<AddedSeatsInput>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Replaces the seats' marks: `wheelchair`, `companion`, `restrictedView` and `stepFree`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accessibility: Option<Vec<String>>,
}

/// New seats in an existing section. The row may be new.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AddedSeatsInput {
    pub section: String,
    pub row: String,
    #[schema(min_items = 1, max_items = 100)]
    pub numbers: Vec<String>,
}

/// The time zone that a venue should have had.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TimeZoneInput {
    pub time_zone: String,
}
