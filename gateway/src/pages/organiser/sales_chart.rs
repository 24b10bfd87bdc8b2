//! The sales chart: seats sold and buyers admitted over time, with a sell-out forecast.

use crate::cache::{Showtime, Status};
use crate::http::problem::Problem;
use crate::pages::shared::view_models::moment;
use crate::services::AppState;
use futures::future::try_join_all;
use std::sync::Arc;
use vestibule_engine::{Calls, QueueState, Timestamp};
use vestibule_web::views::{SaleState, SaleStatsView, SalesChart};

/// The number of points of a curve.
const POINTS: u64 = 48;
/// The shortest time that a curve shows: a quarter of an hour, in milliseconds.
const SPAN_MIN: u64 = 15 * 60 * 1_000;
/// How far back to search for the first order of a manually opened sale: four weeks, in milliseconds.
const MANUAL_OPENING_LOOKBACK: u64 = 28 * DAY;
/// One day in milliseconds.
const DAY: u64 = 24 * 60 * 60 * 1_000;
/// The speed of the sale is measured over the last quarter of the curve.
const RATE_WINDOW_POINTS: usize = 12;

/// Builds the chart for one showtime, or for all dates of a tour; `None` before the sale opens.
pub(super) async fn build_sales_chart(
    app: &AppState,
    sales: &[Arc<Showtime>],
    status: &Status,
    figures: &SaleStatsView,
    calls: Option<&Calls>,
    zone: Option<&str>,
) -> Result<Option<SalesChart>, Problem> {
    let sale = &status.view.sale;
    let now = app.ctx.clock.now();
    if matches!(status.view.state, QueueState::Scheduled | QueueState::Prequeue) {
        return Ok(None);
    }
    let until = sale.closes_at.map_or(now, |closes_at| closes_at.min(now));
    let latest = until.0.saturating_sub(SPAN_MIN);
    // The admission history starts when the queue opens, or later if the group was then on an older level.
    let opened_at = calls.map(|calls| calls.since).into_iter().chain(sale.opens_at).min();
    let mut from =
        opened_at.map_or(until.0.saturating_sub(MANUAL_OPENING_LOOKBACK), |opened_at| opened_at.0).min(latest);
    let (mut sold, mut step) = sold_between(app, sales, from, until.0).await?;
    // Narrows the range down to the first order: each pass is 48 times finer than the one before.
    for _ in 0..2 {
        let first = (0..).zip(&sold).find_map(|(point, &count)| (count > 0).then_some(point));
        let begin = (from + first.unwrap_or(POINTS) * step).min(latest);
        if opened_at.is_some() || begin == from {
            break;
        }
        from = begin;
        let (counts, interval) = sold_between(app, sales, from, until.0).await?;
        sold = counts;
        step = interval;
    }
    let mut sum = 0;
    for count in &mut sold {
        let since = *count;
        *count = sum;
        sum += since;
    }
    // The last point is the present, so it includes all sales.
    if let Some(last) = sold.last_mut() {
        *last = sum;
    }
    let step = u32::try_from(step).unwrap_or(u32::MAX);
    let full_at = millis_until_sold_out(&sold, step, figures).map(|after| Timestamp(until.0.saturating_add(after)));
    // Beyond a day, a forecast would mean nothing.
    let end = sale.closes_at.or(sales.iter().map(|it| it.starts_at()).max()).unwrap_or(now).0.min(now.0 + DAY);
    let is_in_time = |at: &Timestamp| at.0 < end;
    let full_at = full_at.filter(is_in_time).map(|at| moment(at, zone));
    // A forecast ends where the queue runs out, which a cap or reserved seats put below the capacity.
    let for_sale =
        if full_at.is_some() { figures.sold + figures.unsold } else { figures.seats.saturating_sub(figures.blocked) };
    let mut course = SalesChart::draw(&moment(Timestamp(from), zone), step, &sold, for_sale, full_at);
    if let (Some(course), Some(calls), Some(line)) = (&mut course, calls, &figures.line) {
        let millis = |millis| i64::try_from(millis).unwrap_or(i64::MAX);
        course.draw_let_in(millis(calls.since.0), millis(calls.step.0), &calls.counts, line.rate_max);
    }
    Ok(course)
}

