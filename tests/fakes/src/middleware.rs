//! Request middleware: fault injection, authentication, rate limits and idempotency.

use crate::books::Books;
use crate::call::{Answer, Call, Refusal};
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

fn reply(service: Service, answer: Answer) -> Reply {
    let (media, error): (_, fn(&Refusal) -> Value) = match service {
        Service::Stripe => ("application/json", stripe::objects::error),
        Service::Mollie => ("application/hal+json", mollie::objects::error),
    };
    let (status, body) = answer.unwrap_or_else(|refusal| (refusal.status, error(&refusal)));
    let headers = HeaderMap::from_iter([(http::header::CONTENT_TYPE, HeaderValue::from_static(media))]);
    Reply { status, headers, body: body.to_string().into() }
}
