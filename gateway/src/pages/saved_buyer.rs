//! The cookie that preserves the name and email address entered at checkout until the order is placed.

use crate::common::site::Site;
use crate::http::problem::Problem;
use crate::http::session;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::{HeaderMap, HeaderValue};

const COOKIE: &str = "typed";
/// Long enough to queue again, but short because the cookie holds personal data.
const TTL_SECS: u64 = 2 * 60 * 60;
/// Maximum characters per field, so that both fit into a cookie.
const LEN_MAX: usize = 254;

/// The buyer details entered at checkout.
#[derive(Debug, Clone, Default)]
pub(super) struct SavedBuyer {
    pub(super) name: String,
    pub(super) email: String,
}

impl SavedBuyer {
    /// Reads the details from the request's cookie.
    pub(super) fn read(headers: &HeaderMap, site: &Site) -> Option<Self> {
        let cookie = session::cookie(headers, COOKIE, site)?;
        let (name, email) = cookie.split_once('.')?;
        let text = |field| String::from_utf8(BASE64_URL_SAFE_NO_PAD.decode(field).ok()?).ok();
        Some(Self { name: text(name)?, email: text(email)? })
    }

    /// Truncates both fields to [`LEN_MAX`].
    pub(super) fn new(name: &str, email: &str) -> Self {
        let [name, email] = [name, email].map(|text| text.chars().take(LEN_MAX).collect());
        Self { name, email }
    }

    /// The `Set-Cookie` value that stores the details.
    pub(super) fn cookie(&self, site: &Site) -> Result<HeaderValue, Problem> {
        let value = [&self.name, &self.email].map(|text| BASE64_URL_SAFE_NO_PAD.encode(text)).join(".");
        session::set_cookie(COOKIE, &value, TTL_SECS, site)
    }

    /// The `Set-Cookie` value that deletes the details.
    pub(super) fn removal_cookie(site: &Site) -> Result<HeaderValue, Problem> {
        session::set_cookie(COOKIE, "", 0, site)
    }
}
