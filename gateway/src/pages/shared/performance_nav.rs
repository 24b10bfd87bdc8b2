//! Finds the performance that a back office page is about, for its tabs and its date switch.

use super::view_models::{moment, show};
use crate::common::cluster_level::Feature;
use crate::services::AppState;
use crate::tokens::Caller;
use vestibule_engine::ShowtimeId;
use vestibule_web::views::PerformanceNav;

/// The maximum number of dates in the switch. Half of them come before the current one. A link leads to the others.
const DATES_MAX: usize = 100;

/// The showtime in the path of one of its pages, or in the filter of the order list.
fn showtime_in(path: &str) -> Option<ShowtimeId> {
    let id = match path.strip_prefix("/organiser/orders?") {
        Some(query) => query.split('&').find_map(|pair| pair.strip_prefix("showtime="))?,
        None => path.strip_prefix("/organiser/showtimes/")?.split(['/', '?']).next()?,
    };
    id.parse().ok()
}

/// Returns `None` for other pages, and if a lookup fails: every page also works without the switch.
pub(crate) async fn load_performance_nav(app: &AppState, caller: Caller, path: &str) -> Option<PerformanceNav> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, showtime_in(path)?).await.ok()?;
    if showtime.info.room.is_some() {
        return None;
    }
    let event = app.ctx.cached_event(showtime.info.event).await.ok()?;
    let position = event.on_offer().position(|record| record.showtime == showtime.id()).unwrap_or_default();
    let records = event.on_offer().skip(position.saturating_sub(DATES_MAX / 2)).take(DATES_MAX);
    let dates = records.map(|record| (record.showtime.to_string(), moment(record.starts_at, event.zone(record.venue))));
    let dates = dates.collect();
    let is_canceled = showtime.terms().cancellation.is_some();
    // If the query fails, the link stays, and its page reports the failure.
    let has_pricing = app.ctx.level.supports(Feature::Pricing).await.unwrap_or(true);
    Some(PerformanceNav { show: show(&showtime, Some(&event)), is_canceled, has_pricing, dates })
}
