//! Times in RFC 3339.

use jiff::SignedDuration;
use jiff::civil::{DateTime, date};
use serde::{Deserialize, Deserializer, Serialize, de};
use std::fmt;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use utoipa::ToSchema;

/// The Unix epoch. This module uses civil times, because the range of jiff's timestamps ends a day before that of RFC
/// 3339.
const EPOCH: DateTime = date(1970, 1, 1).at(0, 0, 0, 0);
/// The last time that RFC 3339 can express: the end of the year 9999.
const TIME_MAX_MS: u64 = 253_402_300_799_999;

/// A time in a JSON body.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, ToSchema)]
#[schema(value_type = String, format = DateTime)]
pub struct Time(u64);

impl Time {
    /// The time so many milliseconds after the Unix epoch.
    pub const fn from_unix_millis(millis: u64) -> Self {
        Self(millis)
    }

    /// The milliseconds since the Unix epoch.
    pub const fn unix_millis(self) -> u64 {
        self.0
    }

    /// Parses an RFC 3339 time with any offset and truncates it to milliseconds. Times before 1970 are rejected.
    // jiff would also accept other ISO 8601 formats, such as times without seconds.
    pub fn parse(text: &str) -> Option<Self> {
        let nanos = OffsetDateTime::parse(text, &Rfc3339).ok()?.unix_timestamp_nanos();
        u64::try_from(nanos.div_euclid(1_000_000)).ok().map(Self)
    }

    /// Formats the time as RFC 3339 in UTC. Times after the year 9999 are clamped to the end of that year.
    pub(crate) fn to_text(self) -> String {
        let time = EPOCH.saturating_add(SignedDuration::from_millis(self.0.min(TIME_MAX_MS).cast_signed()));
        let mut text = String::with_capacity(24);
        // Writing to a string cannot fail.
        let _ = jiff::fmt::temporal::DateTimePrinter::new().print_datetime(&time, &mut text);
        text.push('Z');
        text
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.to_text())
    }
}

impl fmt::Debug for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Serialize for Time {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.to_text())
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        Self::parse(&text).ok_or_else(|| de::Error::custom("not a time in RFC 3339 from 1970 on"))
    }
}
