//! Gives performances the corrections of their venue's plan.

use super::service::SalesService;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::running_time::LENGTH_MINUTES_MAX;
use crate::services::context::Context;
use crate::services::context::jobs::{Task, require_applied};
use futures::{StreamExt, TryStreamExt, stream};
use std::cmp::Reverse;
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{
    GetShowtimeRecord, JobOption, Millis, OrganisationId, RequestId, SeatMap, ShowtimeChange, ShowtimeId,
    ShowtimeRecord, VenueId,
};

/// How many events are queried concurrently.
const EVENT_CONCURRENCY: usize = 16;

/// One step of a plan correction. Idempotent.
pub(super) async fn install_seat_map(ctx: &Context, job: u64, id: ShowtimeId) -> Result<(), ServiceError> {
    let ShowtimeRecord { venue, event, seat_map_version: version, .. } =
        *ctx.cluster.read(GetShowtimeRecord(id)).await?.ok_or_else(no_such_showtime)?;
    let map = Arc::clone(&ctx.cache.layout_version(venue, version).await?.map);
    require_applied(ctx.apply_changes(job, id, vec![ShowtimeChange::SeatMap(venue, version, map)]).await?)?;
    ctx.cache.showtime(id).await?.record_seat_map_version(version);
    ctx.event_cache.evict(event);
    Ok(())
}

/// A venue's showtimes, latest first, from linearizable reads.
pub(super) async fn read_venue_showtimes(
    ctx: &Context,
    organisation: OrganisationId,
    venue: VenueId,
) -> Result<Vec<ShowtimeRecord>, ServiceError> {
    let events = stream::iter(ctx.read_organisation_events(organisation).await?);
    let mut all: Vec<_> = events.map(|it| ctx.read_showtimes(it)).buffered(EVENT_CONCURRENCY).try_concat().await?;
    all.retain(|it| it.venue == venue);
    all.sort_by_key(|it| Reverse(it.starts_at));
    Ok(all)
}

/// Those of these showtimes that have not ended.
pub(in crate::services) async fn current_showtimes(
    ctx: &Context,
    records: Vec<ShowtimeRecord>,
) -> Result<Vec<ShowtimeRecord>, ServiceError> {
    let now = ctx.clock.now();
    let mut current = Vec::new();
    for record in records {
        let is_recent = record.starts_at + Millis::from_secs(u64::from(LENGTH_MINUTES_MAX) * 60) > now;
        if now < record.starts_at || is_recent && ctx.cached_event(record.event).await?.is_current(&record, now) {
            current.push(record);
        }
    }
    Ok(current)
}

/// Plan corrections skip performances that have ended, so one that is rescheduled catches up before it sells again.
pub(super) async fn install_current_plan(sales: &SalesService, showtime: &Showtime) -> Result<(), ServiceError> {
    let id = showtime.id();
    let record = sales.ctx.cluster.read(GetShowtimeRecord(id)).await?.ok_or_else(no_such_showtime)?;
    if sales.ctx.cached_event(record.event).await?.is_current(&record, sales.ctx.clock.now()) {
        return Ok(());
    }
    let own = sales.ctx.cache.layout_version(record.venue, record.seat_map_version).await?;
    let latest = sales.ctx.cache.latest_layout(record.venue, Duration::ZERO).await?;
    if latest.seat_map_version == own.seat_map_version || !is_correction_of(&latest.map, &own.map) {
        return Ok(());
    }
    let options = vec![JobOption::CurrentPlan(id, latest.seat_map_version)];
    let begin = Task::CorrectPlan.begin(record.organisation, None, options)?;
    sales.ctx.begin_job(RequestId(sales.ctx.ids.draw()), begin).await?.outcome()?;
    sales.finish_jobs_of(record.organisation, &[id]).await
}

/// Whether a plan keeps the price bands of an earlier one, and the id of every seat.
fn is_correction_of(plan: &SeatMap, earlier: &SeatMap) -> bool {
    let seats = plan.seats().take(earlier.seat_count());
    plan.categories == earlier.categories && seats.map(|it| &it.guid).eq(earlier.seats().map(|it| &it.guid))
}
