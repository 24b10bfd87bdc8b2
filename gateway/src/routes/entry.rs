//! API handlers for a sale's entry rules, invitation codes and proof of work.

use super::pagination::Page;
use crate::common::error::out_of_bounds;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{AccessCodesThrottled, Body, Id, OptionalBody, Query};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, any_object, json, no_content};
use crate::services::{AppState, GateProofs, invitation_code_id};
use crate::tokens::Caller;
use axum::Extension;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::free_form::AnyObject;
use vestibule_api::bodies::invitation_codes::{
    InvitationCodeBody, InvitationCodeInput, InvitationCodeUseBody, InvitationCodesBody, SharedCodeBody,
    SharedCodeInput, WithdrawCodesInput,
};
use vestibule_api::bodies::teams::{AdmitsName, CodesInput, EntryBody, EntryInput, PassInput};
use vestibule_engine::{
    Fingerprint, Gate, Patch, SaleAudience, SettingValue, SettingsView, SharedCodeView, ShowtimeId,
};

pub(super) async fn show(State(app): State<Arc<AppState>>, Id(id): Id<ShowtimeId>) -> ApiResult<EntryBody> {
    app.ctx.cache.queue(id.own_queue()).await?.require_sale()?;
    json(StatusCode::OK, &EntryBody::from(app.queue.get_gate(id, false).await?.gate))
}

pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<EntryInput>,
) -> ApiResult<EntryBody> {
    app.queue.get_own_gated(caller, id).await?;
    let admits = parse_admits(input.admits, input.provider)?;
    let values = [admits.map(SettingValue::Admits), input.proof_of_work.map(SettingValue::NeedsWork)];
    let patch = Patch::new(values.into_iter().flatten());
    let written = app.sales.patch_settings(caller, id, &IdempotencyKey::new(None), patch).await?;
    json(StatusCode::OK, &EntryBody::from(written.value.settings.gate()))
}

/// The entry rules of a new phase or round.
pub(super) fn parse_gate(input: EntryInput, default: Gate) -> Result<Gate, Problem> {
    let admits = parse_admits(input.admits, input.provider)?.unwrap_or(default.admits);
    Ok(Gate { admits, needs_work: input.proof_of_work.unwrap_or(default.needs_work) })
}

fn parse_admits(admits: Option<AdmitsName>, provider: Option<String>) -> Result<Option<SaleAudience>, Problem> {
    Ok(match (admits, provider) {
        (Some(AdmitsName::Provider), Some(name)) => Some(SaleAudience::Provider(name)),
        (Some(AdmitsName::Provider), None) | (_, Some(_)) => {
            return Err(out_of_bounds("provider", "required when admits is provider, and not allowed otherwise").into());
        }
        (Some(AdmitsName::Anybody), _) => Some(SaleAudience::Anybody),
        (Some(AdmitsName::Confirmed), _) => Some(SaleAudience::Confirmed),
        (Some(AdmitsName::Invited), _) => Some(SaleAudience::Invited),
        (Some(AdmitsName::Shop), _) => Some(SaleAudience::Shop),
        (None, _) => None,
    })
}

pub(super) async fn request_entry(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    throttled: Option<Extension<AccessCodesThrottled>>,
    OptionalBody(input): OptionalBody<PassInput>,
) -> ApiResult<()> {
    let proofs = GateProofs {
        code: input.code.as_deref(),
        altcha: input.altcha.as_deref(),
        is_address_throttled: throttled.is_some(),
    };
    app.queue.pass_gate(caller, id, proofs).await?;
    Ok(no_content())
}

pub(super) async fn challenge(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<AnyObject> {
    app.ctx.cache.queue(id.own_queue()).await?.require_sale()?;
    any_object(StatusCode::OK, &app.queue.create_proof_of_work_challenge(id, caller.buyer()?).await?)
}

pub(super) async fn add_codes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<CodesInput>,
) -> ApiResult<InvitationCodesBody> {
    let own: Vec<&str> = input.codes.iter().map(String::as_str).collect();
    let codes = app.queue.add_invitation_codes(caller, id, &own, input.count as usize, &key).await?;
    let salt = app.queue.code_salt(id).await?;
    let items = input.codes.iter().chain(&codes);
    let items = items.map(|code| InvitationCodeBody {
        code_id: id_text(invitation_code_id(salt, code)).into(),
        code: Some(code.clone()),
    });
    let items = Some(items.collect());
    json(StatusCode::CREATED, &codes_body(&app, id, codes, items).await?)
}

