//! The HTTP client core: timeouts, retries, failover and response parsing.

use crate::path::segment;
use crate::{BadUrl, BaseUrl, Error, Problem, Token, Versioned};
use bytes::Bytes;
use http::header::{self, HeaderMap, HeaderName, HeaderValue};
use http::{Method, Request, Response, StatusCode};
use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper::body::Incoming;
use hyper_util::client::legacy;
use hyper_util::client::legacy::connect::{Connect, HttpConnector};
use hyper_util::rt::{TokioExecutor, TokioTimer};
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt;
use std::hash::{BuildHasher, Hasher};
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout_at};

/// Opens connections: [`HttpConnector`], or a simulated network's connector.
pub trait Connector: Connect + Clone + Send + Sync + 'static {}

impl<C: Connect + Clone + Send + Sync + 'static> Connector for C {}

/// Timeouts, retries and limits of a client.
#[derive(Debug, Clone)]
pub struct Settings {
    /// How long one attempt may take, including its whole response.
    pub attempt_timeout: Duration,
    /// How long a call may take, including all retries and pauses.
    pub call_timeout: Duration,
    /// How many attempts a call makes at most.
    pub attempts_max: u32,
    /// The initial retry backoff. It doubles with each retry, and jitter shortens it by up to half.
    pub pause_min: Duration,
    /// The maximum backoff. A longer `Retry-After` is respected if the call's deadline allows.
    pub pause_max: Duration,
    /// The maximum response size, in bytes.
    pub answer_len_max: usize,
    /// How many idle connections to each gateway are kept open.
    pub idle_connections_max: usize,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            attempt_timeout: Duration::from_secs(10),
            call_timeout: Duration::from_secs(30),
            attempts_max: 6,
            pause_min: Duration::from_millis(50),
            pause_max: Duration::from_secs(2),
            answer_len_max: 32 << 20,
            idle_connections_max: 32,
        }
    }
}

/// An idempotency key. Requests with the same key are executed once and get the same response.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IdempotencyKey(String);

impl IdempotencyKey {
    /// A key chosen by the caller: 1 to 255 visible ASCII characters.
    pub fn new(key: impl Into<String>) -> Result<Self, Error> {
        let key = key.into();
        let fits = (1..=255).contains(&key.len()) && key.bytes().all(|byte| byte.is_ascii_graphic());
        if fits {
            Ok(Self(key))
        } else {
            Err(Error::BadCall("an idempotency key is 1 to 255 visible ASCII characters".to_owned()))
        }
    }

    /// The key as it is sent.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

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
        Self { shared: self.shared.clone(), rng: self.rng.clone(), rehearsal: self.rehearsal.clone() }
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
        Ok(Self { shared, rng: Arc::new(Mutex::new(ChaCha8Rng::seed_from_u64(seed))), rehearsal: None })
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

    pub(crate) fn is_rehearsing(&self) -> bool {
        self.rehearsal.is_some()
    }

