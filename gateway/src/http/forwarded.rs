//! Recognises requests that reach a loopback port from beyond this machine.

use super::csrf::is_loopback;
use http::uri::Authority;
use http::{HeaderMap, Uri, header};

const PROXY_HEADERS: [&str; 6] =
    ["forwarded", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip", "via"];

/// Whether a request has a proxy's header, or does not name a loopback host.
pub(crate) fn is_forwarded(uri: &Uri, headers: &HeaderMap) -> bool {
    let named = headers.get(header::HOST).and_then(|host| Authority::try_from(host.as_bytes()).ok());
    let is_here = named.as_ref().or(uri.authority()).is_some_and(|named| is_loopback(named.host()));
    !is_here || PROXY_HEADERS.iter().any(|name| headers.contains_key(*name))
}
