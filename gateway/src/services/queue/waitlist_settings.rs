//! A waitlist's settings and demand.

use super::service::{QueueService, WaitlistAvailability};
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::optimistic::is_edit_conflict;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    DEFAULT_WAITLIST_TERMS, GetWaitlistChoices, GetWaitlistStatus, Patch, RequestId, SettingValue, SettingsChange,
    ShowtimeId, ShowtimeSettings, WaitlistChoices, WaitlistStatus, WaitlistTerms,
};

/// A waitlist as its organiser sees it.
pub(crate) struct WaitlistOverview {
    pub(crate) showtime: Arc<Showtime>,
    pub(crate) settings: ShowtimeSettings,
    pub(crate) status: WaitlistStatus,
    pub(crate) choices: WaitlistChoices,
}

impl WaitlistOverview {
    /// The terms in force.
    pub(crate) fn terms(&self) -> WaitlistTerms {
        self.settings.waitlist_terms().unwrap_or(DEFAULT_WAITLIST_TERMS)
    }
}

impl QueueService {
    /// The settings and demand of a waitlist of the caller's organisation.
    pub(crate) async fn get_waitlist(&self, caller: Caller, id: ShowtimeId) -> Result<WaitlistOverview, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let status = self.read_waitlist_status(id).await?;
        let choices = self.ctx.cluster.read(GetWaitlistChoices(id)).await?.ok_or_else(no_such_showtime)?;
        Ok(WaitlistOverview { showtime, settings: self.ctx.read_settings(id).await?.settings, status, choices })
    }

    /// Gives the default terms to a waitlist that has been on since its sale was created. Without terms, the engine would
    /// end an offer after a few minutes.
    pub(super) async fn ensure_waitlist_terms(&self, id: ShowtimeId) -> Result<(), ServiceError> {
        if self.read_waitlist_status(id).await?.terms.is_some() {
            return Ok(());
        }
        let patch = Patch {
            values: vec![SettingValue::OfferTtl(Some(DEFAULT_WAITLIST_TERMS.offer_ttl))],
            expected: vec![SettingValue::OfferTtl(None)],
        };
        match self.ctx.change_settings(id, RequestId(self.ctx.ids.draw()), SettingsChange::Showtime(patch)).await {
            Err(error) if !is_edit_conflict(&error) => Err(error),
            _ => Ok(()),
        }
    }

    /// Makes buyers see a change of the settings at once.
    pub(in crate::services) async fn refresh_settings(
        &self,
        id: ShowtimeId,
        is_gate_changed: bool,
    ) -> Result<(), ServiceError> {
        self.waitlists.evict(&id);
        self.gates.evict(&id);
        if is_gate_changed {
            // A round and the dates of its tour share one gate.
            if id.tour().is_some() {
                self.gates.clear();
            }
            self.get_gate(id, true).await?;
        }
        Ok(())
    }

    async fn read_waitlist_status(&self, id: ShowtimeId) -> Result<WaitlistStatus, ServiceError> {
        self.ctx.cluster.read(GetWaitlistStatus(id)).await?.ok_or_else(no_such_showtime)
    }

    /// Whether buyers can join a waitlist, up to two seconds stale.
    pub(crate) async fn waitlist_availability(&self, id: ShowtimeId) -> Result<WaitlistAvailability, ServiceError> {
        let read = async {
            let status = self.ctx.cluster.ask(GetWaitlistStatus(id), Consistency::AppliedMin(0)).await?;
            let terms = status.as_ref().and_then(|status| status.terms).unwrap_or(DEFAULT_WAITLIST_TERMS);
            let is_accepting = status.is_some_and(|status| status.is_accepting);
            let choices =
                self.ctx.cluster.ask(GetWaitlistChoices(id), Consistency::AppliedMin(0)).await?.unwrap_or_default();
            Ok::<_, ServiceError>(WaitlistAvailability { is_accepting, terms, choices })
        };
        self.waitlists.get(id, |_| true, read).await
    }
}
