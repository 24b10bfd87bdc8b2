//! The start page of the box office: today's performances, then the next ones.

use crate::cache::CachedEvent;
use crate::common::cluster_level::Feature;
use crate::common::time_zones;
use crate::http::problem::Problem;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::available_count;
use crate::pages::shared::view_models::show_of_record;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{AppState, Period};
use crate::tokens::Caller;
use axum::response::Response;
use futures::future::join_all;
use http::StatusCode;
use vestibule_engine::{ShowtimeId, ShowtimeRecord, Timestamp};
use vestibule_web::Page;
use vestibule_web::views::{CounterPage, CounterPerformance};

const PERFORMANCES_MAX: usize = 5_000;
/// The number of performances whose available places are read.
const COUNTED_MAX: usize = 30;
/// No performance of today began earlier than this before now.
const LONGEST_DAY_MILLIS: u64 = 25 * 60 * 60 * 1_000;

/// `GET /organiser/box-office`
pub(crate) async fn list(caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let is_upgrading = !with_retry(|| app.ctx.level.supports(Feature::Counter)).await?;
    let now = app.ctx.clock.now();
    let period = Period::Current(Timestamp(now.0.saturating_sub(LONGEST_DAY_MILLIS)));
    let found = with_retry(|| app.ctx.performances_by_date(organisation, period, PERFORMANCES_MAX)).await?;
    let upcoming: Vec<_> = found
        .iter()
        .filter(|_| !is_upgrading)
        .filter_map(|(record, event)| Some((record.showtime, row(record, event, now)?)))
        .collect();
    let reads: Vec<_> = upcoming.iter().take(COUNTED_MAX).map(|(id, _)| availability(&app, *id)).collect();
    let mut counts = join_all(reads).await.into_iter();
    let rows = upcoming.into_iter().filter_map(|(_, row)| match counts.next().flatten() {
        Some(Availability::Cancelled) => None,
        Some(Availability::Left(left)) => Some(CounterPerformance { left: Some(left), ..row }),
        None => Some(row),
    });
    let page = Page::Counter(CounterPage::Performances { rows: rows.collect(), is_upgrading });
    let settings = FrameSettings { heading: app.ctx.organisation_name(organisation).await, ..FrameSettings::default() };
    visit.render(StatusCode::OK, &page, settings).await
}

/// A performance is listed until it ends, and for the whole day on which it starts.
fn row(record: &ShowtimeRecord, event: &CachedEvent, now: Timestamp) -> Option<CounterPerformance> {
    let zone = time_zones::named(event.zone(record.venue));
    let day = time_zones::day(record.starts_at, &zone);
    let today = time_zones::day(now, &zone);
    let is_listed =
        record.state != vestibule_engine::ShowtimeState::Archived && (day == today || event.is_current(record, now));
    is_listed.then(|| CounterPerformance { show: show_of_record(record, event), is_today: day <= today, left: None })
}

enum Availability {
    Cancelled,
    Left(u64),
}

/// `None` if the showtime's group does not answer.
async fn availability(app: &AppState, id: ShowtimeId) -> Option<Availability> {
    let showtime = app.ctx.cache.showtime(id).await.ok()?;
    let left = available_count(&showtime.status().await.ok()?.view);
    Some(if showtime.terms().cancellation.is_some() { Availability::Cancelled } else { Availability::Left(left) })
}
