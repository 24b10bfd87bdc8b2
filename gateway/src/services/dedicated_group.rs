//! A hot on-sale has a group of the cluster for itself, so that its crowd slows no other show, and no other show slows it.
//!
//! An id names its group, so a showtime moves by being replaced: its sale is closed unless somebody has joined, and the
//! same sale is made anew in another group. A live showtime does not move.

use super::write_result::Conclude;
use super::overlap::Named;
use super::provisioning::Scheduling;
use super::state::Desk;
use super::queue_control::Steering;
use crate::common::error::{Fault, no_such_showtime};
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
pub(crate) struct OwnGroup {
    pub(crate) showtime: ShowtimeId,
    /// Until when it is kept for this showtime, if it is.
    pub(crate) until: Option<Timestamp>,
    /// Other showtimes there that have not begun, and drafts.
    pub(crate) others: u64,
    /// How the showtime would get one for itself.
    pub(crate) way: Result<Way, Hindrance>,
}

/// How a showtime gets a group for itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Way {
    /// No other is emptier.
    Stays,
    Moves,
}

/// Why it cannot.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Hindrance {
    /// Somebody has joined, holds or has ordered.
    Live,
    /// Its sale is paused or closed, or the show has begun.
    NotSelling,
    /// The plan of its venue has changed since it was made.
    OtherPlan,
    /// Half of all groups are kept already.
    NoneLeft,
}

impl From<Hindrance> for Fault {
    fn from(hindrance: Hindrance) -> Self {
        Self::CannotMove(match hindrance {
            Hindrance::Live => "buyers have come already, and a live showtime does not move",
            Hindrance::NotSelling => "its sale is paused or closed, or the show has begun",
            Hindrance::OtherPlan => "the plan of its venue has changed since it was put on sale",
            Hindrance::NoneLeft => "half of all groups are given away: `vestibule ctl groups` makes more",
        })
    }
}

/// Whether nobody has joined a sale, or has a seat of it.
pub(crate) fn is_unused(view: &ShowtimeView) -> bool {
    view.joined == 0 && view.availability.iter().all(|counts| counts.held + counts.sold == 0)
}

/// The request id under which a sale is closed for a move. It also tells whoever goes on whether the sale was open.
fn closing(request: RequestId, was_open: bool) -> RequestId {
    step(request, if was_open { "close the open sale" } else { "close" })
}

impl Desk {
    /// The group of a showtime of the caller's house.
    pub(crate) async fn see_own_group(&self, caller: Caller, id: ShowtimeId) -> Result<OwnGroup, Fault> {
        let (_, showtime) = self.own_showtime(caller, id).await?;
        let company = self.cluster.company(id).await?.ok_or(CallError::Upgrading)?;
        let until = company.kept.filter(|kept| kept.showtime == id).map(|kept| kept.until);
        let is_taken = company.kept.is_some() && until.is_none();
        let way = match company.elsewhere {
            Some(elsewhere) if is_taken || elsewhere < company.others => {
                self.hindrance(&showtime).await?.map_or(Ok(Way::Moves), Err)
            }
            None if until.is_none() => Err(Hindrance::NoneLeft),
            _ if showtime.particulars().cancellation.is_some() => Err(Hindrance::NotSelling),
            _ => Ok(Way::Stays),
        };
        Ok(OwnGroup { showtime: id, until, others: company.others, way })
    }

    async fn hindrance(&self, showtime: &Showtime) -> Result<Option<Hindrance>, Fault> {
        let view = showtime.status_now().await?.view;
        Ok(if !is_unused(&view) {
            Some(Hindrance::Live)
        } else if matches!(view.state, QueueState::Paused | QueueState::Closed)
            || showtime.starts_at() <= self.clock.now()
        {
            Some(Hindrance::NotSelling)
        } else {
            self.mirror.forget_layout(showtime.info.venue);
            let version = self.mirror.layout(showtime.info.venue).await?.seat_map_version;
            (version != showtime.info.seat_map_version).then_some(Hindrance::OtherPlan)
        })
    }

    /// Gives a showtime a group for itself, or gives that back. If repeated under its key, it takes the steps that are left.
    pub(crate) async fn choose_own_group(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        own: bool,
    ) -> Result<OwnGroup, Fault> {
        let (organiser, showtime) = self.own_showtime(caller, id).await?;
        let request = key.request(&*self.ids, organiser.user);
        let view = showtime.status_now().await?.view;
        for was_open in [false, true].into_iter().filter(|_| own && view.state == QueueState::Closed) {
            if self.cluster.remembers(id.group(), closing(request, was_open)).await? {
                return self.move_showtime_away(caller, &showtime, key, request, was_open).await;
            }
        }
        self.check_not_replaced(id).await?;
        if own && self.see_own_group(caller, id).await?.way? == Way::Moves {
            return self.move_showtime_away(caller, &showtime, key, request, view.state == QueueState::Open).await;
        }
        let until = own.then(|| KeepGroup::usual_end(self.clock.now(), view.sale.opens_at, showtime.starts_at()));
        match self.keep_group(id, until).await? {
            Ok(_) => self.see_own_group(caller, id).await,
            // Another showtime was faster.
            Err(Refusal::InUse | Refusal::AtCapacity { .. }) => Err(Hindrance::NoneLeft.into()),
            Err(refusal) => Err(Fault::refused(refusal, None, false)),
        }
    }

