//! Runs, presales and festivals: settings for several dates, sale phases, entry windows and corrections of a venue.

use super::check_in::{OfflineKeyBody, OfflineShowtimeBody};
use super::pass_terms::OfflineNamesBody;
use super::teams::{EntryBody, EntryInput};
use crate::money::{MoneyBody, MoneyInput, Prices};
use crate::serde_helpers::each_once;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;
use vestibule_engine::{
    AreaId, Currency, EntryWindow, LineId, Money, PricingDetails, SalePhase, SeatMap, ShowtimeId, ShowtimeOptions,
    Timestamp,
};

/// A rule by which a draft's dates repeat.
#[derive(Deserialize, ToSchema)]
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
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct WeeklyTimeInput {
    /// The local time of one of the draft's dates, such as `19:30`.
    pub time: String,
    /// From 1 for Monday to 7 for Sunday.
    #[schema(min_items = 1, max_items = 7)]
    pub weekdays: Vec<u8>,
}

/// The settings in which other dates differ.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DifferenceList {
    items: Vec<DifferenceBody>,
    /// Whether settings are still being applied to dates of this event. `GET /jobs` has the progress.
    running: bool,
    /// How many dates did not get all settings of the event's latest change of many dates.
    omitted_count: usize,
    /// Up to 50 of them.
    omitted_showtime_ids: Vec<String>,
}

impl DifferenceList {
    /// Says that settings are still being applied.
    pub fn set_running(&mut self, is_running: bool) {
        self.running = is_running;
    }

    /// Sets the number of omitted dates, and some of them.
    pub fn set_omitted(&mut self, count: usize, examples: impl IntoIterator<Item = ShowtimeId>) {
        self.omitted_count = count;
        self.omitted_showtime_ids = examples.into_iter().map(|id| id.to_string()).collect();
    }
}

impl FromIterator<DifferenceBody> for DifferenceList {
    fn from_iter<I: IntoIterator<Item = DifferenceBody>>(items: I) -> Self {
        Self { items: items.into_iter().collect(), running: false, omitted_count: 0, omitted_showtime_ids: Vec::new() }
    }
}

/// One setting of one other date.
#[derive(Default, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DifferenceBody {
    /// Such as `returns`, `price:Stalls` or `code:FRIENDS`.
    pub setting: String,
    /// The version of the setting across all dates of this page.
    pub version: String,
    pub showtime_id: String,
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
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CopySettingsInput {
    /// The `version` of each `setting`, from the list of differences.
    pub settings: BTreeMap<String, String>,
    /// Dates from that page of differences. It must be empty with `allDates`.
    #[schema(max_items = 999)]
    pub showtime_ids: Vec<String>,
    /// Applies the settings to all other current dates of the event, including those on other pages.
    #[serde(default)]
    pub all_dates: bool,
}

/// The phases of a sale. The current phase has the sale's own settings.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PhasesInput {
    #[serde(default)]
    #[schema(max_length = 60)]
    pub current_name: String,
    #[schema(max_items = 10)]
    pub upcoming: Vec<PhaseInput>,
}

/// A scheduled change of a sale. Absent settings stay as they are.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PhaseInput {
    #[schema(min_length = 1, max_length = 60)]
    pub name: String,
    pub starts_at: Time,
    pub entry: Option<EntryInput>,
    #[serde(default, deserialize_with = "each_once")]
    #[schema(value_type = BTreeMap<String, MoneyInput>)]
    pub prices: Prices<MoneyInput>,
    /// It also becomes the limit per hold, up to 100.
    #[schema(minimum = 1, maximum = 10_000)]
    pub max_seats_per_buyer: Option<u32>,
    #[schema(minimum = 1, maximum = 60_000_000)]
    pub rate_per_minute: Option<u32>,
}

/// The phases of a sale.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PhasesBody {
    current_name: String,
    upcoming: Vec<PhaseBody>,
}

/// A scheduled change of a sale.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct PhaseBody {
    name: String,
    starts_at: Time,
    entry: Option<EntryBody>,
    prices: BTreeMap<String, MoneyBody>,
    max_seats_per_buyer: Option<u32>,
    rate_per_minute: Option<u32>,
}

impl PhasesBody {
    pub fn new(options: &ShowtimeOptions, map: &SeatMap, currency: Currency) -> Self {
        let phase = |it: &SalePhase| PhaseBody {
            name: it.name.clone(),
            starts_at: Time(it.starts_at),
            entry: it.gate.clone().map(Into::into),
            prices: it
                .prices
                .iter()
                .filter_map(|(&id, &amount)| Some((map.category(id)?.name.clone(), Money { amount, currency }.into())))
                .collect(),
            max_seats_per_buyer: it.seats_per_buyer_max,
            rate_per_minute: it.rate_per_minute,
        };
        Self { current_name: options.phase_name.clone(), upcoming: options.phases.iter().map(phase).collect() }
    }
}

