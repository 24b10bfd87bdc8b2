//! GraphQL errors, whose `extensions` have the JSON API's error code and the problem's other fields.

use async_graphql::{Error, ErrorExtensionValues, Response, ServerError, Value};
use vestibule_api::Code;
use vestibule_dispatch::ApiError;

/// The maximum cost of a document. A field costs 1 and a list of seat labels 200, unless the schema says otherwise.
pub(crate) const COST_MAX: usize = 2_000;
const ERRORS_MAX: usize = 20;

pub(crate) fn to_error(error: ApiError) -> Error {
    let mut extensions = ErrorExtensionValues::default();
    for (name, value) in error.fields {
        extensions.set(name, Value::from_json(value).unwrap_or_default());
    }
    extensions.set("code", error.code.as_str());
    if let Some(delay) = error.retry_after {
        extensions.set("retryAfterSeconds", delay.as_millis().div_ceil(1_000) as u64);
    }
    Error { extensions: Some(extensions), ..Error::new(error.detail) }
}

/// A response to a request that was not executed.
pub(crate) fn refusal(error: ApiError) -> Response {
    let Error { message, extensions, .. } = to_error(error);
    let mut error = ServerError::new(message, None);
    error.extensions = extensions;
    Response::from_errors(vec![error])
}

pub(crate) fn malformed(detail: impl Into<String>) -> ApiError {
    ApiError::new(Code::MalformedRequest, detail)
}

/// Gives a code to the errors of parsing and validation, and caps their number. The cost limit bounds those of fields.
pub(crate) fn with_codes(mut response: Response) -> Response {
    if response.errors.len() > ERRORS_MAX && response.errors.iter().all(|error| error.path.is_empty()) {
        let omitted = response.errors.split_off(ERRORS_MAX - 1).len();
        response.errors.push(ServerError::new(format!("{omitted} more errors are not shown"), None));
    }
    for error in &mut response.errors {
        if error.message == "Query is too complex." {
            error.message = format!("the query is too complex: it costs more than {COST_MAX}");
        }
        let extensions = error.extensions.get_or_insert_default();
        if extensions.get("code").is_none() {
            extensions.set("code", Code::MalformedRequest.as_str());
        }
    }
    response
}
