//! A hot on-sale has a group of the cluster for itself, so that its crowd slows no other show, and no other show slows it.
//!
//! An id names its group, so a showtime moves by being replaced: its sale is closed unless somebody has joined, and the
//! same sale is made anew in another group. A live showtime does not move.

use super::write_result::IntoWriteResult;
use super::overlap::OverlapResolution;
use super::provisioning::SchedulingOptions;
use super::state::AppState;
use super::queue_control::QueueControl;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::{IdempotencyKey, step};
use crate::cache::Showtime;
use crate::tokens::Caller;
use vestibule_api::Code;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    CloseUnused, KeepGroup, OfferTransfer, Planned, QueueState, Refusal, RequestId, ScheduleShowtime, ShardCommand,
    ShowtimeId, ShowtimeView, Timestamp,
};

/// The group of a showtime.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DedicatedGroupStatus {
    pub(crate) showtime: ShowtimeId,
    /// Until when it is kept for this showtime, if it is.
    pub(crate) until: Option<Timestamp>,
    /// Other showtimes there that have not begun, and drafts.
    pub(crate) others: u64,
    /// How the showtime would get one for itself.
    pub(crate) placement: Result<DedicatedPlacement, RelocationBlocker>,
}

/// How a showtime gets a group for itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DedicatedPlacement {
    /// No other is emptier.
    Stays,
    Moves,
}

/// Why it cannot.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RelocationBlocker {
    /// Somebody has joined, holds or has ordered.
    Live,
    /// Its sale is paused or closed, or the show has begun.
    NotSelling,
    /// The plan of its venue has changed since it was made.
    PlanChanged,
    /// Half of all groups are kept already.
    NoGroupAvailable,
}

impl From<RelocationBlocker> for ServiceError {
    fn from(blocker: RelocationBlocker) -> Self {
        Self::CannotMove(match blocker {
            RelocationBlocker::Live => "buyers have come already, and a live showtime does not move",
            RelocationBlocker::NotSelling => "its sale is paused or closed, or the show has begun",
            RelocationBlocker::PlanChanged => "the plan of its venue has changed since it was put on sale",
            RelocationBlocker::NoGroupAvailable => "half of all groups are given away: `vestibule ctl groups` makes more",
        })
    }
}

/// Whether nobody has joined a sale, or has a seat of it.
pub(crate) fn is_unused(view: &ShowtimeView) -> bool {
    view.joined == 0 && view.availability.iter().all(|counts| counts.held + counts.sold == 0)
}

/// The request id under which a sale is closed for a move. It also tells whoever goes on whether the sale was open.
fn close_request_id(request: RequestId, was_open: bool) -> RequestId {
    step(request, if was_open { "close the open sale" } else { "close" })
}

