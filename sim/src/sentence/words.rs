//! Splits scenario text into words, and parses and formats durations.

use std::fmt;
use std::time::Duration;

/// The longest duration that a scenario accepts.
const SPAN_MAX: Duration = Duration::from_secs(3_600);

/// The words of a text, in lower case. `3s`, `10%` and `node-2` are two words each, and a comma is `and`.
pub(super) fn split(text: &str) -> Vec<String> {
    let text = text.trim().trim_end_matches('.').to_lowercase().replace(", and ", " and ").replace(',', " and ");
    let mut words = Vec::new();
    for word in text.split_whitespace() {
        let unit = word.find(|sign: char| !sign.is_ascii_digit() && !".-+".contains(sign)).filter(|at| *at > 0);
        let machine = word.split_once('-').filter(|(sort, _)| ["node", "gateway"].contains(sort));
        match machine.or(unit.map(|at| word.split_at(at))) {
            Some((first, second)) => words.extend([first.to_owned(), second.to_owned()]),
            None => words.push(word.to_owned()),
        }
    }
    words
}

/// Formats a list, such as `ann, bob and cem`.
pub(super) fn join(items: &[impl fmt::Display]) -> String {
    let mut items: Vec<String> = items.iter().map(ToString::to_string).collect();
    let last = items.pop().unwrap_or_default();
    if items.is_empty() { last } else { format!("{} and {last}", items.join(", ")) }
}

/// The form of a verb that follows a list.
pub(super) fn plural(verb: &str) -> &str {
    match verb {
        "is" => "are",
        "has" => "have",
        "crashes" => "crash",
        _ => verb.strip_suffix('s').unwrap_or(verb),
    }
}

/// Converts a number and unit to milliseconds, if the result is a whole number.
pub(super) fn millis(number: &str, unit: &str) -> Option<i64> {
    let factor = match unit {
        "ms" => 1,
        "s" | "second" | "seconds" => 1_000,
        "min" | "minute" | "minutes" => 60_000,
        _ => return None,
    };
    let millis = number.parse::<f64>().ok()? * f64::from(factor);
    let is_fit = (millis - millis.round()).abs() < 1e-6 && millis.abs() <= SPAN_MAX.as_millis() as f64;
    is_fit.then_some(millis.round() as i64)
}

/// Parses a duration such as `1.5 s`.
pub(crate) fn read_span(text: &str) -> Result<Duration, String> {
    let millis = match &split(text)[..] {
        [number, unit] => millis(number, unit).and_then(|millis| u64::try_from(millis).ok()),
        _ => None,
    };
    let wrong = || format!("`{}` is not a duration: write 250 ms, 1.5 s or 2 min, up to an hour", text.trim());
    millis.map(Duration::from_millis).ok_or_else(wrong)
}

/// Displays a duration in scenario syntax.
pub(crate) struct Span(pub(crate) Duration);

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.as_millis() {
            millis @ 1..1_000 => write!(f, "{millis} ms"),
            millis => write!(f, "{} s", millis as f64 / 1e3),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_round_trip() {
        for millis in [0, 1, 999, 1_000, 1_001, 3_217, 59_990, 3_600_000].map(Duration::from_millis) {
            assert_eq!(read_span(&Span(millis).to_string()), Ok(millis));
        }
        assert_eq!(read_span("1.5s"), Ok(Duration::from_millis(1_500)));
        for wrong in ["", "3", "-1 s", "0.5 ms", "61 min", "nan s", "inf s", "1e99 s", "3 s s"] {
            read_span(wrong).expect_err(wrong);
        }
    }
}
