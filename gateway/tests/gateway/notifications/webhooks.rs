//! Outgoing webhooks, and the dead-letter queue.

use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::{Received, Receiver, RelayFixture, assert_contains_all, link_in};
use crate::support::shop::{DAY, MINUTE, ORGANISATION, SECOND, SITE, Shop, lines, text};
use crate::support::{START, TestResponse};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use http::StatusCode;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use vestibule_gateway::PrivateHostAllowlist;

/// The signature of Standard Webhooks. HMAC is spelt out (RFC 2104), so that this shares no code with the relay.
fn signature(secret: &str, request: &Received) -> String {
    let mut key = BASE64_STANDARD.decode(secret.strip_prefix("whsec_").unwrap()).unwrap();
    key.resize(64, 0);
    let keyed = |pad: u8| Sha256::new().chain_update(key.iter().map(|byte| byte ^ pad).collect::<Vec<_>>());
    let head = format!("{}.{}.", request.header("webhook-id"), request.header("webhook-timestamp"));
    let inner = keyed(0x36).chain_update(head).chain_update(&request.body).finalize();
    format!("v1,{}", BASE64_STANDARD.encode(keyed(0x5c).chain_update(inner).finalize()))
}

#[track_caller]
fn assert_signed_by(request: &Received, secrets: &[&str]) {
    let wanted: Vec<_> = secrets.iter().map(|secret| signature(secret, request)).collect();
    assert_eq!(request.header("webhook-signature"), wanted.join(" "));
}

/// The orders to which these requests refer.
fn orders(requests: &[Received]) -> Vec<String> {
    requests.iter().map(|request| text(&request.json()["data"]["orderId"])).collect()
}

async fn as_operator(fixture: &RelayFixture, method: &str, path: &str, body: Value) -> TestResponse {
    let call = fixture.world.call(method, path).token(&fixture.world.gateway.admin_token().await.unwrap());
    if body.is_null() { call.send().await } else { call.json(body).send().await }
}

async fn parked(fixture: &RelayFixture) -> Value {
    fixture.settle().await;
    as_operator(fixture, "GET", "/admin/sinks", Value::Null).await.expect(StatusCode::OK)["lanes"].clone()
}

#[tokio::test(start_paused = true)]
async fn endpoint_gets_own_events_signed_and_in_order() {
    let fixture = RelayFixture::open().await;
    let server = Receiver::start().await;
    let opera = Shop::open(fixture.world.another_gateway().with_public_url(SITE), "Opera").await;
    fixture.sold("B-1").await;
    fixture.world.advance(SECOND).await;
    let endpoint = fixture.endpoint(&server.url("/shop"), &["orders.*"]).await;
    opera.order("A-1").await;
    let order = fixture.sold("A-1").await;
    let requests: [_; 2] = server.expect_requests(&fixture, "/shop").await;
    for (request, kind) in requests.iter().zip(["orders.created", "orders.completed"]) {
        let event = request.json();
        assert_eq!(
            [&event["type"], &event["showtimeId"], &event["id"]],
            [kind, &fixture.showtime, request.header("webhook-id")]
        );
        assert_eq!(event["data"]["orderId"], order.id);
        assert!((0..60).contains(&(request.header("webhook-timestamp").parse::<u64>().unwrap() - START / 1_000)));
        assert_signed_by(request, &[&endpoint.secret]);
    }

    let deliveries = format!("{}/deliveries", endpoint.path);
    let log = fixture.read(&deliveries).await["items"].clone();
    let reported = ["orders.completed true it answered 200", "orders.created true it answered 200"];
    assert_eq!(lines(&log, &["/type", "/delivered", "/result"]), reported);
    assert_eq!(log[1]["eventId"], requests[0].header("webhook-id"));
    let replay = format!("{deliveries}/{}/replay", text(&log[1]["deliveryId"]));
    fixture.staff("POST", &replay, Value::Null).await.expect(StatusCode::ACCEPTED);
    let [again] = server.expect_requests(&fixture, "/shop").await;
    assert_eq!((again.header("webhook-id"), &again.body), (requests[0].header("webhook-id"), &requests[0].body));
    for unknown in ["1-9999-0", "9-1-0", "0-1-0", "x"] {
        let answer = fixture.staff("POST", &format!("{deliveries}/{unknown}/replay"), Value::Null).await;
        answer.expect_problem(404, "no_such_delivery");
    }

    // Events that occur while the endpoint is disabled are never delivered.
    for (enabled, seat) in [(false, "A-2"), (true, "A-3")] {
        let change = json!({"enabled": enabled, "events": ["orders.created"]});
        assert_eq!(fixture.staff("PATCH", &endpoint.path, change).await.expect(StatusCode::OK)["enabled"], enabled);
        fixture.world.advance(SECOND).await;
        let order = fixture.sold(seat).await;
        fixture.settle().await;
        assert_eq!(orders(&server.take("/shop")), Vec::from_iter(enabled.then_some(order.id)));
    }
    fixture.staff("DELETE", &endpoint.path, Value::Null).await.expect(StatusCode::NO_CONTENT);
    fixture.staff("GET", &endpoint.path, Value::Null).await.expect_problem(404, "no_such_endpoint");
    fixture.world.advance(SECOND).await;
    fixture.sold("B-2").await;
    let [] = server.expect_requests(&fixture, "/shop").await;
}

