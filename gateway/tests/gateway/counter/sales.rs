//! Counter sales, voids and seat exchanges, through the API and the box office page.

use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{MINUTE, ORGANISATION, SERVICES, Shop, lines, text};
use crate::support::{TestResponse, eur};
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_engine::{
    PromoCode, PromoEffect, PutPromoCode, SetTicketTypes, ShardCommand, ShowtimeId, TicketAudience, TicketType,
};

/// Adds the type Child, which costs €20 in the stalls and is not offered elsewhere, and the code HALF.
async fn add_pricing(fixture: &RelayFixture) {
    let showtime: ShowtimeId = fixture.showtime.parse().unwrap();
    let child = TicketType {
        name: "Child".to_owned(),
        condition: "Under 16".to_owned(),
        prices: vec![Some(2_000), None],
        per_order_max: Some(1),
        audience: TicketAudience::Counter,
        tax_rate: None,
        is_retired: false,
    };
    let promo = PromoCode { code: "HALF".to_owned(), effect: PromoEffect::Percent(50), uses_max: None, until: None };
    for command in [
        ShardCommand::SetTicketTypes(SetTicketTypes { showtime, version: 0, types: vec![child] }),
        ShardCommand::PutPromoCode(PutPromoCode { showtime, promo }),
    ] {
        fixture.world.calls().shard_idempotent(showtime.group(), command).await.unwrap();
    }
}

async fn post(fixture: &RelayFixture, resource: &str, body: Value) -> TestResponse {
    fixture.staff("POST", &format!("/showtimes/{}/{resource}", fixture.showtime), body).await
}

async fn hold(fixture: &RelayFixture, seats: &[&str]) -> String {
    text(&post(fixture, "counter-holds", json!({"seats": seats})).await.expect(StatusCode::CREATED)["holdId"])
}

/// Sells a seat in the stalls, and returns the order.
async fn sell(fixture: &RelayFixture, seat: &str, mut sale: Value) -> Value {
    sale["holdId"] = hold(fixture, &[seat]).await.into();
    sale["expectedTotal"] = eur(5_000);
    post(fixture, "counter-sales", sale).await.expect(StatusCode::CREATED)
}

async fn void(fixture: &RelayFixture, order: &Value) -> TestResponse {
    fixture.staff("POST", &format!("/orders/{}/void", text(&order["orderId"])), Value::Null).await
}

/// The counter's actions in the audit log, newest first.
async fn audited(fixture: &RelayFixture) -> Vec<String> {
    let mut actions = lines(&fixture.read("/audit-log").await["items"], &["/action"]);
    actions.retain(|action| !["venue", "event", "publish", "block", "queue"].contains(&action.as_str()));
    actions
}

async fn open_counter(fixture: &RelayFixture) -> (Browser<'_>, String) {
    let mut clerk = signed_in(&fixture.world, ORGANISATION).await;
    let path = clerk.open("/organiser/box-office").await.link("/organiser/box-office/showtime_");
    assert_eq!(clerk.open(&path).await.status, 200);
    (clerk, path)
}

#[tokio::test(start_paused = true)]
async fn sale_needs_no_address_and_a_retry_sells_once() {
    let fixture = RelayFixture::without_relay().await;
    add_pricing(&fixture).await;
    post(&fixture, "queue/close", Value::Null).await.expect(StatusCode::OK);
    let hold = hold(&fixture, &["Stalls-A-1", "Stalls-A-2"]).await;
    let change = json!({"add": {"area": "Standing", "quantity": 1}});
    let path = format!("/counter-holds/{hold}");
    let changed = fixture.staff("PATCH", &path, change).await.expect(StatusCode::OK);
    assert_eq!(fixture.staff("GET", &path, Value::Null).await.expect(StatusCode::OK), changed);
    let children = ["Stalls-A-1", "Stalls-A-2"].map(|seat| json!({"seat": seat, "ticketType": 1}));
    let mut sale = json!({"holdId": hold, "tickets": children, "promoCode": "half"});
    assert_eq!(post(&fixture, "counter-quotes", sale.clone()).await.expect(StatusCode::OK)["total"], eur(3_250));

    sale["method"] = "cash".into();
    sale["expectedTotal"] = eur(6_500);
    let refused = post(&fixture, "counter-sales", sale.clone()).await.expect_problem(409, "amount_changed");
    sale["expectedTotal"] = refused["amount"].clone();
    let token = fixture.world.organizer().await;
    let path = format!("/showtimes/{}/counter-sales", fixture.showtime);
    let order = fixture.world.post(&path).token(&token).key("sale").json(sale.clone()).send().await;
    let order = order.expect(StatusCode::CREATED);
    assert_eq!((&order["captured"], &order["email"]), (&eur(3_250), &json!("")));
    let other = fixture.world.another_gateway();
    let again = other.post(&path).token(&token).key("sale").json(sale.clone()).send().await;
    assert_eq!(again.expect(StatusCode::CREATED)["orderId"], order["orderId"]);
    post(&fixture, "counter-sales", sale).await.expect_problem(410, "hold_gone");
    assert_eq!(lines(&fixture.read("/orders").await["items"], &["/orderId"]), [text(&order["orderId"])]);
    assert_eq!(audited(&fixture).await, [""; 0]);

    let mut staff = signed_in(&fixture.world, ORGANISATION).await;
    let order = format!("orders/{}", text(&order["orderId"]));
    let guests = format!("showtimes/{}/guests", fixture.showtime);
    for page in ["orders", &order, &guests] {
        let page = staff.open(&format!("/organiser/{page}")).await;
        assert!(page.contains("Box office customer") && !page.contains("erased@"), "{}", page.html);
    }
}

