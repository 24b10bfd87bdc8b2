//! The figures of a tour's dates, for its dashboard.

use super::stats::sale_stats;
use crate::cache::{CachedEvent, Showtime, Status};
use crate::http::problem::Problem;
use crate::pages::shared::view_models::show;
use crate::services::AppState;
use crate::tokens::Caller;
use futures::{StreamExt, TryStreamExt, stream};
use serde::Serialize;
use std::sync::Arc;
use vestibule_engine::{ShowtimeId, ShowtimeState, Tier};
use vestibule_web::views::{SaleStatsView, Show};

const CONCURRENCY: usize = 8;

#[derive(Serialize)]
pub(super) struct TourStats {
    dates: Vec<DateStats>,
    /// Amounts in different currencies have no sum.
    has_one_currency: bool,
}

#[derive(Serialize)]
struct DateStats {
    #[serde(skip)]
    showtime: Arc<Showtime>,
    show: Show,
    figures: SaleStatsView,
    is_cancelled: bool,
    /// A replaced date's successor has its sold seats as blocked ones.
    is_replaced: bool,
    tiers: Vec<TierStock>,
}

/// The tickets that are left in a tier with a quota.
#[derive(Serialize)]
struct TierStock {
    name: String,
    left: u32,
}

impl TourStats {
    /// `status` is that of a round.
    pub(super) async fn load(
        app: &AppState,
        caller: Caller,
        event: Option<&CachedEvent>,
        status: &Status,
    ) -> Result<Self, Problem> {
        let listed = status.tour_listing().into_iter().flat_map(|listing| &listing.dates);
        let published = listed.filter(|date| date.state != ShowtimeState::Provisioning);
        let reads: Vec<_> = published.map(|date| load_date(app, caller, event, date.showtime, date.state)).collect();
        let dates: Vec<DateStats> = stream::iter(reads).buffered(CONCURRENCY).try_collect().await?;
        let has_one_currency = dates.windows(2).all(|it| it[0].figures.paid.currency == it[1].figures.paid.currency);
        Ok(Self { has_one_currency: has_one_currency && !dates.is_empty(), dates })
    }

    pub(super) fn showtimes(&self) -> Vec<Arc<Showtime>> {
        self.dates.iter().map(|date| Arc::clone(&date.showtime)).collect()
    }

    /// Replaces the seats and the money in a round's figures with the sums over all dates.
    pub(super) fn sum_into(&self, total: &mut SaleStatsView) {
        let sum = |of: fn(&SaleStatsView) -> u64| self.dates.iter().map(|date| of(&date.figures)).sum();
        total.sold = sum(|it| it.sold);
        total.held = sum(|it| it.held);
        total.orders = sum(|it| it.orders);
        let selling =
            self.dates.iter().filter(|date| !date.is_replaced && !date.is_cancelled).map(|date| &date.figures);
        let free: u64 = selling.map(|it| it.seats - it.blocked - it.sold - it.held).sum();
        total.seats = free + total.sold + total.held;
        total.blocked = 0;
        if let Some(first) = self.dates.first() {
            total.paid = first.figures.paid.clone();
            total.paid.amount = self.dates.iter().map(|date| date.figures.paid.amount).fold(0, i64::saturating_add);
        }
    }
}

async fn load_date(
    app: &AppState,
    caller: Caller,
    event: Option<&CachedEvent>,
    id: ShowtimeId,
    state: ShowtimeState,
) -> Result<DateStats, Problem> {
    let showtime = app.ctx.cache.showtime(id).await?;
    let status = showtime.status().await?;
    let figures = sale_stats(app, caller, &showtime, event, &status).await?;
    let options = showtime.options().await?;
    let now = app.ctx.clock.now();
    let stock = |tier: &Tier| Some(TierStock { name: tier.name.clone(), left: options.tickets_left(tier.id, now)? });
    Ok(DateStats {
        show: show(&showtime, event),
        figures,
        is_cancelled: showtime.terms().cancellation.is_some(),
        is_replaced: state == ShowtimeState::Archived,
        tiers: status.sale.prices.tiers.iter().filter_map(stock).collect(),
        showtime,
    })
}
