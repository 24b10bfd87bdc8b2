//! Certificate expiry: when to warn and when to step down. Nothing here reads a clock.

use std::fmt;
use std::time::Duration;
use vestibule_engine::Timestamp;

const DAY: Duration = Duration::from_secs(86_400);
/// Operators are warned this long before a certificate expires.
const WARNING_PERIOD: Duration = DAY.saturating_mul(30);
/// The interval between expiry warnings.
const REMINDER_INTERVAL: Duration = DAY;
/// A node steps down this long before its certificate expires.
const STEP_DOWN_MARGIN: Duration = Duration::from_secs(600);

/// For how many seconds a certificate that expires at `until` is still valid. Zero or negative once it has expired.
pub fn seconds_left(until: Timestamp, now: Timestamp) -> i64 {
    let signed = |time: Timestamp| i64::try_from(time.0 / 1_000).unwrap_or(i64::MAX);
    signed(until) - signed(now)
}

/// Whether a certificate has expired or must be renewed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CertificateStatus {
    /// The certificate needs no renewal yet.
    Good,
    /// The certificate must be renewed soon.
    Ending {
        /// The seconds until expiry.
        seconds_left: i64,
    },
    /// The certificate is no longer accepted on new connections.
    Expired,
}

impl CertificateStatus {
    /// The status of a certificate that is valid for this many more seconds.
    pub fn of(seconds_left: i64) -> Self {
        match seconds_left {
            ..=0 => Self::Expired,
            _ if seconds_left > WARNING_PERIOD.as_secs().cast_signed() => Self::Good,
            _ => Self::Ending { seconds_left },
        }
    }
}

impl fmt::Display for CertificateStatus {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let count = |number: i64, unit: &str| format!("{number} {unit}{}", if number == 1 { "" } else { "s" });
        let left = match self {
            Self::Good => return out.write_str("is valid"),
            Self::Expired => return out.write_str("has expired"),
            Self::Ending { seconds_left } => match seconds_left {
                ..120 => count(*seconds_left, "second"),
                ..7_200 => count(seconds_left / 60, "minute"),
                ..172_800 => count(seconds_left / 3_600, "hour"),
                _ => count(seconds_left / 86_400, "day"),
            },
        };
        write!(out, "expires in {left}")
    }
}

/// Whether a node should step down because its certificate has expired or is about to, which makes new connections
/// fail.
pub fn runs_out(seconds_left: i64) -> bool {
    seconds_left <= STEP_DOWN_MARGIN.as_secs().cast_signed()
}

/// Decides when to warn about a certificate: when it is first seen, once a day, and when it has expired.
#[derive(Debug, Default)]
pub struct Reminder {
    warned: Option<(Timestamp, bool)>,
}

impl Reminder {
    /// The warning that is due for a certificate expiring at `until`, if any.
    pub fn due(&mut self, until: Timestamp, now: Timestamp) -> Option<CertificateStatus> {
        let standing = CertificateStatus::of(seconds_left(until, now));
        if standing == CertificateStatus::Good {
            self.warned = None;
            return None;
        }
        let has_expired = standing == CertificateStatus::Expired;
        // If the clock was set back, the time since the last warning is unknown. Any large difference counts as a day.
        let is_fresh = |at: Timestamp| now.0.abs_diff(at.0) < REMINDER_INTERVAL.as_millis() as u64;
        if self.warned.is_some_and(|(at, expired)| expired == has_expired && is_fresh(at)) {
            return None;
        }
        self.warned = Some((now, has_expired));
        Some(standing)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn days(days: u64) -> Timestamp {
        Timestamp(days * 86_400_000)
    }

    #[test]
    fn warnings_start_thirty_days_before_expiry() {
        for (seconds_left, says) in [
            (i64::MAX, "is valid"),
            (30 * 86_400 + 1, "is valid"),
            (30 * 86_400, "expires in 30 days"),
            (172_800, "expires in 2 days"),
            (172_799, "expires in 47 hours"),
            (7_199, "expires in 119 minutes"),
            (119, "expires in 119 seconds"),
            (1, "expires in 1 second"),
            (0, "has expired"),
            (i64::MIN, "has expired"),
        ] {
            assert_eq!(CertificateStatus::of(seconds_left).to_string(), says, "{seconds_left}");
        }
        assert_eq!(seconds_left(Timestamp(u64::MAX), Timestamp(0)), 18_446_744_073_709_551);
        assert_eq!(seconds_left(days(1), days(2)), -86_400);
    }

    #[test]
    fn node_steps_down_shortly_before_expiry() {
        assert!(!runs_out(601) && runs_out(600) && runs_out(-1));
    }

    #[test]
    fn reminder_fires_initially_daily_and_on_expiry() {
        let mut reminder = Reminder::default();
        let end = days(100);
        assert_eq!(reminder.due(end, days(69)), None, "no reminder is due yet");
        let ending = |days: i64| Some(CertificateStatus::Ending { seconds_left: days * 86_400 });
        assert_eq!(reminder.due(end, days(70)), ending(30));
        assert_eq!(reminder.due(end, Timestamp(days(71).0 - 1)), None, "no second reminder is due within a day");
        assert_eq!(reminder.due(end, days(71)), ending(29));
        assert_eq!(
            reminder.due(end, Timestamp(days(100).0 - 2_000)),
            Some(CertificateStatus::Ending { seconds_left: 2 })
        );
        assert_eq!(reminder.due(end, end), Some(CertificateStatus::Expired), "the expiry is reported at once");
        assert_eq!(reminder.due(end, Timestamp(end.0 + 1)), None);
        assert_eq!(reminder.due(end, days(101)), Some(CertificateStatus::Expired));
        // The certificate was renewed, and the new one later nears its expiry too.
        assert_eq!(reminder.due(days(466), days(101)), None);
        assert_eq!(reminder.due(days(466), days(440)), ending(26));
    }
}
