//! The token that a request shows, as far as the edge cares. What it opens is decided behind the edge.

use crate::services::AppState;
use crate::http::session::cookie;
use http::{HeaderMap, header};

/// How API keys begin. The edge does not check them: that would be a question to the cluster.
const API_KEY_PREFIX: &str = "vst_";

pub(super) enum Credential {
    Token(String),
    ApiKey(String),
}

/// The bearer token, or without one the cookie of this name.
pub(super) fn extract_credential(app: &AppState, headers: &HeaderMap, name: &str) -> Option<Credential> {
    let Some(value) = headers.get(header::AUTHORIZATION) else {
        return cookie(headers, name, &app.site()).map(Credential::Token);
    };
    let (_, token) =
        value.to_str().ok()?.split_once(' ').filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"))?;
    let token = token.trim().to_owned();
    Some(if token.starts_with(API_KEY_PREFIX) { Credential::ApiKey(token) } else { Credential::Token(token) })
}
