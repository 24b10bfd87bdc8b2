//! Reads and changes a showtime's ticket types.

use super::service::PricingService;
use super::ticket_type_spec::TicketTypeSpec;
use crate::cache::Showtime;
use crate::common::error::ServiceError;
use crate::common::idempotency::{IdempotencyKey, step};
use crate::services::context::settings_notes::note_types;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use vestibule_engine::{
    GetPricingOptions, Patch, Refusal, RequestId, SettingValue, SettingsChange, ShowtimeChange, ShowtimeId, TaxRate,
    TicketType, TicketTypeId, TypeSettings,
};

/// How often a change of one type is sent while other types keep changing.
const ATTEMPTS_MAX: usize = 5;

/// The type with this name, preferring one that is on sale.
pub(in crate::services) fn find_by_name(types: &[TicketType], name: &str) -> Option<TicketTypeId> {
    let named = types.iter().zip(1..=u8::MAX).filter(|(it, _)| it.name.eq_ignore_ascii_case(name));
    named.min_by_key(|(it, _)| it.is_retired).map(|(_, number)| TicketTypeId(number))
}

/// Validates all types of a showtime.
fn resolve_settings(showtime: &Showtime, specs: &[TicketTypeSpec]) -> Result<Vec<TypeSettings>, ServiceError> {
    let types = TicketTypeSpec::resolve_all(specs, &showtime.layout.map, showtime.info.currency)?;
    Ok(specs.iter().zip(types).map(|(spec, it)| spec.settings(it)).collect())
}

impl PricingService {
    /// The organisation's tax rate as the showtime has it, uncached. It is no setting of the showtime.
    pub(crate) async fn usual_tax_rate(&self, id: ShowtimeId) -> Result<Option<TaxRate>, ServiceError> {
        Ok(self.ctx.cluster.read(GetPricingOptions(id)).await?.tax.map(|it| it.rate))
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
        let (organiser, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let before = self.ctx.read_settings(id).await?.settings.types;
        let after = resolve_settings(&showtime, specs)?;
        let request = step(key.request_id(&*self.ctx.ids, organiser.user), "limits");
        let change = ShowtimeChange::for_types(version, after.clone());
        let written = self.ctx.change_showtime(id, request, vec![change]).await?;
        note_types(&showtime, &before, &after);
        Ok(written)
    }

    /// Adds a type or, if `edited` has its position and the settings that were read, changes one that still has them.
    /// Concurrent changes of other types hold. Repeating it changes nothing.
    pub(crate) async fn save_ticket_type(
        &self,
        caller: Caller,
        id: ShowtimeId,
        edited: Option<(usize, &TypeSettings)>,
        spec: &TicketTypeSpec,
    ) -> Result<(), ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let new = spec.settings(spec.resolve(&showtime.layout.map, showtime.info.currency)?);
        for _ in 0..ATTEMPTS_MAX {
            let before = self.ctx.read_settings(id).await?.settings;
            let mut after = before.types.clone();
            match edited {
                Some((index, read)) => {
                    let current = after.get_mut(index).filter(|it| **it == *read || **it == new);
                    *current.ok_or(Refusal::EditConflict)? = new.clone();
                }
                None if after.contains(&new) => {}
                None => after.push(new.clone()),
            }
            resolve_settings(&showtime, &TicketTypeSpec::list(&after, &showtime.layout.map, showtime.info.currency))?;
            let patch = Patch::new([SettingValue::Types(after.clone())]).unless_changed_since(&before);
            match self.ctx.change_settings(id, RequestId(self.ctx.ids.draw()), SettingsChange::Showtime(patch)).await {
                Err(ServiceError::Refused { refusal: Refusal::EditConflict, .. }) => continue,
                written => written?,
            };
            note_types(&showtime, &before.types, &after);
            return Ok(());
        }
        Err(Refusal::EditConflict.into())
    }
}
