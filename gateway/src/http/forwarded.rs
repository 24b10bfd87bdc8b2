//! Recognises requests that come through a proxy, or from beyond this machine or its private network.

use super::csrf::is_loopback;
use http::uri::Authority;
use http::{HeaderMap, Uri, header};
use std::net::IpAddr;

const PROXY_HEADERS: [&str; 6] =
    ["forwarded", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip", "via"];

/// Whether a request has a proxy's header, or does not name a loopback host.
pub(crate) fn is_forwarded(uri: &Uri, headers: &HeaderMap) -> bool {
    let named = headers.get(header::HOST).and_then(|host| Authority::try_from(host.as_bytes()).ok());
    let is_here = named.as_ref().or(uri.authority()).is_some_and(|named| is_loopback(named.host()));
    !is_here || has_proxy_header(headers)
}

pub(crate) fn has_proxy_header(headers: &HeaderMap) -> bool {
    PROXY_HEADERS.iter().any(|name| headers.contains_key(*name))
}

/// Whether an address is loopback, link-local, or in a private network.
pub(crate) fn is_private(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(address) => {
            // Some Kubernetes networks and VPNs use the shared address space, 100.64.0.0/10.
            let is_shared = matches!(address.octets(), [100, 64..=127, ..]);
            address.is_loopback() || address.is_private() || address.is_link_local() || is_shared
        }
        IpAddr::V6(address) => address.is_loopback() || address.is_unique_local() || address.is_unicast_link_local(),
    }
}
