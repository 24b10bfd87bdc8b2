//! The test harness: an in-process cluster of the real state machines, and a client that calls the gateway without a
//! socket.
#![allow(unreachable_pub, reason = "it is all for the tests")]

pub mod browser;
mod cache_policy;
pub mod checkout;
mod cluster;
mod declared_bodies;
pub mod guarded_site;
pub mod identity;
pub mod nodes;
pub mod notifications;
mod one_command;
pub mod openapi_validation;
pub mod passes;
pub mod performance;
pub mod protocols;
pub mod restore;
pub mod shop;
pub mod tour;

pub use cluster::{InjectedFault, LocalCluster};

use aws_lc_rs::encoding::{AsDer, Pkcs8V1Der};
use aws_lc_rs::rsa::KeySize;
use aws_lc_rs::signature::{Ed25519KeyPair, RsaKeyPair};
use axum::Router;
use axum::body::Body;
use axum::extract::ConnectInfo;
use bytes::Bytes;
use cluster::LOCAL;
use http::{HeaderMap, Request, StatusCode};
use http_body_util::BodyExt;
use serde_json::{Value, json};
use std::net::SocketAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tower::ServiceExt;
use vestibule_cluster::Cluster;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_engine::{
    Envelope, GetSeatMap, GetSeats, KeyAlgorithm, LEVEL_MAX, Level, OrderId, PaymentId, PaymentOutcome, RecordPayment,
    RequestId, SeatId, Shard, ShardCommand, ShowtimeId, StateMachine, Timestamp, TokenKey, order_part,
};
use vestibule_gateway::{Gateway, GatewayConfig, HeavyWork, PaymentProvider};

/// 2026-11-20T09:00:00Z.
pub const START: u64 = 1_795_165_200_000;

/// The history number of the first shard group.
pub const HISTORY: u64 = 0x9f2c;

/// A clock that tests advance manually.
pub struct TestClock(AtomicU64);

impl Clock for TestClock {
    fn now(&self) -> Timestamp {
        Timestamp(self.0.load(Ordering::SeqCst))
    }
}

/// Generates sequential ids.
pub struct TestIds(AtomicU64);

impl IdSource for TestIds {
    fn draw(&self) -> u128 {
        u128::from(self.0.fetch_add(1, Ordering::SeqCst))
    }
}

/// One pair of keys for all tests of a process, since making them takes long.
pub fn keys() -> Vec<TokenKey> {
    static KEYS: OnceLock<Vec<TokenKey>> = OnceLock::new();
    KEYS.get_or_init(|| {
        let rsa = RsaKeyPair::generate(KeySize::Rsa2048).unwrap();
        let rsa: Pkcs8V1Der<'static> = rsa.as_der().unwrap();
        let ed = Ed25519KeyPair::generate().unwrap().to_pkcs8v1().unwrap();
        let key = |kid: &str, algorithm, der: &[u8]| TokenKey {
            kid: kid.to_owned(),
            algorithm,
            der: der.to_vec(),
            created_at: Timestamp(START),
        };
        vec![key("rs-test", KeyAlgorithm::Rs256, rsa.as_ref()), key("ed-test", KeyAlgorithm::Ed25519, ed.as_ref())]
    })
    .clone()
}

/// A cluster with a gateway.
pub struct World {
    pub cluster: Arc<LocalCluster>,
    pub clock: Arc<TestClock>,
    pub ids: Arc<TestIds>,
    pub gateway: Gateway,
    pub router: Router,
}

pub fn config() -> GatewayConfig {
    GatewayConfig { heavy_work: HeavyWork::Inline, first_token_keys: Some(keys()), ..GatewayConfig::default() }
}

impl World {
    /// A cluster on the newest level.
    pub fn new() -> Self {
        Self::with(config())
    }

    /// A cluster on an older level, for tests of upgrades.
    pub fn at_level(level: Level) -> Self {
        Self::build(level, START, config())
    }

    pub fn with(config: GatewayConfig) -> Self {
        Self::at(START, config)
    }

    /// Like [`Self::with`], with a different start time.
    pub fn at(start: u64, config: GatewayConfig) -> Self {
        Self::build(LEVEL_MAX, start, config)
    }

    fn build(level: Level, start: u64, config: GatewayConfig) -> Self {
        let clock = Arc::new(TestClock(AtomicU64::new(start)));
        let cluster = LocalCluster::new(Arc::clone(&clock), 2);
        // A group begins at level 1, without a history number.
        if level > 1 {
            cluster.raise_to(level);
        }
        LOCAL.with(|local| *local.borrow_mut() = Some(Arc::clone(&cluster)));
        let ids = Arc::new(TestIds(AtomicU64::new(1)));
        let gateway = Gateway::new(config, cluster.clone(), clock.clone(), ids.clone());
        let router = gateway.router();
        Self { cluster, clock, ids, gateway, router }
    }

