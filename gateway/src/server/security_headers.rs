//! The headers that keep a browser from misusing an answer. Pages bring their own.

use crate::services::Desk;
use crate::pages::HSTS;
use http::{HeaderMap, HeaderValue, header};

const NOSNIFF: HeaderValue = HeaderValue::from_static("nosniff");
/// The policy of JSON calls.
const NOTHING: HeaderValue = HeaderValue::from_static("default-src 'none'; base-uri 'none'; frame-ancestors 'none'");
/// That of files and redirects. It has no `default-src`: the policy of a worker's script says what the worker may fetch.
const NO_OBJECTS: HeaderValue = HeaderValue::from_static("object-src 'none'; base-uri 'none'; frame-ancestors 'none'");
const SAME_ORIGIN: HeaderValue = HeaderValue::from_static("same-origin");
const ONLY_HTTPS: HeaderValue = HeaderValue::from_static(HSTS);

/// The status of a line is asked for most, and gets only this. With it, no browser takes JSON for a document.
pub(super) fn protect_status(answer: &mut HeaderMap) {
    answer.insert(header::X_CONTENT_TYPE_OPTIONS, NOSNIFF);
}

/// Adds them to an answer that is no page. A policy that it has stays.
pub(super) fn protect(desk: &Desk, is_call: bool, answer: &mut HeaderMap) {
    if answer.contains_key(header::REFERRER_POLICY) {
        return;
    }
    answer.entry(header::CONTENT_SECURITY_POLICY).or_insert(if is_call { NOTHING } else { NO_OBJECTS });
    answer.insert(header::X_CONTENT_TYPE_OPTIONS, NOSNIFF);
    answer.insert(header::REFERRER_POLICY, SAME_ORIGIN);
    if desk.site().is_https() {
        answer.insert(header::STRICT_TRANSPORT_SECURITY, ONLY_HTTPS);
    }
}
