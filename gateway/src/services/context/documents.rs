//! Copies what documents say about a performance to its shard, which keeps the version of each document.

use super::jobs::{DocumentScope, Task, require_applied};
use super::service::Context;
use super::tax_terms::OrganisationTax;
use crate::common::error::{ServiceError, no_such_event};
use futures::future::BoxFuture;
use futures::{StreamExt, TryStreamExt, stream};

use vestibule_cluster::{Applied, Consistency};
use vestibule_engine::{
    ApplyChanges, DocumentDetails, FirstCommand, GetPricingDetails, GetPricingOptions, GetVenueDetails, Job,
    OrganisationId, Refusal, RequestId, ShowtimeChange, ShowtimeRecord,
};

const CONCURRENCY: usize = 16;

impl Context {
    /// The details that a document of this showtime would have now.
    pub(in crate::services) fn document_details<'a>(
        &'a self,
        record: &'a ShowtimeRecord,
        tax: Option<&'a OrganisationTax>,
    ) -> BoxFuture<'a, Result<Box<DocumentDetails>, ServiceError>> {
        Box::pin(async move {
            let event = self.find_event(record.event, Consistency::Linearizable).await?.ok_or_else(no_such_event)?;
            let venue = self.cluster.read(GetVenueDetails(record.venue)).await?.ok_or(Refusal::NoSuchVenue)?;
            let mut it = Box::<DocumentDetails>::default();
            it.title = event.details.title;
            it.starts_at = record.starts_at;
            it.venue = venue.name;
            it.city = venue.city;
            it.venue_zone = venue.time_zone;
            it.issue_zone = self.organisation_time_zone(record.organisation).await?;
            if let Some(tax) = tax {
                it.exemption_note.clone_from(&tax.exemption_note);
                it.seller_address.clone_from(&tax.postal_address);
            }
            Ok(it)
        })
    }

    /// Stores the details of the showtimes that have had tax terms since before level 5. Call it before anything that their
    /// documents show changes. Returns whether the organisation has documents to keep.
    pub(in crate::services) async fn freeze_documents(
        &self,
        organisation: OrganisationId,
        scope: DocumentScope,
    ) -> Result<bool, ServiceError> {
        self.copy_details(organisation, scope, None).await
    }

    /// Sends a command that changes what new documents say, in a job that tells the shards.
    pub(in crate::services) async fn change_document_details(
        &self,
        organisation: OrganisationId,
        scope: DocumentScope,
        request: RequestId,
        first: FirstCommand,
    ) -> Result<Applied, ServiceError> {
        let task = Task::CopyDocumentDetails(scope);
        if self.freeze_documents(organisation, scope).await? {
            let applied = self.begin_job(request, task.begin(organisation, Some(first), Vec::new())?).await?;
            let jobs = self.jobs_of(organisation).await.unwrap_or_default();
            if let Some(job) =
                jobs.iter().rfind(|job| matches!(Task::of(job), Ok(Task::CopyDocumentDetails(it)) if it == scope))
            {
                // The change has succeeded, and any gateway finishes the job.
                let _ = self.run_documents_job(job, scope).await;
            }
            return Ok(applied);
        }
        Ok(self.cluster.directory(request, first.to_command()).await?)
    }

    pub(in crate::services) async fn run_documents_job(
        &self,
        job: &Job,
        scope: DocumentScope,
    ) -> Result<(), ServiceError> {
        self.copy_details(job.organisation, scope, Some(job.number)).await?;
        self.finish_job(job.organisation, job.number).await;
        Ok(())
    }

    /// Without a job, only showtimes without details get them. Returns whether the organisation has tax terms.
    fn copy_details(
        &self,
        organisation: OrganisationId,
        scope: DocumentScope,
        job: Option<u64>,
    ) -> BoxFuture<'_, Result<bool, ServiceError>> {
        Box::pin(async move {
            let Some(tax) = self.organisation_tax_terms(organisation).await? else { return Ok(false) };
            let events = match scope {
                DocumentScope::Event(id) => vec![id],
                _ => self.read_organisation_events(organisation).await?,
            };
            let mut records: Vec<ShowtimeRecord> =
                stream::iter(events).map(|event| self.read_showtimes(event)).buffered(CONCURRENCY).try_concat().await?;
            records.retain(|it| !matches!(scope, DocumentScope::Venue(id) if id != it.venue));
            let results: Vec<_> = stream::iter(records)
                .map(|record| self.copy_details_to(record, &tax, job))
                .buffered(CONCURRENCY)
                .collect()
                .await;
            results.into_iter().try_for_each(|it| it).map(|()| true)
        })
    }

    async fn copy_details_to(
        &self,
        record: ShowtimeRecord,
        tax: &OrganisationTax,
        job: Option<u64>,
    ) -> Result<(), ServiceError> {
        let id = record.showtime;
        if job.is_none() && self.cluster.read(GetPricingDetails(id)).await?.documents.is_some()
            || self.cluster.read(GetPricingOptions(id)).await?.tax.is_none()
        {
            return Ok(());
        }
        let change = ShowtimeChange::DocumentDetails(self.document_details(&record, Some(tax)).await?);
        require_applied(self.apply_changes(job.unwrap_or(ApplyChanges::NO_JOB), id, vec![change]).await?)
    }
}
