//! Reads and changes a showtime's promo codes.

use super::service::PricingService;
use super::ticket_types::find_by_name;
use crate::cache::Showtime;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::settings_notes::note_promo_code;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use vestibule_engine::{
    GetPromoCodes, PRICE_MAX, Patch, PromoCode, PromoCodeView, PromoEffect, PromoLimits, PromoSettings, PromoValue,
    RequestId, SettingsChange, ShowtimeChange, ShowtimeId, TicketType, TicketTypeId, TypeSettings,
};

/// A code of a showtime with the types `from`, for one with the types `to`. `None` if that lacks the type it unlocks.
pub(in crate::services) fn for_other_types(
    promo: &PromoCode,
    from: &[TicketType],
    to: &[TicketType],
) -> Option<PromoCode> {
    let effect = match promo.effect {
        PromoEffect::Unlock(it) if from != to => PromoEffect::Unlock(find_by_name(to, &it.find_in(from)?.name)?),
        effect => effect,
    };
    Some(PromoCode { effect, ..promo.clone() })
}

/// The same limits for another list of types, matched by name.
pub(in crate::services) fn limits_for_other_types(
    limits: &PromoLimits,
    from: &[TicketType],
    to: &[TicketType],
) -> PromoLimits {
    let mut copy = limits.clone();
    let translate =
        |id: &TicketTypeId| id.find_in(from).filter(|_| from != to).map_or(Some(*id), |it| find_by_name(to, &it.name));
    copy.excluded_types = limits.excluded_types.iter().filter_map(translate).collect();
    copy
}

/// A code before a change, with the ticket types that it may name.
struct StoredCode {
    /// `None` if the showtime lacks the code.
    settings: Option<PromoSettings>,
    types: Vec<TypeSettings>,
}

impl StoredCode {
    fn note_change(&self, showtime: &Showtime, code: &str, after: Option<&PromoSettings>) {
        note_promo_code(showtime, &self.types, code, self.settings.as_ref(), after);
    }
}

impl PricingService {
    /// The codes of a showtime of the caller's organisation, in alphabetical order.
    pub(crate) async fn list_promo_codes(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<Vec<PromoCodeView>, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        Ok(self.ctx.cluster.read(GetPromoCodes(id)).await?)
    }

    /// Creates or replaces a code, which keeps its uses.
    pub(crate) async fn save_promo_code(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        promo: &PromoCode,
        limits: &PromoLimits,
    ) -> Result<WriteResult<()>, ServiceError> {
        let (organiser, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        self.check_effect(id, promo.effect).await?;
        let request = key.step("limits").request_id(&*self.ctx.ids, organiser.user);
        let change = ShowtimeChange::LimitedPromoCode(promo.clone(), limits.clone());
        let stored = self.read_code(id, &promo.code).await?;
        let written = self.ctx.change_showtime(id, request, vec![change]).await?;
        stored.note_change(&showtime, &promo.code, Some(&PromoSettings::new(promo, Some(limits))));
        Ok(written)
    }

    /// Creates a code. Fails if the showtime has it with other settings.
    pub(crate) async fn create_promo_code(
        &self,
        caller: Caller,
        id: ShowtimeId,
        code: &str,
        settings: &PromoSettings,
    ) -> Result<(), ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        self.check_effect(id, settings.effect).await?;
        let stored = self.read_code(id, code).await?;
        self.change_code(id, SettingsChange::CreatePromoCode(code.to_owned(), settings.clone())).await?;
        stored.note_change(&showtime, code, Some(settings));
        Ok(())
    }

    /// Changes some settings of an existing code.
    pub(crate) async fn patch_promo_code(
        &self,
        caller: Caller,
        id: ShowtimeId,
        code: &str,
        patch: &Patch<PromoValue>,
    ) -> Result<(), ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        for value in &patch.values {
            if let PromoValue::Effect(effect) = value {
                self.check_effect(id, *effect).await?;
            }
        }
        let stored = self.read_code(id, code).await?;
        self.change_code(id, SettingsChange::PromoCode(code.to_owned(), patch.clone())).await?;
        let after = stored.settings.as_ref().map(|it| Patch::new(patch.values.clone()).apply(it)).transpose()?;
        stored.note_change(&showtime, code, after.as_ref());
        Ok(())
    }

    /// Ends a code now, unless the showtime lacks it or it has ended.
    pub(crate) async fn end_promo_code(&self, caller: Caller, id: ShowtimeId, code: &str) -> Result<(), ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let stored = self.read_code(id, code).await?;
        // The audit log must not name a text that is no code.
        let Some(mut after) = stored.settings.clone() else { return Ok(()) };
        audit_notes::action("promo-code-end");
        let now = self.ctx.clock.now();
        self.change_code(id, SettingsChange::EndPromoCode(code.to_owned())).await?;
        after.until = Some(after.until.map_or(now, |until| until.min(now)));
        stored.note_change(&showtime, code, Some(&after));
        Ok(())
    }

    async fn read_code(&self, id: ShowtimeId, code: &str) -> Result<StoredCode, ServiceError> {
        let view = self.ctx.read_settings(id).await?;
        let all = self.ctx.cluster.read(GetPromoCodes(id)).await?;
        let found = all.iter().find(|it| it.promo.code == code);
        let settings = found.map(|it| PromoSettings::new(&it.promo, view.promo_limits.get(code)));
        Ok(StoredCode { settings, types: view.settings.types })
    }

    async fn change_code(&self, id: ShowtimeId, change: SettingsChange) -> Result<(), ServiceError> {
        self.ctx.change_settings(id, RequestId(self.ctx.ids.draw()), change).await.map(drop)
    }

    /// The engine checks this too, but its messages name its own fields.
    async fn check_effect(&self, id: ShowtimeId, effect: PromoEffect) -> Result<(), ServiceError> {
        let (field, is_valid) = match effect {
            PromoEffect::Percent(percent) => ("percentOff", (1..=100).contains(&percent)),
            PromoEffect::Amount(amount) => ("amountOff", (1..=PRICE_MAX).contains(&amount)),
            PromoEffect::Unlock(it) => {
                let count = self.ctx.read_settings(id).await?.settings.types.len();
                ("unlocksTicketType", (1..=count).contains(&usize::from(it.0)))
            }
        };
        let reason = "expected 1 to 100 percent, a positive amount, or one of the showtime's ticket types";
        if is_valid { Ok(()) } else { Err(out_of_bounds(field, reason)) }
    }
}
