//! Locale-aware formatting of times, dates and durations.

use crate::{Language, texts::Texts, views::Moment};
use fluent_bundle::FluentArgs;
use jiff::{Timestamp, ZonedDateTime, tz::TimeZone};

/// A point in time with its display time zone.
pub(crate) struct Local {
    at: ZonedDateTime,
    /// Whether the time zone is known. Otherwise the time is shown in UTC and labelled as such.
    has_zone: bool,
}

impl Local {
    pub(crate) fn new(moment: &Moment) -> Self {
        let zone = moment.zone.as_deref().and_then(|name| TimeZone::get(name).ok());
        let far = if moment.millis < 0 { Timestamp::MIN } else { Timestamp::MAX };
        let at = Timestamp::from_millisecond(moment.millis).unwrap_or(far);
        Self { has_zone: zone.is_some(), at: at.to_zoned_datetime(zone.unwrap_or(TimeZone::UTC)) }
    }

    /// Formats as ISO 8601: `2027-03-13T19:30+00:00`.
    pub(crate) fn iso(&self) -> String {
        self.at.strftime("%Y-%m-%dT%H:%M%:z").to_string()
    }

    /// Formats the time of day: `05:43`.
    pub(crate) fn clock(&self, texts: &Texts) -> String {
        let time = format!("{:02}:{:02}", self.at.hour(), self.at.minute());
        format_message(texts, if self.has_zone { "clock" } else { "clock-utc" }, [("time", time)])
    }

    /// Formats the time of day with seconds: `19:30:05`.
    pub(crate) fn seconds(&self, texts: &Texts) -> String {
        let time = format!("{:02}:{:02}:{:02}", self.at.hour(), self.at.minute(), self.at.second());
        format_message(texts, if self.has_zone { "clock" } else { "clock-utc" }, [("time", time)])
    }

    /// Formats the day: `Saturday 13 March`.
    pub(crate) fn day(&self, texts: &Texts) -> String {
        let weekday = texts.word(&format!("weekday-{}", self.at.weekday().to_monday_one_offset())).to_owned();
        format_message(
            texts,
            "day",
            [("weekday", weekday), ("day", self.at.day().to_string()), ("month", self.month(texts))],
        )
    }

    /// Formats the date and time: `Sat 13 March 2027, 19:30`.
    pub(crate) fn date(&self, texts: &Texts) -> String {
        let weekday = texts.word(&format!("weekday-short-{}", self.at.weekday().to_monday_one_offset())).to_owned();
        let parts = [
            ("weekday", weekday),
            ("day", self.at.day().to_string()),
            ("month", self.month(texts)),
            ("year", self.at.year().to_string()),
            ("clock", self.clock(texts)),
        ];
        format_message(texts, "date", parts)
    }

    /// The name of the time zone at this time: `CET`, `MEZ` in German, or `UTC+04` for a zone without an abbreviation.
    pub(crate) fn zone_name(&self, texts: &Texts) -> String {
        let name = self.at.strftime("%Z").to_string();
        match (name.as_str(), texts.language == Language::German) {
            ("CET", true) => "MEZ".to_owned(),
            ("CEST", true) => "MESZ".to_owned(),
            _ if name.starts_with(['+', '-']) => format!("UTC{name}"),
            _ => name,
        }
    }

    /// Formats the time of day with its zone: `05:43 CET`.
    pub(crate) fn zoned_clock(&self, texts: &Texts) -> String {
        self.with_zone(self.clock(texts), texts)
    }

    /// An end within 24 hours needs no date.
    pub(crate) fn period(&self, until: &Self, texts: &Texts) -> String {
        let end = if self.at.datetime().duration_until(until.at.datetime()).as_hours() < 24 {
            until.clock(texts)
        } else {
            until.date(texts)
        };
        format!("{} – {end}", self.date(texts))
    }

    /// Formats the date and time with its zone: `Sat 13 March 2027, 05:43 CET`.
    pub(crate) fn zoned_date(&self, texts: &Texts) -> String {
        self.with_zone(self.date(texts), texts)
    }

