//! The start page of the box office: today's performances, then the next ones.

use crate::common::time_zones;
use crate::http::problem::Problem;
use crate::pages::showtime_context::available_count;
use crate::pages::view_models::moment;
use crate::pages::visit::{FrameSettings, Visit, with_retry};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::response::Response;
use futures::future::join_all;
use http::StatusCode;
use vestibule_engine::{EventFilter, EventId, ShowtimeId, Timestamp};
use vestibule_web::Page;
use vestibule_web::views::{CounterPage, CounterPerformance, Show};

const EVENTS_MAX: u32 = 1_000;
const PERFORMANCES_MAX: usize = 1_000;
/// The number of performances whose available places are read.
const COUNTED_MAX: usize = 30;
/// The number of events that are read concurrently.
const CONCURRENCY: usize = 8;
/// No performance of today began earlier than this before now.
const LONGEST_DAY_MILLIS: u64 = 25 * 60 * 60 * 1_000;

/// `GET /organiser/box-office`
pub(crate) async fn list(caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let (app, organisation) = (visit.app.clone(), caller.organiser()?.organisation()?);
    let is_upgrading = !with_retry(|| app.counter.is_supported()).await?;
    let from = Some(Timestamp(app.ctx.clock.now().0.saturating_sub(LONGEST_DAY_MILLIS)));
    let filter = EventFilter { organisation: Some(organisation), from, limit: EVENTS_MAX, ..EventFilter::default() };
    let found = with_retry(|| app.ctx.list_events(filter.clone())).await?;
    let events: Vec<EventId> = found.events.iter().filter(|_| !is_upgrading).map(|event| event.event).collect();
    let mut upcoming = Vec::new();
    for chunk in events.chunks(CONCURRENCY) {
        let reads: Vec<_> = chunk.iter().map(|&event| performances_of(&app, event)).collect();
        upcoming.extend(join_all(reads).await.into_iter().flatten());
    }
    upcoming.sort_by_key(|(id, row)| (row.show.starts_at.millis, *id));
    upcoming.truncate(PERFORMANCES_MAX);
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

/// An event's performances from today on. The list is empty if the event cannot be read.
async fn performances_of(app: &AppState, id: EventId) -> Vec<(ShowtimeId, CounterPerformance)> {
    let Ok(event) = app.ctx.cached_event(id).await else { return Vec::new() };
    let mut rows = Vec::new();
    for record in event.on_offer() {
        let zone = time_zones::named(event.zone(record.venue));
        let (day, today) = (time_zones::day(record.starts_at, &zone), time_zones::day(app.ctx.clock.now(), &zone));
        if day >= today {
            let venue = event.venues().find(|venue| venue.venue == record.venue);
            let show = Show {
                showtime: record.showtime.to_string(),
                event: Some(id.to_string()),
                title: event.event.details.title.clone(),
                starts_at: moment(record.starts_at, event.zone(record.venue)),
                venue: venue.map(|venue| venue.name.clone()),
                city: None,
            };
            rows.push((record.showtime, CounterPerformance { show, is_today: day == today, left: None }));
        }
    }
    rows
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
