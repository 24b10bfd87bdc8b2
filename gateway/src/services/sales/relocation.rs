//! Relocation: moves a sale that has no buyers to a dedicated group.
//!
//! A showtime's id encodes its group, so the sale is recreated under a new id, to which the former id forwards.
//!
//! ```text
//!   store the intent ─▶ close the sale ─▶ schedule a successor ─▶ copy settings ─▶ activate ─▶ delete the intent
//!                                                └─ refused: reopen the sale ──────────────────────▲
//! ```
//!
//! The intent is a setting of the organisation, and determines the request id of each step. Any gateway can therefore
//! finish an interrupted relocation, and several may do so concurrently.

use super::overlap::OverlapResolution;
use super::provisioning::SchedulingOptions;
use super::service::SalesService;
use crate::cache::{Showtime, mark_as_relocated, relocated_from};
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::{IdempotencyKey, step};
use crate::services::context::write_result::IntoWriteResult;
use crate::tokens::Caller;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_api::Code;
use vestibule_cluster::{Applied, CallError, Consistency};
use vestibule_engine::{
    AwaitOpening, CloseUnused, CountAddresses, DirectoryAnswer, DirectoryCommand, DirectoryQuery, Gate, OfferTransfer,
    OpenQueue, OrganisationId, Planned, PutSetting, QueueState, Refusal, RequestId, ScheduleShowtime, Secret,
    SetQueueMessage, SetReturnTerms, SetWaitlistTerms, Setting, ShardAnswer, ShardCommand, ShardQuery, ShowtimeId,
    ShowtimeRecord, ShowtimeState, ShowtimeView, UserId,
};

/// The prefix of the settings that hold intents.
const SETTING_PREFIX: &str = "move_";
/// The pause between two rounds of the search for interrupted relocations.
const ROUND_INTERVAL: Duration = Duration::from_secs(10);
/// The number of organisations that one round checks, with one query each.
const ORGANISATIONS_PER_ROUND: usize = 50;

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
}

impl From<RelocationBlocker> for ServiceError {
    fn from(blocker: RelocationBlocker) -> Self {
        Self::CannotMove(match blocker {
            RelocationBlocker::Live => "buyers have come already, and a live showtime does not move",
            RelocationBlocker::NotSelling => "its sale is paused or closed, or the show has begun",
            RelocationBlocker::PlanChanged => "the plan of its venue has changed since it was put on sale",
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

/// The stored record of a relocation in progress.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct Intent {
    showtime: ShowtimeId,
    by: UserId,
    request: RequestId,
}

/// The final result of a step or of a whole relocation. An error means that the sale stays where it is.
type Decided<T> = Result<T, ServiceError>;

/// A relocation in progress. Its methods fail with an outer error if they were interrupted and must be repeated.
pub(super) struct Relocation<'a> {
    sales: &'a SalesService,
    organisation: OrganisationId,
    intent: Intent,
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
        let intent = Intent { showtime: showtime.id(), by, request };
        let relocation = Self { sales, organisation: showtime.info.organisation, intent };
        if relocation.is_entry_restricted().await? {
            return Err(ServiceError::CannotMove(RESTRICTED));
        }
        let text = serde_json::to_string(&intent).map_err(ServiceError::internal)?;
        relocation.store(Some(Secret(text))).await?;
        Ok(relocation)
    }

    /// The relocations in progress, according to an organisation's settings.
    fn list(sales: &'a SalesService, organisation: OrganisationId, settings: &BTreeMap<String, Setting>) -> Vec<Self> {
        let stored = settings.iter().filter(|(name, _)| name.starts_with(SETTING_PREFIX));
        let intents = stored.filter_map(|(_, setting)| serde_json::from_str(&setting.value.0).ok());
        intents.map(|intent| Self { sales, organisation, intent }).collect()
    }

    /// Takes all remaining steps, and returns the new id.
    pub(super) async fn run(&self) -> Result<Decided<ShowtimeId>, ServiceError> {
        let decided = self.advance().await?;
        // If the intent stays, a later run only replays the steps and deletes it then.
        let _ = self.store(None).await;
        Ok(decided)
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
        let record = ctx.cluster.showtime_record(successor).await?.ok_or_else(no_such_showtime)?;
        if relocated_from(&record) != Some(old.id()) {
            return Ok(Err(ServiceError::Replaced { successor }));
        }
        // The controller may have provisioned the successor, but it does not copy the settings.
        if record.state == ShowtimeState::Provisioning {
            let hours = ctx.cluster.scheduled_hours(successor).await?;
            self.sales.create_in_shard(self.intent.request, &record, &old.layout, Some(hours)).await?;
        }
        self.copy_settings(&old, &record).await?;
        Box::pin(self.sales.pricing.inherit(old.id(), &record)).await?;
        self.sales.activate_showtime(self.intent.request, &record).await?;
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
        let scheduled = if self.is_entry_restricted().await? {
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
        let (venue, starts_at, now) = (old.info.venue, old.starts_at(), sales.ctx.clock.now());
        let mut sale = view.sale.clone();
        if was_open && sale.opens_at.is_none_or(|at| at > now) {
            // The sale was opened manually. Use a stored time instead of the clock, so that a retry sends the same
            // command.
            (sale.prequeue_at, sale.opens_at) = (None, Some(view.updated_at));
        }
        let others = sales.ctx.cluster.overlapping(venue, vec![starts_at]).await?;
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
            draw_secret: mark_as_relocated(sales.generate_draw_secret(), old.id()),
        });
        let accessible = Some(sales.accessible_hours(old).await?);
        let how = SchedulingOptions { accessible, overlaps: Some(&named), original: None, is_hot: true };
        let applied =
            sales.schedule_showtimes(step(self.intent.request, "schedule"), planned, &old.layout, how).await?;
        applied.into_write_result(None, |_| Ok(())).map(drop)
    }

