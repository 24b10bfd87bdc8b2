//! Per-IP rate limits, and `Retry-After` for rejected requests.

use crate::support;
use crate::support::World;
use http::StatusCode;
use serde_json::json;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use vestibule_gateway::{Gateway, GatewayConfig, serve};

const SCHOOL: &str = "203.0.113.9";
const OTHERS: &str = "198.51.100.4";

async fn metrics(world: &World) -> String {
    String::from_utf8(world.get("/metrics").send().await.body.to_vec()).unwrap()
}

#[tokio::test(start_paused = true)]
async fn rate_limit_applies_per_ip() {
    let world = World::new().with_rate_limit(60, &[]);
    let showtime = world.showtime(json!({"opensAt": "2026-11-20T09:00:00Z"})).await;
    let status = format!("/showtimes/{showtime}/queue");
    let seen = world.get(&status).from(SCHOOL).send().await;
    assert_eq!(
        (seen.header("ratelimit-policy"), seen.header("ratelimit")),
        (r#""address";q=60;w=60"#, r#""address";a=59"#)
    );
    // Creating a guest costs as much as ten requests.
    for left in ["49", "39", "29", "19", "9"] {
        let guest = world.post("/auth/guest").from(SCHOOL).send().await;
        assert_eq!(
            (guest.status, guest.header("ratelimit")),
            (StatusCode::CREATED, &*format!(r#""address";a={left}"#))
        );
    }
    let refused = world.post("/auth/guest").from(SCHOOL).send().await;
    assert_eq!(refused.header("ratelimit"), r#""address";a=9"#);
    assert_eq!(refused.header("ratelimit-policy"), r#""address";q=60;w=60"#);
    let after: u64 = refused.header("retry-after").parse().unwrap();
    refused.expect_problem(429, "too_many_requests");
    // Reads still have some budget, and requests that keep pages and the gateway running are exempt.
    world.get(&status).from(SCHOOL).send().await.expect(StatusCode::OK);
    for _ in 0..100 {
        assert_eq!(world.get("/health/live").from(SCHOOL).send().await.status, StatusCode::OK);
    }
    assert!(metrics(&world).await.contains("requests_limited_total 1\n"));
    world.post("/auth/guest").from(OTHERS).send().await.expect(StatusCode::CREATED);

    // Browsers get a page that says when it will retry.
    for _ in 0..8 {
        world.get(&status).from(SCHOOL).send().await.expect(StatusCode::OK);
    }
    let page = world.plain("GET", "/").header("accept", "text/html").from(SCHOOL).send().await;
    assert_eq!((page.status.as_u16(), page.header("content-type")), (429, "text/html; charset=utf-8"));
    assert!(!page.header("retry-after").is_empty() && String::from_utf8_lossy(&page.body).contains("data-left"));

    // A client that respects `Retry-After` is served.
    tokio::time::advance(Duration::from_secs(after.max(10))).await;
    world.post("/auth/guest").from(SCHOOL).send().await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn forwarded_ip_counts_only_from_trusted_proxies() {
    let world = World::new().with_rate_limit(20, &["10.0.0.0/8", "::1"]);
    let request = async |peer: &str, header: &str, name: &str| {
        world.post("/auth/guest").header(header, name).from(peer).send().await.status.as_u16()
    };
    // The limit is shared across the trusted proxies.
    let mut asked = Vec::new();
    for proxy in ["10.0.0.1", "10.0.0.2", "::1"] {
        asked.push(request(proxy, "x-forwarded-for", "1.2.3.4, 203.0.113.7").await);
    }
    assert_eq!(asked, [201, 201, 429]);
    assert_eq!(request("10.0.0.1", "x-forwarded-for", "203.0.113.7, 203.0.113.8").await, 201);
    assert_eq!(request("10.0.0.1", "forwarded", "for=203.0.113.77;proto=https").await, 201);
    // Without a forwarding header, as in the proxy's own health check, clients cannot be distinguished.
    for _ in 0..10 {
        world.post("/auth/guest").from("10.0.0.1").send().await.expect(StatusCode::CREATED);
    }
    // Forwarding headers from untrusted peers can be spoofed.
    let claims =
        [request(OTHERS, "x-forwarded-for", "1.1.1.1").await, request(OTHERS, "x-forwarded-for", "1.1.1.2").await];
    assert_eq!((claims, request(OTHERS, "x-forwarded-for", "1.1.1.3").await), ([201, 201], 429));
}

#[tokio::test]
async fn request_quota_is_off_until_proxies_are_configured() {
    let world = World::new().another_gateway_configured(Gateway::with_guess_limits);
    for _ in 0..100 {
        let guest = world.post("/auth/guest").from(SCHOOL).send().await;
        assert!(guest.status == StatusCode::CREATED && guest.header("ratelimit").is_empty());
    }
    let refused = world.gateway.clone().with_address_limit(60, &["10.0.0.0/8", "my-proxy"]).err().unwrap();
    assert!(refused.code == "invalid_proxy" && refused.detail.contains("my-proxy"), "{refused}");
}

#[tokio::test]
async fn client_ip_comes_from_connection() {
    let world = World::new().with_rate_limit(20, &[]);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let serving = tokio::spawn(serve(listener, world.gateway.clone(), std::future::pending()));
    let mut answers = Vec::new();
    for _ in 0..3 {
        let mut stream = TcpStream::connect(address).await.unwrap();
        let head = "POST /api/v1/auth/guest HTTP/1.1\r\nhost: x\r\nconnection: close\r\ncontent-length: 0\r\n\r\n";
        stream.write_all(head.as_bytes()).await.unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).await.unwrap();
        answers.push(answer[9..12].to_owned());
    }
    assert_eq!(answers, ["201", "201", "429"]);
    serving.abort();
}

/// Regression test: every response used to have `Retry-After: 1`.
#[tokio::test(start_paused = true)]
async fn retry_after_staggers_rejected_clients() {
    let world = World::with(GatewayConfig { requests_max: 0, ..support::config() });
    let mut by_second = BTreeMap::<String, u32>::new();
    for _ in 0..5_000 {
        let refused = world.get("/health/live").send().await;
        assert_eq!(refused.status, StatusCode::SERVICE_UNAVAILABLE);
        *by_second.entry(refused.header("retry-after").to_owned()).or_default() += 1;
    }
    assert!(by_second.len() == 3 && by_second.values().all(|&count| count <= 2_000), "{by_second:?}");
    tokio::time::advance(Duration::from_secs(5)).await;
    assert_eq!(world.get("/health/live").send().await.header("retry-after"), "1");
}
