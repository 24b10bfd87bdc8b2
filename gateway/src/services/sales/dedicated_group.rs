//! Dedicated groups: a high-demand sale gets its own Raft group, so that it and other sales do not slow each other
//! down.
//!
//! A showtime's id encodes its group, so relocation works by replacement: the unused sale is closed and recreated in
//! another group. A showtime that already has buyers cannot be relocated.

use super::overlap::OverlapResolution;
use super::provisioning::SchedulingOptions;
use super::queue_control::QueueControl;
use super::service::SalesService;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::{IdempotencyKey, step};
use crate::services::context::write_result::IntoWriteResult;
use crate::tokens::Caller;
use vestibule_api::Code;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    CloseUnused, KeepGroup, OfferTransfer, Planned, QueueState, Refusal, RequestId, ScheduleShowtime, ShardCommand,
    ShowtimeId, ShowtimeView, Timestamp,
};

/// Whether a showtime has a dedicated group, or could get one.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DedicatedGroupStatus {
    pub(crate) showtime: ShowtimeId,
    /// When the group's reservation for this showtime ends, if there is one.
    pub(crate) until: Option<Timestamp>,
    /// The number of other upcoming showtimes and drafts in the group.
    pub(crate) others: u64,
    /// How the showtime would get a dedicated group, or why it cannot.
    pub(crate) placement: Result<DedicatedPlacement, RelocationBlocker>,
}

/// How a showtime gets a dedicated group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DedicatedPlacement {
    /// No other group has fewer showtimes.
    Stays,
    Moves,
}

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

/// The request id that closes a sale for relocation. It encodes whether the sale was open, so that a retry can recover
/// that state.
fn close_request_id(request: RequestId, was_open: bool) -> RequestId {
    step(request, if was_open { "close the open sale" } else { "close" })
}

impl SalesService {
    /// The dedicated-group status for a showtime of the caller's organisation.
    pub(crate) async fn get_dedicated_group(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<DedicatedGroupStatus, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let company = self.ctx.cluster.company(id).await?.ok_or(CallError::Upgrading)?;
        let until = company.kept.filter(|kept| kept.showtime == id).map(|kept| kept.until);
        let is_taken = company.kept.is_some() && until.is_none();
        let placement = match company.elsewhere {
            Some(elsewhere) if is_taken || elsewhere < company.others => {
                self.find_relocation_blocker(&showtime).await?.map_or(Ok(DedicatedPlacement::Moves), Err)
            }
            None if until.is_none() => Err(RelocationBlocker::NoGroupAvailable),
            _ if showtime.terms().cancellation.is_some() => Err(RelocationBlocker::NotSelling),
            _ => Ok(DedicatedPlacement::Stays),
        };
        Ok(DedicatedGroupStatus { showtime: id, until, others: company.others, placement })
    }

    async fn find_relocation_blocker(&self, showtime: &Showtime) -> Result<Option<RelocationBlocker>, ServiceError> {
        let view = showtime.status_now().await?.view;
        Ok(if !is_unused(&view) {
            Some(RelocationBlocker::Live)
        } else if matches!(view.state, QueueState::Paused | QueueState::Closed)
            || showtime.starts_at() <= self.ctx.clock.now()
        {
            Some(RelocationBlocker::NotSelling)
        } else {
            self.ctx.cache.evict_layout(showtime.info.venue);
            let version = self.ctx.cache.layout(showtime.info.venue).await?.seat_map_version;
            (version != showtime.info.seat_map_version).then_some(RelocationBlocker::PlanChanged)
        })
    }

