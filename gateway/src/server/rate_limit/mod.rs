//! Rate limiting: first per IP address, then per [subject](subjects).
//!
//! ```text
//!   connection, X-Forwarded-For ──▶ proxies ──▶ address ──▶ gcra ──▶ subjects ──▶ handler, or 429
//! ```
//!
//! The address limit is off until [`Gateway::with_address_limit`](crate::Gateway::with_address_limit) sets the trusted
//! proxies, because all clients behind an unknown proxy would share one quota. Each gateway counts separately.
//! Requests from [shops] count only against their subjects.

mod gcra;
mod proxies;
mod shops;
mod subjects;

use crate::http::extract::{AccessCodesThrottled, PasswordsThrottled};
use crate::http::links::SHORT_LINKS;
use crate::http::problem::Problem;
use crate::services::AppState;
use axum::extract::ConnectInfo;
use axum::response::{IntoResponse, Response};
use gcra::{QuotaExceeded, RateLimiter, address_key};
use http::request::Parts;
use http::{Extensions, HeaderMap, HeaderName, HeaderValue, Method, StatusCode};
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
/// Invalid ticket links allowed per address and minute. Buyers mistype, and many may share an address.
const LINK_GUESSES_PER_MINUTE: u32 = 20;
/// Failed attempts at entry gates per address and minute, after which a guest's access code needs a proof of work.
const WRONG_CODES_PER_MINUTE: u32 = 30;
/// Searches for the tickets of an email address allowed per address and minute. Each asks every group.
const TICKET_SEARCHES_PER_MINUTE: u32 = 60;
const TICKET_SEARCH_PATHS: [&str; 2] = ["/api/v1/ticket-links", "/tickets/find"];
/// Unknown API keys that are looked up per address and minute before the address limit applies.
const KEY_LOOKUPS_PER_MINUTE: u32 = 60;
/// The default for failed password sign-ins per address and hour.
pub(super) const FAILED_SIGN_INS_PER_HOUR: u32 = 3_000;
const LOGIN_PATH: &str = "/api/v1/auth/login";
/// The same form also requests magic links and submits passkeys.
const SIGN_IN_PAGE: &str = "/account/sign-in";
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
    link_guesses: RateLimiter,
    wrong_codes: RateLimiter,
    failed_sign_ins: Option<RateLimiter>,
    key_lookups: RateLimiter,
    ticket_searches: RateLimiter,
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
    pub(crate) fn new(per_minute: u32, failed_sign_ins_per_hour: u32, proxies: TrustedProxies, salt: u64) -> Self {
        let quota = Quota::new("address", per_minute, salt);
        let guessed = RateLimiter::new(LINK_GUESSES_PER_MINUTE, salt);
        let failed = (failed_sign_ins_per_hour > 0)
            .then(|| RateLimiter::with_window(Duration::from_secs(60 * 60), failed_sign_ins_per_hour, salt));
        let key_lookups = RateLimiter::new(KEY_LOOKUPS_PER_MINUTE, salt);
        Self {
            proxies,
            quota,
            link_guesses: guessed,
            wrong_codes: RateLimiter::new(WRONG_CODES_PER_MINUTE, salt),
            failed_sign_ins: failed,
            key_lookups,
            ticket_searches: RateLimiter::new(TICKET_SEARCHES_PER_MINUTE, salt),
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

    /// For routes that check a secret or search all groups, returns their own limiter and the statuses that count.
    fn failure_limiter(&self, method: &Method, path: &str) -> Option<(&RateLimiter, &'static [StatusCode])> {
        if path.starts_with(SHORT_LINKS) {
            return Some((&self.link_guesses, &[StatusCode::NOT_FOUND]));
        }
        if method == Method::POST && is_entry_gate(path) {
            return Some((&self.wrong_codes, &[StatusCode::FORBIDDEN, StatusCode::UNPROCESSABLE_ENTITY]));
        }
        if method == Method::POST && TICKET_SEARCH_PATHS.contains(&path) {
            return Some((&self.ticket_searches, &[StatusCode::OK, StatusCode::ACCEPTED]));
        }
        if method == Method::POST && [LOGIN_PATH, SIGN_IN_PAGE].contains(&path) {
            return Some((
                self.failed_sign_ins.as_ref()?,
                &[StatusCode::UNAUTHORIZED, StatusCode::UNPROCESSABLE_ENTITY],
            ));
        }
        None
    }
}

/// The connection's peer address, if any.
pub(super) fn peer_of(extensions: &Extensions) -> Option<SocketAddr> {
    extensions.get::<ConnectInfo<SocketAddr>>().map(|peer| peer.0)
}

/// Whether the path is that of the page or the API call where a buyer enters an access code.
fn is_entry_gate(path: &str) -> bool {
    path.strip_prefix("/api/v1").unwrap_or(path).starts_with("/showtimes/") && path.ends_with("/entry")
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

/// The quotas that a request was counted against, each with what is left of it.
#[derive(Default)]
pub(super) struct Charges<'a> {
    address: Option<(&'a Quota, u64)>,
    subject: Option<(&'a Quota, u64)>,
    /// The limiter for failed attempts, the statuses that count as one, and the address's key.
    failures: Option<(&'a RateLimiter, &'static [StatusCode], u64)>,
}

impl<'a> Charges<'a> {
    /// Counts a request against the limits of its address and its subject. Returns the 429 response if it exceeds one.
    pub(super) async fn take(
        &mut self,
        app: &AppState,
        limits: Option<&'a AddressLimits>,
        subjects: &'a SubjectLimits,
        request: &mut Parts,
    ) -> Option<Response> {
        let cost = request_cost(&request.method, request.uri.path());
        if cost == 0 {
            return None;
        }
        let mut verified = None;
        if let Some(limits) = limits
            && let Some(address) =
                peer_of(&request.extensions).and_then(|peer| limits.client_ip(peer, &request.headers))
        {
            let key = address_key(address);
            let path = request.uri.path();
            let failures = limits.failure_limiter(&request.method, path);
            if let Some(Err(QuotaExceeded { wait, .. })) = failures.map(|(limiter, _)| limiter.check(key)) {
                if path == SIGN_IN_PAGE {
                    request.extensions.insert(PasswordsThrottled { wait });
                } else if is_entry_gate(path) {
                    request.extensions.insert(AccessCodesThrottled);
                } else {
                    return Some(too_many_requests(app, wait, "too many attempts from this address".to_owned()));
                }
            }
            if let Sender::Other(caller) = shops::identify(app, path, &request.headers, &limits.key_lookups, key).await
            {
                verified = caller;
                self.failures = failures.map(|(limiter, statuses)| (limiter, statuses, key));
                if let Some(wait) = limits.quota.take(key, cost, &mut self.address) {
                    limits.warn_if_proxy(address, &request.headers);
                    return Some(too_many_requests(app, wait, "rate limit exceeded for this address".to_owned()));
                }
            }
        }
        let (quota, key, who) = subjects.quota_of(app, request, verified).await?;
        let wait = quota.take(key, cost, &mut self.subject)?;
        Some(too_many_requests(app, wait, format!("rate limit exceeded for {who}")))
    }

    /// Counts a failed attempt, and adds the `RateLimit` headers.
    pub(super) fn finish(self, response: &mut Response) {
        if let Some((limiter, _, key)) = self.failures.filter(|(_, statuses, _)| statuses.contains(&response.status()))
        {
            limiter.charge(key);
        }
        for (quota, left) in self.subject.into_iter().chain(self.address) {
            quota.add_headers(left, response.headers_mut());
        }
    }
}
