//! Limits the requests of each address.
//!
//! ```text
//!   connection, X-Forwarded-For ──▶ proxies ──▶ address ──▶ spent ──▶ on to the handler, or 429
//! ```
//!
//! The limit is off until [`Gateway::with_address_limit`](crate::Gateway::with_address_limit) names the proxies: behind
//! an unknown proxy everybody would count as one address. Each gateway counts for itself.

mod proxies;
mod spent;

use crate::desk::Desk;
use crate::http::links::SHORT_LINKS;
use crate::http::problem::Problem;
use axum::extract::{ConnectInfo, Request};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode};
pub(crate) use proxies::Proxies;
use proxies::is_forwarded;
use spent::{Refused, Spent};
use std::net::{IpAddr, SocketAddr};
use std::sync::atomic::{AtomicBool, Ordering};
use vestibule_api::Code;

/// As how many requests one counts that changes something or makes a guest.
const CHANGE: u32 = 10;
/// How many wrong links to tickets an address may try in a minute. People mistype, and many may share an address.
const GUESSES: u32 = 20;
/// Many people may share an address, and are refused together: they are spread over so many seconds.
const SPREAD_SECS: u128 = 10;
/// Paths that count as nothing. A page without its styles and scripts is worse than none, and whoever looks after the
/// gateway must always be answered. A payment provider sends the notices of all buyers from a few addresses.
const FREE: [&str; 4] = ["/assets/", "/health/", "/metrics", crate::desk::NOTICES];

const RATE_LIMIT: HeaderName = HeaderName::from_static("ratelimit");
const RATE_LIMIT_POLICY: HeaderName = HeaderName::from_static("ratelimit-policy");

/// The limit for each address.
pub(crate) struct Limits {
    proxies: Proxies,
    spent: Spent,
    guessed: Spent,
    policy: HeaderValue,
    has_warned: AtomicBool,
}

impl Limits {
    /// `salt` must be unknown to others.
    pub(crate) fn new(per_minute: u32, proxies: Proxies, salt: u64) -> Self {
        let per_minute = per_minute.max(CHANGE);
        let policy = quota_header(format!("\"address\";q={per_minute};w=60"));
        let (spent, guessed) = (Spent::new(per_minute, salt), Spent::new(GUESSES, salt));
        Self { proxies, spent, guessed, policy, has_warned: AtomicBool::new(false) }
    }

    /// The address from which a request was sent. `None` if it is not known, or was named as a proxy.
    fn sender(&self, peer: SocketAddr, headers: &HeaderMap) -> Option<IpAddr> {
        let sender = self.proxies.sender(peer.ip(), headers);
        if sender.is_none() && !is_forwarded(headers) {
            self.warn(|| {
                let proxy = peer.ip();
                tracing::warn!(%proxy, "a trusted proxy does not say for whom it asks: its requests are not limited");
            });
        }
        sender
    }

    /// Counts a request that changes nothing, and tells the quota in its answer. Counts nothing if there is none left.
    pub(super) fn allows_read(&self, peer: Option<SocketAddr>, headers: &HeaderMap, answer: &mut HeaderMap) -> bool {
        let Some(address) = peer.and_then(|peer| self.sender(peer, headers)) else { return true };
        self.spent.take(address, 1).map(|left| self.tell(left, answer)).is_ok()
    }

    /// Warns once only: whoever sends the requests could fill the log.
    fn warn(&self, warning: impl FnOnce()) {
        if !self.has_warned.swap(true, Ordering::Relaxed) {
            warning();
        }
    }

    /// Tells a client its quota (draft-ietf-httpapi-ratelimit-headers-12).
    fn tell(&self, left: u64, headers: &mut HeaderMap) {
        headers.insert(RATE_LIMIT_POLICY, self.policy.clone());
        headers.insert(RATE_LIMIT, quota_header(format!("\"address\";a={left}")));
    }
}

/// The other end of the request's connection, if that has an address.
pub(super) fn peer_of(request: &Request) -> Option<SocketAddr> {
    request.extensions().get::<ConnectInfo<SocketAddr>>().map(|peer| peer.0)
}

fn quota_header(text: String) -> HeaderValue {
    HeaderValue::from_str(&text).expect("a name and numbers fit into a header")
}

/// As how many requests it counts.
fn count_of(method: &Method, path: &str) -> u32 {
    match method {
        _ if FREE.iter().any(|free| path.starts_with(free)) => 0,
        method if method.is_safe() => 1,
        _ => CHANGE,
    }
}

/// Refuses a request if its address has sent too many.
pub(crate) async fn limit(desk: &Desk, limits: Option<&Limits>, request: Request, next: Next) -> Response {
    let Some(limits) = limits else { return next.run(request).await };
    let count = count_of(request.method(), request.uri().path());
    let sender =
        if count == 0 { None } else { peer_of(&request).and_then(|peer| limits.sender(peer, request.headers())) };
    let Some(address) = sender else { return next.run(request).await };
    let is_link = request.uri().path().starts_with(SHORT_LINKS);
    let may_guess = if is_link { limits.guessed.has_left(address) } else { Ok(()) };
    match may_guess.and_then(|()| limits.spent.take(address, count)) {
        Ok(left) => {
            let mut response = next.run(request).await;
            if is_link && response.status() == StatusCode::NOT_FOUND {
                // Another guess may have taken the last of the quota meanwhile.
                let _ = limits.guessed.take(address, 1);
            }
            limits.tell(left, response.headers_mut());
            response
        }
        Err(Refused { left, wait }) => {
            desk.metrics.limited();
            if is_forwarded(request.headers()) {
                limits.warn(|| {
                    tracing::warn!(%address, "too many requests come from an address that forwards them: if it is a proxy of \
                         yours, name it in --trusted-proxies");
                });
            }
            let secs = wait.as_secs() as u32 + 1 + (desk.ids.draw() % SPREAD_SECS) as u32;
            let detail = "too many requests have come from this address";
            let problem = Problem::new(Code::TooManyRequests, detail);
            let mut response = problem.come_again(|| secs).into_response();
            limits.tell(left, response.headers_mut());
            response
        }
    }
}
