//! When a performance ends. It is current until then, in the shop, the back office, the counter and the scanner.

use vestibule_engine::{Millis, Timestamp};

/// The field of an event's profile that has the running time of its performances.
pub(crate) const LENGTH_FIELD: &str = "lengthMinutes";
pub(crate) const LENGTH_MINUTES_MAX: u32 = 31 * 24 * 60;
/// Long enough for an evening whose organiser gave no end.
const LENGTH_DEFAULT: Millis = Millis::from_secs(6 * 60 * 60);

/// The running time that the value of [`LENGTH_FIELD`] states.
pub(crate) fn stated(minutes: Option<&str>) -> Option<Millis> {
    minutes?.parse::<u32>().ok().filter(|it| *it > 0).map(|it| Millis::from_secs(u64::from(it) * 60))
}

pub(crate) fn end_of(starts_at: Timestamp, length: Option<Millis>) -> Timestamp {
    starts_at + length.unwrap_or(LENGTH_DEFAULT)
}
