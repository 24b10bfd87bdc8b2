//! Flow control of deliveries: ordering per order, `Retry-After`, abandoned messages and a full dead-letter queue.

use crate::support::browser::signed_in;
use crate::support::notifications::{Receiver, RelayFixture, assert_contains_all};
use crate::support::shop::{DAY, MINUTE, ORGANISATION, SECOND, text};
use futures::future::BoxFuture;
use http::StatusCode;
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::task::JoinHandle;
use vestibule_cluster::CallError;
use vestibule_engine::{
    DeadLetterAction, Event, EventRecord, GetSinks, GroupId, InGroup, Lane, Lanes, OutboxMessage, OutboxMessageId,
    ResolveDeadLetters, SetLimits, ShardCommand, ShowtimeId, SinkView,
};
use vestibule_relay::{Deliverer, Delivery, DeliveryOptions, Failure, Relay, Sent};

const SINK: &str = "scripted";
const GROUP: GroupId = GroupId(1);

#[tokio::test(start_paused = true)]
async fn settings_are_validated_and_shown_on_the_page() {
    let fixture = RelayFixture::open().await;
    let server = Receiver::start().await;
    let endpoint = fixture.endpoint(&server.url("/shop"), &["*"]).await;
    let path = format!("{}/flow-control", endpoint.path);
    assert_eq!(fixture.read(&path).await, json!({"ordering": "showtime", "perSecond": null, "maxConnections": null}));
    for (field, value) in [("perSecond", 0), ("perSecond", 10_001), ("maxConnections", 0), ("maxConnections", 65)] {
        let refused = fixture.staff("POST", &path, json!({field: value})).await;
        assert_eq!(refused.expect_problem(422, "out_of_bounds")["field"], field);
    }
    fixture.staff("POST", &path, json!({"perSecond": 5})).await.expect(StatusCode::OK);

    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    let page = format!("/organiser/webhooks/{}", endpoint.id);
    office.open(&page).await;
    assert_contains_all(
        &office.submit(&page, &[("do", "per-order")]).await.html,
        &["different orders arrive in parallel"],
    );
    assert_eq!(fixture.read(&path).await, json!({"ordering": "order", "perSecond": 5, "maxConnections": null}));
    fixture.staff("DELETE", &endpoint.path, Value::Null).await.expect(StatusCode::NO_CONTENT);
    fixture.staff("POST", &path, json!({})).await.expect_problem(404, "no_such_endpoint");
}

#[tokio::test(start_paused = true)]
async fn failing_order_delays_only_its_own_events_if_ordered_per_order() {
    let fixture = RelayFixture::open().await;
    let server = Receiver::start().await;
    let endpoint = fixture.endpoint(&server.url("/shop"), &["orders.*"]).await;
    let path = format!("{}/flow-control", endpoint.path);
    fixture.staff("POST", &path, json!({"ordering": "order"})).await.expect(StatusCode::OK);
    fixture.world.advance(SECOND).await;
    server.set_status("/shop", 500);
    server.limit_status_to("/shop", "Stalls-A-1");
    let stuck = fixture.sold("A-1").await;
    let other = fixture.sold("A-2").await;
    fixture.settle().await;

    let events: Vec<Value> = server.take("/shop").iter().map(|request| request.json()).collect();
    let types_of = |order: &str| {
        let mut types: Vec<_> =
            events.iter().filter(|it| it["data"]["orderId"] == order).map(|it| text(&it["type"])).collect();
        types.dedup();
        types
    };
    assert_eq!(types_of(&stuck.id), ["orders.created"]);
    assert_eq!(types_of(&other.id), ["orders.created", "orders.completed"]);

    // The endpoint accepts other orders while the retries run out, so it stays enabled.
    let group = fixture.showtime.parse::<ShowtimeId>().unwrap().group();
    let view = async || {
        fixture.world.calls().read(InGroup(group, GetSinks(Some("webhooks".to_owned())))).await.unwrap().sinks.remove(0)
    };
    for seat in ["A-3", "B-1", "B-2", "B-3"] {
        fixture.sold(seat).await;
        fixture.settle().await;
        for _ in 0..2 {
            let Some(due) = view().await.next_at else { break };
            fixture.world.advance(DAY + 180 * MINUTE).await;
            fixture.until("the retry has failed", async || view().await.next_at != Some(due)).await;
        }
    }
    assert_eq!(view().await.given_up, 2);
    fixture.run(5 * SECOND, SECOND).await;
    assert_eq!(fixture.read(&endpoint.path).await["enabled"], true);
}

