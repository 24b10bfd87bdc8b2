//! The relay with real brokers. `just brokers` runs this, since it needs the feature `brokers`.

use crate::metrics::{health, scrape_metrics};
use crate::relay::{buy, runtime};
use crate::support::relay::Relay;
use crate::support::{Cluster, GROUPS, eventually};
use serde_json::Value;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use vestibule_servers::{AnyBroker, BrokerServer};

/// The events of a sale with one purchase, each with its data fields other than `showtimeId`.
const PURCHASE: [(&str, &[&str]); 6] = [
    ("queue.opened", &[]),
    ("inventory.hold.created", &["holdId", "userId", "seatIds", "expiresAt"]),
    ("orders.created", &["orderId", "userId", "seatIds", "total", "currency"]),
    ("payments.succeeded", &["orderId", "paymentId", "amount", "currency"]),
    ("inventory.seats.purchased", &["orderId", "seatIds"]),
    ("orders.completed", &["orderId", "userId", "seatIds", "total", "currency"]),
];

#[test]
fn brokers_get_cloud_events_and_the_metrics_count_them() {
    let runtime = runtime();
    // The RabbitMQ client needs a runtime when it is dropped.
    let _inside = runtime.enter();
    let brokers = runtime.block_on(AnyBroker::start_all());
    let mut cluster = Cluster::start(1, 1);
    let tables: String = brokers.iter().map(AnyBroker::table).collect();
    let mut relay = Relay::start(&cluster, &format!("event_type_prefix = \"example.theatre\"\n{tables}"));
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let order = runtime.block_on(buy(&cluster, &showtime, "ann@example.org"));

    let source = format!("{}/showtimes/{showtime}", cluster.urls()[0]);
    let mut all = Vec::new();
    for broker in &brokers {
        let delivered = format!("delivered_total{{sink=\"broker:{}\"}}", broker.name());
        eventually("the relay has counted every delivery", || {
            (relay.metric_value(&delivered) >= PURCHASE.len() as u64).then_some(())
        });
        let held = runtime.block_on(broker.held());
        assert_eq!(held.len(), PURCHASE.len(), "{:?}", held.iter().map(|it| &it.envelope).collect::<Vec<_>>());
        for (message, (name, fields)) in held.iter().zip(PURCHASE) {
            let event: Value = serde_json::from_slice(&message.body).expect("JSON");
            let text = |key: &str| event[key].as_str().unwrap_or_else(|| panic!("no {key} in {event}"));
            let attributes = ["specversion", "type", "source", "datacontenttype", "partitionkey"].map(text);
            assert_eq!(attributes, ["1.0", &format!("example.theatre.{name}"), &source, "application/json", &showtime]);
            OffsetDateTime::parse(text("time"), &Rfc3339).expect("a time");
            let data = &event["data"];
            assert!(data["showtimeId"] == showtime && fields.iter().all(|field| !data[field].is_null()), "{event}");
            assert!(data["orderId"].is_null() || data["orderId"] == order, "{event}");
            assert!(!event.to_string().contains("ann@"), "{event}");
            let envelope = match broker {
                AnyBroker::Kafka(_) => showtime.clone(),
                AnyBroker::Nats(_) | AnyBroker::Rabbit(_) => format!("{name} {}", text("id")),
            };
            assert!(
                message.envelope.contains(&format!("{envelope} application/cloudevents+json")),
                "{}",
                message.envelope
            );
        }
        all.push(held.into_iter().map(|message| message.body).collect::<Vec<_>>());
    }
    assert!(all.is_sorted_by(|one, other| one == other), "all brokers receive the same messages");

    assert!(health(relay.metrics, "live") && health(relay.metrics, "ready"));
    let before = scrape_metrics(relay.metrics);
    assert_eq!(before.value_of("vestibule_relay_groups_silent"), 0.0);
    assert_eq!(before.value_of("vestibule_relay_dead_letters{sink=\"webhooks\"}"), 0.0);
    assert_eq!(
        before.value_of("vestibule_relay_dropped_total{sink=\"webhooks\"}"),
        0.0,
        "the counter starts at zero, so that an alert sees its first increase"
    );

    // Without its cluster the relay is live but not ready, and still shuts down on request.
    cluster.kill_node(1);
    eventually("the relay reports that it is not ready", || (!health(relay.metrics, "ready")).then_some(()));
    assert!(health(relay.metrics, "live"));
    assert_eq!(relay.metric_value("groups_silent"), GROUPS);
    relay.process.signal("TERM");
    assert!(relay.process.wait().success());
}

#[test]
fn broker_gets_only_the_selected_event_types() {
    let runtime = runtime();
    let _inside = runtime.enter();
    let brokers = runtime.block_on(AnyBroker::start_all());
    let cluster = Cluster::start(1, 1);
    let keys = "]\nevents = [\"orders.*\"]\nper_second = 50\n";
    let tables: String = brokers.iter().map(|broker| broker.table().replacen("]\n", keys, 1)).collect();
    let relay = Relay::start(&cluster, &format!("event_type_prefix = \"example\"\n{tables}"));
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    runtime.block_on(buy(&cluster, &showtime, "ann@example.org"));

    for broker in &brokers {
        let delivered = format!("delivered_total{{sink=\"broker:{}\"}}", broker.name());
        eventually("both events are delivered", || (relay.metric_value(&delivered) >= 2).then_some(()));
        let held = runtime.block_on(broker.held());
        let events = held.iter().map(|message| serde_json::from_slice::<Value>(&message.body).expect("JSON"));
        let types: Vec<_> = events.map(|event| event["type"].clone()).collect();
        assert_eq!(types, ["example.orders.created", "example.orders.completed"], "{}", broker.name());
    }
}
