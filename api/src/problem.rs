//! Problems (RFC 9457): the body of every error response.

use crate::code::Code;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

/// An error response (RFC 9457). Some codes add fields, such as `seats` or `field`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ProblemBody {
    /// The code as a URN.
    pub r#type: String,
    /// A human-readable form of the error code.
    pub title: String,
    #[allow(missing_docs, reason = "it needs no OpenAPI description")]
    pub status: u16,
    /// A human-readable explanation.
    pub detail: String,
    /// A stable, machine-readable error code.
    pub code: String,
    /// Matches the `X-Request-Id` header and the server log.
    pub request_id: String,
}

impl ProblemBody {
    /// Creates the error body for the request with this id.
    pub fn new(code: Code, status: u16, detail: &str, request_id: &str) -> Self {
        Self {
            r#type: format!("urn:vestibule:problem:{code}"),
            title: title(code.as_str()),
            status,
            detail: detail.to_owned(),
            code: code.to_string(),
            request_id: request_id.to_owned(),
        }
    }

    /// Serialises to JSON with code-specific extension fields, which cannot override the standard ones.
    pub fn with_members(&self, members: &Map<String, Value>) -> String {
        let mut body = members.clone();
        if let Ok(Value::Object(own)) = serde_json::to_value(self) {
            body.extend(own);
        }
        Value::Object(body).to_string()
    }
}

/// Converts an error code to a title: `seats_unavailable` becomes "Seats unavailable".
fn title(code: &str) -> String {
    let mut title = code.replace('_', " ");
    if let Some(first) = title.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    title
}
