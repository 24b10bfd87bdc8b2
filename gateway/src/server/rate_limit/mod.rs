//! Rate limiting: first per IP address, then per [subject](subjects).
//!
//! ```text
//!   connection, X-Forwarded-For ──▶ proxies ──▶ address ──▶ guesses ──▶ quota ──▶ subjects ──▶ handler, or 429
//! ```
//!
//! An address has a request quota only once [`Gateway::with_address_limit`](crate::Gateway::with_address_limit) sets the
//! trusted proxies, because all buyers behind an unknown CDN would share it. [Guesses](guesses) are limited without
//! them. Each gateway counts separately. Requests from [shops] count only against their subjects.

mod guesses;
mod proxies;
mod shops;
mod subjects;

use crate::common::gcra::{QuotaExceeded, RateLimiter, address_key};
use crate::common::promo_guesses::PromoGuesses;
use crate::http::problem::Problem;
use crate::services::AppState;
use axum::extract::ConnectInfo;
use axum::response::{IntoResponse, Response};
use guesses::{Attempt, ClientAddress};
pub(super) use guesses::{FAILED_SIGN_INS_PER_HOUR, GuessLimits};
use http::request::Parts;
use http::{Extensions, HeaderMap, HeaderName, HeaderValue, Method};
pub(crate) use proxies::TrustedProxies;
use proxies::is_forwarded;
use shops::Sender;
use std::net::{IpAddr, SocketAddr};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
pub(crate) use subjects::SubjectLimits;
use vestibule_api::Code;

/// The cost, in requests, of a mutating request or of creating a guest.
const WRITE_COST: u32 = 10;
/// Unknown API keys that are looked up per address and minute before the address limit applies.
const KEY_LOOKUPS_PER_MINUTE: u32 = 60;
/// Jitter for `Retry-After`, because clients that share an address are rejected together.
const JITTER_SECS: u128 = 10;
/// Paths exempt from rate limiting. A page is useless without its assets, monitoring must always work, and payment
/// providers send all webhooks from a few addresses. The guard is asked about every request to another site, and
/// charges only for those that reach the cluster.
const EXEMPT_PATHS: [&str; 5] =
    ["/assets/", "/health/", "/metrics", crate::guard::GUARD_PREFIX, crate::services::PROVIDER_WEBHOOK_PATH];

const RATE_LIMIT: HeaderName = HeaderName::from_static("ratelimit");
const RATE_LIMIT_POLICY: HeaderName = HeaderName::from_static("ratelimit-policy");

/// Rate limits per IP address.
pub(crate) struct AddressLimits {
    proxies: TrustedProxies,
    quota: Quota,
    key_lookups: RateLimiter,
    has_warned: AtomicBool,
}

/// A per-minute request quota for one kind of client.
struct Quota {
    name: &'static str,
    limiter: RateLimiter,
    policy: HeaderValue,
}

impl Quota {
    fn new(name: &'static str, per_minute: u32, salt: u64) -> Self {
        let per_minute = per_minute.max(WRITE_COST);
        Self {
            name,
            limiter: RateLimiter::new(per_minute, salt),
            policy: quota_header(format!("\"{name}\";q={per_minute};w=60")),
        }
    }

    /// Counts a request, and stores what is left in `charge`. Returns the time to wait if the quota is exceeded.
    fn take<'a>(&'a self, key: u64, cost: u32, charge: &mut Option<(&'a Self, u64)>) -> Option<Duration> {
        let (left, wait) = match self.limiter.take(key, cost) {
            Ok(left) => (left, None),
            Err(QuotaExceeded { left, wait }) => (left, Some(wait)),
        };
        *charge = Some((self, left));
        wait
    }

    /// Adds the `RateLimit` headers (draft-ietf-httpapi-ratelimit-headers-12), ahead of any quota already listed.
    fn add_headers(&self, left: u64, headers: &mut HeaderMap) {
        let left = quota_header(format!("\"{}\";a={left}", self.name));
        for (name, value) in [(RATE_LIMIT_POLICY, self.policy.clone()), (RATE_LIMIT, left)] {
            let both = headers.get(&name).map(|other| [value.as_bytes(), b", ", other.as_bytes()].concat());
            headers.insert(name, both.and_then(|both| both.try_into().ok()).unwrap_or(value));
        }
    }
}

impl AddressLimits {
    /// `salt` must be secret.
    pub(crate) fn new(per_minute: u32, proxies: TrustedProxies, salt: u64) -> Self {
        Self {
            proxies,
            quota: Quota::new("address", per_minute, salt),
            key_lookups: RateLimiter::new(KEY_LOOKUPS_PER_MINUTE, salt),
            has_warned: AtomicBool::new(false),
        }
    }

    /// The client's IP address. `None` if it is unknown or belongs to a trusted proxy.
    pub(super) fn client_ip(&self, peer: SocketAddr, headers: &HeaderMap) -> Option<IpAddr> {
        let sender = self.proxies.client_ip(peer.ip(), headers);
        if sender.is_none() && !is_forwarded(headers) {
            self.warn_once(|| {
                let proxy = peer.ip();
                tracing::warn!(
                    event = "forwarded_header_missing",
                    %proxy,
                    "trusted proxy sent no X-Forwarded-For or Forwarded header: its requests are not rate limited"
                );
            });
        }
        sender
    }

