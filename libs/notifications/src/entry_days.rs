//! How the later days of a festival follow its start. The timetable, emails and ticket pages all use this rule.

use jiff::SignedDuration;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use vestibule_engine::Timestamp;

/// A start that moves past midnight by less than this is a delay, not a new date.
const DELAY_MAX: SignedDuration = SignedDuration::from_hours(12);

/// The whole days by which the later days move when the start moves between these local times.
pub fn days_moved(before: DateTime, after: DateTime) -> SignedDuration {
    if after.duration_since(before).abs() < DELAY_MAX {
        return SignedDuration::ZERO;
    }
    after.date().duration_since(before.date())
}

/// When a ticket that first admits at `entry` did so before the start moved from `before` to `after`.
pub fn former_entry(entry: Timestamp, before: Timestamp, after: Timestamp, zone: &TimeZone) -> Option<Timestamp> {
    let local =
        |at: Timestamp| Some(zone.to_datetime(jiff::Timestamp::from_millisecond(i64::try_from(at.0).ok()?).ok()?));
    let days = days_moved(local(before)?, local(after)?);
    let former = local(entry)?.checked_sub(days).ok()?;
    if entry <= after || former.date() <= local(before)?.date() {
        return Some(before + (entry.max(after) - after));
    }
    u64::try_from(zone.to_timestamp(former).ok()?.as_millisecond()).ok().map(Timestamp)
}
