//! The relay with real servers: bounces, brokers, its metrics, and settings that it refuses.

use crate::metrics::{documented, figures, health};
use crate::support::relay::{Relay, mail_table};
use crate::support::{Cluster, GROUPS, ask, eventually, free_addresses, refusal};
use serde_json::{Value, json};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tokio::runtime::Runtime;
use vestibule_client::{BestSeats, Client, HoldRequest, Settings};
use vestibule_servers::{AnyBroker, BrokerServer, ImapServer, SmtpServer};

/// The events of a sale with one purchase, and what the data of each has besides `showtimeId`.
const PURCHASE: [(&str, &[&str]); 6] = [
    ("queue.opened", &[]),
    ("inventory.hold.created", &["holdId", "userId", "seatIds", "expiresAt"]),
    ("orders.created", &["orderId", "userId", "seatIds", "total", "currency"]),
    ("payments.succeeded", &["orderId", "paymentId", "amount", "currency"]),
    ("inventory.seats.purchased", &["orderId", "seatIds"]),
    ("orders.completed", &["orderId", "userId", "seatIds", "total", "currency"]),
];

/// It has a thread of its own, on which the proxies before the servers run.
fn runtime() -> Runtime {
    tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().expect("a runtime")
}

/// Buys two seats, and gives the id of the order.
async fn buy(cluster: &Cluster, showtime: &str, email: &str) -> String {
    let client = Client::new(cluster.urls(), Settings::default(), 1).expect("a client");
    let access = &client.guest().await.expect("a guest").access_token;
    let best = HoldRequest::Best { best: BestSeats { quantity: 2, ..BestSeats::default() } };
    let hold = client.hold(access, &showtime.into(), &best, &client.new_key()).await.expect("a hold");
    let order = client.order(access, &hold.hold_id, email, &client.new_key()).await.expect("an order");
    client.pay(access, &order.order_id, "tok_ok", &client.new_key()).await.expect("a payment");
    order.order_id.0
}

/// Signs in as a browser does, and gives the header with the organiser's cookies.
fn sign_in(cluster: &Cluster) -> String {
    let url = &cluster.urls()[0];
    let output = cluster.ctl(&["sign-in", "--public-url", url]).output().expect("the binary runs");
    let link = String::from_utf8(output.stdout).expect("text");
    let path = link.trim().strip_prefix(url).expect("a link");
    let page = ask(cluster.http_address(), &format!("GET {path} HTTP/1.1"), "");
    let key = page.split_once("name=\"key\" value=\"").and_then(|(_, rest)| rest.split('"').next());
    let form = "Sec-Fetch-Site: same-origin\r\nContent-Type: application/x-www-form-urlencoded";
    let body = format!("key={}", key.unwrap_or_else(|| panic!("no form in {page}")));
    let answer = ask(cluster.http_address(), &format!("POST {path} HTTP/1.1\r\n{form}"), &body);
    assert!(answer.starts_with("HTTP/1.1 303"), "{answer}");
    let cookies = answer.lines().filter_map(|line| line.strip_prefix("set-cookie: ")?.split(';').next());
    format!("Cookie: {}", cookies.collect::<Vec<_>>().join("; "))
}

#[test]
fn bounces_are_shown_beside_their_orders_and_a_forged_one_is_not() {
    let runtime = runtime();
    let Some(smtp) = runtime.block_on(SmtpServer::start()) else { return };
    let Some(imap) = runtime.block_on(ImapServer::start()) else { return };
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "passthrough"]);
    let (mail, port, user, password) = (mail_table(smtp.port()), imap.port(), imap.user(), imap.password());
    let settings = format!(
        "bounces_every_seconds = 1\n{mail}[bounces]\nhost = \"127.0.0.1\"\nport = {port}\nsecurity = \"none\"\n\
         user = \"{user}\"\npassword = \"{password}\"\n"
    );
    let relay = Relay::start(&cluster, &settings);
    let [refused, returned, arrived] = ["nobody@example.org", "moved@example.org", "ann@example.org"]
        .map(|email| (runtime.block_on(buy(&cluster, &showtime, email)), email));
    let mail_to = |email| eventually("the mail arrives", || smtp.mails().into_iter().find(|it| it.recipient == email));

    // The forged one names the right order, and has one digit of its seal wrong. It is read before the real one.
    let mail = mail_to(arrived.1);
    let tag = mail.sender.split(['+', '@']).nth(1).expect("the sender has a tag");
    let forged = format!("{}{}", &tag[..tag.len() - 1], if tag.ends_with('0') { '1' } else { '0' });
    imap.deliver(String::from_utf8(mail.bounce()).expect("text").replace(tag, &forged).as_bytes());
    imap.deliver(&mail_to(returned.1).bounce());

    let cookies = sign_in(&cluster);
    let bounces =
        |order| cluster.call(&token, "GET", &format!("/orders/{order}/bounces"), &Value::Null)["items"].take();
    let page = |order| ask(cluster.http_address(), &format!("GET /organiser/orders/{order} HTTP/1.1\r\n{cookies}"), "");
    for (order, email) in [&refused, &returned] {
        let found =
            eventually("the bounce is noted", || bounces(order).as_array().filter(|it| !it.is_empty()).cloned());
        let [bounce] = &found[..] else { panic!("{found:?}") };
        let reason = bounce["reason"].as_str().expect("a text");
        assert!(bounce["email"] == *email && reason.contains("5.1.1"), "{bounce}");
        let page = page(order);
        assert!(page.contains("did not arrive") && page.contains(reason), "{reason} in {page}");
    }
    assert_eq!(bounces(&arrived.0), json!([]));
    let page = page(&arrived.0);
    assert!(page.contains(arrived.1) && !page.contains("did not arrive"), "{page}");
    assert_eq!(relay.figure("dead_letters{sink=\"mail\"}"), 0, "only the box office can mend a bounce");
}

