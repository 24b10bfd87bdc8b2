//! The wall clock, for comparisons with the server's deadlines.

use crate::Time;
use std::time::{Duration, SystemTime};

/// The local wall-clock time.
#[expect(clippy::disallowed_methods, reason = "it is compared with the time of a real server")]
pub(super) fn now() -> Time {
    let since_epoch = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
    Time::from_unix_millis(since_epoch.as_millis() as u64)
}

/// How long `later` is after `earlier`. Zero if it is not later.
pub(super) fn between(earlier: Time, later: Time) -> Duration {
    Duration::from_millis(later.unix_millis().saturating_sub(earlier.unix_millis()))
}
