//! A waitlist's settings and demand.

use super::service::{QueueService, WaitlistAvailability};
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    GetWaitlistStatus, Millis, OFFER_TTL_MAX, RequestId, SetWaitlistTerms, ShardCommand, ShowtimeId, WaitlistStatus,
    WaitlistTerms,
};

/// An offer lasts through a night or a working day. Without settings, the engine would end it after a few minutes.
const DEFAULT_TERMS: WaitlistTerms = WaitlistTerms { offer_ttl: Millis::from_secs(12 * 60 * 60), is_open: false };

/// A waitlist as its organiser sees it.
pub(crate) struct WaitlistOverview {
    pub(crate) showtime: Arc<Showtime>,
    /// The sale's `waitlist` setting.
    pub(crate) is_enabled: bool,
    /// The settings in force.
    pub(crate) terms: WaitlistTerms,
    pub(crate) status: WaitlistStatus,
}

/// A partial update of a waitlist's settings. `None` fields are unchanged.
#[derive(Debug, Clone, Copy)]
pub(crate) struct WaitlistTermsChange {
    pub(crate) offer_secs: Option<u64>,
    pub(crate) is_open_early: Option<bool>,
}

impl QueueService {
    /// The settings and demand of a waitlist of the caller's organisation.
    pub(crate) async fn get_waitlist(&self, caller: Caller, id: ShowtimeId) -> Result<WaitlistOverview, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let status = self.read_waitlist_status(id).await?;
        let is_enabled = showtime.status_now().await?.view.sale.waitlist;
        Ok(WaitlistOverview { showtime, is_enabled, terms: status.terms.unwrap_or(DEFAULT_TERMS), status })
    }

    /// Applies a partial update to the settings of a waitlist of the caller's organisation.
    pub(crate) async fn update_waitlist_terms(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        change: WaitlistTermsChange,
    ) -> Result<WriteResult<()>, ServiceError> {
        let (organiser, _) = self.ctx.get_own_showtime(caller, id).await?;
        let secs_max = OFFER_TTL_MAX.0 / 1_000;
        if change.offer_secs.is_some_and(|secs| !(1..=secs_max).contains(&secs)) {
            return Err(out_of_bounds("offerSeconds", "expected at least a second and at most seven days"));
        }
        let before = self.read_waitlist_status(id).await?.terms.unwrap_or(DEFAULT_TERMS);
        let terms = WaitlistTerms {
            offer_ttl: change.offer_secs.map_or(before.offer_ttl, Millis::from_secs),
            is_open: change.is_open_early.unwrap_or(before.is_open),
        };
        self.set_waitlist_terms(id, terms, key.request_id(&*self.ctx.ids, organiser.user)).await
    }

    /// Stores the default settings unless the showtime has settings.
    pub(in crate::services) async fn ensure_waitlist_terms(&self, id: ShowtimeId) -> Result<(), ServiceError> {
        if self.read_waitlist_status(id).await?.terms.is_none() {
            self.set_waitlist_terms(id, DEFAULT_TERMS, RequestId(self.ctx.ids.draw())).await?;
        }
        Ok(())
    }

    async fn set_waitlist_terms(
        &self,
        showtime: ShowtimeId,
        terms: WaitlistTerms,
        request: RequestId,
    ) -> Result<WriteResult<()>, ServiceError> {
        let command = ShardCommand::SetWaitlistTerms(SetWaitlistTerms { showtime, terms });
        let applied = self.ctx.cluster.shard(showtime.group(), request, command).await?;
        self.waitlists.evict(&showtime);
        applied.into_write_result(None, |_| Ok(()))
    }

    async fn read_waitlist_status(&self, id: ShowtimeId) -> Result<WaitlistStatus, ServiceError> {
        self.ctx.cluster.read(GetWaitlistStatus(id)).await?.ok_or_else(no_such_showtime)
    }

    /// Whether buyers can join a waitlist, up to two seconds stale.
    pub(crate) async fn waitlist_availability(&self, id: ShowtimeId) -> Result<WaitlistAvailability, ServiceError> {
        let read = async {
            let status = self.ctx.cluster.ask(GetWaitlistStatus(id), Consistency::AppliedMin(0)).await?;
            let terms = status.as_ref().and_then(|status| status.terms).unwrap_or(DEFAULT_TERMS);
            let is_accepting = status.is_some_and(|status| status.is_accepting);
            Ok::<_, ServiceError>(WaitlistAvailability { is_accepting, terms })
        };
        self.waitlists.get(id, |_| true, read).await
    }
}
