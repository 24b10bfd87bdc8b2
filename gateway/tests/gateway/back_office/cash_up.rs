//! The cash-up, refunds of money that was taken at the counter, and reports at line prices.

use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::RelayFixture;
use crate::support::shop::{DAY, MINUTE, ORGANISATION, Order, SECOND, Shop, lines, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_cluster::seams::IdSource;
use vestibule_engine::{
    PromoCode, PromoEffect, PutPromoCode, RequestId, SetTaxTerms, SetTicketTypes, ShardCommand, ShowtimeId, TaxRate,
    TaxTerms, TicketAudience, TicketType,
};
use vestibule_fakes::Service;

async fn post(shop: &Shop, path: &str, body: Value) -> Value {
    shop.world.advance(SECOND).await;
    let response = shop.staff("POST", path, body).await;
    assert!(response.status.is_success(), "{path}: {}", String::from_utf8_lossy(&response.body));
    response.json()
}

async fn hold(shop: &Shop, seats: &[&str]) -> Value {
    post(shop, &format!("/showtimes/{}/counter-holds", shop.showtime), json!({"seats": seats})).await["holdId"].clone()
}

/// Sells seats at the counter, and returns the order's id. A sale with a `reason` is complimentary.
async fn sell(shop: &Shop, seats: &[&str], total: i64, mut sale: Value) -> String {
    sale["holdId"] = hold(shop, seats).await;
    sale["expectedTotal"] = eur(total);
    let route = if sale["reason"].is_null() { "counter-sales" } else { "complimentary-sales" };
    text(&post(shop, &format!("/showtimes/{}/{route}", shop.showtime), sale).await["orderId"])
}

async fn refund(shop: &Shop, order: &str, mut part: Value) {
    part["reason"] = "ill".into();
    post(shop, &format!("/orders/{order}/refunds"), part).await;
}

/// Exchanges an online order's seat in the circle for one in the stalls, against 25 euros in cash.
async fn upgrade(shop: &Shop, order: &Order) {
    let passes = shop.world.ok(&order.token, &format!("GET /orders/{}/passes", order.id), Value::Null).await;
    let exchange = json!({
        "passIds": [passes["items"][0]["passId"]], "holdId": hold(shop, &["Stalls-B-3"]).await,
        "expectedDifference": eur(2_500), "settlement": "cash",
    });
    post(shop, &format!("/orders/{}/exchanges", order.id), exchange).await;
}

/// The sums of all clerks.
async fn totals(shop: &Shop, query: &str) -> Vec<String> {
    let mut sums = shop.read(&format!("/cash-up{query}")).await["sums"].take();
    sums.as_array_mut().unwrap().retain(|sum| sum["clerkId"].is_null());
    lines(&sums, &["/method", "/tickets", "/received/amount", "/paidOut/amount", "/net/amount"])
}

#[tokio::test(start_paused = true)]
async fn cash_up_file_has_the_order_id() {
    let (shop, _) = Shop::at(Service::Stripe).await;
    let order = sell(&shop, &["Stalls-A-1"], 5_000, json!({"method": "cash"})).await;
    let file = shop.staff("GET", "/cash-up?format=csv", Value::Null).await.body;
    let file = String::from_utf8_lossy(&file);
    assert!(file.contains("\"Order id\"") && file.contains(&format!("\"{order}\"")), "{file}");
}

#[tokio::test(start_paused = true)]
async fn cash_up_agrees_with_the_ledger() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let cash = sell(&shop, &["Stalls-A-1", "Stalls-A-2"], 10_000, json!({"method": "cash"})).await;
    let mistake = sell(&shop, &["Stalls-A-3"], 5_000, json!({"method": "cash"})).await;
    post(&shop, &format!("/orders/{mistake}/void"), Value::Null).await;
    let card = sell(&shop, &["Circle-A-1"], 2_500, json!({"method": "terminal"})).await;
    let press = sell(&shop, &["Circle-A-2"], 2_500, json!({"reason": "Press <b>"})).await;
    refund(&shop, &cash, json!({"seats": ["Stalls-A-1"]})).await;
    refund(&shop, &card, json!({"amount": eur(500)})).await;
    shop.run(MINUTE, 10 * SECOND).await;
    assert_eq!(lines(&shop.read("/ledger/balance").await["debts"], &["/status"]), ["manual"; 2]);
    post(&shop, &format!("/orders/{cash}/own-refunds"), json!({"amount": eur(5_000), "way": "cash"})).await;
    post(&shop, &format!("/orders/{card}/counter-refunds"), json!({"amount": eur(500), "method": "terminal"})).await;

    let wanted = ["cash 2 15000 10000 5000", "terminal 1 2500 500 2000", "complimentary 1 0 0 0"];
    assert_eq!((totals(&shop, "").await, fake.kept()), (wanted.map(String::from).to_vec(), 0));
    let ledger = lines(&shop.read("/ledger").await["sums"], &["/way", "/net/amount"]);
    assert_eq!(ledger, ["null 7000", "card terminal 2000", "cash 5000"]);
    let entries = shop.read("/cash-up").await["items"].take();
    assert_eq!(lines(&entries, &["/kind"]), ["sale", "sale", "void", "sale", "sale", "refund", "refund"]);
    let csv = shop.staff("GET", "/cash-up?format=csv", Value::Null).await.body;
    let csv = String::from_utf8_lossy(&csv);
    assert!(csv.lines().count() == 8 && csv.contains(r#""Void","Cash",-1,-50.00,"EUR""#), "{csv}");

    post(&shop, &format!("/orders/{card}/reversals"), json!({"paymentId": entries[6]["paymentId"]})).await;
    assert_eq!(totals(&shop, "").await[1], "terminal 1 2500 0 2500");

    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    for (path, texts) in [
        ("box-office/cash-up".to_owned(), ["Card terminal", "Payout reversed"]),
        ("orders".to_owned(), ["Box office customer", "Card terminal"]),
        (format!("orders/{mistake}"), ["Sold at the box office", "Sale voided"]),
        (format!("orders/{press}"), ["Complimentary", "Press &lt;b&gt;"]),
        (format!("showtimes/{}/guests", shop.showtime), ["Box office customer", "Circle A 2"]),
    ] {
        let page = staff.open(&format!("/organiser/{path}")).await;
        assert!(texts.iter().all(|text| page.contains(text)), "{path}: {}", page.html);
        assert!(!page.contains("former member"), "{path}: {}", page.html);
    }
}

#[tokio::test(start_paused = true)]
async fn cash_up_covers_one_local_day_of_one_organisation() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let order = sell(&shop, &["Stalls-A-1"], 5_000, json!({"method": "cash"})).await;
    let opera = Shop::open(shop.world.another_gateway_with_account(&fake), "Opera").await;
    assert!(totals(&opera, "").await.is_empty());

    // A payout that is recorded for an earlier day did not come from today's drawer.
    shop.world.advance(DAY).await;
    refund(&shop, &order, json!({})).await;
    for (amount, day) in [(1_000, "2026-11-20"), (4_000, "2026-11-21")] {
        let payout = json!({"amount": eur(amount), "way": "cash", "day": day});
        post(&shop, &format!("/orders/{order}/own-refunds"), payout).await;
    }
    assert_eq!(totals(&shop, "").await, ["cash 0 0 4000 -4000"]);

    // It was 23:00 on the day before in Honolulu.
    shop.staff("PATCH", "/seller", json!({"timeZone": "Pacific/Honolulu"})).await.expect(StatusCode::NO_CONTENT);
    assert_eq!(totals(&shop, "?day=2026-11-19").await, ["cash 1 5000 0 5000"]);
    for day in ["yesterday", "1900-01-01", "9999-12-31"] {
        assert!(shop.staff("GET", &format!("/cash-up?day={day}"), Value::Null).await.status.is_client_error(), "{day}");
    }
}

#[tokio::test(start_paused = true)]
async fn clerk_pays_out_only_what_a_counter_order_is_owed() {
    let fixture = RelayFixture::open().await;
    let mut members = Vec::new();
    for role in ["staff", "finance", "door"] {
        members.push(fixture.member(&format!("{role}@theatre.example"), role).await);
    }
    let world = &fixture.world;
    let order = sell(&fixture, &["Stalls-A-1"], 5_000, json!({"method": "cash"})).await;
    fixture.offer_transfers(7).await;
    let online = fixture.order("A-2").await;
    fixture.choose_transfer(&online).await;
    fixture.book(&online, "transfers", json!({"amount": eur(5_000)})).await.expect(StatusCode::OK);
    refund(&fixture, &online.id, json!({})).await;
    refund(&fixture, &order, json!({"amount": eur(2_000)})).await;

    let clerk = &members[0].token;
    let page = world.plain("GET", &format!("/organiser/orders/{order}")).token(clerk).send().await;
    assert!(String::from_utf8_lossy(&page.body).contains("/counter-refund\""));
    let pay = async |order: &str, amount: i64, key: &str| {
        let call = world.post(&format!("/orders/{order}/counter-refunds")).token(clerk).key(key);
        call.json(json!({"amount": eur(amount), "method": "cash"})).send().await
    };
    assert_eq!(pay(&online.id, 5_000, "online").await.code(), "more_than_due");
    assert_eq!(pay(&order, 2_001, "more").await.code(), "more_than_due");
    for _ in 0..2 {
        assert_eq!(pay(&order, 2_000, "once").await.expect(StatusCode::OK)["refunded"], eur(2_000));
    }
    assert_eq!(pay(&order, 2_000, "twice").await.code(), "more_than_due");

    let cash_up = world.ok(&members[1].token, "GET /cash-up", Value::Null).await;
    let own = cash_up["sums"].as_array().unwrap().iter().find(|sum| sum["clerkId"] == members[0].id).unwrap();
    assert!(own["clerkName"].is_string() && own["paidOut"] == eur(2_000), "{cash_up}");
    let page = world.plain("GET", "/organiser/box-office/cash-up").token(&members[1].token).send().await;
    let page = String::from_utf8_lossy(&page.body);
    let name = text(&own["clerkName"]);
    assert!(!name.is_empty() && page.contains(&format!("<bdi>{name}</bdi></th>")), "{page}");
    assert!(!page.contains("former member"), "{page}");
    assert_eq!(world.api(&members[2].token, "GET /cash-up", Value::Null).await.status, StatusCode::FORBIDDEN);
}

#[tokio::test(start_paused = true)]
async fn provider_refunds_only_its_share_of_an_order_with_a_surcharge() {
    for service in [Some(Service::Stripe), Some(Service::Mollie), None] {
        let world = World::new();
        let fake = service.map(|service| world.fake(service, "https://pay.example"));
        let gateway = fake
            .as_ref()
            .map_or_else(|| world.another_gateway_configured(|it| it), |it| world.another_gateway_with_account(it));
        let shop = Shop::open(gateway, ORGANISATION).await;
        let order = shop.order_of(json!({"seats": ["Circle-A-1"]})).await;
        if let Some(fake) = &fake {
            shop.buy(fake, &order).await;
        } else {
            shop.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
        }
        upgrade(&shop, &order).await;
        let mut staff = signed_in(&shop.world, ORGANISATION).await;
        assert!(staff.open("/organiser/orders").await.contains(">€50.00</td>"), "{}", staff.page.html);
        assert!(staff.open(&format!("/organiser/orders/{}", order.id)).await.contains("order-total\"><b>€50.00"));
        let days = shop.read(&format!("/showtimes/{}/sales", shop.showtime)).await["days"].take();
        assert_eq!(lines(&days, &["/gross/amount", "/net/amount"]), ["5000 5000"]);

        shop.refund(&order, json!({})).await;
        shop.until(&order, "refunded", eur(2_500)).await;
        shop.run(MINUTE, 10 * SECOND).await;
        let debts = shop.read("/ledger/balance").await["debts"].take();
        assert_eq!(lines(&debts, &["/status", "/amount/amount"]), ["manual 2500"], "{service:?}");
        assert!(fake.iter().all(|fake| fake.kept() == 0));
        let payout = json!({"amount": eur(2_500), "method": "cash"});
        assert_eq!(post(&shop, &format!("/orders/{}/counter-refunds", order.id), payout).await["state"], "refunded");
        assert_eq!(totals(&shop, "").await, ["cash 0 2500 2500 0"]);
    }
}

/// Adds a child ticket for 20 euros, the code `TEN` for 10 % off, and 25 % tax.
async fn set_up_pricing(shop: &Shop) {
    let showtime: ShowtimeId = shop.showtime.parse().unwrap();
    let child = TicketType {
        name: "Child".to_owned(),
        condition: String::new(),
        prices: vec![Some(2_000); 2],
        per_order_max: None,
        audience: TicketAudience::Anybody,
        tax_rate: None,
        is_retired: false,
    };
    let promo = PromoCode { code: "TEN".to_owned(), effect: PromoEffect::Percent(10), uses_max: None, until: None };
    let [seller, address, tax_id, prefix] = [ORGANISATION, "1 Example Lane", "", "TR"].map(str::to_owned);
    let terms = TaxTerms { seller, address, tax_id, prefix, rate: TaxRate(25_000) };
    for command in [
        ShardCommand::SetTicketTypes(SetTicketTypes { showtime, version: 0, types: vec![child] }),
        ShardCommand::PutPromoCode(PutPromoCode { showtime, promo }),
        ShardCommand::SetTaxTerms(Box::new(SetTaxTerms { showtime, terms })),
    ] {
        let request = RequestId(shop.world.ids.draw());
        shop.world.calls().shard(showtime.group(), request, command).await.unwrap().result.unwrap();
    }
}

#[tokio::test(start_paused = true)]
async fn reports_use_the_price_of_each_ticket() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    set_up_pricing(&shop).await;
    shop.buy(&fake, &shop.order("B-1").await).await;
    let tickets = json!([{"seat": "Stalls-A-2", "ticketType": 1}, {"seat": "Stalls-A-3", "ticketType": 1}]);
    let sale = json!({"method": "cash", "tickets": tickets, "promoCode": "TEN"});
    let family = sell(&shop, &["Stalls-A-1", "Stalls-A-2", "Stalls-A-3"], 8_100, sale).await;
    refund(&shop, &family, json!({"seats": ["Stalls-A-3"]})).await;

    let path = format!("/showtimes/{}", shop.showtime);
    let found = shop.read(&format!("{path}/sales/breakdown")).await;
    let of = |list: &str, name| {
        lines(&found[list], &[name, "/sales/quantity", "/sales/revenue/amount", "/sales/discount/amount"])
    };
    assert_eq!(of("ticketTypes", "/name"), ["null 2 9500 500", "Child 1 1800 200"]);
    assert_eq!(of("promoCodes", "/code"), ["TEN 2 6300 700"]);
    assert_eq!(found["counter"]["revenue"], eur(6_300));
    assert_eq!(lines(&found["taxes"], &["/rate", "/net/amount", "/tax/amount"]), ["25 9040 2260"]);

    let file = shop.staff("GET", &format!("{path}/sales?format=csv"), Value::Null).await.body;
    let rows = csv::Reader::from_reader(&file[..]).into_records().map(Result::unwrap);
    let mut rows: Vec<String> = rows.map(|row| [&row[2], &row[3], &row[7]].join(" ")).collect();
    rows.sort();
    assert_eq!(rows, ["Stalls -1 -18.00", "Stalls 1 45.00", "Stalls 1 50.00", "Stalls 2 36.00"]);

    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    for (path, texts) in [
        (format!("{path}/report"), ["By ticket type", "TEN", "€22.60"]),
        (format!("{path}/guests"), ["1 × <bdi>Child", "Box office customer", "ann@example.org"]),
        (format!("/orders/{family}"), ["1 × <bdi>Child", "Promo code", "TEN"]),
    ] {
        let page = staff.open(&format!("/organiser{path}")).await;
        assert!(texts.iter().all(|text| page.contains(text)), "{path}: {}", page.html);
    }
    let page = staff.open(&format!("/organiser/orders/{family}")).await;
    for name in ["Full price", "Child"] {
        assert!(page.contains(&format!("<span class=\"badge\"><bdi>{name}</bdi>")), "{}", page.html);
    }

    let sale = json!({"method": "invoice", "tickets": [{"seat": "Stalls-B-2", "ticketType": 1}]});
    let school = sell(&shop, &["Stalls-B-2"], 2_000, sale).await;
    let order = format!("/organiser/orders/{school}");
    let link = staff.open(&order).await.link(&format!("{order}?invoice"));
    let billing = [("billingName", "Hill School"), ("billingAddress", "2 Mill Lane")];
    staff.submit(&format!("{order}/invoice"), &billing).await;
    assert!(staff.open(&format!("/organiser/box-office/{}?sold={school}", shop.showtime)).await.contains(&link));
    let page = staff.open(&link).await;
    let texts = ["<h1>Pro forma invoice", "2 Mill Lane", "<bdi>Child</bdi>", "\"price\">€20.00"];
    assert!(texts.iter().all(|text| page.contains(text)), "{}", page.html);
    let page = staff.open("/organiser/box-office/cash-up").await;
    assert!(page.contains("\"Invoiced\">€20.00") && !page.contains("\"Received\">€20.00"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn clerk_records_a_payout_on_the_order_page() {
    let fixture = RelayFixture::open().await;
    let token = fixture.member("tom@theatre.example", "staff").await.token;
    let order = sell(&fixture, &["Stalls-A-1"], 5_000, json!({"method": "cash"})).await;
    refund(&fixture, &order, json!({"amount": eur(2_000)})).await;
    let mut clerk = Browser::new(&fixture.world);
    let path = format!("/organiser/orders/{order}");
    clerk.cookies.insert("__Host-organiser".to_owned(), token);
    clerk.open(&path).await;
    let page = clerk.submit(&format!("{path}/counter-refund"), &[("returned", "20"), ("way", "cash")]).await;
    assert_eq!(page.status, 200, "{}", page.html);
    assert_eq!(totals(&fixture, "").await, ["cash 1 5000 2000 3000"]);
}
