//! The days on which banks book transfers: Monday to Friday, except the closing days of the euro payment system.
//! National holidays are not known.

use super::time_zones;
use jiff::civil::{Date, Weekday};
use jiff::tz::TimeZone;
use vestibule_engine::Timestamp;

/// More than the longest run of days without a working day.
const SEARCH_DAYS_MAX: usize = 10;

/// The end of the first working day that ends at or after `at`.
pub(crate) fn end_from(at: Timestamp, zone: &TimeZone) -> Option<Timestamp> {
    ends(at, zone, |day| day.tomorrow().ok()).find(|end| *end >= at)
}

/// The end of the last working day that ends at or before `at`.
pub(crate) fn end_until(at: Timestamp, zone: &TimeZone) -> Option<Timestamp> {
    ends(at, zone, |day| day.yesterday().ok()).find(|end| *end <= at)
}

/// A day ends at 23:59, which is the time that pages and emails show.
fn ends(at: Timestamp, zone: &TimeZone, step: fn(&Date) -> Option<Date>) -> impl Iterator<Item = Timestamp> {
    let days = std::iter::successors(Some(time_zones::day(at, zone)), step).take(SEARCH_DAYS_MAX);
    days.filter(|day| is_working_day(*day)).filter_map(|day| time_zones::instant(day.at(23, 59, 0, 0), zone))
}

fn is_working_day(day: Date) -> bool {
    let after_easter = day.day_of_year() - easter_day_of_year(day);
    !matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday)
        && !matches!((day.month(), day.day()), (1 | 5, 1) | (12, 25 | 26))
        && !matches!(after_easter, -2 | 1)
}

/// Easter Sunday in the year of `day`, by Lichtenberg's form of Gauss's algorithm.
fn easter_day_of_year(day: Date) -> i16 {
    let year = day.year();
    let century = day.year() / 100;
    let cycle = day.year() % 19;
    let solar_shift = (3 * century + 3) / 4;
    let moon = (19 * cycle + 15 + solar_shift - (8 * century + 13) / 25) % 30;
    let full_moon = 21 + moon - (moon + cycle / 11) / 29;
    let first_sunday = 7 - (year + year / 4 + 2 - solar_shift) % 7;
    let day_of_march = full_moon + 7 - (full_moon - first_sunday) % 7;
    59 + i16::from(day.in_leap_year()) + day_of_march
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weekends_and_bank_holidays_are_skipped() {
        let zone = time_zones::named(Some("Europe/Vienna"));
        for (day, before, after) in [
            ("2026-12-29", "2026-12-28", "2026-12-29"),
            ("2027-01-01", "2026-12-31", "2027-01-04"),
            ("2027-03-27", "2027-03-25", "2027-03-30"),
            ("2028-04-16", "2028-04-13", "2028-04-18"),
        ] {
            let noon = time_zones::instant(format!("{day}T12:00").parse().unwrap(), &zone).unwrap();
            let ends = [end_until(noon, &zone), end_from(noon, &zone)];
            let ends = ends.map(|end| time_zones::local(end.unwrap(), &zone).unwrap().to_string());
            assert_eq!(ends, [before, after].map(|day| format!("{day}T23:59:00")));
        }
    }
}
