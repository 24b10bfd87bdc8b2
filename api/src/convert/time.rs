//! The engine's timestamps as RFC 3339.

use crate::time::Time;
use vestibule_engine::Timestamp;

impl From<Timestamp> for Time {
    fn from(at: Timestamp) -> Self {
        Self::from_unix_millis(at.0)
    }
}

impl From<Time> for Timestamp {
    fn from(time: Time) -> Self {
        Self(time.unix_millis())
    }
}

/// Formats a timestamp as RFC 3339 in UTC.
pub fn time_text(at: Timestamp) -> String {
    Time::from(at).to_text()
}

/// Parses an RFC 3339 time, as [`Time::parse`] does.
pub fn parse_time(text: &str) -> Option<Timestamp> {
    Time::parse(text).map(Timestamp::from)
}

/// The beginning of a day given as `2027-03-13`, in UTC.
pub fn day_begins(text: &str) -> Option<Timestamp> {
    parse_time(&format!("{text}T00:00:00Z"))
}

/// The exclusive end of a day given as `2027-03-13`, in UTC.
pub fn day_ends(text: &str) -> Option<Timestamp> {
    day_begins(text).map(|day| Timestamp(day.0.saturating_add(24 * 60 * 60 * 1_000)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_formatted_in_utc_without_trailing_zeros() {
        let texts = [0, 1_795_165_200_120, 1_795_165_200_001, u64::MAX].map(|millis| time_text(Timestamp(millis)));
        let wanted =
            ["1970-01-01T00:00:00Z", "2026-11-20T09:00:00.12Z", "2026-11-20T09:00:00.001Z", "9999-12-31T23:59:59.999Z"];
        assert_eq!(texts, wanted);
    }

    #[test]
    fn parser_accepts_exactly_rfc_3339() {
        for (text, utc) in [
            ("2027-03-13T19:30:00+01:00", "2027-03-13T18:30:00Z"),
            ("2027-03-13t19:30:00.5z", "2027-03-13T19:30:00.5Z"),
            ("2027-03-13 19:30:00.1239999999999-23:59", "2027-03-14T19:29:00.123Z"),
            ("2017-01-01T00:59:60+01:00", "2016-12-31T23:59:59.999Z"),
            ("1969-12-31T23:00:00-01:00", "1970-01-01T00:00:00Z"),
            ("9999-12-31T23:59:59Z", "9999-12-31T23:59:59Z"),
        ] {
            assert_eq!(parse_time(text).map(time_text).as_deref(), Some(utc), "{text}");
        }
        let wrong = "2027-03-13 2027-03-13T19:30Z 2027-03-13T19:30:00 20270313T193000Z 2027-02-30T19:30:00Z 2027-03-13T24:00:00Z \
                     2027-03-13T19:30:60Z 2027-03-13T19:30:00.Z 2027-03-13T19:30:00,5Z 2027-03-13T19:30:00+01 \
                     2027-03-13T19:30:00+0100 2027-03-13T19:30:00+24:00 2027-03-13T19:30:00Z[UTC] 1969-12-31T23:59:59.999Z \
                     2027-03-13é19:30:00Z 1969-12-31T23:59:59.9999Z";
        wrong.split(' ').for_each(|text| assert_eq!(parse_time(text), None, "{text}"));
    }
}
