//! Sales statistics for the live dashboard and the showtime list.

use crate::cache::{CachedEvent, Queue, Status};
use crate::http::problem::Problem;
use crate::pages::shared::view_models::{moment, money, show_of_queue};
use crate::services::{Amounts, AppState};
use crate::tokens::Caller;
use vestibule_engine::{Method, OrderState, QueueState};
use vestibule_web::views::{Outstanding, QueueStatsView, SaleState, SaleStatsView};

pub(super) fn outstanding(amounts: &Amounts) -> Outstanding {
    let mut outstanding = Outstanding::new(money(amounts.refund_due), money(amounts.unallocated));
    outstanding.written_off = money(amounts.written_off);
    outstanding
}

/// Builds a sale's statistics from its status and report.
pub(super) async fn sale_stats(
    app: &AppState,
    caller: Caller,
    queue: &Queue,
    cached_event: Option<&CachedEvent>,
    status: &Status,
) -> Result<SaleStatsView, Problem> {
    let (report, amounts) = app.back_office.get_showtime_totals(caller, queue.id()).await?;
    let view = &status.view;
    let sum = |of: fn(&vestibule_engine::CategoryCounts) -> u32| -> u64 {
        report.categories.iter().map(|category| u64::from(of(category))).sum()
    };
    let available = sum(|c| c.available);
    let held = sum(|c| c.held);
    let sold = sum(|c| c.sold);
    let blocked = sum(|c| c.blocked);
    let state = match view.state {
        QueueState::Scheduled | QueueState::Prequeue => SaleState::Soon,
        QueueState::Closed => SaleState::Closed,
        _ if status.sale.supply.is_sold_out() => SaleState::SoldOut,
        QueueState::Paused => SaleState::Paused,
        QueueState::Open => SaleState::Selling,
    };
    let admission = &view.sale.admission;
    let line = matches!(view.sale.method, Method::Draw | Method::Fifo).then(|| QueueStatsView {
        waiting: status.sale.queue.waiting,
        left: report.queue.left,
        rate_max: admission.rate_per_minute,
        inside: view.active,
        inside_max: admission.active_max,
    });
    Ok(SaleStatsView {
        state,
        opens_at: view.sale.opens_at.map(|at| moment(at, show_of_queue(queue, cached_event).starts_at.zone.as_deref())),
        sold,
        held,
        blocked,
        seats: available + held + sold + blocked,
        unsold: status.sale.supply.open + status.sale.supply.held,
        paid: money(amounts.net),
        chargebacks: money(amounts.withdrawn),
        orders: report.orders.get(&OrderState::Completed).copied().unwrap_or_default(),
        line,
    })
}
