//! The settings of a gateway.

use std::time::Duration;
use vestibule_engine::TokenKey;

/// The settings of a gateway. All gateways of a cluster need the same `issuer`; the rest may differ.
#[derive(Debug, Clone)]
pub struct GatewayConfig {
    /// The claim `iss` of the tokens, the same on every gateway of the cluster. A URL where OpenID discovery is wanted.
    pub issuer: String,
    /// Whether anybody may become a guest.
    pub guests: bool,
    /// Lifetime of the access token of a guest or organiser. Whole seconds.
    pub access_ttl: Duration,
    /// Least lifetime of a `ticketToken`; it lives until a day after the beginning of the show if that is later. Whole
    /// seconds.
    pub ticket_token_ttl: Duration,
    /// For how long a token is accepted after its end, since clocks differ. Whole seconds. Before its beginning it is
    /// accepted for a minute at least.
    pub token_leeway: Duration,
    /// The keys to install where the cluster has none, instead of generated ones. For tests and simulations, which must
    /// not depend on the randomness inside the cryptography.
    pub first_token_keys: Option<Vec<TokenKey>>,
    /// Where expensive work runs, which would hold up other requests: RSA signatures, reading large plans.
    pub heavy_work: HeavyWork,
    /// How long a command may take to find the leader and get its answer.
    pub write_patience: Duration,
    /// How long a query may take.
    pub read_patience: Duration,
    /// How long any request may take, reading its body included. [`provider_patience`](Self::provider_patience) follows
    /// from it.
    pub request_timeout: Duration,
    /// Requests under way at once; more are refused with 503. One show gets three quarters of them at most.
    pub requests_max: usize,
    /// Connections open at once; more wait to be accepted.
    pub connections_max: usize,
    /// How long a connection may take to send the head of a request.
    pub head_timeout: Duration,
    /// How long a body may take to arrive.
    pub body_timeout: Duration,
    /// How long a client may read nothing of what is written to it. The whole response may take longer.
    pub write_timeout: Duration,
    /// The longest body, in bytes.
    pub body_len_max: usize,
    /// The longest body of a new venue, in bytes.
    pub plan_len_max: usize,
    /// The most that the public status of a line is out of date while somebody asks for it.
    pub status_age_max: Duration,
    /// The least time between two versions of the body that shows all seats.
    pub seats_age_max: Duration,
    /// Showtimes whose seats and status are cached; the least recently used goes first.
    pub showtimes_max: usize,
    /// Venue layouts cached, each a few MB for a large arena; the least recently used goes first.
    pub layouts_max: usize,
    /// Seat changes remembered per showtime, for `?since=`.
    pub changes_max: usize,
    /// How long open connections have to finish when the gateway stops.
    pub drain_timeout: Duration,
}

impl GatewayConfig {
    /// How long a request waits for a payment provider: three quarters of its own time, so that the buyer is still told not to
    /// pay again. At most 30 seconds.
    pub fn provider_timeout(&self) -> Duration {
        (self.request_timeout * 3 / 4).min(PROVIDER_CALL_MAX)
    }

    /// Refuses a time limit for requests that leaves a payment provider no time.
    pub(crate) fn check(&self) -> Result<(), String> {
        if self.provider_timeout() >= PROVIDER_TIMEOUT_MIN {
            return Ok(());
        }
        Err(format!(
            "a request has {:?}, which leaves a payment provider less than {PROVIDER_TIMEOUT_MIN:?}",
            self.request_timeout
        ))
    }
}

/// How long any call to a payment provider may take, also when no request waits for it.
pub(crate) const PROVIDER_CALL_MAX: Duration = Duration::from_secs(30);
const PROVIDER_TIMEOUT_MIN: Duration = Duration::from_secs(2);

/// Where work runs that takes a quarter of a millisecond or more.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HeavyWork {
    /// On tokio's blocking threads, this many at once: other requests are not held up.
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
            heavy_work: HeavyWork::Pool(2),
            write_patience: Duration::from_secs(5),
            read_patience: Duration::from_secs(2),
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
