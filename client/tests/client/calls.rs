//! Single calls, with and without failures: retries, deadlines, limits, failover.

use crate::samples;
use axum::Router;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use serde_json::{Value, json};
use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use vestibule_client::bodies::holds::{ChangeInput, HoldBody};
use vestibule_client::bodies::orders::{PaymentInput, PaymentMethod, PaymentResult};
use vestibule_client::bodies::passes::PassState;
use vestibule_client::{
    Client, Error, HoldRequest, IdempotencyKey, OrderState, Settings, Token, endpoints, sandbox_reference,
};

/// The mock server's scripted reaction to one request.
enum MockReply {
    Respond(u16, &'static str),
    Json(u16, Value),
    /// Responds with 200, an `ETag` and a body.
    Tagged(&'static str, &'static str),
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
    /// `If-Match`, content type and body of each request.
    contents: Mutex<Vec<String>>,
}

async fn serve(replies: impl IntoIterator<Item = MockReply>) -> (String, Arc<Server>) {
    let server = Arc::new(Server {
        replies: Mutex::new(replies.into_iter().collect()),
        requests: Mutex::default(),
        contents: Mutex::default(),
    });
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let router = Router::new().fallback(handle).with_state(server.clone());
    tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
    (url, server)
}

async fn handle(State(server): State<Arc<Server>>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    let body = String::from_utf8(axum::body::to_bytes(body, 1 << 20).await.unwrap().to_vec()).unwrap();
    let header = |name: &str| head.headers.get(name).map_or("-", |value| value.to_str().unwrap()).to_owned();
    let key = header("idempotency-key");
    let authorization = header("authorization");
    server.requests.lock().unwrap().push(format!("{} {} {key} {authorization}", head.method, head.uri));
    server.contents.lock().unwrap().push(format!("{} {} {body}", header("if-match"), header("content-type")));
    let reply = server.replies.lock().unwrap().pop_front().unwrap_or(MockReply::Respond(200, "{}"));
    let status = |status| StatusCode::from_u16(status).unwrap();
    match reply {
        MockReply::Respond(code, body) => (status(code), body).into_response(),
        MockReply::Json(code, body) => (status(code), body.to_string()).into_response(),
        MockReply::Tagged(tag, body) => ([("etag", tag)], body).into_response(),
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

async fn hold(client: &Client) -> Result<HoldBody, Error> {
    let request = HoldRequest::Seats { seats: vec!["A-1-1".to_owned()] };
    let key = IdempotencyKey::new("key-1").unwrap();
    client.hold(&Token::new("secret"), &"showtime_1".into(), &request, &key).await
}

async fn get_hold(client: &Client, token: &str, hold: &str) -> Result<HoldBody, Error> {
    client.call(&endpoints::GET_HOLD, &hold.into()).token(&Token::new(token)).await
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
    let unknown = samples::with(samples::pass(), json!({"passId": "pass_2", "code": null, "state": "eaten"}));
    let passes = json!({"items": [samples::pass(), unknown]});
    let (url, server) = serve([MockReply::Respond(200, HOLD), MockReply::Json(200, passes)]).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    let token = Token::new("secret");
    let key = IdempotencyKey::new("key-1").unwrap();
    let one = HoldRequest::Seats { seats: vec!["A-1-1".to_owned()] };
    let change = ChangeInput { add: Some(one.into()), ..Default::default() };
    client.call(&endpoints::CHANGE_HOLD, &"hold_1".into()).json(&change).token(&token).key(&key).await.unwrap();
    let passes = client.call(&endpoints::GET_PASSES, &"order_1".into()).token(&token).await.unwrap().items;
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
    let client = Client::new([&url], settings(), 1).unwrap();
    let error = client.call(&endpoints::GET_LINE, &"showtime_1".into()).await.unwrap_err();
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
    let error = get_hold(&client, "t", "hold_1").await.unwrap_err();
    assert!(matches!(error, Error::TooLarge { limit: 50 }), "{error:?}");

    for (status, body) in [(200, "<html>"), (200, "{}"), (404, "<html>")] {
        let (url, _) = serve([MockReply::Respond(status, body)]).await;
        let client = Client::new([&url], settings(), 1).unwrap();
        let error = get_hold(&client, "t", "hold_1").await.unwrap_err();
        assert!(matches!(error, Error::Malformed { .. }), "{error:?}");
    }
    // An overloaded proxy responds with HTML.
    let (url, _) = serve([MockReply::Respond(503, "<html>"), MockReply::Respond(200, HOLD)]).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    get_hold(&client, "t", "hold_1").await.unwrap();
}

#[tokio::test]
async fn client_fails_over_to_next_gateway() {
    let (url, server) = serve([MockReply::Respond(200, HOLD), MockReply::Respond(200, HOLD)]).await;
    let client = Client::new(["http://127.0.0.1:1", &url], settings(), 1).unwrap();
    for _ in 0..2 {
        get_hold(&client, "t", "hold_1").await.unwrap();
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
        let _ = get_hold(&client, "t", id).await;
    }
    let seen = server.requests.lock().unwrap().clone();
    let paths: Vec<_> = seen.iter().map(|line| line.split(' ').nth(1).unwrap()).collect();
    assert_eq!(paths, ["a%2Fb", "%2E%2E", "a%3Fb%23c", "a%20b", "%C3%A4"].map(|id| format!("/api/v1/holds/{id}")));
    let error = get_hold(&client, "a\nb", "hold_1").await.unwrap_err();
    assert!(matches!(error, Error::BadCall(_)), "{error:?}");
    assert!(IdempotencyKey::new("").is_err() && IdempotencyKey::new("a b").is_err());
}

#[tokio::test]
async fn path_and_query_values_are_percent_encoded() {
    let (url, server) = serve([]).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    let call = client.call(&endpoints::GET_ROUND, (&"a/b".into(), &"c?d".into()));
    let call = call.query("q", "x&y=ä #").optional_query("cursor", None::<&str>).optional_query("limit", Some(5));
    call.bytes().await.unwrap();
    let expected = "GET /api/v1/tours/a%2Fb/rounds/c%3Fd?q=x%26y%3D%C3%A4%20%23&limit=5 - -";
    assert_eq!(*server.requests.lock().unwrap(), [expected]);
}

#[tokio::test]
async fn unknown_fields_and_enum_values_are_tolerated() {
    let order = samples::with(samples::order(), json!({"state": "teleported", "news": {"a": 1}}));
    let (url, _) = serve([MockReply::Json(200, order)]).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    let order = client.get_order(&Token::new("t"), &"order_1".into()).await.unwrap();
    assert_eq!((&*order.order_id, order.state), ("order_1", OrderState::Unknown));
}

#[tokio::test]
async fn empty_response_is_unit_or_none() {
    let replies = [MockReply::Respond(204, ""), MockReply::Respond(200, HOLD), MockReply::Respond(202, "")];
    let (url, _) = serve(replies).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    client.call(&endpoints::RELEASE_HOLD, &"hold_1".into()).await.unwrap();
    // A newer server may add a body.
    client.call(&endpoints::RELEASE_HOLD, &"hold_1".into()).await.unwrap();
    assert_eq!(client.call(&endpoints::TEST_ENDPOINT, &"endpoint_1".into()).await.unwrap(), None);
}

#[tokio::test]
async fn payment_under_way_is_not_read_as_paid() {
    let paid = json!({
        "paymentId": "pay_1", "orderId": "order_1", "status": "succeeded", "amount": samples::euros(5),
        "order": samples::order()
    });
    let under_way = samples::with(paid.clone(), json!({"status": "requiresAction", "redirectUrl": "/sandbox/ref_1"}));
    let (url, _) = serve([MockReply::Json(202, under_way), MockReply::Json(200, paid)]).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    let input = PaymentInput { method: PaymentMethod::Card { token: None }, return_url: None };
    let pay = || client.call(&endpoints::PAY_ORDER, &"order_1".into()).json(&input);
    let PaymentResult::UnderWay(payment) = pay().await.unwrap() else { panic!("the payment is under way") };
    assert_eq!(sandbox_reference(&payment), Some("ref_1"));
    assert!(matches!(pay().await.unwrap(), PaymentResult::Paid(_)));
}

#[tokio::test]
async fn versions_are_read_and_sent() {
    let (url, server) = serve([MockReply::Tagged(r#"W/"7""#, HOLD), MockReply::Respond(200, HOLD)]).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    let read = client.call(&endpoints::GET_HOLD, &"hold_1".into()).versioned().await.unwrap();
    assert_eq!(read.version, Some(7));
    client.call(&endpoints::CHANGE_HOLD, &read.value.hold_id).json(&ChangeInput::default()).if_match(7).await.unwrap();
    assert_eq!(server.contents.lock().unwrap()[1], r#""7" application/json {}"#);
}

#[tokio::test]
async fn forms_and_files_are_sent() {
    let (url, server) = serve([]).await;
    let client = Client::new([&url], settings(), 1).unwrap();
    client.call(&endpoints::EXCHANGE_CODE, ()).form([("code", "a&b"), ("scope", "c d")]).await.unwrap();
    client.call(&endpoints::COMPARE_PAYOUT, ()).file("a,b").bytes().await.unwrap();
    let expected = ["- application/x-www-form-urlencoded code=a%26b&scope=c%20d", "- application/octet-stream a,b"];
    assert_eq!(*server.contents.lock().unwrap(), expected);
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
