//! A test shop with a relay. Emails go to a mailbox, and HTTP deliveries to a local server.

use super::World;
use super::shop::{ORGANISATION, Order, SITE, Shop, text};
use axum::Router;
use axum::extract::State;
use bytes::Bytes;
use futures::future::BoxFuture;
use http::{HeaderMap, StatusCode, Uri};
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use vestibule_cluster::{CallError, ClusterCalls};
use vestibule_engine::{
    EventRecord, GetSinks, GroupId, InGroup, Lane, OutboxMessage, SetLimits, ShardCommand, ShowtimeId,
};
use vestibule_notifications::{CachedReader, Composer, Email, Mailbox, PrivateHostAllowlist};
use vestibule_relay::{Deliverer, Delivery, DeliveryOptions, Destination, Relay, Sent, Settings};

/// How long a lane may fail before it is dead-lettered.
const PARK_AFTER: Duration = Duration::from_secs(2);
/// How far the clock advances between polls while a test waits.
const STEP: Duration = Duration::from_millis(200);

/// A shop whose gateway serves the mailbox and allows webhook endpoints on localhost.
pub struct RelayFixture {
    shop: Shop,
    pub mailbox: Arc<Mailbox>,
    /// The number of emails that the test has consumed.
    read: Cell<usize>,
    relay: Option<JoinHandle<()>>,
}

impl Deref for RelayFixture {
    type Target = Shop;

    fn deref(&self) -> &Shop {
        &self.shop
    }
}

fn localhost_allowlist() -> PrivateHostAllowlist {
    PrivateHostAllowlist(vec!["127.0.0.1".to_owned()])
}

impl World {
    /// A cluster client like the one that relays use.
    pub fn calls(&self) -> ClusterCalls {
        vestibule_relay::calls(self.cluster.clone())
    }
}

impl RelayFixture {
    /// Opens a shop with a relay for emails and webhooks.
    pub async fn open() -> Self {
        let mut fixture = Self::without_relay().await;
        fixture.start_relay("").await;
        fixture
    }

    pub async fn without_relay() -> Self {
        Self::without_relay_in(&World::new()).await
    }

    pub async fn without_relay_in(world: &World) -> Self {
        let mailbox = Arc::<Mailbox>::default();
        let world = world.another_gateway_configured(|gateway| {
            gateway.with_mailbox(mailbox.clone()).with_webhook_hosts(localhost_allowlist())
        });
        Self { shop: Shop::open(world, ORGANISATION).await, mailbox, read: Cell::new(0), relay: None }
    }

    /// Starts a relay with this configuration, and waits until its sinks exist.
    pub async fn start_relay(&mut self, settings: &str) {
        self.start_relay_for(settings, localhost_allowlist()).await;
    }

    /// Like [`Self::start_relay`], with an allowlist of private hosts.
    pub async fn start_relay_for(&mut self, settings: &str, hosts: PrivateHostAllowlist) {
        let cluster = self.world.calls();
        let clock = self.world.clock.clone();
        let ids = self.world.ids.clone();
        let writer =
            Arc::new(Composer::new(Arc::new(CachedReader::new(cluster.clone(), clock.clone(), ids.clone())), SITE));
        let outlets = Settings::read(settings).unwrap().outlets(&writer, hosts, Some(self.mailbox.clone())).unwrap();
        let deliverers =
            outlets.deliverers.into_iter().map(|deliverer| Arc::new(ClockBlockingDeliverer(deliverer)) as _).collect();
        let relay = Arc::new(Relay::new(cluster, clock, ids, deliverers, PARK_AFTER));
        let running = Arc::clone(&relay);
        self.relay = Some(tokio::spawn(async move { running.run(std::future::pending()).await }));
        self.until("the relay is ready", async || relay.is_ready().await).await;
    }

    /// Simulates a crash of the relay.
    pub async fn kill_relay(&mut self) {
        let relay = self.relay.take().unwrap();
        relay.abort();
        relay.await.unwrap_err();
    }

    /// Makes the showtime's group drop the events that its sinks have not read, and starts a relay.
    pub async fn restart_relay_after_lapse(&mut self) {
        let cluster = self.world.calls();
        let group = self.showtime.parse::<ShowtimeId>().unwrap().group();
        self.world.cluster.audits.store(false, Ordering::SeqCst);
        // Each change of the limit is an event.
        for round in 0..1_100 {
            let limits = SetLimits { events_max: Some(1_000 + round % 2), ..SetLimits::default() };
            cluster.shard_idempotent(group, ShardCommand::SetLimits(limits)).await.unwrap().outcome().unwrap();
        }
        self.start_relay("").await;
    }

