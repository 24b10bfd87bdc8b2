//! Relocation: moves a sale that has no buyers to a dedicated group.
//!
//! A showtime's id encodes its group, so the sale is recreated under a new id, to which the former id forwards.
//!
//! ```text
//!   store the intent ─▶ close the sale ─▶ schedule a successor ─▶ copy settings ─▶ activate ─▶ delete the intent
//!                                                └─ refused: reopen the sale ──────────────────────▲
//! ```
//!
//! The intent is a job. It determines the request id of each step. Any gateway can therefore
//! finish an interrupted relocation, and several may do so concurrently.

use super::draw_secret::generate_draw_secret;
use super::overlap::OverlapResolution;
use super::provisioning::SchedulingOptions;
use super::service::SalesService;
use crate::cache::{Showtime, relocated_from};
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::{IdempotencyKey, step};
use crate::services::context::jobs::{Publication, RelocationIntent, Task, job_number};
use crate::services::context::write_result::IntoWriteResult;
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_api::Code;
use vestibule_cluster::{Applied, Consistency};
use vestibule_engine::{
    AwaitOpening, CloseUnused, DirectoryCommand, Gate, GetOverlapping, GetSettings, GetShowtime, GetShowtimeRecord,
    GetSuccession, InGroup, Job, JobOption, OpenQueue, OrganisationId, Planned, PutSetting, QueueState, Refusal,
    RemembersRequest, RequestId, ScheduleShowtime, Setting, ShardCommand, ShowtimeId, ShowtimeState, ShowtimeView,
    UserId, mark_as_relocated,
};

/// The prefix of the settings in which releases without jobs stored intents.
const SETTING_PREFIX: &str = "move_";

/// How long a change to a running sale waits for the sale's unfinished jobs.
const EARLIER_JOBS_TIMEOUT: Duration = Duration::from_secs(1);

const RESTRICTED: &str = "its entry restrictions would be lost: relocate a sale before restricting entry";

/// Why a showtime cannot get a dedicated group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RelocationBlocker {
    /// A buyer has joined the queue, holds seats or has ordered.
    Live,
    /// The sale is paused or closed, or the show has started.
    NotSelling,
    /// The venue's seating plan has changed since the showtime was created.
    PlanChanged,
    /// Half of all groups are already reserved.
    NoGroupAvailable,
    /// The sale has replaced one with tickets or access codes, which count only within their group.
    HasFormerSales,
}

impl From<RelocationBlocker> for ServiceError {
    fn from(blocker: RelocationBlocker) -> Self {
        Self::CannotMove(match blocker {
            RelocationBlocker::Live => "buyers have come already, and a live showtime does not move",
            RelocationBlocker::NotSelling => "its sale is paused or closed, or the show has begun",
            RelocationBlocker::PlanChanged => "the plan of its venue has changed since it was put on sale",
            RelocationBlocker::HasFormerSales => {
                "it has replaced a sale with tickets or access codes, which count only in the group that they share"
            }
            RelocationBlocker::NoGroupAvailable => {
                "half of all groups are already reserved: add more with `vestibule ctl groups`"
            }
        })
    }
}

/// Whether no buyer has joined the queue and no seat is held or sold.
pub(crate) fn is_unused(view: &ShowtimeView) -> bool {
    view.joined == 0 && view.availability.iter().all(|counts| counts.held + counts.sold == 0)
}

/// The final result of a step or of a whole relocation. An error means that the sale stays where it is.
type Decided<T> = Result<T, ServiceError>;

/// A relocation in progress. Its methods fail with an outer error if they were interrupted and must be repeated.
pub(super) struct Relocation<'a> {
    sales: &'a SalesService,
    organisation: OrganisationId,
    intent: RelocationIntent,
    /// The number of its job.
    job: u64,
}

impl<'a> Relocation<'a> {
    /// Stores the intent to relocate a showtime.
    pub(super) async fn begin(
        sales: &'a SalesService,
        showtime: &Showtime,
        by: UserId,
        key: &IdempotencyKey,
    ) -> Result<Self, ServiceError> {
        let request = step(key.request_id(&*sales.ctx.ids, by), &showtime.id().to_string());
        if is_entry_restricted(sales, showtime.id()).await? {
            return Err(ServiceError::CannotMove(RESTRICTED));
        }
        let intent = RelocationIntent { showtime: showtime.id(), by, request, began_without_job: false };
        Self::store(sales, showtime.info.organisation, intent).await
    }

    async fn store(
        sales: &'a SalesService,
        organisation: OrganisationId,
        intent: RelocationIntent,
    ) -> Result<Self, ServiceError> {
        let begin = Task::Relocate(intent).begin(organisation, None, vec![JobOption::Showtime(intent.showtime)])?;
        let job = job_number(sales.ctx.begin_job(RequestId(sales.ctx.ids.draw()), begin).await?)?;
        Ok(Self { sales, organisation, intent, job })
    }

    pub(super) const fn of_job(sales: &'a SalesService, job: &Job, intent: RelocationIntent) -> Self {
        Self { sales, organisation: job.organisation, intent, job: job.number }
    }

