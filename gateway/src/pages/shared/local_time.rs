//! Times in form fields: local time of the venue, without a zone.

use crate::common::running_time::RunningTime;
use crate::common::time_zones;
use jiff::civil::DateTime;
use jiff::tz::{AmbiguousOffset, TimeZone, TimeZoneDatabase};
use std::sync::LazyLock;
use vestibule_engine::Timestamp;
use vestibule_web::views::PlannerFieldError;

/// Only zones with these prefixes are offered. Others are old names, or do not belong to a place.
const REGIONS: [&str; 8] =
    ["Africa/", "America/", "Asia/", "Atlantic/", "Australia/", "Europe/", "Indian/", "Pacific/"];

/// All zones that are offered, by name.
pub(crate) static ZONES: LazyLock<Vec<String>> = LazyLock::new(|| {
    let bundled = TimeZoneDatabase::bundled();
    let names = bundled.available().map(|name| name.as_str().to_owned());
    let mut names: Vec<String> = names.filter(|name| REGIONS.iter().any(|region| name.starts_with(region))).collect();
    names.sort();
    names
});

/// The time zone of a venue; UTC if none is set.
#[derive(Clone)]
pub(crate) struct VenueTimeZone(TimeZone);

impl VenueTimeZone {
    pub(crate) fn of(zone: Option<&str>) -> Self {
        Self(time_zones::named(zone))
    }

    fn local(&self, at: Timestamp) -> Option<DateTime> {
        time_zones::local(at, &self.0)
    }

    /// Formats a local time as `2027-03-13T19:30`.
    pub(crate) fn format(&self, at: Timestamp) -> String {
        self.local(at).map(|at| at.strftime("%Y-%m-%dT%H:%M").to_string()).unwrap_or_default()
    }

    pub(crate) fn zone(&self) -> TimeZone {
        self.0.clone()
    }

    /// The running time up to a local end. `None` unless that is a valid end for this start.
    pub(crate) fn running_time(&self, start: Timestamp, end: &str) -> Option<RunningTime> {
        RunningTime::between(start, self.parse_earlier(end)?, &self.0)
    }

    /// Parses a local time. When daylight saving time ends, some times occur twice, and `which` selects the `first` or
    /// the `second`. Without `which`, an ambiguous time resolves to a matching `saved` time.
    pub(crate) fn parse(&self, text: &str, which: &str, saved: &[Timestamp]) -> Result<Timestamp, PlannerFieldError> {
        let local: DateTime = text.parse().map_err(|_| PlannerFieldError::Time)?;
        let found = self.0.to_ambiguous_timestamp(local);
        if matches!(found.offset(), AmbiguousOffset::Gap { .. }) {
            return Err(PlannerFieldError::Skipped);
        }
        let is_twice = matches!(found.offset(), AmbiguousOffset::Fold { .. });
        let at = match which {
            "first" => found.earlier(),
            "second" => found.later(),
            _ if is_twice => {
                return saved.iter().copied().find(|at| self.format(*at) == text).ok_or(PlannerFieldError::Twice);
            }
            _ => found.compatible(),
        };
        at.ok().and_then(to_timestamp).ok_or(PlannerFieldError::Time)
    }

    /// Parses a local time. Of two equal ones on the night that the clocks go back, it takes the earlier.
    pub(crate) fn parse_earlier(&self, text: &str) -> Option<Timestamp> {
        self.parse(text, "first", &[]).ok()
    }

    /// The instant at which this zone has the same wall-clock time as `other` has at `at`.
    pub(crate) fn same_wall_time(&self, other: &Self, at: Timestamp) -> Timestamp {
        time_zones::same_local_time(at, &other.0, &self.0).unwrap_or(at)
    }
}

fn to_timestamp(at: jiff::Timestamp) -> Option<Timestamp> {
    u64::try_from(at.as_millisecond()).ok().map(Timestamp)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_use_venue_time_zone() {
        let vienna = VenueTimeZone::of(Some("Europe/Vienna"));
        let utc = VenueTimeZone::of(None);
        let read = |text| vienna.parse(text, "", &[]);
        let at = read("2027-07-13T19:30").unwrap();
        assert_eq!((vienna.format(at), utc.format(at)), ("2027-07-13T19:30".to_owned(), "2027-07-13T17:30".to_owned()));
        assert_eq!(utc.format(utc.same_wall_time(&vienna, at)), "2027-07-13T19:30");
        for text in ["", "soon", "2027-02-30T10:00", "1960-01-01T10:00"] {
            assert_eq!(read(text), Err(PlannerFieldError::Time), "{text}");
        }
        assert_eq!(read("2027-03-28T02:30"), Err(PlannerFieldError::Skipped));
        // The clocks go back from three to two.
        let twice = "2027-10-31T02:30";
        let [first, second] = ["first", "second"].map(|which| vienna.parse(twice, which, &[]).unwrap());
        assert_eq!((second - first, read(twice)), (vestibule_engine::Millis(3_600_000), Err(PlannerFieldError::Twice)));
        assert_eq!(vienna.parse(twice, "", &[at, second]), Ok(second), "an ambiguous time keeps the saved instant");
        assert!(ZONES.len() > 300 && ZONES.iter().any(|zone| zone == "Europe/Dublin"));
    }
}
