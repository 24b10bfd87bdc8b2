//! The client and the state that its clones share: connections, gateways, statistics and randomness.

mod transport;

use crate::{BadUrl, BaseUrl, Error, IdempotencyKey, Settings, Token};
use bytes::Bytes;
use http::HeaderValue;
use http_body_util::Full;
use hyper_util::client::legacy;
use hyper_util::client::legacy::connect::{Connect, HttpConnector};
use hyper_util::rt::{TokioExecutor, TokioTimer};
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};
use serde::Serialize;
use std::fmt;
use std::hash::{BuildHasher, Hasher};
use std::net::IpAddr;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

/// Opens connections: [`HttpConnector`], or a simulated network's connector.
pub trait Connector: Connect + Clone + Send + Sync + 'static {}

impl<C: Connect + Clone + Send + Sync + 'static> Connector for C {}

/// Statistics of a client, see [`Client::figures`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ClientStats {
    /// Requests sent, including retries.
    pub attempts: u64,
    /// Responses with status 429 or 503.
    pub turned_away: u64,
    /// Attempts that got no response because the connection failed, broke or timed out.
    pub unanswered: u64,
    /// Failovers to another gateway.
    pub failovers: u64,
}

#[derive(Debug, Default)]
struct Counters {
    attempts: AtomicU64,
    turned_away: AtomicU64,
    unanswered: AtomicU64,
    failovers: AtomicU64,
}

/// A client for one deployment. Cheap to clone; clones share connections and the random number generator.
///
/// Calls go to the first gateway until it is unreachable, then fail over to the next in round-robin order. A call that
/// gets 429, 503 or no response is retried with the same idempotency key.
pub struct Client<C = HttpConnector> {
    shared: Arc<Shared<C>>,
    rng: Arc<Mutex<ChaCha8Rng>>,
    /// The value of the `Vestibule-Rehearsal` header.
    rehearsal: Option<HeaderValue>,
    /// The IP address of the buyer on whose behalf the client calls.
    forwarded_for: Option<HeaderValue>,
}

struct Shared<C> {
    http: legacy::Client<C, Full<Bytes>>,
    gateways: Vec<BaseUrl>,
    /// The index of the gateway that is tried first.
    preferred: AtomicUsize,
    settings: Settings,
    counters: Counters,
}

impl<C> Clone for Client<C> {
    fn clone(&self) -> Self {
        Self {
            shared: self.shared.clone(),
            rng: self.rng.clone(),
            rehearsal: self.rehearsal.clone(),
            forwarded_for: self.forwarded_for.clone(),
        }
    }
}

impl<C> fmt::Debug for Client<C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Client").field("gateways", &self.shared.gateways).finish_non_exhaustive()
    }
}

impl Client<HttpConnector> {
    /// Creates a TCP client. `seed` determines backoff jitter and idempotency keys, so two clients of one buyer must
    /// not share a seed: see [`entropy_seed`].
    pub fn new<U: AsRef<str>>(
        gateways: impl IntoIterator<Item = U>,
        settings: Settings,
        seed: u64,
    ) -> Result<Self, BadUrl> {
        let mut connector = HttpConnector::new();
        connector.set_nodelay(true);
        connector.set_connect_timeout(Some(settings.attempt_timeout));
        Self::with_connector(connector, gateways, settings, seed)
    }
}

impl<C: Connector> Client<C> {
    /// A client that opens connections with `connector`.
    pub fn with_connector<U: AsRef<str>>(
        connector: C,
        gateways: impl IntoIterator<Item = U>,
        settings: Settings,
        seed: u64,
    ) -> Result<Self, BadUrl> {
        let gateways: Vec<BaseUrl> = gateways.into_iter().map(|url| url.as_ref().parse()).collect::<Result<_, _>>()?;
        if gateways.is_empty() {
            return Err(BadUrl::none_given());
        }
        let http = legacy::Client::builder(TokioExecutor::new())
            .pool_timer(TokioTimer::new())
            .pool_max_idle_per_host(settings.idle_connections_max)
            .build(connector);
        let counters = Counters::default();
        let shared = Arc::new(Shared { http, gateways, preferred: AtomicUsize::new(0), settings, counters });
        Ok(Self {
            shared,
            rng: Arc::new(Mutex::new(ChaCha8Rng::seed_from_u64(seed))),
            rehearsal: None,
            forwarded_for: None,
        })
    }

    /// A client that shares these connections but has its own random number generator.
    pub fn reseeded(&self, seed: u64) -> Self {
        Self { rng: Arc::new(Mutex::new(ChaCha8Rng::seed_from_u64(seed))), ..self.clone() }
    }

    /// A client that sends a rehearsal's token with every request. It can then reach that showtime, and no other.
    pub fn with_rehearsal_token(self, token: &Token) -> Result<Self, Error> {
        let mut value = HeaderValue::from_str(token.as_str())
            .map_err(|_| Error::BadCall("the token has invalid characters".to_owned()))?;
        value.set_sensitive(true);
        Ok(Self { rehearsal: Some(value), ..self })
    }

    /// A client that calls on behalf of this IP address, as a proxy does. A gateway believes that only from one of its
    /// trusted proxies, or in a rehearsal.
    pub fn forwarding_for(self, address: IpAddr) -> Self {
        Self { forwarded_for: HeaderValue::try_from(address.to_string()).ok(), ..self }
    }

    pub(crate) fn is_rehearsing(&self) -> bool {
        self.rehearsal.is_some()
    }

    /// Generates an idempotency key for a new request.
    pub fn new_key(&self) -> IdempotencyKey {
        let mut rng = self.rng.lock().unwrap_or_else(PoisonError::into_inner);
        IdempotencyKey::random(&mut *rng)
    }

    /// The statistics of all clients that share these connections.
    pub fn figures(&self) -> ClientStats {
        let counters = &self.shared.counters;
        ClientStats {
            attempts: counters.attempts.load(Ordering::Relaxed),
            turned_away: counters.turned_away.load(Ordering::Relaxed),
            unanswered: counters.unanswered.load(Ordering::Relaxed),
            failovers: counters.failovers.load(Ordering::Relaxed),
        }
    }

    /// The gateways, in the order given.
    pub fn gateways(&self) -> &[BaseUrl] {
        &self.shared.gateways
    }

    pub(crate) fn response_len_max(&self) -> usize {
        self.shared.settings.answer_len_max
    }

    /// A random number in `[0, 1)`.
    pub(crate) fn random_fraction(&self) -> f64 {
        let mut rng = self.rng.lock().unwrap_or_else(PoisonError::into_inner);
        f64::from(rng.next_u32()) / (f64::from(u32::MAX) + 1.0)
    }
}

/// A seed from the system's randomness.
#[expect(clippy::disallowed_types, reason = "a seed for callers that have none")]
pub fn entropy_seed() -> u64 {
    std::collections::hash_map::RandomState::new().build_hasher().finish()
}
