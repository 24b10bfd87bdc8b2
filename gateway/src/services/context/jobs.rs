//! Jobs: a request that needs several commands stores its intent with the first one, so that any gateway can finish it.

use super::service::Context;
use super::write_result::{IntoWriteResult, WriteResult};
use crate::common::error::{ServiceError, unexpected};
use futures::future::BoxFuture;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use vestibule_cluster::{Applied, CallError};
use vestibule_engine::{
    ApplyChanges, BeginJob, DirectoryCommand, EventId, FinishJob, FirstCommand, Gate, GetJobsFrom, Job, JobOption,
    OrganisationId, Outcome, Refusal, RequestId, Sale, ShardCommand, ShowtimeChange, ShowtimeId, TicketType,
    TierChoices, Timestamp, TourLimit, TypeLimits, UserId, VenueId,
};

/// What a job does. It is stored as JSON, so names stay, and a new field needs a default.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(in crate::services) enum Task {
    Publish(Publication),
    /// The new deadlines of each sale.
    Reschedule(Vec<(ShowtimeId, Vec<ShowtimeChange>)>),
    /// With the reason.
    Cancel(String),
    Relocate(RelocationIntent),
    CopyTaxTerms,
    /// Only its request books lines. Another gateway finishes the job by fencing it.
    BookStatement,
    /// Copies the title, venue and time zones that new documents show to the shards.
    CopyDocumentDetails(DocumentScope),
    /// Gives the job's other showtimes the named settings of this one.
    CopySettings(ShowtimeId, BTreeSet<String>),
    /// Installs the seat map that the directory has for each showtime.
    CorrectPlan,
    /// Keeps the local times of deadlines, from the first time zone to the second.
    CorrectTimeZone(Option<String>, String),
    /// Stores the batches of a change that has too many dates for one job.
    Split(LongChange),
    /// Makes a long change on the job's showtimes.
    Batch(Batch),
}

/// A change of any number of dates.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::services) enum LongChange {
    Settings(SettingsCopy),
    /// Gives this version of a venue's plan to its current performances.
    Plan {
        venue: VenueId,
        version: u32,
    },
}

/// Gives other dates of an event the named settings of one date.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::services) struct SettingsCopy {
    pub(in crate::services) event: EventId,
    pub(in crate::services) source: ShowtimeId,
    pub(in crate::services) names: BTreeSet<String>,
    /// A fingerprint of the source's values. No date gets values that staff have not previewed.
    pub(in crate::services) values: u64,
    /// Whether all current dates get them, instead of the showtimes that [`Task::Split`] names.
    pub(in crate::services) is_for_all_dates: bool,
}

/// One part of a [`LongChange`].
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(in crate::services) struct Batch {
    pub(in crate::services) change: LongChange,
    /// The number of the job that has stored it.
    pub(in crate::services) parent: u64,
    pub(in crate::services) parent_begun_at: Timestamp,
    /// The number of dates in all batches.
    pub(in crate::services) total: usize,
}

/// The settings of new showtimes that neither the directory nor another showtime has.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(in crate::services) struct Publication {
    pub(in crate::services) ticket_types: Vec<TicketType>,
    pub(in crate::services) limits_by_address: bool,
    /// Whether `limits_by_address` is final. A relocation, and a job from before 0.7.0, also take the limit from the source.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(in crate::services) has_own_address_limit: bool,
    pub(in crate::services) offers_transfers: bool,
    /// One for each ticket type, or none.
    pub(in crate::services) type_limits: Vec<TypeLimits>,
    /// The showtime whose other settings they get.
    pub(in crate::services) original: Option<ShowtimeId>,
    /// How far the original's phases and promo codes move.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(in crate::services) sale_shift: Option<SaleShift>,
    /// Whether buyers need an invitation code from the start.
    pub(in crate::services) is_presale: bool,
    /// When that presale ends.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(in crate::services) general_sale_at: Option<Timestamp>,
    /// The shared access code of each date, or of the tour's first round.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(in crate::services) shared_code: Option<String>,
    /// The running time of a new event.
    pub(in crate::services) length_minutes: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(in crate::services) local_length_minutes: Option<u32>,
    /// By the position of the ticket type.
    #[serde(skip_serializing_if = "TierChoices::is_empty")]
    pub(in crate::services) tier_choices: TierChoices,
    /// The tour to create. Only the job of its first dates has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(in crate::services) tour: Option<TourPlan>,
}

/// Moves times, so that they are as far from `to` as they were from `from`, in local time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::services) struct SaleShift {
    pub(in crate::services) from: Timestamp,
    pub(in crate::services) to: Timestamp,
}

/// The settings of a new tour.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct TourPlan {
    pub(crate) limit: TourLimit,
    pub(crate) rounds: Vec<RoundPlan>,
    /// Whether it collects signals and cards, by which staff find touts.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) has_review: bool,
}

/// The settings of a new round. Its draw secret is made when the round is, so that no job stores it.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct RoundPlan {
    pub(crate) name: String,
    pub(crate) sale: Sale,
    pub(crate) gate: Gate,
    /// For a ballot, how long a winner has to choose.
    pub(crate) ballot_turn: Option<vestibule_engine::Millis>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) cap: Option<vestibule_engine::RoundCap>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(in crate::services) struct RelocationIntent {
    pub(in crate::services) showtime: ShowtimeId,
    pub(in crate::services) by: UserId,
    /// Determines the request id of each step.
    pub(in crate::services) request: RequestId,
    /// Whether a release without jobs began it, and stored it as a setting.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(in crate::services) began_without_job: bool,
}

/// The showtimes whose documents a change concerns.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::services) enum DocumentScope {
    Organisation,
    Event(EventId),
    Venue(VenueId),
}

