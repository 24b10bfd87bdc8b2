//! Limits on documents, and the HTTP rules of `/graphql`.

use crate::support::World;
use crate::support::browser::ORIGIN;
use crate::support::shop::text;
use serde_json::{Value, json};
use std::sync::atomic::Ordering;

fn repeat(count: usize, part: impl Fn(usize) -> String) -> String {
    (0..count).map(part).collect()
}

#[tokio::test(start_paused = true)]
async fn excessive_documents_are_refused_before_any_call() {
    let world = World::new().with_graphql();
    let doubling = repeat(20, |n| format!("fragment F{n} on Query {{ ...F{0} ...F{0} }} ", n + 1));
    let doubling = format!("{doubling} fragment F20 on Query {{ __typename }}");
    let deep = "[".repeat(5_000);
    let seats = "seats(showtimeId: 's') { cursor } ".repeat(3);
    let introspection = "fields { type { fields { type { fields { name } } } } }";
    for (document, reason) in [
        (format!("{{ __typename {}}}", " ".repeat(20_000)), "longer than"),
        (format!("{{ events(q: {deep}{}) {{ nextCursor }} }}", "]".repeat(5_000)), "levels deep"),
        (format!("query($a: {deep}) {{ __typename }}"), "levels deep"),
        (format!(r"{{ events(city: '\\', q: {deep}"), "levels deep"),
        (format!(r"{{ events(city: '''\''' ''', q: {deep}"), "levels deep"),
        (format!("{{ # '\r events(q: {deep}"), "levels deep"),
        (format!("{{ events(city: ['''x' {deep}"), "closing quote"),
        ("{ ...A } fragment A on Query { ...A }".to_owned(), "levels deep"),
        (format!("{{ ...F0 }} {doubling}"), "1000 fields"),
        (format!("{{ __typename }} {doubling}"), "1000 fields"),
        (format!("{{ {} }}", repeat(21, |n| format!("a{n}: __typename "))), "aliases"),
        (format!("{{ {} }}", "events { nextCursor } ".repeat(20)), "too complex"),
        (format!("{{ ...F }} fragment F on Query {{ {seats} }}"), "too complex"),
        (format!("{{ ... {{ {seats} }} }}"), "too complex"),
        (format!("{{ seats(showtimeId: 's') {{ {} }} }}", "sold ".repeat(7)), "costs more than 2000"),
        (format!("{{ __schema {{ types {{ {introspection} }} }} }}"), "introspection lists"),
        ("{ events(limit: 101) { nextCursor } }".to_owned(), "100"),
        ("{ nothing }".to_owned(), "Unknown field"),
        ("{".to_owned(), "expected"),
    ] {
        let error = world.graphql().query(&document).await["errors"][0].clone();
        assert!(text(&error["message"]).contains(reason), "{document:.80}: {error}");
        assert_eq!(error["extensions"]["code"], "malformed_request");
    }
    assert_eq!(world.cluster.queries.load(Ordering::SeqCst), 0);
    let brackets = "[".repeat(100);
    world.graphql().data(&format!(r"{{ events(q: '\'{brackets}') {{ nextCursor }} }} # {brackets}")).await;
}

#[tokio::test(start_paused = true)]
async fn bad_requests_get_a_status_and_a_code() {
    let world = World::new().with_graphql();
    let deep = format!(r#"{{"query": "{{ __typename }}", "variables": {{"a": {}"#, "[".repeat(10_000));
    for (call, status, code) in [
        (world.plain("GET", "/graphql?query=%7B__typename%7D"), 405, "method_not_allowed"),
        (world.graphql().body("query"), 400, "malformed_request"),
        (world.graphql().json(json!([{"query": "{ __typename }"}])), 400, "malformed_request"),
        (world.graphql().body(deep), 400, "malformed_request"),
        (world.graphql().body(" ".repeat(70_000)), 413, "body_too_large"),
    ] {
        let answer = call.send().await;
        assert_eq!((answer.status.as_u16(), &answer.json()["errors"][0]["extensions"]["code"]), (status, &json!(code)));
    }
}

#[tokio::test(start_paused = true)]
async fn request_and_each_field_are_rate_limited() {
    let world = World::new().with_rate_limit(12, &[]).with_graphql();
    let call = || world.graphql().from("192.0.2.7");
    let result = call().query("mutation { a: createGuest { expiresIn } b: createGuest { expiresIn } }").await;
    assert_eq!(result["data"], json!({"a": {"expiresIn": 43_200}, "b": null}));
    let extensions = &result["errors"][0]["extensions"];
    assert!(extensions["code"] == "too_many_requests" && extensions["retryAfterSeconds"].is_u64(), "{extensions}");
    call().data("{ __typename }").await;
    let answer = call().json(json!({"query": "{ __typename }"})).send().await;
    assert_eq!((answer.status.as_u16(), answer.headers.contains_key("retry-after")), (429, true));
}

#[tokio::test(start_paused = true)]
async fn slow_mutations_share_one_deadline() {
    let world = World::new().with_graphql();
    let show = world.open_sale("fifo").await;
    let token = world.guest().await;
    world.cluster.stalled.send_replace(true);
    let fields = repeat(10, |n| format!("a{n}: joinQueue(showtimeId: \"{show}\") {{ state }} "));
    let started = tokio::time::Instant::now();
    let answer = world.graphql().token(&token).json(json!({"query": format!("mutation {{ {fields} }}")})).send().await;
    assert_eq!(answer.json()["errors"][0]["extensions"]["code"], "outcome_unknown");
    assert_eq!((answer.status.as_u16(), started.elapsed().as_secs()), (503, 21));
}

#[tokio::test(start_paused = true)]
async fn browsers_get_cors_and_security_headers_but_cannot_use_cookies() {
    let world = World::new().with_public_url(ORIGIN);
    let gateway = world.gateway.with_cors_origins(&["https://shop.example"]).unwrap();
    let world = World { gateway, ..world }.with_graphql();
    let preflight = || world.plain("OPTIONS", "/graphql").header("access-control-request-method", "POST");
    let allowed = preflight().header("origin", "https://shop.example").send().await;
    assert_eq!((allowed.status.as_u16(), allowed.header("access-control-allow-origin")), (204, "https://shop.example"));
    let other = preflight().header("origin", "https://other.example").send().await;
    assert_eq!(other.header("access-control-allow-origin"), "");

    let cookie = format!("session={0}; __Host-session={0}", world.guest().await);
    let rest = world.plain("GET", "/api/v1/account/orders").header("cookie", &cookie).send().await;
    assert_eq!(rest.code(), "wrong_role", "the JSON API recognises the guest by this cookie");
    let call = world.graphql().header("cookie", &cookie).header("origin", "https://shop.example");
    let answer = call.json(json!({"query": "{ myOrders { complete } }"})).send().await;
    assert_eq!(answer.json()["data"]["myOrders"], Value::Null);
    assert_eq!(answer.json()["errors"][0]["extensions"]["code"], "token_required");
    let names = ["access-control-allow-origin", "cache-control", "x-content-type-options"];
    assert_eq!(names.map(|name| answer.header(name)), ["https://shop.example", "private, no-store", "nosniff"]);
}
