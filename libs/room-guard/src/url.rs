//! Origins and return URLs, parsed strictly so that browsers cannot read them differently.

use std::fmt;
use std::str::FromStr;

/// The maximum length of a return URL. It is stored in a cookie, and appears in response headers that proxies buffer.
const URL_LEN_MAX: usize = 1_500;
const AUTHORITY_LEN_MAX: usize = 260;

/// A scheme, host and port as browsers write them: in lower case, and without the default port.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Origin(String);

/// The text is not an origin.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidOrigin(String);

impl fmt::Display for InvalidOrigin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "invalid origin, expected a URL without a path such as https://shop.example: {:?}", self.0)
    }
}

impl std::error::Error for InvalidOrigin {}

impl FromStr for Origin {
    type Err = InvalidOrigin;

    fn from_str(text: &str) -> Result<Self, InvalidOrigin> {
        let lower = text.strip_suffix('/').unwrap_or(text).to_ascii_lowercase();
        let (authority, default_port) = match lower.split_once("://") {
            Some(("https", authority)) => (authority, ":443"),
            Some(("http", authority)) => (authority, ":80"),
            _ => ("", ""),
        };
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-._:[]".contains(&byte);
        let has_host = !authority.is_empty() && !authority.starts_with(':');
        if !has_host || authority.len() > AUTHORITY_LEN_MAX || !authority.bytes().all(is_allowed) {
            return Err(InvalidOrigin(text.to_owned()));
        }
        Ok(Self(lower.strip_suffix(default_port).unwrap_or(&lower).to_owned()))
    }
}

impl Origin {
    /// The origin as text, without a trailing slash.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether cookies for this origin should be `Secure`.
    pub fn is_https(&self) -> bool {
        self.0.starts_with("https:")
    }

    /// The URL of a request target on this origin. If that is not a valid return URL, the query is dropped, and then
    /// the path.
    pub fn join(&self, target: &str) -> ReturnUrl {
        let path = target.split('?').next().unwrap_or_default();
        let fits = |target: &&str| {
            let is_printable = target.bytes().all(|byte| byte.is_ascii_graphic());
            target.starts_with('/') && is_printable && self.0.len() + target.len() <= URL_LEN_MAX
        };
        let kept = [target, path].into_iter().find(fits).unwrap_or("/");
        ReturnUrl { origin: self.clone(), target: kept.to_owned(), is_shortened: kept != target }
    }
}

/// The page that a visitor asked for. It consists of printable ASCII characters.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReturnUrl {
    origin: Origin,
    target: String,
    pub(crate) is_shortened: bool,
}

impl ReturnUrl {
    /// Parses an absolute HTTP or HTTPS URL without credentials, and shortens it like [`Origin::join`].
    pub fn parse(url: &str) -> Option<Self> {
        let start = url.find("://")? + 3;
        let (origin, target) = url.split_at(url[start..].find(['/', '?', '#']).map_or(url.len(), |end| start + end));
        let slash = if target.starts_with('/') { "" } else { "/" };
        Some(origin.parse::<Origin>().ok()?.join(&format!("{slash}{target}")))
    }

    /// Whether the query or the path was dropped. The visitor should be told.
    pub fn is_shortened(&self) -> bool {
        self.is_shortened
    }

    /// The scheme, host and port.
    pub fn origin(&self) -> &Origin {
        &self.origin
    }

    /// The path, query and fragment. It starts with a slash.
    pub fn target(&self) -> &str {
        &self.target
    }
}

impl fmt::Display for ReturnUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.origin.0, self.target)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(url: &str) -> Option<String> {
        ReturnUrl::parse(url).map(|url| url.to_string())
    }

    #[test]
    fn urls_are_normalised() {
        for (url, normal) in [
            ("HTTPS://Shop.Example:443/A?b=C", "https://shop.example/A?b=C"),
            ("http://shop.example:8080", "http://shop.example:8080/"),
            ("https://shop.example?a", "https://shop.example/?a"),
            ("http://[::1]:80//a", "http://[::1]//a"),
            ("https://shop.example/a?b=\r\nc", "https://shop.example/a"),
        ] {
            assert_eq!(parsed(url).as_deref(), Some(normal));
        }
    }

    #[test]
    fn ambiguous_urls_are_rejected() {
        for url in [
            "",
            "/path",
            "//shop.example/",
            "javascript://shop.example/",
            "https:///shop.example",
            "https://:443/",
            "https://shop.example@other.example/",
            "https://shop.example\\.other.example/",
            "https://shop.example%2eother.example/",
            " https://shop.example/",
        ] {
            assert_eq!(parsed(url), None, "{url}");
        }
    }

    #[test]
    fn long_urls_lose_their_query_and_then_their_path() {
        let long = "x".repeat(URL_LEN_MAX);
        assert_eq!(parsed(&format!("https://shop.example/a?{long}")).as_deref(), Some("https://shop.example/a"));
        assert_eq!(parsed(&format!("https://shop.example/{long}")).as_deref(), Some("https://shop.example/"));
    }
}
