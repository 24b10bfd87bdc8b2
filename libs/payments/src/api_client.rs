//! The HTTP client for provider APIs, with rate limiting and retries.

use crate::ProviderError;
use crate::rate_limit::RateLimiter;
use bytes::Bytes;
use futures::future::BoxFuture;
use http::{HeaderMap, HeaderName, HeaderValue, Method};
use serde::de::DeserializeOwned;
use std::sync::Arc;
use std::time::Duration;
use vestibule_outbound::{Address, Outbound};

/// The backoff between attempts.
const RETRY_DELAYS: [Duration; 3] = [Duration::from_millis(500), Duration::from_secs(1), Duration::from_secs(2)];

/// The maximum size of a response, in bytes. Stripe's lists of disputes include their evidence.
const RESPONSE_LEN_MAX: usize = 4 << 20;

/// The HTTP transport for provider requests. [`Outbound`] is the network implementation.
pub trait Transport: Send + Sync + 'static {
    /// Sends a request. An error explains why there is no response; the provider may still have received the request.
    fn send(
        &self,
        method: Method,
        url: String,
        headers: HeaderMap,
        body: Bytes,
    ) -> BoxFuture<'_, Result<Reply, String>>;
}

/// A provider's HTTP response.
#[derive(Debug, Clone, Default)]
pub struct Reply {
    /// The HTTP status.
    pub status: u16,
    /// The headers.
    pub headers: HeaderMap,
    /// The body.
    pub body: Bytes,
}

impl Transport for Outbound {
    fn send(
        &self,
        method: Method,
        url: String,
        headers: HeaderMap,
        body: Bytes,
    ) -> BoxFuture<'_, Result<Reply, String>> {
        Box::pin(async move {
            let address = Address::of_operator(&url).map_err(|error| error.to_string())?;
            let answer = self.send_with_limit(method, &address, headers, body, RESPONSE_LEN_MAX).await;
            let answer = answer.map_err(|error| error.to_string())?;
            Ok(Reply { status: answer.status, headers: answer.headers, body: answer.body })
        })
    }
}

/// An API request.
pub(crate) struct Call {
    /// The rate limit bucket.
    pub(crate) endpoint: &'static str,
    pub(crate) method: Method,
    pub(crate) path: String,
    /// Its idempotency key.
    pub(crate) idempotency_key: Option<String>,
    pub(crate) body: String,
}

impl Call {
    pub(crate) fn get(endpoint: &'static str, path: String) -> Self {
        Self { endpoint, method: Method::GET, path, idempotency_key: None, body: String::new() }
    }

    pub(crate) fn post(endpoint: &'static str, path: String, key: Option<String>, body: String) -> Self {
        Self { endpoint, method: Method::POST, path, idempotency_key: key, body }
    }
}

/// The API client for one provider account.
pub(crate) struct ApiClient {
    pub(crate) transport: Arc<dyn Transport>,
    pub(crate) base: String,
    /// The headers sent with every request, including the API key.
    pub(crate) headers: HeaderMap,
    pub(crate) limiter: RateLimiter,
    /// Extracts the message from an error response body.
    pub(crate) reason: fn(&serde_json::Value) -> String,
}

impl ApiClient {
    /// Sends a request and parses the response. Returns `None` for 404.
    pub(crate) async fn request_optional<T: DeserializeOwned>(&self, call: Call) -> Result<Option<T>, ProviderError> {
        let reply = self.send_with_retries(&call).await?;
        let reason = || {
            let body = serde_json::from_slice(&reply.body).unwrap_or_default();
            let reason: String = without_keys(&(self.reason)(&body)).chars().take(300).collect();
            format!("{} {reason}", reply.status)
        };
        match reply.status {
            200..300 => serde_json::from_slice(&reply.body)
                .map(Some)
                .map_err(|error| ProviderError::NoAnswer(format!("cannot parse the response: {error}"))),
            // Omit the error message, which may quote the API key.
            401 => Err(ProviderError::BadKey(reply.status.to_string())),
            // The message names the permission that a restricted key lacks.
            403 => Err(ProviderError::BadKey(reason())),
            404 => Ok(None),
            _ if is_duplicate_refund(&reply) => Err(ProviderError::TooSoon),
            429 => Err(ProviderError::Busy),
            400 | 402 | 410 | 422 => Err(ProviderError::Refused(reason())),
            _ => Err(ProviderError::NoAnswer(reason())),
        }
    }

    /// Requests a resource that must exist. A 404 means that the API key now belongs to a different account.
    pub(crate) async fn request<T: DeserializeOwned>(&self, call: Call) -> Result<T, ProviderError> {
        self.request_optional(call)
            .await?
            .ok_or_else(|| ProviderError::BadKey("404: the resource does not exist in this account".to_owned()))
    }

