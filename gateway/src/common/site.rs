//! The gateway's public origin, used for links and CSRF checks.

use http::uri::Authority;
use std::net::IpAddr;

/// The origin of the pages, as browsers write it: scheme, host, and the port if it is not the default of the scheme.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Site {
    pub(crate) origin: String,
    /// Whether the origin was configured rather than taken from the listening socket.
    pub(crate) is_configured: bool,
}

impl Default for Site {
    fn default() -> Self {
        Self { origin: "http://localhost".to_owned(), is_configured: false }
    }
}

impl Site {
    pub(crate) fn is_https(&self) -> bool {
        self.origin.starts_with("https:")
    }

    /// Whether the origin uses plain HTTP on a non-loopback host.
    pub(crate) fn is_insecure(&self) -> bool {
        let authority = self.origin.strip_prefix("http://").and_then(|rest| Authority::try_from(rest).ok());
        authority.is_some_and(|authority| !is_loopback(authority.host()))
    }

    /// The full URL of a path.
    pub(crate) fn url(&self, path: &str) -> String {
        format!("{}{path}", self.origin)
    }
}

/// Whether the host of a URL is `localhost` or a loopback address.
pub(crate) fn is_loopback(host: &str) -> bool {
    host == "localhost" || host.trim_matches(['[', ']']).parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::Site;

    #[test]
    fn plain_http_is_secure_only_on_loopback() {
        let is_insecure = |origin: &str| Site { origin: origin.to_owned(), is_configured: true }.is_insecure();
        for origin in ["https://tickets.example", "http://localhost:8080", "http://127.0.0.2", "http://[::1]:8080"] {
            assert!(!is_insecure(origin), "{origin}");
        }
        for origin in ["http://tickets.example", "http://localhost.example.com", "http://127.example.com"] {
            assert!(is_insecure(origin), "{origin}");
        }
    }
}
