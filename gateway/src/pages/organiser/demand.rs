//! Demand statistics: the conversion funnel of one showtime, and a comparison of several.

use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::shared::about::show_with_changes;
use crate::pages::shared::pager::Pager;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::{moment, money, show_of_record};
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{COMPARED_MAX, DemandReport, Performance, Period};
use crate::tokens::Caller;
use axum::extract::RawQuery;
use axum::response::Response;
use futures::stream::{self, StreamExt};
use http::StatusCode;
use vestibule_engine::{Demand, OrganisationId, QueueState, ShowtimeId, Timestamp};
use vestibule_web::PageView;
use vestibule_web::views::{
    Comparison, FunnelStep, SalesMilestone, Show, ShowChoice, ShowtimeStatsView, StatisticsPage,
};

/// How many showtimes are compared by default.
const DEFAULT_COMPARED: usize = 5;
/// How many showtimes are queried concurrently.
const CONCURRENCY: usize = 4;

/// `GET /organiser/showtimes/{id}/figures`
pub(crate) async fn show_one(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let found = with_retry(|| app.back_office.get_demand_report(caller, id)).await?;
    let mut dates: Vec<_> = found.cached_event.on_offer().map(|other| (other.starts_at, other.showtime)).collect();
    dates.sort_by_key(|(at, _)| at.0.abs_diff(found.showtime.starts_at().0));
    let dates = dates.iter().take(COMPARED_MAX).map(|(_, id)| id.to_string()).collect();
    let page = StatisticsPage { stats: demand_stats(&found).await, dates };
    render_page(visit, found.showtime.info.organisation, page).await
}

/// `GET /organiser/figures`, with one `show` parameter per showtime. If a showtime is unavailable, the page shows the
/// others and is marked as incomplete.
pub(crate) async fn compare(caller: Caller, visit: Visit, RawQuery(query): RawQuery) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let now = app.ctx.clock.now();
    let pairs = form_urlencoded::parse(query.as_deref().unwrap_or_default().as_bytes());
    let mut ids: Vec<ShowtimeId> =
        pairs.filter(|(name, _)| name == "show").filter_map(|(_, id)| id.parse().ok()).collect();
    ids.sort_unstable();
    ids.dedup();
    if ids.is_empty() {
        let mut nearest = with_retry(|| app.ctx.calendar(organisation, Period::Around(now))).await?;
        nearest.truncate(DEFAULT_COMPARED);
        ids = with_retry(|| app.ctx.offered_on(&nearest)).await?.iter().map(|it| it.record.showtime).collect();
    }
    let is_cut = ids.len() > COMPARED_MAX;
    ids.truncate(COMPARED_MAX);
    let found = stream::iter(ids.clone()).map(async |id| match app.back_office.get_demand_report(caller, id).await {
        Ok(found) => Ok(demand_stats(&found).await),
        Err(error) => Err(error.is_server_error()),
    });
    let found: Vec<_> = found.buffered(CONCURRENCY).collect().await;
    let is_incomplete = found.iter().any(|found| matches!(found, Err(true)));
    let mut shows: Vec<_> = found.into_iter().flatten().collect();
    shows.sort_by_key(|figures| figures.show.starts_at.millis);
    let dates = with_retry(|| app.ctx.calendar(organisation, Period::All)).await?;
    let pager = Pager::of(&visit.path);
    let is_choosing = pager.is_requested();
    let page = pager.or_start_near(&dates, now).by_calendar(&dates);
    let listed = with_retry(|| app.ctx.offered_on(page.items)).await?;
    let choices = choices(&listed, &shows, &ids);
    let max = COMPARED_MAX as u64;
    let page = Comparison { shows, choices, max, is_cut, is_incomplete, is_choosing, pager: page.pager };
    render_page(visit, organisation, page).await
}

async fn render_page(visit: Visit, organisation: OrganisationId, page: impl PageView) -> Result<Response, Problem> {
    let settings =
        FrameSettings { heading: visit.app.ctx.organisation_name(organisation).await, ..FrameSettings::default() };
    visit.render(StatusCode::OK, page, settings).await
}

/// The performances of one page, after those of other pages that are being compared.
fn choices(listed: &[Performance], compared: &[ShowtimeStatsView], chosen: &[ShowtimeId]) -> Vec<ShowChoice> {
    let choice = |show: Show, is_chosen| ShowChoice {
        showtime: show.showtime,
        title: show.title,
        starts_at: show.starts_at,
        is_chosen,
    };
    let on_page: Vec<_> = listed
        .iter()
        .map(|it| choice(show_of_record(&it.record, &it.event), chosen.contains(&it.record.showtime)))
        .collect();
    let elsewhere = compared.iter().filter(|it| on_page.iter().all(|other| other.showtime != it.show.showtime));
    let mut all: Vec<_> = elsewhere.map(|it| choice(it.show.clone(), true)).collect();
    all.extend(on_page);
    all
}

async fn demand_stats(found: &DemandReport) -> ShowtimeStatsView {
    let showtime = &found.showtime;
    let demand = &found.demand;
    let steps = found.steps();
    let all = steps.first().map_or(0, |step| step.reached);
    let steps = steps.iter().map(|step| FunnelStep {
        name: step.name.to_owned(),
        reached: step.reached,
        percent: percent(step.reached, all),
        still: step.stage.still,
        gave_up: step.stage.gave_up,
    });
    let is_closed = showtime.status().await.is_ok_and(|status| status.view.state == QueueState::Closed);
    let at = |at: Timestamp| moment(at, found.cached_event.zone(showtime.info.venue));
    let [gross, returned, net] = [found.amounts.gross, found.amounts.refunded, found.amounts.net].map(money);
    ShowtimeStatsView {
        show: show_with_changes(showtime, Some(&found.cached_event)),
        steps: steps.collect(),
        paid_outside: found.paid_without_queue(),
        is_over: is_closed || demand.sold == demand.for_sale,
        for_sale: demand.for_sale,
        sold: demand.sold,
        sold_percent: percent(demand.sold, demand.for_sale),
        opened_at: demand.opened_at.map(at),
        sold_within: demand.sold_within,
        sold_after: Demand::PERCENTS
            .into_iter()
            .zip(found.sold_after_secs())
            .map(|(percent, seconds)| SalesMilestone { percent, seconds })
            .collect(),
        gross,
        returned,
        net,
        outstanding: Some(super::stats::outstanding(&found.amounts)),
    }
}

/// A rounded percentage that reaches 100 only if `part` equals `all`.
fn percent(part: u64, all: u64) -> u64 {
    let rounded = (part * 100 + all / 2).checked_div(all).unwrap_or(0);
    if part < all { rounded.min(99) } else { rounded }
}
