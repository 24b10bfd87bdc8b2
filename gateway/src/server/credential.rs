//! Extracts a request's credential for rate limiting and load shedding. Authorisation happens later.

use crate::http::session::cookie;
use crate::services::AppState;
use http::{HeaderMap, HeaderValue, header};

/// The prefix of API keys.
pub(super) const API_KEY_PREFIX: &str = "vst_";

pub(super) enum Credential {
    Token(String),
    ApiKey(String),
}

/// Returns the bearer token or, without an `Authorization` header, the cookie called `name`.
pub(super) fn extract_credential(app: &AppState, headers: &HeaderMap, name: &str) -> Option<Credential> {
    let Some(value) = headers.get(header::AUTHORIZATION) else {
        return cookie(headers, name, &app.ctx.site()).map(Credential::Token);
    };
    let token = bearer_token(value)?.to_owned();
    Some(if token.starts_with(API_KEY_PREFIX) { Credential::ApiKey(token) } else { Credential::Token(token) })
}

/// The token or API key in an `Authorization` header.
pub(super) fn bearer_token(value: &HeaderValue) -> Option<&str> {
    let (scheme, token) = value.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
}
