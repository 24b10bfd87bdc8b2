//! API handlers for guest tokens and public keys (JWKS).

use crate::common::error::{ServiceError, TokenError};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::NoBody;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, json, json_bytes};
use crate::services::AppState;
use crate::tokens::{Caller, Grant};
use axum::extract::State;
use bytes::Bytes;
use http::{HeaderValue, StatusCode};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::auth::{GuestToken, KeySet};
use vestibule_engine::{Role, UserId};

pub(super) async fn guest(State(app): State<Arc<AppState>>, key: IdempotencyKey, _: NoBody) -> ApiResult<GuestToken> {
    if !app.ctx.config.guests {
        return Err(ServiceError::from(TokenError::Guest).into());
    }
    // Anyone with the idempotency key can obtain this guest's token, so only an unguessable key is used.
    let is_secret = key.required().is_ok_and(|key| key.bytes().filter(u8::is_ascii_hexdigit).count() >= 32);
    let user = if is_secret { key.step("guest").request_id(&*app.ctx.ids, UserId(0)).0 } else { app.ctx.ids.draw() };
    let (access_token, expires_in) = app.ctx.tokens.issue_access(UserId(user), Role::Guest, None).await?;
    json(StatusCode::CREATED, &GuestToken { access_token: access_token.into(), expires_in })
}

pub(super) async fn renew(State(app): State<Arc<AppState>>, caller: Caller, _: NoBody) -> ApiResult<GuestToken> {
    // Pages renew cookies. Scripts must not be able to exchange a cookie for a token.
    if !matches!(caller.grant, Grant::Access { role: Role::Guest, .. }) || caller.by_cookie {
        return Err(Problem::new(Code::WrongRole, "this needs the access token of a guest"));
    }
    let (access_token, expires_in) = app.ctx.tokens.issue_access(caller.user, Role::Guest, None).await?;
    json(StatusCode::OK, &GuestToken { access_token: access_token.into(), expires_in })
}

pub(super) async fn jwks(State(app): State<Arc<AppState>>) -> ApiResult<KeySet> {
    let ring = app.ctx.tokens.ring().await?;
    let body = Bytes::from(ring.jwks(app.ctx.clock.now()));
    Ok(Reply::encoded(json_bytes(StatusCode::OK, body, HeaderValue::from_static("public, max-age=60"))))
}

/// The keys that check the codes of passes. They are separate from the token keys,
/// so that a signature of one kind is never accepted for the other.
pub(super) async fn pass_keys(State(app): State<Arc<AppState>>) -> ApiResult<KeySet> {
    let body = Bytes::from(app.checkout.pass_keys().await?.jwks().to_string());
    Ok(Reply::encoded(json_bytes(StatusCode::OK, body, HeaderValue::from_static("public, max-age=60"))))
}
