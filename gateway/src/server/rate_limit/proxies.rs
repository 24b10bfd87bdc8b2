//! Determines the client IP address behind trusted proxies.
//!
//! Clients can forge `X-Forwarded-For`, but each proxy appends the address of its own peer. Entries are therefore read
//! from the right, for as long as a trusted proxy wrote them.

use crate::http::forwarded::is_private;
use http::{HeaderMap, HeaderName, header};
use ipnet::IpNet;
use std::net::{IpAddr, SocketAddr};

const X_FORWARDED_FOR: HeaderName = HeaderName::from_static("x-forwarded-for");

#[derive(Debug, Clone, Default)]
pub(crate) struct TrustedProxies(Vec<IpNet>);

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("invalid proxy, expected an IP address or network such as 10.0.0.7 or 10.0.0.0/8: {0:?}")]
pub(crate) struct InvalidProxy(String);

impl TrustedProxies {
    pub(crate) fn new<S: AsRef<str>>(named: &[S]) -> Result<Self, InvalidProxy> {
        let network = |text: &str| text.parse().ok().or_else(|| text.parse::<IpAddr>().ok().map(IpNet::from));
        let named = named.iter().map(|text| text.as_ref().trim());
        named.map(|text| network(text).ok_or_else(|| InvalidProxy(text.to_owned()))).collect::<Result<_, _>>().map(Self)
    }

    pub(in crate::server) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(in crate::server) fn contains(&self, address: IpAddr) -> bool {
        self.0.iter().any(|network| network.contains(&address))
    }

    /// The rightmost address that is not a trusted proxy. `None` if there is none, or a proxy reported it as unknown.
    pub(in crate::server) fn client_ip(&self, peer: IpAddr, headers: &HeaderMap) -> Option<IpAddr> {
        // Most requests of a gateway without proxies end here, before any header is looked up.
        if !self.contains(peer.to_canonical()) {
            return Some(peer.to_canonical());
        }
        hops(peer, headers).find(|&address| !self.contains(address))
    }
}

/// The sender's address if no proxies are named: every loopback or private address counts as a proxy. The result may be
/// a CDN's address, and is a private one if no public one is known.
pub(super) fn nearest_public_address(peer: IpAddr, headers: &HeaderMap) -> IpAddr {
    let public = hops(peer, headers).find(|&address| !is_private(address));
    public.or_else(|| hops(peer, headers).last()).unwrap_or(peer)
}

/// The peer and then the forwarded addresses from the right, up to the first entry that is no address.
fn hops(peer: IpAddr, headers: &HeaderMap) -> impl Iterator<Item = IpAddr> {
    // Prefer `X-Forwarded-For`, which nearly all proxies set. A proxy that sets one of the two headers passes the
    // other through unchecked.
    let has_parameters = !headers.contains_key(X_FORWARDED_FOR);
    let name = if has_parameters { header::FORWARDED } else { X_FORWARDED_FOR };
    // Split as bytes, since the client-supplied part may not be valid UTF-8.
    let lines = headers.get_all(name).into_iter().rev();
    let entries = lines.flat_map(|line| line.as_bytes().rsplit(|byte| *byte == b','));
    let forwarded = entries.map_while(move |entry| parse_entry(std::str::from_utf8(entry).ok()?, has_parameters));
    std::iter::once(peer.to_canonical()).chain(forwarded)
}

/// Whether the request has a forwarding header.
pub(super) fn is_forwarded(headers: &HeaderMap) -> bool {
    headers.contains_key(X_FORWARDED_FOR) || headers.contains_key(header::FORWARDED)
}

