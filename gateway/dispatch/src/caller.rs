//! [`Dispatcher`], the handle to the gateway, and [`Caller`], which sends calls on behalf of one outer request.

use crate::call::Call;
use crate::error::ApiError;
use axum::Router;
use axum::body::{Body, Bytes, to_bytes};
use axum::extract::{ConnectInfo, Request};
use axum::http::{Extensions, HeaderMap, HeaderName, HeaderValue, header};
use futures::FutureExt;
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use parking_lot::Mutex;
use serde_json::Value;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;
use tower::Service;
use vestibule_api::Code;

const IDEMPOTENCY_KEY: &str = "idempotency-key";
/// The request headers that reach the API. Cookies do not, so a page of another site cannot act as a signed-in user.
const REQUEST_HEADERS: [&str; 7] = [
    "accept-language",
    "authorization",
    "forwarded",
    IDEMPOTENCY_KEY,
    "traceparent",
    "x-forwarded-for",
    "x-request-id",
];
/// The response headers that reach the client.
const RESPONSE_HEADERS: [&str; 3] = ["idempotency-replayed", "ratelimit", "ratelimit-policy"];
/// The largest response has the 200,000 seats of a plan.
const RESPONSE_LEN_MAX: usize = 64 << 20;
const STREAM_RETRY_DELAY: Duration = Duration::from_secs(5);

/// Counts as one of the gateway's open streams until it is dropped. It yields once the gateway stops.
pub type StreamPermit = BoxStream<'static, ()>;

/// A handle to a gateway's JSON API. Clones are cheap.
#[derive(Clone)]
pub struct Dispatcher {
    api: Router,
    open_stream: Arc<dyn Fn() -> Option<StreamPermit> + Send + Sync>,
    /// A request header that reaches the API besides [`REQUEST_HEADERS`].
    label_header: Option<HeaderName>,
    /// The permit to parse a large list of seats.
    pub(crate) large_reads: Arc<Semaphore>,
}

impl Dispatcher {
    /// Takes the gateway's router, and a function that returns `None` if the gateway has too many streams.
    pub fn new(api: Router, open_stream: impl Fn() -> Option<StreamPermit> + Send + Sync + 'static) -> Self {
        Self { api, open_stream: Arc::new(open_stream), label_header: None, large_reads: Arc::new(Semaphore::new(1)) }
    }

    /// Also passes on the header in which a proxy labels a request for review, if the gateway has one.
    pub fn with_label_header(self, label_header: Option<HeaderName>) -> Self {
        Self { label_header, ..self }
    }

    /// The sender of the outer request that has these headers and extensions.
    pub fn caller(&self, outer: &HeaderMap, extensions: &Extensions) -> Caller {
        let mut headers = select(outer, &REQUEST_HEADERS);
        if let Some(name) = &self.label_header
            && let Some(value) = outer.get_all(name).iter().next_back()
        {
            headers.insert(name, value.clone());
        }
        let peer = extensions.get().copied();
        Caller { dispatcher: self.clone(), headers, peer, response_headers: Arc::default() }
    }
}

/// Calls the API with the credentials and the address of an outer request.
#[derive(Clone)]
pub struct Caller {
    pub(crate) dispatcher: Dispatcher,
    headers: HeaderMap,
    peer: Option<ConnectInfo<SocketAddr>>,
    response_headers: Arc<Mutex<HeaderMap>>,
}

impl Caller {
    /// Replaces the `Authorization` header, which browsers cannot set on a WebSocket.
    pub fn set_authorization(&mut self, value: HeaderValue) {
        self.headers.insert(header::AUTHORIZATION, value);
    }

    /// Sends a call, and returns its JSON body, or `null` if it has none.
    pub fn send(&self, call: Call) -> BoxFuture<'_, Result<Value, ApiError>> {
        async move {
            let body = read(self.open(call).await?).await?;
            if body.is_empty() {
                return Ok(Value::Null);
            }
            serde_json::from_slice(&body).map_err(|error| ApiError::unreadable(&error))
        }
        .boxed()
    }

    /// The rate limit and idempotency headers of the latest response.
    pub fn response_headers(&self) -> HeaderMap {
        self.response_headers.lock().clone()
    }

    /// Registers a stream that no API route counts.
    pub fn open_stream(&self) -> Result<StreamPermit, ApiError> {
        let refusal = || ApiError::new(Code::TooManyStreams, Code::TooManyStreams.meaning());
        (self.dispatcher.open_stream)().ok_or_else(|| refusal().retry_in(STREAM_RETRY_DELAY))
    }

    /// Sends a call, and returns the unread body of a successful response.
    pub(crate) async fn open(&self, call: Call) -> Result<Body, ApiError> {
        let request = self.request(call)?;
        // A router is always ready.
        let answer = self.dispatcher.api.clone().call(request);
        let Ok(response) = answer.await;
        let (head, body) = response.into_parts();
        *self.response_headers.lock() = select(&head.headers, &RESPONSE_HEADERS);
        if head.status.is_success() {
            return Ok(body);
        }
        let retry_after = head.headers.get(header::RETRY_AFTER).and_then(|secs| secs.to_str().ok()?.parse().ok());
        Err(ApiError::from_problem(&read(body).await?, retry_after))
    }

    fn request(&self, call: Call) -> Result<Request, ApiError> {
        let mut request = Request::new(call.body.map_or_else(Body::empty, |body| body.to_string().into()));
        *request.method_mut() = call.method;
        *request.uri_mut() =
            call.target.parse().map_err(|_| ApiError::new(Code::MalformedRequest, "the arguments are too long"))?;
        *request.headers_mut() = self.headers.clone();
        request.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
        if let Some(key) = call.idempotency_key {
            // The API refuses an empty key with its usual error.
            let key = HeaderValue::try_from(key).unwrap_or(HeaderValue::from_static(""));
            request.headers_mut().insert(IDEMPOTENCY_KEY, key);
        }
        if let Some(peer) = self.peer {
            request.extensions_mut().insert(peer);
        }
        Ok(request)
    }
}

pub(crate) async fn read(body: Body) -> Result<Bytes, ApiError> {
    to_bytes(body, RESPONSE_LEN_MAX).await.map_err(|error| ApiError::unreadable(&error))
}

/// Copies all values of the named headers, in their order.
fn select(headers: &HeaderMap, names: &[&str]) -> HeaderMap {
    let selected = headers.iter().filter(|(name, _)| names.contains(&name.as_str()));
    selected.map(|(name, value)| (name.clone(), value.clone())).collect()
}
