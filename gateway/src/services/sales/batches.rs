//! Changes of many dates. One job splits such a change into batches, each of which is a job that names its dates.
//!
//! A finished batch is deleted, so the remaining ones give the progress, and an interrupted change resumes with them.

use super::copy_settings::copy_to_batch;
use super::current_plan::{current_showtimes, install_seat_map, read_venue_showtimes};
use super::date_settings::CONCURRENCY;
use crate::common::error::ServiceError;
use crate::common::idempotency::step;
use crate::services::context::Context;
use crate::services::context::jobs::{Batch, LongChange, Task, delete_job};
use futures::future::BoxFuture;
use futures::{StreamExt, stream};
use std::collections::BTreeSet;
use tokio::time::{Instant, timeout_at};
use vestibule_engine::{Job, JobOption, OrganisationId, RequestId, ShowtimeId, ShowtimeState, Timestamp};

/// The most showtimes that a job can name.
pub(in crate::services) const JOB_DATES_MAX: usize = 1_000;
/// A change of more dates is split.
pub(in crate::services) const BATCH_LEN: usize = 100;
/// Batches grow before a change gets more than so many, because an organisation can have only 256 jobs.
const USUAL_BATCHES_MAX: usize = 20;

/// Whether a change was finished before its request had to answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Completion {
    Finished,
    /// Any gateway finishes it.
    Running,
}

/// The unfinished jobs of one change.
pub(in crate::services) struct Change {
    /// The number of its first job.
    pub(in crate::services) number: u64,
    pub(in crate::services) begun_at: Timestamp,
    /// The oldest first. Only a long change has several.
    pub(in crate::services) jobs: Vec<Job>,
    pub(in crate::services) long: Option<LongChange>,
    /// `None` until all batches are stored.
    pub(in crate::services) progress: Option<DateProgress>,
}

/// How many dates a long change has reached.
#[derive(Debug, Clone, Copy, serde::Serialize)]
pub(crate) struct DateProgress {
    pub(crate) done: usize,
    pub(crate) total: usize,
}

impl Change {
    /// Groups an organisation's jobs, which are sorted by number.
    pub(in crate::services) fn group(jobs: Vec<Job>) -> Vec<Self> {
        let mut all = Vec::<Self>::new();
        for job in jobs {
            let mut new =
                Self { number: job.number, begun_at: job.begun_at, jobs: Vec::new(), long: None, progress: None };
            match Task::of(&job) {
                Ok(Task::Split(change)) => new.long = Some(change),
                Ok(Task::Batch(batch)) => {
                    new.number = batch.parent;
                    new.begun_at = batch.parent_begun_at;
                    new.long = Some(batch.change);
                    new.progress = Some(DateProgress { done: batch.total, total: batch.total });
                }
                _ => {}
            }
            let position = all.iter().position(|it| it.number == new.number).unwrap_or_else(|| {
                all.push(new);
                all.len() - 1
            });
            let change = &mut all[position];
            if let Some(progress) = &mut change.progress {
                progress.done = progress.done.saturating_sub(job.showtimes.len());
            }
            change.jobs.push(job);
        }
        all
    }
}

/// Runs a long change until it is finished or its request has to answer.
pub(in crate::services) async fn run_long_change_until(
    ctx: &Context,
    organisation: OrganisationId,
    number: u64,
    deadline: Instant,
) -> Completion {
    // The change is stored, so a failure only delays it.
    match timeout_at(deadline, run_long_change(ctx, organisation, number)).await {
        Ok(Ok(())) => Completion::Finished,
        Ok(Err(_)) | Err(_) => Completion::Running,
    }
}