    /// Advances time until the condition holds.
    pub async fn until(&self, what: &str, condition: impl AsyncFn() -> bool) {
        for _ in 0..300 {
            if condition().await {
                return;
            }
            self.world.advance(STEP).await;
        }
        panic!("it does not happen that {what}");
    }

    /// Waits until every event so far is delivered or dead-lettered.
    pub async fn settle(&self) {
        let is_done = async |group| {
            let view = self.world.calls().read(InGroup(GroupId(group), GetSinks(None))).await.unwrap();
            view.sinks.iter().all(|sink| sink.waits_since.is_none())
        };
        self.until("all sinks are served", async || is_done(1).await && is_done(2).await).await;
    }

    /// Waits for exactly `N` new emails. Returns them sorted by recipient, then by time.
    pub async fn expect_emails<const N: usize>(&self) -> [Arc<Email>; N] {
        let wanted = self.read.get() + N;
        self.until(&format!("mail {wanted} arrives"), async || self.mailbox.all().len() >= wanted).await;
        self.settle().await;
        let all = self.mailbox.all();
        let skipped = self.read.replace(all.len());
        let mut new: Vec<_> = all.into_iter().rev().skip(skipped).map(|(_, letter)| letter).collect();
        new.sort_by_key(|letter| letter.to.clone());
        let subjects: Vec<_> = new.iter().map(|letter| format!("{}: {}", letter.to, letter.subject)).collect();
        new.try_into().unwrap_or_else(|_| panic!("not {N} mails: {subjects:#?}"))
    }

    /// A paid order of one seat in the stalls, by `ann@example.org`.
    pub async fn sold(&self, seat: &str) -> Order {
        let order = self.order(seat).await;
        self.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
        order
    }

    /// Adds an endpoint, and waits until it gets events.
    pub async fn endpoint(&self, url: &str, events: &[&str]) -> Endpoint {
        let made = self.staff("POST", "/webhook-endpoints", json!({"url": url, "events": events})).await;
        let made = made.expect(StatusCode::CREATED);
        self.world.advance(Duration::from_secs(1)).await;
        let id = text(&made["endpointId"]);
        Endpoint { path: format!("/webhook-endpoints/{id}"), id, secret: text(&made["secret"]) }
    }
}

/// An endpoint for webhooks.
pub struct Endpoint {
    pub id: String,
    /// The endpoint's path in the API.
    pub path: String,
    pub secret: String,
}

/// Wraps a deliverer so that Tokio's paused clock does not auto-advance during its calls. The clock would otherwise
/// jump to the timeout while a call waits for a socket.
struct ClockBlockingDeliverer(Arc<dyn Deliverer>);

impl Deliverer for ClockBlockingDeliverer {
    fn sink(&self) -> &str {
        self.0.sink()
    }

    fn manner(&self) -> DeliveryOptions {
        self.0.manner()
    }

    fn route<'a>(&'a self, record: &'a EventRecord) -> BoxFuture<'a, Result<Vec<(Lane, u64)>, CallError>> {
        self.0.route(record)
    }

    fn send<'a>(&'a self, group: GroupId, lane: Lane, deliveries: &'a [Delivery]) -> BoxFuture<'a, Sent> {
        Box::pin(async move {
            // The clock does not jump while a blocking task runs. This one ends when the sender is dropped.
            let (_sender, ended) = std::sync::mpsc::channel::<()>();
            tokio::task::spawn_blocking(move || ended.recv_timeout(Duration::from_secs(60)));
            self.0.send(group, lane, deliveries).await
        })
    }

