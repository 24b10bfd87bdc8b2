//! Helpers for JSON responses, downloads and caching headers.

use super::cache_control;
use super::problem::Problem;
use crate::cache::Status;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use http::{HeaderValue, StatusCode, header};
use serde::Serialize;

/// A JSON response that must not be cached.
pub(crate) fn json(status: StatusCode, body: &impl Serialize) -> Result<Response, Problem> {
    let bytes = serde_json::to_vec(body).map_err(Problem::internal)?;
    Ok(json_bytes(status, Bytes::from(bytes), HeaderValue::from_static(cache_control::PRIVATE)))
}

/// A response from already serialised JSON.
pub(crate) fn json_bytes(status: StatusCode, body: Bytes, cache_control: HeaderValue) -> Response {
    let headers =
        [(header::CONTENT_TYPE, HeaderValue::from_static("application/json")), (header::CACHE_CONTROL, cache_control)];
    (status, headers, body).into_response()
}

/// Limits how long a cache that ignores `Age` keeps a stale status, and so how late its users see an outage end.
const STALE_LIFETIME_MAX_SECS: u64 = 20;

/// Adds an `Age` header if the status is stale because its group is not responding.
///
/// A cache subtracts the age from the lifetime, so that grows too. Otherwise every poll would reach a gateway.
pub(crate) fn with_age(mut response: Response, status: &Status) -> Response {
    let Some(age) = status.stale_age().map(|age| age.as_secs()) else { return response };
    let lifetime = (age + 1).min(STALE_LIFETIME_MAX_SECS);
    let policy = format!("public, max-age={lifetime}, stale-while-revalidate={}", age + 2 - lifetime);
    let headers = response.headers_mut();
    headers.insert(header::AGE, HeaderValue::from(age));
    if let Ok(policy) = HeaderValue::try_from(policy) {
        headers.insert(header::CACHE_CONTROL, policy);
    }
    // nginx ignores `Age`.
    headers.insert("x-accel-expires", HeaderValue::from_static("1"));
    response
}

/// Sets `Idempotency-Replayed` if the response is a replay.
pub(crate) fn replayed(mut response: Response, replayed: bool) -> Response {
    if replayed {
        response.headers_mut().insert("idempotency-replayed", HeaderValue::from_static("true"));
    }
    response
}

/// Serves a buyer's file as an attachment.
pub(crate) fn download(file: vestibule_notifications::File) -> Result<Response, Problem> {
    let charset = if file.media_type.starts_with("text/") { "; charset=utf-8" } else { "" };
    let value = |text: String| HeaderValue::try_from(text.into_bytes()).map_err(Problem::internal);
    let headers = [
        (header::CONTENT_TYPE, value(format!("{}{charset}", file.media_type))?),
        (header::CONTENT_DISPOSITION, value(format!("attachment; filename=\"{}\"", file.name))?),
        (header::CACHE_CONTROL, HeaderValue::from_static(cache_control::PRIVATE)),
        (header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff")),
    ];
    Ok((headers, file.bytes).into_response())
}

/// Adds a `Vestibule-Warning` header.
pub(crate) fn warn(response: &mut Response, text: &str) {
    if let Ok(text) = HeaderValue::from_bytes(text.as_bytes()) {
        response.headers_mut().append("vestibule-warning", text);
    }
}
