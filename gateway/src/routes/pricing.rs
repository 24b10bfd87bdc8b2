//! API handlers for ticket types and promo codes.

use super::showtimes::with_timetable_warnings;
use crate::cache::Showtime;
use crate::common::error::out_of_bounds;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::{AppState, TicketTypeSpec};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::pricing::{
    PromoCodeBody, PromoCodeInput, PromoCodeList, TicketTypeBody, TicketTypeList, TicketTypesInput,
};
use vestibule_api::time::Time;
use vestibule_engine::{
    Money, PromoCode, PromoEffect, PromoLimits, SettingsView, ShowtimeId, ShowtimeOptions, TicketAudience, TicketType,
    TicketTypeId, normalise_promo_code,
};

/// Lists the ticket types of a showtime or a draft.
pub(super) async fn list_types(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<TicketTypeList> {
    if caller.organiser().is_err() {
        let showtime = app.ctx.cache.showtime(id).await?;
        let options = showtime.pricing_options().await?;
        let all =
            type_bodies(&app, &showtime, &options.types, &*showtime.options().await?).into_iter().zip(&options.types);
        let public = all.filter(|(_, it)| {
            !it.is_retired && matches!(it.audience, TicketAudience::Anybody | TicketAudience::Companion)
        });
        let items = public.map(|(body, _)| body).collect();
        return json(StatusCode::OK, &TicketTypeList { version: options.version, items });
    }
    let list = match app.ctx.get_own_showtime(caller, id).await {
        Err(error) if error.is_not_found() => {
            let draft = app.sales.get_own_draft(caller, id).await?;
            let mut items = Vec::new();
            if let Some(layout) = app.sales.draft_layout(&draft.outline).await? {
                // After a change of the draft's currency, a type is listed in the one in which it was entered.
                for (spec, number) in draft.outline.ticket_types.iter().zip(1..=u8::MAX) {
                    let entered = spec.prices.values().next().map(|price| price.currency);
                    let Some(currency) = entered.or(draft.outline.price_currency()) else { continue };
                    let mut body = TicketTypeBody::list(&[spec.resolve(&layout.map, currency)?], &layout.map, currency);
                    body.iter_mut().for_each(|body| {
                        body.ticket_type = number;
                        body.quota = spec.quota;
                        body.ends_at = spec.until.map(Time::from);
                        body.tier = spec.is_tier;
                    });
                    items.append(&mut body);
                }
            }
            TicketTypeList { version: draft.version, items }
        }
        found => {
            let (_, showtime) = found?;
            let view = app.sales.get_settings(caller, id).await?;
            TicketTypeList { version: view.types_version, items: own_type_bodies(&app, &showtime, &view) }
        }
    };
    json(StatusCode::OK, &list)
}

/// Replaces the ticket types of a showtime or a draft.
pub(super) async fn set_types(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TicketTypesInput>,
) -> ApiResult<TicketTypeList> {
    let specs: Vec<TicketTypeSpec> = input.items.into_iter().map(TicketTypeSpec::from).collect();
    let is_replayed = match app.pricing.set_ticket_types(caller, id, &key, input.version, &specs).await {
        Err(error) if error.is_not_found() => {
            let mut draft = app.sales.get_own_draft(caller, id).await?;
            draft.version = input.version;
            draft.outline.ticket_types = specs;
            let layout = app.sales.draft_layout(&draft.outline).await?;
            draft.outline.resolve_ticket_types(layout.as_deref())?;
            app.sales.save_draft(caller, &key, &draft).await?.replayed
        }
        written => written?.replayed,
    };
    let response = replayed(list_types(State(Arc::clone(&app)), Id(id), caller).await?, is_replayed);
    Ok(with_timetable_warnings(&app, id, response).await)
}

pub(super) async fn list_codes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<PromoCodeList> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let mut list = PromoCodeList::new(&app.pricing.list_promo_codes(caller, id).await?, showtime.info.currency);
    let mut limits = app.sales.get_settings(caller, id).await?.promo_limits;
    for item in &mut list.items {
        let own = limits.remove(&item.code).unwrap_or_default();
        add_limits(item, own);
    }
    json(StatusCode::OK, &list)
}

pub(super) async fn save_code(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<PromoCodeInput>,
) -> ApiResult<PromoCodeBody> {
    let currency = app.ctx.get_own_showtime(caller, id).await?.1.info.currency;
    let effect = match (input.percent_off, input.amount_off.map(Money::from), input.unlocks_ticket_type) {
        (Some(percent), None, None) => PromoEffect::Percent(percent),
        (None, Some(money), None) if money.currency == currency => PromoEffect::Amount(money.amount),
        (None, Some(_), None) => return Err(out_of_bounds("amountOff", format!("expected {currency}")).into()),
        (None, None, Some(number)) => PromoEffect::Unlock(TicketTypeId(number)),
        _ => {
            let reason = "expected exactly one of percentOff, amountOff and unlocksTicketType";
            return Err(out_of_bounds("percentOff", reason).into());
        }
    };
    let code = normalise_promo_code(&input.code);
    let until = input.ends_at.map(Into::into);
    let promo = PromoCode { code, effect, uses_max: input.max_uses, until };
    let limits = PromoLimits {
        tickets_max: input.max_tickets,
        excluded_types: input.excluded_ticket_types.into_iter().map(TicketTypeId).collect(),
    };
    let written = app.pricing.save_promo_code(caller, id, &key, &promo, &limits).await?;
    let codes = app.pricing.list_promo_codes(caller, id).await?;
    let saved = codes.iter().find(|view| view.promo.code == promo.code);
    let saved = saved.ok_or_else(|| Problem::internal("a saved promo code is missing"))?;
    let mut body = PromoCodeBody::new(saved, currency);
    add_limits(&mut body, limits);
    Ok(replayed(json(StatusCode::OK, &body)?, written.replayed))
}

fn add_limits(body: &mut PromoCodeBody, limits: PromoLimits) {
    body.max_tickets = limits.tickets_max;
    body.excluded_ticket_types = limits.excluded_types.into_iter().map(|it| it.0).collect();
}

/// All types, with the settings that only staff see.
fn own_type_bodies(app: &AppState, showtime: &Showtime, view: &SettingsView) -> Vec<TicketTypeBody> {
    let all = &view.settings.types;
    let types: Vec<_> = all.iter().map(|it| it.ticket_type.clone()).collect();
    let options = ShowtimeOptions {
        type_limits: (1..=u8::MAX).map(TicketTypeId).zip(all.iter().map(|it| it.limits)).collect(),
        quota_used: view.quota_used.clone(),
        ..ShowtimeOptions::default()
    };
    let mut bodies = type_bodies(app, showtime, &types, &options);
    for (body, settings) in bodies.iter_mut().zip(all) {
        body.tier = settings.is_tier;
    }
    bodies
}

fn type_bodies(
    app: &AppState,
    showtime: &Showtime,
    types: &[TicketType],
    options: &ShowtimeOptions,
) -> Vec<TicketTypeBody> {
    let mut all = TicketTypeBody::list(types, &showtime.layout.map, showtime.info.currency);
    for body in &mut all {
        let id = TicketTypeId(body.ticket_type);
        let limits = options.type_limits.get(&id).copied().unwrap_or_default();
        body.quota = limits.quota;
        body.ends_at = limits.until.map(Time::from);
        body.remaining = options.tickets_left(id, app.ctx.clock.now());
    }
    all
}