    /// Reserves or releases a dedicated group for a showtime. A retry with the same idempotency key completes any
    /// remaining steps.
    pub(crate) async fn set_dedicated_group(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        own: bool,
    ) -> Result<DedicatedGroupStatus, ServiceError> {
        let (organiser, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let request = key.request_id(&*self.ctx.ids, organiser.user);
        let view = showtime.status_now().await?.view;
        for was_open in [false, true].into_iter().filter(|_| own && view.state == QueueState::Closed) {
            if self.ctx.cluster.remembers(id.group(), close_request_id(request, was_open)).await? {
                return self.relocate_showtime(caller, &showtime, key, request, was_open).await;
            }
        }
        self.check_not_replaced(id).await?;
        if own && self.get_dedicated_group(caller, id).await?.placement? == DedicatedPlacement::Moves {
            return self.relocate_showtime(caller, &showtime, key, request, view.state == QueueState::Open).await;
        }
        let until = own.then(|| KeepGroup::usual_end(self.ctx.clock.now(), view.sale.opens_at, showtime.starts_at()));
        match self.reserve_group(id, until).await? {
            Ok(_) => self.get_dedicated_group(caller, id).await,
            // Another showtime reserved the group first.
            Err(Refusal::InUse | Refusal::AtCapacity { .. }) => Err(RelocationBlocker::NoGroupAvailable.into()),
            Err(refusal) => Err(ServiceError::refused(refusal, None, false)),
        }
    }

    async fn relocate_showtime(
        &self,
        caller: Caller,
        old: &Showtime,
        key: &IdempotencyKey,
        request: RequestId,
        was_open: bool,
    ) -> Result<DedicatedGroupStatus, ServiceError> {
        let (id, organiser) = (old.id(), caller.organiser()?);
        let gate = self.queue.get_gate(id, true).await?;
        if gate.gate != vestibule_engine::Gate::default() || gate.codes > 0 {
            return Err(ServiceError::CannotMove(
                "its entry restrictions would be lost: relocate a sale before restricting entry",
            ));
        }
        let close = ShardCommand::CloseUnused(CloseUnused { showtime: id });
        let closed = self.ctx.cluster.shard(id.group(), close_request_id(request, was_open), close).await?;
        old.record_change(closed.position.index);
        let view = old.status_now().await?.view;
        match closed.result {
            // On a retry, the sale may have been reopened since the first attempt.
            Ok(_) if is_unused(&view) && view.state == QueueState::Closed => {}
            Ok(_) => {
                return Err(ServiceError::CannotMove(
                    "the attempt with this idempotency key failed: retry with a new key",
                ));
            }
            Err(Refusal::InUse) => return Err(RelocationBlocker::Live.into()),
            Err(_) => return Err(RelocationBlocker::NotSelling.into()),
        }
        old.read_terms(Consistency::Linearizable).await?;
        if self.ctx.cluster.succession(id).await?.1.is_none()
            && let Err(error) = self.schedule_successor(caller, old, &view, request, was_open).await
        {
            // After any other transient error the successor may still be created, and a retry resumes from here.
            if !error.is_server_error() || error.code() == Code::ShortOfMemory {
                self.reopen_after_failed_relocation(caller, id, key, was_open).await?;
            }
            return Err(error);
        }
        let new = self.ctx.cluster.succession(id).await?.1.ok_or_else(no_such_showtime)?;
        self.finish_provisioning(organiser, new).await?;

        if self.has_email_limit(id).await? {
            self.update_email_limit(caller, new, key, Some(true)).await?;
        }
        if let Some(terms) = old.terms().transfer {
            let offer = ShardCommand::OfferTransfer(OfferTransfer { showtime: new, terms: Some(terms) });
            self.ctx.cluster.shard(new.group(), step(request, "transfers"), offer).await?.outcome()?;
        }
        if view.message.is_some() {
            self.control_queue(caller, new, &key.step("message"), QueueControl::Message(view.message.clone())).await?;
        }
        self.get_dedicated_group(caller, new).await
    }

    /// Restores a sale that was closed for a relocation that then failed.
    async fn reopen_after_failed_relocation(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        was_open: bool,
    ) -> Result<(), ServiceError> {
        let opened = self.control_queue(caller, id, &key.step("reopen"), QueueControl::Open).await?.value.view;
        // A sale that was waiting to be opened manually must return to waiting.
        if !was_open && opened.state == QueueState::Open && opened.sale.opens_at.is_none() {
            self.control_queue(caller, id, &key.step("wait"), QueueControl::Wait).await?;
        }
        Ok(())
    }

    async fn schedule_successor(
        &self,
        caller: Caller,
        old: &Showtime,
        view: &ShowtimeView,
        request: RequestId,
        was_open: bool,
    ) -> Result<(), ServiceError> {
        let (venue, starts_at, now) = (old.info.venue, old.starts_at(), self.ctx.clock.now());
        let mut sale = view.sale.clone();
        if was_open && sale.opens_at.is_none_or(|at| at > now) {
            // The sale was opened manually. Use a stored time instead of the clock, so that a retry sends the same
            // command.
            (sale.prequeue_at, sale.opens_at) = (None, Some(view.updated_at));
        }
        let others =
            self.ctx.cluster.overlapping(venue, vec![starts_at]).await?.into_iter().map(|record| record.showtime);
        let named = OverlapResolution {
            alongside: others.filter(|other| *other != old.id()).collect(),
            replaces: vec![old.id()],
        };
        let planned = Planned::Showtime(ScheduleShowtime {
            by: caller.organiser()?.user,
            event: old.info.event,
            venue,
            seat_map_version: Some(old.info.seat_map_version),
            starts_at,
            prices: old.terms().prices.clone(),
            sale,
            draw_secret: self.generate_draw_secret(),
        });
        let accessible = Some(self.accessible_hours(old).await?);
        let how = SchedulingOptions { accessible, overlaps: Some(&named), original: None, is_hot: true };
        self.schedule_showtimes(step(request, "schedule"), planned, &old.layout, how)
            .await?
            .into_write_result(None, Ok)
            .map(drop)
    }
}
