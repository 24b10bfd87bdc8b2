//! Reads a response: its body, its version or its error.

use crate::{Error, Problem};
use bytes::Bytes;
use http::{HeaderMap, StatusCode, header};
use serde::de::DeserializeOwned;
use std::any::TypeId;
use std::time::Duration;

/// A resource with the version from its `ETag`.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Versioned<T> {
    /// The resource.
    pub value: T,
    /// The version to pass to [`Call::if_match`](crate::Call::if_match). `None` if a proxy has removed the header.
    pub version: Option<u64>,
}

/// A response whose body has arrived.
#[derive(Debug)]
pub(crate) struct RawResponse {
    pub(crate) status: StatusCode,
    pub(crate) headers: HeaderMap,
    pub(crate) body: Bytes,
}

impl RawResponse {
    /// Parses the body. An empty body is `()` or `None`.
    pub(crate) fn json<T: DeserializeOwned + 'static>(&self) -> Result<T, Error> {
        // A newer server may send a body where this version expects none.
        let is_ignored = TypeId::of::<T>() == TypeId::of::<()>();
        let json: &[u8] = if is_ignored || self.body.is_empty() { b"null" } else { &self.body };
        serde_json::from_slice(json)
            .map_err(|error| Error::Malformed { status: self.status.as_u16(), reason: error.to_string() })
    }

    /// The version in the `ETag`.
    pub(crate) fn version(&self) -> Option<u64> {
        let tag = self.headers.get(header::ETAG)?.to_str().ok()?;
        tag.trim_start_matches("W/").trim_matches('"').parse().ok()
    }

    pub(crate) fn into_error(self) -> Error {
        let status = self.status.as_u16();
        // Only the seconds form of `Retry-After` is parsed, because gateways never send the date form.
        let retry_after = self.headers.get(header::RETRY_AFTER).and_then(|value| value.to_str().ok());
        let retry_after = retry_after.and_then(|text| text.parse().ok()).map(Duration::from_secs);
        let mut problem = match serde_json::from_slice::<Problem>(&self.body) {
            Ok(problem) => problem,
            // A reverse proxy may report overload in its own format.
            Err(_) if matches!(status, 429 | 502 | 503 | 504) => Problem {
                kind: String::new(),
                title: String::new(),
                status,
                detail: "not a problem+json".to_owned(),
                code: String::new(),
                request_id: None,
                retry_after: None,
                extra: serde_json::Map::new(),
            },
            Err(error) => return Error::Malformed { status, reason: error.to_string() },
        };
        problem.status = status;
        problem.retry_after = retry_after;
        Error::Refused(Box::new(problem))
    }
}
