//! The HTTPS proxy, and the hosts that are reached without it.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use http::{HeaderValue, Uri};
use ipnet::IpNet;
use percent_encoding::percent_decode_str;
use std::net::IpAddr;

/// Another machine cannot reach these hosts for us.
const LOOPBACK: &str = "localhost,127.0.0.0/8,::1";

/// A forward proxy that opens tunnels with `CONNECT`.
pub(crate) struct Proxy {
    /// The proxy's URL, without credentials.
    pub(crate) uri: Uri,
    /// The value of `Proxy-Authorization`.
    pub(crate) authorization: Option<HeaderValue>,
    /// The entries of `NO_PROXY` in lower case, and loopback.
    pub(crate) exceptions: Vec<String>,
}

impl Proxy {
    /// Parses `[http://][user:password@]host[:port]` and a list of exceptions.
    pub(crate) fn parse(url: &str, no_proxy: &str) -> Option<Self> {
        let rest = url.strip_prefix("http://").unwrap_or(url).trim_end_matches('/');
        if rest.contains('/') {
            return None;
        }
        let (credentials, server) = rest.rsplit_once('@').map_or((None, rest), |(left, right)| (Some(left), right));
        let uri: Uri = format!("http://{server}").parse().ok()?;
        let host = uri.host().filter(|host| !host.is_empty())?;
        if server != host && uri.port_u16().is_none() {
            return None;
        }
        let authorization = credentials.and_then(|credentials| {
            let pair = if credentials.contains(':') { credentials.to_owned() } else { format!("{credentials}:") };
            let pair: Vec<u8> = percent_decode_str(&pair).collect();
            HeaderValue::try_from(format!("Basic {}", BASE64_STANDARD.encode(pair))).ok()
        });
        let entries = LOOPBACK.split(',').chain(no_proxy.split([',', ' '])).filter(|entry| !entry.is_empty());
        Some(Self { uri, authorization, exceptions: entries.map(str::to_ascii_lowercase).collect() })
    }

    /// Whether a connection to `target` goes through the proxy.
    pub(crate) fn applies_to(&self, target: &Uri) -> bool {
        let host = without_brackets(target.host().unwrap_or_default()).trim_end_matches('.').to_ascii_lowercase();
        let port = format!(":{}", target.port_u16().unwrap_or(443));
        let is_exception =
            |entry: &String| matches(entry, &host) || entry.strip_suffix(&port).is_some_and(|it| matches(it, &host));
        target.scheme_str() == Some("https") && !self.exceptions.iter().any(is_exception)
    }
}

/// An entry is `*`, an IP address, a network, or a domain, which includes its subdomains.
fn matches(entry: &str, host: &str) -> bool {
    if entry == "*" {
        return true;
    }
    if let Ok(ip) = host.parse::<IpAddr>() {
        return without_brackets(entry).parse::<IpAddr>() == Ok(ip)
            || entry.parse::<IpNet>().is_ok_and(|network| network.contains(&ip));
    }
    let domain = entry.trim_start_matches('*').trim_matches('.');
    host.strip_suffix(domain).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
}

/// Removes the brackets that an IPv6 address has in a URL.
pub(crate) fn without_brackets(host: &str) -> &str {
    host.trim_start_matches('[').trim_end_matches(']')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exceptions_loopback_and_plain_http_bypass_the_proxy() {
        let exceptions = ".Corp.example, *.lan,id.example:8443,10.0.0.0/8,[fd00::1]";
        let proxy = Proxy::parse("proxy.example:3128", exceptions).unwrap();
        for (url, is_proxied) in [
            ("https://shop.example/", true),
            ("http://shop.example/", false),
            ("https://corp.example/", false),
            ("https://ID.corp.example/", false),
            ("https://notcorp.example/", true),
            ("https://s3.lan/", false),
            ("https://id.example:8443/", false),
            ("https://id.example/", true),
            ("https://10.1.2.3/", false),
            ("https://192.0.2.1/", true),
            ("https://[fd00::1]/", false),
            ("https://localhost:8443/", false),
            ("https://127.0.0.2/", false),
            ("https://[::1]/", false),
        ] {
            assert_eq!(proxy.applies_to(&url.parse().unwrap()), is_proxied, "{url}");
        }
        assert!(!Proxy::parse("proxy.example", "*").unwrap().applies_to(&"https://shop.example/".parse().unwrap()));
    }

    #[test]
    fn only_http_proxies_are_accepted() {
        for url in ["socks5://proxy.example", "https://proxy.example", "proxy.example:port", "http://", "http://:3128"]
        {
            assert!(Proxy::parse(url, "").is_none(), "{url}");
        }
    }
}
