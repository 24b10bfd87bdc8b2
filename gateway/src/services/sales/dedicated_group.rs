//! Dedicated groups: a high-demand sale gets its own Raft group, so that it and other sales do not slow each other
//! down.
//!
//! A sale that shares its group may have to move for that: see [`relocation`](super::relocation).

use super::relocation::{Relocation, RelocationBlocker, is_unused};
use super::service::SalesService;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use vestibule_engine::{GetGroupOccupancy, KeepGroup, QueueState, Refusal, ShowtimeId, Timestamp, TourId};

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

/// A tour reserves its group as a whole, under the id of its first round, and never moves.
fn reserving_id(id: ShowtimeId) -> ShowtimeId {
    id.tour().map_or(id, TourId::first_round)
}

impl SalesService {
    /// The dedicated-group status for a showtime of the caller's organisation.
    pub(crate) async fn get_dedicated_group(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<DedicatedGroupStatus, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let company = self.ctx.cluster.read(GetGroupOccupancy(id)).await?.ok_or_else(no_such_showtime)?;
        let until = company.kept.filter(|kept| kept.showtime == reserving_id(id)).map(|kept| kept.until);
        let is_taken = company.kept.is_some() && until.is_none();
        let may_move = id.tour().is_none();
        let placement = match company.elsewhere {
            _ if is_taken && !may_move => Err(RelocationBlocker::NoGroupAvailable),
            Some(elsewhere) if may_move && (is_taken || elsewhere < company.others) => {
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
        } else if depends_on_former_sales(self, showtime.id()).await? {
            Some(RelocationBlocker::HasFormerSales)
        } else {
            self.ctx.cache.evict_layout(showtime.info.venue);
            let version = self.ctx.cache.layout(showtime.info.venue).await?.seat_map_version;
            (version != showtime.info.seat_map_version).then_some(RelocationBlocker::PlanChanged)
        })
    }

    /// Reserves or releases a dedicated group for a showtime.
    pub(crate) async fn set_dedicated_group(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        own: bool,
    ) -> Result<DedicatedGroupStatus, ServiceError> {
        let (organiser, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        self.check_not_replaced(id).await?;
        if own && self.get_dedicated_group(caller, id).await?.placement? == DedicatedPlacement::Moves {
            let new = Relocation::begin(self, &showtime, organiser.user, key).await?.run().await??;
            return self.get_dedicated_group(caller, new).await;
        }
        let sale = showtime.status_now().await?;
        let rounds = sale.tour().into_iter().flat_map(|tour| &tour.rounds);
        let opens_at = rounds.map(|round| round.opens_at).fold(sale.view.sale.opens_at, Ord::max);
        let until = own.then(|| KeepGroup::usual_end(self.ctx.clock.now(), opens_at, showtime.starts_at()));
        match self.reserve_group(reserving_id(id), until).await? {
            Ok(_) => self.get_dedicated_group(caller, id).await,
            // Another showtime reserved the group first.
            Err(Refusal::InUse | Refusal::AtCapacity { .. }) => Err(RelocationBlocker::NoGroupAvailable.into()),
            Err(refusal) => Err(ServiceError::refused(refusal, None, false)),
        }
    }
}

/// Whether a sale that this one replaced, in the same group, has tickets or personal access codes.
async fn depends_on_former_sales(sales: &SalesService, id: ShowtimeId) -> Result<bool, ServiceError> {
    for old in sales.ctx.list_replaced_showtimes(id).await?.iter().filter(|old| old.group() == id.group()) {
        let view = sales.ctx.read_settings(old.id()).await?;
        if view.access_codes > 0 || view.availability.iter().any(|counts| counts.held + counts.sold > 0) {
            return Ok(true);
        }
    }
    Ok(false)
}
