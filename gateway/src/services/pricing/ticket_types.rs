//! Reads and changes a showtime's ticket types.

use super::service::PricingService;
use super::ticket_type_spec::TicketTypeSpec;
use crate::cache::Showtime;
use crate::common::audit_notes;
use crate::common::error::ServiceError;
use crate::common::idempotency::{IdempotencyKey, step};
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{
    GetPricingDetails, GetPricingOptions, Money, PricingOptions, SetTicketTypes, ShardCommand, ShowtimeChange,
    ShowtimeId, TicketType, TicketTypeId, TypeLimits, TypeSettings,
};

/// The type with this name, preferring one that is on sale.
pub(in crate::services) fn find_by_name(types: &[TicketType], name: &str) -> Option<TicketTypeId> {
    let named = types.iter().zip(1..=u8::MAX).filter(|(it, _)| it.name.eq_ignore_ascii_case(name));
    named.min_by_key(|(it, _)| it.is_retired).map(|(_, number)| TicketTypeId(number))
}

impl PricingService {
    /// A showtime of the caller's organisation, with its uncached ticket types.
    pub(crate) async fn get_ticket_types(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Arc<Showtime>, PricingOptions), ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        Ok((showtime, self.ctx.cluster.read(GetPricingOptions(id)).await?))
    }

    /// A showtime's uncached ticket types with all their settings.
    pub(crate) async fn type_settings(&self, id: ShowtimeId) -> Result<Vec<TypeSettings>, ServiceError> {
        let cluster = &self.ctx.cluster;
        let types = cluster.read(GetPricingOptions(id)).await?.types;
        let options = cluster.read(GetPricingDetails(id)).await?.options;
        Ok(TypeSettings::list(&types, &options, &cluster.tier_choices(id).await?))
    }

    /// Replaces the types. Fails if they have changed since `version`.
    pub(crate) async fn set_ticket_types(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        version: u64,
        specs: &[TicketTypeSpec],
    ) -> Result<WriteResult<()>, ServiceError> {
        let (showtime, before) = self.get_ticket_types(caller, id).await?;
        let map = &showtime.layout.map;
        let currency = showtime.info.currency;
        let types = TicketTypeSpec::resolve_all(specs, map, currency)?;
        let request = key.request_id(&*self.ctx.ids, caller.organiser()?.user);
        let command = ShardCommand::SetTicketTypes(SetTicketTypes { showtime: id, version, types: types.clone() });
        let all: Vec<_> = specs.iter().zip(&types).map(|(spec, it)| spec.settings(it.clone())).collect();
        let has_settings = |it: &TypeSettings| it.limits != TypeLimits::default() || it.is_tier.is_some();
        let written = if all.iter().chain(&self.type_settings(id).await?).any(has_settings) {
            self.ctx.change_showtime(id, step(request, "limits"), vec![ShowtimeChange::for_types(version, all)]).await?
        } else {
            self.change(&showtime, request, command).await?
        };
        for (old, new) in before.types.iter().zip(&types) {
            for (category, (&from, &to)) in map.categories.iter().zip(old.prices.iter().zip(&new.prices)) {
                if let (Some(from), Some(to)) = (from, to) {
                    let [from, to] = [from, to].map(|amount| Money { amount, currency });
                    audit_notes::price(&format!("{}, {}", new.name, category.name), from, to);
                }
            }
        }
        Ok(written)
    }

    /// Changes the type `edited`, or adds a type. Repeating it changes nothing.
    pub(crate) async fn save_ticket_type(
        &self,
        caller: Caller,
        id: ShowtimeId,
        version: u64,
        edited: Option<TicketTypeId>,
        spec: &TicketTypeSpec,
    ) -> Result<(), ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let types = self.type_settings(id).await?;
        let mut specs = TicketTypeSpec::list(&types, &showtime.layout.map, showtime.info.currency);
        match edited.and_then(|it| usize::from(it.0).checked_sub(1)).filter(|&index| index < specs.len()) {
            Some(index) => specs[index] = spec.clone(),
            None if specs.contains(spec) => {}
            None => specs.push(spec.clone()),
        }
        self.set_ticket_types(caller, id, &IdempotencyKey::new(None), version, &specs).await.map(drop)
    }
}
