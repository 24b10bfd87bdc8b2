//! Gives a new showtime the ticket types of its draft, and the types and codes of the sale that it replaces.
//!
//! Publishing deletes the draft before its showtimes exist in their shards. The draft's types therefore wait in a
//! setting of the organisation, so that any gateway can finish an interrupted publication.

use super::promo_codes::for_other_types;
use super::service::PricingService;
use crate::common::error::ServiceError;
use crate::services::context::write_result::IntoWriteResult;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    DirectoryAnswer, DirectoryCommand, DirectoryQuery, EventId, Millis, OrganisationId, PromoCode, PromoCodeView,
    PutPromoCode, PutSetting, Refusal, RequestId, Secret, SetTicketTypes, Setting, ShardCommand, ShowtimeId,
    ShowtimeRecord, ShowtimeState, TicketType, Timestamp, VenueId,
};

/// The prefix of the settings that hold [`PendingTypes`].
const SETTING_PREFIX: &str = "types_";
/// After this long, the pending types of a draft that was not published are deleted.
const ABANDONED_AFTER: Millis = Millis::from_secs(600);

/// The ticket types of a draft that is being published.
#[derive(Serialize, Deserialize)]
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

    /// Version 0 keeps the types of a showtime that already has some.
    fn command(&self, showtime: ShowtimeId) -> ShardCommand {
        ShardCommand::SetTicketTypes(SetTicketTypes { showtime, version: 0, types: self.types.clone() })
    }
}

impl PricingService {
    /// Call this before publishing a draft.
    pub(in crate::services) async fn store_pending_types(
        &self,
        (organisation, draft): (OrganisationId, ShowtimeId),
        venue: VenueId,
        dates: &[Timestamp],
        types: Vec<TicketType>,
    ) -> Result<(), ServiceError> {
        if types.is_empty() {
            // An earlier attempt may have stored types that the draft no longer has.
            let settings = self.ctx.cluster.settings(organisation).await?;
            if !PendingTypes::list(&settings).iter().any(|(pending, _)| pending.draft == draft) {
                return Ok(());
            }
            return self.delete_pending_types(organisation, draft).await;
        }
        if !self.is_available().await? {
            return Err(CallError::Upgrading.into());
        }
        let pending = PendingTypes { draft, venue, dates: dates.to_vec(), types, stored_at: self.ctx.clock.now() };
        let text = serde_json::to_string(&pending).map_err(ServiceError::internal)?;
        self.put_setting(organisation, draft, None, Some(Secret(text))).await
    }

    /// Call this once all of a draft's showtimes are provisioned.
    pub(in crate::services) async fn delete_pending_types(
        &self,
        organisation: OrganisationId,
        draft: ShowtimeId,
    ) -> Result<(), ServiceError> {
        self.put_setting(organisation, draft, None, None).await
    }

    /// Sets up a showtime that exists in its shard and is not active yet. Idempotent.
    pub(in crate::services) async fn provision(
        &self,
        record: &ShowtimeRecord,
        replaced: &[ShowtimeId],
    ) -> Result<(), ServiceError> {
        for (pending, _) in PendingTypes::list(&self.ctx.cluster.settings(record.organisation).await?) {
            if pending.covers(record) && self.published_event(pending.draft).await? == Some(record.event) {
                self.copy_to(record.showtime, pending.command(record.showtime)).await?;
            }
        }
        for &old in replaced {
            self.inherit(old, record).await?;
        }
        Ok(())
    }

