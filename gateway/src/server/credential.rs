//! The token that a request shows, as far as the edge cares. What it opens is decided behind the edge.

use crate::services::Desk;
use crate::http::session::cookie;
use http::{HeaderMap, header};

/// How API keys begin. The edge does not check them: that would be a question to the cluster.
const API_KEY: &str = "vst_";

pub(super) enum Shown {
    Token(String),
    ApiKey(String),
}

/// The bearer token, or without one the cookie of this name.
pub(super) fn shown(desk: &Desk, headers: &HeaderMap, name: &str) -> Option<Shown> {
    let Some(value) = headers.get(header::AUTHORIZATION) else {
        return cookie(headers, name, &desk.site()).map(Shown::Token);
    };
    let (_, token) =
        value.to_str().ok()?.split_once(' ').filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"))?;
    let token = token.trim().to_owned();
    Some(if token.starts_with(API_KEY) { Shown::ApiKey(token) } else { Shown::Token(token) })
}
