//! The figures of a tour's dates, for its dashboard.

use super::round_cap::cap_view;
use super::stats::sale_stats;
use crate::cache::{CachedEvent, Showtime, Status};
use crate::http::problem::Problem;
use crate::pages::shared::view_models::show;
use crate::services::AppState;
use crate::tokens::Caller;
use futures::{StreamExt, TryStreamExt, stream};
use std::sync::Arc;
use vestibule_engine::{RoundStatus, Shortage, ShowtimeId, ShowtimeState, Tier};
use vestibule_web::views::{DateStats, RoundStats, SaleStatsView, TierStock, TourStats};

const CONCURRENCY: usize = 8;

/// The figures and the showtimes of a tour's dates. `status` is that of a round.
pub(super) async fn load(
    app: &AppState,
    caller: Caller,
    event: Option<&CachedEvent>,
    status: &Status,
) -> Result<(TourStats, Vec<Arc<Showtime>>), Problem> {
    let listed = status.tour_listing().into_iter().flat_map(|listing| &listing.dates);
    let published = listed.filter(|date| date.state != ShowtimeState::Provisioning);
    let reads: Vec<_> = published.map(|date| load_date(app, caller, event, date.showtime, date.state)).collect();
    let (dates, showtimes): (Vec<DateStats>, Vec<_>) = stream::iter(reads).buffered(CONCURRENCY).try_collect().await?;
    let has_one_currency = dates.windows(2).all(|it| it[0].figures.paid.currency == it[1].figures.paid.currency);
    let stats = TourStats {
        has_one_currency: has_one_currency && !dates.is_empty(),
        dates,
        rounds: status.tour().into_iter().flat_map(|tour| &tour.rounds).map(round_stats).collect(),
        has_reached_cap: status.sale.supply.shortage == Some(Shortage::CapReached),
        shortfall: status.sale.supply.shortfall,
    };
    Ok((stats, showtimes))
}

fn round_stats(round: &RoundStatus) -> RoundStats {
    RoundStats {
        round: round.round.to_string(),
        name: round.name.clone(),
        state: round.state.as_str(),
        taken: round.taken,
        cap: round.cap.map(cap_view),
    }
}

/// Replaces the seats and the money in a round's figures with the sums over all dates.
pub(super) fn sum_into(stats: &TourStats, total: &mut SaleStatsView) {
    let sum = |of: fn(&SaleStatsView) -> u64| stats.dates.iter().map(|date| of(&date.figures)).sum();
    total.sold = sum(|it| it.sold);
    total.held = sum(|it| it.held);
    total.orders = sum(|it| it.orders);
    let selling = stats.dates.iter().filter(|date| !date.is_replaced && !date.is_cancelled).map(|date| &date.figures);
    let free: u64 = selling.map(|it| it.seats - it.blocked - it.sold - it.held).sum();
    total.seats = free + total.sold + total.held;
    total.blocked = 0;
    if let Some(first) = stats.dates.first() {
        total.paid = first.figures.paid.clone();
        total.paid.amount = stats.dates.iter().map(|date| date.figures.paid.amount).fold(0, i64::saturating_add);
    }
}

async fn load_date(
    app: &AppState,
    caller: Caller,
    event: Option<&CachedEvent>,
    id: ShowtimeId,
    state: ShowtimeState,
) -> Result<(DateStats, Arc<Showtime>), Problem> {
    let showtime = app.ctx.cache.showtime(id).await?;
    let status = showtime.status().await?;
    let figures = sale_stats(app, caller, &showtime.queue(), event, &status).await?;
    let options = showtime.options().await?;
    let now = app.ctx.clock.now();
    let stock = |tier: &Tier| Some(TierStock { name: tier.name.clone(), left: options.tickets_left(tier.id, now)? });
    let stats = DateStats {
        show: show(&showtime, event),
        figures,
        is_cancelled: showtime.terms().cancellation.is_some(),
        is_replaced: state == ShowtimeState::Archived,
        tiers: status.sale.prices.tiers.iter().filter_map(stock).collect(),
    };
    Ok((stats, showtime))
}
