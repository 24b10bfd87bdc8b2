//! Corrects a venue's time zone, so that its performances and their deadlines keep their local times.

use super::batches::JOB_DATES_MAX;
use super::current_plan::{current_showtimes, read_venue_showtimes};
use super::date_settings::DateSettings;
use super::service::SalesService;
use super::timetable::{Move, Timetable};
use super::timetable_service::TimetableService;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::{effects, time_zones};
use crate::services::context::Context;
use crate::services::context::jobs::{DocumentScope, Task};
use vestibule_engine::{
    AmendVenue, FirstCommand, JobOption, OrganisationId, PromoCode, PromoCodeView, QueueState, RequestId,
    SaleAmendment, SalePatch, ShowtimeChange, ShowtimeId, ShowtimeRecord, Timestamp, VenueId,
};

fn same_local_time(at: Timestamp, zones: [Option<&str>; 2]) -> Option<Timestamp> {
    let [from, to] = zones.map(time_zones::named);
    time_zones::same_local_time(at, &from, &to)
}

impl TimetableService {
    /// Makes an amendment that includes a time zone. It needs the digest of the venue whose zone is `former_zone`.
    pub(crate) async fn correct_time_zone(
        &self,
        organisation: OrganisationId,
        former_zone: Option<String>,
        amend: AmendVenue,
    ) -> Result<(), ServiceError> {
        let venue = amend.venue;
        let zone = amend.time_zone.clone().unwrap_or_default();
        let mut records = settled_showtimes(&self.sales, organisation, venue).await?;
        // One command corrects all starts. Performances that have ended and do not fit into it keep their instants.
        let omitted = records.split_off(records.len().min(JOB_DATES_MAX));
        if !current_showtimes(&self.ctx, omitted).await?.is_empty() {
            return Err(out_of_bounds(
                "venueId",
                format!("the venue has more than {JOB_DATES_MAX} current performances"),
            ));
        }
        let start = |it: &ShowtimeRecord| {
            let corrected = same_local_time(it.starts_at, [former_zone.as_deref(), Some(&zone)])?;
            Some(JobOption::CorrectedStart(it.showtime, it.starts_at, corrected))
        };
        let options = records.iter().filter_map(start).collect();
        self.ctx.freeze_documents(organisation, DocumentScope::Organisation).await?;
        let begin = Task::CorrectTimeZone(former_zone, zone).begin(
            organisation,
            Some(FirstCommand::AmendVenue(amend)),
            options,
        )?;
        self.ctx.begin_job(RequestId(self.ctx.ids.draw()), begin).await?.outcome()?;
        self.ctx.event_cache.evict_all();
        self.ctx.cache.evict_venue(venue);
        self.sales.finish_jobs_of(organisation, &Vec::from_iter(records.iter().map(|it| it.showtime))).await
    }
}

/// A venue's showtimes, latest first, after their jobs have finished.
pub(in crate::services) async fn settled_showtimes(
    sales: &SalesService,
    organisation: OrganisationId,
    venue: VenueId,
) -> Result<Vec<ShowtimeRecord>, ServiceError> {
    let read = || read_venue_showtimes(&sales.ctx, organisation, venue);
    if !sales.ctx.jobs_of(organisation).await?.is_empty() {
        let ids: Vec<_> = read().await?.iter().map(|it| it.showtime).collect();
        effects::track(sales.finish_jobs_of(organisation, &ids)).await.0?;
    }
    read().await
}

/// One step of the job. The shard skips a repeated step, which would shift the deadlines twice.
pub(super) async fn keep_local_times(
    ctx: &Context,
    job: u64,
    id: ShowtimeId,
    zones: [Option<&str>; 2],
) -> Result<(), ServiceError> {
    let date = DateSettings::read(ctx, id).await?;
    let now = ctx.clock.now();
    let [from, to] = zones.map(time_zones::named);
    // The directory already has the corrected start and zone.
    let before = Timetable { zone: from, ..date.timetable() };
    let after = before.moved(Move::Zone { zone: &to, now });
    let mut changes = vec![ShowtimeChange::CorrectedStart(date.record.starts_at, date.record.version)];

    let mut patch = Box::<SalePatch>::default();
    let changed = |before, after| (before != after).then_some(after);
    // A draw's beacon round fixes the instant of its opening.
    if matches!(date.view.state, QueueState::Scheduled | QueueState::Prequeue) && date.view.settings.beacon.is_none() {
        patch.prequeue_at = changed(before.prequeue_at, after.prequeue_at);
        patch.opens_at = changed(before.opens_at, after.opens_at);
    }
    if date.view.state != QueueState::Closed {
        patch.closes_at = changed(before.closes_at, after.closes_at);
    }
    changes.push(ShowtimeChange::Sale(SaleAmendment::Settings {
        patch,
        accessible_hours: None,
        counts_addresses: None,
    }));
    changes.extend(date.changes_to(after)?);
    for PromoCodeView { promo, .. } in date.codes.iter().filter(|it| it.promo.until > Some(now)) {
        let limits = date.view.promo_limits.get(&promo.code).cloned().unwrap_or_default();
        changes.push(ShowtimeChange::LimitedPromoCode(
            PromoCode { until: promo.until.map(|at| same_local_time(at, zones).unwrap_or(at)), ..promo.clone() },
            limits,
        ));
    }
    for (change, refusal) in ctx.apply_changes(job, id, changes).await? {
        tracing::warn!(event = "new_deadline_refused", showtime = %id, ?change, %refusal, "a rescheduled sale kept a deadline");
    }
    Ok(())
}
