//! Rescheduling. One command moves the showtime, the sales that it replaced and its scanner keys in the directory, and a
//! job takes the new date and deadlines to the shards.

use super::current_plan::install_current_plan;
use super::date_settings::DateSettings;
use super::precondition::{Precondition, explain_mismatch};
use super::service::SalesService;
use super::timetable::Timetable;
use super::timetable_preview::new_running_time;
use super::transfer_deadlines::Deadlines;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::idempotency::{IdempotencyKey, step};
use crate::common::running_time::RunningTime;
use crate::common::validation::check_name;
use crate::common::{audit_notes, effects};
use crate::services::context::jobs::{DocumentScope, Task};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::sessions::api_key_auth::{SCANNER_KEY_GRACE, scanner_key_expiry};
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_api::convert::time::time_text;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    ChangeProfile, DirectoryCommand, FirstCommand, GetOverlapping, GetShowtimeRecord, GetTeam, GetTerms, JobOption,
    Millis, MoveShowtime, MoveShowtimeFrom, OrganisationId, ProfileOf, Refusal, ShowtimeChange, ShowtimeId, Timestamp,
};

/// Guests wait inside for a show that starts within this time.
const DELAY_MAX: Millis = Millis::from_secs(6 * 60 * 60);

/// A new start time for a showtime.
#[derive(Debug, Clone)]
pub(crate) struct RescheduleRequest {
    pub(crate) starts_at: Timestamp,
    /// Shown to buyers. May be empty.
    pub(crate) reason: String,
    /// Whether the new time may overlap another showtime at the venue.
    pub(crate) alongside: bool,
    /// Whether every ticket admits again. `None` is [the default](resets_check_ins_by_default).
    pub(crate) resets_check_ins: Option<bool>,
    pub(crate) precondition: Option<Precondition>,
}

/// Whether guests who have checked in will go home before the new start.
pub(crate) fn resets_check_ins_by_default(before: Timestamp, starts_at: Timestamp, now: Timestamp) -> bool {
    starts_at > before.max(now) + DELAY_MAX
}

/// Notes the sale's new end in the audit entry. The job that moves it may finish on another gateway.
fn note_sale_end(task: &Task, id: ShowtimeId, before: Option<Timestamp>) {
    let Task::Reschedule(sales) = task else { return };
    let Some((_, changes)) = sales.iter().find(|(sale, _)| *sale == id) else { return };
    for change in changes {
        if let ShowtimeChange::SaleEnd(after) = change {
            audit_notes::time("closes", before, Some(*after));
        }
    }
}

