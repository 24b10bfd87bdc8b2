//! Finds the performance or tour that a back office page is about, for its tabs and its date switch.

use super::view_models::{moment, show};
use crate::services::AppState;
use crate::tokens::Caller;
use vestibule_engine::{ShowtimeId, TourId};
use vestibule_web::views::{PerformanceLink, PerformanceNav, RoundLink, TourNav};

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
    let event = app.ctx.cached_event(showtime.info.event).await.ok()?;
    let position = event.on_offer().position(|record| record.showtime == showtime.id()).unwrap_or_default();
    let records = event.on_offer().skip(position.saturating_sub(DATES_MAX / 2)).take(DATES_MAX);
    let dates = records.map(|record| PerformanceLink {
        id: record.showtime.to_string(),
        starts_at: moment(record.starts_at, event.zone(record.venue)),
    });
    let dates = dates.collect();
    let is_canceled = showtime.terms().cancellation.is_some();
    Some(PerformanceNav { show: show(&showtime, Some(&event)), is_canceled, dates })
}

/// Returns `None` unless the page is about a tour or one of its rounds or dates, and if a lookup fails.
pub(crate) async fn load_tour_nav(app: &AppState, caller: Caller, path: &str) -> Option<TourNav> {
    let named = path.strip_prefix("/organiser/tours/").and_then(|rest| rest.split(['/', '?']).next()?.parse().ok());
    let id = named.map(TourId::first_round).or_else(|| showtime_in(path)).filter(|id| id.tour().is_some())?;
    let status = app.queue.get_own_gated(caller, id).await.ok()?.status().await.ok()?;
    let tour = status.tour()?;
    Some(TourNav {
        tour: tour.tour.to_string(),
        round: if named.is_some() { tour.current_round } else { status.queue().showtime() }.to_string(),
        is_shared: id.is_round(),
        has_several_dates: tour.dates.len() > 1,
        counts_addresses: tour.limit.seats_max.is_some() && tour.limit.counts_addresses,
        is_superseded: status.is_superseded(id.own_queue()),
        rounds: tour.rounds.iter().map(|it| RoundLink { round: it.round.to_string(), name: it.name.clone() }).collect(),
    })
}
