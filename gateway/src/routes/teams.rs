//! The team of a house with its keys, log and privacy; and the organisations of a cluster.

use super::sessions::ACCESS_SECS;
use crate::services::Desk;
use crate::services::identity::{HouseRow, KeyId, NewKey};
use crate::common::error::{Fault, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::json;
use crate::http::extract::{Body, Id, NoBody, Query};
use crate::http::language::ReaderLanguage;
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::Path;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::accounts::AddressInput;
use vestibule_api::bodies::teams::*;
use vestibule_api::rights::Scopes;
use vestibule_api::time::Time;
use vestibule_engine::{
    Actor, ApiKey, Deed, INVITATION_LIFE, Invitation, Member, OrganisationId, Rank, TeamChange, UserId,
};

type Answer = Result<Response, Problem>;

async fn change(desk: &Desk, caller: Caller, change: TeamChange) -> Answer {
    desk.change_team(caller, change).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// `GET /members`
pub(super) async fn members(State(desk): State<Arc<Desk>>, caller: Caller) -> Answer {
    let team = desk.see_team(caller).await?;
    let member = |(user, Member { name, email, rank, since, .. }): (UserId, Member)| MemberBody {
        member_id: user.to_string(),
        name,
        email,
        role: rank.as_str(),
        since: Time(since),
    };
    let invitation = |(id, Invitation { email, rank, ends_at, .. }): (u64, Invitation)| InvitationBody {
        invitation_id: format!("{id:016x}"),
        email,
        role: rank.as_str(),
        expires_at: Time(ends_at),
    };
    let mut body = TeamBody {
        items: team.members.into_iter().map(member).collect(),
        invitations: team.invitations.into_iter().map(invitation).collect(),
    };
    body.items.sort_by_key(|member| member.since.0);
    json(StatusCode::OK, &body)
}

/// `POST /invitations`
pub(super) async fn invite(
    desk: State<Arc<Desk>>,
    caller: Caller,
    key: IdempotencyKey,
    language: ReaderLanguage,
    input: Body<InvitationInput>,
) -> Answer {
    invite_to(desk, Id(caller.organiser()?.organisation()?), caller, key, language, input).await
}

/// `POST /admin/organisations/{id}/invitations`
pub(super) async fn invite_to(
    State(desk): State<Arc<Desk>>,
    Id(house): Id<OrganisationId>,
    caller: Caller,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(InvitationInput { email, role }): Body<InvitationInput>,
) -> Answer {
    let rank = Rank::from(role);
    let invitation_id = format!("{:016x}", desk.invite(caller, house, (&email, rank), language, &key).await?);
    json(
        StatusCode::CREATED,
        &InvitationBody {
            invitation_id,
            email,
            role: rank.as_str(),
            expires_at: Time(desk.clock.now() + INVITATION_LIFE),
        },
    )
}

/// `DELETE /invitations/{id}`
pub(super) async fn withdraw(
    State(desk): State<Arc<Desk>>,
    Path(id): Path<String>,
    caller: Caller,
    _: NoBody,
) -> Answer {
    change(&desk, caller, TeamChange::Withdraw(u64::from_str_radix(&id, 16).map_err(|_| Fault::SignInOver)?)).await
}

/// `PATCH /members/{id}`
pub(super) async fn set_role(
    State(desk): State<Arc<Desk>>,
    Id(user): Id<UserId>,
    caller: Caller,
    Body(input): Body<MemberPatch>,
) -> Answer {
    change(&desk, caller, TeamChange::SetRank(user, input.role.into())).await
}

/// `DELETE /members/{id}`
pub(super) async fn remove(State(desk): State<Arc<Desk>>, Id(user): Id<UserId>, caller: Caller, _: NoBody) -> Answer {
    change(&desk, caller, TeamChange::Remove(user)).await
}

/// `DELETE /members/{id}/sessions`
pub(super) async fn sign_out(State(desk): State<Arc<Desk>>, Id(user): Id<UserId>, caller: Caller, _: NoBody) -> Answer {
    change(&desk, caller, TeamChange::SignOut(user)).await
}

fn key_body((id, key): (KeyId, ApiKey)) -> ApiKeyBody {
    ApiKeyBody {
        key_id: id.to_string(),
        name: key.name,
        scopes: Scopes(key.scopes).names(),
        showtime_ids: key.showtimes.iter().map(ToString::to_string).collect(),
        redirect_uris: key.redirect_uris,
        expires_at: Time(key.ends_at),
        last_used_at: key.used_at.map(Time),
        key: None,
    }
}

/// `POST /api-keys`
pub(super) async fn add_key(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ApiKeyInput>,
) -> Answer {
    let showtimes =
        input.showtime_ids.iter().map(|id| id.parse().map_err(|_| out_of_bounds("showtimeIds", "one is no id")));
    let (showtimes, ApiKeyInput { name, scopes, expires_at, redirect_uris, .. }) =
        (showtimes.collect::<Result<_, _>>()?, input);
    let (id, text) =
        desk.add_key(caller, NewKey { name, scopes, showtimes, redirect_uris, ends_at: expires_at.0 }, &key).await?;
    json(StatusCode::CREATED, &ApiKeyBody { key: Some(text), ..key_body(desk.see_key(caller, &id.to_string()).await?) })
}

/// `GET /api-keys`
pub(super) async fn keys(State(desk): State<Arc<Desk>>, caller: Caller) -> Answer {
    let (house, keys) = (caller.organiser()?.organisation()?, desk.see_team(caller).await?.keys);
    json(
        StatusCode::OK,
        &ApiKeyList { items: keys.into_iter().map(|(id, key)| key_body((KeyId(house, id), key))).collect() },
    )
}

/// `GET /api-keys/{id}`
pub(super) async fn show_key(State(desk): State<Arc<Desk>>, Path(name): Path<String>, caller: Caller) -> Answer {
    json(StatusCode::OK, &key_body(desk.see_key(caller, &name).await?))
}

/// `DELETE /api-keys/{id}`
pub(super) async fn remove_key(
    State(desk): State<Arc<Desk>>,
    Path(name): Path<String>,
    caller: Caller,
    _: NoBody,
) -> Answer {
    Ok(desk.remove_key(caller, &name).await.map(|()| StatusCode::NO_CONTENT.into_response())?)
}

/// `POST /buyers`
pub(super) async fn vouch(State(desk): State<Arc<Desk>>, caller: Caller, Body(input): Body<VouchInput>) -> Answer {
    let showtime = input.showtime_id.map(|id| id.parse().map_err(|_| no_such_showtime())).transpose()?;
    let (buyer, url) = desk.vouch(caller, &input.subject, showtime).await?;
    let access_token = desk.tokens.of_caller(buyer, ACCESS_SECS, None).await?;
    json(
        StatusCode::CREATED,
        &VouchedBody { user_id: buyer.user.to_string(), access_token, expires_in: ACCESS_SECS, url },
    )
}

/// `GET /audit-log`
pub(super) async fn deeds(State(desk): State<Arc<Desk>>, caller: Caller, query: Query) -> Answer {
    let (house, limit) = (caller.organiser()?.organisation()?, query.parsed("limit")?.unwrap_or(50));
    if !(1..=200).contains(&limit) {
        return Err(Problem::malformed("limit is not between 1 and 200").with("field", "limit"));
    }
    let deeds = desk.see_deeds(house, query.parsed("cursor")?, query.text("subject").map(str::to_owned), limit).await?;
    let next_cursor = deeds.last().filter(|_| deeds.len() == limit as usize).map(|(number, _)| number.to_string());
    let body = |(_, Deed { at, by, action, subjects, detail, is_done, .. })| {
        let (actor_type, actor_id, actor_name) = match by {
            Actor::Person(user, name) => ("member", Some(user.to_string()), Some(name)),
            Actor::Key(id, name) => ("key", Some(KeyId(house, id).to_string()), Some(name)),
            Actor::Operator => ("operator", None, None),
        };
        DeedBody { at: Time(at), actor_type, actor_id, actor_name, action, subjects, detail, done: is_done }
    };
    json(StatusCode::OK, &DeedList { items: deeds.into_iter().map(body).collect(), next_cursor })
}

/// `GET /retention`
pub(super) async fn retention(State(desk): State<Arc<Desk>>, caller: Caller) -> Answer {
    json(StatusCode::OK, &RetentionBody { months: desk.see_team(caller).await?.retention_months })
}

/// `POST /retention`
pub(super) async fn set_retention(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    Body(RetentionInput { months }): Body<RetentionInput>,
) -> Answer {
    desk.change_team(caller, TeamChange::SetRetention(months)).await?;
    json(StatusCode::OK, &RetentionBody { months })
}

/// `POST /erasures`
pub(super) async fn erase(State(desk): State<Arc<Desk>>, caller: Caller, Body(input): Body<AddressInput>) -> Answer {
    let (orders, complete) = desk.erase_person(caller, &input.email).await?;
    json(StatusCode::OK, &ErasedBody { orders, complete })
}

fn house_body(HouseRow { id, name, members, is_closed }: HouseRow) -> OrganisationBody {
    OrganisationBody { organisation_id: id.to_string(), name, members, closed: is_closed }
}

/// `GET /admin/organisations`
pub(super) async fn houses(State(desk): State<Arc<Desk>>) -> Answer {
    json(StatusCode::OK, &OrganisationList { items: desk.see_houses().await?.into_iter().map(house_body).collect() })
}

/// `POST /admin/organisations`
pub(super) async fn add_house(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<OrganisationInput>,
) -> Answer {
    json(StatusCode::CREATED, &house_body(desk.see_house(desk.make_house(caller, &input.name, &key).await?).await?))
}

/// `PATCH /admin/organisations/{id}`
pub(super) async fn change_house(
    State(desk): State<Arc<Desk>>,
    Id(house): Id<OrganisationId>,
    caller: Caller,
    Body(input): Body<OrganisationPatch>,
) -> Answer {
    desk.see_house(house).await?;
    if let Some(name) = &input.name {
        desk.rename_house(caller, house, name).await?;
    }
    if let Some(is_closed) = input.closed {
        desk.close_house(house, is_closed).await?;
    }
    json(StatusCode::OK, &house_body(desk.see_house(house).await?))
}

/// `POST /admin/sign-outs`
pub(super) async fn sign_account_out(State(desk): State<Arc<Desk>>, Body(input): Body<AddressInput>) -> Answer {
    Ok(desk.end_sessions_of(&input.email).await.map(|()| StatusCode::NO_CONTENT.into_response())?)
}
