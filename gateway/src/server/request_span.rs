//! The span of an HTTP request. It names the route's template and never the URL, which may contain tokens.

use axum::extract::Request;
use http::{Method, StatusCode};
use vestibule_engine::OrderId;
use vestibule_trace::Span;

/// Other methods are text that the client has chosen.
const KNOWN_METHODS: [&str; 7] = ["GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS"];

pub(super) fn start(request: &Request, route: &str) -> Span {
    if !vestibule_trace::is_enabled() || route.starts_with("/health/") || route == "/metrics" {
        return Span::default();
    }
    let method = KNOWN_METHODS.into_iter().find(|known| request.method() == known).unwrap_or("_OTHER");
    let traceparent = request.headers().get("traceparent").and_then(|value| value.to_str().ok());
    let order = changed_order(request.method(), route, request.uri().path()).map(|order| order.to_string());
    let mut span = Span::request(format_args!("{method} {route}"), traceparent, order.as_deref());
    if let Some(state) = traceparent.and(request.headers().get("tracestate")).and_then(|value| value.to_str().ok()) {
        span.set_trace_state(state);
    }
    span.set_text("http.request.method", method);
    span.set_text("http.route", route);
    span
}

pub(super) fn finish(mut span: Span, status: StatusCode) {
    span.set_number("http.response.status_code", status.as_u16().into());
    if status.is_server_error() {
        span.fail("server_error");
    }
}

/// The order that a request changes. Reads stay out of an order's trace, because pages poll.
fn changed_order(method: &Method, route: &str, path: &str) -> Option<OrderId> {
    let (_, id) = route.split('/').zip(path.split('/')).find(|(name, _)| *name == "{order}")?;
    id.parse().ok().filter(|_| !method.is_safe())
}
