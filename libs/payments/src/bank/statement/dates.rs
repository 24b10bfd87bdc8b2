//! Parses dates in CSV files.

use jiff::civil::Date;

/// Parses a date that starts with a four-digit year or with the day. A trailing time is ignored.
pub(in crate::bank) fn parse_date(text: &str) -> Option<Date> {
    let date = text.trim().split([' ', 'T', ',']).next()?;
    let parts: Vec<&str> = date.splitn(4, ['-', '.', '/']).collect();
    if !parts.iter().all(|part| part.bytes().all(|byte| byte.is_ascii_digit())) {
        return None;
    }
    let (year, month, day) = match parts[..] {
        [all] if all.len() == 8 => (&all[..4], &all[4..6], &all[6..]),
        [year, month, day] if year.len() == 4 => (year, month, day),
        [day, month, year] if matches!(year.len(), 2 | 4) => (year, month, day),
        _ => return None,
    };
    let year = year.parse::<i16>().ok()? + if year.len() == 2 { 2_000 } else { 0 };
    Date::new(year, month.parse().ok()?, day.parse().ok()?).ok().filter(|_| (1_970..2_200).contains(&year))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_day_comes_before_the_month_unless_the_year_is_first() {
        for text in ["2026-03-04", "2026-03-04T23:10:00+01:00", "4.3.26", "04/03/2026 10:00", "04-03-2026", "20260304"]
        {
            assert_eq!(parse_date(text), Some(jiff::civil::date(2026, 3, 4)), "{text}");
        }
        for text in ["", "Total", "03/24/2026", "30.02.2026", "04032026", "1.2.3.4", "äöüß"] {
            assert_eq!(parse_date(text), None, "{text}");
        }
    }
}
