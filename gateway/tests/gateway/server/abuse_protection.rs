//! Abuse protection: per-caller rate limits, login throttling, load shedding, CORS and security headers.

use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::shop::{HOUR, MINUTE, ORGANISATION, SECOND};
use crate::support::{self, TestResponse, World};
use axum::body::Body;
use http::{Request, StatusCode};
use serde_json::json;
use tower::ServiceExt;
use vestibule_gateway::GatewayConfig;

const SHOP: &str = "https://shop.example";
const OPEN: &str = "2026-11-20T09:00:00Z";

/// Sends 30 requests with a token, and counts those that are not rate limited.
async fn served(world: &World, token: &str) -> usize {
    let mut served = 0;
    for _ in 0..30 {
        served += usize::from(world.get("/events").token(token).send().await.status != 429);
    }
    served
}

#[tokio::test(start_paused = true)]
async fn buyer_rate_limit_spans_tokens_and_ips() {
    let world = World::new();
    let showtime = world.showtime(json!({"opensAt": OPEN})).await;
    let (ann, _, admission) = world.admitted(&showtime).await;
    assert_eq!(served(&world, &ann).await, 30, "the library has no limit");

    let world = world
        .another_gateway_configured(|gateway| gateway.with_subject_limit(25))
        .with_rate_limit(1_000, &[])
        .with_public_url(ORIGIN);
    let join = |from| world.post(&format!("/showtimes/{showtime}/queue/entries")).token(&ann).from(from).send();
    let first = join("203.0.113.1").await;
    assert_eq!(first.header("ratelimit"), r#""address";a=990, "subject";a=15"#);
    assert_eq!(first.header("ratelimit-policy"), r#""address";q=1000;w=60, "subject";q=25;w=60"#);
    join("203.0.113.2").await.expect(StatusCode::OK);
    let refused = join("203.0.113.3").await;
    assert_eq!(refused.header("ratelimit"), r#""address";a=990, "subject";a=5"#);
    assert!((12..=22).contains(&refused.header("retry-after").parse::<u32>().unwrap()));
    refused.expect_problem(429, "too_many_requests");
    assert_eq!(served(&world, &admission).await, 5);
    let page = world.plain("GET", "/").header("accept", "text/html").header("cookie", &format!("__Host-session={ann}"));
    assert_eq!(page.send().await.status, 429);

    let others = [world.guest().await, world.organizer().await, format!("{ann}x")];
    for (token, wanted) in others.iter().zip([25, 30, 30]) {
        assert_eq!(served(&world, token).await, wanted);
    }
    world.advance(MINUTE).await;
    assert_eq!(served(&world, &ann).await, 25);
}

#[tokio::test(start_paused = true)]
async fn organisations_and_api_keys_are_rate_limited() {
    let world = World::new().another_gateway_configured(|gateway| gateway.with_organisation_limit(20));
    let mut office = signed_in(&world, ORGANISATION).await;
    world.advance(MINUTE).await;
    assert_eq!(served(&world, &world.organizer().await).await, 20);
    assert_eq!(office.open("/organiser").await.status, 429, "the organiser's pages count towards the rate limit");
    let other = world.gateway.organizer_token("Another").await.unwrap().token;
    let guest = world.guest().await;
    let operator = world.gateway.admin_token().await.unwrap();
    for (token, wanted) in
        [(&*other, 20), ("vst_one", 20), ("vst_one", 0), ("vst_two", 20), (&guest, 30), (&operator, 30)]
    {
        assert_eq!(served(&world, token).await, wanted, "{token}");
    }
}

#[tokio::test(start_paused = true)]
async fn failed_logins_are_limited_per_network_and_hour() {
    let world = World::new().another_gateway_configured(|gateway| gateway.with_failed_sign_in_limit(30));
    let world = world.with_rate_limit(30_000, &[]);
    let wrong = json!({"email": "ann@example.org", "password": "not her password at all"});
    let login = |from: String, number: u32| {
        let mut body = wrong.clone();
        body["email"] = format!("ann{number}@example.org").into();
        let call = world.post("/auth/login").json(body).from(&from);
        async move { call.send().await.status.as_u16() }
    };
    for number in 0..30 {
        assert_eq!(login(format!("2001:db8::{number:x}"), number).await, 401);
    }
    assert_eq!((login("2001:db8::ffff".into(), 30).await, login("2001:db8:0:1::1".into(), 31).await), (429, 401));
    world.post("/auth/guest").from("2001:db8::1").send().await.expect(StatusCode::CREATED);
    world.advance(HOUR / 30).await;
    assert_eq!((login("2001:db8::1".into(), 32).await, login("2001:db8::1".into(), 33).await), (401, 429));
}

/// Fills all of a gateway's request slots for a path, using requests whose bodies never arrive.
async fn fill(world: &World, path: &str, token: &str) -> usize {
    let requests = (0..40).map(|_| {
        let request = Request::post(format!("/api/v1{path}")).header("authorization", format!("Bearer {token}"));
        let body = Body::from_stream(futures::stream::pending::<std::io::Result<Vec<u8>>>());
        tokio::spawn(world.router.clone().oneshot(request.header("idempotency-key", "key").body(body).unwrap()))
    });
    let requests: Vec<_> = requests.collect();
    tokio::time::sleep(SECOND / 10).await;
    requests.iter().filter(|request| !request.is_finished()).count()
}

#[tokio::test(start_paused = true)]
async fn scans_are_served_during_load_shedding() {
    let world = World::with(GatewayConfig { requests_max: 16, ..support::config() });
    let path = format!("/showtimes/{}", world.showtime(json!({"opensAt": OPEN})).await);
    let staff = world.organizer().await;
    let stranger = world.guest().await;
    let key = world.ok(&staff, &format!("POST {path}/scanners"), json!({"door": "North"})).await["key"].take();
    assert_eq!(fill(&world, &format!("{path}/queue/entries"), &stranger).await, 12);
    world.get(&format!("{path}/seats")).send().await.expect_problem(503, "overloaded");
    // Requests that may not scan do not keep the doors' slots.
    assert_eq!(fill(&world, &format!("{path}/checkins"), &stranger).await, 0);
    let scan = json!({"door": "North", "code": "X", "nonce": "1"});
    world.ok(key.as_str().unwrap(), &format!("POST {path}/checkins"), scan).await;
}

#[tokio::test(start_paused = true)]
async fn load_shedding_prioritises_admitted_buyers() {
    let world = World::with(GatewayConfig { requests_max: 16, ..support::config() }).with_public_url(ORIGIN);
    let showtime = world.showtime(json!({"opensAt": OPEN})).await;
    let path = format!("/showtimes/{showtime}");
    let (ann, _, admission) = world.admitted(&showtime).await;
    let mut bob = Browser::new(&world);
    let mut eve = Browser::new(&world);
    for browser in [&mut bob, &mut eve] {
        browser.open(&path).await;
        browser.submit(&format!("{path}/join"), &[]).await;
    }
    world.advance(5 * SECOND).await;
    bob.open(&path).await.expect(200, "called");

    let stranger = world.guest().await;
    assert_eq!(fill(&world, &format!("{path}/queue/entries"), &stranger).await, 12);
    let holds = format!("{path}/holds");
    let seats = format!("{path}/seats");
    let hold = |token: &str| {
        world.post(&holds).token(token).key(&token.len().to_string()).json(json!({"seats": ["Stalls-A-1"]})).send()
    };
    for refused in [world.get(&seats).send().await, world.get(&seats).token(&ann).send().await, hold("a.b.c").await] {
        refused.expect_problem(503, "overloaded");
    }
    world.get(&seats).token(&admission).send().await.expect(StatusCode::OK);
    hold(&ann).await.expect_problem(403, "not_admitted");
    let held = hold(&admission).await.expect(StatusCode::CREATED);
    world.get(&format!("/holds/{}", held["holdId"].as_str().unwrap())).token(&ann).send().await.expect(StatusCode::OK);

    // The claim is served, and so is the page that follows it.
    bob.submit(&format!("{path}/claim"), &[]).await.expect(200, "seats");
    assert_eq!(eve.open(&path).await.status, 503);
    eve.cookies.insert("__Host-admitted".to_owned(), eve.cookies["__Host-session"].clone());
    assert_eq!(eve.open(&path).await.status, 503, "a session token is not an admission token");
    assert_eq!(fill(&world, &holds, &admission).await, 3, "one show gets three quarters of the reserve too");
}

#[tokio::test(start_paused = true)]
async fn cors_allows_configured_origins() {
    let plain = World::new();
    let status = format!("/api/v1/showtimes/{}/queue", plain.showtime(json!({"opensAt": OPEN})).await);
    let world =
        plain.another_gateway_configured(|gateway| gateway.with_cors_origins(&["https://Shop.example:443/"]).unwrap());
    let request = async |world: &World, method: &str, path: &str, origin: &str| {
        let call = world.plain(method, path).header("origin", origin).header("access-control-request-method", "POST");
        let answer = call.send().await;
        assert_eq!(answer.header("access-control-allow-credentials"), "");
        answer
    };
    let allowed = |answer: &TestResponse| answer.header("access-control-allow-origin").to_owned();
    // The second status request takes the fast path, which bypasses the router.
    for path in [&*status, &status, "/api/v1/orders/order_1", "/api/v1/nothing", "/.well-known/jwks.json"] {
        let ours = request(&world, "GET", path, SHOP).await;
        let other = request(&world, "GET", path, "https://evil.example").await;
        assert_eq!((allowed(&ours), allowed(&other)), (SHOP.to_owned(), String::new()), "{path}");
        assert!(ours.header("access-control-expose-headers").contains("Retry-After"));
        assert!(ours.header("vary").ends_with("Origin") && other.header("vary").ends_with("Origin"), "{path}");
    }
    assert_eq!(request(&world, "GET", &status, SHOP).await.header("vary"), "Accept-Encoding, Origin");
    let preflight = request(&world, "OPTIONS", "/api/v1/orders", SHOP).await;
    assert_eq!((preflight.status.as_u16(), &*allowed(&preflight)), (204, SHOP));
    assert!(preflight.header("access-control-allow-headers").contains("Idempotency-Key"));
    for (world, method, path, origin) in [
        (&world, "OPTIONS", "/api/v1/orders", "https://shop.example.evil.example"),
        (&world, "GET", "/", SHOP),
        (&plain, "GET", &status, SHOP),
    ] {
        assert_eq!(allowed(&request(world, method, path, origin).await), "", "{path}");
    }
    for wrong in ["*", "null", "https://*.example", "https://shop.example/app"] {
        assert_eq!(plain.gateway.clone().with_cors_origins(&[wrong]).err().unwrap().code, "invalid_cors_origin");
    }
}

#[tokio::test(start_paused = true)]
async fn every_response_has_security_headers() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(json!({"opensAt": OPEN})).await;
    for path in ["/", "/api/v1/events", "/api/v1/nothing", "/sw.js", "/tickets/", "/health/live"] {
        let answer = world.plain("GET", path).header("accept", "text/html, */*").send().await;
        let policy = answer.header("content-security-policy");
        assert!(policy.contains("base-uri 'none'; frame-ancestors 'none'"), "{path}: {policy}");
        assert!(policy.starts_with(if path == "/sw.js" { "object-src 'none'" } else { "" }), "a worker has to fetch");
        assert!(policy.starts_with("default-src 'none'") || policy.starts_with("object-src 'none'"), "{path}");
        let others = ["x-content-type-options", "referrer-policy", "strict-transport-security"];
        assert_eq!(others.map(|name| answer.header(name)), ["nosniff", "same-origin", "max-age=63072000"], "{path}");
    }
    for _ in 0..2 {
        let status = world.get(&format!("/showtimes/{showtime}/queue")).send().await;
        assert_eq!(status.header("x-content-type-options"), "nosniff");
    }
    assert_eq!(World::new().get("/events").send().await.header("strict-transport-security"), "");
}
