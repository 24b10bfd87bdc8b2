//! The start page of the box office: today's performances, then the next ones.

use crate::common::time_zones;
use crate::http::problem::Problem;
use crate::pages::shared::pager::Pager;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::show_of_record;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{AppState, Performance, Period};
use crate::tokens::Caller;
use axum::response::Response;
use futures::future::join_all;
use http::StatusCode;
use vestibule_engine::{ShowtimeId, Timestamp};
use vestibule_web::views::{CounterPerformance, CounterPerformances};

/// No performance of today began earlier than this before now.
const LONGEST_DAY_MILLIS: u64 = 25 * 60 * 60 * 1_000;

/// `GET /organiser/box-office`
pub(crate) async fn list(caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let now = app.ctx.clock.now();
    let period = Period::Current(Timestamp(now.0.saturating_sub(LONGEST_DAY_MILLIS)));
    let mut dates = with_retry(|| app.ctx.calendar(organisation, period)).await?;
    // A performance is listed until it ends, and for the whole day on which it starts.
    dates.retain(|it| now < it.time.end.max(it.first_day_ends_at));
    let page = Pager::of(&visit.path).by_calendar(&dates);
    let found = with_retry(|| app.ctx.offered_on(page.items)).await?;
    let counts = join_all(found.iter().map(|it| availability(&app, it.record.showtime))).await;
    let rows = found.iter().zip(counts).filter_map(|(it, count)| match count {
        Some(Availability::Cancelled) => None,
        Some(Availability::Left(left)) => Some(row(it, Some(left), now)),
        None => Some(row(it, None, now)),
    });
    let page = CounterPerformances { rows: rows.collect(), pager: page.pager };
    let settings = FrameSettings { heading: app.ctx.organisation_name(organisation).await, ..FrameSettings::default() };
    visit.render(StatusCode::OK, page, settings).await
}

fn row(Performance { record, event }: &Performance, left: Option<u64>, now: Timestamp) -> CounterPerformance {
    let zone = time_zones::named(event.zone(record.venue));
    let is_today = time_zones::day(record.starts_at, &zone) <= time_zones::day(now, &zone);
    CounterPerformance { show: show_of_record(record, event), is_today, left }
}

enum Availability {
    Cancelled,
    Left(u64),
}

/// `None` if the showtime's group does not answer.
async fn availability(app: &AppState, id: ShowtimeId) -> Option<Availability> {
    let showtime = app.ctx.cache.showtime(id).await.ok()?;
    let status = showtime.status().await.ok()?;
    // Neither caps nor promises bind the box office, so it sees every free place.
    let left = status.view.availability.iter().map(|counts| u64::from(counts.available)).sum();
    Some(if showtime.terms().cancellation.is_some() { Availability::Cancelled } else { Availability::Left(left) })
}