    fn with_zone(&self, time: String, texts: &Texts) -> String {
        // A time without a known zone is labelled as UTC already.
        if self.has_zone { format!("{time} {}", self.zone_name(texts)) } else { time }
    }

    /// Whether subtracting `seconds_before` from this time gives the same local date.
    pub(crate) fn is_same_day(&self, seconds_before: u64) -> bool {
        let now = self.at.timestamp().as_second().saturating_sub(seconds_before.try_into().unwrap_or(i64::MAX));
        Timestamp::from_second(now)
            .is_ok_and(|now| now.to_zoned_datetime(self.at.time_zone().clone()).date() == self.at.date())
    }

    fn month(&self, texts: &Texts) -> String {
        texts.word(&format!("month-{}", self.at.month())).to_owned()
    }
}

/// Formats a configured duration: `2 minutes`, `90 seconds`, `24 hours`.
pub(crate) fn format_duration(seconds: u64, texts: &Texts) -> String {
    let (id, count) = match seconds {
        0..120 if seconds != 60 => ("span-seconds", seconds),
        0..7_200 if seconds != 3_600 => ("span-minutes", seconds.div_ceil(60)),
        _ => ("span-hours", seconds.div_ceil(3_600)),
    };
    let mut args = FluentArgs::new();
    args.set("count", count);
    texts.format_with(id, &args).unwrap_or_default()
}

/// Formats an estimated wait as a range from 0.8 to 1.25 times the estimate. Rounds to minutes, to ten minutes above
/// one hour, and to hours above three hours.
pub(crate) fn format_wait(seconds: u64, texts: &Texts) -> String {
    let low = seconds.saturating_mul(4) / 5 / 60;
    let high = seconds.saturating_mul(5).div_ceil(4).div_ceil(60);
    let (id, from, to) = match high {
        0..=60 => ("wait-minutes", low.max(1), high.max(2)),
        61..=180 => ("wait-minutes", low / 10 * 10, high.div_ceil(10) * 10),
        _ => ("wait-hours", low / 60, high.div_ceil(60)),
    };
    let mut args = FluentArgs::new();
    args.set("from", from);
    args.set("to", to);
    texts.format_with(id, &args).unwrap_or_default().replace(' ', "\u{a0}")
}

/// The digits of a countdown: `24:18`, `1:04:09`.
pub(crate) fn format_countdown(seconds: u64) -> String {
    let hours = seconds / 3_600;
    let minutes = seconds / 60 % 60;
    let seconds = seconds % 60;
    if hours > 0 { format!("{hours}:{minutes:02}:{seconds:02}") } else { format!("{minutes}:{seconds:02}") }
}

/// A countdown with its units, for sentences in which `1:38` could be read as hours: `1 min 38 s`.
pub(crate) fn format_countdown_with_units(seconds: u64) -> String {
    match (seconds / 60, seconds % 60) {
        (0, seconds) => format!("{seconds}\u{a0}s"),
        (minutes, seconds) => format!("{minutes}\u{a0}min {seconds:02}\u{a0}s"),
    }
}