#[test]
fn brokers_get_cloud_events_and_the_metrics_count_them() {
    let runtime = runtime();
    // The client of RabbitMQ needs a runtime when it is dropped.
    let _inside = runtime.enter();
    let brokers = runtime.block_on(AnyBroker::start_all());
    let mut cluster = Cluster::start(1, 1);
    let tables: String = brokers.iter().map(AnyBroker::table).collect();
    let mut relay = Relay::start(&cluster, &format!("event_type_prefix = \"example.house\"\n{tables}"));
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let order = runtime.block_on(buy(&cluster, &showtime, "ann@example.org"));

    let (source, mut all) = (format!("{}/showtimes/{showtime}", cluster.urls()[0]), Vec::new());
    for broker in &brokers {
        let delivered = format!("delivered_total{{sink=\"broker:{}\"}}", broker.name());
        eventually("the relay has counted all", || (relay.figure(&delivered) >= PURCHASE.len() as u64).then_some(()));
        let held = runtime.block_on(broker.held());
        assert_eq!(held.len(), PURCHASE.len(), "{:?}", held.iter().map(|it| &it.envelope).collect::<Vec<_>>());
        for (message, (name, fields)) in held.iter().zip(PURCHASE) {
            let event: Value = serde_json::from_slice(&message.body).expect("JSON");
            let text = |key: &str| event[key].as_str().unwrap_or_else(|| panic!("no {key} in {event}"));
            let attributes = ["specversion", "type", "source", "datacontenttype", "partitionkey"].map(text);
            assert_eq!(attributes, ["1.0", &format!("example.house.{name}"), &source, "application/json", &showtime]);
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
    assert!(all.is_sorted_by(|one, other| one == other), "all brokers get the same");

    assert!(health(relay.metrics, "live") && health(relay.metrics, "ready"));
    let before = figures(relay.metrics);
    assert_eq!(before.of("vestibule_relay_groups_silent"), 0.0);
    assert_eq!(before.of("vestibule_relay_dead_letters{sink=\"webhooks\"}"), 0.0);
    assert_eq!(before.of("vestibule_relay_dropped_total{sink=\"webhooks\"}"), 0.0, "an alarm needs the first rise");

    // Without its cluster it is live, is not ready, and still stops when it is asked to.
    cluster.kill_node(1);
    eventually("the relay notices", || (!health(relay.metrics, "ready")).then_some(()));
    assert!(health(relay.metrics, "live"));
    assert_eq!(relay.figure("groups_silent"), GROUPS);
    relay.process.signal("TERM");
    assert!(relay.process.wait().success());
    assert_eq!(before.names, documented(true), "docs/operations/metrics.md lists other names than the code");
}

#[test]
fn bad_settings_are_refused_with_their_place() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let file = directory.path().join("relay.toml");
    let file = file.to_str().expect("a plain name");
    let unused = free_addresses(2);
    let (mail, nodes) = (mail_table(unused[0].port()), unused[1].to_string());
    for (settings, named) in [
        (format!("{mail}pasword = \"hush\"\n"), "line 7: unknown field `pasword`"),
        (format!("{mail}password = hush\n"), "line 7: "),
        (format!("{mail}password = \"hush\"\n"), "[mail]: "),
        ("park_after_seconds = 0\n".to_owned(), "park_after_seconds: "),
    ] {
        std::fs::write(file, settings).expect("a file");
        let says = refusal(&["relay", "--nodes", &nodes, "--public-url", "https://tickets.example", "--relay", file]);
        assert!(says.contains(file) && says.contains(named) && !says.contains("hush"), "{says}");
    }
}
