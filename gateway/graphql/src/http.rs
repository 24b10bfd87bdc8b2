//! The route `/graphql`: `POST` for queries and mutations, and an upgrade to a WebSocket for subscriptions.

use crate::errors::{malformed, refusal, with_codes};
use crate::schema::{self, ApiSchema};
use crate::{limits, websocket};
use axum::Router;
use axum::body::Bytes;
use axum::extract::ws::WebSocketUpgrade;
use axum::extract::{FromRequestParts, State};
use axum::http::request::Parts;
use axum::http::{HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::any;
use vestibule_api::Code;
use vestibule_dispatch::{ApiError, Caller, Dispatcher};

/// The media type of GraphQL over HTTP. For a client that accepts it, an invalid document has status 400 and no `data`.
const RESPONSE_TYPE: &str = "application/graphql-response+json";

/// The route `/graphql`, for `Gateway::with_protocol`.
pub fn routes(dispatcher: &Dispatcher) -> Router {
    Router::new().route("/graphql", any(handle)).with_state((schema::build(), dispatcher.clone()))
}

/// Renders a problem with which the gateway refuses a GraphQL request, for `Gateway::with_protocol`.
pub fn render_problem(json: &str, retry_after_secs: Option<u32>) -> Response {
    refuse(ApiError::from_problem(json.as_bytes(), retry_after_secs))
}

async fn handle(State((schema, dispatcher)): State<(ApiSchema, Dispatcher)>, mut head: Parts, body: Bytes) -> Response {
    let caller = dispatcher.caller(&head.headers, &head.extensions);
    if head.method == Method::POST {
        let has =
            |name, kind| head.headers.get_all(name).iter().any(|it| it.to_str().is_ok_and(|it| it.contains(kind)));
        let is_strict = has(header::ACCEPT, RESPONSE_TYPE);
        let response = if is_strict && !has(header::CONTENT_TYPE, "application/json") {
            refuse(malformed("expected the Content-Type application/json"))
        } else {
            execute(&schema, caller, &body, is_strict).await
        };
        let kind = is_strict.then_some([(header::CONTENT_TYPE, format!("{RESPONSE_TYPE}; charset=utf-8"))]);
        return (kind, response).into_response();
    }
    match WebSocketUpgrade::from_request_parts(&mut head, &()).await {
        Ok(upgrade) => websocket::accept(upgrade, schema, caller, head.extensions).unwrap_or_else(refuse),
        Err(_) => {
            let detail = "send a query with POST, or open a WebSocket with the protocol graphql-transport-ws";
            ([(header::ALLOW, "POST")], refuse(ApiError::new(Code::MethodNotAllowed, detail))).into_response()
        }
    }
}

async fn execute(schema: &ApiSchema, caller: Caller, body: &[u8], is_strict: bool) -> Response {
    // serde would accept an array as positional fields.
    if body.trim_ascii_start().starts_with(b"[") {
        return refuse(malformed("batches are not supported: send one JSON object with a query"));
    }
    let mut request: async_graphql::Request = match serde_json::from_slice(body) {
        Ok(request) => request,
        Err(error) => return refuse(malformed(format!("expected a JSON object with a query: {error}"))),
    };
    let result = match limits::check(&mut request).err() {
        None => with_codes(schema.execute(request.data(caller.clone())).await),
        Some(error) => refusal(error),
    };
    let is_invalid =
        result.data == async_graphql::Value::Null && result.errors.iter().all(|error| error.path.is_empty());
    if is_strict && is_invalid {
        return (StatusCode::BAD_REQUEST, json(&serde_json::json!({ "errors": result.errors }))).into_response();
    }
    (caller.response_headers(), json(&result)).into_response()
}

/// Answers a request that was not read as GraphQL, with the HTTP status of the error.
fn refuse(error: ApiError) -> Response {
    let status = StatusCode::from_u16(error.code.status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let retry_after = error.retry_after.map(|delay| [(header::RETRY_AFTER, HeaderValue::from(delay.as_secs()))]);
    (status, retry_after, json(&refusal(error))).into_response()
}

fn json(result: &impl serde::Serialize) -> Response {
    ([(header::CACHE_CONTROL, "private, no-store")], axum::Json(result)).into_response()
}
