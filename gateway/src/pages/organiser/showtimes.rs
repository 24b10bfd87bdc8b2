//! The list of an organisation's showtimes, with their sales statistics.

use super::readiness::row_readiness;
use super::stats::sale_stats;
use crate::cache::{CachedEvent, Showtime};
use crate::common::error::ServiceError;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::about::show_with_changes;
use crate::pages::shared::pager::Pager;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{AppState, Draft, Period};
use crate::tokens::Caller;
use axum::response::Response;
use futures::FutureExt;
use futures::future::join_all;
use futures::stream::{self, StreamExt};
use http::StatusCode;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use vestibule_api::rights::Scope;
use vestibule_cluster::Consistency;
use vestibule_engine::{EventId, ShowtimeId, ShowtimeRecord, ShowtimeState};
use vestibule_web::views::{DraftRow, Money, PagerView, RunTotals, SaleStatsView, ShowtimeListPage, ShowtimeListRow};

/// How many dates a row sums up. A page also ends once its events have so many.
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
            .render(StatusCode::OK, ShowtimeListPage { draft_count, drafts, ..ShowtimeListPage::default() }, settings)
            .await;
    }
    let past = query.text("past").is_some();
    let pager = Pager::of(&visit.path);
    let now = app.ctx.clock.now();
    let app = &app;
    let only = query.parsed::<EventId>("event")?;
    let period = if past { Period::Past(now) } else { Period::Current(now) };
    let (listed, pager) = with_retry(|| select_rows(app, caller, period, only, &pager)).await?;
    // Only staff who can resolve a warning see it.
    let mut checked = None;
    if !past && caller.require_scope(Scope::Sales).is_ok() {
        let ids: Vec<_> = listed.iter().flat_map(|(_, dates)| offered_ids(dates)).collect();
        checked = Some(app.readiness.check_dates(organisation, &ids).boxed().await);
    }
    let mut rows = Vec::new();
    let mut groups = BTreeSet::new();
    for (event, dates) in listed {
        let counted: Vec<_> = dates.iter().take(SHOWTIMES_MAX).map(|it| it.showtime).collect();
        let found = stream::iter(counted).map(|id| load_date(app, caller, id, &event)).buffered(CONCURRENCY);
        let found: Vec<_> = found.filter_map(std::future::ready).collect().await;
        // Replaced sales count in the totals, but they are no further dates.
        let offered: Vec<_> = dates.iter().filter(|it| it.state != ShowtimeState::Archived).collect();
        let is_offered = |it: &Showtime| offered.iter().any(|date| date.showtime == it.id());
        let Some((lead, own)) = found.iter().min_by_key(|(it, _)| (!is_offered(it), it.terms().cancellation.is_some()))
        else {
            continue;
        };
        let mut figures = own.clone();
        let mut summed = 1;
        let mut other_net_sales: Vec<Money> = Vec::new();
        for (other, more) in found.iter().filter(|it| it.0.id() != lead.id()) {
            let (Some(sum), Some(more)) = (&mut figures, more) else { continue };
            sum.sold += more.sold;
            sum.seats += if is_offered(other) && other.terms().cancellation.is_none() { more.seats } else { 0 };
            summed += usize::from(is_offered(other));
            let mut sums = std::iter::once(&mut sum.paid).chain(&mut other_net_sales);
            match sums.find(|it| it.currency == more.paid.currency) {
                Some(paid) => paid.amount = paid.amount.saturating_add(more.paid.amount),
                None => other_net_sales.push(more.paid.clone()),
            }
        }
        let totals = match &dates[..] {
            [_, .., last] => Some(RunTotals {
                date_count: offered.len().max(1),
                summed_count: summed,
                other_net_sales,
                furthest_date: moment(last.starts_at, event.zone(last.venue)),
            }),
            _ => None,
        };
        let readiness = checked.as_ref().and_then(|checked| row_readiness(offered_ids(&dates), checked));
        rows.push(ShowtimeListRow { show: show_with_changes(lead, Some(&event)), figures, totals, readiness });
        groups.insert(lead.group());
    }
    let channels = join_all(groups.into_iter().map(|group| app.notifications.cached_relay_capabilities(group))).await;
    visit.frame.channels.is_mail_stalled = channels.iter().any(|channels| channels.is_mail_stalled);
    let name = app.ctx.organisation_name(organisation).await;
    let settings = FrameSettings { heading: name, ..FrameSettings::default() };
    visit
        .render(StatusCode::OK, ShowtimeListPage { rows, past, next: None, draft_count, drafts: None, pager }, settings)
        .await
}

/// The dates that have not been replaced.
fn offered_ids(dates: &[ShowtimeRecord]) -> Vec<ShowtimeId> {
    dates.iter().filter(|it| it.state != ShowtimeState::Archived).map(|it| it.showtime).collect()
}

/// An event, and those of its dates that one row sums up.
type Row = (Arc<CachedEvent>, Vec<ShowtimeRecord>);

/// One row per event or, with `only`, per date of that event. Also returns the links to other pages.
async fn select_rows(
    app: &AppState,
    caller: Caller,
    period: Period,
    only: Option<EventId>,
    pager: &Pager,
) -> Result<(Vec<Row>, Option<PagerView>), ServiceError> {
    if let Some(id) = only {
        let event = app.ctx.cached_event(id).await?;
        caller.organiser()?.require_owner(event.event.organisation)?;
        let dates = period.select(&event);
        let page = pager.by_date(&dates, |day| match period {
            Period::Past(_) => dates.partition_point(|it| event.date_of(it).first_day > day),
            _ => event.position_of_day(&dates, day),
        });
        let rows = page.items.iter().map(|&it| (Arc::clone(&event), vec![it.clone()]));
        return Ok((rows.collect(), page.pager));
    }
    let mut ids = Vec::new();
    let mut date_counts = BTreeMap::new();
    for date in app.ctx.calendar(caller.organiser()?.organisation()?, period).await? {
        let count = date_counts.entry(date.event).or_insert(0);
        if *count == 0 {
            ids.push(date.event);
        }
        *count += 1;
    }
    let page = pager.by_weight(&ids, SHOWTIMES_MAX, |id| date_counts[id]);
    let mut rows = Vec::new();
    for &id in page.items {
        let event = match app.ctx.cached_event(id).await {
            Err(error) if error.is_not_found() => continue,
            event => event?,
        };
        let dates = period.select(&event).into_iter().cloned().collect();
        rows.push((event, dates));
    }
    Ok((rows, page.pager))
}

async fn load_date(
    app: &AppState,
    caller: Caller,
    id: ShowtimeId,
    event: &CachedEvent,
) -> Option<(Arc<Showtime>, Option<SaleStatsView>)> {
    let showtime = app.ctx.cache.showtime(id).await.ok()?;
    let figures = match showtime.status().await {
        Ok(status) if caller.require_scope(Scope::Reports).is_ok() => {
            sale_stats(app, caller, &showtime.queue(), Some(event), &status).await.ok()
        }
        _ => None,
    };
    Some((showtime, figures))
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
