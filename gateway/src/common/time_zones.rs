//! The clocks and calendars of venues.

use jiff::civil::{Date, DateTime};
use jiff::tz::{TimeZone, TimeZoneDatabase};
use vestibule_engine::Timestamp;

/// The time zone of this name; UTC without one. The zones are built in: those of the machine may differ between gateways.
pub(crate) fn named(name: Option<&str>) -> TimeZone {
    name.and_then(|name| TimeZoneDatabase::bundled().get(name).ok()).unwrap_or(TimeZone::UTC)
}

/// What the clock shows then.
pub(crate) fn local(at: Timestamp, zone: &TimeZone) -> Option<DateTime> {
    Some(zone.to_datetime(jiff::Timestamp::from_millisecond(i64::try_from(at.0).ok()?).ok()?))
}

/// What the calendar shows then.
pub(crate) fn day(at: Timestamp, zone: &TimeZone) -> Date {
    local(at, zone).map_or(Date::MAX, |at| at.date())
}

/// When the clock shows this: the first time if it does twice, and an hour later if it never does.
pub(crate) fn instant(local: DateTime, zone: &TimeZone) -> Option<Timestamp> {
    u64::try_from(zone.to_ambiguous_timestamp(local).compatible().ok()?.as_millisecond()).ok().map(Timestamp)
}