    /// Another gateway to the same cluster.
    pub fn another_gateway(&self) -> Self {
        self.another_gateway_with(config())
    }

    /// Another gateway to the same cluster, with settings of its own.
    pub fn another_gateway_with(&self, config: GatewayConfig) -> Self {
        let gateway = Gateway::new(config, self.cluster.clone(), self.clock.clone(), self.ids.clone());
        let router = gateway.router();
        Self { cluster: self.cluster.clone(), clock: self.clock.clone(), ids: self.ids.clone(), gateway, router }
    }

    /// Another gateway to the same cluster, without a payment provider.
    pub fn another_gateway_without_payments(&self) -> Self {
        self.another_gateway_with_provider(Arc::new(vestibule_gateway::NoPayments))
    }

    /// Another gateway to the same cluster, with a payment provider of its own.
    pub fn another_gateway_with_provider(&self, payments: Arc<dyn PaymentProvider>) -> Self {
        let cluster = self.cluster.clone();
        let clock = self.clock.clone();
        let ids = self.ids.clone();
        let gateway = Gateway::with_payments(config(), cluster.clone(), clock.clone(), ids.clone(), payments);
        Self { router: gateway.router(), cluster, clock, ids, gateway }
    }

    /// Moves the cluster's clock, but not timers.
    pub fn jump(&self, span: Duration) {
        self.clock.0.fetch_add(span.as_millis() as u64, Ordering::SeqCst);
        self.cluster.tick();
    }

    /// Moves the cluster's clock and all timers.
    pub async fn advance(&self, span: Duration) {
        self.jump(span);
        tokio::time::advance(span).await;
        // Let the caches apply pending events.
        tokio::time::sleep(Duration::from_millis(1)).await;
    }

    pub async fn organizer(&self) -> String {
        self.gateway.organizer_token("Theatre Royal").await.unwrap().token
    }

    pub async fn guest(&self) -> String {
        let answer = self.post("/auth/guest").send().await;
        answer.expect(StatusCode::CREATED)["accessToken"].as_str().unwrap().to_owned()
    }

    /// A venue, an event and a showtime on sale with these settings. Returns the showtime's id.
    pub async fn showtime(&self, sale: Value) -> String {
        self.showtime_in(venue(), sale).await
    }

    /// Like [`Self::showtime`], in a custom venue that has the categories of [`venue`].
    pub async fn showtime_in(&self, venue: Value, sale: Value) -> String {
        self.priced_showtime(venue, sale, json!({"Stalls": eur(5_000), "Circle": eur(2_500)})).await
    }

    /// Like [`Self::showtime_in`], with custom prices.
    pub async fn priced_showtime(&self, venue: Value, sale: Value, prices: Value) -> String {
        self.showtime_of("Theatre Royal", venue, sale, prices).await
    }

    /// Like [`Self::priced_showtime`], for the named organisation.
    pub async fn showtime_of(&self, organisation: &str, venue: Value, sale: Value, prices: Value) -> String {
        let token = self.gateway.organizer_token(organisation).await.unwrap().token;
        let venue = self.post("/venues").token(&token).json(venue).send().await.expect(StatusCode::CREATED);
        let event = self.post("/events").token(&token).json(json!({"title": "Hamlet"})).send().await;
        let event = event.expect(StatusCode::CREATED);
        let body = json!({
            "eventId": event["eventId"],
            "venueId": venue["venueId"],
            "startsAt": "2026-12-24T19:30:00+01:00",
            "prices": prices,
            "sale": sale,
        });
        let showtime = self.post("/showtimes").token(&token).json(body).send().await.expect(StatusCode::CREATED);
        showtime["showtimeId"].as_str().unwrap().to_owned()
    }

    /// A guest who has joined, was called and has claimed. Returns access token, ticket id and admission token.
    pub async fn admitted(&self, showtime: &str) -> (String, String, String) {
        let access = self.guest().await;
        let entries = format!("/showtimes/{showtime}/queue/entries");
        let ticket = self.post(&entries).token(&access).send().await.expect(StatusCode::CREATED);
        let ticket = ticket["ticketId"].as_str().unwrap().to_owned();
        let claim = format!("{entries}/{ticket}/claim");
        for _ in 0..100 {
            let answer = self.post(&claim).token(&access).send().await;
            if answer.status == StatusCode::OK {
                let admission = answer.json()["admissionToken"].as_str().unwrap().to_owned();
                return (access, ticket, admission);
            }
            assert_eq!(answer.code(), "not_called_yet");
            self.advance(Duration::from_secs(1)).await;
        }
        panic!("never called");
    }

