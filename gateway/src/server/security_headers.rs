//! Security headers (CSP, HSTS, `nosniff`, referrer policy, the default cache policy). Pages set their own.

use crate::http::cache_control;
use crate::pages::HSTS;
use crate::services::AppState;
use http::{HeaderMap, HeaderValue, header};

const NOSNIFF: HeaderValue = HeaderValue::from_static("nosniff");
/// The content security policy for API responses.
const API_CSP: HeaderValue = HeaderValue::from_static("default-src 'none'; base-uri 'none'; frame-ancestors 'none'");
/// The policy for files and redirects. It omits `default-src`, because the policy on a worker script restricts what the
/// worker may fetch.
const FILE_CSP: HeaderValue = HeaderValue::from_static("object-src 'none'; base-uri 'none'; frame-ancestors 'none'");
const SAME_ORIGIN: HeaderValue = HeaderValue::from_static("same-origin");
const HSTS_VALUE: HeaderValue = HeaderValue::from_static(HSTS);

/// The queue status is the hottest route and gets only `nosniff`, which stops browsers from treating JSON as a
/// document.
pub(super) fn add_nosniff(headers: &mut HeaderMap) {
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, NOSNIFF);
}

/// Adds the security headers to a response other than a page. An existing policy is kept.
pub(super) fn add_security_headers(app: &AppState, is_api: bool, headers: &mut HeaderMap) {
    cache_control::default_to_private(headers);
    if headers.contains_key(header::REFERRER_POLICY) {
        return;
    }
    headers.entry(header::CONTENT_SECURITY_POLICY).or_insert(if is_api { API_CSP } else { FILE_CSP });
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, NOSNIFF);
    headers.insert(header::REFERRER_POLICY, SAME_ORIGIN);
    if app.ctx.site().is_https() {
        headers.insert(header::STRICT_TRANSPORT_SECURITY, HSTS_VALUE);
    }
}
