//! The geometry of the report's line charts. Coordinates are percentages of the plot area, from its top left corner.

use serde::Serialize;
use std::time::Duration;
use vestibule_client::rush::TimelineSecond;

/// A series: its name, its CSS class, and its value in a second.
pub(super) type Series = (&'static str, &'static str, fn(&TimelineSecond) -> Option<f64>);

#[derive(Serialize)]
pub(super) struct Chart {
    title: &'static str,
    /// The labels of the vertical axis, from the top.
    ticks: [u64; 3],
    lines: Vec<Line>,
}

#[derive(Serialize)]
struct Line {
    name: &'static str,
    class: &'static str,
    /// SVG path data.
    path: String,
    peak: u64,
}

/// The end of the time axis.
pub(super) fn time_axis_end(seconds: &[TimelineSecond]) -> Duration {
    Duration::from_secs(seconds.last().map_or(0, |last| last.at.as_secs() + 1).next_multiple_of(2).max(2))
}

/// The horizontal position of a time.
pub(super) fn position(at: Duration, seconds: &[TimelineSecond]) -> f64 {
    100.0 * at.div_duration_f64(time_axis_end(seconds)).min(1.0)
}

impl Chart {
    pub(super) fn new(title: &'static str, seconds: &[TimelineSecond], series: &[Series]) -> Self {
        let peak = |value: fn(&TimelineSecond) -> Option<f64>| seconds.iter().filter_map(value).fold(0.0, f64::max);
        let top = axis_end(series.iter().map(|series| peak(series.2)).fold(0.0, f64::max));
        let line = |&(name, class, value): &Series| {
            let mut path = String::new();
            let mut is_connected = false;
            for second in seconds {
                if let Some(value) = value(second) {
                    let point =
                        format!("{:.2},{:.2}", position(second.at, seconds), 100.0 - 100.0 * value / top as f64);
                    // The segment of length zero draws a value without neighbours as a dot.
                    path += &if is_connected { format!("L{point}") } else { format!("M{point}h0") };
                }
                is_connected = value(second).is_some();
            }
            Line { name, class, path, peak: peak(value).round() as u64 }
        };
        Self { title, ticks: [top, top / 2, 0], lines: series.iter().map(line).collect() }
    }
}

/// The smallest round, even number that is at least `peak`.
fn axis_end(peak: f64) -> u64 {
    let candidates =
        (0..17).flat_map(|exponent| [10, 12, 16, 20, 24, 30, 40, 50, 60, 80].map(|it| it * 10_u64.pow(exponent)));
    candidates.into_iter().find(|&end| end as f64 >= peak).unwrap_or(u64::MAX)
}
