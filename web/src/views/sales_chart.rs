//! SVG charts of sales and admissions over time. In the template's units, both are 430 wide; the sales chart is 230
//! high and the admissions chart 120.

use super::Moment;
use serde::Serialize;

/// The bounds of the sales chart.
const LEFT: f64 = 36.0;
const RIGHT: f64 = 420.0;
const SALES_BOTTOM: f64 = 200.0;
const SALES_TOP: f64 = 20.0;

/// The vertical bounds of the admissions chart.
const ADMISSIONS_BOTTOM: f64 = 95.0;
const ADMISSIONS_TOP: f64 = 20.0;

const MINUTE: i64 = 60_000;
/// Time spans above this many milliseconds are labelled with dates instead of times.
const DAY: i64 = 24 * 60 * 60 * 1_000;

/// A chart of seats sold over time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SalesChart {
    /// Seats and standing places sold so far.
    pub sold: u64,
    /// All seats and places.
    pub seats: u64,
    /// The projected sell-out time at the current rate.
    pub full_at: Option<Moment>,
    /// The sales curve, as an SVG path.
    pub curve: String,
    /// The coordinates of the last point, which represents the current time.
    pub now: ChartPoint,
    /// The forecast from now to sell-out, as an SVG path.
    pub ahead: Option<String>,
    /// Whether the x-axis shows dates instead of times.
    pub in_days: bool,
    /// The x-axis labels with their positions.
    pub times: Vec<TimeTick>,
    /// The y-axis labels (seat counts) with their positions.
    pub levels: Vec<CountTick>,
    /// Admissions over the same period, if there is a queue.
    pub let_in: Option<AdmissionChart>,
    /// The chart's start time, the current time and the chart's end time, in milliseconds.
    #[serde(skip)]
    pub span: [i64; 3],
}

/// A bar chart of admissions per minute.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AdmissionChart {
    /// One bar per interval, as a single SVG path.
    pub bars: String,
    /// The y coordinate of the limit.
    pub limit_at: i64,
    /// The admission rate limit per minute.
    pub limit: u32,
}

/// A point in the template's units.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ChartPoint {
    pub x: i64,
    pub y: i64,
}

/// A label on the x-axis.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TimeTick {
    pub x: i64,
    pub at: Moment,
}

/// A label on the y-axis.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CountTick {
    pub y: i64,
    pub count: u64,
}

impl SalesChart {
    /// Builds the chart from evenly spaced samples that end at the current time.
    pub fn draw(from: &Moment, step_millis: u32, sold: &[u64], seats: u64, full_at: Option<Moment>) -> Option<Self> {
        let &last = sold.last()?;
        let steps = i64::try_from(sold.len()).ok()? - 1;
        let ceiling = seats.max(last).max(1);
        let step = i64::from(step_millis.max(1));
        let now = from.millis.saturating_add(step.saturating_mul(steps));
        let end = full_at.as_ref().map_or(now, |at| at.millis).max(now).max(from.millis.saturating_add(1));
        let x_of = |at: i64| LEFT + (RIGHT - LEFT) * (at - from.millis) as f64 / (end - from.millis) as f64;
        let y_of = |count: u64| SALES_BOTTOM - (SALES_BOTTOM - SALES_TOP) * count as f64 / ceiling as f64;
        let round = |place: f64| place.round() as i64;

        let points = sold.iter().zip(0..).map(|(&count, index)| {
            let at = from.millis.saturating_add(step.saturating_mul(index));
            format!("{} {}", round(x_of(at)), round(y_of(count)))
        });
        let curve = format!("M{}", points.collect::<Vec<_>>().join("L"));
        let here = ChartPoint { x: round(x_of(now)), y: round(y_of(last)) };
        let ahead = full_at
            .as_ref()
            .map(|at| format!("M{} {}L{} {}", here.x, here.y, round(x_of(at.millis)), round(y_of(seats))));
        let in_days = end - from.millis > DAY;
        // Days have longer labels than clock times.
        let parts = if in_days { 1 } else { 3 };
        let times = (0..=parts).map(|part| {
            let at = from.millis + (end - from.millis) / parts * part;
            TimeTick { x: round(x_of(at)), at: Moment { millis: at, zone: from.zone.clone() } }
        });
        // Pick two round y-axis ticks between zero and capacity.
        let rough = ceiling / 3;
        let unit = 10_u64.pow(rough.checked_ilog10().unwrap_or(0));
        let level = (rough / unit).max(1) * unit;
        let levels = (0..=2).map(|index| index * level).filter(|&count| y_of(count) > SALES_TOP + 16.0);
        Some(Self {
            sold: last,
            seats,
            full_at,
            curve,
            now: here,
            ahead,
            in_days,
            times: times.collect(),
            levels: levels.map(|count| CountTick { y: round(y_of(count)), count }).collect(),
            let_in: None,
            span: [from.millis, now, end],
        })
    }

