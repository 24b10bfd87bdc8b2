//! Helpers for JSON responses, downloads and caching headers.

use super::cache_control;
use super::problem::Problem;
use crate::cache::Status;
use crate::common::error::ServiceError;
use crate::common::spreadsheet::ExportFormat;
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use futures::stream::{BoxStream, TryStreamExt};
use http::{HeaderValue, StatusCode, header};
use serde::Serialize;
use std::marker::PhantomData;
use std::ops::{Deref, DerefMut};
use vestibule_api::bodies::free_form::AnyObject;

/// A response whose body, if it is JSON, is a `T`.
pub(crate) struct Reply<T> {
    response: Response,
    body: PhantomData<fn() -> T>,
}

/// What the handler of an endpoint with the response body `T` returns.
pub(crate) type ApiResult<T> = Result<Reply<T>, Problem>;

impl<T> Reply<T> {
    /// Wraps a response that the compiler cannot check: bytes from a cache, another media type, or no body.
    pub(crate) const fn encoded(response: Response) -> Self {
        Self { response, body: PhantomData }
    }
}

impl<T> IntoResponse for Reply<T> {
    fn into_response(self) -> Response {
        self.response
    }
}

impl<T> Deref for Reply<T> {
    type Target = Response;

    fn deref(&self) -> &Response {
        &self.response
    }
}

impl<T> DerefMut for Reply<T> {
    fn deref_mut(&mut self) -> &mut Response {
        &mut self.response
    }
}

/// A JSON response that must not be cached.
pub(crate) fn json<T: Serialize>(status: StatusCode, body: &T) -> ApiResult<T> {
    let bytes = serde_json::to_vec(body).map_err(Problem::internal)?;
    Ok(Reply::encoded(json_bytes(status, Bytes::from(bytes), HeaderValue::from_static(cache_control::PRIVATE))))
}

/// A JSON response that shared caches may keep for a second.
pub(crate) fn public_json<T: Serialize>(body: &T) -> ApiResult<T> {
    let bytes = serde_json::to_vec(body).map_err(Problem::internal)?;
    Ok(Reply::encoded(json_bytes(StatusCode::OK, Bytes::from(bytes), HeaderValue::from_static("public, max-age=1"))))
}

/// The response 204.
pub(crate) fn no_content() -> Reply<()> {
    Reply::encoded(StatusCode::NO_CONTENT.into_response())
}

/// The response 202 without a body.
pub(crate) fn accepted() -> Reply<()> {
    Reply::encoded(StatusCode::ACCEPTED.into_response())
}

/// A JSON object in a format that an external standard defines. Its fields keep their order.
pub(crate) fn any_object(status: StatusCode, body: &impl Serialize) -> ApiResult<AnyObject> {
    Ok(Reply::encoded(json(status, body)?.response))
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
pub(crate) fn with_age<T>(mut response: Reply<T>, status: &Status) -> Reply<T> {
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
pub(crate) fn replayed<T>(mut response: Reply<T>, replayed: bool) -> Reply<T> {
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

/// Serves a CSV file while it is being read. An error breaks the connection, so that no client takes a part for the whole.
pub(crate) fn streamed_csv(file_name: &str, rows: BoxStream<'static, Result<Bytes, ServiceError>>) -> Response {
    let rows = rows.inspect_err(|error| {
        tracing::warn!(event = "export_interrupted", code = %error.code(), "failed to complete a streamed export");
    });
    let headers = [
        (header::CONTENT_TYPE, ExportFormat::Csv.content_type().to_owned()),
        (header::CONTENT_DISPOSITION, format!("attachment; filename=\"{file_name}\"")),
        (header::CACHE_CONTROL, cache_control::PRIVATE.to_owned()),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff".to_owned()),
    ];
    (headers, Body::from_stream(rows)).into_response()
}

/// Adds a `Vestibule-Warning` header.
pub(crate) fn warn(response: &mut Response, text: &str) {
    if let Ok(text) = HeaderValue::from_bytes(text.as_bytes()) {
        response.headers_mut().append("vestibule-warning", text);
    }
}
