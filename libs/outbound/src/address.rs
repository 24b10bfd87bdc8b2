//! Addresses that may be called, by who has named them.

use crate::public_ip::is_public;
use http::Uri;
use std::fmt;
use std::net::IpAddr;

/// The longest address, in bytes.
const LEN_MAX: usize = 2_000;

/// A URL that may be called: a value exists only after the check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Address {
    pub(crate) uri: Uri,
    /// Whether it may lead to machines that are not public.
    pub(crate) is_trusted: bool,
}

/// Why a URL may not be called.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum BadAddress {
    /// It cannot be read.
    #[error("it is not a URL of {LEN_MAX} bytes at most, with a host, and without a user or a # part")]
    Malformed,
    /// Others on the way could read and answer.
    #[error("it does not begin with https://")]
    NotHttps,
    /// It names a machine that is not public.
    #[error("it does not lead to the public internet")]
    NotPublic,
}

impl Address {
    /// An address from the settings of a process. It may lead anywhere, but plain `http` only to this machine.
    pub fn of_operator(url: &str) -> Result<Self, BadAddress> {
        let uri = parse_url(url)?;
        let is_loopback = uri.host() == Some("localhost") || ip_literal(&uri).is_some_and(|ip| ip.is_loopback());
        match uri.scheme_str() {
            Some("https") => Ok(Self { uri, is_trusted: true }),
            Some("http") if is_loopback => Ok(Self { uri, is_trusted: true }),
            _ => Err(BadAddress::NotHttps),
        }
    }

    /// An address that an organiser has entered. A name in it is checked when it is called, since it can change.
    pub fn of_organiser(url: &str) -> Result<Self, BadAddress> {
        let uri = parse_url(url)?;
        if uri.scheme_str() != Some("https") {
            return Err(BadAddress::NotHttps);
        }
        // Numbers are not looked up, so this is their only check.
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
    let uri: Uri = url.parse().map_err(|_| BadAddress::Malformed)?;
    let authority = uri.authority().ok_or(BadAddress::Malformed)?;
    let host = authority.host();
    // A port that cannot be read must not become the default one.
    let is_plain = authority.as_str() == host || authority.port_u16().is_some() && !authority.as_str().contains('@');
    if host.is_empty() || !is_plain || host.starts_with('[') && !ip_literal(&uri).is_some_and(|ip| ip.is_ipv6()) {
        return Err(BadAddress::Malformed);
    }
    Ok(uri)
}

/// The host, if it is written as a number that needs no look-up.
fn ip_literal(uri: &Uri) -> Option<IpAddr> {
    uri.host()?.trim_start_matches('[').trim_end_matches(']').parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use BadAddress::{Malformed, NotHttps, NotPublic};

    #[test]
    fn only_operators_may_use_private_hosts() {
        for (url, operator, organiser) in [
            ("https://shop.example/hook?key=1", None, None),
            ("https://shop.example:8443/@house", None, None),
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