    /// Records a successful payment for an order, in whatever state it is.
    pub async fn pay_late(&self, order: &str, payment: u64) {
        let order: OrderId = order.parse().unwrap();
        let cluster: &dyn Cluster = &*self.cluster;
        let timeout = Duration::from_secs(1);
        let view = self.calls().order(order, order_part::View).await.unwrap().expect("the order exists");
        let payment = PaymentId(payment);
        let outcome = PaymentOutcome::Succeeded;
        let command = ShardCommand::RecordPayment(RecordPayment { order, payment, outcome, amount: view.total });
        let envelope = Envelope { request: Some(RequestId(self.ids.draw())), command };
        cluster.propose::<Shard>(order.group(), &envelope, timeout).await.unwrap().0.result.unwrap();
    }

    /// The seat states read directly from the state machine, in the API's format.
    pub fn actual_seats(&self, showtime: &str) -> Value {
        let showtime: ShowtimeId = showtime.parse().unwrap();
        let machines = self.cluster.machines.lock();
        let shard = &machines.shards[&showtime.group()];
        let seats = shard.ask(GetSeats(showtime)).unwrap().expect("the showtime exists");
        let map = shard.ask(GetSeatMap(showtime)).unwrap().expect("the showtime exists");
        let names = ["available", "held", "sold", "blocked"];
        let states = seats.states.iter().enumerate();
        let states =
            states.map(|(seat, &state)| (map.label(SeatId(seat as u32)).unwrap(), names[usize::from(state)].into()));
        let counts = (0..4_u8).map(|state| {
            let count = seats.states.iter().filter(|&&other| other == state).count();
            (names[usize::from(state)].to_owned(), count.into())
        });
        let areas = map.areas.iter().zip(&seats.areas).map(|(area, counts)| {
            let body = json!({
                "capacity": counts.capacity,
                "available": counts.available(),
                "held": counts.held,
                "sold": counts.sold,
            });
            (area.name.clone(), body)
        });
        json!({
            "states": states.collect::<serde_json::Map<_, _>>(),
            "counts": counts.collect::<serde_json::Map<_, _>>(),
            "areas": areas.collect::<serde_json::Map<_, _>>(),
        })
    }

    /// Sets the gateway's public URL.
    pub fn with_public_url(self, url: &str) -> Self {
        let gateway = self.gateway.with_public_url(url).unwrap();
        Self { router: gateway.router(), gateway, ..self }
    }

    /// A request to exactly this path.
    pub fn plain(&self, method: &str, path: &str) -> Call<'_> {
        Call { world: self, request: Request::builder().method(method).uri(path), body: Bytes::new() }
    }

    /// Enables the per-IP rate limit.
    pub fn with_rate_limit(self, per_minute: u32, proxies: &[&str]) -> Self {
        let gateway = self.gateway.with_address_limit(per_minute, proxies).unwrap();
        Self { router: gateway.router(), gateway, ..self }
    }

    pub fn get(&self, path: &str) -> Call<'_> {
        self.call("GET", path)
    }

    pub fn post(&self, path: &str) -> Call<'_> {
        self.call("POST", path)
    }

    pub fn call(&self, method: &str, path: &str) -> Call<'_> {
        let uri = if path.starts_with("/showtimes")
            || ["/admin", "/auth", "/venues", "/events", "/holds", "/orders"].iter().any(|p| path.starts_with(p))
            || ["/ledger", "/passes", "/statements", "/payouts", "/webhooks", "/sandbox/payments"]
                .iter()
                .any(|p| path.starts_with(p))
        {
            format!("/api/v1{path}")
        } else {
            path.to_owned()
        };
        Call { world: self, request: Request::builder().method(method).uri(uri), body: Bytes::new() }
    }
}

