//! API handlers for registration, sign-in and token refresh.

use super::accounts::user_body;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::http::account_cookies::sign_in_context;
use crate::http::extract::Body;
use crate::http::responses::{ApiResult, accepted, json, no_content};
use crate::services::{AppState, IssuedSession};
use crate::tokens::Caller;
use axum::extract::State;
use http::{HeaderMap, StatusCode};
use std::sync::Arc;
use vestibule_api::bodies::accounts::*;
use vestibule_engine::Purpose;

/// How long the access token of an account lives, in seconds.
pub(super) const ACCESS_TOKEN_TTL_SECS: u64 = 15 * 60;

/// If an organisation id is given, switches the caller to their membership in it.
async fn select_organisation(
    app: &AppState,
    caller: Caller,
    organisation: Option<&str>,
) -> Result<Caller, ServiceError> {
    let Some(organisation) = organisation else { return Ok(caller) };
    Ok(app
        .organisations
        .begin_staff_session(caller, organisation.parse().map_err(|_| ServiceError::WrongOrganisation)?)
        .await?
        .0)
}

async fn signed_in_response(
    app: &AppState,
    status: StatusCode,
    entered: IssuedSession,
    caller: Caller,
) -> ApiResult<SignedInBody> {
    let user = user_body(entered.user, &entered.account);
    let access_token = app.ctx.tokens.issue_for_caller(caller, ACCESS_TOKEN_TTL_SECS, None).await?;
    json(
        status,
        &SignedInBody {
            user,
            access_token: access_token.into(),
            refresh_token: entered.refresh_token.into(),
            expires_in: ACCESS_TOKEN_TTL_SECS,
        },
    )
}

pub(super) async fn register(
    State(app): State<Arc<AppState>>,
    headers: HeaderMap,
    key: IdempotencyKey,
    Body(input): Body<RegisterInput>,
) -> ApiResult<SignedInBody> {
    let entered = app
        .sessions
        .register_account(
            &input.email,
            &input.password,
            &input.name,
            &sign_in_context(&app, &headers, key, false).await?,
        )
        .await?;
    let caller = entered.caller();
    signed_in_response(&app, StatusCode::CREATED, entered, caller).await
}

pub(super) async fn login(
    State(app): State<Arc<AppState>>,
    headers: HeaderMap,
    key: IdempotencyKey,
    Body(input): Body<LoginInput>,
) -> ApiResult<SignedInBody> {
    let arrival = sign_in_context(&app, &headers, key, false).await?;
    let entered =
        app.sessions.log_in_by_password(&input.email, &input.password, input.code.as_deref(), &arrival).await?;
    match select_organisation(&app, entered.caller(), input.organisation_id.as_deref()).await {
        Ok(caller) => signed_in_response(&app, StatusCode::OK, entered, caller).await,
        Err(error) => {
            // The client never received this session's tokens.
            let _ = app.sessions.end_session(entered.caller(), None).await;
            Err(error.into())
        }
    }
}

pub(super) async fn login_by_link(
    State(app): State<Arc<AppState>>,
    headers: HeaderMap,
    key: IdempotencyKey,
    Body(input): Body<LinkInput>,
) -> ApiResult<SignedInBody> {
    let entered = app
        .sessions
        .log_in_by_magic_link(&input.token, input.code.as_deref(), &sign_in_context(&app, &headers, key, false).await?)
        .await?;
    let caller = entered.caller();
    signed_in_response(&app, StatusCode::OK, entered, caller).await
}

pub(super) async fn refresh(
    State(app): State<Arc<AppState>>,
    key: IdempotencyKey,
    Body(input): Body<RefreshInput>,
) -> ApiResult<SignedInBody> {
    // Check the membership first, so that a rejection does not consume the refresh token.
    let caller = select_organisation(
        &app,
        app.sessions.peek_refresh_token(input.refresh_token.as_str()).await?,
        input.organisation_id.as_deref(),
    )
    .await?;
    signed_in_response(
        &app,
        StatusCode::OK,
        app.sessions.rotate_refresh_token(input.refresh_token.as_str(), &key).await?,
        caller,
    )
    .await
}

pub(super) async fn logout(State(app): State<Arc<AppState>>, Body(input): Body<LogoutInput>) -> ApiResult<()> {
    match app.sessions.peek_refresh_token(input.refresh_token.as_str()).await {
        Ok(caller) => app.sessions.end_session(caller, None).await?,
        Err(error) if error.is_server_error() => return Err(error.into()),
        Err(_) => {}
    }
    Ok(no_content())
}

pub(super) async fn request_link(State(app): State<Arc<AppState>>, Body(input): Body<MailInput>) -> ApiResult<()> {
    app.sessions
        .request_email_link(
            &input.email,
            if matches!(input.purpose, MailPurpose::Reset) { Purpose::Reset } else { Purpose::SignIn },
        )
        .await?;
    Ok(accepted())
}

pub(super) async fn confirm(
    State(app): State<Arc<AppState>>,
    headers: HeaderMap,
    Body(input): Body<ConfirmInput>,
) -> ApiResult<()> {
    let caller = sign_in_context(&app, &headers, IdempotencyKey::new(None), false).await?.previous_caller;
    app.accounts.confirm_email(&input.token, caller, input.password.as_deref()).await?;
    Ok(no_content())
}

pub(super) async fn reset(State(app): State<Arc<AppState>>, Body(input): Body<ResetInput>) -> ApiResult<()> {
    app.accounts.reset_password(&input.token, &input.password).await?;
    Ok(no_content())
}
