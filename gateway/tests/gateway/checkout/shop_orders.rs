//! A shop that sells through the API: references, return URLs, changed orders and the events about them.

use crate::support::notifications::{Receiver, RelayFixture};
use crate::support::shop::{DAY, ORGANISATION, Order, SECOND, Shop, lines, text};
use crate::support::{TestResponse, World, eur};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};
use std::collections::BTreeSet;
use vestibule_fakes::Service;

const DONE: &str = "https://shop.example/done";

/// Creates an API key of the shop's organisation, and returns its secret.
async fn api_key(shop: &Shop, scopes: &[&str]) -> String {
    let key = json!({"name": "Shop", "scopes": scopes, "redirectUris": [DONE], "expiresAt": "2026-12-01T00:00:00Z"});
    text(&shop.staff("POST", "/api-keys", key).await.expect(StatusCode::CREATED)["key"])
}

/// Orders a seat with these fields besides the hold and the address.
async fn order_with(shop: &Shop, token: &str, seat: &str, mut body: Value) -> TestResponse {
    let hold = format!("POST /showtimes/{}/holds", shop.showtime);
    let hold = shop.world.ok(token, &hold, json!({"seats": [format!("Stalls-{seat}")]})).await;
    body["holdId"] = hold["holdId"].clone();
    body["email"] = "ann@example.org".into();
    shop.world.api(token, "POST /orders", body).await
}

async fn pay_and_return_to(shop: &Shop, order: &Order, url: &str) -> TestResponse {
    let body = json!({"method": {"type": "card"}, "returnUrl": url});
    shop.world.api(&order.token, &format!("POST /orders/{}/payments", order.id), body).await
}

fn order_ids(list: &Value) -> Vec<String> {
    lines(&list["items"], &["/orderId"])
}

#[tokio::test(start_paused = true)]
async fn buyer_returns_to_shop_through_any_gateway() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    api_key(&shop, &["buyers"]).await;
    let order = shop.order("A-1").await;
    let started = pay_and_return_to(&shop, &order, &format!("{DONE}?cart=7")).await.expect(StatusCode::ACCEPTED);
    let other = shop.world.another_gateway_with_account(&fake);
    let back = async |payment: &str| other.plain("GET", &format!("/paid/{}/{payment}", order.id)).send().await;
    let payment = text(&started["paymentId"]);
    let target = format!("{DONE}?cart=7&orderId={}&status=", order.id);
    assert_eq!(back(&payment).await.header("location"), format!("{target}unpaid"));

    assert!(fake.pay(text(&started["redirectUrl"]).split('#').next().unwrap().rsplit('/').next().unwrap()));
    shop.deliver_webhooks(&fake).await;
    assert_eq!(back(&payment).await.header("location"), format!("{target}paid"));
    assert_eq!(back("pay_0000000000001").await.status, 404, "the order's id alone must not reveal the URL");
}

#[tokio::test(start_paused = true)]
async fn sandbox_page_links_to_the_return_url() {
    let shop = Shop::open(World::new().another_gateway_with_sandbox(), ORGANISATION).await;
    api_key(&shop, &["buyers"]).await;
    let order = shop.order("A-1").await;
    let started = pay_and_return_to(&shop, &order, DONE).await.expect(StatusCode::ACCEPTED);
    let page = format!("/sandbox/{}-{}", order.id, text(&started["paymentId"]));
    let mut browser = crate::support::browser::Browser::new(&shop.world);
    browser.open(&page).await;
    let link = browser.submit(&page, &[("action", "pay")]).await.link("/paid/");
    let back = browser.send_once("GET", &link, String::new()).await;
    assert_eq!(back.headers["location"], format!("{DONE}?orderId={}&status=paid", order.id));
}

#[tokio::test(start_paused = true)]
async fn return_url_must_belong_to_a_current_key_of_the_seller() {
    let (shop, _) = Shop::at(Service::Stripe).await;
    let opera = Shop::open(shop.world.another_gateway(), "Opera").await;
    api_key(&opera, &["buyers"]).await;
    let order = shop.order("A-1").await;
    pay_and_return_to(&shop, &order, DONE).await.expect_problem(422, "out_of_bounds");

    api_key(&shop, &["buyers"]).await;
    for tail in ["/more", ".other.example", "@other.example", "?a#b", "?a b", &format!("?{}", "a".repeat(2_000))] {
        let refused = pay_and_return_to(&shop, &order, &format!("{DONE}{tail}")).await;
        assert_eq!(refused.expect_problem(422, "out_of_bounds")["field"], "returnUrl", "{tail}");
    }
    assert_eq!(shop.transaction_summary(&order).await, "");

    shop.stop_reconciling();
    shop.world.jump(12 * DAY);
    pay_and_return_to(&shop, &shop.order("A-2").await, DONE).await.expect_problem(422, "out_of_bounds");
}

