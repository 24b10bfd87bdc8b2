//! Registering and signing in.

use super::accounts::user_body;
use crate::services::Desk;
use crate::services::identity::Entered;
use crate::common::error::Fault;
use crate::common::idempotency::IdempotencyKey;
use crate::http::account_cookies::arrival;
use crate::http::responses::json;
use crate::http::extract::Body;
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::HeaderMap;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::accounts::*;
use vestibule_engine::Purpose;

type Answer = Result<Response, Problem>;

/// How long the access token of an account lives, in seconds.
pub(super) const ACCESS_SECS: u64 = 15 * 60;

/// The caller as a member of the house with this id, if one is named.
async fn at_work(desk: &Desk, caller: Caller, house: Option<&str>) -> Result<Caller, Fault> {
    let Some(house) = house else { return Ok(caller) };
    Ok(desk.begin_work(caller, house.parse().map_err(|_| Fault::WrongOrganisation)?).await?.0)
}

async fn answer(desk: &Desk, status: StatusCode, entered: Entered, caller: Caller) -> Answer {
    let (user, access_token) =
        (user_body(entered.user, &entered.account), desk.tokens.of_caller(caller, ACCESS_SECS, None).await?);
    json(status, &SignedInBody { user, access_token, refresh_token: entered.refresh_token, expires_in: ACCESS_SECS })
}

/// `POST /auth/register`
pub(super) async fn register(
    State(desk): State<Arc<Desk>>,
    headers: HeaderMap,
    key: IdempotencyKey,
    Body(input): Body<RegisterInput>,
) -> Answer {
    let entered =
        desk.register(&input.email, &input.password, &input.name, &arrival(&desk, &headers, key, false).await?).await?;
    let caller = entered.caller();
    answer(&desk, StatusCode::CREATED, entered, caller).await
}

/// `POST /auth/login`
pub(super) async fn login(
    State(desk): State<Arc<Desk>>,
    headers: HeaderMap,
    key: IdempotencyKey,
    Body(input): Body<LoginInput>,
) -> Answer {
    let arrival = arrival(&desk, &headers, key, false).await?;
    let entered = desk.log_in_by_password(&input.email, &input.password, input.code.as_deref(), &arrival).await?;
    match at_work(&desk, entered.caller(), input.organisation_id.as_deref()).await {
        Ok(caller) => answer(&desk, StatusCode::OK, entered, caller).await,
        Err(fault) => {
            // Nobody has got the tokens of this session.
            let _ = desk.end_session(entered.caller(), None).await;
            Err(fault.into())
        }
    }
}

/// `POST /auth/link`
pub(super) async fn login_by_link(
    State(desk): State<Arc<Desk>>,
    headers: HeaderMap,
    key: IdempotencyKey,
    Body(input): Body<LinkInput>,
) -> Answer {
    let entered =
        desk.log_in_by_link(&input.token, input.code.as_deref(), &arrival(&desk, &headers, key, false).await?).await?;
    let caller = entered.caller();
    answer(&desk, StatusCode::OK, entered, caller).await
}

/// `POST /auth/refresh`
pub(super) async fn refresh(
    State(desk): State<Arc<Desk>>,
    key: IdempotencyKey,
    Body(input): Body<RefreshInput>,
) -> Answer {
    // First, so that a refusal leaves the token as it is.
    let caller =
        at_work(&desk, desk.see_refresh(&input.refresh_token).await?, input.organisation_id.as_deref()).await?;
    answer(&desk, StatusCode::OK, desk.refresh(&input.refresh_token, &key).await?, caller).await
}

/// `POST /auth/logout`
pub(super) async fn logout(State(desk): State<Arc<Desk>>, Body(input): Body<LogoutInput>) -> Answer {
    match desk.see_refresh(&input.refresh_token).await {
        Ok(caller) => desk.end_session(caller, None).await?,
        Err(fault) if fault.is_accident() => return Err(fault.into()),
        Err(_) => {}
    }
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// `POST /auth/mail`
pub(super) async fn ask_for_link(State(desk): State<Arc<Desk>>, Body(input): Body<MailInput>) -> Answer {
    desk.ask_link(
        &input.email,
        if matches!(input.purpose, MailPurpose::Reset) { Purpose::Reset } else { Purpose::SignIn },
    )
    .await?;
    Ok(StatusCode::ACCEPTED.into_response())
}

/// `POST /auth/confirm`
pub(super) async fn confirm(
    State(desk): State<Arc<Desk>>,
    headers: HeaderMap,
    Body(input): Body<ConfirmInput>,
) -> Answer {
    let caller = arrival(&desk, &headers, IdempotencyKey::new(None), false).await?.before;
    desk.confirm(&input.token, caller, input.password.as_deref()).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// `POST /auth/reset`
pub(super) async fn reset(State(desk): State<Arc<Desk>>, Body(input): Body<ResetInput>) -> Answer {
    desk.reset_password(&input.token, &input.password).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}
