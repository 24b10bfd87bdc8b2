//! Releases without jobs kept a published draft's ticket types in a setting until its showtimes were active. Stored data
//! may still have one.

use super::service::PricingService;
use crate::common::error::ServiceError;
use serde::Deserialize;
use std::collections::BTreeMap;
use vestibule_engine::{
    ApplyChanges, DirectoryCommand, EventId, GetEventShowtimes, GetShowtimeRecord, GetSuccession, Millis,
    OrganisationId, PutSetting, RequestId, Setting, ShowtimeChange, ShowtimeId, ShowtimeRecord, ShowtimeState,
    TicketType, Timestamp, VenueId,
};

/// The prefix of the settings that hold [`PendingTypes`].
const SETTING_PREFIX: &str = "types_";
/// After this long, the pending types of a draft that was not published are deleted.
const ABANDONED_AFTER: Millis = Millis::from_secs(600);

/// The ticket types of a draft that is being published.
#[derive(Deserialize)]
struct PendingTypes {
    draft: ShowtimeId,
    venue: VenueId,
    dates: Vec<Timestamp>,
    types: Vec<TicketType>,
    stored_at: Timestamp,
}

impl PendingTypes {
    /// Each with the version of its setting.
    fn list(settings: &BTreeMap<String, Setting>) -> Vec<(Self, u64)> {
        let stored = settings.iter().filter(|(name, _)| name.starts_with(SETTING_PREFIX));
        stored.filter_map(|(_, it)| Some((serde_json::from_str(&it.value.0).ok()?, it.version))).collect()
    }

    fn covers(&self, record: &ShowtimeRecord) -> bool {
        self.venue == record.venue && self.dates.contains(&record.starts_at)
    }
}

impl PricingService {
    /// Gives their types to showtimes that the controller has activated, and deletes settings that are no longer needed.
    pub(in crate::services) async fn finish_pending_types(
        &self,
        organisation: OrganisationId,
        settings: &BTreeMap<String, Setting>,
    ) -> Result<(), ServiceError> {
        for (pending, version) in PendingTypes::list(settings) {
            let is_finished = match self.published_event(pending.draft).await? {
                Some(event) => self.copy_to_active(&pending, event).await?,
                None => pending.stored_at + ABANDONED_AFTER <= self.ctx.clock.now(),
            };
            if is_finished {
                let name = format!("{SETTING_PREFIX}{}", pending.draft);
                let delete = PutSetting { organisation, name, expected_version: Some(version), value: None };
                self.ctx
                    .cluster
                    .directory(RequestId(self.ctx.ids.draw()), DirectoryCommand::PutSetting(delete))
                    .await?;
            }
        }
        Ok(())
    }

    /// Returns whether all of the draft's showtimes are active.
    async fn copy_to_active(&self, pending: &PendingTypes, event: EventId) -> Result<bool, ServiceError> {
        let mut records = self.ctx.cluster.read(GetEventShowtimes(event)).await?;
        records.retain(|record| pending.covers(record));
        for record in &records {
            if record.state == ShowtimeState::Active {
                // A showtime that already has types refuses them.
                let types = vec![ShowtimeChange::TicketTypes(pending.types.clone())];
                self.ctx.apply_changes(ApplyChanges::NO_JOB, record.showtime, types).await?;
            }
        }
        Ok(records.iter().all(|record| record.state != ShowtimeState::Provisioning))
    }

    /// The event of a draft's showtimes. `None` if the draft was not published.
    async fn published_event(&self, draft: ShowtimeId) -> Result<Option<EventId>, ServiceError> {
        let cluster = &self.ctx.cluster;
        let mut record = cluster.read(GetShowtimeRecord(draft)).await?;
        // A showtime with a dedicated group may have a different id from its draft.
        if record.is_none()
            && let Some(id) = cluster.read(GetSuccession(draft)).await?.successor
        {
            record = cluster.read(GetShowtimeRecord(id)).await?;
        }
        Ok(record.map(|record| record.event))
    }
}