/// The address in an entry: `203.0.113.9`, with a port, or as a parameter `for` (RFC 7239).
fn parse_entry(entry: &str, has_parameters: bool) -> Option<IpAddr> {
    let mut text = entry.trim();
    if has_parameters {
        let parameters = entry.split(';').filter_map(|parameter| parameter.trim().split_once('='));
        text = parameters.filter(|(name, _)| name.eq_ignore_ascii_case("for")).map(|(_, value)| value).next()?;
    }
    let text = text.trim_matches('"');
    let bare = text.strip_prefix('[').and_then(|text| text.strip_suffix(']')).unwrap_or(text);
    let address = bare.parse().ok().or_else(|| text.parse::<SocketAddr>().ok().map(|socket| socket.ip()));
    address.map(|address: IpAddr| address.to_canonical())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sender(named: &[&str], peer: &str, lines: &[(&'static str, &str)]) -> Option<String> {
        let mut headers = HeaderMap::new();
        for (name, line) in lines {
            headers.append(*name, http::HeaderValue::from_bytes(line.as_bytes()).unwrap());
        }
        let proxies = TrustedProxies::new(named).unwrap();
        proxies.client_ip(peer.parse().unwrap(), &headers).map(|address| address.to_string())
    }

    #[test]
    fn only_entries_from_trusted_proxies_are_used() {
        let named = ["10.0.0.0/8", "2001:db8::7"];
        let of = |peer, lines: &[(&'static str, &str)]| sender(&named, peer, lines);
        let ours = Some("203.0.113.9".to_owned());
        let theirs = Some("198.51.100.4".to_owned());
        let xff = "x-forwarded-for";
        assert_eq!(of("198.51.100.4", &[(xff, "203.0.113.9")]), theirs, "the header of an untrusted peer is ignored");
        assert_eq!(of("10.0.0.1", &[(xff, "203.0.113.9")]), ours);
        assert_eq!(of("::ffff:10.0.0.1", &[(xff, "::ffff:203.0.113.9")]), ours);
        assert_eq!(of("10.0.0.1", &[(xff, "1.2.3.4, 203.0.113.9 , 10.9.9.9,2001:db8::7")]), ours);
        assert_eq!(of("10.0.0.1", &[(xff, "1.2.3.4, 10.0.0.2"), (xff, "203.0.113.9")]), ours);
        assert_eq!(of("10.0.0.1", &[(xff, "\u{e9}\", 203.0.113.9:4711")]), ours);
        assert_eq!(of("10.0.0.1", &[("forwarded", "for=1.2.3.4"), (xff, "203.0.113.9")]), ours);
        let proxied = r#"for="x, proto=http;For="203.0.113.9:80";by=10.0.0.1, for="[2001:db8::7]""#;
        assert_eq!(of("10.0.0.1", &[("forwarded", proxied)]), ours);
        assert_eq!(of("10.0.0.1", &[(xff, "[2001:db8:1::9]:443")]), Some("2001:db8:1::9".to_owned()));
        // There is no client address to limit.
        for lines in [&[][..], &[(xff, "unknown")], &[(xff, "10.0.0.2, 10.0.0.3")], &[("forwarded", "for=_hidden")]] {
            assert_eq!(of("10.0.0.1", lines), None, "{lines:?}");
        }
        assert_eq!(sender(&[], "10.0.0.1", &[(xff, "203.0.113.9")]), Some("10.0.0.1".to_owned()));
    }

    #[test]
    fn without_named_proxies_only_private_peers_can_forward() {
        for (peer, forwarded, expected) in [
            ("198.51.100.4", "203.0.113.9", "198.51.100.4"),
            ("127.0.0.1", "1.2.3.4, 203.0.113.9", "203.0.113.9"),
            ("::ffff:172.17.0.1", "1.2.3.4, 203.0.113.9, 100.64.0.9, fd00::1", "203.0.113.9"),
            ("10.0.0.1", "192.168.1.7", "192.168.1.7"),
            ("10.0.0.1", "1.2.3.4, unknown", "10.0.0.1"),
        ] {
            let headers = HeaderMap::from_iter([(X_FORWARDED_FOR, http::HeaderValue::from_static(forwarded))]);
            assert_eq!(nearest_public_address(peer.parse().unwrap(), &headers).to_string(), expected, "{forwarded}");
        }
    }

    #[test]
    fn a_proxy_is_named_by_its_address_or_network() {
        for bad in ["", "proxy", "10.0.0.0/33", "10.0.0", "10.0.0.1:80", "10.0.0.0/8 10.0.0.1"] {
            let error = TrustedProxies::new(&[bad]).unwrap_err().to_string();
            assert!(error.contains("10.0.0.0/8") && error.ends_with(&format!("{bad:?}")), "{error}");
        }
        assert!(TrustedProxies::new(&["fd00::/8", " 10.0.0.1", "::1"]).is_ok());
    }
}
