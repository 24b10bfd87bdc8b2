//! Time zone conversions for venues.

use jiff::civil::{Date, DateTime};
use jiff::tz::{TimeZone, TimeZoneDatabase};
use vestibule_engine::Timestamp;

/// Looks up a time zone, defaulting to UTC. The database is bundled, because system databases may differ between
/// gateways.
pub fn named(name: Option<&str>) -> TimeZone {
    name.and_then(|name| TimeZoneDatabase::bundled().get(name).ok()).unwrap_or(TimeZone::UTC)
}

/// Converts a timestamp to local time.
pub fn local(at: Timestamp, zone: &TimeZone) -> Option<DateTime> {
    Some(zone.to_datetime(jiff::Timestamp::from_millisecond(i64::try_from(at.0).ok()?).ok()?))
}

/// Converts a timestamp to the local date.
pub fn day(at: Timestamp, zone: &TimeZone) -> Date {
    local(at, zone).map_or(Date::MAX, |at| at.date())
}

/// Converts local time to a timestamp. An ambiguous time uses its first occurrence; a time in a daylight saving gap
/// moves an hour later.
pub fn instant(local: DateTime, zone: &TimeZone) -> Option<Timestamp> {
    u64::try_from(zone.to_ambiguous_timestamp(local).compatible().ok()?.as_millisecond()).ok().map(Timestamp)
}

/// Moves `at` as a start moves from `before` to `after`, each in its zone. Its time of day survives a change of clocks.
pub fn shift(at: Timestamp, before: (Timestamp, &TimeZone), after: (Timestamp, &TimeZone)) -> Option<Timestamp> {
    let offset = local(at, before.1)?.duration_since(local(before.0, before.1)?);
    instant(local(after.0, after.1)?.checked_add(offset).ok()?, after.1)
}

/// The instant at which the zone `to` has the local time that `from` has at `at`.
pub fn same_local_time(at: Timestamp, from: &TimeZone, to: &TimeZone) -> Option<Timestamp> {
    instant(local(at, from)?, to)
}
