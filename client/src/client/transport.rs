//! Sends requests, with timeouts, retries and failover. Nothing here is generic over an endpoint, so it is compiled
//! once for each connector.

use super::{Client, Connector, Shared};
use crate::request::RawRequest;
use crate::response::RawResponse;
use crate::{BaseUrl, Error, endpoints};
use bytes::Bytes;
use http::header::{self, HeaderName, HeaderValue};
use http::{Method, Request, Response, StatusCode};
use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper::body::Incoming;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout_at};

impl<C: Connector> Client<C> {
    /// Makes one attempt with these extra headers, and returns a response with the `expected` status before its body has
    /// arrived. If the gateway does not answer, the next call goes to the next one.
    pub(crate) async fn open(
        &self,
        call: RawRequest,
        headers: &[(&str, &str)],
        expected: StatusCode,
    ) -> Result<Response<Incoming>, Error> {
        self.shared.counters.attempts.fetch_add(1, Ordering::Relaxed);
        let position = self.shared.preferred.load(Ordering::Relaxed) % self.shared.gateways.len();
        let gateway = &self.shared.gateways[position];
        let mut request = call.to_http(gateway)?;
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
        let Ok(probe) = RawRequest::to_endpoint(&endpoints::IS_READY, ()).to_http(first) else { return };
        let response = tokio::time::timeout(settings.attempt_timeout, self.response_head(first, probe)).await;
        if matches!(response, Ok(Ok(head)) if !head.status().is_server_error()) {
            preferred.store(0, Ordering::Relaxed);
        }
    }

    /// Sends a call, retrying transient errors. Returns the first response that is neither 429 nor 5xx.
    pub(crate) async fn send(&self, call: RawRequest) -> Result<RawResponse, Error> {
        let settings = &self.shared.settings;
        let counters = &self.shared.counters;
        let deadline = Instant::now() + settings.call_timeout;
        let gateway_count = self.shared.gateways.len();
        let mut maybe_done = false;
        let mut attempt = 0;
        loop {
            attempt += 1;
            counters.attempts.fetch_add(1, Ordering::Relaxed);
            let position = self.shared.preferred.load(Ordering::Relaxed) % gateway_count;
            let gateway = &self.shared.gateways[position];
            let request = call.to_http(gateway)?;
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
        if let Some(address) = &self.forwarded_for {
            let name = if self.is_rehearsing() { "vestibule-rehearsal-address" } else { "x-forwarded-for" };
            request.headers_mut().insert(HeaderName::from_static(name), address.clone());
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
}

const fn is_unanswered(error: &Error) -> bool {
    matches!(error, Error::TimedOut { .. } | Error::Unreachable { .. } | Error::Lost { .. })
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
    use crate::Settings;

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
