//! [`ApiError`], a problem response of the JSON API.

use serde_json::{Map, Value};
use std::time::Duration;
use vestibule_api::Code;

/// How long to wait before reconnecting to another gateway, unless the gateway has named a time.
const RECONNECT_DELAY: Duration = Duration::from_secs(1);

/// A problem (RFC 9457), which each protocol renders in its own format.
#[derive(Debug, Clone)]
pub struct ApiError {
    /// The stable error code.
    pub code: Code,
    /// A human-readable explanation.
    pub detail: String,
    /// The problem's other fields: `requestId`, and those that belong to the code, such as `seats`.
    pub fields: Map<String, Value>,
    /// How long to wait, if a retry can help.
    pub retry_after: Option<Duration>,
}

impl ApiError {
    /// An error that a protocol finds itself.
    pub fn new(code: Code, detail: impl Into<String>) -> Self {
        Self { code, detail: detail.into(), fields: Map::new(), retry_after: None }
    }

    /// Reads the body of a problem response.
    pub fn from_problem(json: &[u8], retry_after_secs: Option<u32>) -> Self {
        let mut fields: Map<String, Value> = serde_json::from_slice(json).unwrap_or_default();
        let code = fields.get("code").and_then(Value::as_str).and_then(Code::named).unwrap_or(Code::Internal);
        let detail = fields.get("detail").and_then(Value::as_str).unwrap_or(code.meaning()).to_owned();
        fields.retain(|name, _| !["type", "title", "status", "detail", "code"].contains(&name.as_str()));
        Self { code, detail, fields, retry_after: retry_after_secs.map(|secs| Duration::from_secs(secs.into())) }
    }

    /// Ends a stream because the gateway stops.
    pub fn stopping() -> Self {
        Self::new(Code::Unavailable, "the gateway is stopping: reconnect").retry_in(RECONNECT_DELAY)
    }

    /// Reports a response that a protocol cannot read, which is a bug.
    pub fn unreadable(cause: &dyn std::fmt::Display) -> Self {
        Self::new(Code::Internal, format!("cannot read the API's response: {cause}"))
    }

    pub(crate) fn retry_in(self, delay: Duration) -> Self {
        Self { retry_after: Some(delay), ..self }
    }
}