    /// Generates an idempotency key for a new request.
    pub fn new_key(&self) -> IdempotencyKey {
        let mut rng = self.rng.lock().unwrap_or_else(PoisonError::into_inner);
        IdempotencyKey(format!("{:016x}{:016x}", rng.next_u64(), rng.next_u64()))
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

    /// Sends a call and reads its response as JSON.
    pub(crate) async fn fetch_json<T: DeserializeOwned>(&self, call: Call<'_>) -> Result<T, Error> {
        self.send(call).await?.json()
    }

    /// Like [`fetch_json`](Self::fetch_json), and also reads the `ETag`.
    pub(crate) async fn fetch_versioned<T: DeserializeOwned>(&self, call: Call<'_>) -> Result<Versioned<T>, Error> {
        let answer = self.send(call).await?;
        let tag = answer.headers.get(header::ETAG).and_then(|tag| tag.to_str().ok());
        let version = tag.and_then(|tag| tag.trim_start_matches("W/").trim_matches('"').parse().ok());
        Ok(Versioned { value: answer.json()?, version })
    }

    pub(crate) fn response_len_max(&self) -> usize {
        self.shared.settings.answer_len_max
    }

    /// Makes one attempt with these extra headers, and returns a response with the `expected` status before its body has
    /// arrived. If the gateway does not answer, the next call goes to the next one.
    pub(crate) async fn open(
        &self,
        call: Call<'_>,
        headers: &[(&str, &str)],
        expected: StatusCode,
    ) -> Result<Response<Incoming>, Error> {
        self.shared.counters.attempts.fetch_add(1, Ordering::Relaxed);
        let position = self.shared.preferred.load(Ordering::Relaxed) % self.shared.gateways.len();
        let gateway = &self.shared.gateways[position];
        let body = call.body?;
        let mut request = Self::request(gateway, &call.method, &call.path, call.token, None, &body, call.media)?;
        for &(name, value) in headers {
            let header = HeaderName::try_from(name).ok().zip(HeaderValue::try_from(value).ok());
            let (name, value) = header.ok_or_else(|| Error::BadCall(format!("the header {name} is not valid")))?;
            request.headers_mut().insert(name, value);
        }
        let opening = async {
            let response = self.response_head(gateway, request).await?;
            if response.status() == expected {
                return Ok(response);
            }
            let status = self.read_response(gateway, response).await?.status.as_u16();
            Err(Error::Malformed { status, reason: format!("expected the status {expected}") })
        };
        let after = self.shared.settings.attempt_timeout;
        let opened = tokio::time::timeout(after, opening).await.unwrap_or(Err(Error::TimedOut { after }));
        if opened.as_ref().is_err_and(is_unanswered) {
            self.fail_over(position);
        }
        opened
    }

    /// Counts an unanswered attempt at the gateway at `position`, and prefers the next one.
    fn fail_over(&self, position: usize) {
        let counters = &self.shared.counters;
        let next = (position + 1) % self.shared.gateways.len();
        counters.unanswered.fetch_add(1, Ordering::Relaxed);
        let moved = self.shared.preferred.compare_exchange(position, next, Ordering::Relaxed, Ordering::Relaxed);
        if moved.is_ok() && next != position {
            counters.failovers.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// After a failover, prefers the first gateway again if it answers.
    pub(crate) async fn fail_back(&self) {
        let Shared { gateways, preferred, settings, .. } = &*self.shared;
        let Some(first) = gateways.first().filter(|_| preferred.load(Ordering::Relaxed) != 0) else { return };
        let Ok(probe) = Self::request(first, &Method::GET, "/health/ready", None, None, &None, "") else { return };
        let response = tokio::time::timeout(settings.attempt_timeout, self.response_head(first, probe)).await;
        if matches!(response, Ok(Ok(head)) if !head.status().is_server_error()) {
            preferred.store(0, Ordering::Relaxed);
        }
    }

    /// Sends a call whose response has no content.
    pub(crate) async fn send_no_content(&self, call: Call<'_>) -> Result<(), Error> {
        self.send(call).await.map(|_| ())
    }

    /// Sends a call, retrying transient errors. Returns the first response that is neither 429 nor 5xx.
    pub(crate) async fn send(&self, call: Call<'_>) -> Result<RawResponse, Error> {
        let settings = &self.shared.settings;
        let counters = &self.shared.counters;
        let deadline = Instant::now() + settings.call_timeout;
        let body = call.body?;
        let gateway_count = self.shared.gateways.len();
        let mut maybe_done = false;
        let mut attempt = 0;
        loop {
            attempt += 1;
            counters.attempts.fetch_add(1, Ordering::Relaxed);
            let position = self.shared.preferred.load(Ordering::Relaxed) % gateway_count;
            let gateway = &self.shared.gateways[position];
            let mut request =
                Self::request(gateway, &call.method, &call.path, call.token, call.key.as_ref(), &body, call.media)?;
            if let Some(tag) = &call.if_match {
                request.headers_mut().insert(header::IF_MATCH, tag.clone());
            }
            if let Some(cookies) = call.page_cookies.as_deref().and_then(|it| HeaderValue::from_str(it).ok()) {
                let headers = request.headers_mut();
                headers.insert(header::COOKIE, cookies);
                headers.insert(header::ACCEPT, HeaderValue::from_static("text/html"));
                headers.insert("sec-fetch-site", HeaderValue::from_static("same-origin"));
            }
            let begun = Instant::now();
            let attempt_deadline = deadline.min(begun + settings.attempt_timeout);
            let error = match timeout_at(attempt_deadline, self.attempt(gateway, request)).await {
                Ok(Ok(answer)) => return Ok(answer),
                Ok(Err(error)) => error,
                Err(_) => Error::TimedOut { after: settings.attempt_timeout },
            };
            maybe_done |= call.method != Method::GET && error.is_outcome_unknown();
            let unanswered = is_unanswered(&error);
            if unanswered {
                self.fail_over(position);
            } else if error.problem().is_some_and(|problem| matches!(problem.status, 429 | 503)) {
                counters.turned_away.fetch_add(1, Ordering::Relaxed);
            }

            let pause = if unanswered && (attempt as usize) < gateway_count {
                Duration::ZERO // Fail over without backoff.
            } else {
                self.backoff(attempt, error.problem().and_then(|problem| problem.retry_after))
            };
            // Retry only if the attempt has time to finish. Otherwise its timeout would turn a definite refusal into an
            // unknown outcome.
            let needed = if unanswered { pause } else { pause + begun.elapsed() * 5 / 4 };
            let again =
                error.is_worth_repeating() && attempt < settings.attempts_max && Instant::now() + needed < deadline;
            if !again {
                // A 4xx response to a retry is returned as is, although the first attempt's outcome stays unknown.
                let answered = error.problem().is_some_and(|problem| problem.status < 500 && problem.status != 429);
                let unknown = maybe_done && !answered;
                return Err(if unknown { Error::OutcomeUnknown { last: Box::new(error) } } else { error });
            }
            sleep(pause).await;
        }
    }

    /// Makes one attempt at one gateway. Any status other than 2xx or 304 is an error.
    async fn attempt(&self, gateway: &BaseUrl, request: Request<Full<Bytes>>) -> Result<RawResponse, Error> {
        let is_page = request.headers().contains_key(header::COOKIE);
        let mut response = self.response_head(gateway, request).await?;
        // A form that succeeds redirects.
        if is_page && response.status() == StatusCode::SEE_OTHER {
            *response.status_mut() = StatusCode::OK;
        }
        self.read_response(gateway, response).await
    }

    async fn response_head(
        &self,
        gateway: &BaseUrl,
        mut request: Request<Full<Bytes>>,
    ) -> Result<Response<Incoming>, Error> {
        if let Some(token) = &self.rehearsal {
            request.headers_mut().insert(HeaderName::from_static("vestibule-rehearsal"), token.clone());
        }
        self.shared.http.request(request).await.map_err(|error| {
            let gateway = gateway.to_string();
            let reason = format_error_chain(&error);
            if error.is_connect() { Error::Unreachable { gateway, reason } } else { Error::Lost { gateway, reason } }
        })
    }

    async fn read_response(&self, gateway: &BaseUrl, response: Response<Incoming>) -> Result<RawResponse, Error> {
        let (head, body) = response.into_parts();
        let limit = self.shared.settings.answer_len_max;
        let body = Limited::new(body, limit).collect().await.map_err(|error| {
            if error.is::<LengthLimitError>() {
                Error::TooLarge { limit }
            } else {
                Error::Lost { gateway: gateway.to_string(), reason: error.to_string() }
            }
        })?;
        let answer = RawResponse { status: head.status, headers: head.headers, body: body.to_bytes() };
        if answer.status.is_success() || answer.status == StatusCode::NOT_MODIFIED {
            Ok(answer)
        } else {
            Err(answer.into_error())
        }
    }

    fn request(
        gateway: &BaseUrl,
        method: &Method,
        path: &str,
        token: Option<&Token>,
        key: Option<&IdempotencyKey>,
        body: &Option<Bytes>,
        media: &'static str,
    ) -> Result<Request<Full<Bytes>>, Error> {
        let uri = gateway.join(path).ok_or_else(|| Error::BadCall(format!("{path} is not a path")))?;
        let mut request = Request::builder().method(method).uri(uri).header(header::HOST, gateway.host());
        request = request.header(header::ACCEPT, "application/json, application/problem+json");
        if let Some(token) = token {
            let mut value = HeaderValue::from_str(&format!("Bearer {}", token.as_str()))
                .map_err(|_| Error::BadCall("the token has invalid characters".to_owned()))?;
            value.set_sensitive(true);
            request = request.header(header::AUTHORIZATION, value);
        }
        if let Some(key) = key {
            request = request.header(HeaderName::from_static("idempotency-key"), key.as_str());
        }
        if body.is_some() {
            request = request.header(header::CONTENT_TYPE, media);
        }
        let body = Full::new(body.clone().unwrap_or_default());
        request.body(body).map_err(|error| Error::BadCall(error.to_string()))
    }

    /// The backoff after attempt number `attempt`.
    fn backoff(&self, attempt: u32, retry_after: Option<Duration>) -> Duration {
        let settings = &self.shared.settings;
        let doubled = settings.pause_min.saturating_mul(1 << (attempt - 1).min(20)).min(settings.pause_max);
        // Jitter picks 50 to 100% of the backoff. `Retry-After` is never shortened, but extended by up to 25% per
        // attempt, because the server may underestimate the number of clients.
        match retry_after {
            Some(wish) if wish >= doubled => wish + wish.mul_f64(self.random_fraction() * f64::from(attempt) / 4.0),
            _ => doubled.mul_f64(0.5 + self.random_fraction() / 2.0).max(retry_after.unwrap_or_default()),
        }
    }

    /// A random number in `[0, 1)`.
    pub(crate) fn random_fraction(&self) -> f64 {
        let mut rng = self.rng.lock().unwrap_or_else(PoisonError::into_inner);
        f64::from(rng.next_u32()) / (f64::from(u32::MAX) + 1.0)
    }
}

const fn is_unanswered(error: &Error) -> bool {
    matches!(error, Error::TimedOut { .. } | Error::Unreachable { .. } | Error::Lost { .. })
}

/// A seed from the system's randomness.
#[expect(clippy::disallowed_types, reason = "a seed for callers that have none")]
pub fn entropy_seed() -> u64 {
    std::collections::hash_map::RandomState::new().build_hasher().finish()
}

const JSON: &str = "application/json";

/// A request to send.
pub(crate) struct Call<'a> {
    pub(crate) method: Method,
    pub(crate) path: String,
    pub(crate) token: Option<&'a Token>,
    pub(crate) key: Option<IdempotencyKey>,
    pub(crate) if_match: Option<HeaderValue>,
    /// Set for a page or its form: the cookies that a browser would send.
    pub(crate) page_cookies: Option<String>,
    pub(crate) body: Result<Option<Bytes>, Error>,
    /// The content type of the body.
    pub(crate) media: &'static str,
}

impl<'a> Call<'a> {
    /// A call to `path` under `/api/v1`.
    pub(crate) fn new(method: Method, path: impl AsRef<str>) -> Self {
        let path = format!("/api/v1{}", path.as_ref());
        Self { method, path, token: None, key: None, if_match: None, page_cookies: None, body: Ok(None), media: JSON }
    }

    /// A call to a path that is not under `/api/v1`.
    pub(crate) fn get_at_root(path: &str) -> Self {
        Self { path: path.to_owned(), ..Self::get("") }
    }

    pub(crate) fn get(path: impl AsRef<str>) -> Self {
        Self::new(Method::GET, path)
    }

    pub(crate) fn post(path: impl AsRef<str>) -> Self {
        Self::new(Method::POST, path)
    }

    pub(crate) fn token(mut self, token: &'a Token) -> Self {
        self.token = Some(token);
        self
    }

    pub(crate) fn optional_token(self, token: Option<&'a Token>) -> Self {
        Self { token, ..self }
    }

    pub(crate) fn key(mut self, key: &IdempotencyKey) -> Self {
        self.key = Some(key.clone());
        self
    }

    /// Sets `If-Match`, so that the call fails unless the resource is still at this version.
    pub(crate) fn version(mut self, version: Option<u64>) -> Self {
        let tag =
            |version| HeaderValue::from_str(&format!("\"{version}\"")).expect("digits in quotes are visible ASCII");
        self.if_match = version.map(tag);
        self
    }

    /// Adds a parameter to the query, if it has a value.
    pub(crate) fn query(mut self, name: &str, value: Option<&str>) -> Self {
        if let Some(value) = value {
            let separator = if self.path.contains('?') { '&' } else { '?' };
            self.path += &format!("{separator}{name}={}", segment(value));
        }
        self
    }

    /// Adds the pagination parameters.
    pub(crate) fn page(self, limit: Option<u32>, cursor: Option<&str>) -> Self {
        self.query("limit", limit.map(|limit| limit.to_string()).as_deref()).query("cursor", cursor)
    }

    pub(crate) fn json<T: Serialize + ?Sized>(mut self, body: &T) -> Self {
        self.body = match serde_json::to_vec(body) {
            Ok(bytes) => Ok(Some(bytes.into())),
            Err(error) => Err(Error::BadCall(error.to_string())),
        };
        self
    }

    /// Sets an encoded form as the body.
    pub(crate) fn form(self, form: String) -> Self {
        Self { body: Ok(Some(form.into())), media: "application/x-www-form-urlencoded", ..self }
    }

    /// Sets a file of any kind as the body.
    pub(crate) fn file(mut self, file: Bytes) -> Self {
        self.body = Ok(Some(file));
        self.media = "application/octet-stream";
        self
    }
}

/// A response.
#[derive(Debug)]
pub(crate) struct RawResponse {
    pub(crate) status: StatusCode,
    pub(crate) headers: HeaderMap,
    pub(crate) body: Bytes,
}

impl RawResponse {
    pub(crate) fn json<T: DeserializeOwned>(&self) -> Result<T, Error> {
        serde_json::from_slice(&self.body)
            .map_err(|error| Error::Malformed { status: self.status.as_u16(), reason: error.to_string() })
    }

    fn into_error(self) -> Error {
        let status = self.status.as_u16();
        // Only the seconds form of `Retry-After` is parsed, because gateways never send the date form.
        let retry_after = self.headers.get(header::RETRY_AFTER).and_then(|value| value.to_str().ok());
        let retry_after = retry_after.and_then(|text| text.parse().ok()).map(Duration::from_secs);
        let mut problem = match serde_json::from_slice::<Problem>(&self.body) {
            Ok(problem) => problem,
            // A reverse proxy may report overload in its own format.
            Err(_) if matches!(status, 429 | 502 | 503 | 504) => Problem {
                kind: String::new(),
                title: String::new(),
                status,
                detail: "not a problem+json".to_owned(),
                code: String::new(),
                request_id: None,
                retry_after: None,
                extra: serde_json::Map::new(),
            },
            Err(error) => return Error::Malformed { status, reason: error.to_string() },
        };
        problem.status = status;
        problem.retry_after = retry_after;
        Error::Refused(Box::new(problem))
    }
}

/// Formats an error with all its causes, because hyper's own message is only "client error (Connect)".
fn format_error_chain(error: &dyn std::error::Error) -> String {
    let mut text = error.to_string();
    let mut cause = error.source();
    while let Some(error) = cause {
        text += &format!(": {error}");
        cause = error.source();
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backoff_grows_and_respects_retry_after() {
        let client = Client::new(["http://127.0.0.1:1"], Settings::default(), 1).expect("a URL");
        let pauses = |attempt, asked: Option<u64>| {
            let draw = |_| client.backoff(attempt, asked.map(Duration::from_secs)).as_secs_f64();
            let pauses: Vec<f64> = (0..1_000).map(draw).collect();
            (pauses.iter().copied().fold(f64::MAX, f64::min), pauses.iter().copied().fold(0.0, f64::max))
        };
        // The attempt number, `Retry-After`, and the expected bounds of the backoff.
        for (attempt, asked, least, most) in [
            (1, None, 0.025, 0.05),
            (9, None, 1.0, 2.0),
            (1, Some(10), 10.0, 12.5),
            (4, Some(10), 10.0, 20.0),
            (6, Some(1), 1.0, 1.6),
        ] {
            let (shortest, longest) = pauses(attempt, asked);
            let few = (most - least) / 20.0;
            let case = format!("{attempt} {asked:?}: {shortest} {longest}");
            assert!((least..least + few).contains(&shortest), "{case}");
            assert!((most - few..=most).contains(&longest), "{case}");
        }
    }
}
