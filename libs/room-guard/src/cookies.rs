//! Reads and writes cookies on the protected site.

use crate::url::Origin;
use http::{HeaderMap, header};

/// How many cookies with one name are read. A neighbouring host can add one, and each costs a signature check.
const SAME_NAME_MAX: usize = 4;

/// The values of the request's cookies with this name.
pub fn cookie_values<'a>(headers: &'a HeaderMap, name: &'a str) -> impl Iterator<Item = &'a str> {
    values(headers, name, "")
}

/// The values of the cookies whose name is `prefix` followed by `suffix`.
pub(crate) fn values<'a>(headers: &'a HeaderMap, prefix: &'a str, suffix: &'a str) -> impl Iterator<Item = &'a str> {
    // The header is split as bytes, because the site's own cookies may not be ASCII.
    let pairs =
        headers.get_all(header::COOKIE).into_iter().flat_map(|line| line.as_bytes().split(|byte| *byte == b';'));
    let value = move |pair: &'a [u8]| {
        let rest = pair.trim_ascii().strip_prefix(prefix.as_bytes())?.strip_prefix(suffix.as_bytes())?;
        std::str::from_utf8(rest.strip_prefix(b"=")?).ok()
    };
    pairs.filter_map(value).take(SAME_NAME_MAX)
}

/// A `Set-Cookie` value for a host-only cookie. `SameSite=Lax` lets the browser send it when it returns from the queue.
pub fn set_cookie(name: &str, value: &str, ttl_secs: u64, site: &Origin) -> String {
    let secure = if site.is_https() { "; Secure" } else { "" };
    format!("{name}={value}; Path=/; Max-Age={ttl_secs}; HttpOnly; SameSite=Lax{secure}")
}

/// Like [`set_cookie`], but with `SameSite=None` on HTTPS, where alone browsers accept it.
pub fn set_cross_site_cookie(name: &str, value: &str, ttl_secs: u64, site: &Origin) -> String {
    set_cookie(name, value, ttl_secs, site).replace("SameSite=Lax; Secure", "SameSite=None; Secure")
}
