//! The site's side of the protocol. The caller supplies the time and random numbers.

use crate::code::Code;
use crate::cookies::{cookie_values, set_cookie, set_cross_site_cookie, values};
use crate::session::Session;
use crate::signer::Signer;
use crate::state::State;
use crate::url::ReturnUrl;
use http::{HeaderMap, HeaderValue, Response, StatusCode, header};
use std::net::IpAddr;

/// The room's id follows, so that one site can have several rooms.
const SESSION_COOKIE_PREFIX: &str = "vestibule-";
const NONCE_COOKIE: &str = "vestibule-nonce";
const NONCE_LEN: usize = 32;
/// A visitor who waits for longer gets a new nonce at the callback, and keeps their admission.
const NONCE_TTL_SECS: u64 = 24 * 60 * 60;

/// Sends visitors to a room's queue, and receives them when they return.
#[derive(Clone, Copy)]
pub struct Guard<'a> {
    signer: Signer<'a>,
    gateway: &'a str,
    is_cross_site: bool,
    renewal_secs: u64,
}

/// A request to the protected site.
#[derive(Clone, Copy)]
pub struct Visitor<'a> {
    /// The request's headers.
    pub headers: &'a HeaderMap,
    /// The visitor's IP address, if known.
    pub address: Option<IpAddr>,
    /// The current time in Unix seconds.
    pub now: u64,
    /// An unpredictable number, which becomes the nonce if the browser has none.
    pub random: u128,
}

/// Why a callback failed. The gateway explains it to the visitor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Failure {
    /// The browser does not keep the site's cookies.
    Cookies,
    /// The code is invalid, or has expired twice in a row. The site's secret or clock is probably wrong.
    Code,
}

impl Failure {
    /// The value of the `failed` parameter in the URL of the queue.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Cookies => "cookies",
            Self::Code => "code",
        }
    }
}

/// A redirect that may set a cookie.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Redirect {
    location: String,
    cookie: Option<String>,
}

impl Redirect {
    /// Builds the `303 See Other` response.
    pub fn into_response<B: Default>(self) -> Response<B> {
        let mut response = empty_response(StatusCode::SEE_OTHER);
        for (name, value) in [(header::LOCATION, Some(self.location)), (header::SET_COOKIE, self.cookie)] {
            if let Some(Ok(value)) = value.map(HeaderValue::try_from) {
                response.headers_mut().insert(name, value);
            }
        }
        response
    }
}

/// A response without a body, which must not be cached.
pub(crate) fn empty_response<B: Default>(status: StatusCode) -> Response<B> {
    let mut response = Response::new(B::default());
    *response.status_mut() = status;
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("private, no-store"));
    response
}

/// Whether a browser is loading a page. Scripts and images cannot follow a redirect to the queue.
pub fn is_navigation(headers: &HeaderMap) -> bool {
    let accepts_html = |accept: &HeaderValue| accept.to_str().is_ok_and(|accept| accept.contains("text/html"));
    // Browsers send `Sec-Fetch-Mode` only to HTTPS sites.
    match headers.get("sec-fetch-mode") {
        Some(mode) => mode == "navigate",
        None => headers.get_all(header::ACCEPT).iter().any(accepts_html),
    }
}

/// Whether a browser is loading a page outside a frame. Only that can go through the gateway for a renewal.
pub fn is_top_level_navigation(headers: &HeaderMap) -> bool {
    is_navigation(headers) && headers.get("sec-fetch-dest").is_none_or(|destination| destination == "document")
}

impl Session {
    /// The valid session in a request's cookies, if any. See [`Session::verify`].
    pub fn from_cookies(
        headers: &HeaderMap,
        signer: Signer<'_>,
        now: u64,
        address: impl Fn() -> Option<IpAddr>,
    ) -> Option<Self> {
        values(headers, SESSION_COOKIE_PREFIX, signer.room())
            .find_map(|value| Self::verify(value, signer, now, &address))
    }
}