#[tokio::test(start_paused = true)]
async fn api_key_reads_passes_of_its_own_organisation() {
    let fixture = RelayFixture::without_relay().await;
    let opera = Shop::open(fixture.world.another_gateway(), "Opera").await;
    let world = &fixture.world;
    let passes = format!("GET /orders/{}/passes", fixture.sold("A-1").await.id);
    let read = world.ok(&api_key(&fixture, &["orders"]).await, &passes, Null).await;
    assert!(read["items"][0]["code"].is_string(), "{read}");
    assert_eq!(world.result(&api_key(&opera, &["orders"]).await, &passes).await, "no_such_order");
    assert_eq!(world.api(&api_key(&fixture, &["reports"]).await, &passes, Null).await.status, 403);
}

#[tokio::test(start_paused = true)]
async fn shop_finds_orders_by_reference_and_buyer() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let key = api_key(&fixture, &["buyers", "orders"]).await;
    let buyer = world.ok(&key, "POST /buyers", json!({"subject": "customer-42"})).await;
    let user = text(&buyer["userId"]);
    let token = text(&buyer["accessToken"]);
    let placed = order_with(&fixture, &token, "A-1", json!({"externalReference": "cart-7"})).await;
    let placed = placed.expect(StatusCode::CREATED);
    assert_eq!([&placed["userId"], &placed["externalReference"]], [&user, "cart-7"]);
    let id = text(&placed["orderId"]);
    assert_eq!(world.ok(&key, &format!("GET /orders/{id}"), Null).await, placed);
    let stranger = fixture.order("A-2").await;

    for query in [&format!("userId={user}"), &format!("q={user}"), "externalReference=cart-7", "q=cart-7"] {
        assert_eq!(world.ok(&key, &format!("GET /orders?{query}"), Null).await["items"], json!([placed]), "{query}");
    }
    for query in ["externalReference=cart", &format!("userId={user}&q={}", stranger.id)] {
        assert_eq!(world.ok(&key, &format!("GET /orders?{query}"), Null).await["items"], json!([]), "{query}");
    }
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    assert_eq!(world.ok(&opera, "GET /orders?externalReference=cart-7", Null).await["items"], json!([]));
    let own = world.ok(&token, "GET /account/orders", Null).await;
    assert_eq!(lines(&own["items"], &["/order/orderId", "/order/externalReference"]), [format!("{id} cart-7")]);

    let refused = order_with(&fixture, &token, "A-3", json!({"externalReference": "x".repeat(201)})).await;
    assert_eq!(refused.expect_problem(422, "out_of_bounds")["field"], "externalReference");
}