pub fn eur(amount: i64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

/// Six seats in the stalls, four in the circle, a standing area of five.
pub fn venue() -> Value {
    let row = |section: &str, row: &str, count: usize| {
        let seats: Vec<Value> = (1..=count)
            .map(|number| {
                json!({
                    "seat_guid": format!("{section}-{row}-{number}"),
                    "seat_number": number.to_string(),
                    "position": {"x": number * 10, "y": 0},
                    "category": section,
                    "x-vestibule": {"stepFree": row == "A"},
                })
            })
            .collect();
        json!({"row_number": row, "position": {"x": 0, "y": 0}, "seats": seats})
    };
    let zone = |name: &str, y: i64, rows: Value| json!({"name": name, "zone_id": name, "position": {"x": 0, "y": y}, "rows": rows, "areas": []});
    json!({
        "name": "Theatre Royal",
        "city": "London",
        "country": "GB",
        "plan": {
            "name": "Small house",
            "categories": [{"name": "Stalls", "color": "#ff0000"}, {"name": "Circle", "color": "#0000ff"}],
            "zones": [
                zone("Stalls", 0, json!([row("Stalls", "A", 3), row("Stalls", "B", 3)])),
                zone("Circle", 100, json!([row("Circle", "A", 4)])),
            ],
            "size": {"width": 100, "height": 200},
        },
        "areas": [{"name": "Standing", "capacity": 5, "category": "Circle"}],
    })
}

/// A request that is being built.
pub struct Call<'a> {
    world: &'a World,
    request: http::request::Builder,
    body: Bytes,
}

impl Call<'_> {
    pub fn token(self, token: &str) -> Self {
        self.header("authorization", &format!("Bearer {token}"))
    }

    pub fn key(self, key: &str) -> Self {
        self.header("idempotency-key", key)
    }

    pub fn header(self, name: &str, value: &str) -> Self {
        Self { request: self.request.header(name, value.as_bytes()), ..self }
    }

    /// Sets the client's IP address.
    pub fn from(self, address: &str) -> Self {
        let peer = ConnectInfo(SocketAddr::new(address.parse().unwrap(), 50_000));
        Self { request: self.request.extension(peer), ..self }
    }

    pub fn json(self, body: Value) -> Self {
        self.body(body.to_string())
    }

    pub fn body(self, body: impl Into<Bytes>) -> Self {
        Self { body: body.into(), ..self }
    }

    pub async fn send(self) -> TestResponse {
        let request = self.request.body(Body::from(self.body.clone())).unwrap();
        let method = request.method().clone();
        let path = request.uri().path().to_owned();
        let target = (request.method().clone(), request.uri().clone());
        let (Ok(response), commands) = one_command::track(self.world.router.clone().oneshot(request)).await;
        if self.world.cluster.machines.lock().directory.level() == LEVEL_MAX {
            one_command::check(&target.0, target.1.path(), response.status(), &commands);
        }
        cache_policy::check(&method, &path, response.headers());
        let (parts, body) = response.into_parts();
        let body = body.collect().await.unwrap().to_bytes();
        openapi_validation::check(&method, &path, &self.body, (parts.status, &parts.headers, &body));
        TestResponse { status: parts.status, headers: parts.headers, body }
    }
}

pub struct TestResponse {
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub body: Bytes,
}

impl TestResponse {
    pub fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap_or_else(|_| panic!("{:?} is not JSON", self.body))
    }

    pub fn code(&self) -> String {
        self.json()["code"].as_str().unwrap_or_default().to_owned()
    }

    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).map(|value| value.to_str().unwrap()).unwrap_or_default()
    }

    #[track_caller]
    pub fn expect(self, status: StatusCode) -> Value {
        assert_eq!(self.status, status, "{}", String::from_utf8_lossy(&self.body));
        if self.body.is_empty() { Value::Null } else { self.json() }
    }

    /// Asserts that the response is a valid problem (RFC 9457) with this status and code.
    #[track_caller]
    pub fn expect_problem(self, status: u16, code: &str) -> Value {
        assert_eq!((self.status.as_u16(), &*self.code()), (status, code), "{}", String::from_utf8_lossy(&self.body));
        assert_eq!(self.header("content-type"), "application/problem+json");
        let body = self.json();
        assert_eq!(body["status"], status);
        assert_eq!(body["type"], format!("urn:vestibule:problem:{code}"));
        assert!(!body["title"].as_str().unwrap().is_empty());
        assert!(!body["detail"].as_str().unwrap().is_empty());
        assert_eq!(body["requestId"], self.header("x-request-id"));
        assert_eq!(self.headers.contains_key("retry-after"), matches!(status, 429 | 503));
        body
    }

    /// One line: the status, whether it was replayed, and the body without tokens.
    pub fn line(&self) -> String {
        let mut line = self.status.as_u16().to_string();
        if self.header("idempotency-replayed") == "true" {
            line.push_str(" replayed");
        }
        if !self.body.is_empty() {
            let mut body = self.json();
            for token in ["accessToken", "ticketToken", "admissionToken"] {
                if let Some(token) = body.get_mut(token) {
                    *token = "…".into();
                }
            }
            line.push_str(&format!(" {body}"));
        }
        line
    }
}