    /// Takes all remaining steps, and returns the new id.
    pub(super) async fn run(&self) -> Result<Decided<ShowtimeId>, ServiceError> {
        let decided = self.advance().await?;
        // If the intent stays, a later run only replays the steps and deletes it then.
        self.sales.ctx.finish_job(self.organisation, self.job).await;
        Ok(decided)
    }

    /// Runs a relocation that another request began, and logs the result.
    pub(super) async fn resume(&self) -> Result<(), ServiceError> {
        let showtime = self.intent.showtime;
        match self.run().await? {
            Ok(new) => {
                tracing::info!(event = "relocation_finished", %showtime, %new, "finished an interrupted relocation")
            }
            Err(error) => {
                tracing::info!(event = "relocation_abandoned", %showtime, %error, "abandoned an interrupted relocation")
            }
        }
        Ok(())
    }

    async fn advance(&self) -> Result<Decided<ShowtimeId>, ServiceError> {
        let ctx = &self.sales.ctx;
        let old = ctx.cache.showtime(self.intent.showtime).await?;
        if self.find_successor().await?.is_none()
            && let Err(error) = self.replace(&old).await?
        {
            return Ok(Err(error));
        }
        let successor = self.find_successor().await?.ok_or_else(no_such_showtime)?;
        let record = ctx.cluster.read(GetShowtimeRecord(successor)).await?.ok_or_else(no_such_showtime)?;
        if relocated_from(&record) != Some(old.id()) {
            return Ok(Err(ServiceError::Replaced { successor }));
        }
        if self.intent.began_without_job && record.state != ShowtimeState::Provisioning {
            // Without a job, the controller may have activated the successor, but it does not copy the settings.
            self.sales
                .provisioner
                .apply_settings(self.job, &record, Vec::new(), &[old.id()], &Publication::default())
                .await?;
        }
        self.sales.finish_publication(&[*record], Publication::default()).await?;
        ctx.forwards.insert(old.id(), successor);
        Ok(Ok(successor))
    }

    /// Closes the sale and schedules its successor, or leaves the sale as it was.
    async fn replace(&self, old: &Showtime) -> Result<Decided<()>, ServiceError> {
        // The request id that closes the sale records whether the sale was open.
        let is_open = old.status_now().await?.view.state == QueueState::Open;
        let was_open = self.has_sent("close the open sale").await? || is_open && !self.has_sent("close").await?;
        let close = ShardCommand::CloseUnused(CloseUnused { showtime: old.id() });
        match self.send(old, if was_open { "close the open sale" } else { "close" }, close).await?.result {
            Ok(_) => {}
            Err(Refusal::InUse) => return Ok(Err(RelocationBlocker::Live.into())),
            Err(_) => return Ok(Err(RelocationBlocker::NotSelling.into())),
        }
        let view = old.status_now().await?.view;
        if view.state != QueueState::Closed || !is_unused(&view) {
            // An earlier run gave up, and may have been interrupted while it restored the sale.
            if self.has_sent("reopen").await? {
                self.reopen(old, was_open).await?;
            }
            let reason = "the attempt with this idempotency key failed: retry with a new key";
            return Ok(Err(ServiceError::CannotMove(reason)));
        }
        old.read_terms(Consistency::Linearizable).await?;
        old.read_schedule(Consistency::Linearizable).await?;
        let has_ended = view.sale.closes_at.is_some_and(|at| at <= self.sales.ctx.clock.now());
        if has_ended || old.terms().cancellation.is_some() {
            return Ok(Err(RelocationBlocker::NotSelling.into()));
        }
        let scheduled = if is_entry_restricted(self.sales, self.intent.showtime).await? {
            Err(ServiceError::CannotMove(RESTRICTED))
        } else {
            self.schedule_successor(old, &view, was_open).await
        };
        match scheduled {
            Ok(()) => Ok(Ok(())),
            // The successor may still be created.
            Err(error) if error.is_server_error() && error.code() != Code::ShortOfMemory => Err(error),
            Err(error) => {
                // A concurrent run may have succeeded.
                if self.find_successor().await?.is_some() {
                    return Ok(Ok(()));
                }
                self.reopen(old, was_open).await?;
                Ok(Err(error))
            }
        }
    }

    async fn reopen(&self, old: &Showtime, was_open: bool) -> Result<(), ServiceError> {
        let showtime = old.id();
        self.send(old, "reopen", ShardCommand::OpenQueue(OpenQueue { showtime })).await?;
        let view = old.status_now().await?.view;
        // A sale that was waiting to be opened manually must return to waiting.
        if !was_open && view.state == QueueState::Open && view.sale.opens_at.is_none() {
            self.send(old, "wait", ShardCommand::AwaitOpening(AwaitOpening { showtime })).await?;
        }
        Ok(())
    }

