//! HTML responses and their security headers (CSP, HSTS).

use crate::http::cache_control;
use axum::body::Body;
use axum::response::Response;
use http::{HeaderMap, HeaderValue, StatusCode, header};

/// HSTS for two years. Subdomains are excluded because the organisation may run other sites on them.
pub(crate) const HSTS: &str = "max-age=63072000";

/// Marks a response as an already rendered page. It displays its own errors, whatever its status.
#[derive(Debug, Clone, Copy)]
pub(crate) struct RenderedPage;

/// Builds an HTML response. Pages are specific to one visitor, so caching is disabled.
pub(crate) fn html(status: StatusCode, page: impl Into<Body>, is_https: bool) -> Response {
    // The rest is for cookies, the request id and rate limits.
    let mut headers = HeaderMap::with_capacity(12);
    let mut set = |name, value| headers.insert(name, HeaderValue::from_static(value));
    set(header::CONTENT_TYPE, "text/html; charset=utf-8");
    set(header::CACHE_CONTROL, cache_control::PRIVATE);
    set(header::CONTENT_SECURITY_POLICY, vestibule_web::CONTENT_SECURITY_POLICY);
    set(header::X_CONTENT_TYPE_OPTIONS, "nosniff");
    // With a stricter policy, browsers would not send a form's origin, which the CSRF check needs.
    set(header::REFERRER_POLICY, "same-origin");
    if is_https {
        set(header::STRICT_TRANSPORT_SECURITY, HSTS);
    }
    let mut response = Response::new(page.into());
    *response.status_mut() = status;
    *response.headers_mut() = headers;
    response.extensions_mut().insert(RenderedPage);
    response
}
