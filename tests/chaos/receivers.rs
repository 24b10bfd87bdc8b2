//! Delivery under faults: during a sale, the SMTP server, a webhook endpoint and the brokers crash, stall, send invalid
//! replies and fill up, and one of two relays is killed.
//!
//! Each fault gets a wave of buyers on two showtimes. At the end, the healthy endpoint and the SMTP server are checked
//! against the order list, and all other receivers against the healthy endpoint.

use crate::support::relay::{Relay, mail_table};
use crate::support::{Cluster, TIMEOUT, clean_report, eventually};
use crate::{repetitions, run_serially};
use aws_lc_rs::hmac;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant, SystemTime};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tokio::runtime::{Builder, Handle};
use vestibule_servers::{AnyBroker, BrokerServer, FakeEndpoint, FakeHook, FakeMail, FakeSmtp, Trouble};

/// The longest delivery gap allowed at the healthy endpoint while a showtime has pending events. A slow endpoint gets
/// 15 seconds.
const DELIVERY_GAP_MAX: Duration = Duration::from_secs(10);
/// Failover waits for the dead relay's lease to expire.
const LEASE: Duration = Duration::from_secs(15);

/// The events of each showtime, in the order in which they first arrived.
type FirstDeliveries = BTreeMap<String, Vec<Value>>;

struct Fixture {
    relays: Vec<Relay>,
    cluster: Cluster,
    admin: String,
    smtp: FakeSmtp,
    troubled: FakeEndpoint,
    healthy: FakeEndpoint,
    brokers: Vec<AnyBroker>,
    runtime: Handle,
}

#[test]
fn delivery_is_complete_and_ordered_despite_receiver_faults() {
    let _turn = run_serially();
    let runtime = Builder::new_multi_thread().worker_threads(1).enable_all().build().expect("a runtime");
    // The RabbitMQ client needs a runtime when it is dropped.
    let _inside = runtime.enter();
    let mut fixture = Fixture::start();
    let token = fixture.cluster.token();
    let secrets = [&fixture.healthy, &fixture.troubled].map(|endpoint| {
        let added = json!({"url": endpoint.url(), "events": ["*"]});
        text(&fixture.cluster.call(&token, "POST", "/webhook-endpoints", &added), "secret").to_owned()
    });
    let wanted_from = Instant::now() + Duration::from_secs(1);
    let showtimes = [(); 2].map(|()| fixture.cluster.sell_arena(&token, repetitions(1_000, 10_000)));
    poll_until("the endpoints get events, which they do a second after they were added", || {
        Instant::now() > wanted_from
    });

    let buyers = (repetitions(64, 3_000) / 8).to_string();
    let mut paid = 0;
    let mut killed_at = None;
    for (wave, trouble) in Trouble::ALL.into_iter().enumerate() {
        let begun = Instant::now();
        let before = fixture.troubled.count();
        let rush = |cluster: &Cluster, index: usize| {
            let seed = (2 * wave + index).to_string();
            cluster.start_rush(
                &showtimes[index],
                &buyers,
                &["--seed", &seed, "--concurrency", "30", "--wait-expiry", "0"],
            )
        };
        // The fault starts midway through the first load test, and is already active when the second starts.
        let first = rush(&fixture.cluster, 0);
        poll_until("the wave has begun", || fixture.troubled.count() > before + repetitions(5, 200));
        if wave == 2 {
            fixture.relays.sort_by_cached_key(|relay| relay.metric_value("leases"));
            fixture.relays.pop().expect("a relay is running").process.kill();
            killed_at = Some(SystemTime::now());
        }
        let failures = fixture.failures();
        fixture.set_fault(Some(trouble));
        for rush in [first, rush(&fixture.cluster, 1)] {
            paid += clean_report(rush.finish())["ordersPaid"].as_u64().expect("a number") as usize;
        }

        poll_until("the healthy endpoint has heard of all orders, while the trouble lasts", || {
            let completed =
                fixture.healthy.hooks().into_iter().filter(|hook| hook.body.contains("\"orders.completed\""));
            completed.map(|hook| hook.id).collect::<BTreeSet<_>>().len() >= paid
        });
        poll_until("each receiver has failed", || {
            fixture.failures().iter().zip(&failures).all(|(now, before)| now > before)
        });
        // A slow receiver's messages would be dead-lettered only after a second long timeout.
        if trouble != Trouble::Slow {
            poll_until("each receiver has dead letters", || {
                fixture.dead_letter_status().0.len() == fixture.sinks().len()
            });
        }
        let ended = begun.elapsed();
        fixture.set_fault(None);
        fixture.drain();
        println!(
            "{trouble:?}: {paid} orders are paid; it ended after {ended:.0?}, all was sent after {:.0?}",
            begun.elapsed()
        );
    }

    let orders = fixture.orders(&token);
    assert_eq!(orders.iter().filter(|order| order["state"] == "completed").count(), paid);
    let events = check_webhooks("the healthy endpoint", &fixture.healthy.hooks(), &secrets[0]);
    check_orders(&orders, &events, &fixture.smtp.mails());
    check_delivery_gaps(&fixture.healthy.hooks(), killed_at.expect("a relay was killed"));

    let hooks = fixture.troubled.hooks();
    check_same("the troubled endpoint", &check_webhooks("the troubled endpoint", &hooks, &secrets[1]), &events);
    assert!(hooks.len() > events.values().map(Vec::len).sum(), "webhooks that timed out were delivered again");
    for broker in &fixture.brokers {
        let bodies = fixture.runtime.block_on(broker.messages());
        check_same(broker.name(), &first_deliveries(broker.name(), bodies.iter().map(Vec::as_slice)), &events);
    }
}