#[tokio::test(start_paused = true)]
async fn retry_after_pauses_the_endpoint() {
    let fixture = RelayFixture::open().await;
    let server = Receiver::start().await;
    fixture.endpoint(&server.url("/shop"), &["orders.created"]).await;
    server.set_status("/shop", 429);
    server.set_header("/shop", "retry-after", "120");
    fixture.order("A-1").await;
    let [first] = server.expect_requests(&fixture, "/shop").await;
    server.set_status("/shop", 200);
    fixture.order("A-2").await;
    fixture.run(MINUTE + 30 * SECOND, SECOND).await;
    let [again, _] = server.expect_requests(&fixture, "/shop").await;
    let [first, again] = [first, again].map(|request| request.header("webhook-timestamp").parse::<u64>().unwrap());
    assert!((119..180).contains(&(again - first)), "{}", again - first);
}

/// A deliverer for the events that [`emit`] causes. Receiver 0 gets one message for each, and receiver 1 gets `parts`.
#[derive(Default)]
struct Scripted {
    is_shared: bool,
    parts: u64,
    skips_abandoned: AtomicBool,
    /// Whether receiver 1 takes ten seconds for each batch.
    is_slow: AtomicBool,
    failures: Mutex<BTreeMap<u64, Failure>>,
    /// The delivered messages, each with the lowest bit of its receiver.
    delivered: Mutex<Vec<(u64, OutboxMessageId)>>,
    abandoned: Mutex<Vec<String>>,
    has_given_up: AtomicBool,
}

impl Scripted {
    fn delivered_to(&self, receiver: u64) -> Vec<OutboxMessageId> {
        self.delivered.lock().iter().filter(|(to, _)| *to == receiver).map(|(_, id)| *id).collect()
    }

    async fn start(self: &Arc<Self>, fixture: &RelayFixture) -> JoinHandle<()> {
        let world = &fixture.world;
        let deliverer = Arc::clone(self) as Arc<dyn Deliverer>;
        let relay =
            Arc::new(Relay::new(world.calls(), world.clock.clone(), world.ids.clone(), vec![deliverer], 2 * SECOND));
        let running = Arc::clone(&relay);
        let task = tokio::spawn(async move { running.run(std::future::pending()).await });
        fixture.until("the relay is ready", async || relay.is_ready().await).await;
        task
    }
}

impl Deliverer for Scripted {
    fn sink(&self) -> &str {
        SINK
    }

    fn manner(&self) -> DeliveryOptions {
        let pause = |failures: u32| (failures < 2).then_some(Duration::from_secs(1));
        DeliveryOptions { batch: if self.is_shared { 256 } else { 1 }, at_once: 1, is_shared: self.is_shared, pause }
    }

    fn route<'a>(&'a self, record: &'a EventRecord) -> BoxFuture<'a, Result<Vec<(Lane, u64)>, CallError>> {
        let parts = std::iter::once((0, 0)).chain((0..self.parts).map(|part| (1, part)));
        let parts = parts.filter(|_| matches!(record.event, Event::LimitsChanged { .. }));
        let lanes = parts.map(|(receiver, part)| (Lane { receiver, ..Lane::default() }, part)).collect();
        Box::pin(std::future::ready(Ok(lanes)))
    }

    fn send<'a>(&'a self, _: GroupId, lane: Lane, deliveries: &'a [Delivery]) -> BoxFuture<'a, Sent> {
        Box::pin(async move {
            if lane.receiver == 1 && self.is_slow.load(Ordering::Relaxed) {
                tokio::time::sleep(10 * SECOND).await;
            }
            if let Some(failure) = self.failures.lock().get(&deliveries[0].outbox_message.record.sequence) {
                return failure.clone().into();
            }
            self.delivered.lock().extend(deliveries.iter().map(|it| (lane.receiver & 1, it.outbox_message.id())));
            Sent::All(String::new())
        })
    }

    fn give_up<'a>(&'a self, _: GroupId, _: Lane) -> BoxFuture<'a, ()> {
        Box::pin(async { self.has_given_up.store(true, Ordering::Relaxed) })
    }

    fn skips_abandoned(&self) -> bool {
        self.skips_abandoned.load(Ordering::Relaxed)
    }

    fn note_abandoned<'a>(&'a self, _: GroupId, _: Lane, _: &'a OutboxMessage, why: &'a str) -> BoxFuture<'a, ()> {
        Box::pin(async move { self.abandoned.lock().push(why.to_owned()) })
    }
}