/// Runs the batches one after another, even if one fails. Several gateways may do so at once.
pub(in crate::services) fn run_long_change(
    ctx: &Context,
    organisation: OrganisationId,
    number: u64,
) -> BoxFuture<'_, Result<(), ServiceError>> {
    Box::pin(async move {
        let mut result = Ok(());
        let mut last = 0;
        loop {
            // Another gateway may have finished some batches meanwhile.
            let changes = Change::group(ctx.jobs_of(organisation).await?);
            let jobs = changes.into_iter().find(|it| it.number == number).map(|it| it.jobs).unwrap_or_default();
            let Some(job) = jobs.iter().find(|job| job.number > last) else { return result };
            last = job.number;
            match Task::of(job)? {
                // No batch may be deleted before this job, which would otherwise store its dates again.
                Task::Split(change) => store_batches(ctx, job, &change, &jobs[1..]).await?,
                Task::Batch(batch) => match run_batch(ctx, job, &batch, &job.showtimes).await {
                    Ok(()) => delete_job(ctx, organisation, job.number).await?,
                    failed => result = result.and(failed),
                },
                _ => return Err(ServiceError::internal("the job is no long change")),
            }
        }
    })
}

/// Stores batches for the dates that no `stored` batch has, and deletes `parent`.
async fn store_batches(ctx: &Context, parent: &Job, change: &LongChange, stored: &[Job]) -> Result<(), ServiceError> {
    let stored: BTreeSet<_> = stored.iter().flat_map(|job| &job.showtimes).collect();
    let mut dates = dates_to_change(ctx, parent, change).await?;
    dates.retain(|id| !stored.contains(id));
    // An id begins with its group, so an unavailable group delays few batches.
    dates.sort_unstable();
    let total = stored.len() + dates.len();
    let batch = Batch { change: change.clone(), parent: parent.number, parent_begun_at: parent.begun_at, total };
    let task = Task::Batch(batch);
    let option = |&id: &ShowtimeId| match *change {
        LongChange::Settings(_) => JobOption::Showtime(id),
        LongChange::Plan { version, .. } => JobOption::CurrentPlan(id, version),
    };
    for ids in dates.chunks(total.div_ceil(USUAL_BATCHES_MAX).clamp(BATCH_LEN, JOB_DATES_MAX)) {
        // Gateways that split the change at the same time store each batch once.
        let request = step(RequestId(parent.number.into()), &format!("batch {ids:?}"));
        let begin = task.begin(parent.organisation, None, ids.iter().map(option).collect())?;
        ctx.begin_job(request, begin).await?.outcome()?;
    }
    delete_job(ctx, parent.organisation, parent.number).await
}

async fn dates_to_change(ctx: &Context, parent: &Job, change: &LongChange) -> Result<Vec<ShowtimeId>, ServiceError> {
    match change {
        LongChange::Settings(copy) if copy.is_for_all_dates => {
            let event = ctx.event_cache.refresh(&ctx.cluster, copy.event).await?;
            Ok(event.other_dates(copy.source, ctx.clock.now()).map(|it| it.showtime).collect())
        }
        LongChange::Settings(copy) => Ok(parent.showtimes.iter().copied().filter(|id| *id != copy.source).collect()),
        &LongChange::Plan { venue, version } => {
            let records = read_venue_showtimes(ctx, parent.organisation, venue).await?;
            let mut records = current_showtimes(ctx, records).await?;
            records.retain(|it| it.state == ShowtimeState::Active && it.seat_map_version < version);
            Ok(records.iter().map(|it| it.showtime).collect())
        }
    }
}

/// Takes a batch's steps for these of its showtimes. Idempotent.
pub(super) async fn run_batch(ctx: &Context, job: &Job, batch: &Batch, ids: &[ShowtimeId]) -> Result<(), ServiceError> {
    if let LongChange::Settings(copy) = &batch.change {
        return copy_to_batch(ctx, job, batch.parent, copy, ids).await;
    }
    let steps = stream::iter(ids.to_vec()).map(|id| install_seat_map(ctx, job.number, id));
    let results: Vec<_> = steps.buffer_unordered(CONCURRENCY).collect().await;
    results.into_iter().collect()
}