/// Formats a message with variables. This cannot fail, because a test checks that every language has these messages.
fn format_message<const N: usize>(texts: &Texts, id: &str, parts: [(&'static str, String); N]) -> String {
    texts.format_with(id, &parts.into_iter().collect()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 13 March 2027, 19:30 in Dublin, which is UTC that day.
    const SATURDAY: i64 = 1_804_966_200_000;

    fn at(millis: i64, zone: &str) -> Local {
        Local::new(&Moment { millis, zone: Some(zone.to_owned()) })
    }

    fn texts() -> [Texts; 2] {
        [Language::English, Language::German].map(|language| Texts::new(language).expect("the texts load"))
    }

    #[test]
    fn times_use_the_venue_time_zone() {
        let [english, german] = texts();
        let dublin = at(SATURDAY, "Europe/Dublin");
        assert_eq!(dublin.date(&english), "Sat 13 March 2027, 19:30");
        assert_eq!(dublin.date(&german), "Sa, 13. März 2027, 19:30 Uhr");
        assert_eq!(dublin.day(&german), "Samstag, 13. März");
        assert_eq!(dublin.iso(), "2027-03-13T19:30+00:00");
        assert_eq!(at(SATURDAY, "Asia/Tokyo").date(&english), "Sun 14 March 2027, 04:30");
        assert_eq!(at(SATURDAY, "Asia/Tokyo").iso(), "2027-03-14T04:30+09:00");
    }

    #[test]
    fn unknown_zone_falls_back_to_labelled_utc() {
        let [english, german] = texts();
        for zone in [None, Some("Europe/Atlantis".to_owned()), Some("../../etc/passwd".to_owned())] {
            let local = Local::new(&Moment { millis: SATURDAY, zone });
            assert_eq!(local.clock(&english), "19:30 UTC");
            assert_eq!(local.clock(&german), "19:30 Uhr UTC");
        }
    }

    #[test]
    fn zoned_times_name_their_zone_once() {
        let [english, german] = texts();
        assert_eq!(at(SATURDAY, "Europe/Berlin").zoned_clock(&english), "20:30 CET");
        assert_eq!(at(SATURDAY, "Europe/Berlin").zoned_clock(&german), "20:30 Uhr MEZ");
        assert_eq!(at(SATURDAY, "Asia/Tokyo").zoned_date(&english), "Sun 14 March 2027, 04:30 JST");
        assert_eq!(at(SATURDAY, "Asia/Dubai").zoned_clock(&english), "23:30 UTC+04");
        assert_eq!(at(SATURDAY, "Europe/Atlantis").zoned_clock(&english), "19:30 UTC");
    }

    #[test]
    fn countdown_can_name_its_units() {
        let say = |seconds| format_countdown_with_units(seconds).replace('\u{a0}', " ");
        assert_eq!([8, 60, 98].map(say), ["8 s", "1 min 00 s", "1 min 38 s"]);
    }

    #[test]
    fn extreme_timestamps_are_clamped() {
        let [english, _] = texts();
        assert!(at(i64::MAX, "Europe/Dublin").date(&english).contains("9999"));
        assert!(!at(i64::MIN, "Europe/Dublin").date(&english).is_empty());
        assert!(!at(SATURDAY, "Europe/Dublin").is_same_day(u64::MAX));
    }

    #[test]
    fn same_day_uses_the_venue_time_zone() {
        let tokyo = at(SATURDAY, "Asia/Tokyo");
        let dublin = at(SATURDAY, "Europe/Dublin");
        assert!(dublin.is_same_day(19 * 3_600));
        assert!(!dublin.is_same_day(20 * 3_600));
        assert!(!tokyo.is_same_day(5 * 3_600));
    }

    #[test]
    fn durations_use_natural_units() {
        let [english, german] = texts();
        let say = |seconds| format!("{} | {}", format_duration(seconds, &english), format_duration(seconds, &german));
        assert_eq!(say(1), "1 second | 1 Sekunde");
        assert_eq!(say(60), "1 minute | 1 Minute");
        assert_eq!(say(90), "90 seconds | 90 Sekunden");
        assert_eq!(say(120), "2 minutes | 2 Minuten");
        assert_eq!(say(3_600), "1 hour | 1 Stunde");
        assert_eq!(say(86_400), "24 hours | 24 Stunden");
    }

    #[test]
    fn estimated_wait_is_shown_as_range() {
        let [english, _] = texts();
        let say = |seconds| format_wait(seconds, &english).replace('\u{a0}', " ");
        assert_eq!(say(50), "1 to 2 minutes");
        assert_eq!(say(600), "8 to 13 minutes");
        assert_eq!(say(4_000), "50 to 90 minutes");
        assert_eq!(say(20_000), "4 to 7 hours");
        assert!(!say(u64::MAX).is_empty());
    }

    #[test]
    fn countdown_is_formatted_as_clock_time() {
        assert_eq!([0, 8, 107, 1_458, 3_849].map(format_countdown), ["0:00", "0:08", "1:47", "24:18", "1:04:09"]);
    }
}
