//! Single calls, with and without failures: retries, deadlines, limits, failover.

use axum::Router;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use vestibule_client::{Client, Error, HoldRequest, IdempotencyKey, PassState, Settings, Token};

/// The mock server's scripted reaction to one request.
enum MockReply {
    Respond(u16, &'static str),
    /// Rejects with `Retry-After`, in seconds.
    RetryAfter(u16, &'static str),
    /// Delays the response.
    Stall(Duration),
    /// Drops the connection in the middle of the response.
    CutOff,
}

struct Server {
    replies: Mutex<VecDeque<MockReply>>,
    /// Method, path, idempotency key and authorization of each request.
    requests: Mutex<Vec<String>>,
}

async fn serve(replies: impl IntoIterator<Item = MockReply>) -> (String, Arc<Server>) {
    let server = Arc::new(Server { replies: Mutex::new(replies.into_iter().collect()), requests: Mutex::default() });
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let router = Router::new().fallback(handle).with_state(server.clone());
    tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
    (url, server)
}

async fn handle(State(server): State<Arc<Server>>, request: Request) -> Response {
    let (head, _) = request.into_parts();
    let header = |name: &str| head.headers.get(name).map_or("-", |value| value.to_str().unwrap()).to_owned();
    let key = header("idempotency-key");
    let authorization = header("authorization");
    server.requests.lock().unwrap().push(format!("{} {} {key} {authorization}", head.method, head.uri));
    let reply = server.replies.lock().unwrap().pop_front().unwrap_or(MockReply::Respond(200, "{}"));
    let status = |status| StatusCode::from_u16(status).unwrap();
    match reply {
        MockReply::Respond(code, body) => (status(code), body).into_response(),
        MockReply::RetryAfter(code, after) => {
            let body = format!(r#"{{"status": {code}, "code": "overloaded", "detail": "later"}}"#);
            (status(code), [("retry-after", after)], body).into_response()
        }
        MockReply::Stall(span) => {
            tokio::time::sleep(span).await;
            "{}".into_response()
        }
        MockReply::CutOff => {
            let half = futures::stream::iter([Ok(bytes::Bytes::from("{")), Err(std::io::Error::other("cut off"))]);
            let body = axum::body::Body::from_stream(half);
            Response::builder().header("content-length", 1_000).body(body).unwrap()
        }
    }
}

fn settings() -> Settings {
    Settings {
        attempt_timeout: Duration::from_millis(300),
        call_timeout: Duration::from_secs(5),
        attempts_max: 4,
        pause_min: Duration::from_millis(10),
        ..Settings::default()
    }
}

const HOLD: &str = r#"{"holdId": "hold_1", "showtimeId": "showtime_1", "seats": [{"id": "A-1-1", "category": "A",
    "price": {"amount": 5, "currency": "EUR"}}], "areas": [], "total": {"amount": 5, "currency": "EUR"},
    "expiresAt": "2026-11-20T10:00:00.123Z", "news": 1}"#;

async fn hold(client: &Client) -> Result<vestibule_client::Hold, Error> {
    let request = HoldRequest::Seats { seats: vec!["A-1-1".to_owned()] };
    let key = IdempotencyKey::new("key-1").unwrap();
    client.hold(&Token::new("secret"), &"showtime_1".into(), &request, &key).await
}

#[tokio::test]
async fn retries_reuse_the_idempotency_key() {
    let replies = [
        MockReply::RetryAfter(503, "0"),
        MockReply::Stall(Duration::from_secs(9)),
        MockReply::CutOff,
        MockReply::Respond(201, HOLD),
    ];
    let (url, server) = serve(replies).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    let hold = hold(&client).await.unwrap();
    assert_eq!((hold.seats[0].id.as_str(), hold.total.amount), ("A-1-1", 5));
    let seen = server.requests.lock().unwrap();
    assert_eq!(*seen, vec!["POST /api/v1/showtimes/showtime_1/holds key-1 Bearer secret"; 4]);
    let figures = client.figures();
    assert_eq!((figures.attempts, figures.turned_away, figures.unanswered), (4, 1, 2));
}

