//! API handlers for team members, API keys, the audit log and data retention, and for operators managing organisations.

use super::pagination::Page;
use super::sessions::ACCESS_TOKEN_TTL_SECS;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody, Query};
use crate::http::language::ReaderLanguage;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json, no_content};
use crate::services::{ApiKeyParams, AppState, KeyId, OrganisationRow};
use crate::tokens::Caller;
use axum::extract::{Path, State};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::accounts::AddressInput;
use vestibule_api::bodies::address_records::ErasureBody;
use vestibule_api::bodies::settings::RetentionPatch;
use vestibule_api::bodies::teams::*;
use vestibule_api::rights::Scopes;
use vestibule_api::time::Time;
use vestibule_engine::{
    Actor, ApiKey, AuditEntry, INVITATION_TTL, Invitation, KeyOwner, Member, MemberRole, OrganisationId, Refusal,
    TeamChange, UserId,
};

async fn change(app: &AppState, caller: Caller, change: TeamChange) -> ApiResult<()> {
    app.organisations.change_team(caller, change).await?;
    Ok(no_content())
}

fn member_body((user, Member { name, email, rank, since, .. }): (UserId, Member)) -> MemberBody {
    MemberBody { member_id: user.into(), name, email, role: rank.as_str().to_owned(), since: Time::from(since) }
}

pub(super) async fn show_member(
    State(app): State<Arc<AppState>>,
    Id(user): Id<UserId>,
    caller: Caller,
) -> ApiResult<MemberBody> {
    let member = app.organisations.get_team(caller).await?.members.into_iter().find(|(id, _)| *id == user);
    json(StatusCode::OK, &member_body(member.ok_or(ServiceError::from(Refusal::NoSuchUser))?))
}

pub(super) async fn members(State(app): State<Arc<AppState>>, caller: Caller, query: Query) -> ApiResult<TeamBody> {
    let mut page = Page::of(&query);
    let team = app.organisations.get_team(caller).await?;
    let invitation = |(id, Invitation { email, rank, ends_at, .. }): (u64, Invitation)| InvitationBody {
        invitation_id: format!("{id:016x}").into(),
        email,
        role: rank.as_str().to_owned(),
        expires_at: Time::from(ends_at),
    };
    let mut body = TeamBody {
        items: team.members.into_iter().map(member_body).collect(),
        invitations: team.invitations.into_iter().map(invitation).collect(),
        next_cursor: None,
    };
    body.items.sort_by_key(|member| member.since);
    page.select(&mut body.items, |member| member.member_id.to_string());
    page.respond(&body)
}

pub(super) async fn invite(
    app: State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    language: ReaderLanguage,
    input: Body<InvitationInput>,
) -> ApiResult<InvitationBody> {
    invite_to(app, Id(caller.organiser()?.organisation()?), caller, key, language, input).await
}

pub(super) async fn invite_to(
    State(app): State<Arc<AppState>>,
    Id(organisation): Id<OrganisationId>,
    caller: Caller,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(InvitationInput { email, role }): Body<InvitationInput>,
) -> ApiResult<InvitationBody> {
    let rank = MemberRole::from(role);
    let invitation_id = format!(
        "{:016x}",
        app.organisations.invite_member(caller, organisation, (&email, rank), language, &key).await?
    );
    json(
        StatusCode::CREATED,
        &InvitationBody {
            invitation_id: invitation_id.into(),
            email,
            role: rank.as_str().to_owned(),
            expires_at: Time::from(app.ctx.clock.now() + INVITATION_TTL),
        },
    )
}

pub(super) async fn revoke_invitation(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    change(
        &app,
        caller,
        TeamChange::Withdraw(u64::from_str_radix(&id, 16).map_err(|_| ServiceError::SignInLinkExpired)?),
    )
    .await
}

pub(super) async fn set_role(
    State(app): State<Arc<AppState>>,
    Id(user): Id<UserId>,
    caller: Caller,
    Body(input): Body<MemberPatch>,
) -> ApiResult<()> {
    change(&app, caller, TeamChange::SetRank(user, input.role.into())).await
}

pub(super) async fn remove(
    State(app): State<Arc<AppState>>,
    Id(user): Id<UserId>,
    caller: Caller,
    query: Query,
    _: NoBody,
) -> ApiResult<()> {
    app.organisations.remove_member(caller, user, query.parsed("revokeKeys")? == Some(false)).await?;
    Ok(no_content())
}

pub(super) async fn sign_out(
    State(app): State<Arc<AppState>>,
    Id(user): Id<UserId>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    change(&app, caller, TeamChange::SignOut(user)).await
}

