//! Runs the jobs that change sales.

use super::batches::{run_batch, run_long_change};
use super::copy_settings::copy_settings;
use super::current_plan::install_seat_map;
use super::relocation::Relocation;
use super::service::SalesService;
use super::time_zone::keep_local_times;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::services::context::jobs::{DocumentScope, Publication, Task};
use futures::future::{BoxFuture, FutureExt};
use std::collections::BTreeSet;
use vestibule_engine::{
    GetShowtimeRecord, Job, JobOption, OrganisationId, RequestId, ShowtimeId, ShowtimeRecord, ShowtimeState,
};

impl SalesService {
    /// Puts showtimes on sale that were scheduled together. Those that a release without jobs has left unfinished get
    /// a job with `publication`.
    pub(super) async fn finish_publication(
        &self,
        records: &[ShowtimeRecord],
        publication: Publication,
    ) -> Result<(), ServiceError> {
        let Some(first) = records.first() else { return Ok(()) };
        self.finish_jobs_of(first.organisation, &[first.showtime]).await?;
        let mut without_job = Vec::new();
        for record in records {
            let current =
                self.ctx.cluster.read(GetShowtimeRecord(record.showtime)).await?.ok_or_else(no_such_showtime)?;
            match current.state {
                ShowtimeState::Provisioning => without_job.push(record.showtime),
                // Another gateway may have finished the job.
                _ => self.provisioner.refresh_caches(&current),
            }
        }
        if without_job.is_empty() {
            return Ok(());
        }
        let options = without_job.iter().copied().map(JobOption::Showtime).collect();
        let begin = Task::Publish(publication).begin(first.organisation, None, options)?;
        self.ctx.begin_job(RequestId(self.ctx.ids.draw()), begin).await?.outcome()?;
        self.finish_jobs_of(first.organisation, &without_job).await
    }

    /// Finishes the jobs of these showtimes, oldest first. One that fails does not hold up the later ones, whose changes it
    /// can no longer overwrite.
    pub(in crate::services) async fn finish_jobs_of(
        &self,
        organisation: OrganisationId,
        ids: &[ShowtimeId],
    ) -> Result<(), ServiceError> {
        let mut result = Ok(());
        let ids = BTreeSet::from_iter(ids);
        for job in self.ctx.jobs_of(organisation).await? {
            let named: Vec<_> = job.showtimes.iter().copied().filter(|id| ids.contains(id)).collect();
            if named.is_empty() {
                continue;
            }
            result = result.and(match Task::of(&job) {
                // A change of one date need not wait for the rest of its batch.
                Ok(Task::Batch(batch)) => run_batch(&self.ctx, &job, &batch, &named).boxed().await,
                _ => self.run_job(&job).await,
            });
        }
        result
    }

    /// Takes a job's remaining steps, and deletes it. Several gateways may do so at once.
    pub(in crate::services) fn run_job<'a>(&'a self, job: &'a Job) -> BoxFuture<'a, Result<(), ServiceError>> {
        Box::pin(async move {
            let task = Task::of(job)?;
            match &task {
                Task::Relocate(intent) => return Relocation::of_job(self, job, *intent).resume().await,
                Task::Split(_) => return run_long_change(&self.ctx, job.organisation, job.number).await,
                Task::Batch(batch) => return run_long_change(&self.ctx, job.organisation, batch.parent).await,
                _ => {}
            }
            self.run_task(job.number, &task, &job.showtimes).await?;
            if let Task::CorrectTimeZone(..) = task {
                return self.ctx.run_documents_job(job, DocumentScope::Organisation).await;
            }
            self.ctx.finish_job(job.organisation, job.number).await;
            Ok(())
        })
    }

    /// Runs a task for each showtime, even if the group of another is unavailable.
    fn run_task<'a>(
        &'a self,
        job: u64,
        task: &'a Task,
        showtimes: &'a [ShowtimeId],
    ) -> BoxFuture<'a, Result<(), ServiceError>> {
        Box::pin(async move {
            let mut result = Ok(());
            for &id in showtimes {
                result = result.and(match task {
                    Task::Publish(publication) => self.provisioner.provision_showtime(job, id, publication).await,
                    Task::Reschedule(all) => {
                        let own = all.iter().find(|(of, _)| *of == id).map(|(_, changes)| changes.clone());
                        self.deadlines.apply_new_date(job, id, own.unwrap_or_default()).await
                    }
                    Task::Cancel(reason) => self.apply_cancellation(job, id, reason).await,
                    Task::CopySettings(from, _) if *from == id => Ok(()),
                    Task::CopySettings(from, names) => copy_settings(&self.ctx, job, (*from, id), names).await,
                    Task::CorrectPlan => install_seat_map(&self.ctx, job, id).await,
                    Task::CorrectTimeZone(from, to) => {
                        keep_local_times(&self.ctx, job, id, [from.as_deref(), Some(to)]).await
                    }
                    Task::Relocate(_)
                    | Task::CopyTaxTerms
                    | Task::CopyDocumentDetails(_)
                    | Task::BookStatement
                    | Task::Split(_)
                    | Task::Batch(_) => Err(ServiceError::internal("the task has no steps per showtime")),
                });
            }
            result
        })
    }
}
