//! Finishes the jobs and erasures whose requests were interrupted, and lists them for staff.

use super::accounts::AccountService;
use super::bank_transfers::BankTransferService;
use super::context::Context;
use super::context::jobs::{Batch, LongChange, Task};
use super::receipts::ReceiptService;
use super::sales::SalesService;
use super::sales::batches::{Change, DateProgress};
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use futures::future::{BoxFuture, FutureExt};
use futures::stream::{self, StreamExt};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Mutex, OwnedMutexGuard, mpsc};
use tokio::time::Instant;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    Erasure, GetErasures, GetJobsFrom, GetOrganisations, GetShowtimeRecord, Job, OrganisationId, ShowtimeId, Timestamp,
};

/// The pause between two rounds. A job is left to its request for one round.
const ROUND_INTERVAL: Duration = Duration::from_secs(3);
/// The longest pause between two attempts at a job.
const RETRY_PAUSE_MAX: Duration = Duration::from_secs(60);
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(60);
const CONCURRENCY: usize = 16;
/// A round stops reading once it has this many jobs.
const JOBS_PER_ROUND_MAX: usize = 10_000;
/// How often the settings of some organisations are searched for intents, with one query each.
const SETTINGS_INTERVAL: Duration = Duration::from_secs(10);
const ORGANISATIONS_PER_ROUND: usize = 50;

pub(crate) struct JobService {
    pub(super) ctx: Arc<Context>,
    pub(super) accounts: Arc<AccountService>,
    pub(super) sales: Arc<SalesService>,
    pub(super) bank_transfers: Arc<BankTransferService>,
    pub(super) receipts: Arc<ReceiptService>,
}

/// A job or an erasure, as staff see it.
pub(crate) struct UnfinishedJob {
    pub(crate) kind: &'static str,
    pub(crate) begun_at: Timestamp,
    pub(crate) showtimes: Vec<ShowtimeId>,
    /// For a change of many dates.
    pub(crate) progress: Option<DateProgress>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Work {
    Job(OrganisationId, u64),
    Erasure(Erasure),
}

/// When this gateway first saw some work, and when it tries next.
struct Schedule {
    seen_at: Instant,
    due_at: Instant,
    /// Locked while an attempt waits or runs.
    progress: Arc<Mutex<Progress>>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Progress {
    #[default]
    Pending,
    /// An erasure is finished, or its remaining orders await money. The hourly retention job retries those.
    Settled,
}

struct Attempt {
    begun_at: Timestamp,
    work: Work,
    progress: OwnedMutexGuard<Progress>,
}

fn kind_of(job: &Job) -> &'static str {
    match Task::of(job) {
        Ok(Task::Publish(_)) => "publish",
        Ok(Task::Reschedule(_)) => "reschedule",
        Ok(Task::Cancel(_)) => "cancel",
        Ok(Task::Relocate(_)) => "relocate",
        Ok(Task::CopyTaxTerms | Task::CopyDocumentDetails(_)) => "tax",
        Ok(Task::BookStatement) => "statement",
        Ok(Task::CopySettings(..) | Task::CorrectTimeZone(..)) => "settings",
        Ok(Task::CorrectPlan) => "plan",
        Ok(Task::Split(change) | Task::Batch(Batch { change, .. })) => match change {
            LongChange::Settings(_) => "settings",
            LongChange::Plan { .. } => "plan",
        },
        Err(_) => "other",
    }
}

impl JobService {
    /// The unfinished jobs and erasures of the caller's organisation, oldest first.
    pub(crate) async fn list_jobs(&self, caller: Caller) -> Result<Vec<UnfinishedJob>, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let jobs = self.ctx.jobs_of(organisation).await?;
        let erasures = self.pending_erasures(Consistency::Linearizable).await?;
        let jobs = Change::group(jobs).into_iter().map(|change| UnfinishedJob {
            kind: change.jobs.first().map_or("other", kind_of),
            begun_at: change.begun_at,
            showtimes: change.jobs.into_iter().flat_map(|job| job.showtimes).collect(),
            progress: change.progress,
        });
        let erasures =
            erasures.into_iter().filter(|(_, it)| matches!(it, Erasure::Orders(of, _) if *of == organisation));
        let mut all: Vec<_> = jobs
            .chain(erasures.map(|(begun_at, _)| UnfinishedJob {
                kind: "erase",
                begun_at,
                showtimes: Vec::new(),
                progress: None,
            }))
            .collect();
        all.sort_by_key(|job| job.begun_at);
        Ok(all)
    }