impl Task {
    pub(in crate::services) fn of(job: &Job) -> Result<Self, ServiceError> {
        serde_json::from_str(&job.payload).map_err(ServiceError::internal)
    }

    /// The command that stores this task.
    pub(in crate::services) fn begin(
        &self,
        organisation: OrganisationId,
        first: Option<FirstCommand>,
        options: Vec<JobOption>,
    ) -> Result<BeginJob, ServiceError> {
        let mut begin = BeginJob {
            organisation,
            first,
            payload: serde_json::to_string(self).map_err(ServiceError::internal)?,
            options: Vec::new(),
        };
        begin.options = options;
        Ok(begin)
    }
}

/// The changes that a shard has refused.
pub(in crate::services) type RefusedChanges = Vec<(ShowtimeChange, Refusal)>;

impl Context {
    /// Makes changes that need no job, in one command.
    pub(in crate::services) async fn change_showtime(
        &self,
        id: ShowtimeId,
        request: RequestId,
        changes: Vec<ShowtimeChange>,
    ) -> Result<WriteResult<()>, ServiceError> {
        let applied = self
            .cluster
            .shard(
                id.group(),
                request,
                ShardCommand::ApplyChanges(ApplyChanges::new(id, ApplyChanges::NO_JOB, changes)),
            )
            .await?;
        self.record_change(id, &applied);
        if let Ok(Outcome::ChangesApplied { refused }) = &applied.result
            && let Some((_, refusal)) = refused.first()
        {
            crate::common::effects::discard();
            return Err(refusal.clone().into());
        }
        applied.into_write_result(None, |_| Ok(()))
    }

    /// Stores a job.
    pub(in crate::services) async fn begin_job(
        &self,
        request: RequestId,
        begin: BeginJob,
    ) -> Result<Applied, CallError> {
        self.cluster.directory(request, DirectoryCommand::BeginJob(Box::new(begin))).await
    }

    /// Deletes a job. If that fails, a later run finds nothing left to do, and deletes it then.
    pub(in crate::services) async fn finish_job(&self, organisation: OrganisationId, number: u64) {
        let _ = delete_job(self, organisation, number).await;
    }

    /// An organisation's unfinished jobs, oldest first.
    pub(in crate::services) async fn jobs_of(&self, organisation: OrganisationId) -> Result<Vec<Job>, CallError> {
        let mut jobs = self.cluster.read(GetJobsFrom(organisation)).await?;
        jobs.retain(|job| job.organisation == organisation);
        Ok(jobs)
    }

    /// Makes a job's changes to one showtime. The job's number keeps a repeated or late step from overwriting a newer change.
    pub(in crate::services) fn apply_changes(
        &self,
        job: u64,
        id: ShowtimeId,
        changes: Vec<ShowtimeChange>,
    ) -> BoxFuture<'_, Result<RefusedChanges, ServiceError>> {
        Box::pin(async move {
            let command = ShardCommand::ApplyChanges(ApplyChanges::new(id, job, changes.clone()));
            let applied = self.cluster.shard_idempotent(id.group(), command).await?;
            self.record_change(id, &applied);
            match applied.outcome()? {
                Outcome::ChangesApplied { refused } => Ok(refused
                    .into_iter()
                    .filter_map(|(index, refusal)| Some((changes.get(index as usize)?.clone(), refusal)))
                    .collect()),
                other => Err(unexpected(&other)),
            }
        })
    }

    pub(super) fn record_change(&self, id: ShowtimeId, applied: &Applied) {
        if let Some(queue) = self.cache.cached_queue(id.own_queue()) {
            queue.record_change(applied.position.index);
            if let Some(showtime) = queue.showtime() {
                showtime.invalidate_pricing();
            }
        }
        self.summaries.evict(id);
    }
}

/// Like [`Context::finish_job`], but reports a failure.
pub(in crate::services) async fn delete_job(
    ctx: &Context,
    organisation: OrganisationId,
    number: u64,
) -> Result<(), ServiceError> {
    let finish = DirectoryCommand::FinishJob(FinishJob { organisation, job: number });
    ctx.cluster.directory(RequestId(ctx.ids.draw()), finish).await?.outcome()?;
    Ok(())
}

/// The number of a job that has no first command.
pub(in crate::services) fn job_number(begun: Applied) -> Result<u64, ServiceError> {
    match begun.outcome()? {
        Outcome::Stored { version } => Ok(version),
        other => Err(unexpected(&other)),
    }
}

/// Fails with the first refusal, which leaves the job unfinished.
pub(in crate::services) fn require_applied(refused: RefusedChanges) -> Result<(), ServiceError> {
    refused.into_iter().next().map_or(Ok(()), |(_, refusal)| Err(refusal.into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_tasks_stay_readable() {
        for stored in [
            r#"{"Publish":{"ticket_types":[],"limits_by_address":true,"offers_transfers":false,"type_limits":[],"original":null,"is_presale":false,"length_minutes":null}}"#,
            r#"{"Reschedule":[[7,[{"SaleEnd":9},{"TransferTerms":{"days":7,"until":8}},"ResetScans"]]]}"#,
            r#"{"Cancel":"Storm"}"#,
            r#"{"Relocate":{"showtime":7,"by":8,"request":9}}"#,
            r#""CopyTaxTerms""#,
            r#""BookStatement""#,
            r#"{"Split":{"Settings":{"event":1,"source":7,"names":["tax"],"values":8,"is_for_all_dates":true}}}"#,
            r#"{"Batch":{"change":{"Plan":{"venue":1,"version":2}},"parent":3,"parent_begun_at":4,"total":5}}"#,
        ] {
            let task: Task = serde_json::from_str(stored).expect(stored);
            assert_eq!(serde_json::to_string(&task).expect(stored), stored);
        }
    }
}
