//! Runs, presales and festivals: settings across dates, sale phases and entry days.

use crate::views::{Moment, Money};
use serde::Serialize;
use std::collections::BTreeMap;

/// The pages for a performance's phases, entry days and other dates.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct RunPage {
    /// The price bands with their current prices.
    pub bands: Vec<(String, Money)>,
    /// How many phases or days are saved.
    pub saved: usize,
    /// How many the form has fields for.
    pub rows: usize,
    /// The names and labels of the identity providers.
    pub providers: Vec<(String, String)>,
    /// The event's other dates, and whether each is ticked.
    pub dates: Vec<(String, Moment, bool)>,
    /// The settings in which those differ.
    pub settings: Vec<SettingPreview>,
    /// Which dates the preview covers, and what has become of the last change of all dates.
    pub scope: Option<crate::views::SerialisedView>,
}

/// A setting that can be applied to other dates.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SettingPreview {
    /// The kind, and after a colon the name of the band, type, code, hold or area.
    pub name: String,
    /// The version that is shown.
    pub version: String,
    /// Whether it is ticked.
    pub is_chosen: bool,
    /// Each change, with the dates that would get it.
    pub changes: Vec<(SettingChange, Vec<Moment>)>,
}

/// What would happen to a setting.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SettingChange {
    /// The labelled parts of the current and of the new value.
    pub parts: [Vec<(&'static str, SettingPart)>; 2],
    /// A warning, or the reason why nothing happens.
    pub conflict: Option<&'static str>,
    /// False if the conflict prevents it.
    pub is_possible: bool,
}

/// One part of a setting's value.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", content = "value", rename_all = "snake_case")]
pub enum SettingPart {
    /// A user's text.
    Text(String),
    /// A count.
    Number(u32),
    /// An amount.
    Money(Money),
    /// An instant.
    Time(Moment),
    /// A duration in seconds.
    Span(u64),
    /// The key of a translated text.
    Word(&'static str),
}

/// What buyers learn of a performance's schedule.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SaleSchedule {
    /// The end, if the organiser has given one.
    pub ends_at: Option<Moment>,
    /// The name of the current phase, which may be empty.
    pub phase: String,
    /// The name and start of the next phase.
    pub next: Option<(String, Moment)>,
    /// In a tour, the round after that.
    pub after_next: Option<(String, Moment)>,
    /// The name, lowest price and end of the cheapest open tier.
    pub tier: Option<(String, Money, Option<Moment>)>,
    /// The names of the cheaper tiers that have sold out.
    pub sold_out_tiers: Vec<String>,
    /// What that tier's price band costs after it.
    pub later_price: Option<Money>,
    /// Whether the current round of the tour needs an access code.
    pub needs_code: bool,
    /// Whether that round is a ballot.
    pub is_ballot: bool,
    /// The time of its draw, while that is ahead.
    pub entries_close_at: Option<Moment>,
    /// The entry windows, with the names of their price bands.
    pub windows: Vec<(Moment, Moment, Vec<String>)>,
    /// The price bands whose last entry day has ended.
    pub ended: Vec<String>,
    /// The cheapest open tier of each price band that has one.
    pub band_tiers: BTreeMap<String, (String, Money)>,
}

/// What other pages show of runs, presales and festivals.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct RunDetails {
    /// By showtime.
    pub schedules: BTreeMap<String, SaleSchedule>,
    /// By the showtime of an event's row: its number of dates, how many of them the totals cover, and its furthest date.
    pub totals: BTreeMap<String, (usize, usize, Moment)>,
    /// The ticket types that cost more than the full price.
    pub dearer_types: Vec<String>,
    /// For each ticket type: the tickets that use its quota, the quota, and its end.
    pub type_limits: Vec<(u32, Option<u32>, Option<Moment>)>,
    /// The end of each date of a draft, if it has a running time.
    pub planned_ends: Vec<Moment>,
    /// The times that a change would move, or that do not fit.
    pub timetable: Option<crate::views::SerialisedView>,
    /// For each of `PageDetails::jobs`, how many of its dates are finished.
    pub job_progress: Option<crate::views::SerialisedView>,
    /// The ends of the showtimes that last several days, whose start may not be a ticket's day.
    pub last_days: BTreeMap<String, Moment>,
}
