//! CORS for the JSON API, with a fixed allowlist of origins. Credentials are never allowed, so a cross-origin script
//! cannot read the response to a request with cookies.

use crate::common::site::Site;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderValue, Method, Request, StatusCode, header};

const PATHS: [&str; 2] = ["/api/", "/.well-known/"];
const METHODS: &str = "GET, POST, PUT, PATCH, DELETE";
const ALLOWED: &str = "Accept, Accept-Language, Authorization, Content-Type, Idempotency-Key, If-Match, If-None-Match, Last-Event-ID, X-Request-Id, traceparent, tracestate";
const EXPOSED: &str = "Age, Content-Disposition, Date, ETag, Idempotency-Replayed, Location, RateLimit, RateLimit-Policy, \
     Retry-After, Vestibule-Warning, WWW-Authenticate, X-Request-Id";
/// How long a browser may cache a preflight response. This is Chromium's maximum.
const PREFLIGHT_SECS: &str = "7200";

/// The allowed origins, in the format of the `Origin` header.
pub(super) struct Cors(Vec<HeaderValue>);

/// The CORS decision for one request.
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
                format!("invalid origin {url:?}: expected http:// or https://, one host and an optional port")
            })
        };
        origins.iter().map(|url| read(url.as_ref())).collect::<Result<_, _>>().map(Self)
    }

    /// Returns `None` if CORS does not apply to the path.
    pub(super) fn evaluate<B>(&self, request: &Request<B>) -> Option<CorsDecision<'_>> {
        let path = request.uri().path();
        PATHS.iter().any(|shared| path.starts_with(shared)).then(|| self.decide(request))
    }

    /// Like [`Self::evaluate`], for any path.
    pub(super) fn decide<B>(&self, request: &Request<B>) -> CorsDecision<'_> {
        let headers = request.headers();
        CorsDecision {
            origin: headers.get(header::ORIGIN).and_then(|origin| self.0.iter().find(|known| *known == origin)),
            is_preflight: request.method() == Method::OPTIONS
                && headers.contains_key(header::ACCESS_CONTROL_REQUEST_METHOD),
        }
    }
}

impl CorsDecision<'_> {
    /// Responds to a preflight from an allowed origin. Preflights bypass load shedding, so that scripts can read the
    /// error for the actual request.
    pub(super) fn preflight(&self) -> Option<Response> {
        let headers = [
            (header::ACCESS_CONTROL_ALLOW_METHODS, METHODS),
            (header::ACCESS_CONTROL_ALLOW_HEADERS, ALLOWED),
            (header::ACCESS_CONTROL_MAX_AGE, PREFLIGHT_SECS),
        ];
        (self.is_preflight && self.origin.is_some()).then(|| (StatusCode::NO_CONTENT, headers).into_response())
    }

    pub(super) fn add_headers(&self, headers: &mut HeaderMap) {
        // Set `Vary` even without an origin, or a cache could serve this response to a cross-origin script. Use one
        // header line, since some caches read only the first.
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