#[tokio::test(start_paused = true)]
async fn secret_is_shown_once_and_rotates_with_overlap() {
    let fixture = RelayFixture::open().await;
    let server = Receiver::start().await;
    let endpoint = fixture.endpoint(&server.url("/shop"), &["showtimes.canceled"]).await;
    for path in [&*endpoint.path, "/webhook-endpoints"] {
        assert!(!fixture.read(path).await.to_string().contains("whsec_"), "{path}");
    }
    let trial = async || {
        let tried = fixture.staff("POST", &format!("{}/test", endpoint.path), Value::Null).await.expect(StatusCode::OK);
        assert_eq!((&tried["type"], &tried["delivered"]), (&json!("webhooks.test"), &json!(true)));
        let [request] = server.expect_requests(&fixture, "/shop").await;
        assert_eq!(tried["eventId"], request.header("webhook-id"));
        request
    };
    let renew = async |key: &str, body: Value| {
        let call = fixture.world.plain("POST", &format!("/api/v1{}/secret", endpoint.path)).key(key);
        text(&call.token(&fixture.world.organizer().await).json(body).send().await.expect(StatusCode::OK)["secret"])
    };
    let second = renew("first", json!({})).await;
    assert_ne!(second, endpoint.secret);
    assert_eq!(renew("first", json!({})).await, second, "a repeat changes nothing");
    assert_signed_by(&trial().await, &[&second, &endpoint.secret]);
    fixture.world.advance(DAY).await;
    fixture.settle().await;
    assert_signed_by(&trial().await, &[&second]);
    let third = renew("leak", json!({"endFormer": true})).await;
    assert_signed_by(&trial().await, &[&third]);
}

#[tokio::test(start_paused = true)]
async fn organiser_configures_endpoint_in_browser() {
    let fixture = RelayFixture::open().await;
    let server = Receiver::start().await;
    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    let all = "/organiser/webhooks";
    let url = server.url("/shop");
    office.open(all).await;
    assert_eq!(office.submit(all, &[("url", &url)]).await.status, 422, "nothing is ticked");
    let form = office.fill(all, &[("url", &url), ("events", "orders.completed")]);
    let secret = office.send("POST", all, form.clone()).await.link("whsec_");
    assert_eq!(office.send("POST", all, form).await.link("whsec_"), secret, "a double click adds one");
    let page = office.page.link("/organiser/webhooks/endpoint_");
    assert!(!office.open(&page).await.contains("whsec_"));

    server.set_status("/shop", 500);
    assert_contains_all(&office.submit(&page, &[("do", "test")]).await.html, &["The test failed", "HTTP 500"]);
    let [_] = server.expect_requests(&fixture, "/shop").await;
    assert_eq!(parked(&fixture).await, json!([]), "a failed test delivery is not parked for a retry");
    server.set_status("/shop", 204);
    assert_contains_all(&office.submit(&page, &[("do", "test")]).await.html, &["The test was delivered"]);
    let [trial] = server.expect_requests(&fixture, "/shop").await;
    assert_signed_by(&trial, &[&secret]);

    let renewed = office.submit(&page, &[("do", "secret")]).await.link("whsec_");
    fixture.world.advance(SECOND).await;
    fixture.sold("A-1").await;
    let [sale] = server.expect_requests(&fixture, "/shop").await;
    assert_signed_by(&sale, &[&renewed, &secret]);
    let button = office.open(&page).await.html.split("name=\"replay\" value=\"").nth(1).unwrap();
    let newest = button.split('"').next().unwrap().to_owned();
    office.submit(&page, &[("replay", &newest)]).await;
    let [again] = server.expect_requests(&fixture, "/shop").await;
    assert_eq!(again.body, sale.body);
    assert_contains_all(&office.submit(&page, &[("do", "remove")]).await.html, &["No endpoints yet"]);
}

