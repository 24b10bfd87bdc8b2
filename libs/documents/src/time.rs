//! Unix time as a date.

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;

/// Converts to UTC. PDF and iCalendar use four-digit years, so later times are clamped to 9999.
pub(crate) fn utc(millis: u64) -> DateTime {
    let time = i64::try_from(millis / 1000).ok().and_then(|secs| Timestamp::from_second(secs).ok());
    Offset::UTC.to_datetime(time.unwrap_or(Timestamp::MAX))
}