    /// The title of a job's first showtime, which may not be on sale yet.
    pub(crate) async fn title_of(&self, job: &UnfinishedJob) -> Option<String> {
        let record = self.ctx.cluster.read(GetShowtimeRecord(*job.showtimes.first()?)).await.ok()??;
        Some(self.ctx.find_event(record.event, Consistency::AppliedMin(0)).await.ok()??.details.title)
    }

    /// The oldest page of unfinished erasures.
    async fn pending_erasures(&self, consistency: Consistency) -> Result<Vec<(Timestamp, Erasure)>, CallError> {
        self.ctx.cluster.ask(GetErasures(None, true), consistency).await
    }

    /// Never returns.
    pub(crate) async fn run_recovery(&self) {
        // Attempts run beside the rounds, so that a slow one delays neither new jobs nor the metrics.
        let (due, queue) = mpsc::channel(JOBS_PER_ROUND_MAX);
        let rounds = async {
            let mut schedules = BTreeMap::new();
            loop {
                tokio::time::sleep(ROUND_INTERVAL).await;
                // Nothing can be finished while the directory is unavailable, which other alerts report.
                let _ = self.run_round(&mut schedules, &due).await;
            }
        };
        let queue =
            stream::unfold(
                queue,
                |mut queue: mpsc::Receiver<Attempt>| async move { Some((queue.recv().await?, queue)) },
            );
        let attempts = queue.for_each_concurrent(CONCURRENCY, |attempt| self.attempt(attempt)).boxed();
        tokio::join!(biased; rounds, attempts, self.search_settings());
    }

    /// Reads from any replica, so that an idle directory stays quiescent.
    async fn run_round(
        &self,
        schedules: &mut BTreeMap<(Timestamp, Work), Schedule>,
        due: &mpsc::Sender<Attempt>,
    ) -> Result<(), CallError> {
        let erasures = self.pending_erasures(Consistency::AppliedMin(0)).await?;
        let mut found: Vec<_> =
            erasures.into_iter().map(|(at, it)| ((at, Work::Erasure(it)), ROUND_INTERVAL)).collect();
        let mut next = Some(0);
        while let Some(from) = next.filter(|_| found.len() < JOBS_PER_ROUND_MAX) {
            let jobs = self.ctx.cluster.ask(GetJobsFrom(OrganisationId(from)), Consistency::AppliedMin(0)).await?;
            next = jobs.last().and_then(|job| job.organisation.0.checked_add(1));
            for change in Change::group(jobs) {
                let Some(job) = change.jobs.first() else { continue };
                // Finishing an exclusive job stops its request, which therefore gets its full time.
                let delay = if job.is_exclusive { self.ctx.config.request_timeout } else { ROUND_INTERVAL };
                found.push(((change.begun_at, Work::Job(job.organisation, change.number)), delay));
            }
        }
        let now = Instant::now();
        let schedule = |(key, delay)| {
            (
                key,
                schedules.remove(&key).unwrap_or(Schedule {
                    seen_at: now,
                    due_at: now + delay,
                    progress: Arc::default(),
                }),
            )
        };
        *schedules = found.into_iter().map(schedule).collect();
        let pending: Vec<_> = schedules
            .iter_mut()
            .filter(|(_, it)| !it.progress.try_lock().is_ok_and(|it| *it == Progress::Settled))
            .collect();
        let age_ms = pending.first().map_or(0, |((begun_at, _), _)| self.ctx.clock.now().0.saturating_sub(begun_at.0));
        self.ctx.metrics.set_unfinished_jobs(pending.len(), Duration::from_millis(age_ms));

        // The newest come first, because the oldest are the most likely to be stuck.
        for (&(begun_at, work), schedule) in pending.into_iter().rev().filter(|(_, it)| it.due_at <= now) {
            if let Ok(progress) = Arc::clone(&schedule.progress).try_lock_owned()
                && due.try_send(Attempt { begun_at, work, progress }).is_ok()
            {
                schedule.due_at = now + ((now - schedule.seen_at) / 4).min(RETRY_PAUSE_MAX);
            }
        }
        Ok(())
    }