#[tokio::test(start_paused = true)]
async fn gone_endpoint_is_disabled_and_organisation_notified() {
    let fixture = RelayFixture::open().await;
    let server = Receiver::start().await;
    assert!(fixture.staff("PATCH", "/seller", json!({"email": "office@theatre.example"})).await.status.is_success());
    let endpoint = fixture.endpoint(&server.url("/hush"), &["orders.created"]).await;
    server.set_status("/hush", 410);
    let first = fixture.order("A-1").await;
    let [_] = server.expect_requests(&fixture, "/hush").await;
    let [notice] = fixture.expect_emails().await;
    assert_eq!(notice.to, "office@theatre.example");
    assert_contains_all(&notice.subject, &["127.0.0.1", "disabled"]);
    assert!(!notice.text.contains("hush"), "the path may be a secret");
    assert_eq!(fixture.read(&endpoint.path).await["disabledBecause"], "gone");
    fixture.world.advance(SECOND).await;
    fixture.order("A-2").await;
    let [] = server.expect_requests(&fixture, "/hush").await;

    server.set_status("/hush", 200);
    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    let page = link_in(&notice.text);
    assert_contains_all(&office.open(page).await.html, &["HTTP 410 (Gone)", "1 event is waiting"]);
    office.submit(page, &[("do", "on")]).await;
    assert_eq!(orders(&server.expect_requests::<1>(&fixture, "/hush").await), [first.id]);
}

#[tokio::test(start_paused = true)]
async fn failures_are_dead_lettered_in_order_without_blocking_others() {
    let fixture = RelayFixture::open().await;
    let server = Receiver::start().await;
    let broken = fixture.endpoint(&server.url("/broken"), &["orders.completed"]).await;
    fixture.endpoint(&server.url("/well"), &["orders.completed"]).await;
    server.set_status("/broken", 503);
    let sold = [fixture.sold("A-1").await.id, fixture.sold("A-2").await.id];
    assert_eq!(orders(&server.expect_requests::<2>(&fixture, "/well").await), sold);
    let late = fixture.sold("A-3").await.id;
    assert_eq!(orders(&server.expect_requests::<1>(&fixture, "/well").await), [&*late]);
    let [_, _, _] = fixture.expect_emails().await;
    let tries = server.take("/broken");
    assert!(tries.len() > 1 && tries.iter().all(|it| it.header("webhook-id") == tries[0].header("webhook-id")));
    assert_eq!(fixture.read(&format!("{}/deliveries", broken.path)).await["waiting"], 3);
    let lanes = lines(&parked(&fixture).await, &["/sink", "/endpointId", "/type", "/parked", "/reason"]);
    assert_eq!(lanes, [format!("webhooks {} orders.completed 3 it answered 503", broken.id)]);

    // The lane is retried automatically after about five minutes.
    server.set_status("/broken", 200);
    fixture.world.advance(6 * MINUTE).await;
    let caught_up: [_; 3] = server.expect_requests(&fixture, "/broken").await;
    assert_eq!(orders(&caught_up), [&*sold[0], &sold[1], &late]);
    assert_eq!(caught_up[0].header("webhook-id"), tries[0].header("webhook-id"));
    fixture.until("nothing is parked", async || parked(&fixture).await == json!([])).await;
}

