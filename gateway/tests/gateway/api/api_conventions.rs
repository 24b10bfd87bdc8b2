//! Conventions of the whole API: scopes in OpenAPI, warnings, pagination and errors that name a remedy.

use crate::support::notifications::RelayFixture;
use crate::support::openapi_validation::DOCUMENT;
use crate::support::shop::{HOUR, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};
use std::sync::atomic::Ordering;
use vestibule_gateway::route_permissions;

#[test]
fn every_organisation_operation_names_its_scope() {
    let routes: Vec<_> = route_permissions().into_iter().filter(|route| route.path.starts_with("/api/")).collect();
    assert!(routes.len() > 100);
    for route in routes {
        let call = &DOCUMENT["paths"][route.path][route.method.to_lowercase()];
        let scope = route.scope.as_str();
        assert_eq!(call["x-scope"], scope, "{route:?}");
        assert!(text(&call["x-who"]).contains(&format!("scope `{scope}`")), "{route:?}");
    }
}

#[test]
fn every_path_with_patch_has_get() {
    for (path, item) in DOCUMENT["paths"].as_object().unwrap() {
        assert!(item["patch"].is_null() || !item["get"].is_null(), "{path}");
    }
}

#[tokio::test(start_paused = true)]
async fn staff_request_with_an_ineffective_query_parameter_is_refused() {
    let fixture = RelayFixture::without_relay().await;
    fixture.sold("A-1").await;
    let guests = format!("/showtimes/{}/guests", fixture.showtime);
    let order = text(&fixture.staff("GET", "/orders", Null).await.json()["items"][0]["orderId"]);
    for (path, expected) in [
        ("/orders?status=completed".to_owned(), "\"status\" is unknown; known parameters: showtimeId"),
        ("/seller?t%C3%B6wn%0A=1".to_owned(), "\"t\\u{f6}wn\\n\" is unknown; known parameters: none"),
        (format!("/orders/{order}?x=1"), "\"x\" is unknown"),
        ("/orders?q=a&q=b".to_owned(), "q is repeated"),
        ("/venues?limit=ten".to_owned(), "limit is not valid: expected a whole number"),
        ("/api-keys?suspended=yes".to_owned(), "suspended is not valid: expected true or false"),
        ("/ledger?format=pdf".to_owned(), "format is not valid: expected one of json, csv, xlsx"),
        ("/api-keys?suspended".to_owned(), "suspended is not valid: expected true or false"),
        ("/orders?state=".to_owned(), "state is not valid"),
        ("/orders?showtimeId=".to_owned(), "showtimeId is not valid: expected a value"),
        ("/orders?externalReference=".to_owned(), "externalReference is not valid: expected a value"),
        ("/ledger?lang=xx".to_owned(), "lang is not valid"),
        (format!("{guests}?limit=1&cursor=nonsense"), "cursor is not valid"),
    ] {
        let problem = fixture.staff("GET", &path, Null).await.expect_problem(400, "malformed_request");
        assert!(text(&problem["detail"]).starts_with(&format!("the parameter {expected}")), "{path}: {problem}");
    }
    fixture.staff("GET", "/orders?state=completed&limit=5&q=&lang=de", Null).await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn refused_query_changes_nothing() {
    let world = World::new();
    let token = world.organizer().await;
    let event = json!({"title": "Hamlet"});
    world.ok(&token, "POST /events", event.clone()).await;
    let commands = world.cluster.commands.load(Ordering::SeqCst);
    let problem = world.api(&token, "POST /events?dry_run=true", event).await.expect_problem(400, "malformed_request");
    assert_eq!(problem["field"], "dry_run");
    assert_eq!(world.cluster.commands.load(Ordering::SeqCst), commands);
}

#[tokio::test(start_paused = true)]
async fn public_route_only_warns_of_unknown_query_parameters() {
    let fixture = RelayFixture::without_relay().await;
    for (path, expected) in [
        ("/events?utm_source=mail".to_owned(), "the parameter \"utm_source\" is unknown"),
        (format!("/showtimes/{}/queue?x=1", fixture.showtime), ""),
        ("/ledger?way=nonsense".to_owned(), "no entry of these days has this way"),
    ] {
        let answer = fixture.staff("GET", &path, Null).await;
        let warning = answer.header("vestibule-warning");
        assert_eq!(answer.status, StatusCode::OK, "{path}");
        assert!(warning.starts_with(expected) && warning.is_empty() == expected.is_empty(), "{path}: {warning}");
    }
    let many = fixture.staff("GET", "/events?a&b&c&d&e&f&g", Null).await;
    assert_eq!(many.headers.get_all("vestibule-warning").iter().count(), 5);
}

/// Reads a list one item at a time, and asserts that the pages add up to the whole list.
async fn assert_pages(world: &World, token: &str, path: &str, field: &str) {
    let whole = world.ok(token, &format!("GET {path}"), Null).await;
    assert!(whole.get("nextCursor").is_none() && whole[field].as_array().unwrap().len() > 1, "{path}: {whole}");
    let mut items = Vec::new();
    let mut cursor = String::new();
    loop {
        let page = world.ok(token, &format!("GET {path}?limit=1&cursor={cursor}"), Null).await;
        let [item] = &page[field].as_array().unwrap()[..] else { panic!("{path}: {page}") };
        assert!(!items.contains(item), "{path}: {page}");
        items.push(item.clone());
        match page.get("nextCursor").unwrap().as_str() {
            Some(next) => cursor = next.to_owned(),
            None => break,
        }
    }
    assert_eq!(Value::from(items), whole[field], "{path}");
}

#[tokio::test(start_paused = true)]
async fn growing_lists_have_pages() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let show = format!("/showtimes/{}", fixture.showtime);
    let staff = world.organizer().await;
    let ann = fixture.person("ann@example.org").await;
    fixture.member("bob@theatre.example", "door").await;
    fixture.member("cy@theatre.example", "door").await;
    fixture.offer_transfers(7).await;
    for seat in ["A-1", "A-2"] {
        let order = fixture.order(seat).await;
        fixture.choose_transfer(&order).await;
        fixture.book(&order, "transfers", json!({"amount": eur(6_000)})).await.expect(StatusCode::OK);
    }
    let circle = fixture.order_of(json!({"seats": ["Circle-A-1"]})).await;
    fixture.pay_by(&circle, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    for (seat, reason) in [("Stalls-A-3", "Press"), ("Stalls-B-1", "Camera")] {
        world.ok(&staff, &format!("POST {show}/blocks"), json!({"seats": [seat], "reason": reason})).await;
    }
    world.open_sale("fifo").await;
    world.gateway.organizer_token("Opera").await.unwrap();

    let staff = world.organizer().await;
    let operator = world.gateway.admin_token().await.unwrap();
    for list in ["guests", "sales", "blocks"] {
        assert_pages(world, &staff, &format!("{show}/{list}"), "items").await;
    }
    for path in ["/ledger", "/members", "/showtimes"] {
        assert_pages(world, &staff, path, "items").await;
    }
    assert_pages(world, &staff, "/ledger/balance", "debts").await;
    assert_pages(world, &ann.token, "/account/orders", "items").await;
    assert_pages(world, &operator, "/admin/organisations", "items").await;
}

#[tokio::test(start_paused = true)]
async fn cursor_survives_changes_to_the_list() {
    let fixture = RelayFixture::without_relay().await;
    let blocks = format!("/showtimes/{}/blocks", fixture.showtime);
    let change = async |path: &str, body: Value| assert!(fixture.staff("POST", path, body).await.status.is_success());
    for seat in ["A-1", "A-2", "A-3", "B-1"] {
        change(&blocks, json!({"seats": [format!("Stalls-{seat}")], "reason": seat})).await;
    }
    let first = fixture.read(&format!("{blocks}?limit=2")).await;
    let next = format!("{blocks}?limit=2&cursor={}", text(&first["nextCursor"]));
    let expected = fixture.read(&next).await;
    let release =
        async |at: usize| change(&format!("{blocks}/release"), json!({"seats": first["items"][at]["seats"]})).await;
    release(1).await;
    assert_eq!(fixture.read(&next).await, expected, "the last item of the page is gone");
    change(&blocks, json!({"seats": first["items"][1]["seats"], "reason": first["items"][1]["reason"]})).await;
    release(0).await;
    assert_eq!(fixture.read(&next).await, expected, "an earlier item is gone");
}

#[tokio::test(start_paused = true)]
async fn errors_name_the_remedy() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let show = format!("/showtimes/{}", fixture.showtime);
    let staff = world.organizer().await;
    let order = fixture.order("A-1").await;
    let unopened = world.showtime(json!({"method": "fifo"})).await;
    let queued = world.open_sale("fifo").await;
    let (access, ..) = world.admitted(&queued).await;
    let club = json!({"name": "Club", "city": "Ulm", "country": "DE", "areas": [{"name": "Floor", "capacity": 9, "category": "GA"}]});
    let club = world
        .priced_showtime(
            club,
            json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"}),
            json!({"GA": eur(100)}),
        )
        .await;
    let (id, secret) = fixture.api_key(json!({"scopes": ["orders"]})).await;
    let best = json!({"best": {"quantity": 1}});
    let pay = format!("POST /orders/{}/payments", order.id);
    let key = json!({"name": "Shop", "scopes": ["webhooks"], "expiresAt": "2027-01-01T00:00:00Z"});
    for (token, call, body, remedy) in [
        (
            staff.as_str(),
            format!("PATCH {show}"),
            json!({"startsAt": "2026-12-26T19:30:00Z"}),
            "…/move, PATCH …/prices",
        ),
        (access.as_str(), format!("POST /showtimes/{queued}/holds"), best.clone(), "send the admissionToken"),
        (access.as_str(), format!("POST /showtimes/{unopened}/queue/entries"), Null, "…/queue/open"),
        (access.as_str(), format!("POST /showtimes/{club}/holds"), best, "with area and quantity"),
        (
            "",
            "POST /auth/token".to_owned(),
            json!({"grant_type": "client_credentials", "client_id": id, "client_secret": secret}),
            "send a form",
        ),
        (
            staff.as_str(),
            format!("PATCH {show}/prices"),
            json!({"prices": {"Stalls": {"amount": 25.5, "currency": "EUR"}}}),
            "minor units, such as 2500",
        ),
        (order.token.as_str(), pay, json!({"method": "card"}), r#"such as {"type":"card"}"#),
        (staff.as_str(), format!("PATCH {show}/sale"), json!({"admission": 5}), "expected an object"),
        (staff.as_str(), "POST /api-keys".to_owned(), key, "one or more of shows, door, orders"),
        (
            staff.as_str(),
            "POST /venues".to_owned(),
            json!({"name": "A", "city": "", "country": ""}),
            "a plan, areas or both",
        ),
        (
            staff.as_str(),
            format!("POST {show}/invitation-codes"),
            json!({"codes": ["long enough", "short"]}),
            "\"short\" (index 1)",
        ),
    ] {
        let problem = world.api(token, &call, body).await.json();
        assert!(problem["detail"].as_str().is_some_and(|detail| detail.contains(remedy)), "{call}: {problem}");
    }
    let reused = world.post(&format!("/orders/{}/cancel", order.id)).token(&order.token).key("order").send().await;
    assert!(text(&reused.expect_problem(422, "idempotency_key_reused")["detail"]).contains("Idempotency-Key"));
}

#[tokio::test(start_paused = true)]
async fn test_emails_past_the_limit_are_refused_on_every_gateway() {
    let fixture = RelayFixture::open().await;
    let gateways = [fixture.world.another_gateway(), fixture.world.another_gateway()];
    let send = async |number: usize| {
        let world = &gateways[number % 2];
        let call = world.post("/api/v1/mails/turn/en/test").token(&world.organizer().await).key(&number.to_string());
        call.json(json!({"email": "office@theatre.example"})).send().await
    };
    for number in 0..30 {
        assert_eq!(send(number).await.status, StatusCode::ACCEPTED);
    }
    fixture.expect_emails::<30>().await;
    let refused = send(30).await;
    assert!((3_000..=3_600).contains(&refused.header("retry-after").parse::<u32>().unwrap()));
    refused.expect_problem(429, "too_many_requests");
    assert_eq!(send(29).await.header("idempotency-replayed"), "true");
    fixture.world.jump(HOUR);
    assert_eq!(send(31).await.status, StatusCode::ACCEPTED);
}
