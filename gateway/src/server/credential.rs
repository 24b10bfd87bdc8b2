//! Extracts a request's credential for rate limiting and load shedding. Authorisation happens later.

use crate::http::session::cookie;
use crate::services::AppState;
use http::{HeaderMap, header};

/// The prefix of API keys. The middleware does not verify keys, because that needs a cluster query.
const API_KEY_PREFIX: &str = "vst_";

pub(super) enum Credential {
    Token(String),
    ApiKey(String),
}

/// Returns the bearer token or, without an `Authorization` header, the cookie called `name`.
pub(super) fn extract_credential(app: &AppState, headers: &HeaderMap, name: &str) -> Option<Credential> {
    let Some(value) = headers.get(header::AUTHORIZATION) else {
        return cookie(headers, name, &app.ctx.site()).map(Credential::Token);
    };
    let (_, token) =
        value.to_str().ok()?.split_once(' ').filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"))?;
    let token = token.trim().to_owned();
    Some(if token.starts_with(API_KEY_PREFIX) { Credential::ApiKey(token) } else { Credential::Token(token) })
}