#[tokio::test]
async fn holds_are_changed_and_passes_read() {
    let passes = r#"{"items": [{"passId": "pass_1", "code": "6BF", "seat": {"id": "A-1-1", "category": "A",
        "price": {"amount": 5, "currency": "EUR"}}, "area": null, "generation": 1, "state": "valid"},
        {"passId": "pass_2", "code": null, "seat": null, "state": "eaten"}]}"#;
    let (url, server) = serve([MockReply::Respond(200, HOLD), MockReply::Respond(200, passes)]).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    let token = Token::new("secret");
    let key = IdempotencyKey::new("key-1").unwrap();
    let one = HoldRequest::Seats { seats: vec!["A-1-1".to_owned()] };
    client.change_hold(&token, &"hold_1".into(), Some(&one), None, &key).await.unwrap();
    let passes = client.passes(&token, &"order_1".into()).await.unwrap();
    assert_eq!((passes[0].code.as_deref(), passes[0].state), (Some("6BF"), PassState::Valid));
    assert_eq!((passes[1].code.as_deref(), passes[1].state), (None, PassState::Unknown));
    let seen = server.requests.lock().unwrap();
    assert_eq!(seen[0], "PATCH /api/v1/holds/hold_1 key-1 Bearer secret");
    assert!(seen[1].starts_with("GET /api/v1/orders/order_1/passes"), "{}", seen[1]);
}

#[tokio::test]
async fn attempts_are_limited_and_unknown_outcomes_reported() {
    let (url, server) = serve((0..9).map(|_| MockReply::CutOff)).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    let error = hold(&client).await.unwrap_err();
    assert!(matches!(&error, Error::OutcomeUnknown { last } if matches!(**last, Error::Lost { .. })), "{error:?}");
    assert!(error.is_outcome_unknown());
    assert_eq!(server.requests.lock().unwrap().len(), 4);

    // The first attempt may have been carried out, whatever happened to the last one.
    let (url, _) = serve([
        MockReply::CutOff,
        MockReply::RetryAfter(503, "0"),
        MockReply::RetryAfter(503, "0"),
        MockReply::RetryAfter(503, "0"),
    ])
    .await;
    let error = hold(&Client::new([&url], settings(), 1).unwrap()).await.unwrap_err();
    assert!(matches!(&error, Error::OutcomeUnknown { .. }), "{error:?}");
    // Nothing was carried out if the server refused all attempts.
    let (url, _) = serve((0..4).map(|_| MockReply::RetryAfter(503, "0"))).await;
    let error = hold(&Client::new([&url], settings(), 1).unwrap()).await.unwrap_err();
    assert!(!error.is_outcome_unknown() && error.code() == Some("overloaded"), "{error:?}");
    // A query changes nothing, so its outcome cannot be unknown.
    let (url, _) = serve((0..4).map(|_| MockReply::CutOff)).await;
    let error = Client::new([&url], settings(), 1).unwrap().queue_status(&"showtime_1".into()).await.unwrap_err();
    assert!(matches!(error, Error::Lost { .. }), "{error:?}");
}

#[tokio::test]
async fn refusal_is_not_retried_and_keeps_its_details() {
    let body = r#"{"type": "t", "title": "T", "status": 409, "detail": "taken", "code": "seats_unavailable",
        "requestId": "r1", "seats": ["A-1-1"], "ahead": 7}"#;
    let (url, server) = serve([MockReply::Respond(409, body)]).await;
    let error = hold(&Client::new([&url], settings(), 1).unwrap()).await.unwrap_err();
    let problem = error.problem().unwrap();
    assert_eq!((problem.status, problem.seats(), problem.ahead()), (409, vec!["A-1-1"], Some(7)));
    assert_eq!(error.to_string(), "409 seats_unavailable: taken");
    assert_eq!(server.requests.lock().unwrap().len(), 1);
}

#[tokio::test]
async fn retry_after_is_respected() {
    let (url, _) = serve([MockReply::RetryAfter(429, "1"), MockReply::Respond(201, HOLD)]).await;
    let started = Instant::now();
    hold(&Client::new([&url], settings(), 1).unwrap()).await.unwrap();
    let waited = started.elapsed();
    assert!((Duration::from_secs(1)..Duration::from_millis(1_500)).contains(&waited), "{waited:?}");

    // If `Retry-After` exceeds the call's deadline, the error is returned immediately.
    let (url, server) = serve([MockReply::RetryAfter(503, "60")]).await;
    let started = Instant::now();
    let error = hold(&Client::new([&url], settings(), 1).unwrap()).await.unwrap_err();
    assert_eq!(error.problem().unwrap().retry_after, Some(Duration::from_secs(60)));
    assert!(started.elapsed() < Duration::from_secs(1));
    assert_eq!(server.requests.lock().unwrap().len(), 1);
}