    /// Adds the admissions chart from counts per interval, starting at `since`. Intervals longer than a minute show the
    /// average per minute.
    pub fn draw_let_in(&mut self, since: i64, step_millis: i64, counts: &[u64], limit: u32) {
        let [begins, now, ends] = self.span;
        let step = step_millis.max(MINUTE);
        let x_of = |at: i64| LEFT + (RIGHT - LEFT) * (at - begins) as f64 / (ends - begins) as f64;
        let steps = counts.iter().zip(0..).map(|(&count, index)| {
            let from = since.saturating_add(step.saturating_mul(index));
            // The last interval is not complete yet.
            let minutes = now.saturating_sub(from).clamp(MINUTE, step) as f64 / MINUTE as f64;
            (from.max(begins), from.saturating_add(step).min(ends), count as f64 / minutes)
        });
        let steps: Vec<_> = steps.filter(|&(from, to, rate)| rate > 0.0 && from < to).collect();
        let most = steps.iter().map(|&(_, _, rate)| rate).fold(f64::from(limit.max(1)), f64::max);
        let y_of = |rate: f64| ADMISSIONS_BOTTOM - (ADMISSIONS_BOTTOM - ADMISSIONS_TOP) * rate / most;
        let bar = |&(from, to, rate): &(i64, i64, f64)| {
            let left = x_of(from);
            let right = x_of(to);
            // Enforce a minimum bar height, so that small values stay visible.
            let top = y_of(rate).min(ADMISSIONS_BOTTOM - 1.0);
            format!("M{left:.1} {top:.1}H{:.1}V{ADMISSIONS_BOTTOM}H{left:.1}Z", left + (right - left) * 0.8)
        };
        self.let_in = Some(AdmissionChart {
            bars: steps.iter().map(bar).collect(),
            limit_at: y_of(f64::from(limit)).round() as i64,
            limit,
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(minutes: i64) -> Moment {
        Moment { millis: minutes * 60_000, zone: None }
    }

    #[test]
    fn chart_extends_to_projected_sell_out() {
        let chart = SalesChart::draw(&at(0), 60_000, &[0, 100, 300], 900, Some(at(8))).unwrap();
        assert_eq!(chart.curve, "M36 200L84 180L132 140");
        assert_eq!((chart.now, chart.ahead.as_deref()), (ChartPoint { x: 132, y: 140 }, Some("M132 140L420 20")));
        assert_eq!(chart.levels, [(200, 0), (140, 300), (80, 600)].map(|(y, count)| CountTick { y, count }));
        assert_eq!(chart.times.iter().map(|tick| tick.x).collect::<Vec<_>>(), [36, 164, 292, 420]);
    }

    #[test]
    fn admissions_share_the_time_axis() {
        let mut chart = SalesChart::draw(&at(0), 60_000, &[0, 100, 300], 900, Some(at(8))).unwrap();
        // Per minute: 10 before the chart starts, then 40, 0, and 10 in the current minute.
        chart.draw_let_in(-60_000, 60_000, &[10, 40, 0, 10], 40);
        let let_in = chart.let_in.clone().unwrap();
        assert_eq!(let_in.bars, "M36.0 20.0H74.4V95H36.0ZM132.0 76.2H170.4V95H132.0Z");
        assert_eq!(let_in.limit_at, 20);
        // A two-hour interval shows its mean, which exceeds a limit that was lowered later.
        chart.span = [0, 120 * MINUTE, 120 * MINUTE];
        chart.draw_let_in(0, 120 * MINUTE, &[4_800], 20);
        let let_in = chart.let_in.clone().unwrap();
        assert_eq!((let_in.bars.as_str(), let_in.limit_at), ("M36.0 20.0H343.2V95H36.0Z", 58));
        chart.draw_let_in(0, 0, &[], 0);
        assert_eq!(chart.let_in.unwrap().bars, "");
    }

    #[test]
    fn chart_handles_zero_sales_and_duration() {
        let chart = SalesChart::draw(&at(0), 0, &[0], 0, None).unwrap();
        assert_eq!((chart.curve.as_str(), chart.ahead), ("M36 200", None));
        assert_eq!(SalesChart::draw(&at(0), 1, &[], 9, None), None);
    }
}
