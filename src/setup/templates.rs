//! The public URL, and the configuration of a single host.

use anyhow::{Context, ensure};

pub(super) const SAMPLE: &str = include_str!("../../deploy/debian/vestibule.toml");

/// An HTTPS URL without a path. None of its characters needs quoting in a configuration file.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Origin {
    pub(super) url: String,
    pub(super) host: String,
    pub(super) port: u16,
}

impl Origin {
    pub(super) fn parse(text: &str) -> anyhow::Result<Self> {
        const EXPECTED: &str =
            "expected https:// and an ASCII host name without a path, such as https://tickets.example";
        let text = text.to_ascii_lowercase();
        let authority = text.trim_end_matches('/').strip_prefix("https://").context(EXPECTED)?;
        let (host, port) = authority.split_once(':').unwrap_or((authority, "443"));
        ensure!(is_host_name(host), EXPECTED);
        let port = port.parse().ok().filter(|port| *port > 0).context(EXPECTED)?;
        ensure!(port != 8080, "the gateway itself uses port 8080, so the proxy needs another");
        let url = if port == 443 { format!("https://{host}") } else { format!("https://{host}:{port}") };
        Ok(Self { url, host: host.to_owned(), port })
    }
}

pub(super) fn is_host_name(text: &str) -> bool {
    let is_label = |it: &str| !it.is_empty() && it.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    text.len() <= 253 && text.split('.').all(is_label)
}

/// The package's sample, changed for a proxy on this host.
pub(super) fn config(url: &str) -> String {
    SAMPLE.replace("http://127.0.0.1:8080", url).replace("# trusted_proxies", "trusted_proxies")
}

/// Whether this is the package's sample, or the result of an earlier setup.
pub(super) fn is_unedited(text: &str) -> bool {
    let url = text.lines().find_map(|line| line.strip_prefix("public_url = \"")?.strip_suffix('"'));
    text == SAMPLE || url.is_some_and(|url| text == config(url))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_plain_https_origins_are_accepted() {
        let url = |text| Origin::parse(text).ok().map(|it| it.url);
        assert_eq!(url("HTTPS://Tickets.example:443/").as_deref(), Some("https://tickets.example"));
        assert_eq!(url("https://localhost:8443").as_deref(), Some("https://localhost:8443"));
        for text in
            ["http://a.example", "a.example", "https://", "https://a/b", "https://a\"", "https://a:0", "https://a {"]
        {
            assert_eq!(url(text), None, "{text}");
        }
    }

    #[test]
    fn configuration_names_the_proxy_and_edits_are_recognised() {
        let text = config("https://a.example");
        for line in [r#"public_url = "https://a.example""#, r#"trusted_proxies = ["127.0.0.1"]"#] {
            assert!(text.lines().any(|it| it == line), "{line}");
        }
        assert!(is_unedited(SAMPLE) && is_unedited(&text) && !is_unedited(&(text + "# mine\n")));
    }
}
