//! Guests, and the public keys.

use crate::services::Desk;
use crate::common::error::{Fault, TokenFault};
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::json;
use crate::http::responses::json_bytes;
use crate::http::extract::NoBody;
use crate::http::problem::Problem;
use crate::tokens::{Caller, Grant};
use axum::extract::State;
use axum::response::Response;
use bytes::Bytes;
use http::{HeaderValue, StatusCode};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::auth::GuestToken;
use vestibule_engine::{Role, UserId};

/// `POST /auth/guest`
pub(super) async fn guest(State(desk): State<Arc<Desk>>, key: IdempotencyKey, _: NoBody) -> Result<Response, Problem> {
    if !desk.config.guests {
        return Err(Fault::from(TokenFault::Guest).into());
    }
    // Whoever knows the key is the guest, so only one that nobody guesses counts.
    let is_secret = key.required().is_ok_and(|key| key.bytes().filter(u8::is_ascii_hexdigit).count() >= 32);
    let user = if is_secret { key.step("guest").request(&*desk.ids, UserId(0)).0 } else { desk.ids.draw() };
    let (access_token, expires_in) = desk.tokens.access(UserId(user), Role::Guest, None).await?;
    json(StatusCode::CREATED, &GuestToken { access_token, expires_in })
}

/// `POST /auth/guest/renew`
pub(super) async fn renew(State(desk): State<Arc<Desk>>, caller: Caller, _: NoBody) -> Result<Response, Problem> {
    // Cookies are renewed by the pages, and no script is to read one.
    if !matches!(caller.grant, Grant::Access { role: Role::Guest, .. }) || caller.by_cookie {
        return Err(Problem::new(Code::WrongRole, "this needs the access token of a guest"));
    }
    let (access_token, expires_in) = desk.tokens.access(caller.user, Role::Guest, None).await?;
    json(StatusCode::OK, &GuestToken { access_token, expires_in })
}

/// `GET /.well-known/jwks.json`
pub(super) async fn jwks(State(desk): State<Arc<Desk>>) -> Result<Response, Problem> {
    let ring = desk.tokens.ring().await?;
    let body = Bytes::from(ring.jwks(desk.clock.now()));
    Ok(json_bytes(StatusCode::OK, body, HeaderValue::from_static("public, max-age=60")))
}

/// `GET /.well-known/pass-keys.json`: the keys that check the codes of passes. They are separate from the token keys,
/// so that a signature of one kind is never accepted for the other.
pub(super) async fn pass_keys(State(desk): State<Arc<Desk>>) -> Result<Response, Problem> {
    let body = Bytes::from(desk.pass_keys().await?.jwks().to_string());
    Ok(json_bytes(StatusCode::OK, body, HeaderValue::from_static("public, max-age=60")))
}