impl Fixture {
    fn start() -> Self {
        let runtime = Handle::current();
        let smtp = runtime.block_on(FakeSmtp::start());
        let brokers = runtime.block_on(AnyBroker::start_all());
        let [troubled, healthy] = [(); 2].map(|()| runtime.block_on(FakeEndpoint::start()));
        let cluster = Cluster::start_for_webhooks(repetitions(1, 3));
        let tables: String = brokers.iter().map(AnyBroker::table).collect();
        let settings = format!("park_after_seconds = 1\n{}{tables}", mail_table(smtp.port()));
        let relays = vec![Relay::start(&cluster, &settings), Relay::start(&cluster, &settings)];
        let admin = eventually("the cluster gives out a token", || {
            let output = cluster.ctl(&["token", "--admin"]).output().expect("the binary runs");
            output.status.success().then(|| String::from_utf8(output.stdout).expect("text").trim().to_owned())
        });
        Self { relays, cluster, admin, smtp, troubled, healthy, brokers, runtime }
    }

    /// The sinks of the receivers that have faults.
    fn sinks(&self) -> Vec<String> {
        let brokers = self.brokers.iter().map(|broker| format!("broker:{}", broker.name()));
        brokers.chain(["mail".to_owned(), "webhooks".to_owned()]).collect()
    }

    fn set_fault(&mut self, trouble: Option<Trouble>) {
        self.smtp.trouble(trouble);
        self.troubled.trouble(trouble);
        self.brokers.iter_mut().for_each(|broker| self.runtime.block_on(broker.trouble(trouble)));
    }

    /// The failure count of each faulty receiver's sink, across the running relays.
    fn failures(&self) -> Vec<u64> {
        let samples: Vec<_> = self.sinks().iter().map(|sink| format!("failures_total{{sink=\"{sink}\"}}")).collect();
        let of_relays: Vec<_> = self.relays.iter().map(Relay::metric_samples).collect();
        samples.iter().map(|sample| of_relays.iter().filter_map(|all| all.get(sample)).sum()).collect()
    }

