//! The version of a published showtime, for conditional changes.
//!
//! The start is stored in the directory, and the prices and settings in a shard. A version therefore has two halves: the
//! start in Unix seconds, and the shard's [`sale_digest`]. The gateway compares both, and the group that makes a change
//! compares its own half again in the same log entry, so that no concurrent change is overwritten.

use super::precondition::DIGEST_BITS;
use super::sale_settings::FullSaleSettings;
use super::service::SalesService;
use crate::cache::{Showtime, Status};
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{GetAccessibleHours, ShowtimeId, ShowtimeSchedule, ShowtimeTerms, sale_digest};

/// The parts of a published showtime that can change.
pub(crate) struct SaleSnapshot {
    pub(crate) showtime: Arc<Showtime>,
    pub(crate) status: Status,
    pub(crate) schedule: Arc<ShowtimeSchedule>,
    pub(crate) terms: Arc<ShowtimeTerms>,
    pub(crate) settings: FullSaleSettings,
}

impl SaleSnapshot {
    /// Reads any showtime from the cache.
    pub(crate) async fn cached(sales: &SalesService, id: ShowtimeId) -> Result<Self, ServiceError> {
        let showtime = sales.ctx.cache.showtime(id).await?;
        let status = showtime.status().await?;
        Self::with_status(sales, showtime, status).await
    }

    /// Reads a showtime of the caller's organisation from the cluster, and returns it with its version.
    pub(crate) async fn current(
        sales: &SalesService,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Self, u64), ServiceError> {
        let (_, showtime) = sales.ctx.get_own_showtime(caller, id).await?;
        showtime.read_schedule(Consistency::Linearizable).await?;
        showtime.read_terms(Consistency::Linearizable).await?;
        let status = showtime.status_now().await?;
        let snapshot = Self::with_status(sales, showtime, status).await?;
        let settings = &snapshot.settings;
        // Without accessible seats, the settings hide the stored hours.
        let hours = match snapshot.showtime.layout.accessible.is_empty() {
            true => sales.ctx.cluster.read(GetAccessibleHours(id)).await?,
            false => settings.accessible_opens_hours,
        };
        let digest = sale_digest(&settings.sale, &snapshot.terms.prices, hours, settings.limit_by_address);
        let version = ((snapshot.schedule.starts_at.0 / 1_000) << DIGEST_BITS) | u64::from(digest);
        Ok((snapshot, version))
    }

    async fn with_status(sales: &SalesService, showtime: Arc<Showtime>, status: Status) -> Result<Self, ServiceError> {
        let settings = sales.get_sale_settings(&showtime, &status).await?;
        Ok(Self { schedule: showtime.schedule(), terms: showtime.terms(), showtime, status, settings })
    }
}