    async fn schedule_successor(
        &self,
        old: &Showtime,
        view: &ShowtimeView,
        was_open: bool,
    ) -> Result<(), ServiceError> {
        let sales = self.sales;
        let venue = old.info.venue;
        let starts_at = old.starts_at();
        let now = sales.ctx.clock.now();
        let mut sale = view.sale.clone();
        if was_open && sale.opens_at.is_none_or(|at| at > now) {
            // The sale was opened manually. Use a stored time instead of the clock, so that a retry sends the same
            // command.
            sale.prequeue_at = None;
            sale.opens_at = Some(view.updated_at);
        }
        let others = sales.ctx.cluster.read(GetOverlapping { venue, starts: vec![starts_at] }).await?;
        let named = OverlapResolution {
            alongside: others.iter().map(|record| record.showtime).filter(|other| *other != old.id()).collect(),
            replaces: vec![old.id()],
        };
        let planned = Planned::Showtime(ScheduleShowtime {
            by: self.intent.by,
            event: old.info.event,
            venue,
            seat_map_version: Some(old.info.seat_map_version),
            starts_at,
            prices: old.terms().prices.clone(),
            sale,
            draw_secret: mark_as_relocated(generate_draw_secret(&sales.ctx), old.id()),
        });
        let accessible = Some(sales.ctx.read_settings(old.id()).await?.settings.accessible_hours);
        let how = SchedulingOptions {
            accessible,
            overlaps: Some(&named),
            original: None,
            is_hot: true,
            expected_buyers: None,
            tour: None,
            publication: &Publication::default(),
        };
        let applied =
            sales.schedule_showtimes(step(self.intent.request, "schedule"), planned, &old.layout, how).await?;
        applied.into_write_result(None, |_| Ok(())).map(drop)
    }

    async fn find_successor(&self) -> Result<Option<ShowtimeId>, ServiceError> {
        Ok(self.sales.ctx.cluster.read(GetSuccession(self.intent.showtime)).await?.successor)
    }

    /// Sends the command of the step `name` to the sale's former group.
    async fn send(&self, old: &Showtime, name: &str, command: ShardCommand) -> Result<Applied, ServiceError> {
        let applied = self.sales.ctx.cluster.shard(old.group(), step(self.intent.request, name), command).await?;
        old.record_change(applied.position.index);
        Ok(applied)
    }

    async fn has_sent(&self, name: &str) -> Result<bool, ServiceError> {
        let query = RemembersRequest(step(self.intent.request, name));
        Ok(self.sales.ctx.cluster.read(InGroup(self.intent.showtime.group(), query)).await?)
    }
}

async fn is_entry_restricted(sales: &SalesService, id: ShowtimeId) -> Result<bool, ServiceError> {
    let view = sales.queue.get_gate(id, true).await?;
    Ok(view.gate != Gate::default() || view.codes > 0)
}

impl SalesService {
    /// The id to which a change of this showtime must go. Its unfinished jobs come first.
    pub(crate) async fn resolve_for_change(&self, caller: Caller, id: ShowtimeId) -> Result<ShowtimeId, ServiceError> {
        // The change itself reports an unknown showtime or an unavailable group.
        let Ok((_, showtime)) = self.ctx.get_own_showtime(caller, id).await else { return Ok(id) };
        // This read bypasses the status cache, which would otherwise serve the state from before the change.
        let Ok(Some(view)) = self.ctx.cluster.read(GetShowtime(id)).await else { return Ok(id) };
        // Every relocation leaves such a sale behind. Other sales stay editable while the directory is unavailable.
        if view.state != QueueState::Closed || !is_unused(&view) {
            let _ = tokio::time::timeout(EARLIER_JOBS_TIMEOUT, self.finish_jobs_of(showtime.info.organisation, &[id]))
                .await;
            return Ok(id);
        }
        let organisation = showtime.info.organisation;
        self.adopt_stored_relocations(organisation, &self.ctx.cluster.read(GetSettings(organisation)).await?).await?;
        self.finish_jobs_of(organisation, &[id]).await?;
        self.ctx.forwards.resolve_now(id).await
    }

    /// Takes over the relocations and publications that a release without jobs has left in an organisation's settings.
    pub(in crate::services) async fn finish_stored_intents(
        &self,
        organisation: OrganisationId,
    ) -> Result<(), ServiceError> {
        let settings = self.ctx.cluster.read(GetSettings(organisation)).await?;
        // After a failure, a later round tries again.
        let _ = self.pricing.finish_pending_types(organisation, &settings).await;
        self.adopt_stored_relocations(organisation, &settings).await
    }

    /// Replaces each stored intent by a job. A second job for one intent only replays the steps of the first.
    async fn adopt_stored_relocations(
        &self,
        organisation: OrganisationId,
        settings: &BTreeMap<String, Setting>,
    ) -> Result<(), ServiceError> {
        for (name, setting) in settings.iter().filter(|(name, _)| name.starts_with(SETTING_PREFIX)) {
            let intent = serde_json::from_str(&setting.value.0).map_err(ServiceError::internal)?;
            Relocation::store(self, organisation, RelocationIntent { began_without_job: true, ..intent }).await?;
            let delete = PutSetting { organisation, name: name.clone(), expected_version: None, value: None };
            self.ctx.cluster.directory(RequestId(self.ctx.ids.draw()), DirectoryCommand::PutSetting(delete)).await?;
        }
        Ok(())
    }
}
