//! The contents of a draft, and the checks it must pass before publishing.

use super::copied_times::CopiedTimes;
use super::defaults::{apply_choices, suggest_pace};
use super::expected_demand::ExpectedDemand;
use super::sale_settings::SaleChange;
use super::timetable::{Move, Timetable};
use crate::cache::Layout;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::running_time::RunningTime;
use crate::common::time_zones;
use crate::services::pricing::ticket_type_spec::TicketTypeSpec;
use jiff::civil::{Date, Time, Weekday};
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::bodies::preview::ListLines;
use vestibule_api::convert::time::time_text;
use vestibule_engine::{Currency, EventDetails, Money, Sale, ShowtimeId, TicketType, Timestamp, VenueDetails, VenueId};

/// The maximum number of dates in one draft.
pub(super) const DATES_MAX: usize = 100;

/// The contents of a draft, stored as JSON. Every new field needs a default, and no field may be renamed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Outline {
    /// The details of the event, if the draft creates it.
    pub(crate) event: EventDetails,
    pub(crate) venue: Option<VenueId>,
    /// The IANA time zone in which times were entered. Used until the venue has a time zone.
    pub(crate) zone: Option<String>,
    /// The start times. Each becomes a separate showtime.
    pub(crate) dates: Vec<Timestamp>,
    pub(crate) currency: Option<Currency>,
    /// By category. Categories without a price yet are missing.
    pub(crate) prices: BTreeMap<String, Money>,
    pub(crate) ticket_types: Vec<TicketTypeSpec>,
    /// The times apply to the first showtime. The other sales close at the same offset from their own start.
    pub(crate) sale: Sale,
    /// Whether the organiser has turned the limit per email address off.
    pub(crate) ignores_addresses: bool,
    pub(crate) accessible: Option<AccessibleHours>,
    /// Warnings from importing the venue's file, each as location and message.
    pub(crate) notes: Vec<[String; 2]>,
    /// What became of each line of the venue's seat list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) list_lines: Option<ListLines>,
    /// Whether an organiser has set the admission rate. Until then it is derived from the venue's size.
    pub(crate) has_pace: bool,
    /// The showtime that this draft was copied from. Its blocked seats are copied on publishing if both have the same
    /// layout.
    pub(crate) original: Option<ShowtimeId>,
    pub(crate) crowd: ExpectedDemand,
    /// The running time of a new event.
    pub(crate) length_minutes: Option<u32>,
    /// See [`RunningTime::local_minutes`].
    pub(crate) local_length_minutes: Option<u32>,
    /// The start and the closing of the copied sale, until the copy has a date.
    pub(crate) copied_closing: Option<(Timestamp, Timestamp)>,
    /// The times of the copied sale, which follow this draft's date and opening.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) copied: Option<CopiedTimes>,
}

/// See [`SaleChange::accessible_opens_hours`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AccessibleHours {
    pub(crate) hours: Option<u32>,
}

/// The weekdays on which a draft's dates repeat.
#[derive(Debug, Clone)]
pub(crate) struct WeeklyRule {
    /// By local time of day.
    pub(crate) by_time: BTreeMap<Time, Vec<Weekday>>,
    /// For dates at other times. With `None`, each of them repeats on its own weekday.
    pub(crate) otherwise: Option<Vec<Weekday>>,
    pub(crate) last_day: Date,
}

/// A reason why a draft cannot be published yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum PublishBlocker {
    /// The event has no title.
    MissingTitle,
    /// There is no date.
    MissingDate,
    /// A date has passed.
    DateInPast(Timestamp),
    /// No venue is chosen.
    MissingVenue,
    /// A category of the venue has no price.
    MissingPrice(String),
    /// The queue would open after the sale for one of the dates has closed.
    OpensLate,
    /// The sale has ended already.
    SaleEnded,
}

impl PublishBlocker {
    /// The API name of the affected field.
    pub(crate) fn field(&self) -> String {
        match self {
            Self::MissingTitle => "event.title".to_owned(),
            Self::MissingDate | Self::DateInPast(_) => "startsAt".to_owned(),
            Self::MissingVenue => "venueId".to_owned(),
            Self::MissingPrice(category) => format!("prices.{category}"),
            Self::OpensLate => "sale.opensAt".to_owned(),
            Self::SaleEnded => "sale.closesAt".to_owned(),
        }
    }

    pub(crate) fn detail(&self) -> String {
        match self {
            Self::MissingTitle => "the event needs a title".to_owned(),
            Self::MissingDate => "at least one date is required".to_owned(),
            Self::DateInPast(at) => format!("{} has passed", time_text(*at)),
            Self::MissingVenue => "a venue is required".to_owned(),
            Self::MissingPrice(_) => "every category needs a price".to_owned(),
            Self::OpensLate => "must be before the sale closes".to_owned(),
            Self::SaleEnded => "must be in the future".to_owned(),
        }
    }

