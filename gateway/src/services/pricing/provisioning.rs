//! Gives a new showtime the ticket types of its draft, and the types and codes of the sale that it replaces.
//!
//! Releases without jobs kept a published draft's types in a setting until its showtimes were active. Stored data may still have one.

use super::promo_codes::{for_other_types, limits_for_other_types};
use super::service::PricingService;
use super::ticket_types::find_by_name;
use crate::common::error::ServiceError;
use crate::services::context::jobs::Publication;
use serde::Deserialize;
use std::collections::BTreeMap;
use vestibule_engine::{
    ApplyChanges, DirectoryCommand, EventId, GetEventShowtimes, GetPricingDetails, GetPricingOptions, GetPromoCodes,
    GetShowtimeRecord, GetSuccession, InheritedQuota, Millis, OrganisationId, PROMO_CODES_MAX, PromoCodeView,
    PutSetting, RequestId, Setting, ShowtimeChange, ShowtimeId, ShowtimeOptions, ShowtimeRecord, ShowtimeState,
    TicketType, TicketTypeId, Timestamp, TypeLimits, TypeSettings, VenueId,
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
    /// The ticket types and promo codes of a new showtime. Without types of its own, it gets those of a replaced sale.
    pub(in crate::services) async fn initial_pricing(
        &self,
        record: &ShowtimeRecord,
        publication: &Publication,
        replaced: &[ShowtimeId],
    ) -> Result<Vec<ShowtimeChange>, ServiceError> {
        let cluster = &self.ctx.cluster;
        let stored = cluster.read(GetPricingOptions(record.showtime)).await?.types;
        let mut types = if stored.is_empty() { publication.ticket_types.clone() } else { stored };
        let mut codes = BTreeMap::new();
        let mut limited = Vec::new();
        let mut own_tax = None;
        let mut limits = publication.type_limits.clone();
        let mut tiers = publication.tier_choices.clone();
        let mut inherited = Vec::new();
        for &old in replaced {
            let currency = self.ctx.cache.showtime(old).await?.info.currency;
            if record.prices.first().is_none_or(|price| price.currency != currency) {
                continue;
            }
            let source = cluster.read(GetPricingOptions(old)).await?;
            if types.is_empty() {
                types.clone_from(&source.types);
            }
            let own = if source.has_promo_codes { cluster.read(GetPromoCodes(old)).await? } else { Vec::new() };
            let details = cluster.read(GetPricingDetails(old)).await?;
            own_tax = own_tax.or(details.own_tax);
            limits.resize(types.len(), TypeLimits::default());
            let former_tiers = cluster.tier_choices(old).await?;
            for ((it, limits), own_id) in types.iter().zip(&mut limits).zip((1..=u8::MAX).map(TicketTypeId)) {
                let Some(id) = find_by_name(&source.types, &it.name) else { continue };
                let former_limits = details.options.type_limits.get(&id).copied().unwrap_or_default();
                if publication.ticket_types.is_empty() && *limits == TypeLimits::default() {
                    *limits = former_limits;
                    tiers.extend(former_tiers.get(&id).map(|&is_tier| (own_id, is_tier)));
                }
                // The tickets of the replaced sale stay valid, so they still use the quota.
                let used = details.options.quota_used.get(&id).copied().unwrap_or(0);
                if used > 0 {
                    inherited.push(InheritedQuota { ticket_type: own_id, former_sale: old, former_type: id, used });
                }
            }
            for PromoCodeView { promo, uses, .. } in own {
                if let Some(promo) = for_other_types(&promo, &source.types, &types) {
                    if let Some(limits) =
                        details.promo_limits.get(&promo.code).filter(|_| !codes.contains_key(&promo.code))
                    {
                        limited.push(ShowtimeChange::LimitedPromoCode(
                            promo.clone(),
                            limits_for_other_types(limits, &source.types, &types),
                        ));
                    }
                    let (_, sum) = codes.entry(promo.code.clone()).or_insert((promo, 0));
                    *sum = uses.saturating_add(*sum);
                }
            }
        }
        let codes =
            codes.into_values().take(PROMO_CODES_MAX).map(|(promo, uses)| ShowtimeChange::PromoCode(promo, uses));
        let options = ShowtimeOptions {
            type_limits: (1..=u8::MAX).map(TicketTypeId).zip(limits).collect(),
            ..ShowtimeOptions::default()
        };
        let is_plain = tiers.is_empty() && options.type_limits.values().all(|it| *it == TypeLimits::default());
        let types = (!types.is_empty()).then(|| match is_plain {
            true => ShowtimeChange::TicketTypes(types),
            false => ShowtimeChange::for_types(0, TypeSettings::list(&types, &options, &tiers)),
        });
        Ok(types
            .into_iter()
            .chain((!inherited.is_empty()).then_some(ShowtimeChange::InheritedQuotas(inherited)))
            .chain(codes)
            .chain(limited)
            .chain(own_tax.map(|it| ShowtimeChange::OwnTaxRate(Some(it))))
            .collect())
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