    /// Copies the settings that only the shard stores. Provisioning has copied the blocked seats.
    async fn copy_settings(&self, old: &Showtime, new: &ShowtimeRecord) -> Result<(), ServiceError> {
        let (cluster, showtime) = (&self.sales.ctx.cluster, new.showtime);
        let mut commands = Vec::new();
        if cluster.counts_addresses(old.id()).await? {
            commands.push(("addresses", ShardCommand::CountAddresses(CountAddresses { showtime, counts: true })));
        }
        old.read_terms(Consistency::Linearizable).await?;
        if let terms @ Some(_) = old.terms().transfer {
            commands.push(("transfers", ShardCommand::OfferTransfer(OfferTransfer { showtime, terms })));
        }
        if let terms @ Some(_) = if_supported(cluster.return_terms(old.id()).await)? {
            commands.push(("returns", ShardCommand::SetReturnTerms(SetReturnTerms { showtime, terms })));
        }
        let waitlist = if_supported(cluster.waitlist_status(old.id(), Consistency::Linearizable).await)?;
        if let Some(terms) = waitlist.and_then(|waitlist| waitlist.terms) {
            commands.push(("waitlist", ShardCommand::SetWaitlistTerms(SetWaitlistTerms { showtime, terms })));
        }
        if let text @ Some(_) = old.status_now().await?.view.message.clone() {
            commands.push(("message", ShardCommand::SetQueueMessage(SetQueueMessage { showtime, text })));
        }
        for (name, command) in commands {
            let applied = cluster.shard(showtime.group(), step(self.intent.request, name), command).await?;
            // A retry would get the same refusal, and the sale must not stay closed because of it.
            if let Err(refusal) = applied.result {
                tracing::warn!(
                    event = "relocation_setting_refused",
                    %showtime,
                    setting = name,
                    %refusal,
                    "a relocated showtime refused a setting"
                );
            }
        }
        Ok(())
    }

    async fn is_entry_restricted(&self) -> Result<bool, ServiceError> {
        let view = self.sales.queue.get_gate(self.intent.showtime, true).await?;
        Ok(view.gate != Gate::default() || view.codes > 0)
    }

    async fn find_successor(&self) -> Result<Option<ShowtimeId>, ServiceError> {
        Ok(self.sales.ctx.cluster.succession(self.intent.showtime).await?.1)
    }