impl<'a> Guard<'a> {
    /// Creates a guard. `gateway` is the gateway's public URL, without a trailing slash.
    pub fn new(signer: Signer<'a>, gateway: &'a str) -> Self {
        Self { signer, gateway, is_cross_site: false, renewal_secs: 0 }
    }

    /// Sets whether the session cookie of an HTTPS site is `SameSite=None`, so that a payment page can post a form to the site.
    pub fn with_cross_site_cookie(self, is_cross_site: bool) -> Self {
        Self { is_cross_site, ..self }
    }

    /// Makes the browser keep the session cookie this many seconds longer, for a verifier that knows of renewals.
    pub fn with_renewal_secs(self, renewal_secs: u64) -> Self {
        Self { renewal_secs, ..self }
    }

    /// Sends a visitor without a session to the queue. After a form submission (`is_form`), the visitor returns to the
    /// form's page if it is known, because `url` may not answer a GET.
    pub fn redirect_to_queue(&self, visitor: Visitor<'_>, url: ReturnUrl, is_form: bool) -> Redirect {
        let referer = visitor.headers.get(header::REFERER).and_then(|referer| ReturnUrl::parse(referer.to_str().ok()?));
        let form_page = referer.filter(|referer| is_form && referer.origin() == url.origin());
        self.start(visitor, form_page.unwrap_or(url), false)
    }

    /// Answers a request to [`CALLBACK_PATH`](crate::CALLBACK_PATH) with this query.
    ///
    /// A visitor with an expired code or without its nonce is sent to the queue once more, which returns them at once
    /// if they are admitted. After a second failure the gateway shows an explanation.
    pub fn callback(&self, visitor: Visitor<'_>, query: &str) -> Redirect {
        let Some(Code { session, expires_at, state }) = Code::from_query(query, self.signer) else {
            return self.to_gateway(format!("failed={}", Failure::Code.as_str()), None);
        };
        let has_nonce = cookie_values(visitor.headers, NONCE_COOKIE).any(|nonce| state.has_nonce(nonce));
        if has_nonce && visitor.now < expires_at {
            let name = format!("{SESSION_COOKIE_PREFIX}{}", self.signer.room());
            let value = session.sign(self.signer, visitor.address);
            let ttl_secs = session.expires_at.saturating_sub(visitor.now);
            let set = if self.is_cross_site { set_cross_site_cookie } else { set_cookie };
            let cookie = set(&name, &value, ttl_secs.saturating_add(self.renewal_secs), state.url().origin());
            return Redirect { location: state.url().to_string(), cookie: Some(cookie) };
        }
        if !state.is_retry {
            return self.start(visitor, state.url().clone(), true);
        }
        let failure = if has_nonce { Failure::Code } else { Failure::Cookies };
        self.to_gateway(format!("failed={}&state={}", failure.as_str(), state.encode()), None)
    }

    /// An existing nonce is reused, so that the browser's other tabs can still return.
    fn start(&self, visitor: Visitor<'_>, url: ReturnUrl, is_retry: bool) -> Redirect {
        let is_valid = |nonce: &&str| nonce.len() == NONCE_LEN && nonce.bytes().all(|byte| byte.is_ascii_hexdigit());
        let nonce = cookie_values(visitor.headers, NONCE_COOKIE).find(is_valid);
        let nonce = nonce.map_or_else(|| format!("{:032x}", visitor.random), str::to_owned);
        let cookie = set_cookie(NONCE_COOKIE, &nonce, NONCE_TTL_SECS, url.origin());
        self.to_gateway(format!("state={}", State::new(url, &nonce, is_retry).encode()), Some(cookie))
    }

    fn to_gateway(self, query: String, cookie: Option<String>) -> Redirect {
        Redirect { location: format!("{}/rooms/{}/enter?{query}", self.gateway, self.signer.room()), cookie }
    }
}