    /// The sinks that have dead letters, and whether all other messages were delivered.
    fn dead_letter_status(&self) -> (Vec<String>, bool) {
        let view = self.cluster.call(&self.admin, "GET", "/admin/sinks", &Value::Null);
        let sinks = view["sinks"].as_array().expect("a list");
        let parked = sinks.iter().filter(|sink| sink["parked"] != 0).map(|sink| text(sink, "sink").to_owned());
        (parked.collect(), view["silentGroups"] == json!([]) && sinks.iter().all(|sink| sink["waitingSince"].is_null()))
    }

    /// Retries dead letters without waiting for their backoff, as an operator would, until none is left.
    fn drain(&self) {
        poll_until("everything is sent", || {
            let (parked, is_sent) = self.dead_letter_status();
            for sink in &parked {
                let path = format!("/admin/sinks/{sink}/dead-letters");
                self.cluster.call(&self.admin, "POST", &path, &json!({"action": "retry"}));
            }
            parked.is_empty() && is_sent
        });
    }

    fn orders(&self, token: &str) -> Vec<Value> {
        let mut orders = Vec::new();
        let mut path = "/orders?limit=100".to_owned();
        loop {
            let page = self.cluster.call(token, "GET", &path, &Value::Null);
            orders.extend_from_slice(page["items"].as_array().expect("a list"));
            let Some(cursor) = page["nextCursor"].as_str() else { return orders };
            path = format!("/orders?limit=100&cursor={cursor}");
        }
    }
}

/// Checks that duplicates are identical, and that first deliveries are in order.
fn first_deliveries<'a>(who: &str, bodies: impl Iterator<Item = &'a [u8]>) -> FirstDeliveries {
    let mut seen = BTreeMap::new();
    let mut firsts = FirstDeliveries::new();
    let mut repeats = 0;
    // CloudEvents encodes the sequence number as a string.
    let sequence = |event: &Value| event["sequence"].as_u64().or_else(|| text(event, "sequence").parse().ok());
    for body in bodies {
        let event: Value = serde_json::from_slice(body).expect("JSON");
        if let Some(before) = seen.insert(text(&event, "id").to_owned(), body) {
            assert!(before == body, "{who} got {event} and {}", String::from_utf8_lossy(before));
            repeats += 1;
            continue;
        }
        let earlier = firsts.entry(text(&event["data"], "showtimeId").to_owned()).or_default();
        assert!(earlier.last().and_then(sequence) < sequence(&event), "{who} got {event} after {:?}", earlier.last());
        earlier.push(event);
    }
    println!("{who} has {} events, and {repeats} repeats", seen.len());
    firsts
}

fn check_webhooks(who: &str, hooks: &[FakeHook], secret: &str) -> FirstDeliveries {
    let key = BASE64_STANDARD.decode(secret.strip_prefix("whsec_").expect("a secret")).expect("base64");
    let key = hmac::Key::new(hmac::HMAC_SHA256, &key);
    for FakeHook { id, timestamp, signature, body, .. } in hooks {
        let tag = hmac::sign(&key, format!("{id}.{timestamp}.{body}").as_bytes());
        assert_eq!(*signature, format!("v1,{}", BASE64_STANDARD.encode(tag)), "{who}: {body}");
        assert!(body.contains(&format!("\"id\":\"{id}\"")), "{who} got {body} as {id}");
    }
    first_deliveries(who, hooks.iter().map(|hook| hook.body.as_bytes()))
}

fn check_same(who: &str, got: &FirstDeliveries, wanted: &FirstDeliveries) {
    assert!(got.keys().eq(wanted.keys()), "{who} knows of {:?}", got.keys());
    for (got, wanted) in got.values().zip(wanted.values()) {
        for (got, wanted) in got.iter().zip(wanted) {
            let is_same = ["id", "chain", "data"].iter().all(|key| got[key] == wanted[key]);
            assert!(is_same && text(got, "type").ends_with(text(wanted, "type")), "{who} has {got} for {wanted}");
        }
        assert_eq!(got.len(), wanted.len(), "{who}");
    }
}

