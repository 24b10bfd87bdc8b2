//! The headers that keep a browser from misusing an answer. Pages bring their own.

use crate::services::AppState;
use crate::pages::HSTS;
use http::{HeaderMap, HeaderValue, header};

const NOSNIFF: HeaderValue = HeaderValue::from_static("nosniff");
/// The policy of JSON calls.
const API_CSP: HeaderValue = HeaderValue::from_static("default-src 'none'; base-uri 'none'; frame-ancestors 'none'");
/// That of files and redirects. It has no `default-src`: the policy of a worker's script says what the worker may fetch.
const FILE_CSP: HeaderValue = HeaderValue::from_static("object-src 'none'; base-uri 'none'; frame-ancestors 'none'");
const SAME_ORIGIN: HeaderValue = HeaderValue::from_static("same-origin");
const HSTS_VALUE: HeaderValue = HeaderValue::from_static(HSTS);

/// The status of a line is asked for most, and gets only this. With it, no browser takes JSON for a document.
pub(super) fn add_nosniff(headers: &mut HeaderMap) {
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, NOSNIFF);
}

/// Adds them to an answer that is no page. A policy that it has stays.
pub(super) fn add_security_headers(app: &AppState, is_api: bool, headers: &mut HeaderMap) {
    if headers.contains_key(header::REFERRER_POLICY) {
        return;
    }
    headers.entry(header::CONTENT_SECURITY_POLICY).or_insert(if is_api { API_CSP } else { FILE_CSP });
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, NOSNIFF);
    headers.insert(header::REFERRER_POLICY, SAME_ORIGIN);
    if app.site().is_https() {
        headers.insert(header::STRICT_TRANSPORT_SECURITY, HSTS_VALUE);
    }
}