#[tokio::test(start_paused = true)]
async fn operators_retry_skip_and_drop_dead_letters() {
    let fixture = RelayFixture::open().await;
    let server = Receiver::start().await;
    fixture.endpoint(&server.url("/shop"), &["orders.completed"]).await;
    let apply_action =
        async |body: Value| as_operator(&fixture, "POST", "/admin/sinks/webhooks/dead-letters", body).await;
    // Sells two seats while the endpoint fails. Returns the orders and their lane.
    let park = async |seats: [&str; 2]| {
        fixture.until("nothing is parked", async || parked(&fixture).await == json!([])).await;
        server.set_status("/shop", 500);
        let sold = [fixture.sold(seats[0]).await.id, fixture.sold(seats[1]).await.id];
        let lane = text(&parked(&fixture).await[0]["laneId"]);
        server.take("/shop");
        server.set_status("/shop", 200);
        (sold, lane)
    };

    let (sold, lane) = park(["A-1", "A-2"]).await;
    as_operator(&fixture, "DELETE", "/admin/sinks/webhooks", Value::Null).await.expect_problem(409, "in_use");
    let unknown = as_operator(&fixture, "POST", "/admin/sinks/fax/dead-letters", json!({"action": "retry"})).await;
    unknown.expect_problem(404, "no_such_sink");
    apply_action(json!({"action": "skip"})).await.expect_problem(422, "out_of_bounds");
    for count in [1, 0] {
        assert_eq!(
            apply_action(json!({"action": "skip", "laneId": lane})).await.expect(StatusCode::OK)["count"],
            count
        );
    }
    assert_eq!(orders(&server.expect_requests::<1>(&fixture, "/shop").await), sold[1..]);

    let (sold, _) = park(["A-3", "B-1"]).await;
    assert_eq!(apply_action(json!({"action": "retry"})).await.expect(StatusCode::OK)["count"], 1);
    assert_eq!(orders(&server.expect_requests::<2>(&fixture, "/shop").await), sold);

    let (_, lane) = park(["B-2", "B-3"]).await;
    let link = fixture.world.gateway.admin_sign_in_link(MINUTE).await.unwrap();
    let mut operator = Browser::new(&fixture.world);
    let page = "/cluster/deliveries";
    operator.open(link_in(&link)).await;
    operator.submit(link_in(&link), &[]).await;
    assert_contains_all(&operator.open(page).await.html, &["2 deliveries have failed", "HTTP 500", &lane]);
    operator.submit(page, &[("lane", &lane), ("do", "drop")]).await;
    assert_contains_all(&operator.page.html, &["Discarded: 2", "Everything is being delivered"]);
    fixture.world.advance(6 * MINUTE).await;
    let next = fixture.order_of(json!({"seats": ["Circle-A-1"]})).await;
    fixture.pay_by(&next, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    assert_eq!(orders(&server.expect_requests::<1>(&fixture, "/shop").await), [next.id]);
}

#[tokio::test(start_paused = true)]
async fn private_addresses_require_operator_allowlist() {
    let mut fixture = RelayFixture::without_relay().await;
    let server = Receiver::start().await;
    let url = server.url("/shop");
    let strict = fixture.through(fixture.world.another_gateway());
    let endpoint = fixture.endpoint(&url, &["*"]).await;
    for url in [url.clone(), url.replace("http:", "https:")] {
        let added = strict.staff("POST", "/webhook-endpoints", json!({"url": url, "events": ["*"]})).await;
        let changed = strict.staff("PATCH", &endpoint.path, json!({"url": url})).await;
        for refused in [added, changed] {
            assert_eq!(refused.expect_problem(422, "out_of_bounds")["field"], "url");
        }
    }
    let misspelt = fixture.staff("PATCH", &endpoint.path, json!({"events": ["order.*"]})).await;
    assert_eq!(misspelt.expect_problem(422, "out_of_bounds")["field"], "events");

    // The relay does its own SSRF check, regardless of what the gateway accepted.
    let trial = format!("{}/test", endpoint.path);
    assert_eq!(fixture.staff("POST", &trial, Value::Null).await.code(), "not_relayed");
    fixture.start_relay_for("", PrivateHostAllowlist::default()).await;
    assert_eq!(fixture.staff("POST", &trial, Value::Null).await.expect(StatusCode::OK)["delivered"], false);
    let [] = server.expect_requests(&fixture, "/shop").await;
}
