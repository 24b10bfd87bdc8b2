//! Checks every response of every test: it is `private`, or it is `public` and its route is listed here.

use super::one_command::route_of;
use http::{HeaderMap, Method, header};

/// The routes whose responses can be the same for everybody. `docs/operations/proxy.md` lists them for operators.
const PUBLIC_ROUTES: [&str; 13] = [
    "GET /assets/{hash}/{*path}",
    "GET /sw.js",
    "GET /pictures/{event}/{name}/{size}",
    "GET /.well-known/jwks.json",
    "GET /.well-known/pass-keys.json",
    "GET /api/v1/openapi.json",
    "GET /api/v1/venues/{venue}/seatmap",
    "GET /api/v1/showtimes/{showtime}",
    "GET /api/v1/showtimes/{showtime}/queue",
    "GET /api/v1/showtimes/{showtime}/queue/draw",
    "GET /api/v1/showtimes/{showtime}/seats",
    "GET /api/v1/rooms/{room}/status",
    "GET /api/v1/tours/{tour}",
];

pub fn check(method: &Method, path: &str, headers: &HeaderMap) {
    let policy = headers.get(header::CACHE_CONTROL).map_or("", |value| value.to_str().unwrap());
    let directives: Vec<&str> = policy.split(", ").collect();
    let is_public = directives.contains(&"public");
    assert_ne!(is_public, directives.contains(&"private"), "{method} {path} must be public or private: {policy:?}");
    if !is_public {
        return;
    }
    let method = if method == Method::HEAD { &Method::GET } else { method };
    let route = route_of(method, path).unwrap_or_default();
    assert!(PUBLIC_ROUTES.contains(&route.as_str()), "{method} {path} is public, but {route:?} is not listed");
    assert!(policy.contains("max-age="), "{route} is public without a lifetime: {policy:?}");
    assert!(!headers.contains_key(header::SET_COOKIE), "{route} is public and sets a cookie");
}
