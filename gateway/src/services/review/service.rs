//! [`ReviewService`], and the steps that all its methods share.

use super::group_counts::GroupCounter;
use super::previews::GroupPreviews;
use crate::cache::Queue;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::Context;
use crate::tokens::Caller;
use std::str::FromStr;
use std::sync::Arc;
use vestibule_cluster::Applied;
use vestibule_engine::{ChangeTour, ShardCommand, TourChange, TourId};

/// Shows staff who takes part in a tour, and sends their decisions to its shard.
pub(crate) struct ReviewService {
    pub(super) ctx: Arc<Context>,
    pub(super) groups: Arc<GroupCounter>,
    pub(super) previews: Arc<GroupPreviews>,
}

impl ReviewService {
    pub(in crate::services) fn new(ctx: &Arc<Context>) -> Arc<Self> {
        Arc::new(Self { ctx: Arc::clone(ctx), groups: GroupCounter::new(ctx), previews: GroupPreviews::new(ctx) })
    }

    /// The queue of a tour's first round, which stands for the tour.
    pub(super) async fn find_tour(&self, tour: TourId) -> Result<Queue, ServiceError> {
        let first_round = tour.first_round();
        if first_round.is_rehearsal() || first_round.tour() != Some(tour) {
            return Err(ServiceError::NoSuchTour);
        }
        match self.ctx.cache.queue(first_round.own_queue()).await {
            Err(error) if error.is_not_found() => Err(ServiceError::NoSuchTour),
            found => found,
        }
    }

    /// Like [`Self::find_tour`], for a tour of the caller's organisation.
    pub(super) async fn require_own_tour(&self, caller: Caller, tour: TourId) -> Result<Queue, ServiceError> {
        let organiser = caller.organiser()?;
        let first_round = self.find_tour(tour).await?;
        organiser.require_owner(first_round.organisation())?;
        Ok(first_round)
    }

    pub(super) async fn change_tour(
        &self,
        caller: Caller,
        tour: TourId,
        key: &IdempotencyKey,
        change: TourChange,
    ) -> Result<Applied, ServiceError> {
        let first_round = self.require_own_tour(caller, tour).await?;
        let command = ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change }));
        let request = key.request_id(&*self.ctx.ids, caller.user);
        let applied = self.ctx.cluster.shard(tour.group(), request, command).await?;
        first_round.record_change(applied.position.index);
        Ok(applied)
    }
}

/// A `limit` of 0 means the maximum.
pub(super) fn page_len(limit: usize, max: usize) -> usize {
    if limit == 0 { max } else { limit.min(max) }
}

pub(super) fn parse_cursor<T: FromStr>(cursor: Option<&str>) -> Result<Option<T>, ServiceError> {
    let invalid = |_| {
        let detail = "the parameter cursor is not valid: expected the nextCursor of this list";
        ServiceError::Malformed(detail.to_owned()).for_field("cursor")
    };
    cursor.map(str::parse::<T>).transpose().map_err(invalid)
}
