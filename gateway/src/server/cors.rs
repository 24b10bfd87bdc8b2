//! Lets the scripts of a fixed list of other sites use the JSON calls. Credentials are never allowed, so browsers show such a
//! script no answer to a request with cookies.

use crate::common::site::Site;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderValue, Method, Request, StatusCode, header};

const PATHS: [&str; 2] = ["/api/", "/.well-known/"];
const METHODS: &str = "GET, POST, PUT, PATCH, DELETE";
const ALLOWED: &str = "Accept, Accept-Language, Authorization, Content-Type, Idempotency-Key, If-Match, If-None-Match, Last-Event-ID, X-Request-Id";
const EXPOSED: &str = "Age, Content-Disposition, Date, ETag, Idempotency-Replayed, Location, RateLimit, RateLimit-Policy, \
     Retry-After, WWW-Authenticate, X-Request-Id";
/// For how many seconds a browser may keep the answer to a preflight. Chromium takes no more.
const PREFLIGHT_SECS: &str = "7200";

/// The origins, as browsers write them.
pub(super) struct Cors(Vec<HeaderValue>);

/// What the answer to one request says to browsers.
pub(super) struct CorsDecision<'a> {
    /// The origin of the request, if it is on the list.
    origin: Option<&'a HeaderValue>,
    is_preflight: bool,
}

impl Cors {
    pub(super) fn new<S: AsRef<str>>(origins: &[S]) -> Result<Self, String> {
        let read = |url: &str| {
            let site = Site::new(url.trim()).ok().filter(|site| !site.origin.contains('*'));
            let origin = site.and_then(|site| HeaderValue::try_from(site.origin).ok());
            origin.ok_or_else(|| {
                format!("an origin is http:// or https:// with one host, and a port if need be: {url:?}")
            })
        };
        origins.iter().map(|url| read(url.as_ref())).collect::<Result<_, _>>().map(Self)
    }

    /// `None` for a path that is not shared.
    pub(super) fn evaluate<B>(&self, request: &Request<B>) -> Option<CorsDecision<'_>> {
        let (path, headers) = (request.uri().path(), request.headers());
        PATHS.iter().any(|shared| path.starts_with(shared)).then(|| CorsDecision {
            origin: headers.get(header::ORIGIN).and_then(|origin| self.0.iter().find(|known| *known == origin)),
            is_preflight: request.method() == Method::OPTIONS
                && headers.contains_key(header::ACCESS_CONTROL_REQUEST_METHOD),
        })
    }
}

impl CorsDecision<'_> {
    /// The answer to a preflight from an origin on the list. It needs no slot: the script must be able to read a refusal.
    pub(super) fn preflight(&self) -> Option<Response> {
        let headers = [
            (header::ACCESS_CONTROL_ALLOW_METHODS, METHODS),
            (header::ACCESS_CONTROL_ALLOW_HEADERS, ALLOWED),
            (header::ACCESS_CONTROL_MAX_AGE, PREFLIGHT_SECS),
        ];
        (self.is_preflight && self.origin.is_some()).then(|| (StatusCode::NO_CONTENT, headers).into_response())
    }

    pub(super) fn add_headers(&self, headers: &mut HeaderMap) {
        // Also without an origin: a cache must not give this answer to a script. In one line, since some read only the first.
        let vary = headers.get_all(header::VARY).iter().map(HeaderValue::as_bytes).chain([&b"Origin"[..]]);
        if let Ok(vary) = HeaderValue::try_from(vary.collect::<Vec<_>>().join(&b", "[..])) {
            headers.insert(header::VARY, vary);
        }
        if let Some(origin) = self.origin {
            headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, origin.clone());
            headers.insert(header::ACCESS_CONTROL_EXPOSE_HEADERS, HeaderValue::from_static(EXPOSED));
        }
    }
}
