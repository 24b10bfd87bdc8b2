//! When a performance ends. It is current until then, in the shop, the back office, the counter and the scanner.

use super::time_zones;
use jiff::SignedDuration;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use vestibule_engine::{Millis, Profile, Timestamp};

/// The field of an event's profile that has the running time of its performances.
pub const LENGTH_FIELD: &str = "lengthMinutes";
/// The same on the venue's clock. An event has it if its end was typed, which then stays the same when the clocks change.
pub const LOCAL_LENGTH_FIELD: &str = "localLengthMinutes";
/// The longest running time.
pub const LENGTH_MINUTES_MAX: u32 = 31 * 24 * 60;
/// No change of clocks is larger.
const CLOCK_CHANGE_MINUTES_MAX: u32 = 120;
/// Long enough for an evening whose organiser gave no end.
const LENGTH_DEFAULT: Millis = Millis::from_secs(6 * 60 * 60);
/// A performance that ends less than this after midnight belongs to the day before.
const NIGHT: Millis = Millis::from_secs(8 * 60 * 60);

/// How long an event's performances last.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RunningTime {
    /// The elapsed time.
    pub minutes: u32,
    /// See [`LOCAL_LENGTH_FIELD`].
    pub local_minutes: Option<u32>,
}

impl RunningTime {
    /// The running time that an event's profile states.
    pub fn stated(profile: &Profile) -> Option<Self> {
        let number = |field| profile.get(field)?.parse::<u32>().ok().filter(|it| *it > 0);
        let minutes = number(LENGTH_FIELD)?;
        // An older gateway changes only the first field.
        let local_minutes = number(LOCAL_LENGTH_FIELD).filter(|it| it.abs_diff(minutes) <= CLOCK_CHANGE_MINUTES_MAX);
        Some(Self { minutes, local_minutes })
    }

    /// The running time up to a typed end. `None` unless that is a valid end for this start.
    pub fn between(start: Timestamp, end: Timestamp, zone: &TimeZone) -> Option<Self> {
        let valid = |minutes: i64| u32::try_from(minutes).ok().filter(|it| (1..=LENGTH_MINUTES_MAX).contains(it));
        let minutes = valid(i64::try_from(end.0.checked_sub(start.0)? / 60_000).ok()?)?;
        let on_the_clock = time_zones::local(end, zone)?.duration_since(time_zones::local(start, zone)?);
        Some(Self { minutes, local_minutes: valid(on_the_clock.as_mins()) })
    }

    /// The fields of a profile. Empty values remove them.
    pub fn fields(running_time: Option<Self>) -> Profile {
        let text = |minutes: Option<u32>| minutes.map(|it| it.to_string()).unwrap_or_default();
        Profile::from([
            (LENGTH_FIELD.to_owned(), text(running_time.map(|it| it.minutes))),
            (LOCAL_LENGTH_FIELD.to_owned(), text(running_time.and_then(|it| it.local_minutes))),
        ])
    }

    /// The elapsed time, without regard to a change of clocks.
    pub fn length(self) -> Millis {
        Millis::from_secs(u64::from(self.minutes) * 60)
    }

    /// When a performance with this start ends.
    pub fn end(self, starts_at: Timestamp, zone: &TimeZone) -> Timestamp {
        let on_the_clock = self.local_minutes.and_then(|minutes| {
            let end =
                time_zones::local(starts_at, zone)?.checked_add(SignedDuration::from_mins(minutes.into())).ok()?;
            time_zones::instant(end, zone)
        });
        on_the_clock.filter(|end| *end > starts_at).unwrap_or(starts_at + self.length())
    }
}

/// When a performance ends, even if its event states no running time.
pub fn end_of(starts_at: Timestamp, running_time: Option<RunningTime>, zone: &TimeZone) -> Timestamp {
    running_time.map_or(starts_at + LENGTH_DEFAULT, |it| it.end(starts_at, zone))
}

/// The last day on which a performance takes place.
pub fn last_day(starts_at: Timestamp, ends_at: Timestamp, zone: &TimeZone) -> Date {
    time_zones::day(Timestamp(ends_at.0.saturating_sub(NIGHT.0)).max(starts_at), zone)
}