    fn attempt(&self, attempt: Attempt) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let Attempt { begun_at, work, mut progress } = attempt;
            let error = match tokio::time::timeout(ATTEMPT_TIMEOUT, self.finish(begun_at, work)).await {
                Ok(Ok(())) => {
                    // A job that is still listed in the next round was not deleted.
                    if matches!(work, Work::Erasure(_)) {
                        *progress = Progress::Settled;
                    }
                    return;
                }
                Ok(Err(error)) => error.to_string(),
                Err(_) => "the attempt timed out".to_owned(),
            };
            let job = match work {
                Work::Job(organisation, number) => format!("{number} of {organisation}"),
                Work::Erasure(_) => "erasure".to_owned(),
            };
            tracing::info!(event = "job_delayed", job, error, "a job cannot be finished yet");
        })
    }

    async fn finish(&self, begun_at: Timestamp, work: Work) -> Result<(), ServiceError> {
        let (organisation, number) = match work {
            Work::Job(organisation, number) => (organisation, number),
            Work::Erasure(erasure) => {
                let is_delayed = self.accounts.execute_erasure(begun_at, erasure).await?.is_delayed;
                return if is_delayed {
                    Err(ServiceError::internal("a group is unavailable or not upgraded"))
                } else {
                    Ok(())
                };
            }
        };
        // The replica may have lagged, or another gateway may have been faster.
        let change = Change::group(self.ctx.jobs_of(organisation).await?).into_iter().find(|it| it.number == number);
        let Some(job) = change.and_then(|it| it.jobs.into_iter().next()) else {
            return Ok(());
        };
        match Task::of(&job)? {
            Task::CopyTaxTerms => match self.receipts.run_job(&job).await?.behind.first() {
                Some(record) => Err(ServiceError::internal(format!("{} lacks the tax terms", record.showtime))),
                None => Ok(()),
            },
            Task::CopyDocumentDetails(scope) => self.ctx.run_documents_job(&job, scope).await,
            Task::BookStatement => self.bank_transfers.fence_bookings(organisation, number).await,
            Task::Publish(_)
            | Task::Reschedule(_)
            | Task::Cancel(_)
            | Task::Relocate(_)
            | Task::CopySettings(..)
            | Task::CorrectPlan
            | Task::Split(_)
            | Task::Batch(_)
            | Task::CorrectTimeZone(..) => self.sales.run_job(&job).await,
        }
    }

    /// Finishes what a release without jobs has left in the settings, forever.
    async fn search_settings(&self) {
        let mut unchecked = Vec::new();
        loop {
            tokio::time::sleep(SETTINGS_INTERVAL).await;
            if unchecked.is_empty()
                && let Ok(all) = self.ctx.cluster.ask(GetOrganisations, Consistency::AppliedMin(0)).await
            {
                unchecked.extend(all.into_iter().map(|record| record.organisation));
            }
            for organisation in unchecked.split_off(unchecked.len().saturating_sub(ORGANISATIONS_PER_ROUND)) {
                if self.sales.finish_stored_intents(organisation).await.is_err() {
                    break;
                }
            }
        }
    }
}
