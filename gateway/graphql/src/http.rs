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
        return execute(&schema, caller, &body).await;
    }
    match WebSocketUpgrade::from_request_parts(&mut head, &()).await {
        Ok(upgrade) => websocket::accept(upgrade, schema, caller, head.extensions).unwrap_or_else(refuse),
        Err(_) => {
            let detail = "send a query with POST, or open a WebSocket with the protocol graphql-transport-ws";
            ([(header::ALLOW, "POST")], refuse(ApiError::new(Code::MethodNotAllowed, detail))).into_response()
        }
    }
}

async fn execute(schema: &ApiSchema, caller: Caller, body: &[u8]) -> Response {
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
    (caller.response_headers(), json(&result)).into_response()
}

/// Answers a request that was not read as GraphQL, with the HTTP status of the error.
fn refuse(error: ApiError) -> Response {
    let status = StatusCode::from_u16(error.code.status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let retry_after = error.retry_after.map(|delay| [(header::RETRY_AFTER, HeaderValue::from(delay.as_secs()))]);
    (status, retry_after, json(&refusal(error))).into_response()
}

fn json(result: &async_graphql::Response) -> Response {
    ([(header::CACHE_CONTROL, "no-store")], axum::Json(result)).into_response()
}