    /// Charges one read and adds the rate limit headers. Returns `false` without charging if the quota is exhausted.
    pub(super) fn allows_read(&self, peer: Option<SocketAddr>, headers: &HeaderMap, answer: &mut HeaderMap) -> bool {
        let Some(address) = peer.and_then(|peer| self.client_ip(peer, headers)) else { return true };
        self.quota.limiter.take(address_key(address), 1).map(|left| self.quota.add_headers(left, answer)).is_ok()
    }

    /// Charges for a request with this method, on behalf of a handler. Returns `false` if the quota is exhausted.
    pub(super) fn charge(&self, address: IpAddr, method: &Method) -> bool {
        self.quota.limiter.take(address_key(address), request_cost(method, "")).is_ok()
    }

    /// Warns if an address that has exceeded its limit seems to be a proxy.
    fn warn_if_proxy(&self, address: IpAddr, headers: &HeaderMap) {
        if is_forwarded(headers) {
            self.warn_once(|| {
                tracing::warn!(
                    event = "untrusted_proxy_limited",
                    %address,
                    "rate limit exceeded by an address that forwards requests: if it is your proxy, add it to \
                     --trusted-proxies"
                );
            });
        }
    }

    /// Warns only once, so that clients cannot flood the log.
    fn warn_once(&self, warning: impl FnOnce()) {
        if !self.has_warned.swap(true, Ordering::Relaxed) {
            warning();
        }
    }
}

/// The connection's peer address, if any.
pub(super) fn peer_of(extensions: &Extensions) -> Option<SocketAddr> {
    extensions.get::<ConnectInfo<SocketAddr>>().map(|peer| peer.0)
}

fn quota_header(text: String) -> HeaderValue {
    HeaderValue::from_str(&text).expect("a name and numbers fit into a header")
}

/// The quota cost of a request.
fn request_cost(method: &Method, path: &str) -> u32 {
    match method {
        _ if EXEMPT_PATHS.iter().any(|free| path.starts_with(free)) => 0,
        method if method.is_safe() => 1,
        // All doors of a venue may share one address, and they scan thousands of passes within minutes.
        _ if path.starts_with("/api/v1/showtimes/") && path.ends_with("/checkins") => 1,
        _ => WRITE_COST,
    }
}

/// A 429 response whose `Retry-After` is slightly longer than `wait`.
fn too_many_requests(app: &AppState, wait: Duration, detail: String) -> Response {
    app.ctx.metrics.record_rate_limited();
    let secs = wait.as_secs() as u32 + 1 + (app.ctx.ids.draw() % JITTER_SECS) as u32;
    Problem::new(Code::TooManyRequests, detail).with_retry_after(|| secs).into_response()
}

fn too_many_attempts(app: &AppState, wait: Duration) -> Response {
    too_many_requests(app, wait, "too many attempts from this address".to_owned())
}

/// The quotas that a request was counted against, each with what is left of it.
#[derive(Default)]
pub(super) struct Charges<'a> {
    address: Option<(&'a Quota, u64)>,
    subject: Option<(&'a Quota, u64)>,
    attempt: Option<Attempt<'a>>,
    /// The handler charges this limit itself.
    pub(super) promo_guesses: Option<PromoGuesses>,
}

impl<'a> Charges<'a> {
    /// Counts a request against the limits of its address and its subject. Returns the 429 response if it exceeds one.
    pub(super) async fn take(
        &mut self,
        app: &AppState,
        limits: Option<&'a AddressLimits>,
        guesses: Option<&'a GuessLimits>,
        subjects: &'a SubjectLimits,
        request: &mut Parts,
    ) -> Option<Response> {
        let cost = request_cost(&request.method, request.uri.path());
        if cost == 0 {
            return None;
        }
        let peer = peer_of(&request.extensions);
        let client = limits.zip(peer).and_then(|(limits, peer)| limits.client_ip(peer, &request.headers));
        if let Some(guesses) = guesses
            && let Some(peer) = peer
        {
            let address = client.map_or(ClientAddress::Unverified { peer: peer.ip() }, ClientAddress::Verified);
            self.promo_guesses = guesses.of_promo_codes(address, request);
            match guesses.begin(address, request) {
                Ok(attempt) => self.attempt = attempt,
                Err(wait) => return Some(too_many_attempts(app, wait)),
            }
        }
        let mut verified = None;
        if let Some(limits) = limits
            && let Some(address) = client
        {
            let key = address_key(address);
            match shops::identify(app, request.uri.path(), &request.headers, &limits.key_lookups, key).await {
                Sender::Shop => self.attempt = None,
                Sender::Other(caller) => {
                    verified = caller;
                    if let Some(wait) = limits.quota.take(key, cost, &mut self.address) {
                        limits.warn_if_proxy(address, &request.headers);
                        return Some(too_many_requests(app, wait, "rate limit exceeded for this address".to_owned()));
                    }
                }
            }
        }
        let (quota, key, who) = subjects.quota_of(app, request, verified).await?;
        let wait = quota.take(key, cost, &mut self.subject)?;
        Some(too_many_requests(app, wait, format!("rate limit exceeded for {who}")))
    }

    /// Counts a failed attempt, and adds the `RateLimit` headers.
    pub(super) fn finish(self, app: &AppState, response: &mut Response) {
        if let Some(wait) = self.attempt.and_then(|attempt| attempt.finish(response.status())) {
            *response = too_many_attempts(app, wait);
        }
        for (quota, left) in self.subject.into_iter().chain(self.address) {
            quota.add_headers(left, response.headers_mut());
        }
    }
}