impl AppState {
    /// The group of a showtime of the caller's house.
    pub(crate) async fn get_dedicated_group(&self, caller: Caller, id: ShowtimeId) -> Result<DedicatedGroupStatus, ServiceError> {
        let (_, showtime) = self.get_own_showtime(caller, id).await?;
        let company = self.cluster.company(id).await?.ok_or(CallError::Upgrading)?;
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
            || showtime.starts_at() <= self.clock.now()
        {
            Some(RelocationBlocker::NotSelling)
        } else {
            self.cache.evict_layout(showtime.info.venue);
            let version = self.cache.layout(showtime.info.venue).await?.seat_map_version;
            (version != showtime.info.seat_map_version).then_some(RelocationBlocker::PlanChanged)
        })
    }

    /// Gives a showtime a group for itself, or gives that back. If repeated under its key, it takes the steps that are left.
    pub(crate) async fn set_dedicated_group(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        own: bool,
    ) -> Result<DedicatedGroupStatus, ServiceError> {
        let (organiser, showtime) = self.get_own_showtime(caller, id).await?;
        let request = key.request_id(&*self.ids, organiser.user);
        let view = showtime.status_now().await?.view;
        for was_open in [false, true].into_iter().filter(|_| own && view.state == QueueState::Closed) {
            if self.cluster.remembers(id.group(), close_request_id(request, was_open)).await? {
                return self.relocate_showtime(caller, &showtime, key, request, was_open).await;
            }
        }
        self.check_not_replaced(id).await?;
        if own && self.get_dedicated_group(caller, id).await?.placement? == DedicatedPlacement::Moves {
            return self.relocate_showtime(caller, &showtime, key, request, view.state == QueueState::Open).await;
        }
        let until = own.then(|| KeepGroup::usual_end(self.clock.now(), view.sale.opens_at, showtime.starts_at()));
        match self.reserve_group(id, until).await? {
            Ok(_) => self.get_dedicated_group(caller, id).await,
            // Another showtime was faster.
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
        let gate = self.get_gate(id, true).await?;
        if gate.gate != vestibule_engine::Gate::default() || gate.codes > 0 {
            return Err(ServiceError::CannotMove(
                "it says who may take part, and that would be lost: move a sale before you say so",
            ));
        }
        let close = ShardCommand::CloseUnused(CloseUnused { showtime: id });
        let closed = self.cluster.shard(id.group(), close_request_id(request, was_open), close).await?;
        old.record_change(closed.position.index);
        let view = old.status_now().await?.view;
        match closed.result {
            // If this is a repetition, the sale may have been opened again since.
            Ok(_) if is_unused(&view) && view.state == QueueState::Closed => {}
            Ok(_) => {
                return Err(ServiceError::CannotMove("the attempt with this key has failed: make another with a new one"));
            }
            Err(Refusal::InUse) => return Err(RelocationBlocker::Live.into()),
            Err(_) => return Err(RelocationBlocker::NotSelling.into()),
        }
        old.read_terms(Consistency::Linearizable).await?;
        if self.cluster.succession(id).await?.1.is_none()
            && let Err(error) = self.schedule_successor(caller, old, &view, request, was_open).await
        {
            // After any other accident the new one may yet come, and a repetition goes on from here.
            if !error.is_server_error() || error.code() == Code::ShortOfMemory {
                self.reopen_after_failed_relocation(caller, id, key, was_open).await?;
            }
            return Err(error);
        }
        let new = self.cluster.succession(id).await?.1.ok_or_else(no_such_showtime)?;
        self.finish_provisioning(organiser, new).await?;

        if self.has_email_limit(id).await? {
            self.update_email_limit(caller, new, key, Some(true)).await?;
        }
        if let Some(terms) = old.terms().transfer {
            let offer = ShardCommand::OfferTransfer(OfferTransfer { showtime: new, terms: Some(terms) });
            self.cluster.shard(new.group(), step(request, "transfers"), offer).await?.outcome()?;
        }
        if view.message.is_some() {
            self.control_queue(caller, new, &key.step("message"), QueueControl::Message(view.message.clone())).await?;
        }
        self.get_dedicated_group(caller, new).await
    }

    /// Lets a sale go on as before, because it cannot move after all.
    async fn reopen_after_failed_relocation(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        was_open: bool,
    ) -> Result<(), ServiceError> {
        let opened = self.control_queue(caller, id, &key.step("reopen"), QueueControl::Open).await?.value.view;
        // One that is opened by hand has to wait for that again.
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
        let (venue, starts_at, now) = (old.info.venue, old.starts_at(), self.clock.now());
        let mut sale = view.sale.clone();
        if was_open && sale.opens_at.is_none_or(|at| at > now) {
            // It was opened by hand. The time does not follow from the clock, so that a repetition asks for the same.
            (sale.prequeue_at, sale.opens_at) = (None, Some(view.updated_at));
        }
        let others = self.cluster.overlapping(venue, vec![starts_at]).await?.into_iter().map(|record| record.showtime);
        let named = OverlapResolution { alongside: others.filter(|other| *other != old.id()).collect(), replaces: vec![old.id()] };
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
        self.schedule_showtimes(step(request, "schedule"), planned, &old.layout, how).await?.into_write_result(None, Ok).map(drop)
    }
}
