//! Presence tracking: active buyers count against a sale's capacity, and idle ones do not.

use crate::support;
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN};
use http::StatusCode;
use serde_json::{Value, json};
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt, DuplexStream, duplex};

/// An open queue that admits one buyer at a time.
fn single_buyer_sale() -> Value {
    json!({"opensAt": "2026-11-20T09:00:00Z", "admission": {"maxActive": 1, "ratePerMinute": 6_000}})
}

struct TestQueue<'a> {
    world: &'a World,
    entries: String,
}

impl TestQueue<'_> {
    /// Joins as a new guest. Returns the token and the queue ticket.
    async fn join(&self) -> (String, String) {
        let token = self.world.guest().await;
        let ticket = self.world.post(&self.entries).token(&token).send().await.expect(StatusCode::CREATED);
        (token, ticket["ticketId"].as_str().unwrap().to_owned())
    }

    async fn state(&self, (token, ticket): &(String, String)) -> String {
        let found = self.world.get(&format!("{}/{ticket}", self.entries)).token(token).send().await;
        found.expect(StatusCode::OK)["state"].as_str().unwrap().to_owned()
    }

    /// Advances time in short steps, so that the gateway reports presence in between.
    async fn pass(&self, secs: u64) {
        for _ in 0..secs / 2 {
            self.world.advance(Duration::from_secs(2)).await;
        }
    }
}

fn commands(world: &World) -> u64 {
    world.cluster.commands.load(Ordering::SeqCst)
}

/// A cluster on the newest level, with presence reporting and a queue that admits one buyer.
async fn world() -> (World, String) {
    let world = World::new();
    let showtime = world.showtime(single_buyer_sale()).await;
    let gateway = world.gateway.clone();
    tokio::spawn(async move { gateway.report_presence().await });
    (world, showtime)
}

