//! Gives a performance that had ended the corrections that its venue's plan has had since.

use super::service::SalesService;
use crate::cache::Showtime;
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::services::context::jobs::Task;
use std::time::Duration;
use vestibule_cluster::CallError;
use vestibule_engine::{JobOption, RequestId, SeatMap};

/// Plan corrections skip performances that have ended, so one that is rescheduled catches up before it sells again.
pub(super) async fn install_current_plan(sales: &SalesService, showtime: &Showtime) -> Result<(), ServiceError> {
    let id = showtime.id();
    let record = sales.ctx.cluster.showtime_record(id).await?.ok_or_else(no_such_showtime)?;
    if sales.ctx.cached_event(record.event).await?.is_current(&record, sales.ctx.clock.now()) {
        return Ok(());
    }
    let own = sales.ctx.cache.layout_version(record.venue, record.seat_map_version).await?;
    let latest = sales.ctx.cache.latest_layout(record.venue, Duration::ZERO).await?;
    if latest.seat_map_version == own.seat_map_version || !is_correction_of(&latest.map, &own.map) {
        return Ok(());
    }
    if !sales.ctx.level.supports(Feature::Timetables).await? {
        // The API accepts this move at every level.
        return Ok(());
    }
    let options = vec![JobOption::CurrentPlan(id, latest.seat_map_version)];
    let begin = Task::CorrectPlan.begin(record.organisation, None, options)?;
    sales.ctx.begin_job(RequestId(sales.ctx.ids.draw()), begin).await?.ok_or(CallError::Upgrading)?.outcome()?;
    sales.finish_jobs_of(record.organisation, &[id]).await
}

/// Whether a plan keeps the price bands of an earlier one, and the id of every seat.
fn is_correction_of(plan: &SeatMap, earlier: &SeatMap) -> bool {
    let seats = plan.seats().take(earlier.seat_count());
    plan.categories == earlier.categories && seats.map(|it| &it.guid).eq(earlier.seats().map(|it| &it.guid))
}
