//! Times in RFC 3339.

use jiff::SignedDuration;
use jiff::civil::{DateTime, date};
use serde::{Deserialize, Deserializer, Serialize, de};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use utoipa::ToSchema;
use vestibule_engine::Timestamp;

/// The Unix epoch. This module uses civil times, because the range of jiff's timestamps ends a day before that of RFC
/// 3339.
const EPOCH: DateTime = date(1970, 1, 1).at(0, 0, 0, 0);
/// The last time that RFC 3339 can express: the end of the year 9999.
const TIME_MAX_MS: u64 = 253_402_300_799_999;

/// Formats a time as RFC 3339 in UTC. Times after the year 9999 are clamped to the end of that year.
pub fn time_text(at: Timestamp) -> String {
    let time = EPOCH.saturating_add(SignedDuration::from_millis(at.0.min(TIME_MAX_MS).cast_signed()));
    let mut text = String::with_capacity(24);
    // Writing to a string cannot fail.
    let _ = jiff::fmt::temporal::DateTimePrinter::new().print_datetime(&time, &mut text);
    text.push('Z');
    text
}

/// Parses an RFC 3339 time with any offset and truncates it to milliseconds. Times before 1970 are rejected.
///
/// This does not use jiff, which also accepts other ISO 8601 formats, such as times without seconds.
pub fn parse_time(text: &str) -> Option<Timestamp> {
    let nanos = OffsetDateTime::parse(text, &Rfc3339).ok()?.unix_timestamp_nanos();
    u64::try_from(nanos.div_euclid(1_000_000)).ok().map(Timestamp)
}

/// The beginning of a day given as `2027-03-13`, in UTC.
pub fn day_begins(text: &str) -> Option<Timestamp> {
    parse_time(&format!("{text}T00:00:00Z"))
}

/// The exclusive end of a day given as `2027-03-13`, in UTC.
pub fn day_ends(text: &str) -> Option<Timestamp> {
    day_begins(text).map(|day| Timestamp(day.0.saturating_add(24 * 60 * 60 * 1_000)))
}

/// A time in a JSON body.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ToSchema)]
#[schema(value_type = String, format = DateTime)]
pub struct Time(pub Timestamp);

impl Serialize for Time {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&time_text(self.0))
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        parse_time(&text).map(Self).ok_or_else(|| de::Error::custom("not a time in RFC 3339 from 1970 on"))
    }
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