/// Checks that each order's events occur once, and that each paid order's ticket email has a single message id.
fn check_orders(orders: &[Value], events: &FirstDeliveries, mails: &[FakeMail]) {
    let mut ids: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    for event in events.values().flatten() {
        let about = event["data"]["orderId"].as_str().or(event["data"]["holdId"].as_str());
        ids.entry((about.unwrap_or_default(), text(event, "type"))).or_default().push(text(event, "id"));
    }
    let mut by_id = BTreeMap::new();
    for mail in mails {
        let first = *by_id.entry(mail.message_id.split('@').next().expect("an id")).or_insert(mail);
        assert_eq!(first, mail, "a repeat is the same mail");
    }
    println!("the mail server has {} mails, and {} repeats", by_id.len(), mails.len() - by_id.len());
    for order in orders {
        let only = |key, kind| match ids.get(&(text(order, key), kind)).map(Vec::as_slice) {
            Some(&[id]) => id,
            other => panic!("{kind} came as {other:?} for {order}"),
        };
        only("holdId", "inventory.hold.created");
        only("orderId", "orders.created");
        if order["state"] == "canceled" {
            only("orderId", "orders.canceled");
        } else if order["state"] == "completed" {
            only("orderId", "payments.succeeded");
            only("orderId", "inventory.seats.purchased");
            let mail =
                by_id.remove(only("orderId", "orders.completed")).unwrap_or_else(|| panic!("no mail for {order}"));
            assert!(mail.recipient == order["email"] && is_ticket_email(mail), "{mail:?} for {order}");
        }
    }
    assert_eq!(by_id.into_values().find(|mail| is_ticket_email(mail)), None, "unpaid orders get no ticket email");
}

fn is_ticket_email(mail: &FakeMail) -> bool {
    mail.subject.starts_with("Your tickets")
}

/// Checks the longest delivery gap at the endpoint while a showtime had a pending event.
fn check_delivery_gaps(hooks: &[FakeHook], killed_at: SystemTime) {
    let mut last = BTreeMap::new();
    let mut longest = [Duration::ZERO; 2];
    for hook in hooks {
        let event: Value = serde_json::from_str(&hook.body).expect("JSON");
        let at = SystemTime::from(OffsetDateTime::parse(text(&event, "at"), &Rfc3339).expect("a time"));
        let since = last.insert(text(&event, "showtimeId").to_owned(), hook.came_at).map_or(at, |last| last.max(at));
        let is_after_death = since < killed_at + LEASE && hook.came_at > killed_at;
        let longest = &mut longest[usize::from(is_after_death)];
        *longest = hook.came_at.duration_since(since).unwrap_or_default().max(*longest);
    }
    let [usually, after_death] = longest;
    println!("the healthy endpoint waited up to {usually:.1?}, and {after_death:.1?} when a relay had died");
    assert!(usually < DELIVERY_GAP_MAX && after_death < LEASE + DELIVERY_GAP_MAX);
}

fn text<'a>(value: &'a Value, key: &str) -> &'a str {
    value[key].as_str().unwrap_or_else(|| panic!("no {key} in {value}"))
}

/// Waits for a condition. Polls infrequently, because polling slows the processes and thousands of tickets are slow to
/// render.
fn poll_until(what: &str, mut is_so: impl FnMut() -> bool) {
    let deadline = Instant::now() + TIMEOUT * repetitions(1, 5) as u32;
    let mut pause = Duration::from_millis(10);
    while !is_so() {
        assert!(Instant::now() < deadline, "waited in vain until {what}");
        std::thread::sleep(pause);
        pause = (pause * 5 / 4).min(Duration::from_secs(1));
    }
}
