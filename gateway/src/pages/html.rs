//! What makes a response a page.

use axum::Extension;
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderValue, StatusCode, header};

/// Two years: browsers that once came by https will not use http. Subdomains are left out: the house may have others.
pub(crate) const HSTS: &str = "max-age=63072000";

/// Marks a response that is a page already: whatever its status, it shows itself what is wrong.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Page;

/// A page. It is made for one visitor, so it must not be cached.
pub(super) fn html(status: StatusCode, page: impl Into<Body>, is_https: bool) -> Response {
    let mut headers = HeaderMap::new();
    let mut set = |name, value| headers.insert(name, HeaderValue::from_static(value));
    set(header::CONTENT_TYPE, "text/html; charset=utf-8");
    set(header::CACHE_CONTROL, "no-store");
    set(header::CONTENT_SECURITY_POLICY, vestibule_web::CONTENT_SECURITY_POLICY);
    set(header::X_CONTENT_TYPE_OPTIONS, "nosniff");
    // With a stricter policy, browsers would not send the origin of a form.
    set(header::REFERRER_POLICY, "same-origin");
    if is_https {
        set(header::STRICT_TRANSPORT_SECURITY, HSTS);
    }
    (status, headers, Extension(Page), page.into()).into_response()
}
