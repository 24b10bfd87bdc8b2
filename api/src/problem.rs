//! Problems (RFC 9457): the body of every error response.

use crate::code::Code;
use serde::Serialize;
use serde_json::{Map, Value};
use utoipa::ToSchema;

/// What went wrong (RFC 9457). Some codes add members, such as `seats` or `field`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ProblemBody {
    /// The code as a URN.
    r#type: String,
    /// The code in words.
    title: String,
    status: u16,
    /// What went wrong, for people.
    detail: String,
    /// Stable, for programs.
    code: String,
    /// The same as in `X-Request-Id`, and in the log.
    request_id: String,
}

impl ProblemBody {
    /// The problem of the request with this id.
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

    /// As JSON, with the members that its code adds. They cannot replace those that all problems have.
    pub fn with_members(&self, members: &Map<String, Value>) -> String {
        let mut body = members.clone();
        if let Ok(Value::Object(own)) = serde_json::to_value(self) {
            body.extend(own);
        }
        Value::Object(body).to_string()
    }
}

/// A code in words: `seats_unavailable` is "Seats unavailable".
fn title(code: &str) -> String {
    let mut title = code.replace('_', " ");
    if let Some(first) = title.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    title
}
