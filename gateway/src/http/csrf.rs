//! CSRF protection: parses the public origin and checks that requests are same-origin.

use crate::common::site::Site;
use http::{HeaderMap, HeaderValue, Uri, header};
use std::net::IpAddr;

/// The public URL is not a valid origin.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("invalid public URL {0:?}: expected http:// or https://, a host and an optional port, with no path")]
pub(crate) struct InvalidOrigin(String);

impl Site {
    /// Parses a configured public URL.
    pub(crate) fn new(url: &str) -> Result<Self, InvalidOrigin> {
        parse_origin(url)
            .map(|origin| Self { origin, is_configured: true })
            .ok_or_else(|| InvalidOrigin(url.to_owned()))
    }

    /// Uses the listening socket's URL. Other host names for the socket are accepted too.
    pub(crate) fn listening(url: &str) -> Result<Self, InvalidOrigin> {
        Self::new(url).map(|site| Self { is_configured: false, ..site })
    }

    /// Whether the origin uses plain HTTP on a non-loopback host.
    pub(crate) fn is_insecure(&self) -> bool {
        !self.is_https() && !self.origin.parse().is_ok_and(|uri: Uri| uri.host().is_some_and(is_loopback))
    }

    /// The CSRF check, based on `Sec-Fetch-Site` and `Origin`. Other sites cannot forge these headers.
    pub(crate) fn is_same_origin(&self, headers: &HeaderMap) -> bool {
        let text = |name| {
            let mut values = headers.get_all(name).iter();
            values.next().filter(|_| values.next().is_none()).and_then(|value: &HeaderValue| value.to_str().ok())
        };
        if text(header::HeaderName::from_static("sec-fetch-site")) == Some("same-origin") {
            return true;
        }
        let Some(origin) = text(header::ORIGIN) else { return false };
        // Without a configured public URL, compare with `Host`, since cookies are also scoped by host.
        let matches_host =
            || text(header::HOST).is_some_and(|host| origin == format!("http://{}", host.to_ascii_lowercase()));
        origin == self.origin || (!self.is_configured && matches_host())
    }
}

/// Whether the host of a URL is `localhost` or a loopback address.
pub(crate) fn is_loopback(host: &str) -> bool {
    host == "localhost" || host.trim_matches(['[', ']']).parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

fn parse_origin(url: &str) -> Option<String> {
    let uri: Uri = url.trim_end_matches('/').parse().ok()?;
    let scheme = uri.scheme_str()?;
    let own_port = match scheme {
        "http" => 80,
        "https" => 443,
        _ => return None,
    };
    let authority = uri.authority()?;
    let is_bare = uri.path().trim_end_matches('/').is_empty() && uri.query().is_none();
    if !is_bare || authority.host().is_empty() || authority.as_str().contains('@') || url.contains(['?', '#']) {
        return None;
    }
    let host = authority.host().to_ascii_lowercase();
    Some(match authority.port_u16() {
        Some(port) if port != own_port => format!("{scheme}://{host}:{port}"),
        Some(_) => format!("{scheme}://{host}"),
        // A colon without a port.
        None if authority.as_str().len() > authority.host().len() => return None,
        None => format!("{scheme}://{host}"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plain_http_is_secure_only_on_loopback() {
        let is_insecure = |url: &str| Site::new(url).expect("a valid origin").is_insecure();
        for url in ["https://tickets.example", "http://localhost:8080", "http://127.0.0.2", "http://[::1]:8080"] {
            assert!(!is_insecure(url), "{url}");
        }
        for url in ["http://tickets.example", "http://localhost.example.com", "http://127.example.com"] {
            assert!(is_insecure(url), "{url}");
        }
    }

    #[test]
    fn a_public_url_is_an_origin() {
        for (given, origin) in [
            ("https://Tickets.example", "https://tickets.example"),
            ("https://tickets.example:443/", "https://tickets.example"),
            ("http://10.0.0.7:8080", "http://10.0.0.7:8080"),
            ("http://[::1]:80", "http://[::1]"),
        ] {
            assert_eq!(Site::new(given).unwrap().url("/"), format!("{origin}/"));
        }
        for bad in [
            "",
            "tickets.example",
            "ftp://tickets.example",
            "https://",
            "https://a@tickets.example",
            "https://tickets.example/shop",
            "https://tickets.example/?a",
            "https://tickets.example#a",
            "https://tickets.example:",
            "https://tickets.example:99999",
        ] {
            assert_eq!(Site::new(bad), Err(InvalidOrigin(bad.to_owned())), "{bad}");
        }
    }

    #[test]
    fn cross_origin_requests_are_rejected() {
        let headers = |pairs: &[(&'static str, &str)]| {
            let mut headers = HeaderMap::new();
            for (name, value) in pairs {
                headers.append(*name, HeaderValue::from_str(value).unwrap());
            }
            headers
        };
        let site = Site::new("https://tickets.example").unwrap();
        assert!(site.is_same_origin(&headers(&[("origin", "https://tickets.example")])));
        assert!(site.is_same_origin(&headers(&[("sec-fetch-site", "same-origin"), ("origin", "null")])));
        for other in [
            &[][..],
            &[("origin", "null")],
            &[("origin", "http://tickets.example")],
            &[("origin", "https://tickets.example.evil.example")],
            &[("sec-fetch-site", "same-site")],
            &[("sec-fetch-site", "cross-site"), ("sec-fetch-site", "same-origin")],
            &[("origin", "https://evil.example"), ("host", "evil.example")],
            &[("referer", "https://tickets.example/")],
        ] {
            assert!(!site.is_same_origin(&headers(other)), "{other:?}");
        }

        // A phone that reaches the socket by the machine's address.
        let phone = headers(&[("origin", "http://192.168.1.5:8080"), ("host", "192.168.1.5:8080")]);
        assert!(Site::listening("http://0.0.0.0:8080").unwrap().is_same_origin(&phone));
        assert!(!Site::new("http://0.0.0.0:8080").unwrap().is_same_origin(&phone));
    }
}