pub(super) async fn list_codes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    query: Query,
) -> ApiResult<InvitationCodesBody> {
    app.queue.get_own_gated(caller, id).await?;
    let mut page = Page::of(&query);
    let mut items = None;
    if let Some(limit) = page.limit {
        let from = page.take_cursor(parse_id).unwrap_or(0);
        let (codes, next) = app.queue.list_unused_codes(caller, id, from, limit).await?;
        items = Some(
            codes.into_iter().map(|code| InvitationCodeBody { code_id: id_text(code).into(), code: None }).collect(),
        );
        page.next_cursor = next.map(id_text);
    }
    page.respond(&codes_body(&app, id, Vec::new(), items).await?)
}

pub(super) async fn withdraw_codes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<WithdrawCodesInput>,
) -> ApiResult<InvitationCodesBody> {
    app.queue.get_own_gated(caller, id).await?;
    let salt = app.queue.code_salt(id).await?;
    let mut codes: Vec<_> =
        input.codes.iter().flat_map(|code| crate::services::invitation_code_ids(salt, code)).collect();
    for (index, text) in input.code_ids.iter().enumerate() {
        codes.push(parse_id(text).ok_or_else(|| out_of_bounds("codeIds", format!("index {index} is not a codeId")))?);
    }
    app.queue.withdraw_invitation_codes(caller, id, codes).await?;
    json(StatusCode::OK, &codes_body(&app, id, Vec::new(), None).await?)
}

pub(super) async fn look_up_code(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    query: Query,
) -> ApiResult<InvitationCodeUseBody> {
    let found = app.access_codes.get_access_code(caller, id, query.text("code").unwrap_or_default()).await?;
    json(StatusCode::OK, &InvitationCodeUseBody::new(id_text(found.id).into(), &found.view))
}

pub(super) async fn release_code(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<InvitationCodeInput>,
) -> ApiResult<()> {
    app.access_codes.release_access_code(caller, id, &input.code).await?;
    Ok(no_content())
}

pub(super) async fn revoke_code(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<InvitationCodeInput>,
) -> ApiResult<()> {
    app.access_codes.revoke_access_code(caller, id, &input.code).await?;
    Ok(no_content())
}

pub(super) async fn show_shared_code(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<SharedCodeBody> {
    app.queue.get_own_gated(caller, id).await?;
    json(StatusCode::OK, &shared_code_body(&*app.sales.get_settings(caller, id).await?))
}

pub(super) async fn set_shared_code(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<SharedCodeInput>,
) -> ApiResult<SharedCodeBody> {
    app.queue.get_own_gated(caller, id).await?;
    let mut values = Vec::from_iter(input.max_orders.map(SettingValue::SharedCodeOrdersMax));
    match input.code {
        Some(Some(text)) => {
            let code = app.access_codes.parse_shared_code(caller, id, &text).await?;
            values.push(SettingValue::SharedCode(Some(code)));
        }
        Some(None) if input.max_orders.flatten().is_some() => {
            return Err(out_of_bounds("code", "a limit needs a code").into());
        }
        Some(None) => values.push(SettingValue::SharedCode(None)),
        None => {}
    }
    let written = app.sales.patch_settings(caller, id, &IdempotencyKey::new(None), Patch::new(values)).await?;
    json(StatusCode::OK, &shared_code_body(&written.value))
}

fn shared_code_body(view: &SettingsView) -> SharedCodeBody {
    SharedCodeView { code: view.settings.shared_code(), orders: view.shared_code_orders }.into()
}

fn id_text(code: Fingerprint) -> String {
    format!("code_{code:032x}")
}

fn parse_id(text: &str) -> Option<Fingerprint> {
    Fingerprint::from_str_radix(text.strip_prefix("code_")?, 16).ok()
}

async fn codes_body(
    app: &AppState,
    id: ShowtimeId,
    codes: Vec<String>,
    items: Option<Vec<InvitationCodeBody>>,
) -> Result<InvitationCodesBody, Problem> {
    let gate = app.queue.get_gate(id, true).await?;
    Ok(InvitationCodesBody { codes, total: gate.codes, used: gate.codes_used, items, next_cursor: None })
}
