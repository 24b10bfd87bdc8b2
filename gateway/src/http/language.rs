//! Language negotiation: an explicit choice takes precedence over `Accept-Language`.

use super::session;
use crate::common::site::Site;
use crate::services::AppState;
use axum::extract::FromRequestParts;
use http::request::Parts;
use http::{HeaderMap, header};
use std::borrow::Cow;
use std::convert::Infallible;
use std::sync::Arc;
use vestibule_web::Language;

/// How long a choice is remembered: a year.
pub(crate) const COOKIE_TTL_SECS: u64 = 365 * 24 * 60 * 60;

/// The language in the query string: `?lang=de`.
pub(crate) fn from_query(query: &str) -> Option<Language> {
    pairs(query).find(|(name, _)| name == "lang").and_then(|(_, code)| Language::from_code(&code))
}

/// The request's language, from the query string, the cookie or `Accept-Language`, in that order.
pub(crate) fn negotiate(query: &str, headers: &HeaderMap, site: &Site) -> Language {
    from_query(query).unwrap_or_else(|| {
        let accepted = headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok());
        Language::choose(session::cookie(headers, "lang", site).as_deref(), accepted)
    })
}

/// The reader's language, also for responses that are not pages.
pub(crate) struct ReaderLanguage(pub(crate) Language);

impl FromRequestParts<Arc<AppState>> for ReaderLanguage {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Infallible> {
        Ok(Self(negotiate(parts.uri.query().unwrap_or_default(), &parts.headers, &app.ctx.site())))
    }
}

/// The pairs of a query string.
pub(crate) fn pairs(query: &str) -> impl Iterator<Item = (Cow<'_, str>, Cow<'_, str>)> {
    form_urlencoded::parse(query.as_bytes())
}

/// The URL without the preference parameters `lang` and `still`.
pub(crate) fn without_settings(path: &str, query: &str) -> String {
    let mut rest = form_urlencoded::Serializer::new(String::new());
    rest.extend_pairs(pairs(query).filter(|(name, _)| name != "lang" && name != "still"));
    let rest = rest.finish();
    if rest.is_empty() { path.to_owned() } else { format!("{path}?{rest}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn preference_parameters_are_stripped() {
        assert_eq!(without_settings("/tickets", "lang=de&still=1"), "/tickets");
        assert_eq!(without_settings("/", "q=a%26b&lang=de&city=K%C3%B6ln"), "/?q=a%26b&city=K%C3%B6ln");
    }
}
