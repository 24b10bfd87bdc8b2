//! Maps the JSON API's problems to gRPC statuses with standard details (`google.rpc`).

use axum::response::Response;
use serde_json::Value;
use tonic::Status;
use tonic_types::{ErrorDetails, StatusExt};
use vestibule_api::Code;
use vestibule_dispatch::ApiError;

/// The `domain` of every `ErrorInfo`.
const DOMAIN: &str = "vestibule";
/// The maximum length of a message or a metadata value, in bytes. Clients refuse headers of more than 8 KiB.
const TEXT_LEN_MAX: usize = 768;

/// Renders a problem with which the gateway refuses a gRPC request, for `Gateway::with_protocol`.
pub fn render_problem(json: &str, retry_after_secs: Option<u32>) -> Response {
    to_status(ApiError::from_problem(json.as_bytes(), retry_after_secs)).into_http()
}

pub(crate) fn to_status(error: ApiError) -> Status {
    let ApiError { code, mut detail, mut fields, retry_after, .. } = error;
    let mut details = ErrorDetails::new();
    if let Some(Value::String(id)) = fields.remove("requestId") {
        details.set_request_info(id, "");
    }
    if retry_after.is_some() {
        details.set_retry_info(retry_after);
    }
    let as_text = |value: Value| if let Value::String(text) = value { text } else { value.to_string() };
    let metadata = fields.into_iter().map(|(name, value)| (name, as_text(value)));
    let metadata = metadata.filter(|(_, text)| text.len() <= TEXT_LEN_MAX);
    details.set_error_info(code.as_str(), DOMAIN, metadata.collect::<std::collections::HashMap<_, _>>());
    while detail.len() > TEXT_LEN_MAX {
        detail.pop();
    }
    Status::with_error_details(status_code(code), detail, details)
}

fn status_code(code: Code) -> tonic::Code {
    match (code, code.status()) {
        (Code::AlreadyExists, _) => tonic::Code::AlreadyExists,
        (Code::SeatsUnavailable | Code::PaymentInProgress, _) | (_, 412) => tonic::Code::Aborted,
        // Clients retry UNAVAILABLE by themselves, but this change may have taken effect.
        (Code::OutcomeUnknown, _) | (_, 408) => tonic::Code::DeadlineExceeded,
        (Code::AtCapacity, _) | (_, 413 | 429 | 431) => tonic::Code::ResourceExhausted,
        (_, 401) => tonic::Code::Unauthenticated,
        (_, 403) => tonic::Code::PermissionDenied,
        (_, 404) => tonic::Code::NotFound,
        (_, 409 | 410) => tonic::Code::FailedPrecondition,
        (_, 400..=499) => tonic::Code::InvalidArgument,
        (_, 503) => tonic::Code::Unavailable,
        _ => tonic::Code::Internal,
    }
}