#[tokio::test(start_paused = true)]
async fn idle_buyer_frees_capacity_and_can_resume() {
    let (world, showtime) = world().await;
    let queue = TestQueue { world: &world, entries: format!("/showtimes/{showtime}/queue/entries") };
    let ann = queue.join().await;
    let claim = format!("{}/{}/claim", queue.entries, ann.1);
    let admission = world.post(&claim).token(&ann.0).send().await.expect(StatusCode::OK)["admissionToken"].clone();
    let bob = queue.join().await;
    queue.pass(30).await;
    assert_eq!(queue.state(&bob).await, "waiting", "Bob waits: Ann was seen half a minute ago");
    queue.pass(60).await;
    assert_eq!(queue.state(&bob).await, "called", "Bob is called once Ann is absent for a minute");

    let holds = format!("/showtimes/{showtime}/holds");
    let hold = world.post(&holds).token(admission.as_str().unwrap()).key("1").json(json!({"seats": ["Stalls-A-1"]}));
    hold.send().await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn requests_and_streams_count_as_presence() {
    let (world, showtime) = world().await;
    let queue = TestQueue { world: &world, entries: format!("/showtimes/{showtime}/queue/entries") };
    let ann = queue.join().await;
    world.post(&format!("{}/{}/claim", queue.entries, ann.1)).token(&ann.0).send().await.expect(StatusCode::OK);
    let bob = queue.join().await;

    // The buyer polls the seats.
    for _ in 0..5 {
        queue.pass(30).await;
        world.get(&format!("/showtimes/{showtime}/seats")).token(&ann.0).send().await.expect(StatusCode::OK);
    }
    assert_eq!(queue.state(&bob).await, "waiting");

    // The buyer only keeps the queue stream open.
    for how in ["header", "parameter"] {
        let stream = watch(&world, &showtime, &ann.0, how).await;
        queue.pass(150).await;
        assert_eq!(queue.state(&bob).await, "waiting", "{how}");
        drop(stream);
    }
    queue.pass(90).await;
    assert_eq!(queue.state(&bob).await, "called");
}

#[tokio::test(start_paused = true)]
async fn last_buyer_becomes_idle_without_further_requests() {
    let (world, showtime) = world().await;
    let queue = TestQueue { world: &world, entries: format!("/showtimes/{showtime}/queue/entries") };
    let ann = queue.join().await;
    world.post(&format!("{}/{}/claim", queue.entries, ann.1)).token(&ann.0).send().await.expect(StatusCode::OK);
    let stream = watch(&world, &showtime, &ann.0, "header").await;
    queue.pass(90).await;
    drop(stream);
    queue.pass(120).await;

    let before = commands(&world);
    queue.pass(60).await;
    assert_eq!(commands(&world), before, "reports end when nobody counts any more");
    let bob = queue.join().await;
    queue.pass(2).await;
    assert_eq!(queue.state(&bob).await, "called");
}

/// Opens the queue stream on its own connection, identified by `token`.
async fn watch(world: &World, showtime: &str, token: &str, how: &str) -> DuplexStream {
    let (mut client, server) = duplex(1 << 16);
    let router = world.router.clone();
    let service = hyper_util::service::TowerToHyperService::new(router);
    let io = hyper_util::rt::TokioIo::new(server);
    tokio::spawn(hyper::server::conn::http1::Builder::new().serve_connection(io, service));
    let path = format!("/api/v1/showtimes/{showtime}/queue/live");
    let head = match how {
        "header" => format!("GET {path} HTTP/1.1\r\nhost: x\r\nauthorization: Bearer {token}\r\n\r\n"),
        _ => format!("GET {path}?token={token} HTTP/1.1\r\nhost: x\r\n\r\n"),
    };
    client.write_all(head.as_bytes()).await.unwrap();
    let mut first = [0; 12];
    client.read_exact(&mut first).await.unwrap();
    assert_eq!(&first, b"HTTP/1.1 200");
    client
}

#[tokio::test(start_paused = true)]
async fn streams_open_with_an_invalid_token() {
    let (world, showtime) = world().await;
    let path = format!("/showtimes/{showtime}/queue/live");
    for call in [world.get(&path).token("nonsense"), world.get(&format!("{path}?token=nonsense"))] {
        // A rejected request ends immediately, whereas an open stream never ends.
        let ended = tokio::time::timeout(Duration::from_secs(30), call.send()).await;
        assert!(ended.is_err(), "released programs may send a token that has expired");
    }
}

#[tokio::test(start_paused = true)]
async fn no_presence_reports_without_admitted_buyers() {
    let (world, showtime) = world().await;
    let queue = TestQueue { world: &world, entries: format!("/showtimes/{showtime}/queue/entries") };
    let ann = queue.join().await;
    queue.pass(30).await;
    let before = commands(&world);
    queue.pass(60).await;
    assert!(commands(&world) > before, "the gateway reports presence while a buyer is called");
    world
        .call("DELETE", &format!("{}/{}", queue.entries, ann.1))
        .token(&ann.0)
        .send()
        .await
        .expect(StatusCode::NO_CONTENT);
    world.get(&format!("/showtimes/{showtime}/queue")).send().await.expect(StatusCode::OK);
    queue.pass(30).await;
    let before = commands(&world);
    queue.pass(120).await;
    assert_eq!(commands(&world), before);
}

#[tokio::test(start_paused = true)]
async fn buyer_who_missed_turn_rejoins_at_front() {
    let (world, showtime) = world().await;
    let world = world.with_public_url(ORIGIN);
    let queue = TestQueue { world: &world, entries: format!("/showtimes/{showtime}/queue/entries") };
    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    ann.open(&path).await.expect(200, "outside");
    ann.submit(&format!("{path}/join"), &[]).await.expect(200, "called");
    queue.pass(124).await;
    assert!(ann.open(&path).await.expect(200, "missed").contains("We’ve saved your place"));

    // Another buyer is admitted now, and a third is waiting.
    let bob = queue.join().await;
    assert_eq!(queue.state(&bob).await, "called");
    let cid = queue.join().await;
    ann.submit(&format!("{path}/join"), &[]).await.expect(200, "waiting");
    assert!(ann.page.contains("You’re next"), "{}", ann.page.html);
    world
        .call("DELETE", &format!("{}/{}", queue.entries, bob.1))
        .token(&bob.0)
        .send()
        .await
        .expect(StatusCode::NO_CONTENT);
    queue.pass(2).await;
    ann.open(&path).await.expect(200, "called");
    assert_eq!(queue.state(&cid).await, "waiting");
}

#[tokio::test(start_paused = true)]
async fn queue_without_free_seats_reports_stall() {
    let world = World::new().with_public_url(ORIGIN);
    let mut venue = support::venue();
    venue["areas"] = json!([]);
    let showtime = world.showtime_in(venue, single_buyer_sale()).await;
    let queue = TestQueue { world: &world, entries: format!("/showtimes/{showtime}/queue/entries") };
    let path = format!("/showtimes/{showtime}");
    let status = async || world.get(&format!("{path}/queue")).send().await.expect(StatusCode::OK);
    let organiser = world.organizer().await;
    let rest = ["Stalls-A-2", "Stalls-A-3", "Stalls-B-1", "Stalls-B-2", "Stalls-B-3"];
    let rest = [&rest[..], &["Circle-A-1", "Circle-A-2", "Circle-A-3", "Circle-A-4"]].concat();
    let taken = json!({"seats": rest, "reason": "press"});
    world.post(&format!("{path}/blocks")).token(&organiser).json(taken).send().await.expect(StatusCode::OK);

    let ann = queue.join().await;
    let claim = world.post(&format!("{}/{}/claim", queue.entries, ann.1)).token(&ann.0).send().await;
    let admission = claim.expect(StatusCode::OK)["admissionToken"].as_str().unwrap().to_owned();
    let mut bob = Browser::new(&world);
    bob.open(&path).await.expect(200, "outside");
    bob.submit(&format!("{path}/join"), &[]).await.expect(200, "waiting");
    assert_eq!(status().await["waitsForSeats"], false);
    let full = r#"<span data-full>Waiting for more tickets"#;
    assert!(!bob.page.contains(full));

    let hold = world.post(&format!("{path}/holds")).token(&admission).key("1").json(json!({"seats": ["Stalls-A-1"]}));
    let hold = hold.send().await.expect(StatusCode::CREATED);
    queue.pass(2).await;
    assert_eq!(status().await["waitsForSeats"], true);
    assert!(bob.open(&path).await.expect(200, "waiting").contains(full));

    let order = json!({"holdId": hold["holdId"], "email": "ann@example.org"});
    let order = world.post("/orders").token(&ann.0).key("2").json(order).send().await.expect(StatusCode::CREATED);
    let pay = format!("/orders/{}/payments", order["orderId"].as_str().unwrap());
    let card = json!({"method": {"type": "card", "token": "tok_ok"}});
    world.post(&pay).token(&ann.0).key("3").json(card).send().await.expect(StatusCode::OK);
    queue.pass(4).await;
    assert!(bob.open(&path).await.expect(200, "returns").contains("Sold out"), "Bob keeps his place");
    assert!(bob.page.contains("You’re next"));
    let mut cid = Browser::new(&world);
    cid.open(&path).await.expect(200, "returns");
    cid.submit(&format!("{path}/join"), &[]).await.expect(200, "returns");
    assert!(cid.page.contains("1 ahead of you"));

    let release = json!({"seats": ["Circle-A-1"]});
    world.post(&format!("{path}/blocks/release")).token(&organiser).json(release).send().await.expect(StatusCode::OK);
    queue.pass(4).await;
    bob.open(&path).await.expect(200, "called");
    cid.open(&path).await.expect(200, "waiting");
}