/// Causes one event, which fails with `failure`, and returns its sequence.
async fn emit(fixture: &RelayFixture, deliverer: &Scripted, failure: Option<Failure>) -> u64 {
    let cluster = fixture.world.calls();
    let sequence = cluster.read(InGroup(GROUP, GetSinks(None))).await.unwrap().sequence + 1;
    deliverer.failures.lock().extend(failure.map(|failure| (sequence, failure)));
    let limits = SetLimits { events_max: Some(100_000 + sequence), ..SetLimits::default() };
    cluster.shard_idempotent(GROUP, ShardCommand::SetLimits(limits)).await.unwrap().outcome().unwrap();
    sequence
}

async fn sink(fixture: &RelayFixture) -> SinkView {
    fixture.world.calls().read(InGroup(GROUP, GetSinks(Some(SINK.to_owned())))).await.unwrap().sinks.remove(0)
}

#[tokio::test(start_paused = true)]
async fn abandoned_message_stays_a_dead_letter_without_blocking_its_lane() {
    for failure in [Failure::Final("rejected".to_owned()), Failure::Later("still failing".to_owned())] {
        let fixture = RelayFixture::without_relay().await;
        let deliverer = Arc::new(Scripted { skips_abandoned: true.into(), ..Scripted::default() });
        deliverer.start(&fixture).await;
        let failed = emit(&fixture, &deliverer, Some(failure.clone())).await;
        let next = emit(&fixture, &deliverer, None).await;
        fixture.until("the next message arrives", async || deliverer.delivered_to(0) == [(next, 0)]).await;
        fixture.until("one dead letter remains", async || sink(&fixture).await.parked == 1).await;
        assert_eq!(sink(&fixture).await.given_up, 1);
        assert_eq!(*deliverer.abandoned.lock(), [failure.why()]);

        deliverer.failures.lock().clear();
        let retry = ResolveDeadLetters { sink: SINK.to_owned(), lanes: Lanes::All, remedy: DeadLetterAction::Retry };
        fixture.world.calls().shard_idempotent(GROUP, ShardCommand::ResolveDeadLetters(retry)).await.unwrap();
        fixture.until("nothing is parked", async || sink(&fixture).await.parked == 0).await;
        assert_eq!(deliverer.delivered_to(0), [(next, 0), (failed, 0)]);
    }
}

#[tokio::test(start_paused = true)]
async fn lane_that_an_earlier_release_gave_up_is_unblocked() {
    let fixture = RelayFixture::without_relay().await;
    let deliverer = Arc::new(Scripted::default());
    let relay = deliverer.start(&fixture).await;
    emit(&fixture, &deliverer, Some(Failure::Final("rejected".to_owned()))).await;
    let blocked = emit(&fixture, &deliverer, None).await;
    fixture.until("both are given up", async || sink(&fixture).await.given_up == 2).await;
    relay.abort();

    deliverer.failures.lock().clear();
    deliverer.skips_abandoned.store(true, Ordering::Relaxed);
    deliverer.start(&fixture).await;
    let next = emit(&fixture, &deliverer, None).await;
    fixture.until("the later messages arrive", async || deliverer.delivered_to(0) == [(blocked, 0), (next, 0)]).await;
    assert_eq!(sink(&fixture).await.given_up, 1);
}

#[tokio::test(start_paused = true)]
#[ignore = "fills a dead-letter queue: just long"]
async fn long_slow_receiver_waits_in_the_log_without_losing_events_or_delaying_others() {
    // The dead-letter queue takes 131,072 messages for one receiver, and the backlog 20,000.
    const EVENTS: u64 = 36;
    const PARTS: u64 = 5_000;
    let fixture = RelayFixture::without_relay().await;
    fixture.world.cluster.audits.store(false, Ordering::SeqCst);
    let deliverer = Arc::new(Scripted { is_shared: true, parts: PARTS, is_slow: true.into(), ..Scripted::default() });
    deliverer.start(&fixture).await;
    let mut wanted = Vec::new();
    for _ in 0..EVENTS {
        let sequence = emit(&fixture, &deliverer, None).await;
        wanted.extend((0..PARTS).map(|part| (sequence, part)));
        fixture.until("the other receiver has it", async || deliverer.delivered_to(0).contains(&(sequence, 0))).await;
        fixture.run(2 * SECOND, SECOND).await;
    }
    assert!(sink(&fixture).await.parked > 125_000);
    fixture.run(2 * MINUTE, SECOND).await;

    deliverer.is_slow.store(false, Ordering::Relaxed);
    for count in (1..=EVENTS).map(|events| (events * PARTS + EVENTS) as usize) {
        fixture.until("the slow receiver catches up", async || deliverer.delivered.lock().len() >= count).await;
    }
    assert!(deliverer.delivered_to(1) == wanted, "each message arrives once, and in order");
    assert!(!deliverer.has_given_up.load(Ordering::Relaxed));
    fixture.settle().await;
}