pub(super) async fn reset_member_factors(
    State(app): State<Arc<AppState>>,
    Id(user): Id<UserId>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    Ok(app.accounts.reset_member_factors(caller, user).await.map(|()| no_content())?)
}

fn key_body((id, key): (KeyId, ApiKey)) -> ApiKeyBody {
    ApiKeyBody {
        key_id: id.to_string().into(),
        name: key.name,
        scopes: Scopes(key.scopes).names().into_iter().map(str::to_owned).collect(),
        showtime_ids: key.showtimes.iter().map(Into::into).collect(),
        redirect_uris: key.redirect_uris,
        expires_at: Time::from(key.ends_at),
        last_used_at: key.used_at.map(Time::from),
        key: None,
    }
}

pub(super) async fn add_key(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ApiKeyInput>,
) -> ApiResult<ApiKeyBody> {
    let showtimes = input
        .showtime_ids
        .iter()
        .map(|id| id.parse().map_err(|_| out_of_bounds("showtimeIds", "every entry must be a showtime id")));
    let showtimes = showtimes.collect::<Result<_, _>>()?;
    let ApiKeyInput { name, scopes, expires_at, redirect_uris, .. } = input;
    let (id, text) = app
        .organisations
        .create_api_key(
            caller,
            ApiKeyParams { name, scopes, showtimes, redirect_uris, ends_at: expires_at.into() },
            &key,
        )
        .await?;
    json(
        StatusCode::CREATED,
        &ApiKeyBody {
            key: Some(text.into()),
            ..key_body(app.organisations.get_api_key(caller, &id.to_string()).await?)
        },
    )
}

pub(super) async fn keys(State(app): State<Arc<AppState>>, caller: Caller, query: Query) -> ApiResult<ApiKeyList> {
    let organisation = caller.organiser()?.organisation()?;
    let mut keys = app.organisations.get_team(caller).await?.keys;
    let owners = app.organisations.key_owners(caller).await?;
    if let Some(user) = query.parsed::<UserId>("createdBy")? {
        keys.retain(|id, _| owners.get(id) == Some(&KeyOwner::Member(user)));
    }
    if let Some(wanted) = query.parsed::<bool>("ownerless")? {
        keys.retain(|id, _| matches!(owners.get(id), Some(KeyOwner::Unknown | KeyOwner::Former)) == wanted);
    }
    if let Some(wanted) = query.parsed::<bool>("suspended")? {
        let restored = app.organisations.list_restored_keys(caller).await?;
        let is_suspended =
            |id: u64| restored.contains(&KeyId(organisation, id)) || owners.get(&id) == Some(&KeyOwner::Former);
        keys.retain(|&id, _| is_suspended(id) == wanted);
    }
    json(
        StatusCode::OK,
        &ApiKeyList { items: keys.into_iter().map(|(id, key)| key_body((KeyId(organisation, id), key))).collect() },
    )
}

pub(super) async fn confirm_key(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    Ok(app.organisations.confirm_api_key(caller, &name).await.map(|()| no_content())?)
}

pub(super) async fn show_key(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
) -> ApiResult<ApiKeyBody> {
    json(StatusCode::OK, &key_body(app.organisations.get_api_key(caller, &name).await?))
}

pub(super) async fn remove_key(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    Ok(app.organisations.revoke_api_key(caller, &name).await.map(|()| no_content())?)
}

pub(super) async fn create_buyer_token(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(input): Body<VouchInput>,
) -> ApiResult<VouchedBody> {
    let showtime = input.showtime_id.map(|id| id.parse().map_err(|_| no_such_showtime())).transpose()?;
    let (buyer, url) = app.organisations.create_shop_handover(caller, &input.subject, showtime).await?;
    let access_token = app.ctx.tokens.issue_for_caller(buyer, ACCESS_TOKEN_TTL_SECS, None).await?;
    json(
        StatusCode::CREATED,
        &VouchedBody {
            user_id: buyer.user.into(),
            access_token: access_token.into(),
            expires_in: ACCESS_TOKEN_TTL_SECS,
            url,
        },
    )
}