    /// Sends the command of the step `name` to the sale's former group.
    async fn send(&self, old: &Showtime, name: &str, command: ShardCommand) -> Result<Applied, ServiceError> {
        let applied = self.sales.ctx.cluster.shard(old.group(), step(self.intent.request, name), command).await?;
        old.record_change(applied.position.index);
        Ok(applied)
    }

    async fn has_sent(&self, name: &str) -> Result<bool, ServiceError> {
        Ok(self.sales.ctx.cluster.remembers(self.intent.showtime.group(), step(self.intent.request, name)).await?)
    }

    /// Stores or deletes the intent.
    async fn store(&self, value: Option<Secret>) -> Result<(), ServiceError> {
        let (ctx, name) = (&self.sales.ctx, format!("{SETTING_PREFIX}{:032x}", self.intent.request.0));
        let setting = PutSetting { organisation: self.organisation, name, expected_version: None, value };
        let applied = ctx.cluster.directory(RequestId(ctx.ids.draw()), DirectoryCommand::PutSetting(setting)).await?;
        applied.into_write_result(None, |_| Ok(())).map(drop)
    }
}

/// A node that is too old for a query has no such setting.
fn if_supported<T>(answer: Result<Option<T>, CallError>) -> Result<Option<T>, CallError> {
    match answer {
        Err(CallError::Upgrading) => Ok(None),
        answer => answer,
    }
}

impl SalesService {
    /// The id to which a change of this showtime must go. A relocation in progress is finished first.
    pub(crate) async fn resolve_for_change(&self, caller: Caller, id: ShowtimeId) -> Result<ShowtimeId, ServiceError> {
        // The change itself reports an unknown showtime or an unavailable group.
        let Ok((_, showtime)) = self.ctx.get_own_showtime(caller, id).await else { return Ok(id) };
        // This read bypasses the status cache, which would otherwise serve the state from before the change.
        let query = ShardQuery::Showtime(id);
        let answer = self.ctx.cluster.ask_shard(id.group(), &query, Consistency::Linearizable).await;
        let Ok((ShardAnswer::Showtime(Some(view)), _)) = answer else { return Ok(id) };
        // Every relocation leaves such a sale behind. Other sales stay editable while the directory is unavailable.
        if view.state != QueueState::Closed || !is_unused(&view) {
            return Ok(id);
        }
        let settings = self.ctx.cluster.settings(showtime.info.organisation).await?;
        for relocation in Relocation::list(self, showtime.info.organisation, &settings) {
            if relocation.intent.showtime == id {
                // The change applies whether the sale moves or stays.
                let _ = relocation.run().await?;
            }
        }
        self.ctx.forwards.resolve_now(id).await
    }

    /// Finishes interrupted relocations, and copies the ticket types of interrupted publications, forever.
    pub(crate) async fn run_relocation_recovery(&self) {
        let mut unchecked = Vec::new();
        loop {
            tokio::time::sleep(ROUND_INTERVAL).await;
            if unchecked.is_empty()
                && let Ok(DirectoryAnswer::Organisations(all)) =
                    self.ctx.cluster.ask_directory(&DirectoryQuery::Organisations, Consistency::AppliedMin(0)).await
            {
                unchecked.extend(all.into_iter().map(|record| record.organisation));
            }
            for organisation in unchecked.split_off(unchecked.len().saturating_sub(ORGANISATIONS_PER_ROUND)) {
                let Ok(settings) = self.ctx.cluster.settings(organisation).await else { break };
                // After a failure, a later round tries again.
                let _ = self.pricing.finish_pending_types(organisation, &settings).await;
                for relocation in Relocation::list(self, organisation, &settings) {
                    let showtime = relocation.intent.showtime;
                    match relocation.run().await {
                        Ok(Ok(new)) => {
                            tracing::info!(
                                event = "relocation_finished",
                                %showtime,
                                %new,
                                "finished an interrupted relocation"
                            )
                        }
                        Ok(Err(error)) => {
                            tracing::info!(
                                event = "relocation_abandoned",
                                %showtime,
                                %error,
                                "abandoned an interrupted relocation"
                            )
                        }
                        Err(error) => {
                            tracing::info!(
                                event = "relocation_delayed",
                                %showtime,
                                %error,
                                "a relocation cannot be finished yet"
                            )
                        }
                    }
                }
            }
        }
    }
}