    /// Copies the types and codes that a successor lacks. Limited codes have only their remaining uses.
    pub(in crate::services) async fn inherit(
        &self,
        old: ShowtimeId,
        record: &ShowtimeRecord,
    ) -> Result<(), ServiceError> {
        let (cluster, showtime) = (&self.ctx.cluster, record.showtime);
        let (source, target) = (cluster.pricing_options(old).await?, cluster.pricing_options(showtime).await?);
        let currency = self.ctx.cache.showtime(old).await?.info.currency;
        if record.prices.first().is_none_or(|price| price.currency != currency) {
            return Ok(());
        }
        let mut types = target.types;
        if types.is_empty() && !source.types.is_empty() {
            types.clone_from(&source.types);
            let set = SetTicketTypes { showtime, version: 0, types: types.clone() };
            self.copy_to(showtime, ShardCommand::SetTicketTypes(set)).await?;
        }
        if !source.has_promo_codes {
            return Ok(());
        }
        let copied = cluster.promo_codes(showtime).await?;
        for PromoCodeView { promo, uses, .. } in cluster.promo_codes(old).await? {
            let uses_max = promo.uses_max.map(|max| max.saturating_sub(uses));
            if uses_max != Some(0)
                && !copied.iter().any(|it| it.promo.code == promo.code)
                && let Some(promo) = for_other_types(&PromoCode { uses_max, ..promo }, &source.types, &types)
            {
                self.copy_to(showtime, ShardCommand::PutPromoCode(PutPromoCode { showtime, promo })).await?;
            }
        }
        Ok(())
    }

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
                self.put_setting(organisation, pending.draft, Some(version), None).await?;
            }
        }
        Ok(())
    }

    /// Returns whether all of the draft's showtimes are active.
    async fn copy_to_active(&self, pending: &PendingTypes, event: EventId) -> Result<bool, ServiceError> {
        let query = DirectoryQuery::Showtimes(event);
        let DirectoryAnswer::Showtimes(mut records) =
            self.ctx.cluster.ask_directory(&query, Consistency::Linearizable).await?
        else {
            return Err(ServiceError::internal("unexpected response to the showtimes query"));
        };
        records.retain(|record| pending.covers(record));
        for record in &records {
            if record.state == ShowtimeState::Active {
                self.copy_to(record.showtime, pending.command(record.showtime)).await?;
            }
        }
        Ok(records.iter().all(|record| record.state != ShowtimeState::Provisioning))
    }

    /// The event of a draft's showtimes. `None` if the draft was not published.
    async fn published_event(&self, draft: ShowtimeId) -> Result<Option<EventId>, ServiceError> {
        let cluster = &self.ctx.cluster;
        let mut record = cluster.showtime_record(draft).await?;
        // A showtime with a dedicated group may have a different id from its draft.
        if record.is_none()
            && let (_, Some(id)) = cluster.succession(draft).await?
        {
            record = cluster.showtime_record(id).await?;
        }
        Ok(record.map(|record| record.event))
    }

    /// A refusal is only logged: a retry would get the same one, and the sale must not stay closed because of it.
    async fn copy_to(&self, showtime: ShowtimeId, command: ShardCommand) -> Result<(), ServiceError> {
        match self.ctx.cluster.shard(showtime.group(), RequestId(self.ctx.ids.draw()), command).await?.result {
            Ok(_) | Err(Refusal::VersionMismatch { .. }) => {}
            Err(refusal) => tracing::warn!(
                event = "pricing_copy_refused",
                %showtime,
                %refusal,
                "a new showtime refused its ticket types or a promo code"
            ),
        }
        if let Some(cached) = self.ctx.cache.cached_showtime(showtime) {
            cached.invalidate_pricing();
        }
        Ok(())
    }

    async fn put_setting(
        &self,
        organisation: OrganisationId,
        draft: ShowtimeId,
        expected_version: Option<u64>,
        value: Option<Secret>,
    ) -> Result<(), ServiceError> {
        let setting = PutSetting { organisation, name: format!("{SETTING_PREFIX}{draft}"), expected_version, value };
        let command = DirectoryCommand::PutSetting(setting);
        let applied = self.ctx.cluster.directory(RequestId(self.ctx.ids.draw()), command).await?;
        applied.into_write_result(None, |_| Ok(())).map(drop)
    }
}