pub(super) async fn list_audit_log(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    query: Query,
) -> ApiResult<AuditEntryList> {
    let organisation = caller.organiser()?.organisation()?;
    let limit = query.parsed("limit")?.unwrap_or(50);
    if !(1..=200).contains(&limit) {
        return Err(Problem::malformed("limit is not between 1 and 200").with("field", "limit"));
    }
    let entries = app
        .organisations
        .list_audit_entries(organisation, query.parsed("cursor")?, query.text("subject").map(str::to_owned), limit)
        .await?;
    let next_cursor = entries.last().filter(|_| entries.len() == limit as usize).map(|(number, _)| number.to_string());
    let body = |(_, AuditEntry { at, by, action, mut subjects, mut detail, is_done, .. }): (u64, AuditEntry)| {
        detail.extend(audit_notes::texts(&subjects));
        subjects.retain(|subject| audit_notes::is_id(subject));
        let (actor_type, actor_id, actor_name) = match by {
            Actor::Person(user, name) => ("member", Some(user.to_string()), Some(name)),
            Actor::Key(id, name) => ("key", Some(KeyId(organisation, id).to_string()), Some(name)),
            Actor::Operator => ("operator", None, None),
        };
        AuditEntryBody {
            at: Time::from(at),
            actor_type: actor_type.to_owned(),
            actor_id,
            actor_name,
            action,
            subjects,
            detail,
            done: is_done,
        }
    };
    json(StatusCode::OK, &AuditEntryList { items: entries.into_iter().map(body).collect(), next_cursor })
}

pub(super) async fn retention(State(app): State<Arc<AppState>>, caller: Caller) -> ApiResult<RetentionBody> {
    json(StatusCode::OK, &RetentionBody { months: app.organisations.get_team(caller).await?.retention_months })
}

pub(super) async fn set_retention(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(RetentionInput { months }): Body<RetentionInput>,
) -> ApiResult<RetentionBody> {
    app.organisations.change_team(caller, TeamChange::SetRetention(months)).await?;
    json(StatusCode::OK, &RetentionBody { months })
}

pub(super) async fn change_retention(
    app: State<Arc<AppState>>,
    caller: Caller,
    Body(patch): Body<RetentionPatch>,
) -> ApiResult<RetentionBody> {
    match patch.months {
        Some(months) => set_retention(app, caller, Body(RetentionInput { months })).await,
        None => retention(app, caller).await,
    }
}

pub(super) async fn erase(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(input): Body<AddressInput>,
) -> ApiResult<ErasureBody> {
    let erased = app.accounts.erase_person(caller, &input.email).await?;
    // The erasure has happened, so a failure to list these must not hide its result.
    let related = app.accounts.find_related_addresses(caller, &input.email).await.unwrap_or_default();
    json(StatusCode::OK, &ErasureBody::new(erased.count, erased.is_complete, related))
}

fn organisation_body(OrganisationRow { id, name, members, is_closed }: OrganisationRow) -> OrganisationBody {
    OrganisationBody { organisation_id: id.into(), name, members, closed: is_closed }
}

pub(super) async fn list_organisations(State(app): State<Arc<AppState>>, query: Query) -> ApiResult<OrganisationList> {
    let mut page = Page::of(&query);
    let mut rows = app.organisations.list_organisations().await?;
    page.select(&mut rows, |row| row.id.to_string());
    page.respond(&OrganisationList { items: rows.into_iter().map(organisation_body).collect(), next_cursor: None })
}

pub(super) async fn show_organisation(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrganisationId>,
) -> ApiResult<OrganisationBody> {
    json(StatusCode::OK, &organisation_body(app.organisations.get_organisation(id).await?))
}

pub(super) async fn add_organisation(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<OrganisationInput>,
) -> ApiResult<OrganisationBody> {
    json(
        StatusCode::CREATED,
        &organisation_body(
            app.organisations
                .get_organisation(app.organisations.create_organisation(caller, &input.name, &key).await?)
                .await?,
        ),
    )
}

pub(super) async fn change_organisation(
    State(app): State<Arc<AppState>>,
    Id(organisation): Id<OrganisationId>,
    caller: Caller,
    Body(input): Body<OrganisationPatch>,
) -> ApiResult<OrganisationBody> {
    app.organisations.get_organisation(organisation).await?;
    if let Some(name) = &input.name {
        app.organisations.rename_organisation(caller, organisation, name).await.map_err(|error| {
            match error.code() {
                Code::AlreadyExists => out_of_bounds("name", "already used by another organisation"),
                _ => error,
            }
        })?;
    }
    if let Some(is_closed) = input.closed {
        app.organisations.set_organisation_closed(organisation, is_closed).await?;
    }
    json(StatusCode::OK, &organisation_body(app.organisations.get_organisation(organisation).await?))
}

pub(super) async fn reset_account_factors(
    State(app): State<Arc<AppState>>,
    Body(input): Body<AddressInput>,
) -> ApiResult<()> {
    Ok(app.accounts.reset_factors_by_email(&input.email).await.map(|()| no_content())?)
}

pub(super) async fn sign_account_out(
    State(app): State<Arc<AppState>>,
    Body(input): Body<AddressInput>,
) -> ApiResult<()> {
    Ok(app.sessions.end_sessions_by_email(&input.email).await.map(|()| no_content())?)
}
