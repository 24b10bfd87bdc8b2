//! Runs the jobs that change sales.

use super::relocation::Relocation;
use super::service::SalesService;
use crate::common::error::ServiceError;
use crate::services::context::jobs::{Fence, Publication, Task};
use futures::future::BoxFuture;
use vestibule_engine::{Job, OrganisationId, RequestId, ShowtimeId, ShowtimeRecord};

impl SalesService {
    /// Puts showtimes on sale that were scheduled together. `publication` is used if they have no job, as below level 5.
    pub(super) async fn finish_publication(
        &self,
        records: &[ShowtimeRecord],
        publication: Publication,
    ) -> Result<(), ServiceError> {
        let Some(first) = records.first() else { return Ok(()) };
        self.finish_jobs_of(first.organisation, first.showtime).await?;
        let ids: Vec<_> = records.iter().map(|record| record.showtime).collect();
        self.run_task(Fence::Request(RequestId(first.showtime.0.into())), &Task::Publish(publication), &ids).await
    }

    /// Finishes the jobs of a showtime, oldest first. One that fails does not hold up the later ones, whose changes it
    /// can no longer overwrite.
    pub(super) async fn finish_jobs_of(
        &self,
        organisation: OrganisationId,
        id: ShowtimeId,
    ) -> Result<(), ServiceError> {
        let mut result = Ok(());
        for job in self.ctx.jobs_of(organisation).await? {
            if job.showtimes.contains(&id) {
                result = result.and(self.run_job(&job).await);
            }
        }
        result
    }

    /// Takes a job's remaining steps, and deletes it. Several gateways may do so at once.
    pub(in crate::services) fn run_job<'a>(&'a self, job: &'a Job) -> BoxFuture<'a, Result<(), ServiceError>> {
        Box::pin(async move {
            let task = Task::of(job)?;
            if let Task::Relocate(intent) = task {
                return Relocation::of_job(self, job, intent).resume().await;
            }
            self.run_task(Fence::Job(job.number), &task, &job.showtimes).await?;
            self.ctx.finish_job(job.organisation, job.number).await;
            Ok(())
        })
    }

    /// Runs a task for each showtime, even if the group of another is unavailable.
    pub(super) fn run_task<'a>(
        &'a self,
        fence: Fence,
        task: &'a Task,
        showtimes: &'a [ShowtimeId],
    ) -> BoxFuture<'a, Result<(), ServiceError>> {
        Box::pin(async move {
            let mut result = Ok(());
            for &id in showtimes {
                result = result.and(match task {
                    Task::Publish(publication) => self.provisioner.provision_showtime(fence, id, publication).await,
                    Task::Reschedule(all) => {
                        let own = all.iter().find(|(of, _)| *of == id).map(|(_, changes)| changes.clone());
                        self.deadlines.apply_new_date(fence, id, own.unwrap_or_default()).await
                    }
                    Task::Cancel(reason) => self.apply_cancellation(fence, id, reason).await,
                    Task::Relocate(_) | Task::CopyTaxTerms | Task::CopyDocumentDetails(_) | Task::BookStatement => {
                        Err(ServiceError::internal("the task has no steps per showtime"))
                    }
                });
            }
            result
        })
    }
}
