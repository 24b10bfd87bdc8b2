//! Parses dates in CSV files.

use super::DateFormat;
use jiff::civil::Date;

/// The first letters of each month's name in English, German, Dutch, French, Spanish and Italian.
#[rustfmt::skip]
const MONTHS: [&[&str]; 12] = [
    &["jan", "jän", "ene", "gen"], &["feb", "fév", "fev"], &["mar", "mär", "mrz", "mrt", "maa"], &["apr", "avr", "abr"],
    &["may", "mai", "mei", "mag"], &["jun", "juin", "giu"], &["jul", "juil", "lug"], &["aug", "aoû", "aou", "ago"],
    &["sep", "set"], &["oct", "okt", "ott"], &["nov"], &["dec", "dez", "déc", "dic"],
];
/// A cell with more bytes is not a date.
const LEN_MAX: usize = 60;

/// Parses a date that starts with a four-digit year or with the day, or has a month name. A trailing time is ignored.
pub(in crate::bank) fn parse_date(text: &str) -> Option<Date> {
    parse_date_as(text, DateFormat::DayFirst)
}

pub(super) fn parse_date_as(text: &str, format: DateFormat) -> Option<Date> {
    let Some(parts) = numbers(text) else { return parse_with_month_name(text) };
    let (year, month, day) = match (&parts[..], format) {
        ([all], _) if all.len() == 8 => (&all[..4], &all[4..6], &all[6..]),
        (&[year, month, day], _) if year.len() == 4 => (year, month, day),
        (&[day, month, year], DateFormat::DayFirst)
        | (&[month, day, year], DateFormat::MonthFirst)
        | (&[year, month, day], DateFormat::YearFirst) => (year, month, day),
        _ => return parse_with_month_name(text),
    };
    date(year, month.parse().ok()?, day)
}

/// Parses a day and month without a year, as the nearest such date to `near`.
pub(super) fn parse_day_near(text: &str, format: DateFormat, near: Date) -> Option<Date> {
    let (day, month) = match (&numbers(text)?[..], format) {
        (&[day, month], DateFormat::DayFirst) | (&[month, day], _) => (day.parse().ok()?, month.parse().ok()?),
        _ => return None,
    };
    let dates = (near.year() - 1..=near.year() + 1).filter_map(|year| Date::new(year, month, day).ok());
    dates.min_by_key(|date| date.duration_since(near).abs())
}

/// The month-first reading of a date, if a bank may have meant it. No bank writes the month first with dots.
pub(super) fn month_first_reading(text: &str) -> Option<Date> {
    parse_date_as(text, DateFormat::MonthFirst).filter(|_| !first_word(text).contains('.'))
}

/// Whether a cell is a date in any format.
pub(super) fn is_date(text: &str) -> bool {
    parse_date(text).or_else(|| month_first_reading(text)).is_some()
}

fn first_word(text: &str) -> &str {
    text.trim().split([' ', 'T', ',']).next().unwrap_or_default()
}

/// The numbers of a date that has only digits and separators.
fn numbers(text: &str) -> Option<Vec<&str>> {
    let parts: Vec<&str> = first_word(text).trim_end_matches('.').splitn(4, ['-', '.', '/']).collect();
    parts.iter().all(|part| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit())).then_some(parts)
}

/// Parses `21 Dec 2026`, `21-Dec-26`, `Mon, December 21st, 2026`, and `21. 12. 2026` with its spaces.
fn parse_with_month_name(text: &str) -> Option<Date> {
    let text = Some(text).filter(|text| text.len() <= LEN_MAX)?.to_lowercase();
    let words = text.split([' ', '\u{a0}', '-', '.', '/', ',']).filter(|word| !word.is_empty() && *word != "de");
    let words: Vec<&str> = words.take_while(|word| !word.contains(':')).collect();
    let month =
        |name: &str| (1..).zip(MONTHS).find(|(_, all)| all.iter().any(|it| name.starts_with(it))).map(|it| it.0);
    let is_weekday = |word: &str| word.chars().all(char::is_alphabetic);
    let (first, second, third) = match words[..] {
        [first, second, third] => (first, second, third),
        [weekday, first, second, third] if is_weekday(weekday) => (first, second, third),
        _ => return None,
    };
    match (month(first), month(second)) {
        (Some(month), None) => date(third, month, second),
        (None, Some(month)) if first.len() == 4 && first.parse::<u16>().is_ok() => date(first, month, third),
        (None, Some(month)) => date(third, month, first),
        _ if text.matches(". ").count() == 2 => date(third, second.parse().ok()?, first),
        _ => None,
    }
}

fn date(year: &str, month: i8, day: &str) -> Option<Date> {
    let century = match year.len() {
        2 => 2_000,
        4 => 0,
        _ => return None,
    };
    let year = year.parse::<i16>().ok()? + century;
    let day = ["st", "nd", "rd", "th"].iter().find_map(|suffix| day.strip_suffix(suffix)).unwrap_or(day);
    Date::new(year, month, day.parse().ok()?).ok().filter(|_| (1_970..2_200).contains(&year))
}

#[cfg(test)]
mod tests {
    use super::*;
    use jiff::civil::date;

    #[test]
    fn the_day_comes_before_the_month_unless_the_year_is_first() {
        for text in ["2026-03-04", "2026-03-04T23:10:00+01:00", "4.3.26", "04/03/2026 10:00", "04-03-2026", "20260304"]
        {
            assert_eq!(parse_date(text), Some(date(2026, 3, 4)), "{text}");
        }
        for text in ["", "Total", "03/24/2026", "30.02.2026", "04032026", "1.2.3.4", "äöüß", "46377", "March 2026"]
        {
            assert_eq!(parse_date(text), None, "{text}");
        }
    }

    #[test]
    fn month_names_are_read_in_any_position() {
        for text in
            ["4 Mar 2026", "04-MAR-26", "4. März 2026", "Wed, March 4th, 2026 10:00", "2026-mrt-04", "4. 3. 2026"]
        {
            assert_eq!(parse_date(text), Some(date(2026, 3, 4)), "{text}");
        }
    }

    #[test]
    fn day_without_year_may_be_in_the_adjacent_year() {
        assert_eq!(parse_day_near("31.12.", DateFormat::DayFirst, date(2027, 1, 2)), Some(date(2026, 12, 31)));
    }
}
