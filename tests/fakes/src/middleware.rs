//! Request middleware: fault injection, authentication, rate limits and idempotency.

use crate::books::Books;
use crate::faults::ActiveFault;
use crate::idempotency::{KeyState, Keys};
use crate::rate_limits::Limits;
use crate::{Service, Trouble, mollie, stripe};
use http::{HeaderMap, HeaderValue, Method};
use serde_json::Value;
use std::time::Duration;
use vestibule_payments::Reply;

#[derive(Default)]
pub(crate) struct Middleware {
    pub(crate) trouble: ActiveFault,
    pub(crate) trouble_of_refunds: ActiveFault,
    pub(crate) limits: Limits,
    pub(crate) calls: u64,
    /// The calls that list everything of a period.
    pub(crate) listings: u64,
    keys: Keys,
}

pub(crate) struct Call<'a> {
    pub(crate) method: &'a Method,
    /// The path segments.
    pub(crate) path: Vec<&'a str>,
    pub(crate) query: &'a str,
    pub(crate) headers: &'a HeaderMap,
    pub(crate) body: &'a [u8],
}

/// The reason for rejecting a request without any change.
pub(crate) struct Refusal {
    pub(crate) status: u16,
    /// Stripe's `code`, or Mollie's `field`. It may be empty.
    pub(crate) code: &'static str,
    pub(crate) message: String,
    /// Whether the endpoint had started executing. Only then is the response stored under the idempotency key.
    pub(crate) is_stored: bool,
}

/// The status and the body of a success, or a refusal.
pub(crate) type Answer = Result<(u16, Value), Refusal>;

impl Middleware {
    /// Handles a request. Returns the response or a transport error, and the delay.
    pub(crate) fn receive(&mut self, books: &mut Books, call: &Call<'_>) -> (Result<Reply, String>, Duration) {
        self.calls += 1;
        self.listings += u64::from(
            call.method == Method::GET && (call.query.contains("created") || matches!(call.path[..], ["v2", _])),
        );
        call.log();
        let makes_refund = call.method == Method::POST && call.path.last() == Some(&"refunds");
        let of_refunds = if makes_refund { self.trouble_of_refunds.take() } else { None };
        let trouble = of_refunds.or_else(|| self.trouble.take());
        let delay = if let Some(Trouble::Slow(delay)) = trouble { delay } else { Duration::ZERO };
        let answer = match trouble {
            Some(Trouble::Down) => return (Err("the connection is refused".to_owned()), delay),
            Some(Trouble::Status(status)) => Err(Refusal::new(status, "", "The request was not processed.")),
            _ => self.admit(books, call).and_then(|()| self.execute_idempotently(books, call, trouble, delay)),
        };
        if trouble == Some(Trouble::LosesAnswer) {
            return (Err("the connection is reset".to_owned()), delay);
        }
        (Ok(answer.unwrap_or_else(|refusal| reply(books.service, Err(refusal)))), delay)
    }

    fn admit(&mut self, books: &Books, call: &Call<'_>) -> Result<(), Refusal> {
        if call.header("authorization").and_then(|it| it.strip_prefix("Bearer ")) != Some(&books.key) {
            return Err(Refusal::new(401, "", "The API key is missing or invalid."));
        }
        // Ids have an underscore, and the other parts of these paths have none.
        let shape: Vec<&str> = call.path.iter().map(|&part| if part.contains('_') { "*" } else { part }).collect();
        if !self.limits.admit(&format!("{} {}", call.method, shape.join("/"))) {
            return Err(Refusal::new(429, "rate_limit", "Too many requests."));
        }
        Ok(())
    }

    /// Executes a request unless its idempotency key was used before.
    fn execute_idempotently(
        &mut self,
        books: &mut Books,
        call: &Call<'_>,
        trouble: Option<Trouble>,
        delay: Duration,
    ) -> Result<Reply, Refusal> {
        let service = books.service;
        let content = call.content(books.service);
        let key = call.header("idempotency-key").filter(|_| call.method == Method::POST);
        if key.is_some_and(|key| !(1..=255).contains(&key.len())) {
            return Err(Refusal::new(400, "", "An idempotency key has 1 to 255 characters."));
        }
        match key.map_or(KeyState::New, |key| self.keys.look_up(service, key, &content, books.now)) {
            KeyState::New => {}
            KeyState::InUse => return Err(Refusal::new(409, "idempotency_key_in_use", "The key is in use.")),
            KeyState::OtherCall => {
                return Err(Refusal::new(400, "idempotency_error", "The key was first used with other parameters."));
            }
            KeyState::Answered(mut reply) => {
                reply.headers.insert("idempotent-replayed", HeaderValue::from_static("true"));
                if service == Service::Stripe && reply.status >= 400 {
                    reply.headers.insert("stripe-should-retry", HeaderValue::from_static("false"));
                }
                return Ok(reply);
            }
        }
        let answer = match (trouble, service) {
            (Some(Trouble::Stored500), _) => Err(Refusal::new(500, "", "An unknown error occurred.").stored()),
            (_, Service::Stripe) => stripe::answer(books, call),
            (_, Service::Mollie) => mollie::answer(books, call),
        };
        let is_stored = answer.as_ref().map_or_else(|refusal| refusal.is_stored, |_| true);
        let reply = reply(service, answer);
        if let Some(key) = key.filter(|_| is_stored) {
            self.keys.store(key, content, reply.clone(), books.now, delay);
        }
        Ok(reply)
    }
}

impl Call<'_> {
    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }

    /// Whether the request has this content type.
    pub(crate) fn is_of_type(&self, wanted: &str) -> bool {
        self.header("content-type").and_then(|it| it.split(';').next()) == Some(wanted)
    }

    /// The request content that is compared when an idempotency key is reused.
    fn content(&self, service: Service) -> String {
        let mut fields: Vec<&[u8]> = match service {
            Service::Stripe => self.body.split(|&byte| byte == b'&').collect(),
            Service::Mollie => vec![self.body],
        };
        fields.sort_unstable();
        format!("{}?{} {}", self.path.join("/"), self.query, String::from_utf8_lossy(&fields.join(&b'&')))
    }

    /// Appends the request to the file `$VESTIBULE_PROVIDER_LOG`, which `check_requests.py` reads.
    fn log(&self) {
        let Some(path) = std::env::var_os("VESTIBULE_PROVIDER_LOG") else { return };
        let line = serde_json::json!([
            self.method.as_str(),
            self.path,
            self.query,
            String::from_utf8_lossy(self.body),
            self.header("stripe-version")
        ]);
        let file = std::fs::OpenOptions::new().create(true).append(true).open(path);
        file.and_then(|mut it| std::io::Write::write_all(&mut it, format!("{line}\n").as_bytes()))
            .expect("the log is writable");
    }
}

impl Refusal {
    pub(crate) fn new(status: u16, code: &'static str, message: impl Into<String>) -> Self {
        Self { status, code, message: message.into(), is_stored: false }
    }

    pub(crate) fn stored(self) -> Self {
        Self { is_stored: true, ..self }
    }
}

fn reply(service: Service, answer: Answer) -> Reply {
    let (media, error): (_, fn(&Refusal) -> Value) = match service {
        Service::Stripe => ("application/json", stripe::objects::error),
        Service::Mollie => ("application/hal+json", mollie::objects::error),
    };
    let (status, body) = answer.unwrap_or_else(|refusal| (refusal.status, error(&refusal)));
    let headers = HeaderMap::from_iter([(http::header::CONTENT_TYPE, HeaderValue::from_static(media))]);
    Reply { status, headers, body: body.to_string().into() }
}