impl SalesService {
    /// Reschedules a showtime and the sales it replaced. Tickets stay valid, and all deadlines follow.
    pub(crate) async fn move_showtime(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        RescheduleRequest { starts_at, reason, alongside, resets_check_ins, precondition }: RescheduleRequest,
    ) -> Result<WriteResult<()>, ServiceError> {
        check_name("reason", &reason)?;
        let (organiser, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        self.check_not_replaced(id).await?;
        showtime.read_schedule(Consistency::Linearizable).await?;
        let organisation = showtime.info.organisation;
        let before = showtime.starts_at();
        let sales = [vec![Arc::clone(&showtime)], self.ctx.list_replaced_showtimes(id).await?].concat();
        let ids: Vec<_> = sales.iter().map(|sale| sale.id()).collect();
        // The deadlines must have followed every earlier move. Those moves are not part of this audit log entry.
        effects::track(self.finish_jobs_of(organisation, &ids)).await.0?;
        let status = showtime.status_now().await?;
        audit_notes::time("starts", Some(before), Some(starts_at));
        // A retry finds the showtime at its new start, and the directory replays the first result.
        if before != starts_at && precondition.is_some_and(|precondition| !precondition.is_met()) {
            return Err(ServiceError::ShowtimeChanged);
        }
        if showtime.terms().cancellation.is_some() {
            return Err(Refusal::ShowtimeCanceled.into());
        }
        if starts_at <= self.ctx.clock.now() {
            return Err(out_of_bounds("startsAt", format!("{} has passed", time_text(starts_at))));
        }
        if let Some(opens_at) = status.view.sale.opens_at.filter(|opens_at| *opens_at >= starts_at) {
            return Err(out_of_bounds("startsAt", format!("the sale opens later, at {}", time_text(opens_at))));
        }

        // The directory does not track cancellations.
        let others =
            self.ctx.cluster.read(GetOverlapping { venue: showtime.info.venue, starts: vec![starts_at] }).await?;
        let others: Vec<_> = others.iter().map(|other| other.showtime).filter(|other| *other != id).collect();
        let may_overlap = alongside || !others.is_empty() && self.are_all_cancelled(others).await?;
        self.ctx.freeze_documents(organisation, DocumentScope::Event(showtime.info.event)).await?;
        install_current_plan(self, &showtime).await?;
        let new_running_time = Box::pin(new_running_time(&self.ctx, id, starts_at)).await?;
        let ask = MoveShowtime { by: organiser.user, showtime: id, starts_at, reason, may_overlap };
        let request = key.request_id(&*self.ctx.ids, organiser.user);
        let first = match precondition.map(|precondition| precondition.start_secs(before.0 / 1_000)) {
            None => FirstCommand::MoveShowtime(ask),
            expected_start_secs => FirstCommand::MoveShowtimeFrom(MoveShowtimeFrom { expected_start_secs, to: ask }),
        };
        let resets = resets_check_ins.unwrap_or(resets_check_ins_by_default(before, starts_at, self.ctx.clock.now()));
        let task = self.deadlines.plan_new_date(&sales, (before, starts_at), resets).await?;
        note_sale_end(&task, id, status.view.sale.closes_at);
        let running_time = self.ctx.cached_event(showtime.info.event).await?.running_time();
        let length = running_time.map(RunningTime::length).unwrap_or_default();
        let paired = [ids.clone(), self.ctx.cache.former_ids(id).await?].concat();
        let mut options =
            self.deadlines.scanner_key_expiries(organisation, &paired, (before + length, starts_at + length)).await?;
        options.extend(ids.iter().skip(1).copied().map(JobOption::Showtime));
        // After a concurrent move, the deadlines that were read may belong to either start.
        showtime.read_schedule(Consistency::Linearizable).await?;
        let task = match showtime.starts_at() {
            current if current == before => task,
            current if current == starts_at => Task::Reschedule(Vec::new()),
            _ => return Err(ServiceError::ShowtimeChanged),
        };
        let applied = self.ctx.begin_job(request, task.begin(organisation, Some(first), options)?).await?;
        if applied.result == Err(Refusal::VenueTaken) {
            return Err(match self.venue_conflict_error(showtime.info.venue, &[starts_at]).await {
                ServiceError::VenueTaken(others) => {
                    ServiceError::VenueTaken(others.into_iter().filter(|it| it.0 != id).collect())
                }
                other => other,
            });
        }
        let written = applied.into_write_result(None, |_| Ok(())).map_err(explain_mismatch)?;
        if new_running_time.is_some() {
            let texts = RunningTime::fields(new_running_time);
            let change = ChangeProfile { by: organiser.user, of: ProfileOf::Event(showtime.info.event), texts };
            self.ctx
                .cluster
                .directory(step(request, "end"), DirectoryCommand::ChangeProfile(change))
                .await?
                .outcome()?;
        }
        self.ctx.event_cache.evict(showtime.info.event);
        showtime.read_schedule(Consistency::AppliedMin(written.index)).await?;
        self.finish_jobs_of(organisation, &[id]).await?;
        Ok(written)
    }

    async fn are_all_cancelled(&self, ids: Vec<ShowtimeId>) -> Result<bool, ServiceError> {
        for id in ids {
            let terms = self.ctx.cluster.read(GetTerms(id)).await?;
            if terms.is_none_or(|terms| terms.cancellation.is_none()) {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

impl Deadlines {
    pub(super) async fn plan_new_date(
        &self,
        sales: &[Arc<Showtime>],
        (before, after): (Timestamp, Timestamp),
        resets_check_ins: bool,
    ) -> Result<Task, ServiceError> {
        let mut all = Vec::new();
        for sale in sales {
            let mut changes =
                if before == after { Vec::new() } else { self.shifted_deadlines(sale, before, after).await? };
            changes.extend(resets_check_ins.then_some(ShowtimeChange::ResetScans));
            all.push((sale.id(), changes));
        }
        Ok(Task::Reschedule(all))
    }

    async fn shifted_deadlines(
        &self,
        showtime: &Showtime,
        before: Timestamp,
        after: Timestamp,
    ) -> Result<Vec<ShowtimeChange>, ServiceError> {
        showtime.read_terms(Consistency::Linearizable).await?;
        let date = DateSettings::read(&self.ctx, showtime.id()).await?;
        // The directory may have the new start already.
        let current = Timetable { starts_at: before, ..date.timetable() };
        let moved = date.rescheduled(&current, after, self.ctx.clock.now());
        let closes_at = moved.closes_at.filter(|end| Some(*end) != current.closes_at);
        Ok(closes_at.map(ShowtimeChange::SaleEnd).into_iter().chain(date.changes_to(moved)?).collect())
    }

    /// A scanner key that outlasted the old start also outlasts the new one.
    pub(super) async fn scanner_key_expiries(
        &self,
        organisation: OrganisationId,
        ids: &[ShowtimeId],
        (before, after): (Timestamp, Timestamp),
    ) -> Result<Vec<JobOption>, ServiceError> {
        let keys = self.ctx.cluster.read(GetTeam(organisation)).await?.keys;
        let wanted = scanner_key_expiry(after, self.ctx.clock.now());
        let own = keys.into_iter().filter(|(_, key)| key.is_scanner() && ids.iter().any(|id| key.showtimes == [*id]));
        let moved =
            own.filter(|(_, key)| key.ends_at == before + SCANNER_KEY_GRACE || (before..wanted).contains(&key.ends_at));
        Ok(moved.map(|(number, _)| JobOption::KeyExpiry(number, wanted)).collect())
    }

    /// One step of a move's job. Idempotent.
    pub(super) async fn apply_new_date(
        &self,
        job: u64,
        id: ShowtimeId,
        mut deadlines: Vec<ShowtimeChange>,
    ) -> Result<(), ServiceError> {
        let showtime = self.ctx.cache.showtime(id).await?;
        self.ctx.event_cache.evict(showtime.info.event);
        showtime.read_schedule(Consistency::Linearizable).await?;
        let record = self.ctx.cluster.read(GetShowtimeRecord(id)).await?.ok_or_else(no_such_showtime)?;
        if let Some(tax) = self.ctx.organisation_tax_terms(record.organisation).await? {
            deadlines.push(ShowtimeChange::DocumentDetails(self.ctx.document_details(&record, Some(&tax)).await?));
        }
        // A shard notifies buyers only of a change from a start that it knew. Version 0 applies only if it knew none.
        let earlier = showtime.schedule().moved.as_ref().map(|moved| ShowtimeChange::Start(moved.before, 0));
        let changes = earlier
            .into_iter()
            .chain([ShowtimeChange::Start(record.starts_at, record.version)])
            .chain(deadlines)
            .collect();
        // The sale may have changed or been cancelled meanwhile, and another attempt would be refused again.
        for (change, refusal) in self.ctx.apply_changes(job, id, changes).await? {
            tracing::warn!(event = "new_deadline_refused", showtime = %id, ?change, %refusal, "a rescheduled sale kept a deadline");
        }
        self.move_transfer_deadlines(&showtime).await
    }
}