#[tokio::test(start_paused = true)]
async fn counter_cannot_use_a_buyers_hold() {
    let fixture = RelayFixture::without_relay().await;
    let guest = fixture.world.guest().await;
    let call = format!("POST /showtimes/{}/holds", fixture.showtime);
    let hold = text(&fixture.world.ok(&guest, &call, json!({"seats": ["Stalls-A-1"]})).await["holdId"]);
    fixture.staff("DELETE", &format!("/counter-holds/{hold}"), Value::Null).await.expect_problem(404, "no_such_hold");
    let sale = json!({"holdId": hold, "expectedTotal": eur(5_000), "method": "cash"});
    post(&fixture, "counter-sales", sale).await.expect_problem(404, "no_such_hold");
}

#[tokio::test(start_paused = true)]
async fn replaced_sale_and_its_sold_seats_are_not_sold_again() {
    let fixture = RelayFixture::without_relay().await;
    sell(&fixture, "Stalls-A-1", json!({"method": "cash"})).await;
    let old = fixture.read(&format!("/showtimes/{}", fixture.showtime)).await;
    let new = json!({
        "eventId": old["eventId"], "venueId": old["venueId"], "startsAt": old["startsAt"], "prices": old["prices"],
        "replaces": [fixture.showtime],
    });
    let new = text(&fixture.staff("POST", "/showtimes", new).await.expect(StatusCode::CREATED)["showtimeId"]);
    let path = format!("/showtimes/{new}/counter-holds");
    let free = json!({"seats": ["Stalls-A-2"]});
    post(&fixture, "counter-holds", free.clone()).await.expect_problem(409, "replaced");
    fixture.staff("POST", &path, json!({"seats": ["Stalls-A-1"]})).await.expect_problem(409, "seats_unavailable");
    fixture.staff("POST", &path, free).await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn exchange_pays_nothing_out_for_a_disputed_order() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        fake.dispute(&shop.buy(&fake, &order).await);
        shop.deliver_webhooks(&fake).await;
        let path = format!("/showtimes/{}/counter-holds", shop.showtime);
        let hold = shop.staff("POST", &path, json!({"seats": ["Circle-A-1"]})).await.expect(StatusCode::CREATED);
        let passes = shop.read(&format!("/orders/{}/passes", order.id)).await;
        let mut exchange = json!({
            "passIds": [passes["items"][0]["passId"]], "holdId": hold["holdId"], "expectedDifference": eur(-2_500),
            "settlement": "cash",
        });
        let refused = shop.book(&order, "exchanges", exchange.clone()).await.expect_problem(422, "out_of_bounds");
        assert_eq!(refused["field"], "settlement");
        exchange["settlement"] = "refund".into();
        shop.book(&order, "exchanges", exchange).await.expect(StatusCode::OK);
    }
}

#[tokio::test(start_paused = true)]
async fn page_cannot_use_another_performances_hold() {
    let fixture = RelayFixture::without_relay().await;
    let hold = hold(&fixture, &["Stalls-A-1"]).await;
    let other = fixture.world.showtime(json!({"method": "fifo"})).await;
    let mut clerk = signed_in(&fixture.world, ORGANISATION).await;
    let path = format!("/organiser/box-office/{other}");
    clerk.open(&path).await;
    assert_eq!(clerk.submit(&path, &[("do", "clear"), ("hold", &hold)]).await.status, 200);
    assert_eq!(fixture.seat("A-1"), "held");
}

