//! The cookie that preserves what the buyer has entered at checkout until the order is placed.

use crate::common::site::Site;
use crate::http::problem::Problem;
use crate::http::session;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::{HeaderMap, HeaderValue};
use vestibule_engine::{ShowtimeId, TicketSelection, codec};

const COOKIE: &str = "typed";
/// Long enough to queue again, but short because the cookie holds personal data.
const TTL_SECS: u64 = 2 * 60 * 60;
/// Maximum characters per field, so that both fit into a cookie.
const LEN_MAX: usize = 254;
/// Maximum characters of a payment method's name.
const METHOD_LEN_MAX: usize = 40;

/// The buyer details entered at checkout.
#[derive(Debug, Clone, Default)]
pub(crate) struct SavedBuyer {
    pub(crate) name: String,
    pub(crate) email: String,
    /// The ticket types and promo code, if any were chosen, and the showtime that they are for.
    pub(crate) selection: Option<(ShowtimeId, TicketSelection)>,
    /// The showtime at whose checkout the buyer has ticked the marketing consent.
    pub(crate) consent: Option<ShowtimeId>,
    /// The chosen payment method, as the form names it. Empty if there is none.
    pub(crate) method: String,
}

impl SavedBuyer {
    /// Reads the details from the request's cookie.
    pub(crate) fn read(headers: &HeaderMap, site: &Site) -> Option<Self> {
        let cookie = session::cookie(headers, COOKIE, site)?;
        let mut fields = cookie.split('.').map(|field| BASE64_URL_SAFE_NO_PAD.decode(field).ok());
        let name = String::from_utf8(fields.next()??).ok()?;
        let email = String::from_utf8(fields.next()??).ok()?;
        let selection = fields.next().flatten().and_then(|bytes| codec::decode(&bytes).ok());
        let consent = fields.next().flatten().and_then(|bytes| codec::decode(&bytes).ok());
        let method = fields.next().flatten().and_then(|bytes| String::from_utf8(bytes).ok()).unwrap_or_default();
        Some(Self { name, email, selection, consent, method })
    }

    /// Truncates the texts, so that they fit into a cookie.
    pub(crate) fn new(name: &str, email: &str, method: &str, selection: Option<(ShowtimeId, TicketSelection)>) -> Self {
        let [name, email] = [name, email].map(|text| text.chars().take(LEN_MAX).collect());
        Self { name, email, selection, consent: None, method: method.chars().take(METHOD_LEN_MAX).collect() }
    }

    /// The `Set-Cookie` value that stores the details.
    pub(crate) fn cookie(&self, site: &Site) -> Result<HeaderValue, Problem> {
        let mut fields = vec![BASE64_URL_SAFE_NO_PAD.encode(&self.name), BASE64_URL_SAFE_NO_PAD.encode(&self.email)];
        let optional = [self.selection.as_ref().map(codec::encode), self.consent.as_ref().map(codec::encode)];
        fields.extend(optional.map(|it| BASE64_URL_SAFE_NO_PAD.encode(it.unwrap_or_default())));
        fields.push(BASE64_URL_SAFE_NO_PAD.encode(&self.method));
        session::set_cookie(COOKIE, &fields.join("."), TTL_SECS, site)
    }

    /// The `Set-Cookie` value that deletes the details.
    pub(crate) fn removal_cookie(site: &Site) -> Result<HeaderValue, Problem> {
        session::set_cookie(COOKIE, "", 0, site)
    }
}
