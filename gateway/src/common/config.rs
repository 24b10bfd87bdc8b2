//! The settings of a gateway.

use std::time::Duration;
use vestibule_engine::TokenKey;

/// The settings of a gateway. All gateways of a cluster need the same `issuer`; the rest may differ.
#[derive(Debug, Clone)]
pub struct GatewayConfig {
    /// The `iss` claim of tokens, which must be the same on every gateway of the cluster. OpenID discovery requires a
    /// URL.
    pub issuer: String,
    /// Whether anybody may become a guest.
    pub guests: bool,
    /// Lifetime of the access token of a guest or organiser. Whole seconds.
    pub access_ttl: Duration,
    /// Minimum lifetime of a `ticketToken`, in whole seconds. The token lasts until a day after the showtime starts if
    /// that is later.
    pub ticket_token_ttl: Duration,
    /// How long a token is accepted after its expiry, to allow for clock skew. Whole seconds. The leeway before a token
    /// becomes valid is at least a minute.
    pub token_leeway: Duration,
    /// The keys to install where the cluster has none, instead of generated ones. For tests and simulations, which must
    /// not depend on the randomness inside the cryptography.
    pub first_token_keys: Option<Vec<TokenKey>>,
    /// Where to run CPU-heavy work, such as RSA signing and parsing large seating plans.
    pub heavy_work: HeavyWork,
    /// Timeout for a command, including finding the leader.
    pub command_timeout: Duration,
    /// Timeout for a query.
    pub read_timeout: Duration,
    /// Timeout for any request, including reading its body. [`provider_timeout`](Self::provider_timeout) is derived
    /// from it.
    pub request_timeout: Duration,
    /// Maximum number of in-flight requests; further requests get 503. One showtime may use at most three quarters.
    pub requests_max: usize,
    /// Maximum number of open connections; further connections wait to be accepted.
    pub connections_max: usize,
    /// How long a connection may take to send the head of a request.
    pub head_timeout: Duration,
    /// How long a body may take to arrive.
    pub body_timeout: Duration,
    /// How long a write may stall because the client is not reading. The whole response may take longer.
    pub write_timeout: Duration,
    /// Maximum request body size, in bytes.
    pub body_len_max: usize,
    /// Maximum request body size for creating a venue, in bytes.
    pub plan_len_max: usize,
    /// How long the cached public queue status counts as fresh.
    pub status_age_max: Duration,
    /// Minimum interval between renderings of the response that lists all seats.
    pub seats_age_max: Duration,
    /// Capacity of the LRU cache of showtimes, with their seats and status.
    pub showtimes_max: usize,
    /// Capacity of the LRU cache of venue layouts. A large arena takes a few MB.
    pub layouts_max: usize,
    /// Seat changes remembered per showtime, for `?since=`.
    pub changes_max: usize,
    /// How long open connections have to finish when the gateway stops.
    pub drain_timeout: Duration,
}

impl GatewayConfig {
    /// When a request that starts now stops waiting for a change of many dates, and answers with 202.
    pub(crate) fn long_change_deadline(&self) -> tokio::time::Instant {
        tokio::time::Instant::now() + self.request_timeout * 3 / 4
    }

    /// How long a request waits for a payment provider: three quarters of the request timeout, at most 30 seconds. This
    /// leaves time to tell the buyer not to pay again.
    pub fn provider_timeout(&self) -> Duration {
        (self.request_timeout * 3 / 4).min(PROVIDER_CALL_MAX)
    }

    /// Rejects a request timeout that is too short for payment provider calls.
    pub(crate) fn check(&self) -> Result<(), String> {
        if self.provider_timeout() >= PROVIDER_TIMEOUT_MIN {
            return Ok(());
        }
        Err(format!(
            "a request timeout of {:?} leaves a payment provider less than {PROVIDER_TIMEOUT_MIN:?}",
            self.request_timeout
        ))
    }
}

/// Timeout for any payment provider call, including background calls.
pub(crate) const PROVIDER_CALL_MAX: Duration = Duration::from_secs(30);
const PROVIDER_TIMEOUT_MIN: Duration = Duration::from_secs(2);

/// Where to run work that takes a quarter of a millisecond or more.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HeavyWork {
    /// On tokio's blocking threads, with this concurrency limit, so that other requests are not stalled.
    Pool(usize),
    /// In the task of the request. For simulations, which have one thread.
    Inline,
}

impl Default for GatewayConfig {
    fn default() -> Self {
        Self {
            issuer: "https://vestibule.local".to_owned(),
            guests: true,
            access_ttl: Duration::from_secs(12 * 60 * 60),
            ticket_token_ttl: Duration::from_secs(24 * 60 * 60),
            token_leeway: Duration::from_secs(5),
            first_token_keys: None,
            heavy_work: HeavyWork::Pool(std::thread::available_parallelism().map_or(2, |cores| cores.get().max(2))),
            command_timeout: Duration::from_secs(5),
            read_timeout: Duration::from_secs(2),
            request_timeout: Duration::from_secs(20),
            requests_max: 4_096,
            connections_max: 20_000,
            head_timeout: Duration::from_secs(10),
            body_timeout: Duration::from_secs(15),
            write_timeout: Duration::from_secs(30),
            body_len_max: 1 << 20,
            plan_len_max: 16 << 20,
            status_age_max: Duration::from_millis(250),
            seats_age_max: Duration::from_millis(100),
            showtimes_max: 1_024,
            layouts_max: 64,
            changes_max: 65_536,
            drain_timeout: Duration::from_secs(10),
        }
    }
}