/// How much was ordered between each point and the next, and the time between points. Earlier orders count for the
/// first point.
async fn sold_between(
    app: &AppState,
    sales: &[Arc<Showtime>],
    from: u64,
    until: u64,
) -> Result<(Vec<u64>, u64), Problem> {
    let step = (until - from).div_ceil(POINTS).max(1);
    let begins: Vec<_> = (0..=POINTS).map(|point| Timestamp(from + point * step)).collect();
    let mut sold = vec![0; POINTS as usize + 1];
    let views = try_join_all(sales.iter().map(|it| app.back_office.sales_by_period(it, begins.clone()))).await?;
    for part in views.into_iter().flat_map(|view| view.sold) {
        if let Some(count) = sold.get_mut(part.day as usize) {
            *count += part.quantity;
        }
    }
    Ok((sold, step))
}

/// Milliseconds until the sale sells out at its recent rate. `None` if the buyers in its queue are too few to buy the
/// remaining seats at the average order size.
fn millis_until_sold_out(sold: &[u64], step: u32, figures: &SaleStatsView) -> Option<u64> {
    let last = *sold.last()?;
    let before = *sold.get(sold.len().checked_sub(RATE_WINDOW_POINTS + 1)?)?;
    let left = figures.unsold;
    if figures.state != SaleState::Selling || left == 0 || last <= before {
        return None;
    }
    if let Some(line) = &figures.line {
        let buyers = line.waiting.saturating_add(line.inside);
        if buyers.saturating_mul(figures.sold) < left.saturating_mul(figures.orders) {
            return None;
        }
    }
    let span = u128::from(step) * RATE_WINDOW_POINTS as u128;
    u64::try_from(u128::from(left) * span / u128::from(last - before)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_web::views::{Money, QueueStatsView};

    #[test]
    fn recent_rate_predicts_sell_out_time() {
        let figures = |state, sold| SaleStatsView {
            state,
            opens_at: None,
            sold,
            held: 0,
            blocked: 40,
            seats: 1_000,
            unsold: 960 - sold,
            paid: Money { amount: 0, currency: "EUR".into() },
            chargebacks: Money { amount: 0, currency: "EUR".into() },
            orders: 0,
            line: None,
        };
        let sold: Vec<u64> = (0..=48).map(|point| point * 10).collect();
        // 480 of 960 in 48 minutes, ten a minute.
        assert_eq!(millis_until_sold_out(&sold, 60_000, &figures(SaleState::Selling, 480)), Some(48 * 60_000));
        assert_eq!(millis_until_sold_out(&sold, 60_000, &figures(SaleState::Paused, 480)), None);
        assert_eq!(millis_until_sold_out(&sold, 60_000, &figures(SaleState::Selling, 960)), None);
        assert_eq!(millis_until_sold_out(&[7; 49], 60_000, &figures(SaleState::Selling, 7)), None);

        // A cap leaves the round only 120 of the free seats.
        let capped = SaleStatsView { unsold: 120, ..figures(SaleState::Selling, 480) };
        assert_eq!(millis_until_sold_out(&sold, 60_000, &capped), Some(12 * 60_000));

        // With two seats in an order, the remaining 480 need 240 buyers.
        let forecast = |waiting| {
            let line = Some(QueueStatsView { waiting, left: 0, rate_max: 60, inside: 10, inside_max: 10 });
            let queued = SaleStatsView { line, orders: 240, ..figures(SaleState::Selling, 480) };
            millis_until_sold_out(&sold, 60_000, &queued)
        };
        assert_eq!([0, 229, 230].map(forecast), [None, None, Some(48 * 60_000)]);
    }
}
