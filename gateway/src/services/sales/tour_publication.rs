//! The part of a publication that concerns a tour: which tour new dates join, and the steps that create it.

use super::draw_secret::generate_draw_secret;
use super::expected_demand::reservation_end;
use super::overlap::OverlapResolution;
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::check_name;
use crate::services::context::Context;
use crate::services::context::jobs::{RoundPlan, TourPlan};
use vestibule_cluster::CallError;
use vestibule_engine::{
    CappedRound, ChangeTour, NewRound, OrganisationId, RoundCap, ShardCommand, ShowtimeId, TOUR_ROUNDS_MAX, Timestamp,
    TourChange, TourId, TourTarget, check_openings,
};

/// Whether new dates share a queue.
#[derive(Debug, Clone, Default)]
pub(crate) enum TourChoice {
    /// A copy of a tour's date joins that tour.
    #[default]
    AsOriginal,
    /// Each date gets its own queue.
    Separate,
    Existing(TourId),
    New(TourPlan),
}

impl TourChoice {
    /// The existing tour that the dates join. The successor of a tour's date always does, or its buyers' limit would reset.
    pub(super) fn joined(&self, original: Option<ShowtimeId>, overlaps: Option<&OverlapResolution>) -> Option<TourId> {
        let replaced = overlaps.iter().flat_map(|it| &it.replaces).find_map(|id| id.tour());
        match self {
            Self::AsOriginal => replaced.or(original.and_then(ShowtimeId::tour)),
            Self::Separate => replaced,
            Self::Existing(tour) => Some(*tour),
            Self::New(_) => None,
        }
    }

    pub(super) fn plan(&self) -> Option<&TourPlan> {
        if let Self::New(plan) = self { Some(plan) } else { None }
    }
}

impl RoundPlan {
    pub(super) fn with_secret(&self, draw_secret: [u8; 32]) -> CappedRound {
        let mut round = NewRound::new(self.name.clone(), self.sale.clone(), self.gate.clone(), draw_secret);
        round.ballot_turn = self.ballot_turn;
        CappedRound { round, cap: self.cap }
    }
}

impl TourPlan {
    /// A stored job must not be refused later.
    pub(super) async fn validate(&self, ctx: &Context) -> Result<(), ServiceError> {
        if !(1..=TOUR_ROUNDS_MAX).contains(&self.rounds.len()) {
            return Err(out_of_bounds("rounds", format!("expected 1 to {TOUR_ROUNDS_MAX} rounds")));
        }
        self.rounds.iter().try_for_each(|round| check_name("name", &round.name))?;
        self.limit.validate()?;
        if self.rounds.iter().any(|round| round.ballot_turn.is_some()) {
            self.limit.require_for_ballot()?;
        }
        let rounds = Vec::from_iter(self.rounds.iter().map(|round| round.with_secret([0; 32]).round));
        check_openings(&rounds)?;
        rounds.iter().try_for_each(NewRound::validate)?;
        let caps = Vec::from_iter(self.rounds.iter().filter_map(|round| round.cap));
        caps.iter().try_for_each(RoundCap::validate)?;
        if !caps.is_empty() && !ctx.level.supports(Feature::RoundCaps).await? {
            return Err(CallError::Upgrading.into());
        }
        if self.has_review && !ctx.level.supports(Feature::Review).await? {
            return Err(CallError::Upgrading.into());
        }
        Ok(())
    }

    /// Until when the tour keeps a dedicated group.
    pub(super) fn dedicated_until(&self, now: Timestamp) -> Timestamp {
        reservation_end(now, self.rounds.iter().filter_map(|round| round.sale.opens_at).max())
    }

    pub(super) fn target(&self, is_hot: bool, now: Timestamp) -> TourTarget {
        TourTarget::New(is_hot.then(|| self.dedicated_until(now)))
    }

    /// Creates the tour and its rounds in their shard. Idempotent.
    pub(super) async fn create(&self, ctx: &Context, tour: TourId, owner: OrganisationId) -> Result<(), ServiceError> {
        let rounds = self.rounds.iter().map(|round| round.with_secret(generate_draw_secret(ctx))).collect();
        let mut changes = vec![TourChange::create(owner, self.limit, rounds)];
        if self.has_review {
            changes.push(TourChange::SetReview(true));
        }
        for change in changes {
            let command = ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change }));
            ctx.cluster.shard_idempotent(tour.group(), command).await?.outcome()?;
        }
        (0..).zip(&self.rounds).for_each(|(index, _)| ctx.cache.record_created(tour.round(index)));
        Ok(())
    }
}
