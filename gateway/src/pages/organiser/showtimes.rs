//! The list of an organisation's showtimes, with their sales statistics.

use super::stats::sale_stats;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::view_models::{moment, show};
use crate::pages::visit::{FrameSettings, Visit, with_retry};
use crate::services::{AppState, Draft};
use crate::tokens::Caller;
use axum::response::Response;
use futures::future::join_all;
use futures::stream::{self, StreamExt};
use http::StatusCode;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use vestibule_api::rights::Scope;
use vestibule_cluster::Consistency;
use vestibule_web::Page;
use vestibule_web::views::{DraftRow, ShowtimeListPage, ShowtimeListRow};

/// How many events are on a page of the list.
const EVENTS_MAX: u32 = 50;
/// How many showtimes are on a page of the list.
const SHOWTIMES_MAX: usize = 200;
/// How many showtimes are queried for statistics concurrently.
const CONCURRENCY: usize = 8;

/// `GET /organiser`. With `?drafts=1` it lists the drafts.
pub(crate) async fn list(caller: Caller, mut visit: Visit, query: Query) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let drafts = with_retry(|| app.sales.list_drafts(organisation)).await?;
    super::jobs::add_unfinished_jobs(&mut visit, caller).await;
    let draft_count = drafts.len() as u64;
    if query.text("drafts").is_some() {
        caller.require_scope(Scope::Sales)?;
        let drafts = Some(draft_rows(&app, caller, drafts).await?);
        let settings =
            FrameSettings { heading: app.ctx.organisation_name(organisation).await, ..FrameSettings::default() };
        return visit
            .render(
                StatusCode::OK,
                &Page::ShowtimeList(ShowtimeListPage { draft_count, drafts, ..ShowtimeListPage::default() }),
                settings,
            )
            .await;
    }
    let past = query.text("past").is_some();
    let after = query.parsed("cursor").ok().flatten();
    let (events, next) = with_retry(|| app.ctx.list_organisation_events(organisation, after, EVENTS_MAX)).await?;
    let now = app.ctx.clock.now();
    let mut showtimes = Vec::new();
    for event in events {
        let Ok(cached_event) = app.ctx.cached_event(event).await else { continue };
        let wanted = cached_event.showtimes.iter().filter(|showtime| (showtime.starts_at <= now) == past);
        showtimes.extend(wanted.map(|showtime| (showtime.showtime, showtime.starts_at, cached_event.clone())));
    }
    showtimes.sort_by_key(|(id, starts_at, _)| (if past { Err(Reverse(*starts_at)) } else { Ok(*starts_at) }, *id));
    showtimes.truncate(SHOWTIMES_MAX);
    let app = &app;
    let rows = stream::iter(showtimes).map(|(id, _, cached_event)| async move {
        let showtime = app.ctx.cache.showtime(id).await.ok()?;
        let figures = match showtime.status().await {
            Ok(status) if caller.require_scope(Scope::Reports).is_ok() => {
                sale_stats(app, caller, &showtime, Some(&cached_event), &status).await.ok()
            }
            _ => None,
        };
        Some((ShowtimeListRow { show: show(&showtime, Some(&cached_event)), figures }, (showtime, cached_event)))
    });
    let (rows, shown): (Vec<_>, Vec<_>) = rows.buffered(CONCURRENCY).filter_map(std::future::ready).unzip().await;
    shown.iter().for_each(|(showtime, cached_event)| visit.add_schedule_change(showtime, Some(cached_event)));
    let groups: BTreeSet<_> = shown.iter().map(|(showtime, _)| showtime.group()).collect();
    let channels = join_all(groups.into_iter().map(|group| app.notifications.cached_relay_capabilities(group))).await;
    visit.details.channels.is_mail_stalled = channels.iter().any(|channels| channels.is_mail_stalled);
    let more = if past { "past=1&" } else { "" };
    let next = next.map(|next| format!("/organiser?{more}cursor={next}"));
    let name = app.ctx.organisation_name(organisation).await;
    let settings = FrameSettings { heading: name, ..FrameSettings::default() };
    visit
        .render(
            StatusCode::OK,
            &Page::ShowtimeList(ShowtimeListPage { rows, past, next, draft_count, drafts: None }),
            settings,
        )
        .await
}

/// Drafts with their titles, in the time zones of their venues.
async fn draft_rows(app: &AppState, caller: Caller, drafts: Vec<Draft>) -> Result<Vec<DraftRow>, Problem> {
    let venues = app.catalogue.list_own_venues(caller).await?;
    let mut rows = Vec::with_capacity(drafts.len());
    for draft in drafts {
        let zone = draft.outline.effective_time_zone(&venues);
        let title = match draft.event {
            // The event cache omits events that have only drafts.
            Some(event) => {
                let event = app.ctx.find_event(event, Consistency::AppliedMin(0)).await.ok().flatten();
                event.map(|event| event.details.title).unwrap_or_default()
            }
            None => draft.outline.event.title.clone(),
        };
        rows.push(DraftRow {
            draft: draft.id.to_string(),
            title,
            starts_at: draft.outline.dates.first().map(|&at| moment(at, zone)),
            more: draft.outline.dates.len().saturating_sub(1) as u64,
            saved_at: moment(draft.changed_at, zone),
        });
    }
    Ok(rows)
}
