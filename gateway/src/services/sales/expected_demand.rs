//! Expected demand: decides whether a sale is hot (high-demand) and reserves a dedicated group for it.

use super::service::SalesService;
use crate::common::cluster_level::Feature;
use crate::common::error::ServiceError;
use crate::services::context::Context;
use serde::{Deserialize, Serialize};
use std::time::Duration;
use vestibule_engine::{
    DirectoryCommand, GetGroupOccupancy, GetGroupPlan, JobOption, KeepGroup, LARGE_SALE_BUYERS, Outcome, Refusal,
    RequestId, ShowtimeId, Timestamp, TourId,
};

/// How long a sale update waits for the directory.
const DIRECTORY_TIMEOUT: Duration = Duration::from_secs(1);

/// The organiser's estimate of demand when the sale opens.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct ExpectedDemand {
    pub(crate) expected_buyers: Option<u64>,
    /// Whether to use a dedicated group. Overrides `expected_buyers`.
    pub(crate) own_group: Option<bool>,
}

impl ExpectedDemand {
    pub(crate) fn is_hot(self) -> bool {
        self.own_group.unwrap_or(self.expected_buyers.is_some_and(|buyers| buyers >= LARGE_SALE_BUYERS))
    }

    /// Fills unset fields from `before`.
    pub(super) fn with_fallback(self, before: Self) -> Self {
        let expected_buyers = self.expected_buyers.or(before.expected_buyers);
        Self { expected_buyers, own_group: self.own_group.or(before.own_group) }
    }
}

/// The options with which a job that creates sales stores the organiser's estimate. Level 6 cannot store it.
pub(super) async fn estimate_options(ctx: &Context, buyers: Option<u64>) -> Result<Vec<JobOption>, ServiceError> {
    Ok(match buyers {
        Some(buyers) if ctx.level.supports(Feature::ExpectedBuyers).await? => vec![JobOption::ExpectedBuyers(buyers)],
        _ => Vec::new(),
    })
}

impl SalesService {
    /// Reserves a showtime's group until the given time, or releases it if `until` is `None`.
    pub(super) async fn reserve_group(
        &self,
        showtime: ShowtimeId,
        until: Option<Timestamp>,
    ) -> Result<Result<Outcome, Refusal>, ServiceError> {
        let command = DirectoryCommand::KeepGroup(KeepGroup { showtime, until });
        Ok(self.ctx.cluster.directory(RequestId(self.ctx.ids.draw()), command).await?.result)
    }

    /// Updates an existing group reservation after a sale changes. This is best effort, because sales must stay
    /// editable while the directory is unavailable. On failure, the old reservation stands.
    pub(super) async fn update_group_reservation(&self, showtime: ShowtimeId, until: Option<Timestamp>) {
        let renew = async {
            let kept = self.ctx.cluster.read(GetGroupOccupancy(showtime)).await.ok()??.kept?;
            (kept.showtime == showtime).then_some(())?;
            self.reserve_group(showtime, until).await.ok()
        };
        let _ = tokio::time::timeout(DIRECTORY_TIMEOUT, renew).await;
    }
}

/// Extends a tour's reservation, if it has one, to a week after this opening. Like any update, this is best effort.
pub(super) async fn extend_tour_reservation(sales: &SalesService, tour: TourId, opens_at: Option<Timestamp>) {
    let extend = async {
        let kept = *sales.ctx.cluster.read(GetGroupPlan).await.ok()?.kept.get(&tour.group())?;
        let until = reservation_end(sales.ctx.clock.now(), opens_at);
        (kept.showtime == tour.first_round() && kept.until < until).then_some(())?;
        sales.reserve_group(kept.showtime, Some(until)).await.ok()
    };
    let _ = tokio::time::timeout(DIRECTORY_TIMEOUT, extend).await;
}

/// A week after a round opens, or from now if staff open it.
pub(super) fn reservation_end(now: Timestamp, opens_at: Option<Timestamp>) -> Timestamp {
    KeepGroup::usual_end(now, Some(opens_at.unwrap_or(now)), Timestamp(u64::MAX))
}
