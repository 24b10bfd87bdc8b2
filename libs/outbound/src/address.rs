//! URL validation for outbound requests. The rules depend on who supplied the URL.

use crate::public_ip::is_public;
use http::Uri;
use percent_encoding::{AsciiSet, utf8_percent_encode};
use std::fmt;
use std::net::IpAddr;

/// The maximum URL length, in bytes.
const LEN_MAX: usize = 2_000;
/// Characters that [`Uri`] accepts but strict servers reject. They are percent-encoded, like all that are not ASCII.
const UNSAFE: &AsciiSet = &AsciiSet::EMPTY.add(b'"').add(b'{').add(b'}').add(b'|').add(b'^').add(b'\\').add(b'`');

/// A URL that has been validated for outbound requests.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Address {
    pub(crate) uri: Uri,
    /// Whether the URL may point to a non-public host.
    pub(crate) is_trusted: bool,
}

/// Why a URL may not be called.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum BadAddress {
    /// The URL cannot be parsed.
    #[error("it is not a URL of {LEN_MAX} bytes at most, with a host, and without a user or a # part")]
    Malformed,
    /// The URL is not HTTPS, so traffic could be read or forged in transit.
    #[error("it does not begin with https://")]
    NotHttps,
    /// The host is not public.
    #[error("the address is not on the public internet")]
    NotPublic,
}

impl Address {
    /// Validates a URL from the operator's configuration. Any host is allowed, but plain `http` only for loopback.
    pub fn of_operator(url: &str) -> Result<Self, BadAddress> {
        let uri = parse_url(url)?;
        let is_loopback = uri.host() == Some("localhost") || ip_literal(&uri).is_some_and(|ip| ip.is_loopback());
        match uri.scheme_str() {
            Some("https") => Ok(Self { uri, is_trusted: true }),
            Some("http") if is_loopback => Ok(Self { uri, is_trusted: true }),
            _ => Err(BadAddress::NotHttps),
        }
    }

    /// Like [`of_operator`](Self::of_operator), for an operator who has explicitly allowed plain `http` to any host.
    pub fn of_operator_allowing_http(url: &str) -> Result<Self, BadAddress> {
        let uri = parse_url(url)?;
        if uri.scheme_str() == Some("http") { Ok(Self { uri, is_trusted: true }) } else { Self::of_operator(url) }
    }

    /// Validates a URL entered by an organiser. A host name is checked at request time, because DNS records can change.
    pub fn of_organiser(url: &str) -> Result<Self, BadAddress> {
        let uri = parse_url(url)?;
        if uri.scheme_str() != Some("https") {
            return Err(BadAddress::NotHttps);
        }
        // IP literals bypass the resolver, so this is their only check.
        if ip_literal(&uri).is_some_and(|ip| !is_public(ip)) {
            return Err(BadAddress::NotPublic);
        }
        Ok(Self { uri, is_trusted: false })
    }

    /// Its host, as it was written.
    pub fn host(&self) -> &str {
        self.uri.host().unwrap_or_default()
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.uri.fmt(f)
    }
}

fn parse_url(url: &str) -> Result<Uri, BadAddress> {
    if url.len() > LEN_MAX || url.contains('#') {
        return Err(BadAddress::Malformed);
    }
    let uri: Uri = utf8_percent_encode(url, UNSAFE).to_string().parse().map_err(|_| BadAddress::Malformed)?;
    let authority = uri.authority().ok_or(BadAddress::Malformed)?;
    let host = authority.host();
    // An invalid port must not fall back to the default port.
    let is_plain = authority.as_str() == host || authority.port_u16().is_some() && !authority.as_str().contains('@');
    if host.is_empty() || !is_plain || host.starts_with('[') && !ip_literal(&uri).is_some_and(|ip| ip.is_ipv6()) {
        return Err(BadAddress::Malformed);
    }
    Ok(uri)
}

/// Returns the host if it is an IP literal.
fn ip_literal(uri: &Uri) -> Option<IpAddr> {
    uri.host()?.trim_start_matches('[').trim_end_matches(']').parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use BadAddress::{Malformed, NotHttps, NotPublic};

    #[test]
    fn operators_can_allow_plain_http() {
        assert!(Address::of_operator_allowing_http("http://minio.example:9000/").is_ok());
        assert_eq!(Address::of_operator_allowing_http("ftp://minio.example/"), Err(NotHttps));
    }

    #[test]
    fn paths_and_queries_are_percent_encoded_once() {
        let sent = |url| Address::of_organiser(url).map(|address| address.to_string());
        let encoded = "https://shop.example/b%C3%BChne/%7Ba%7D?ort=K%C3%B6ln&ids[]=1%7C2";
        assert_eq!(sent("https://shop.example/bühne/{a}?ort=Köln&ids[]=1|2").as_deref(), Ok(encoded));
        assert_eq!(sent(encoded).as_deref(), Ok(encoded));
        assert_eq!(sent("https://bühne.example/"), Err(Malformed));
    }

    #[test]
    fn only_operators_may_use_private_hosts() {
        for (url, operator, organiser) in [
            ("https://shop.example/hook?key=1", None, None),
            ("https://shop.example:8443/@venue", None, None),
            ("https://10.0.0.1/", None, Some(NotPublic)),
            ("https://[::1]:8443/", None, Some(NotPublic)),
            ("https://[::ffff:127.0.0.1]/", None, Some(NotPublic)),
            ("http://127.0.0.1:9000", None, Some(NotHttps)),
            ("http://localhost/", None, Some(NotHttps)),
            ("http://10.0.0.1/", Some(NotHttps), Some(NotHttps)),
            ("http://localhost.example/", Some(NotHttps), Some(NotHttps)),
            ("ftp://shop.example/", Some(NotHttps), Some(NotHttps)),
            ("https://shop.example@10.0.0.1/", Some(Malformed), Some(Malformed)),
            ("https://ann@shop.example:443/", Some(Malformed), Some(Malformed)),
            ("https://shop.example:70000/", Some(Malformed), Some(Malformed)),
            ("https://[10.0.0.1]/", Some(Malformed), Some(Malformed)),
            ("https://shop.example/#top", Some(Malformed), Some(Malformed)),
            ("/hook", Some(Malformed), Some(Malformed)),
            (&format!("https://shop.example/{}", "a".repeat(LEN_MAX)), Some(Malformed), Some(Malformed)),
        ] {
            assert_eq!(
                (Address::of_operator(url).err(), Address::of_organiser(url).err()),
                (operator, organiser),
                "{url}"
            );
        }
    }
}