    fn give_up<'a>(&'a self, group: GroupId, lane: Lane) -> BoxFuture<'a, ()> {
        self.0.give_up(group, lane)
    }

    fn destination(&self, lane: Lane) -> BoxFuture<'_, Option<Destination>> {
        self.0.destination(lane)
    }

    fn publish_settings(&self) -> BoxFuture<'_, Result<(), CallError>> {
        self.0.publish_settings()
    }

    fn run_background_work(&self) -> BoxFuture<'_, ()> {
        self.0.run_background_work()
    }

    fn skips_abandoned(&self) -> bool {
        self.0.skips_abandoned()
    }

    fn note_parked<'a>(
        &'a self,
        group: GroupId,
        lane: Lane,
        message: &'a OutboxMessage,
        why: &'a str,
    ) -> BoxFuture<'a, ()> {
        self.0.note_parked(group, lane, message, why)
    }

    fn note_abandoned<'a>(
        &'a self,
        group: GroupId,
        lane: Lane,
        message: &'a OutboxMessage,
        why: &'a str,
    ) -> BoxFuture<'a, ()> {
        self.0.note_abandoned(group, lane, message, why)
    }
}

/// A local HTTP server that records requests by path.
#[derive(Clone)]
pub struct Receiver {
    origin: String,
    paths: Arc<Mutex<BTreeMap<String, Inbox>>>,
}

#[derive(Default)]
struct Inbox {
    /// The default is 200.
    status: StatusCode,
    response_headers: HeaderMap,
    /// If set, the status applies only to bodies that contain this text.
    only_for: Option<String>,
    requests: Vec<Received>,
}

/// A recorded request.
#[derive(Debug)]
pub struct Received {
    pub headers: HeaderMap,
    pub body: Bytes,
}

impl Receiver {
    pub async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let receiver = Self { origin: format!("http://{}", listener.local_addr().unwrap()), paths: Arc::default() };
        let router = Router::new().fallback(Self::receive).with_state(receiver.clone());
        tokio::spawn(async move { axum::serve(listener, router).await });
        receiver
    }

    async fn receive(
        State(receiver): State<Self>,
        uri: Uri,
        headers: HeaderMap,
        body: Bytes,
    ) -> (StatusCode, HeaderMap) {
        let mut paths = receiver.paths.lock();
        let inbox = paths.entry(uri.path().to_owned()).or_default();
        let applies = inbox.only_for.as_ref().is_none_or(|text| String::from_utf8_lossy(&body).contains(text.as_str()));
        inbox.requests.push(Received { headers, body });
        (if applies { inbox.status } else { StatusCode::OK }, inbox.response_headers.clone())
    }

    /// Limits a path's status to requests whose body contains `text`. The others get 200.
    pub fn limit_status_to(&self, path: &str, text: &str) {
        self.paths.lock().entry(path.to_owned()).or_default().only_for = Some(text.to_owned());
    }

    /// Adds a header to a path's responses.
    pub fn set_header(&self, path: &str, name: &'static str, value: &str) {
        self.paths.lock().entry(path.to_owned()).or_default().response_headers.insert(name, value.parse().unwrap());
    }

    pub fn url(&self, path: &str) -> String {
        format!("{}{path}", self.origin)
    }

    /// Sets the response status for a path.
    pub fn set_status(&self, path: &str, status: u16) {
        self.paths.lock().entry(path.to_owned()).or_default().status = StatusCode::from_u16(status).unwrap();
    }

    /// The requests to a path since they were last taken.
    pub fn take(&self, path: &str) -> Vec<Received> {
        std::mem::take(&mut self.paths.lock().entry(path.to_owned()).or_default().requests)
    }

    /// Waits for exactly `N` requests to a path.
    pub async fn expect_requests<const N: usize>(&self, fixture: &RelayFixture, path: &str) -> [Received; N] {
        let count = || self.paths.lock().get(path).map_or(0, |inbox| inbox.requests.len());
        fixture.until(&format!("{path} gets {N} requests"), async || count() >= N).await;
        fixture.settle().await;
        self.take(path).try_into().unwrap_or_else(|all| panic!("not {N} requests to {path}: {all:#?}"))
    }
}

impl Received {
    pub fn header(&self, name: &str) -> &str {
        self.headers[name].to_str().unwrap()
    }

    /// The body. An event must match the OpenAPI document.
    pub fn json(&self) -> Value {
        let body: Value = serde_json::from_slice(&self.body).unwrap();
        if body.get("type").is_some() {
            super::openapi_validation::check_webhook(&body);
        }
        body
    }
}

/// The path of the first link to our site in a text.
#[track_caller]
pub fn link_in(text: &str) -> &str {
    text.split_whitespace().find_map(|word| word.strip_prefix(SITE)).unwrap_or_else(|| panic!("no link: {text}"))
}

/// Asserts that a text contains all of these parts.
#[track_caller]
pub fn assert_contains_all(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no {part:?} in: {text}");
    }
}