    async fn send_with_retries(&self, call: &Call) -> Result<Reply, ProviderError> {
        let mut headers = self.headers.clone();
        if let Some(key) = call.idempotency_key.as_deref().and_then(|key| HeaderValue::from_str(key).ok()) {
            headers.insert(HeaderName::from_static("idempotency-key"), key);
        }
        let url = format!("{}{}", self.base, call.path);
        let body = Bytes::from(call.body.clone());
        let mut pauses = RETRY_DELAYS.iter();
        loop {
            self.limiter.wait(call.endpoint).await?;
            let reply = self.transport.send(call.method.clone(), url.clone(), headers.clone(), body.clone()).await;
            if let Some(duration) = reply.as_ref().ok().and_then(retry_after) {
                self.limiter.pause(duration);
            }
            match pauses.next().filter(|_| reply.as_ref().map_or(true, is_retryable)) {
                Some(pause) => tokio::time::sleep(*pause).await,
                None => return reply.map_err(ProviderError::NoAnswer),
            }
        }
    }
}

/// Replaces every word of a provider's message that could be an API key.
fn without_keys(message: &str) -> String {
    let is_key = |word: &str| ["live_", "test_", "access_"].iter().any(|mark| word.contains(mark));
    message.split_whitespace().map(|word| if is_key(word) { "[key]" } else { word }).collect::<Vec<_>>().join(" ")
}

/// Logs a status that this version does not know. The caller treats it as pending.
pub(crate) fn log_unknown_status(reference: &str, status: &str) {
    tracing::warn!(event = "provider_status_unknown", reference, status, "unknown status at the payment provider");
}

/// How long a provider that is overloaded asks for no requests (RFC 9110, section 10.2.3). A date is compared with the
/// provider's own clock.
fn retry_after(reply: &Reply) -> Option<Duration> {
    if !matches!(reply.status, 429 | 503) {
        return None;
    }
    let header = |name| reply.headers.get(name)?.to_str().ok();
    let value = header(http::header::RETRY_AFTER)?.trim();
    if let Ok(secs) = value.parse() {
        return Some(Duration::from_secs(secs));
    }
    let time = |text| jiff::fmt::rfc2822::DateTimeParser::new().parse_timestamp(text).ok();
    time(value)?.duration_since(time(header(http::header::DATE)?)?).try_into().ok()
}

/// Whether a retry may get a different response.
fn is_retryable(reply: &Reply) -> bool {
    match reply.headers.get("stripe-should-retry") {
        Some(advice) => advice == "true",
        None => matches!(reply.status, 409 | 429 | 500..) && !is_duplicate_refund(reply),
    }
}

/// For an hour, Mollie rejects a second refund of the same amount on one payment. Only the message distinguishes this
/// from an idempotency key conflict.
fn is_duplicate_refund(reply: &Reply) -> bool {
    reply.status == 409 && String::from_utf8_lossy(&reply.body).to_lowercase().contains("duplicate refund")
}

/// Builds the headers for bearer authentication. The key is marked sensitive, so that it is never logged.
pub(crate) fn headers(key: &str, others: &[(&'static str, &str)]) -> Result<HeaderMap, http::Error> {
    let mut bearer = HeaderValue::from_str(&format!("Bearer {key}"))?;
    bearer.set_sensitive(true);
    let mut headers = HeaderMap::from_iter([(http::header::AUTHORIZATION, bearer)]);
    for (name, value) in others {
        headers.insert(HeaderName::from_static(name), HeaderValue::from_str(value)?);
    }
    Ok(headers)
}

/// Whether a provider's id is safe to use in a URL path and to store in the engine.
pub(crate) fn is_reference(text: &str) -> bool {
    let is_plain = text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte));
    is_plain && (1..=vestibule_engine::REFERENCE_LEN_MAX).contains(&text.len())
}

/// Validates a hosted payment's id and the checkout URL that the buyer will be redirected to.
pub(crate) fn checkout_redirect(reference: String, url: Option<String>) -> Result<crate::BeginOutcome, ProviderError> {
    let is_page = |url: &String| Address::of_operator(url.split('#').next().unwrap_or_default()).is_ok();
    match url.filter(|url| is_page(url) && url.len() <= vestibule_engine::URL_LEN_MAX) {
        Some(url) if is_reference(&reference) => Ok(crate::BeginOutcome::Away { reference, url }),
        _ => Err(ProviderError::Refused("the response has no valid checkout URL or payment id".to_owned())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pause(status: u16, value: &'static str) -> Option<u64> {
        let headers = [(http::header::RETRY_AFTER, value), (http::header::DATE, "Mon, 04 Jan 2027 10:00:00 GMT")];
        let headers = headers.into_iter().map(|(name, value)| (name, HeaderValue::from_static(value))).collect();
        retry_after(&Reply { status, headers, ..Reply::default() }).map(|it| it.as_secs())
    }

    #[test]
    fn retry_after_is_seconds_or_a_date() {
        assert_eq!(pause(429, "8"), Some(8));
        assert_eq!(pause(503, "Mon, 04 Jan 2027 10:00:30 GMT"), Some(30));
        assert_eq!(pause(429, "Mon, 04 Jan 2027 09:00:00 GMT"), None);
        assert_eq!(pause(429, "soon"), None);
        assert_eq!(pause(200, "8"), None);
    }
}
