//! Response caching: a shared response must equal the one that each visitor would have got individually.

use crate::support::World;
use crate::support::browser::{Browser, ORIGIN};
use crate::support::notifications::RelayFixture;
use flate2::read::GzDecoder;
use http::StatusCode;
use serde_json::json;
use std::collections::BTreeSet;
use std::io::Read;
use std::time::Duration;

const OPEN: &str = "2026-11-20T09:00:00Z";

#[tokio::test(start_paused = true)]
async fn cached_status_has_same_response_and_metrics_as_uncached() {
    let world = World::new();
    let showtime = world.showtime(json!({"opensAt": OPEN})).await;
    let world = world.another_gateway();
    let path = format!("/showtimes/{showtime}/queue");
    let mut ids = BTreeSet::new();
    for encoding in ["identity", "gzip"] {
        world.advance(Duration::from_secs(5)).await;
        let mut read = world.get(&path).header("accept-encoding", encoding).send().await;
        let mut at_hand = world.get(&path).header("accept-encoding", encoding).send().await;
        ids.extend([&mut read, &mut at_hand].map(|answer| answer.headers.remove("x-request-id").unwrap()));
        assert_eq!((at_hand.status, at_hand.headers, at_hand.body), (StatusCode::OK, read.headers, read.body));
    }
    assert_eq!(ids.len(), 4, "each response has its own id");
    assert_eq!(world.get(&path).header("x-request-id", "mine").send().await.header("x-request-id"), "mine");
    world.post(&path).send().await.expect_problem(405, "method_not_allowed");
    let metrics = String::from_utf8(world.get("/metrics").send().await.body.to_vec()).unwrap();
    let counted = r#"requests_total{method="GET",route="/api/v1/showtimes/{showtime}/queue",status="200"} 5"#;
    assert!(metrics.contains(counted), "{metrics}");

    // A change through this gateway shows at once.
    let pause = world.post(&format!("{path}/pause")).token(&world.organizer().await).send().await;
    assert!(pause.status.is_success());
    assert_eq!(world.get(&path).send().await.json()["state"], "paused");
}

#[tokio::test(start_paused = true)]
async fn cached_status_counts_against_ip_rate_limit() {
    let world = World::new().with_rate_limit(60, &[]);
    let path = format!("/showtimes/{}/queue", world.showtime(json!({"opensAt": OPEN})).await);
    for left in (0..60).rev() {
        assert_eq!(
            world.get(&path).from("203.0.113.9").send().await.header("ratelimit"),
            format!(r#""address";a={left}"#)
        );
    }
    world.get(&path).from("203.0.113.9").send().await.expect_problem(429, "too_many_requests");
}

#[tokio::test(start_paused = true)]
async fn shared_response_is_identical_until_data_changes() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(json!({"opensAt": OPEN})).await;
    let event =
        world.get(&format!("/showtimes/{showtime}")).send().await.json()["eventId"].as_str().unwrap().to_owned();
    let organiser = world.organizer().await;
    let page = format!("/events/{event}");
    for (path, title) in [("/", "First"), (&page, "Second"), ("/api/v1/events", "Third")] {
        let request = async |encoding| world.plain("GET", path).header("accept-encoding", encoding).send().await;
        let change = json!({"title": title, "description": "Long enough to be compressed. ".repeat(30)});
        let before = request("identity").await;
        world
            .call("PATCH", &format!("/events/{event}"))
            .token(&organiser)
            .json(change)
            .send()
            .await
            .expect(StatusCode::OK);
        let plain = request("identity").await;
        let gzip = request("gzip").await;
        let again = request("gzip").await;
        let says = |body: &[u8]| String::from_utf8_lossy(body).contains(title);
        assert_eq!((says(&before.body), says(&plain.body)), (false, true), "{path}");
        assert_eq!((gzip.header("content-encoding"), gzip.body.as_ptr()), ("gzip", again.body.as_ptr()), "{path}");
        let mut unpacked = Vec::new();
        GzDecoder::new(&gzip.body[..]).read_to_end(&mut unpacked).unwrap();
        assert_eq!(unpacked, plain.body, "{path}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_shared_list_hides_an_event_while_it_has_only_a_draft() {
    let world = World::new();
    let organiser = world.organizer().await;
    let made = world.post("/events").token(&organiser).json(json!({"title": "Secret"})).send().await.json();
    let listed = async || world.get("/events").send().await.json()["items"].as_array().unwrap().len();
    assert_eq!(listed().await, 1);
    let draft = json!({"draft": true, "eventId": made["eventId"]});
    let draft = world.post("/showtimes").token(&organiser).json(draft).send().await.expect(StatusCode::CREATED);
    assert_eq!(listed().await, 0);
    let path = format!("/showtimes/{}", draft["showtimeId"].as_str().unwrap());
    assert!(world.call("DELETE", &path).token(&organiser).send().await.status.is_success());
    assert_eq!(listed().await, 1);
}

#[tokio::test(start_paused = true)]
async fn shared_page_creates_distinct_guests() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(json!({"opensAt": OPEN})).await;
    let path = format!("/showtimes/{showtime}");
    let join = format!("/showtimes/{showtime}/join");
    let mut one = Browser::new(&world);
    let mut other = Browser::new(&world);
    one.open(&path).await;
    other.open(&path).await;
    assert_ne!(one.page.form(&join), other.page.form(&join));
    // The guest id is derived from the page's key, so the compressed length must not leak that key (BREACH).
    let page = world.plain("GET", &path).header("accept-encoding", "gzip").send().await;
    assert!(!page.headers.contains_key("content-encoding"));
    one.submit(&join, &[]).await;
    other.submit(&join, &[]).await;
    world.advance(Duration::from_secs(5)).await;
    assert_eq!(world.get(&format!("{path}/queue")).send().await.json()["joined"], 2);

    // A visitor's queue banner on the home page is never shown to others.
    let stranger = Browser::new(&world).open("/").await.html.clone();
    assert_ne!(one.open("/").await.html, stranger);
    assert_eq!(Browser::new(&world).open("/").await.html, stranger);
}

/// Other tests add the successful responses, because `send` checks the policy of each.
#[tokio::test(start_paused = true)]
async fn every_route_is_public_or_private() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(json!({"opensAt": OPEN})).await;
    let organiser = world.organizer().await;
    // Streams never end, so they get an invalid id here.
    let is_stream = |path: &str| ["/stream", "/live", "/events", "/ws"].iter().any(|end| path.ends_with(end));
    for route in vestibule_gateway::rights() {
        let path =
            if is_stream(route.path) { route.path.to_owned() } else { route.path.replace("{showtime}", &showtime) };
        let path = path.replace(['{', '}', '*'], "");
        world.plain(route.method, &path).send().await;
        if route.method == "GET" {
            world.plain(route.method, &path).token(&organiser).send().await;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn orders_and_tickets_are_private() {
    let fixture = RelayFixture::without_relay().await;
    let order = fixture.sold("A-1").await;
    let organiser = fixture.world.organizer().await;
    let own = format!("/api/v1/orders/{}", order.id);
    for (path, token) in [
        (own.clone(), &order.token),
        (format!("{own}/passes"), &order.token),
        (format!("{own}/passes.pdf"), &order.token),
        ("/api/v1/orders".to_owned(), &organiser),
    ] {
        let response = fixture.world.plain("GET", &path).token(token).send().await;
        assert_eq!(response.status, StatusCode::OK, "{path}");
        assert_eq!(response.header("cache-control"), "private, no-store", "{path}");
    }
}
