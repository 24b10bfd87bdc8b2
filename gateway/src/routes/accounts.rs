//! The account of the caller.

use super::orders::order_body;
use crate::services::Desk;
use crate::services::identity::FactorName;
use crate::common::error::{Fault, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::json;
use crate::http::extract::{Body, Id, NoBody};
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::Path;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use http::{HeaderValue, header};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::accounts::*;
use vestibule_api::time::Time;
use vestibule_engine::{Account, OrganisationId, Session, Strength, UserId};
use vestibule_web::Language;

type Answer = Result<Response, Problem>;

pub(super) fn user_body(user: UserId, account: &Account) -> UserBody {
    UserBody {
        user_id: user.to_string(),
        email: account.email.clone(),
        email_confirmed: account.is_confirmed,
        new_email: account.new_email.clone(),
        name: account.wishes.name.clone(),
        language: account.wishes.language.as_str().to_owned(),
        reminders: account.wishes.reminders,
        messages: account.wishes.messages,
        has_password: account.password.is_some(),
        has_authenticator: account.authenticator.is_some(),
        passkeys: account
            .passkeys
            .iter()
            .map(|it| PasskeyBody { device: it.device.clone(), added_at: Time(it.added_at) })
            .collect(),
        providers: account.logins.iter().map(|login| login.provider.clone()).collect(),
        created_at: Time(account.created_at),
    }
}

fn session_bodies(account: &Account, own: u64) -> Vec<SessionBody> {
    let body = |session: &Session| SessionBody {
        session_id: format!("{:016x}", session.id),
        device: session.device.clone(),
        current: session.id == own,
        two_factors: session.strength == Strength::Double,
        began_at: Time(session.began_at),
        used_at: Time(session.used_at),
    };
    account.sessions.iter().map(body).collect()
}

async fn membership_bodies(desk: &Desk, user: UserId) -> Result<Vec<MembershipBody>, Fault> {
    let houses = desk.memberships(user).await?.into_iter();
    Ok(houses
        .map(|(house, name, rank)| MembershipBody { organisation_id: house.to_string(), name, role: rank.as_str() })
        .collect())
}

async fn order_list(desk: &Desk, caller: Caller) -> Result<OwnOrderList, Fault> {
    let ((orders, complete), mut items) = (desk.own_orders(caller).await?, Vec::new());
    for own in orders {
        let tickets_url = own.code.as_deref().map(|code| desk.site().url(&short_link(code)));
        items.push(OwnOrderBody { order: order_body(&desk.with_name(own).await?), tickets_url });
    }
    Ok(OwnOrderList { items, complete })
}

fn done() -> Response {
    StatusCode::NO_CONTENT.into_response()
}

/// `GET /account`
pub(super) async fn show(State(desk): State<Arc<Desk>>, caller: Caller) -> Answer {
    let (user, _, account) = desk.own_account(caller).await?;
    json(StatusCode::OK, &user_body(user, &account))
}

/// `PATCH /account`
pub(super) async fn change(State(desk): State<Arc<Desk>>, caller: Caller, Body(input): Body<AccountPatch>) -> Answer {
    let named = |code: String| {
        Language::OFFERED
            .into_iter()
            .find(|it| it.code() == code)
            .ok_or_else(|| out_of_bounds("language", "it is en or de"))
    };
    desk.change_wishes(
        caller,
        input.name.as_deref(),
        input.language.map(named).transpose()?,
        [input.reminders, input.messages],
    )
    .await?;
    show(State(desk), caller).await
}

/// `DELETE /account`
pub(super) async fn close(State(desk): State<Arc<Desk>>, caller: Caller, _: NoBody) -> Answer {
    Ok(desk.close_account(caller).await.map(|()| done())?)
}

/// `GET /account/orders`
pub(super) async fn orders(State(desk): State<Arc<Desk>>, caller: Caller) -> Answer {
    json(StatusCode::OK, &order_list(&desk, caller).await?)
}

/// `GET /account/export`
pub(super) async fn export(State(desk): State<Arc<Desk>>, caller: Caller) -> Answer {
    let ((user, own, account), orders) = (desk.own_account(caller).await?, order_list(&desk, caller).await?);
    if !orders.complete {
        return Err(Problem::new(
            Code::Unavailable,
            "a part of the cluster does not answer, so something might be missing",
        ));
    }
    let body = ExportBody {
        user: user_body(user, &account),
        sessions: session_bodies(&account, own),
        memberships: membership_bodies(&desk, user).await?,
        orders: orders.items,
        queues: desk.see_everything(caller).await?.0.places.iter().map(ToString::to_string).collect(),
    };
    let mut response = json(StatusCode::OK, &body)?;
    response
        .headers_mut()
        .insert(header::CONTENT_DISPOSITION, HeaderValue::from_static("attachment; filename=\"account.json\""));
    Ok(response)
}

/// `GET /account/sessions`
pub(super) async fn sessions(State(desk): State<Arc<Desk>>, caller: Caller) -> Answer {
    let (_, own, account) = desk.own_account(caller).await?;
    json(StatusCode::OK, &SessionList { items: session_bodies(&account, own) })
}

/// `DELETE /account/sessions/{id}`
pub(super) async fn end_session(
    State(desk): State<Arc<Desk>>,
    Path(name): Path<String>,
    caller: Caller,
    _: NoBody,
) -> Answer {
    match u64::from_str_radix(&name, 16) {
        Ok(id) => desk.end_session(caller, Some(id)).await?,
        Err(_) if name == "others" => desk.end_other_sessions(caller).await?,
        Err(_) => return Err(Problem::new(Code::NotFound, "there is no such session")),
    }
    Ok(done())
}

/// `POST /account/confirmation`
pub(super) async fn ask_confirmation(State(desk): State<Arc<Desk>>, caller: Caller, _: NoBody) -> Answer {
    Ok(desk.ask_confirmation(caller).await.map(|()| StatusCode::ACCEPTED.into_response())?)
}

/// `POST /account/password`
pub(super) async fn set_password(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    Body(input): Body<PasswordInput>,
) -> Answer {
    Ok(desk.set_password(caller, &input.password).await.map(|()| done())?)
}

/// `POST /account/email`
pub(super) async fn want_address(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    Body(input): Body<AddressInput>,
) -> Answer {
    Ok(desk.want_address(caller, &input.email).await.map(|()| StatusCode::ACCEPTED.into_response())?)
}

/// `POST /account/email/confirm`
pub(super) async fn take_address(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    Body(input): Body<TokenInput>,
) -> Answer {
    desk.take_address(caller, &input.token).await?;
    show(State(desk), caller).await
}

/// `POST /account/proof`
pub(super) async fn prove(State(desk): State<Arc<Desk>>, caller: Caller, Body(input): Body<ProofInput>) -> Answer {
    Ok(desk.prove(caller, &input.secret).await.map(|()| done())?)
}

/// `POST /account/authenticator`
pub(super) async fn set_authenticator(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<AuthenticatorInput>,
) -> Answer {
    json(
        StatusCode::OK,
        &RecoveryBody { recovery_codes: desk.set_authenticator(caller, &input.secret, &input.code, &key).await? },
    )
}

/// `DELETE /account/authenticator`
pub(super) async fn remove_authenticator(State(desk): State<Arc<Desk>>, caller: Caller, _: NoBody) -> Answer {
    Ok(desk.remove_factor(caller, FactorName::Authenticator).await.map(|()| done())?)
}

/// `GET /account/memberships`
pub(super) async fn memberships(State(desk): State<Arc<Desk>>, caller: Caller) -> Answer {
    json(StatusCode::OK, &MembershipList { items: membership_bodies(&desk, caller.session()?.0).await? })
}

/// `POST /account/memberships`
pub(super) async fn accept(State(desk): State<Arc<Desk>>, caller: Caller, Body(input): Body<TokenInput>) -> Answer {
    let invited = desk.accept_invitation(caller, &input.token).await?;
    let (organisation_id, role) = (invited.house.to_string(), invited.invitation.rank.as_str());
    json(StatusCode::CREATED, &MembershipBody { organisation_id, name: invited.house_name, role })
}

/// `DELETE /account/memberships/{id}`
pub(super) async fn leave(
    State(desk): State<Arc<Desk>>,
    Id(house): Id<OrganisationId>,
    caller: Caller,
    _: NoBody,
) -> Answer {
    Ok(desk.leave_house(caller, house).await.map(|()| done())?)
}