    pub(super) fn to_error(&self) -> ServiceError {
        match self {
            Self::MissingPrice(category) => ServiceError::PriceMissing { category: category.clone() },
            _ => ServiceError::DraftIncomplete { field: self.field(), reason: self.detail() },
        }
    }
}

impl Outline {
    /// The chosen venue's time zone, falling back to the draft's.
    pub(crate) fn effective_time_zone<'a>(&'a self, venues: &'a [VenueDetails]) -> Option<&'a str> {
        let venue = venues.iter().find(|venue| Some(venue.venue) == self.venue);
        venue.and_then(|venue| venue.time_zone.as_deref()).or(self.zone.as_deref())
    }

    /// The settings of the sale of one date.
    pub(super) fn sale_for_date(&self, date: Timestamp) -> Sale {
        let closes_at = self.closing_in(date, &time_zones::named(self.zone.as_deref())).unwrap_or(date);
        Sale { closes_at: Some(closes_at), ..self.sale.clone() }
    }

    /// When the sale of a date closes, if the organiser has set that for the first date.
    pub(crate) fn closing_in(&self, date: Timestamp, zone: &TimeZone) -> Option<Timestamp> {
        let mut first = Timetable::new(self.dates.first().copied().unwrap_or(date), zone.clone());
        first.closes_at = self.sale.closes_at;
        first.moved(Move::Start(date, zone)).closes_at
    }

    pub(crate) fn running_time(&self) -> Option<RunningTime> {
        Some(RunningTime { minutes: self.length_minutes?, local_minutes: self.local_length_minutes })
    }

    pub(crate) fn set_running_time(&mut self, running_time: Option<RunningTime>) {
        self.length_minutes = running_time.map(|it| it.minutes);
        self.local_length_minutes = running_time.and_then(|it| it.local_minutes);
    }

    /// Repeats each date at its local time until the rule's last day.
    pub(crate) fn repeat(&mut self, rule: &WeeklyRule, zone: Option<&str>) -> Result<(), ServiceError> {
        let last_day = rule.last_day;
        let zone = time_zones::named(zone);
        let mut all = BTreeSet::from_iter(self.dates.iter().copied());
        if all.first().is_none_or(|&first| time_zones::day(first, &zone) > last_day) {
            return Err(out_of_bounds("lastDay", "the draft needs a date on or before this day"));
        }
        let starts: Vec<_> = self.dates.iter().filter_map(|&at| time_zones::local(at, &zone)).collect();
        if let Some(time) = rule.by_time.keys().find(|&&time| starts.iter().all(|it| it.time() != time)) {
            return Err(out_of_bounds("times", format!("the draft has no date at {time}")));
        }
        for first in starts {
            let own = [first.weekday()];
            let weekdays = rule.by_time.get(&first.time()).or(rule.otherwise.as_ref()).map_or(&own[..], Vec::as_slice);
            let days = std::iter::successors(first.tomorrow().ok(), |it| it.tomorrow().ok())
                .take_while(|it| it.date() <= last_day);
            let chosen = days.filter(|it| weekdays.contains(&it.weekday()));
            all.extend(chosen.take(DATES_MAX).filter_map(|it| time_zones::instant(it, &zone)));
        }
        if all.len() > DATES_MAX {
            return Err(out_of_bounds("lastDay", format!("the rule gives more than {DATES_MAX} dates")));
        }
        // The end of the sale is relative to the first date.
        if let (Some(&first), Some(_)) = (all.first(), self.sale.closes_at) {
            self.sale = self.sale_for_date(first);
        }
        self.dates = all.into_iter().collect();
        Ok(())
    }

    /// Once a copy has a date, its sale ends as long before or after the start as the original's.
    pub(crate) fn restore_copied_closing(&mut self) {
        if let Some(&first) = self.dates.first()
            && let Some((start, end)) = self.copied_closing.take()
        {
            let zone = time_zones::named(self.zone.as_deref());
            self.sale.closes_at = self.sale.closes_at.or(time_zones::shift(end, (start, &zone), (first, &zone)));
        }
    }

    /// The currency of the prices, if there are any.
    pub(crate) fn price_currency(&self) -> Option<Currency> {
        self.prices.values().next().map(|price| price.currency).or(self.currency)
    }

    /// Validates the ticket types for the draft's venue and currency.
    pub(crate) fn resolve_ticket_types(&self, layout: Option<&Layout>) -> Result<Vec<TicketType>, ServiceError> {
        match layout.zip(self.price_currency()) {
            Some((layout, currency)) => TicketTypeSpec::resolve_all(&self.ticket_types, &layout.map, currency),
            None if self.ticket_types.is_empty() => Ok(Vec::new()),
            None => Err(out_of_bounds("items", "set the draft's venue and prices before its ticket types")),
        }
    }