#[tokio::test(start_paused = true)]
async fn voiding_complimentary_tickets_blocks_their_seats_again() {
    let fixture = RelayFixture::without_relay().await;
    post(&fixture, "blocks", json!({"seats": ["Stalls-A-1"], "reason": "Press"})).await.expect(StatusCode::OK);
    let sale =
        json!({"holdId": hold(&fixture, &["Stalls-A-1"]).await, "expectedTotal": eur(5_000), "reason": "Review"});
    let order = post(&fixture, "complimentary-sales", sale).await.expect(StatusCode::CREATED);
    assert_eq!(order["total"], eur(0));
    let blocks = format!("/showtimes/{}/blocks", fixture.showtime);
    assert_eq!(fixture.read(&blocks).await["items"], json!([]));
    void(&fixture, &order).await.expect(StatusCode::OK);
    assert_eq!(fixture.read(&blocks).await["items"][0]["seats"], json!(["Stalls-A-1"]));
    assert_eq!(audited(&fixture).await, ["void", "complimentary"]);
}

#[tokio::test(start_paused = true)]
async fn void_sends_one_email_and_ends_after_half_an_hour() {
    let fixture = RelayFixture::open().await;
    let order = sell(&fixture, "Stalls-A-1", json!({"method": "cash", "email": "ann@example.org"})).await;
    fixture.expect_emails::<1>().await;
    assert_eq!(void(&fixture, &order).await.expect(StatusCode::OK)["refunded"], eur(5_000));
    let [email] = fixture.expect_emails().await;
    assert_contains_all(&email.text, &["at the box office", "no longer valid"]);

    let late = sell(&fixture, "Stalls-A-1", json!({"method": "terminal"})).await;
    fixture.world.jump(30 * MINUTE);
    void(&fixture, &late).await.expect_problem(409, "void_period_over");
}

#[tokio::test(start_paused = true)]
async fn invoice_is_paid_by_a_recorded_transfer() {
    let fixture = RelayFixture::without_relay().await;
    let order = sell(&fixture, "Stalls-A-1", json!({"method": "invoice", "name": "Hill School"})).await;
    assert_eq!((&order["captured"], &order["payBy"]), (&eur(0), &json!("2026-12-04T23:59:59.999Z")));
    let path = format!("/orders/{}", text(&order["orderId"]));
    assert!(
        fixture.staff("POST", &format!("{path}/transfers"), json!({"amount": eur(5_000)})).await.status.is_success()
    );
    assert_eq!(fixture.read(&format!("{path}/passes")).await["items"][0]["state"], "valid");
}

#[tokio::test(start_paused = true)]
async fn exchange_voids_the_old_pass_and_emails_the_new_one() {
    let fixture = RelayFixture::open().await;
    let order = fixture.paid_order(json!({"seats": ["Circle-A-1"]})).await;
    let mut exchange = json!({"passIds": [fixture.passes_of(&order).await[0]["passId"]], "holdId": hold(&fixture, &["Stalls-B-2"]).await});
    let quote = fixture.staff("POST", &format!("/orders/{}/exchange-quotes", order.id), exchange.clone()).await;
    exchange["expectedDifference"] = quote.expect(StatusCode::OK)["difference"].clone();
    let path = format!("/orders/{}/exchanges", order.id);
    exchange["settlement"] = "refund".into();
    fixture.staff("POST", &path, exchange.clone()).await.expect_problem(422, "difference_unpaid");
    exchange["settlement"] = "cash".into();
    assert_eq!(fixture.staff("POST", &path, exchange).await.expect(StatusCode::OK)["captured"], eur(5_000));
    let read = fixture.read(&format!("/orders/{}", order.id)).await;
    assert_eq!([&read["total"], &read["currentTotal"]], [&eur(2_500), &eur(5_000)]);
    let passes = fixture.passes_of(&order).await;
    assert_eq!(lines(&passes, &["/seat/id", "/state"]), ["Stalls-B-2 valid", "Circle-A-1 void"]);
    let [email] = fixture.expect_emails().await;
    assert_contains_all(&email.text, &["exchanged", "Stalls, row\u{a0}B, seat\u{a0}2"]);
    assert_eq!(audited(&fixture).await, ["exchange"]);
}

#[tokio::test(start_paused = true)]
async fn clerk_sells_with_change_and_voids_without_scripts() {
    let fixture = RelayFixture::without_relay().await;
    add_pricing(&fixture).await;
    let (mut clerk, path) = open_counter(&fixture).await;
    assert!(clerk.submit(&path, &[("do", "best:2"), ("from", "band:Stalls")]).await.contains("€100.00"));
    assert!(clerk.submit(&path, &[("do", "typed"), ("wanted", "Circle A 1")]).await.contains("€125.00"));
    // The circle has no price for children.
    assert!(clerk.submit(&path, &[("do", "all:1")]).await.contains("€65.00"), "{}", clerk.page.html);
    assert!(clerk.submit(&path, &[("do", "update"), ("promo", "NONE")]).await.contains("no such promo code"));
    assert!(clerk.submit(&path, &[("do", "cash"), ("promo", "HALF")]).await.contains("The total has changed"));
    assert_eq!(clerk.submit(&path, &[("do", "cash"), ("promo", "HALF"), ("tendered", "60")]).await.status, 422);

    let sale = clerk.fill(&path, &[("do", "cash"), ("promo", "HALF"), ("tendered", "70,00")]);
    // A double click, and then the same basket from the browser's history with another button.
    for body in [sale.clone(), sale.clone(), sale.replace("do=cash", "do=terminal")] {
        let page = clerk.send("POST", &path, body.clone()).await;
        assert_eq!(page.html.matches("class=\"qr\"").count(), 3, "{}", page.html);
        assert_eq!(page.contains("€7.50"), body == sale);
    }
    assert_eq!(lines(&fixture.read("/orders").await["items"], &["/captured/amount"]), ["6250"]);
    let page = clerk.submit(&format!("{path}/void"), &[]).await;
    assert!(page.contains("Sale voided") && page.contains("€62.50"), "{}", page.html);
    assert_eq!(audited(&fixture).await, ["void"]);
}

