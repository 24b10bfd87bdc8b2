//! The version of a published showtime, for conditional changes.
//!
//! The start is stored in the directory, and the prices and settings in a shard. A version therefore has two halves: the
//! start in Unix seconds, and the [`sale_digest`](vestibule_engine::sale_digest) of the settings. The gateway compares both,
//! and the group that makes a change checks in the same log entry that its part is unchanged.

use super::precondition::version_of;
use super::service::{CachedSettings, SalesService};
use crate::cache::{Showtime, Status};
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{SettingsView, ShowtimeId, ShowtimeSchedule, ShowtimeTerms};

/// The parts of a published showtime that can change.
pub(crate) struct SaleSnapshot {
    pub(crate) showtime: Arc<Showtime>,
    pub(crate) schedule: Arc<ShowtimeSchedule>,
    pub(crate) terms: Arc<ShowtimeTerms>,
    pub(crate) view: Arc<SettingsView>,
}

impl SaleSnapshot {
    /// Reads any showtime from the cache, and returns it with its status.
    pub(crate) async fn cached(sales: &SalesService, id: ShowtimeId) -> Result<(Self, Status), ServiceError> {
        let showtime = sales.ctx.cache.showtime(id).await?;
        let status = showtime.status().await?;
        let read = async {
            let view = sales.ctx.read_settings(id).await?.into();
            Ok::<_, ServiceError>(CachedSettings { status: Arc::clone(&status.view), view })
        };
        let cached = sales.public_settings.get(id, |it| Arc::ptr_eq(&it.status, &status.view), read).await?;
        Ok((Self::new(showtime, cached.view), status))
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
        let snapshot = Self::new(showtime, sales.ctx.read_settings(id).await?.into());
        let version = version_of(snapshot.schedule.starts_at, &snapshot.view.settings);
        Ok((snapshot, version))
    }

    fn new(showtime: Arc<Showtime>, view: Arc<SettingsView>) -> Self {
        Self { schedule: showtime.schedule(), terms: showtime.terms(), showtime, view }
    }
}
