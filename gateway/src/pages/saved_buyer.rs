//! What was typed at the checkout. A cookie keeps it while the buyer is on other pages, until the order is placed.

use crate::common::site::Site;
use crate::http::problem::Problem;
use crate::http::session;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::{HeaderMap, HeaderValue};

const COOKIE: &str = "typed";
/// Long enough to queue once more; short, since it is personal.
const TTL_SECS: u64 = 2 * 60 * 60;
/// The most characters of a field that are kept, so that both fit into a cookie.
const LEN_MAX: usize = 254;

/// The fields that say who buys.
#[derive(Debug, Clone, Default)]
pub(super) struct SavedBuyer {
    pub(super) name: String,
    pub(super) email: String,
}

impl SavedBuyer {
    /// What the browser has kept.
    pub(super) fn read(headers: &HeaderMap, site: &Site) -> Option<Self> {
        let cookie = session::cookie(headers, COOKIE, site)?;
        let (name, email) = cookie.split_once('.')?;
        let text = |field| String::from_utf8(BASE64_URL_SAFE_NO_PAD.decode(field).ok()?).ok();
        Some(Self { name: text(name)?, email: text(email)? })
    }

    /// As much of them as is kept.
    pub(super) fn new(name: &str, email: &str) -> Self {
        let [name, email] = [name, email].map(|text| text.chars().take(LEN_MAX).collect());
        Self { name, email }
    }

    /// The cookie that keeps it.
    pub(super) fn cookie(&self, site: &Site) -> Result<HeaderValue, Problem> {
        let value = [&self.name, &self.email].map(|text| BASE64_URL_SAFE_NO_PAD.encode(text)).join(".");
        session::set_cookie(COOKIE, &value, TTL_SECS, site)
    }

    /// The cookie that removes it.
    pub(super) fn removal_cookie(site: &Site) -> Result<HeaderValue, Problem> {
        session::set_cookie(COOKIE, "", 0, site)
    }
}