    /// Applies a partial update to the sale settings.
    pub(crate) fn change_sale(&mut self, change: SaleChange) -> Result<(), ServiceError> {
        if let Some(is_limited) = change.limit_by_address {
            self.ignores_addresses = !is_limited;
        }
        if let Some(hours) = change.accessible_opens_hours {
            self.accessible = Some(AccessibleHours { hours });
        }
        let sale = apply_choices(&change.patch(&self.sale)?, &self.sale);
        sale.validate()?;
        self.sale = sale;
        Ok(())
    }

    /// Everything that prevents publishing, in the order of the planner's steps.
    pub(crate) fn publish_blockers(
        &self,
        is_new_event: bool,
        layout: Option<&Layout>,
        now: Timestamp,
    ) -> Vec<PublishBlocker> {
        let mut blockers = Vec::new();
        blockers.extend((is_new_event && self.event.title.trim().is_empty()).then_some(PublishBlocker::MissingTitle));
        blockers.extend(self.dates.is_empty().then_some(PublishBlocker::MissingDate));
        blockers.extend(self.dates.iter().filter(|date| **date <= now).map(|date| PublishBlocker::DateInPast(*date)));
        match layout {
            None => blockers.push(PublishBlocker::MissingVenue),
            Some(layout) => {
                let names = layout.map.categories.iter().map(|category| &category.name);
                blockers.extend(
                    names.filter(|name| !self.prices.contains_key(*name)).cloned().map(PublishBlocker::MissingPrice),
                );
            }
        }
        let sales: Vec<Sale> = self.dates.iter().map(|&date| self.sale_for_date(date)).collect();
        let opens_late = |sale: &Sale| sale.opens_at.max(sale.prequeue_at).is_some_and(|at| Some(at) >= sale.closes_at);
        blockers.extend(sales.iter().any(opens_late).then_some(PublishBlocker::OpensLate));
        // Do not also report a closed sale when the date itself is in the past.
        let is_over = |(sale, date): (&Sale, &Timestamp)| *date > now && sale.closes_at <= Some(now);
        blockers.extend(sales.iter().zip(&self.dates).any(is_over).then_some(PublishBlocker::SaleEnded));
        blockers
    }

    /// Sets the venue, and drops prices for categories that it does not have.
    pub(crate) fn set_venue(&mut self, venue: VenueId, layout: &Layout) {
        self.venue = Some(venue);
        for prices in self.ticket_types.iter_mut().map(|it| &mut it.prices).chain([&mut self.prices]) {
            prices.retain(|name, _| layout.map.categories.iter().any(|category| category.name == *name));
        }
        if !self.has_pace {
            suggest_pace(&mut self.sale.admission, &layout.map);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::services::suggested_sale;

    const HOUR: u64 = 3_600_000;

    #[test]
    fn closing_time_shifts_with_each_date() {
        let first = Timestamp(100 * HOUR);
        let second = Timestamp(124 * HOUR);
        let outline = |closes_at: Option<u64>| Outline {
            dates: vec![first, second],
            sale: Sale { closes_at: closes_at.map(Timestamp), ..Sale::default() },
            ..Outline::default()
        };
        for (closes_at, wanted) in [(None, 124), (Some(98 * HOUR), 122), (Some(101 * HOUR), 125)] {
            assert_eq!(outline(closes_at).sale_for_date(second).closes_at, Some(Timestamp(wanted * HOUR)));
        }
    }

    #[test]
    fn closing_time_keeps_local_time_across_dst() {
        let at = |text| vestibule_api::convert::time::parse_time(text).unwrap();
        let sale = Sale { closes_at: Some(at("2027-03-20T12:00:00+01:00")), ..Sale::default() };
        let dates = vec![at("2027-03-21T19:30:00+01:00")];
        let zone = Some("Europe/Vienna".to_owned());
        let second = Outline { dates, zone, sale, ..Outline::default() }.sale_for_date(at("2027-03-28T19:30:00+02:00"));
        assert_eq!(second.closes_at, Some(at("2027-03-27T12:00:00+01:00")));
    }

    #[test]
    fn outline_from_older_version_deserialises() {
        assert_eq!(serde_json::from_str::<Outline>("{}").unwrap(), Outline::default());
        let outline =
            Outline { accessible: Some(AccessibleHours { hours: None }), sale: suggested_sale(), ..Outline::default() };
        assert_eq!(serde_json::from_str::<Outline>(&serde_json::to_string(&outline).unwrap()).unwrap(), outline);
    }
}