#[tokio::test]
async fn every_call_ends_by_its_deadline() {
    let (url, _) = serve((0..9).map(|_| MockReply::Stall(Duration::from_secs(60)))).await;
    let settings = Settings { call_timeout: Duration::from_millis(700), attempts_max: 99, ..settings() };
    let client = Client::new([&url], settings, 1).unwrap();
    let started = Instant::now();
    let error = hold(&client).await.unwrap_err();
    assert!(matches!(&error, Error::OutcomeUnknown { last } if matches!(**last, Error::TimedOut { .. })), "{error:?}");
    assert!(started.elapsed() < Duration::from_millis(1_000), "{:?}", started.elapsed());
}

#[tokio::test]
async fn oversized_and_malformed_responses_are_errors() {
    let (url, _) = serve([MockReply::Respond(200, HOLD)]).await;
    let client = Client::new([&url], Settings { answer_len_max: 50, ..settings() }, 1).unwrap();
    let error = client.get_hold(&Token::new("t"), &"hold_1".into()).await.unwrap_err();
    assert!(matches!(error, Error::TooLarge { limit: 50 }), "{error:?}");

    for (status, body) in [(200, "<html>"), (200, "{}"), (404, "<html>")] {
        let (url, _) = serve([MockReply::Respond(status, body)]).await;
        let client = Client::new([&url], settings(), 1).unwrap();
        let error = client.get_hold(&Token::new("t"), &"hold_1".into()).await.unwrap_err();
        assert!(matches!(error, Error::Malformed { .. }), "{error:?}");
    }
    // An overloaded proxy responds with HTML.
    let (url, _) = serve([MockReply::Respond(503, "<html>"), MockReply::Respond(200, HOLD)]).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    client.get_hold(&Token::new("t"), &"hold_1".into()).await.unwrap();
}

#[tokio::test]
async fn client_fails_over_to_next_gateway() {
    let (url, server) = serve([MockReply::Respond(200, HOLD), MockReply::Respond(200, HOLD)]).await;
    let client = Client::new(["http://127.0.0.1:1", &url], settings(), 1).unwrap();
    for _ in 0..2 {
        client.get_hold(&Token::new("t"), &"hold_1".into()).await.unwrap();
    }
    let figures = client.figures();
    assert_eq!((figures.attempts, figures.failovers), (3, 1));
    assert_eq!(server.requests.lock().unwrap().len(), 2);

    let error = Client::new(["http://127.0.0.1:1"], settings(), 1).unwrap().guest().await.unwrap_err();
    assert!(matches!(error, Error::Unreachable { .. }), "{error:?}");
}

#[tokio::test]
async fn untrusted_ids_are_percent_encoded() {
    let (url, server) = serve([]).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    for id in ["a/b", "..", "a?b#c", "a b", "ä"] {
        let _ = client.get_hold(&Token::new("t"), &id.into()).await;
    }
    let seen = server.requests.lock().unwrap().clone();
    let paths: Vec<_> = seen.iter().map(|line| line.split(' ').nth(1).unwrap()).collect();
    assert_eq!(paths, ["a%2Fb", "%2E%2E", "a%3Fb%23c", "a%20b", "%C3%A4"].map(|id| format!("/api/v1/holds/{id}")));
    let error = client.get_hold(&Token::new("a\nb"), &"hold_1".into()).await.unwrap_err();
    assert!(matches!(error, Error::BadCall(_)), "{error:?}");
    assert!(IdempotencyKey::new("").is_err() && IdempotencyKey::new("a b").is_err());
}

#[tokio::test]
async fn idempotency_keys_are_determined_by_the_seed() {
    let client = |seed| Client::new(["http://127.0.0.1:1"], settings(), seed).unwrap();
    let a = client(1);
    let b = client(1);
    let first = a.new_key();
    let second = a.new_key();
    assert_eq!((b.new_key(), b.new_key()), (first.clone(), second.clone()));
    assert_ne!(first, second);
    assert_ne!(client(2).new_key(), first);
    assert_eq!(a.reseeded(2).new_key(), client(2).new_key());
    assert!(Client::new(Vec::<&str>::new(), settings(), 1).is_err());
}