#[tokio::test(start_paused = true)]
async fn reference_and_return_url_are_exported_and_erased() {
    let fixture = RelayFixture::open().await;
    let shop = fixture.through(fixture.world.another_gateway_with_sandbox());
    api_key(&shop, &["buyers"]).await;
    let token = fixture.person("ann@example.org").await.token;
    let placed = order_with(&shop, &token, "A-1", json!({"externalReference": "cart-7"})).await;
    let order = Order { id: text(&placed.expect(StatusCode::CREATED)["orderId"]), token };
    pay_and_return_to(&shop, &order, DONE).await.expect(StatusCode::ACCEPTED);
    let exported = async || {
        let export = shop.world.ok(&order.token, "GET /account/export", Null).await;
        lines(&export["orders"], &["/order/externalReference", "/order/returnUrl"])
    };
    assert_eq!(exported().await, [format!("cart-7 {DONE}")]);

    shop.cancel(&order).await;
    shop.staff("POST", "/erasures", json!({"email": "ann@example.org"})).await.expect(StatusCode::OK);
    assert_eq!(exported().await, ["null null"]);
    assert_eq!(shop.read("/orders?externalReference=cart-7").await["items"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn cursor_of_changes_misses_nothing_across_shards() {
    let fixture = RelayFixture::without_relay().await;
    let start = fixture.read("/order-changes").await;
    assert_eq!((&start["items"], &start["hasMore"]), (&json!([]), &json!(false)));
    let second = Shop::open(fixture.world.another_gateway(), ORGANISATION).await;
    Shop::open(fixture.world.another_gateway(), "Opera").await.order("A-1").await;
    let orders = [fixture.sold("A-1").await, second.order("A-1").await, fixture.order("A-2").await];
    let follow = async |mut cursor: String| {
        let mut seen = BTreeSet::new();
        loop {
            let page = fixture.read(&format!("/order-changes?limit=1&cursor={cursor}")).await;
            assert!(order_ids(&page).len() <= 1, "{page}");
            seen.extend(order_ids(&page));
            cursor = text(&page["cursor"]);
            if page["hasMore"] == false {
                return (seen, cursor);
            }
        }
    };
    let (seen, cursor) = follow(text(&start["cursor"])).await;
    assert_eq!(seen, orders.iter().map(|order| order.id.clone()).collect());
    assert_eq!(follow(cursor.clone()).await, (BTreeSet::new(), cursor.clone()));

    // No time passes, so a timestamp could not tell this change from the earlier ones.
    second.cancel(&orders[1]).await;
    assert_eq!(follow(cursor).await.0, [orders[1].id.clone()].into());

    fixture.world.advance(30 * SECOND).await;
    fixture.staff("PATCH", &format!("/orders/{}", orders[0].id), json!({"name": "Ann"})).await.expect(StatusCode::OK);
    let late = fixture.read("/order-changes?since=2026-11-20T09:00:20Z").await;
    assert_eq!(lines(&late["items"], &["/orderId", "/name"]), [format!("{} Ann", orders[0].id)]);
    for query in ["since=yesterday", "cursor=1-2", "cursor=changes_0-1.2", "limit=0"] {
        fixture.staff("GET", &format!("/order-changes?{query}"), Null).await.expect_problem(400, "malformed_request");
    }
    let (_, key) = fixture.api_key(json!({"scopes": ["orders"], "showtimeIds": [fixture.showtime]})).await;
    assert_eq!(fixture.world.result(&key, "GET /order-changes").await, "wrong_role");
}

#[tokio::test(start_paused = true)]
async fn webhooks_report_voided_passes_full_refunds_names_and_prices() {
    let fixture = RelayFixture::open().await;
    let server = Receiver::start().await;
    let events = ["passes.voided", "orders.refunded", "orders.buyer.changed", "showtimes.prices.changed"];
    fixture.endpoint(&server.url("/shop"), &events).await;
    let next = async || server.expect_requests::<1>(&fixture, "/shop").await[0].json();
    let area = text(&crate::support::venue()["areas"][0]["name"]);
    let order = fixture.order_of(json!({"area": area, "quantity": 3})).await;
    let paid = fixture.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);

    fixture.refund(&order, json!({"places": {"area": area, "quantity": 1}})).await;
    let voided = next().await;
    let passes = fixture.read(&format!("/orders/{}/passes", order.id)).await;
    let void = passes["items"].as_array().unwrap().iter().filter(|pass| pass["state"] == "void");
    assert_eq!(voided["data"]["passIds"], void.map(|pass| pass["passId"].clone()).collect::<Value>());
    assert_eq!(voided["data"]["orderId"], order.id);

    fixture.staff("PATCH", &format!("/orders/{}", order.id), json!({"name": "Ann"})).await.expect(StatusCode::OK);
    assert_eq!(next().await["type"], "orders.buyer.changed");
    let prices = json!({"prices": {"Stalls": eur(6_000)}});
    assert!(
        fixture.staff("PATCH", &format!("/showtimes/{}/prices", fixture.showtime), prices).await.status.is_success()
    );
    assert_eq!(next().await["data"]["prices"], json!({"Stalls": eur(6_000), "Circle": eur(2_500)}));

    fixture.refund(&order, json!({})).await;
    Shop::until(&fixture, &order, "state", "refunded").await;
    let [rest, refunded] = server.expect_requests(&fixture, "/shop").await.map(|request| request.json());
    assert_eq!(rest["data"]["passIds"].as_array().unwrap().len(), 2);
    assert_eq!((&refunded["type"], &refunded["data"]["amount"]), (&json!(events[1]), &paid["amount"]["amount"]));
}

#[tokio::test(start_paused = true)]
async fn csv_has_no_formula_whichever_separator_is_assumed() {
    let fixture = RelayFixture::without_relay().await;
    let order = fixture.sold("A-1").await;
    let name = json!({"name": r#"Ann x;=1+1; @a,-2;"+3 Smith-Jones"#});
    fixture.staff("PATCH", &format!("/orders/{}", order.id), name).await.expect(StatusCode::OK);
    for (language, wanted) in
        [("en", r#""Ann x;'=1+1;' @a,-2;'""+3 Smith-Jones""#), ("de", r#""Ann x;=1+1; @a,'-2;""+3 Smith-Jones""#)]
    {
        let call = fixture.world.get(&format!("/showtimes/{}/guests?format=csv", fixture.showtime));
        let file = call.token(&fixture.world.organizer().await).header("accept-language", language).send().await;
        let csv = String::from_utf8_lossy(&file.body);
        assert!(csv.contains(wanted), "{csv}");
    }
}