#[tokio::test(start_paused = true)]
async fn basket_survives_mistakes_and_releases_its_seats() {
    let fixture = RelayFixture::without_relay().await;
    let (mut clerk, path) = open_counter(&fixture).await;
    clerk.submit(&path, &[("do", "add:0,1")]).await;
    // Both sections have a row A.
    assert_eq!(clerk.submit(&path, &[("do", "typed"), ("wanted", "A 3")]).await.status, 422);
    assert_eq!(clerk.submit(&path, &[("do", "best:50")]).await.status, 409);
    assert_eq!(clerk.submit(&path, &[("do", "cash"), ("email", "ann")]).await.status, 422);
    let free = clerk.fill(&path, &[("reason", "")]);
    assert!(clerk.send("POST", &format!("{path}/complimentary"), free).await.contains("Enter a reason"));
    let remove = clerk.fill(&path, &[("do", "remove:0")]);
    for _ in 0..2 {
        clerk.send("POST", &path, remove.clone()).await;
        assert_eq!([fixture.seat("A-1"), fixture.seat("A-2")], ["available", "held"]);
    }
    assert_eq!(clerk.submit(&path, &[("do", "remove:1")]).await.status, 200);
    assert_eq!(fixture.seat("A-2"), "available");

    clerk.submit(&path, &[("do", "best:1")]).await;
    fixture.world.advance(16 * MINUTE).await;
    assert!(clerk.submit(&path, &[("do", "cash")]).await.contains("no longer held"), "{}", clerk.page.html);
    assert_eq!(clerk.submit(&path, &[("do", "best:1")]).await.status, 200);
}

#[tokio::test(start_paused = true)]
async fn clerk_exchanges_a_seat_from_the_order_page() {
    let fixture = RelayFixture::open().await;
    let order = sell(&fixture, "Stalls-A-1", json!({"method": "cash", "email": "ann@example.org"})).await;
    fixture.expect_emails::<1>().await;
    let (mut clerk, path) = open_counter(&fixture).await;
    let id = text(&order["orderId"]);
    let start = clerk.open(&format!("/organiser/orders/{id}")).await.link(&format!("{path}?order="));
    clerk.open(&start).await;
    let page = clerk.submit(&path, &[("do", "best:1"), ("from", "band:Circle"), ("old-0", "1")]).await;
    assert!(page.contains("Pay back") && page.contains("€25.00"), "{}", page.html);
    let body = clerk.fill(&path, &[("do", "cash"), ("old-0", "1")]);
    for _ in 0..2 {
        assert!(clerk.send("POST", &format!("{path}/exchange"), body.clone()).await.contains("Seats exchanged"));
    }
    assert_eq!(fixture.read(&format!("/orders/{id}")).await["refunded"], eur(2_500));
    for path in ["/organiser/orders".to_owned(), format!("/organiser/orders/{id}")] {
        let page = clerk.open(&path).await;
        assert!(page.contains(">Paid</span>") && !page.contains("Partially refunded"), "{}", page.html);
    }
    assert_eq!(fixture.seat("A-1"), "available");
    let [email] = fixture.expect_emails().await;
    assert!(email.text.contains("Circle") && !email.text.contains("refund"), "{}", email.text);
}

#[tokio::test(start_paused = true)]
async fn clerk_gives_the_basket_away_with_a_reason() {
    let fixture = RelayFixture::without_relay().await;
    let (mut clerk, path) = open_counter(&fixture).await;
    clerk.submit(&path, &[("do", "add:0")]).await;
    let body = clerk.fill(&path, &[("reason", "Press")]);
    assert_eq!(clerk.send("POST", &format!("{path}/complimentary"), body).await.status, 200);
    assert_eq!(fixture.seat("A-1"), "sold");
    assert_eq!(lines(&fixture.read("/orders").await["items"], &["/state", "/captured/amount"]), ["completed 0"]);
}