    async fn move_showtime_away(
        &self,
        caller: Caller,
        old: &Showtime,
        key: &IdempotencyKey,
        request: RequestId,
        was_open: bool,
    ) -> Result<OwnGroup, Fault> {
        let (id, organiser) = (old.id(), caller.organiser()?);
        let gate = self.see_gate(id, true).await?;
        if gate.gate != vestibule_engine::Gate::default() || gate.codes > 0 {
            return Err(Fault::CannotMove(
                "it says who may take part, and that would be lost: move a sale before you say so",
            ));
        }
        let close = ShardCommand::CloseUnused(CloseUnused { showtime: id });
        let closed = self.cluster.shard(id.group(), closing(request, was_open), close).await?;
        old.changed(closed.position.index);
        let view = old.status_now().await?.view;
        match closed.result {
            // If this is a repetition, the sale may have been opened again since.
            Ok(_) if is_unused(&view) && view.state == QueueState::Closed => {}
            Ok(_) => {
                return Err(Fault::CannotMove("the attempt with this key has failed: make another with a new one"));
            }
            Err(Refusal::InUse) => return Err(Hindrance::Live.into()),
            Err(_) => return Err(Hindrance::NotSelling.into()),
        }
        old.read_particulars(Consistency::Linearizable).await?;
        if self.cluster.succession(id).await?.1.is_none()
            && let Err(fault) = self.schedule_successor(caller, old, &view, request, was_open).await
        {
            // After any other accident the new one may yet come, and a repetition goes on from here.
            if !fault.is_accident() || fault.code() == Code::ShortOfMemory {
                self.take_closing_back(caller, id, key, was_open).await?;
            }
            return Err(fault);
        }
        let new = self.cluster.succession(id).await?.1.ok_or_else(no_such_showtime)?;
        self.finish_published(organiser, new).await?;

        if self.limits_by_address(id).await? {
            self.change_limit_by_address(caller, new, key, Some(true)).await?;
        }
        if let Some(terms) = old.particulars().transfer {
            let offer = ShardCommand::OfferTransfer(OfferTransfer { showtime: new, terms: Some(terms) });
            self.cluster.shard(new.group(), step(request, "transfers"), offer).await?.outcome()?;
        }
        if view.message.is_some() {
            self.steer(caller, new, &key.step("message"), Steering::Message(view.message.clone())).await?;
        }
        self.see_own_group(caller, new).await
    }

    /// Lets a sale go on as before, because it cannot move after all.
    async fn take_closing_back(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        was_open: bool,
    ) -> Result<(), Fault> {
        let opened = self.steer(caller, id, &key.step("reopen"), Steering::Open).await?.value.view;
        // One that is opened by hand has to wait for that again.
        if !was_open && opened.state == QueueState::Open && opened.sale.opens_at.is_none() {
            self.steer(caller, id, &key.step("wait"), Steering::Wait).await?;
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
    ) -> Result<(), Fault> {
        let (venue, starts_at, now) = (old.info.venue, old.starts_at(), self.clock.now());
        let mut sale = view.sale.clone();
        if was_open && sale.opens_at.is_none_or(|at| at > now) {
            // It was opened by hand. The time does not follow from the clock, so that a repetition asks for the same.
            (sale.prequeue_at, sale.opens_at) = (None, Some(view.updated_at));
        }
        let others = self.cluster.overlapping(venue, vec![starts_at]).await?.into_iter().map(|record| record.showtime);
        let named = Named { alongside: others.filter(|other| *other != old.id()).collect(), replaces: vec![old.id()] };
        let planned = Planned::Showtime(ScheduleShowtime {
            by: caller.organiser()?.user,
            event: old.info.event,
            venue,
            seat_map_version: Some(old.info.seat_map_version),
            starts_at,
            prices: old.particulars().prices.clone(),
            sale,
            draw_secret: self.draw_secret(),
        });
        let accessible = Some(self.accessible_hours(old).await?);
        let how = Scheduling { accessible, named: Some(&named), original: None, is_hot: true };
        self.schedule(step(request, "schedule"), planned, &old.layout, how).await?.done(None, Ok).map(drop)
    }
}
