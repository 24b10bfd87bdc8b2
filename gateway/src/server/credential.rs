//! Extracts a request's credential for rate limiting and load shedding. Authorisation happens later.

use crate::http::session::cookie;
use crate::services::AppState;
use http::{HeaderMap, HeaderValue, header};
use std::borrow::Cow;

/// The prefix of API keys.
pub(super) const API_KEY_PREFIX: &str = "vst_";

pub(super) enum Credential<'a> {
    Token(Cow<'a, str>),
    ApiKey(&'a str),
}

/// Returns the bearer token or, without an `Authorization` header, the cookie called `name`.
pub(super) fn extract_credential<'a>(app: &AppState, headers: &'a HeaderMap, name: &str) -> Option<Credential<'a>> {
    let Some(value) = headers.get(header::AUTHORIZATION) else {
        return cookie(headers, name, &app.ctx.site()).map(|token| Credential::Token(token.into()));
    };
    let token = bearer_token(value)?;
    Some(if token.starts_with(API_KEY_PREFIX) { Credential::ApiKey(token) } else { Credential::Token(token.into()) })
}

/// The token or API key in an `Authorization` header.
pub(super) fn bearer_token(value: &HeaderValue) -> Option<&str> {
    let (scheme, token) = value.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
}
