//! Reads and changes a showtime's promo codes.

use super::service::PricingService;
use super::ticket_types::find_by_name;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use std::collections::BTreeMap;
use vestibule_engine::{
    GetPricingDetails, GetPricingOptions, GetPromoCodes, PRICE_MAX, PromoCode, PromoCodeView, PromoEffect, PromoLimits,
    PutPromoCode, ShardCommand, ShowtimeChange, ShowtimeId, TicketType, TicketTypeId,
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

impl PricingService {
    /// The limits of the codes that have any.
    pub(crate) async fn list_promo_limits(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<BTreeMap<String, PromoLimits>, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        Ok(self.ctx.cluster.read(GetPricingDetails(id)).await?.promo_limits)
    }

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
        // The engine's messages name its own fields.
        let (field, is_valid) = match promo.effect {
            PromoEffect::Percent(percent) => ("percentOff", (1..=100).contains(&percent)),
            PromoEffect::Amount(amount) => ("amountOff", (1..=PRICE_MAX).contains(&amount)),
            PromoEffect::Unlock(it) => {
                ("unlocksTicketType", it.find_in(&self.ctx.cluster.read(GetPricingOptions(id)).await?.types).is_some())
            }
        };
        if !is_valid {
            let reason = "expected 1 to 100 percent, a positive amount, or one of the showtime's ticket types";
            return Err(out_of_bounds(field, reason));
        }
        let request = key.request_id(&*self.ctx.ids, organiser.user);
        let had_limits = self.list_promo_limits(caller, id).await?.contains_key(&promo.code);
        // Two kinds of command must not share a request id, and a retry may find the limits removed.
        let written = if had_limits || *limits != PromoLimits::default() {
            let request = key.step("limits").request_id(&*self.ctx.ids, organiser.user);
            self.ctx
                .change_showtime(id, request, vec![ShowtimeChange::LimitedPromoCode(promo.clone(), limits.clone())])
                .await?
        } else {
            self.change(
                &showtime,
                request,
                ShardCommand::PutPromoCode(PutPromoCode { showtime: id, promo: promo.clone() }),
            )
            .await?
        };
        audit_notes::change("promo-code", "", promo.code.as_str());
        Ok(written)
    }

    /// Ends a code now, unless the showtime lacks it or it has ended.
    pub(crate) async fn end_promo_code(&self, caller: Caller, id: ShowtimeId, code: &str) -> Result<(), ServiceError> {
        let codes = self.list_promo_codes(caller, id).await?;
        let now = self.ctx.clock.now();
        let is_running = |promo: &PromoCode| promo.code == code && promo.until.is_none_or(|until| until > now);
        let Some(promo) = codes.into_iter().map(|view| view.promo).find(is_running) else { return Ok(()) };
        audit_notes::action("promo-code-end");
        let ended = PromoCode { until: Some(now), ..promo };
        let limits = self.list_promo_limits(caller, id).await?.remove(code).unwrap_or_default();
        self.save_promo_code(caller, id, &IdempotencyKey::new(None), &ended, &limits).await.map(drop)
    }
}