/// All entry windows of a showtime.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct EntryWindowsInput {
    #[schema(max_items = 31)]
    pub items: Vec<EntryWindowInput>,
}

/// A period in which tickets of some categories are valid. Windows must not overlap.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct EntryWindowInput {
    pub from: Time,
    pub until: Time,
    #[schema(min_items = 1)]
    pub categories: Vec<String>,
}

/// When a showtime ends, and when its tickets are valid. A category that is in no window is valid at any time.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EntryWindowList {
    /// The start plus the event's `lengthMinutes` or, without those, six hours.
    ends_at: Time,
    items: Vec<EntryWindowBody>,
}

/// A period in which tickets of some categories are valid.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct EntryWindowBody {
    from: Time,
    until: Time,
    categories: Vec<String>,
}

impl EntryWindowList {
    pub fn new(ends_at: Timestamp, windows: &[EntryWindow], map: &SeatMap) -> Self {
        let items = windows.iter().map(|it| EntryWindowBody {
            from: Time(it.from),
            until: Time(it.until),
            categories: it.categories.iter().filter_map(|&id| Some(map.category(id)?.name.clone())).collect(),
        });
        Self { ends_at: Time(ends_at), items: items.collect() }
    }
}

/// Everything that a door needs to decide scans offline.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = OfflineListBody)]
pub struct DoorListBody {
    keys: Vec<OfflineKeyBody>,
    showtimes: Vec<OfflineShowtimeBody>,
    windows: Vec<OfflineWindowBody>,
    /// Present only if the doors check the lead booker's name.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lead_bookers: Vec<OfflineNamesBody>,
}

impl DoorListBody {
    pub fn new(
        keys: Vec<OfflineKeyBody>,
        showtimes: Vec<OfflineShowtimeBody>,
        windows: Vec<OfflineWindowBody>,
    ) -> Self {
        Self { keys, showtimes, windows, lead_bookers: Vec::new() }
    }

    #[must_use]
    pub fn with_lead_bookers(self, lead_bookers: Vec<OfflineNamesBody>) -> Self {
        Self { lead_bookers, ..self }
    }
}

/// An entry window. A spot that is in no window of its showtime is valid at any time.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OfflineWindowBody {
    showtime_id: String,
    from: Time,
    until: Time,
    /// The first and the last spot of each range that is valid in it.
    spots: Vec<Vec<u32>>,
    /// Whether the list already counts its guests as outside. If not, do so for all guests once it has ended.
    ended: bool,
}

impl OfflineWindowBody {
    pub fn list(id: ShowtimeId, details: &PricingDetails, map: &SeatMap) -> Vec<Self> {
        let window = |it: &EntryWindow| {
            let seats = Vec::from_iter(
                (0..).zip(map.seats()).filter(|(_, seat)| it.categories.contains(&seat.category)).map(|it| it.0),
            );
            let seats = seats.chunk_by(|one: &u32, next| one + 1 == *next).map(|run| vec![run[0], run[run.len() - 1]]);
            let areas = (0..).zip(&map.areas).filter(|(_, area)| it.categories.contains(&area.category));
            let areas =
                areas.map(|(area, _)| [0, u16::MAX].map(|index| LineId::standing(AreaId(area), index).0).to_vec());
            Self {
                showtime_id: id.to_string(),
                from: Time(it.from),
                until: Time(it.until),
                spots: seats.chain(areas).collect(),
                ended: Some(it.until) <= details.presence_since,
            }
        };
        details.options.windows.iter().map(window).collect()
    }
}

/// A correction of a plan: `seats` with `remove`, `seats` with `category` or `accessibility`, or `add` with `category`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CorrectionInput {
    /// The ids of existing seats.
    #[serde(default)]
    pub seats: Vec<String>,
    #[serde(default)]
    pub remove: bool,
    pub add: Option<AddedSeatsInput>,
    pub category: Option<String>,
    /// Replaces the seats' marks: `wheelchair`, `companion`, `restrictedView` and `stepFree`.
    pub accessibility: Option<Vec<String>>,
}

/// New seats in an existing section. The row may be new.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AddedSeatsInput {
    pub section: String,
    pub row: String,
    #[schema(min_items = 1, max_items = 100)]
    pub numbers: Vec<String>,
}

/// The time zone that a venue should have had.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TimeZoneInput {
    pub time_zone: String,
}
